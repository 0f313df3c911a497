"""A list of findings, most severe first."""

from __future__ import annotations

from collections.abc import Iterable

from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.model.assessment import Finding, Level
from wizard.model.names import LEVELS
from wizard.ui.runtime.scheduler import Steps
from wizard.ui.text.i18n import shown
from wizard.ui.widgets.base import seen_once
from wizard.ui.widgets.notice import Notice

_AT_ONCE = 4
"""Number of notices built per event-loop step."""


class Findings(QWidget):
    """Shows one notice per finding and reuses the notice widgets between updates."""

    def __init__(self) -> None:
        super().__init__()
        self._rows = QVBoxLayout(self)
        self._rows.setContentsMargins(0, 0, 0, 0)
        self._rows.setSpacing(8)
        self._notices: list[Notice] = []

    def showing(self, findings: Iterable[Finding]) -> Steps:
        """Show the findings, a few per event-loop step."""
        order = list(Level)
        found = sorted(findings, key=lambda finding: order.index(finding.level))
        with seen_once(self):
            for number, one in enumerate(found):
                self._notice(number).tell(one.level, shown(LEVELS[one.level]), shown(one.text), one.source, [one.text])
                if number % _AT_ONCE == _AT_ONCE - 1:
                    yield
            for notice in self._notices[len(found) :]:
                notice.hide()
            self.setVisible(bool(found))
            yield

    def _notice(self, number: int) -> Notice:
        if number == len(self._notices):
            self._notices.append(Notice())
            self._rows.addWidget(self._notices[number])
        self._notices[number].show()
        return self._notices[number]
