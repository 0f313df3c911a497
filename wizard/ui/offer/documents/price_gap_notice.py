"""The notice that the vendor's price list lacks parts with which the design would be much cheaper."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, NamedTuple

from PySide6.QtCore import Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QBoxLayout, QFrame, QHBoxLayout, QVBoxLayout, QWidget

from wizard.choices.design.price_gaps import USE_EXAMPLE_PARTS, PriceGap, undecided_price_gap
from wizard.model.results.change_pricing import ChangePricer
from wizard.model.values.text import Text
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.state.pricer import BackgroundPricer
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_button, create_label


class _Checked(NamedTuple):
    gap: PriceGap | None


_MIN_ROW_WIDTH: Final = 600


class PriceGapNotice(QWidget):
    """Empty unless the user has yet to take or decline such a saving."""

    checked = Signal()

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.pricer: BackgroundPricer[_Checked | None] = BackgroundPricer(session, _check, None, self)
        self.pricer.priced.connect(self._on_priced)
        self.label = create_label("", wrap=True)
        self.use_button = create_button(localise(USE_EXAMPLE_PARTS), name="use-cheaper-parts")
        self.use_button.clicked.connect(self._use_parts)
        decline_button = create_button(tr("Keep this design"), "link", name="decline-cheaper-parts")
        decline_button.clicked.connect(self._decline_parts)
        self.frame = QFrame()
        self.frame.setProperty("role", "notice")
        self.frame.setProperty("level", "warning")
        row = self._row = QVBoxLayout(self.frame)
        row.setContentsMargins(14, 6, 8, 6)
        row.addWidget(self.label, 1)
        row.addWidget(self.use_button)
        row.addWidget(decline_button)
        # The outer widget stays visible, so that the pricer notices when its page is shown.
        outer = QHBoxLayout(self)
        outer.setContentsMargins(0, 0, 0, 0)
        outer.addWidget(self.frame, 1)
        outer.addStretch()  # Otherwise the hidden frame limits the width of the column that holds this widget.
        self.frame.hide()
        session.project_changed.connect(self.refresh)

    @guard_exceptions
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Put the buttons below the text while they would squeeze it."""
        is_wide = self.width() >= _MIN_ROW_WIDTH
        self._row.setDirection(QBoxLayout.Direction.LeftToRight if is_wide else QBoxLayout.Direction.TopToBottom)
        super().resizeEvent(event)

    @property
    def is_pending(self) -> bool:
        """Whether the project has not been checked since its last change."""
        return self.pricer.prices is None

    @property
    def gap(self) -> PriceGap | None:
        """The saving that awaits a decision."""
        checked = self.pricer.prices
        return None if checked is None else checked.gap

    def refresh(self) -> None:
        """Check the project. The last saving stays in place meanwhile, so that the page does not jump."""
        self.pricer.update()
        self.frame.setEnabled(not self.is_pending)
        if self.is_pending:
            return
        if (gap := self.gap) is not None:
            self.label.setText(localise(gap.text))
        self.frame.setVisible(gap is not None)

    def _on_priced(self) -> None:
        self.refresh()
        self.checked.emit()

    def _use_parts(self) -> None:
        if (gap := self.gap) is not None:
            self.frame.hide()
            self._session.apply_change(gap.applied_to(self._session.project), USE_EXAMPLE_PARTS)

    def _decline_parts(self) -> None:
        if (gap := self.gap) is not None:
            self.frame.hide()
            self._session.apply_change(gap.declined_in(self._session.project), Text("Keep this design"))


def _check(pricer: ChangePricer) -> Iterator[_Checked]:
    yield _Checked(undecided_price_gap(pricer.project, pricer.assessment, pricer.size, pricer.on))
