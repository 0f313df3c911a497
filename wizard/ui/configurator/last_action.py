"""The note in the Hardware card that says what the last edit on the Design step changed."""

from __future__ import annotations

from decimal import Decimal
from typing import Final, NamedTuple

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QFrame, QGridLayout, QSizePolicy

from wizard.choices.alternatives.designs import compare_with_previous
from wizard.choices.configurator.keeping import pricer_of
from wizard.choices.configurator.part_summary import describe_hardware_changes, explain_dearer_reduction
from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.ui.configurator.earlier_design import EarlierDesignDialog
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import escape_tooltip, localise, tr
from wizard.ui.widgets.base import create_button, create_label, set_style_property

_MIN_HEIGHT: Final = 34
_MAX_CHANGES: Final = 3


class _Action(NamedTuple):
    changes: list[Text]
    difference: Decimal
    surprise: Text | None
    """Why the price has risen although the hardware is smaller."""


class LastActionLine(QFrame):
    """Names the last change with its price and offers to undo it."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.setProperty("role", "notice")
        self.setMinimumHeight(_MIN_HEIGHT)
        # A long text must not widen the card, which would move the button under the pointer.
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        self.setProperty("level", "advice")
        self.text = create_label("", "label", wrap=True)
        self.details = create_label("", "caption", wrap=True)
        self._edit: Project | None = None
        """The result of the last edit on this step."""
        self.undo_button = create_button(tr("Undo"), "link", name="undo-last-action")
        self.undo_button.clicked.connect(self._on_undo)
        self.further_button = create_button("", "small-link", name="further-changes")
        self.further_button.clicked.connect(self._on_compare)
        grid = QGridLayout(self)
        grid.setContentsMargins(10, 4, 4, 6)
        grid.setSpacing(0)
        grid.setColumnStretch(0, 1)
        grid.addWidget(self.text, 0, 0)
        grid.addWidget(self.undo_button, 0, 1, Qt.AlignmentFlag.AlignTop)
        grid.addWidget(self.details, 1, 0, 1, 2)
        grid.addWidget(self.further_button, 2, 0, 1, 2, Qt.AlignmentFlag.AlignLeft)
        self.hide()

    def note_change(self, *, is_edit_here: bool) -> None:
        """Remember whether the current project comes from an edit on this step."""
        self._edit = self._session.project if is_edit_here else None

    def show_state(self, remark: str, limit: str) -> None:
        """Show the limit that refused a change, or else the last edit with its ``remark``."""
        action = None if limit else self._last_action()
        if action is not None and action.surprise is not None:
            remark = f"{localise(action.surprise)} {remark}".strip()
        headline = limit
        brief = "" if limit else remark
        full = brief
        further = 0
        if action is not None:
            what = action.changes[0] if len(action.changes) == 1 else self._session.undo_name
            headline = f"{localise(what)} · {tr('{amount:+estimate}', amount=action.difference)}"
        if action is not None and len(action.changes) > 1:
            full = f"{localise(join_texts(action.changes, '; '))}. {remark}"
            # What followed from a change by hand is named with its reason.
            if not remark:
                brief = f"{localise(join_texts(action.changes[:_MAX_CHANGES], '; '))}."
                further = max(0, len(action.changes) - _MAX_CHANGES)
        self.further_button.setText(tr("{n:further change|further changes} …", n=further))
        self.further_button.setAccessibleName(self.further_button.text())
        self.further_button.setVisible(further > 0)
        for label, text in ((self.text, headline), (self.details, brief)):
            label.setText(text)
            label.setVisible(bool(text))
        self.setToolTip(escape_tooltip(full) if full else "")
        self.undo_button.setAccessibleDescription(f"{headline}. {full}")
        self.undo_button.setVisible(action is not None)
        set_style_property(self, "level", "warning" if limit else "advice")
        self.setVisible(bool(headline or brief))

    def _last_action(self) -> _Action | None:
        session = self._session
        if self._edit is not session.project:
            return None
        before = session.sizing.result_before_last_action()
        assessment = session.assessment
        if before is None or assessment is None or session.assessed_project is not session.project:
            return None
        _, earlier = before
        if earlier.chosen is None or assessment.chosen is None or earlier.currency != assessment.currency:
            return None
        changes = describe_hardware_changes(earlier.chosen, assessment.chosen)
        difference = (assessment.offer_total_net or ZERO) - (earlier.offer_total_net or ZERO)
        if not changes and not difference and earlier.part_states == assessment.part_states:
            return None
        surprise = explain_dearer_reduction(earlier.chosen, assessment.chosen) if difference > 0 else None
        return _Action(changes, difference, surprise)

    def _on_undo(self) -> None:
        self._session.undo()

    def _on_compare(self) -> None:
        session = self._session
        action = self._last_action()
        before = session.sizing.result_before_last_action()
        if action is None or before is None or session.assessment is None:
            return
        project_before, assessment_before = before
        size = session.services.size
        today = session.services.today()
        pricer = pricer_of(session.project, session.assessment, size, today)
        designs = compare_with_previous(pricer, pricer_of(project_before, assessment_before, size, today))
        # No row shows a detail such as the model of a switch, so the dialog also lists every change.
        changes = f"{localise(join_texts(action.changes, '; '))}."
        EarlierDesignDialog(tr("What the last edit has changed"), designs, self.window(), changes).open()
