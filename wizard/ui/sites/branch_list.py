"""The lines of branches below the rows of the Sites step."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.choices.sites.branch_restart import BranchPrices
from wizard.model.sales.offer import Offer
from wizard.project.branches import branch_lines
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.sites.branch_line import BRANCH_PATH, BranchLine, LineShape
from wizard.ui.state.session import Session
from wizard.ui.widgets.base import clear_layout, show_immediately

_INDENT: Final = 28
"""The lines begin below the text of the tick for branches."""
_MIN_WIDTH_FOR_ONE_ROW: Final = 720


class BranchList(QWidget):
    """Builds its lines again only when their sites or their kinds of control change."""

    removal_requested = Signal(object)
    sites_requested = Signal()

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.lines: list[BranchLine] = []
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(_INDENT, 0, 8, 0)
        self._column.setSpacing(10)
        # The lines wrap to the width of the card, so they must not hold it open.
        self.setMinimumWidth(1)

    def show_lines(self, prices: BranchPrices) -> None:
        """Show the project's branches with the prices that are known."""
        project = self._session.project
        shapes = [LineShape.of(project, names) for names in branch_lines(project)]
        if shapes != [line.shape for line in self.lines]:
            self._move_rejected(shapes)
            self._rebuild(shapes)
        self.setVisible(bool(shapes))
        offer = self._offer() if shapes else None
        for line in self.lines:
            line.show_line(offer, prices.get(line.shape.names))

    def _offer(self) -> Offer | None:
        try:
            return self._session.make_offer()
        except self._session.services.faults:
            return None

    def _move_rejected(self, shapes: list[LineShape]) -> None:
        """Let each unfinished entry follow its line, and drop those that no field shows any longer."""
        session = self._session
        if len(shapes) != len(self.lines):
            numbers = {shape.names: number for number, shape in enumerate(shapes)}
            session.rejected_inputs.move_rows(
                BRANCH_PATH, {old: numbers.get(line.shape.names) for old, line in enumerate(self.lines)}
            )
            session.state_changed.emit()
        for number, shape in enumerate(shapes):
            if not shape.has_vm_fields:
                session.rejected_inputs.drop(f"{BRANCH_PATH}.{number}.vms")
            if not shape.has_count:
                session.rejected_inputs.drop(f"{BRANCH_PATH}.{number}.count")

    def _rebuild(self, shapes: list[LineShape]) -> None:
        clear_layout(self._column)
        self.lines = [BranchLine(self._session, shape, number) for number, shape in enumerate(shapes)]
        self._arrange_lines()
        for line in self.lines:
            line.removal_requested.connect(self.removal_requested)
            line.sites_requested.connect(self.sites_requested)
            self._column.addWidget(line)
            show_immediately(line)

    def _arrange_lines(self) -> None:
        for line in self.lines:
            line.set_narrow(is_narrow=self.width() < _MIN_WIDTH_FOR_ONE_ROW)

    @guard_exceptions
    def resizeEvent(self, event: QResizeEvent) -> None:
        self._arrange_lines()
        super().resizeEvent(event)
