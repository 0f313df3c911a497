"""Editor for a project's overrides of planning rules, each with its value, default and reset button."""

from __future__ import annotations

from fractions import Fraction

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QComboBox, QGridLayout, QHBoxLayout, QWidget

from wizard.documents.formatting import Formatter
from wizard.flow.project.answers import with_answer
from wizard.model.faults import InputFault
from wizard.model.rulebook import Rule, Rulebook, RuleKind, parse_rule_value
from wizard.model.standard import STANDARD_LABELS
from wizard.model.text import Text
from wizard.ui.state.session import Session
from wizard.ui.state.undo import InputDraft
from wizard.ui.text import i18n
from wizard.ui.text.i18n import escape_tooltip, tr
from wizard.ui.text.parsers import FieldCodec, NumberCodec, SizeCodec, describe_input_error
from wizard.ui.widgets.base import Card, ComboBox, clear_layout, create_button, create_label, set_style_property
from wizard.ui.widgets.fields.form import LineEdit
from wizard.ui.widgets.source_label import format_source_name


class RulesCard(Card):
    """Lists the overridden rules and lets the user add more; with ``only``, always lists exactly those rules."""

    path = "rules"

    def __init__(self, session: Session, rules: Rulebook, only: tuple[str, ...] = ()) -> None:
        super().__init__(
            tr("Planning rules"),
            tr("Planning values that you can change for this project. The offer lists every change."),
        )
        self._session, self._only = session, only
        self._rules = {rule.id: rule for rule in rules.values() if rule.kind is RuleKind.PRACTICE}
        self._displayed_ids: tuple[str, ...] | None = None
        self.edits: dict[str, LineEdit] = {}
        self._rows = QGridLayout()
        self._rows.setHorizontalSpacing(12)
        self._rows.setColumnStretch(0, 1)
        self.body.addLayout(self._rows)
        if not only:
            self._add_rule_selector()

    def _add_rule_selector(self) -> None:
        row = QHBoxLayout()
        self.combo = ComboBox()
        self.combo.setAccessibleName(tr("Rule to change"))
        self.combo.setSizeAdjustPolicy(QComboBox.SizeAdjustPolicy.AdjustToMinimumContentsLengthWithIcon)
        for rule in sorted(self._rules.values(), key=self._rule_text):
            self.combo.addItem(self._rule_text(rule), rule.id)
        self.add_button = create_button(tr("Change this rule"), name="change-rule")
        self.add_button.clicked.connect(self._on_add)
        row.addWidget(self.combo, 1)
        row.addWidget(self.add_button)
        self.body.addLayout(row)

    def refresh(self) -> None:
        """Show the project's rule overrides."""
        default_ids = self._only or [id for id in self._rules if f"rules.{id}" in self._session.drafts]
        values = {**{id: _to_json_number(self._rules[id].value) for id in default_ids}, **self._session.project.rules}
        ids = self._only or tuple(id for id in values if id in self._rules)
        if ids != self._displayed_ids:
            self._displayed_ids = ids
            self._build_rows(ids)
        for id in ids:
            draft = self._session.drafts.get(f"rules.{id}")
            edit = self.edits[id]
            if draft is not None:
                edit.setText(draft.text)
            elif not (edit.hasFocus() and self._parses_to_value(id, edit.text(), values[id])):
                edit.setText(self._format_for_editing(id, values[id]))
            set_style_property(edit, "invalid", draft is not None)

    def _build_rows(self, ids: tuple[str, ...]) -> None:
        clear_layout(self._rows)
        self.edits = {}
        for row, id in enumerate(ids):
            rule = self._rules[id]
            description = create_label(self._rule_text(rule), wrap=True)
            description.setToolTip(escape_tooltip(f"{id}\n{format_source_name(rule.source)}"))
            edit = LineEdit()
            edit.setObjectName(f"rule-{id}")
            edit.setAccessibleName(self._rule_text(rule))
            edit.setFixedWidth(120)
            edit.textEdited.connect(self._on_edited)
            unit = (
                ""
                if rule.unit in ("share", "factor", "bytes")
                else Formatter(i18n.current_language(), "").unit_label(rule.unit)
            )
            default_text = tr("default: {value} {unit}", value=self._format_default(rule), unit=unit)
            reset_button = create_button(tr("Use default"), "link")
            reset_button.setAccessibleName(tr("Use default: {rule}", rule=self._rule_text(rule)))
            reset_button.setProperty("rule", id)
            reset_button.clicked.connect(self._on_reset)
            widgets: tuple[QWidget, ...] = (description, edit, create_label(default_text, "caption"), reset_button)
            for column, widget in enumerate(widgets):
                self._rows.addWidget(widget, row, column, Qt.AlignmentFlag.AlignVCenter)
            self.edits[id] = edit

    def _rule_text(self, rule: Rule) -> str:
        text = i18n.current_language().translate(rule.text)
        labels = (label for standard, label in STANDARD_LABELS.items() if rule.id.endswith(f".{standard}"))
        return ": ".join((*map(i18n.localise, labels), text))

    def _entry_for_rule(self, id: str) -> FieldCodec:
        return SizeCodec() if self._rules[id].unit == "bytes" else NumberCodec()

    def _format_for_editing(self, id: str, value: float | str) -> str:
        exact = parse_rule_value(value)
        entry = self._entry_for_rule(id)
        return entry.to_text(int(exact) if isinstance(entry, SizeCodec) else exact, i18n.current_language())

    def _parses_to_value(self, id: str, text: str, value: float | str) -> bool:
        """Return whether ``text`` already parses to ``value``, in which case it is left as typed."""
        try:
            return bool(self._entry_for_rule(id).parse(text, i18n.current_language()) == parse_rule_value(value))
        except InputFault:
            return False

    def _format_default(self, rule: Rule) -> str:
        value = rule.value
        language = i18n.current_language()
        return language.size(int(value)) if rule.unit == "bytes" else language.number(value, 4)

    def _on_add(self) -> None:
        id = self.combo.currentData()
        if id not in self._session.project.rules:
            self._set_override(id, self._rules[id].value)
            # The page refreshes its parts in steps and may not have reached this card yet.
            self.refresh()
        self.edits[id].setFocus(Qt.FocusReason.OtherFocusReason)
        self.edits[id].selectAll()

    def _on_reset(self) -> None:
        sender = self.sender()
        id = sender.property("rule")
        remaining = {name: value for name, value in self._session.project.rules.items() if name != id}
        self._session.drop_draft(f"rules.{id}")
        self._session.apply_change(with_answer(self._session.project, "rules", remaining or None), Text("Rule reset"))

    def _on_edited(self, text: str) -> None:
        id = next(id for id, edit in self.edits.items() if edit is self.sender())
        try:
            value: Fraction | int | None = self._entry_for_rule(id).parse(text, i18n.current_language())
            if value is None:
                raise InputFault(Text("a value is required"))
        except InputFault as error:
            name = Text("{name}", name=self._rule_text(self._rules[id])[:60])
            self._session.store_draft(f"rules.{id}", InputDraft(text, describe_input_error(error), name))
            set_style_property(self.edits[id], "invalid", True)
            return
        set_style_property(self.edits[id], "invalid", False)
        self._session.drop_draft(f"rules.{id}")
        self._set_override(id, value, key=f"rules.{id}")

    def _set_override(self, id: str, value: Fraction | int, key: str | None = None) -> None:
        rules = {**self._session.project.rules, id: _to_json_number(value)}
        self._session.apply_change(with_answer(self._session.project, "rules", rules), Text("Rule changed"), key)


def _to_json_number(value: Fraction | int) -> int | float:
    """Convert a rule value to the number stored in the project file."""
    return int(value) if Fraction(value).denominator == 1 else float(value)
