"""A searchable table of the planning rules, in which a project overrides and resets them."""

from __future__ import annotations

from typing import Final

from PySide6.QtWidgets import QCheckBox, QHBoxLayout

from wizard.model.values.rulebook import Rule, Rulebook
from wizard.model.values.text import Text
from wizard.project.planning_rules import planning_rules, with_rule_value
from wizard.ui.models.rules import COLUMNS, VALUE_COLUMN, RulesModel
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import Card, create_button, create_label
from wizard.ui.widgets.tables.editable_records import EditableRecordsView, RejectedInputNotice
from wizard.ui.widgets.text_edits import LineEdit

_RULE_COLUMN: Final = 1


class RulesCard(Card):
    """Lists the rules with their values for the project."""

    path = "rules"

    def __init__(self, session: Session, rules: Rulebook) -> None:
        super().__init__(
            tr("Planning rules"), tr("Type over a value to change it for this project. The offer lists every change.")
        )
        self._session = session
        self._rulebook = rules
        self.model = RulesModel(session)
        self.table = EditableRecordsView(
            session, tr("Planning rules"), self.model, stretch=_RULE_COLUMN, full_height=False
        )
        self._query = ""
        self._changed_only = False
        self._shown_state: object = None
        self._count_label = create_label("", "caption")
        self._add_filters()
        self.add(self.table, 1)
        self.reset_button = create_button(tr("Use default"), name="reset-rule")
        self.reset_button.clicked.connect(self._on_reset)
        footer = QHBoxLayout()
        footer.addWidget(self.reset_button)
        footer.addStretch(1)
        footer.addWidget(self._count_label)
        self.body.addLayout(footer)
        self.add(RejectedInputNotice(session, self.path))
        self.table.selectionModel().currentChanged.connect(self._update_reset_button)
        self.model.dataChanged.connect(self._update_reset_button)

    def _add_filters(self) -> None:
        self.search_edit = LineEdit()
        self.search_edit.setPlaceholderText(tr("Search rules"))
        self.search_edit.setAccessibleName(tr("Search rules"))
        self.search_edit.setClearButtonEnabled(True)
        self.search_edit.textChanged.connect(self._on_filter_changed)
        self.changed_box = QCheckBox(tr("Changed only"))
        self.changed_box.setAccessibleName(self.changed_box.text())
        self.changed_box.toggled.connect(self._on_filter_changed)
        row = QHBoxLayout()
        row.addWidget(self.search_edit, 1)
        row.addWidget(self.changed_box)
        self.body.addLayout(row)

    def refresh(self) -> None:
        """Show the rules that match the filters, with the project's values."""
        project = self._session.project
        rejected_inputs = {
            key: rejected for key, rejected in self._session.rejected_inputs.items() if key.startswith(f"{self.path}.")
        }
        state = (project.rules, project.preferences, rejected_inputs, self._query, self._changed_only)
        # Fitting the rows to their text takes far longer than a keystroke in another field of the page may.
        if state == self._shown_state:
            return
        self._shown_state = state
        rules = planning_rules(project, self._rulebook)
        shown = [rule for rule in rules if self._passes_filters(rule)]
        had_current = self.table.currentIndex().isValid()
        self.table.show_records(shown)
        if not had_current:
            self.table.setCurrentIndex(self.model.index(0, COLUMNS.index(VALUE_COLUMN)))
        changed = sum(rule.changed_from is not None for rule in rules)
        self._count_label.setText(
            tr("{n} of {all:rule|rules}, {changed} changed", n=len(shown), all=len(rules), changed=changed)
        )
        self._update_reset_button()

    def _passes_filters(self, rule: Rule) -> bool:
        if self._changed_only and rule.changed_from is None:
            return False
        return not self._query or self.model.matches(rule, self._query.split())

    def _on_filter_changed(self) -> None:
        self._query, self._changed_only = self.search_edit.text().casefold(), self.changed_box.isChecked()
        self.table.selectionModel().clear()
        self.refresh()

    def _update_reset_button(self) -> None:
        rule = self.table.current_record()
        self.reset_button.setEnabled(
            rule is not None
            and (
                rule.changed_from is not None
                or self.model.rejected_key(rule, VALUE_COLUMN) in self._session.rejected_inputs
            )
        )

    def _on_reset(self) -> None:
        rule = self.table.current_record()
        self.table.setFocus()
        self._session.rejected_inputs.drop(self.model.rejected_key(rule, VALUE_COLUMN))
        self._session.apply_change(with_rule_value(self._session.project, rule, None), Text("Rule reset"))
        self.refresh()
