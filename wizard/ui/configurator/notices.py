"""One-line notices below the configurator: blockers, the main warnings with their fixes, and deviations."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QBoxLayout, QFrame, QVBoxLayout, QWidget

from wizard.choices.design.main_findings import is_mended_on_availability
from wizard.flow.outcome import offered_solution
from wizard.flow.steps import StepId
from wizard.model.labels.names import LEVEL_LABELS
from wizard.model.results.change_pricing import PricedChange
from wizard.model.results.findings import Finding
from wizard.model.values.judgement import Level
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import escape_tooltip, localise, tr
from wizard.ui.widgets.base import create_button, create_label, set_style_property
from wizard.ui.widgets.priced_choices import apply_after_asking, format_difference, format_side_changes
from wizard.ui.widgets.source_label import format_source_name

_MAX_REMEDIES: Final = 2
_MIN_TEXT_WIDTH: Final = 200
_MIN_HEIGHT: Final = 38
"""Height with a button, so that a row does not grow when its fix is priced."""


class NoticeRow(QFrame):
    """A finding or remark, with buttons that include a priced fix."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.finding: Finding | None = None
        self._changes: list[PricedChange] = []
        self._sentence = ""
        self._links_to_availability = False
        self.setProperty("role", "notice")
        self.setMinimumHeight(_MIN_HEIGHT)
        self.text = create_label("", wrap=True)
        self.fix_buttons = [create_button("") for _ in range(_MAX_REMEDIES)]
        self.availability_button = create_button(tr("Choose under Availability …"), "link")
        self.availability_button.clicked.connect(self._on_open_availability)
        self.availability_button.hide()
        self._row = QBoxLayout(QBoxLayout.Direction.LeftToRight, self)
        self._row.setContentsMargins(14, 3, 8, 3)
        self._row.addWidget(self.text, 1)
        for button in self.fix_buttons:
            button.clicked.connect(self._on_fix)
            self._row.addWidget(button, 0, Qt.AlignmentFlag.AlignRight)
        self._row.addWidget(self.availability_button)
        # A page can appear before its first result.
        self.show_changes([])
        self.hide()

    def show_text(self, level: Level, text: str, finding: Finding | None = None) -> None:
        """Show a text, with the source of its finding."""
        self.finding = finding
        set_style_property(self, "level", str(level))
        self._sentence = f"✕ {text}" if level is Level.BLOCKER else text
        self.text.setText(self._sentence)
        self.text.setAccessibleName(f"{localise(LEVEL_LABELS[level])}: {text}")
        self.setToolTip(escape_tooltip(format_source_name(finding.source)) if finding else "")
        design = offered_solution(self._session.assessment)
        is_chosen_there = finding is not None and design is not None and is_mended_on_availability(finding, design)
        self._links_to_availability = is_chosen_there and level is Level.WARNING
        self.availability_button.setAccessibleDescription(text)

    def show_changes(self, changes: Sequence[PricedChange]) -> None:
        """Show a button for each change, with what it adds to the total; without a design, with the whole total."""
        self._changes = list(changes[:_MAX_REMEDIES])
        self.text.setText("\n".join((self._sentence, *format_side_changes(self._changes))))
        # Beside a fix, the link would leave the text too little room.
        self.availability_button.setVisible(self._links_to_availability and not changes)
        for number, button in enumerate(self.fix_buttons):
            button.setVisible(number < len(self._changes))
        for button, change in zip(self.fix_buttons, self._changes, strict=False):
            button.setText(f"{localise(change.title)} · {format_difference(change)}")
            button.setObjectName(f"fix-{change.key}")
            button.setAccessibleName(button.text())
            button.setToolTip(escape_tooltip(localise(change.details)))
        # Beside long buttons, the text would have only a word or two in each line.
        buttons_width = sum(button.sizeHint().width() for button in self.fix_buttons[: len(self._changes)])
        is_tight = self.isVisible() and self.width() - buttons_width < _MIN_TEXT_WIDTH and bool(self._changes)
        self._row.setDirection(QBoxLayout.Direction.TopToBottom if is_tight else QBoxLayout.Direction.LeftToRight)

    def _on_fix(self) -> None:
        pairs = zip(self.fix_buttons, self._changes, strict=False)
        change = next(change for button, change in pairs if button is self.sender())
        apply_after_asking(self._session, change, self._sentence)

    def _on_open_availability(self) -> None:
        self._session.navigation.step_requested.emit(StepId.AVAILABILITY)


class NoticeRows(QWidget):
    """A list of notices that reuses its rows."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.rows: list[NoticeRow] = []
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(0, 0, 0, 0)
        self._column.setSpacing(5)

    def show_notices(self, notices: Sequence[tuple[Level, str, Finding | None]]) -> None:
        """Show these levels and texts, each with its finding if it has one."""
        while len(self.rows) < len(notices):
            self.rows.append(NoticeRow(self._session))
            self._column.addWidget(self.rows[-1])
        for row, notice in zip(self.rows, notices, strict=False):
            row.show_text(*notice)
        for number, row in enumerate(self.rows):
            row.setVisible(number < len(notices))
        self.setVisible(bool(notices))
