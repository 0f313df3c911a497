"""The row of designs to choose from: the standards, and the user's own."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QHBoxLayout, QPushButton, QSizePolicy, QVBoxLayout, QWidget

from wizard.flow.configurator.tabs import DesignTab, design_tabs
from wizard.flow.results.changes import signed_number
from wizard.flow.results.outcome import budget_shortfall
from wizard.model.inputs.project import Project
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import PricedChange
from wizard.model.values.faults import InputFault
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import escape_tooltip, localise, tr
from wizard.ui.widgets.base import set_checked_silently

COMPARE_KEYS: Final = "Ctrl+Shift+C"
_MAX_TITLE_LENGTH: Final = 22
_MAX_TABS_PER_ROW: Final = 6
_MIN_TAB_WIDTH: Final = 145
_PRICE_WIDTH = 55
_REMARK_WIDTH = 90
_PADDING = 26


class _TabButton(QPushButton):
    """A design's button. It takes the width that it is given, and shows the longest of its texts that fits."""

    def __init__(self) -> None:
        super().__init__()
        self._texts: Sequence[str] = ("",)
        self.setProperty("role", "choice")
        self.setCheckable(True)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)

    def show_texts(self, *texts: str) -> None:
        self._texts, metrics = texts, self.fontMetrics()
        fitting = (text for text in texts if metrics.horizontalAdvance(text) + _PADDING <= self.width())
        self.setText(next(fitting, texts[-1]).replace("&", "&&"))

    @guard_exceptions
    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self.show_texts(*self._texts)


class DesignTabs(QWidget):
    """One button per standard and unnamed design, with its price. The checked one is offered."""

    refused = Signal(object)
    """Emitted with the reason why a design cannot be selected."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._tabs: list[DesignTab] = []
        self._assessment: Assessment | None = None
        self.buttons: list[_TabButton] = []
        self._rows: list[QHBoxLayout] = []
        self._column = QVBoxLayout(self)
        self._column.setSpacing(6)
        self._column.setContentsMargins(0, 0, 0, 0)

    def show_assessment(self, project: Project, assessment: Assessment) -> None:
        """Show the tabs of an assessed project; only the offered one has a price yet."""
        self._tabs = design_tabs(project, assessment)
        self._assessment = assessment
        self.setMinimumWidth(_MIN_TAB_WIDTH * min(len(self._tabs), _MAX_TABS_PER_ROW))
        while len(self.buttons) < len(self._tabs):
            self._add_button()
        for number, button in enumerate(self.buttons):
            button.setVisible(number < len(self._tabs))
        for number, (button, tab) in enumerate(zip(self.buttons, self._tabs, strict=False)):
            button.setObjectName(f"design-{tab.key}")
            set_checked_silently(button, tab.is_offered)
            width = button.fontMetrics().horizontalAdvance(_short_title(tab)) + 2 * _PADDING
            if tab.key != "current":
                width += _PRICE_WIDTH
            if tab.key != "current" and assessment.budget_net is not None:
                width += _REMARK_WIDTH
            # The offered design has no price to drop, so it must not shrink with the others.
            button.setMinimumWidth(width - _PADDING // 2 if tab.key == "current" else 0)
            button.setMaximumWidth(width)
            self._rows[number // _MAX_TABS_PER_ROW].setStretchFactor(button, width)

    def _add_button(self) -> None:
        if len(self.buttons) % _MAX_TABS_PER_ROW == 0:
            self._rows.append(QHBoxLayout())
            self._rows[-1].addStretch()
            self._column.addLayout(self._rows[-1])
        self.buttons.append(button := _TabButton())
        button.toggled.connect(self._on_toggled)
        self._rows[-1].addWidget(button, 1, Qt.AlignmentFlag.AlignTop)

    def show_prices(self, prices: Mapping[str, PricedChange]) -> None:
        """Show what the other tabs add to the total, as far as they are known."""
        for button, tab in zip(self.buttons, self._tabs, strict=False):
            amount = "…"
            remark = ""
            if tab.is_offered or tab.key in prices:
                assessment = self._assessment if tab.is_offered else prices[tab.key].assessment
                amount = _format_total(assessment)
                remark = _remark_on(assessment)
                button.setVisible(tab.is_offered or not self._repeats_offer(assessment))
            total = f"{amount} ({remark})" if remark else amount
            if tab.is_offered:
                amount = ""
            elif tab.key in prices and prices[tab.key].difference_net is not None:
                amount = localise(signed_number(round(prices[tab.key].difference_net or 0)))
            title = _short_title(tab)
            priced = f"{title} {amount}".strip()
            if remark:
                # Where the remark does not fit beside a price, an asterisk points to the tooltip.
                button.show_texts(f"{priced} ({remark})", f"{priced}*" if amount else title, title)
            else:
                button.show_texts(priced, title)
            button.setAccessibleName(f"{localise(tab.title)}, {total}")
            button.setToolTip(escape_tooltip("\n".join(filter(None, (button.accessibleName(), localise(tab.hint))))))

    def _repeats_offer(self, other: Assessment | None) -> bool:
        """A budget can cut two standards down to the same design."""
        offered = self._assessment
        if offered is None or other is None or offered.chosen is None or other.chosen is None:
            return False
        return other.budget_relaxation is not None and other.chosen.configuration == offered.chosen.configuration

    def _on_toggled(self) -> None:
        button = self.sender()
        assert isinstance(button, _TabButton)
        tab = self._tabs[self.buttons.index(button)]
        set_checked_silently(button, tab.is_offered)
        if tab.is_offered:
            return
        session = self._session
        services = self._session.services
        try:
            if session.project is not session.assessed_project:  # a change that is still being sized must be kept too
                tabs = design_tabs(session.project, services.size(session.project, services.today()))
                tab = next((other for other in tabs if other.key == tab.key), tab)
            session.apply_change(tab.select(session.project), tab.title)
        except InputFault as fault:
            self.refused.emit(fault.fault)


def _short_title(tab: DesignTab) -> str:
    title = localise(tab.title)
    return title if len(title) <= _MAX_TITLE_LENGTH else f"{title[: _MAX_TITLE_LENGTH - 1]}…"


def _format_total(assessment: Assessment | None) -> str:
    if assessment is None or assessment.offer_total_net is None:
        return tr("no design")
    return tr("{n:number}", n=round(assessment.offer_total_net))


def _remark_on(assessment: Assessment | None) -> str:
    """Return what to know about a tab's design before choosing it."""
    if assessment is None or assessment.chosen is None:
        return ""
    if assessment.chosen.blockers:
        return tr("does not fit")
    if budget_shortfall(assessment) is not None:
        return tr("over budget")
    relaxation = assessment.budget_relaxation if assessment.configured is None else None
    if any(deviation.cause == "budget" for deviation in assessment.chosen.deviations):
        return tr("reduced")
    return tr("reduced") if relaxation is not None and relaxation.changes_design else ""
