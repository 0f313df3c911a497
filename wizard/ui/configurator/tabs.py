"""The row of designs to choose from: the standards, and the user's own."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QFrame, QHBoxLayout, QPushButton, QWidget

from wizard.choices.configurator.tabs import OWN_DESIGN, DesignTab, design_tabs, name_other_topology, repeated_standards
from wizard.choices.results.changes import signed_number
from wizard.flow.outcome import budget_shortfall, offered_trade_offs
from wizard.model.inputs.project import Project
from wizard.model.inputs.standard import DESIGN_STANDARDS
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import PricedChange
from wizard.model.values.faults import InputFault
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import escape_tooltip, localise, tr
from wizard.ui.widgets.base import create_button, set_checked_silently

COMPARE_KEYS: Final = "Ctrl+Shift+C"
_MAX_TITLE_LENGTH: Final = 22
_OWN_KEY: Final = "own"
_BUTTON_MARGINS: Final = 10
_WIDE_PRICE: Final = 444_444
"""Its digits are the widest."""


class DesignTabs(QWidget):
    """One button per standard and unnamed design, with its price. The checked one is offered."""

    refused = Signal(object)
    """Emitted with the reason why a design cannot be selected."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._tabs: list[DesignTab] = []
        self._assessment: Assessment | None = None
        self._repeated: set[str] = set()
        """The tabs whose hardware another has. They stay disabled while new prices are calculated."""
        self._frame = QFrame()
        self._frame.setObjectName("standards-row")
        self._frame.setProperty("role", "segments")
        self._segments = QHBoxLayout(self._frame)
        self._segments.setContentsMargins(0, 0, 0, 0)
        self._segments.setSpacing(0)
        # The row is aligned to the right, so the user's own design comes and goes on the left without moving the rest.
        self._buttons = {key: self._add_button() for key in (_OWN_KEY, *DESIGN_STANDARDS)}
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        row.addWidget(self._frame, 0, Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignTop)

    def _add_button(self) -> QPushButton:
        button = create_button("", "segment")
        button.setCheckable(True)
        button.toggled.connect(self._on_toggled)
        self._segments.addWidget(button)
        return button

    def _button_of(self, tab: DesignTab) -> QPushButton:
        return self._buttons.get(tab.key, self._buttons[_OWN_KEY])

    def show_assessment(self, project: Project, assessment: Assessment) -> None:
        """Take the tabs of an assessed project; :meth:`show_prices` words them."""
        self._tabs = design_tabs(project, assessment)
        self._assessment = assessment
        used = [self._button_of(tab) for tab in self._tabs]
        for button in self._buttons.values():
            button.setVisible(button in used)
            if button not in used:
                button.setObjectName("")
        for button, tab in zip(used, self._tabs, strict=True):
            button.setObjectName(f"design-{tab.key}")
            set_checked_silently(button, tab.is_offered)

    def show_prices(self, prices: Mapping[str, PricedChange]) -> None:
        """Show what the other tabs add to the total, as far as they are known."""
        if self._assessment is None:
            return
        offered = self._assessment.chosen
        if all(tab.is_offered or tab.key in prices for tab in self._tabs):
            self._repeated = repeated_standards(self._assessment, prices)
        has_choice = any(not tab.is_offered and tab.key not in self._repeated for tab in self._tabs)
        self._frame.setVisible(has_choice)
        for tab in self._tabs:
            button = self._button_of(tab)
            is_repeated = not tab.is_offered and tab.key in self._repeated
            priced = None if tab.is_offered else prices.get(tab.key)
            price = ""
            note = ""
            details = [localise(tab.title)]
            if tab.is_offered:
                details += [_format_total(self._assessment), _remark_on(self._assessment)]
            elif is_repeated:
                note = tr("same hardware")
                details += [_format_total(priced.assessment) if priced else "", note]
            elif priced is None:
                price = "…"
            else:
                other = priced.assessment.chosen if priced.assessment else None
                topology = localise(name_other_topology(other, offered))
                price = "" if priced.design is None else _format_difference(priced)
                note = tr("does not fit") if priced.design is None else topology
                details += [topology, _format_total(priced.assessment), _remark_on(priced.assessment)]
                details.append(localise(priced.describe_side_changes(shows_topology=bool(topology))))
            _set_text_in_place(button, tab, price, note)
            button.setEnabled(not is_repeated)
            button.setAccessibleName(", ".join(filter(None, details)))
            button.setToolTip(escape_tooltip("\n".join(filter(None, (button.accessibleName(), localise(tab.hint))))))
        self._segments.activate()  # The page decides at once whether the row fits.

    def _on_toggled(self) -> None:
        button = self.sender()
        assert isinstance(button, QPushButton)
        tab = next(tab for tab in self._tabs if self._button_of(tab) is button)
        set_checked_silently(button, tab.is_offered)
        if tab.is_offered:
            return
        session = self._session
        services = self._session.services
        try:
            if session.project is not session.assessed_project:  # a change that is still being sized must be kept too
                assessment = services.size(session.project, services.today(), depth="offered")
                tabs = design_tabs(session.project, assessment)
                tab = next((other for other in tabs if other.key == tab.key), tab)
            session.apply_change(tab.select(session.project), tab.title)
        except InputFault as fault:
            self.refused.emit(fault.fault)


def _set_text_in_place(button: QPushButton, tab: DesignTab, price: str, note: str) -> None:
    """Give a button room for a large price, so that it keeps its place whatever it says."""
    title = _short_title(tab)
    wide_price = localise(signed_number(_WIDE_PRICE))
    if tab.key in DESIGN_STANDARDS:
        first_line = f"{title} {price}".strip()
        second_line = note
        reserved = f"{title} {wide_price}"
    else:  # On a laptop, the row has room only for a narrow fourth button.
        first_line = title
        second_line = price or note
        reserved = f" {wide_price} "
    button.ensurePolished()
    metrics = button.fontMetrics()
    width = max(metrics.horizontalAdvance(text) for text in (reserved, f" {title} ", first_line))
    second_line = metrics.elidedText(second_line, Qt.TextElideMode.ElideRight, width)
    button.setFixedWidth(width + _BUTTON_MARGINS)
    button.setText("\n".join(filter(None, (first_line, second_line))).replace("&", "&&"))


def _short_title(tab: DesignTab) -> str:
    title = localise(tab.title)
    return title if len(title) <= _MAX_TITLE_LENGTH else localise(OWN_DESIGN)


def _format_difference(priced: PricedChange) -> str:
    if priced.difference_net is None:
        return _format_total(priced.assessment)
    return localise(signed_number(round(priced.difference_net)))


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
    return tr("reduced") if offered_trade_offs(assessment) else ""
