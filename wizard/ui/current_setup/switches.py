"""The speed of the customer's switches, with the price of each usual speed."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from typing import Final

from PySide6.QtCore import Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QFrame, QGridLayout, QHBoxLayout

from wizard.choices.current_setup.prices import TodayPrices
from wizard.choices.current_setup.switches import (
    SPEED_PATH,
    USUAL_PORTS,
    SwitchPorts,
    SwitchPrices,
    describe_priced_speed,
    describe_selected_speed,
    price_speed,
)
from wizard.flow.outcome import offered_solution
from wizard.model.values.text import Text
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import escape_tooltip, localise
from wizard.ui.widgets.base import create_label, set_style_property
from wizard.ui.widgets.fields.segments import WrappingSegments
from wizard.ui.widgets.glossary import ExplanationButton
from wizard.ui.widgets.priced_choices import format_difference, format_side_changes

_TITLE: Final = Text("Existing switches")
_HELP: Final = Text(
    "The ports of the customer’s switches. At 10 Gbit/s, SFP+ takes DAC cables or fibre, and RJ45 (10GBASE-T) takes "
    "copper cables. If the ports are unknown, the offer lists those that are needed. If there are no switches, add new "
    "ones on the Design step."
)
_PORTS: Final = {f"{ports.gbps or 'unknown'} {ports.connector or ''}".strip(): ports for ports in USUAL_PORTS}
_OTHER: Final = "other"
_MIN_WIDTH_FOR_ONE_ROW: Final = 900
"""From this width, the priced segments fit beside the heading."""


class ExistingSwitches(QFrame):
    """A segment for each usual speed, and a sentence on what the selected one means for the design."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.setAccessibleName(localise(_TITLE))
        self._prices: SwitchPrices = {}
        self._is_one_row: bool | None = None
        labels = {key: ports.label for key, ports in _PORTS.items()}
        self.segments = WrappingSegments("switches", _TITLE, {**labels, _OTHER: _TITLE})
        self.segments.chosen.connect(self._choose)
        self.sentence = create_label("", "caption", wrap=True)
        self.help = ExplanationButton(_TITLE, _HELP)
        heading = QHBoxLayout()
        heading.setSpacing(6)
        heading.addWidget(create_label(localise(_TITLE), "heading"))
        heading.addWidget(self.help)
        heading.addStretch()
        self._grid = QGridLayout(self)
        self._grid.setContentsMargins(0, 0, 0, 0)
        self._grid.setHorizontalSpacing(12)
        self._grid.setVerticalSpacing(4)
        self._grid.addLayout(heading, 0, 0)
        self._grid.setColumnStretch(1, 1)
        self._place_segments()
        session.project_changed.connect(self._discard_prices)
        session.assessed.connect(self.refresh)
        self.refresh()

    def focus_choice(self) -> None:
        next(button for button in self.segments.buttons.values() if button.isChecked()).setFocus()

    def show_prices(self, prices: TodayPrices) -> None:
        """Show the prices that are known for the session's project."""
        self._prices = prices.switches
        self.refresh()

    def refresh(self) -> None:
        """Show the project's speed, and what is known about its design."""
        selected = SwitchPorts.of(self._session.project)
        selected_key = next((key for key, ports in _PORTS.items() if ports == selected), _OTHER)
        choices: dict[str, SwitchPorts] = {**_PORTS, _OTHER: selected}
        self.segments.buttons[_OTHER].setVisible(selected_key == _OTHER)
        self.segments.show_choice(selected_key)
        self.segments.show_labels({key: self._format_label(ports) for key, ports in choices.items()})
        for key, ports in choices.items():
            self.segments.buttons[key].setToolTip(self._format_tooltip(ports))
        self._show_sentence()

    def _format_label(self, ports: SwitchPorts) -> str:
        project = self._session.project
        label = localise(ports.label)
        has_prices = bool(project.workload.groups) and self._session.assessment is not None
        if ports == SwitchPorts.of(project) or not has_prices:
            return label
        return f"{label} · {format_difference(self._prices.get(ports))}"

    def _format_tooltip(self, ports: SwitchPorts) -> str:
        if ports not in self._prices:
            return ""
        lines = [localise(text) for text in describe_priced_speed(ports, self._prices)]
        lines += format_side_changes([replace(self._prices[ports], title=ports.label)])
        return escape_tooltip("\n".join(lines)) if lines else ""

    def _show_sentence(self) -> None:
        session = self._session
        design = offered_solution(session.assessment)
        sentences = []
        if design is not None and session.assessed_project is session.project:
            sentences = list(describe_selected_speed(SwitchPorts.of(session.project), design, self._prices))
        # An empty sentence keeps its line, so that the cards below do not jump after each edit.
        self.sentence.setText(" ".join(localise(sentence.text) for sentence in sentences))
        is_warning = any(sentence.is_warning for sentence in sentences)
        set_style_property(self.sentence, "level", "warning" if is_warning else "")

    def _discard_prices(self) -> None:
        self.show_prices(TodayPrices())

    def _choose(self, key: str) -> None:
        session = self._session
        self.segments.buttons[key].setFocus()  # A screen reader toggles it while the focus is still in a field.
        session.rejected_inputs.drop(SPEED_PATH)
        if key != _OTHER and _PORTS[key] != SwitchPorts.of(session.project):
            self._apply(_PORTS[key])
        self.refresh()

    def _apply(self, ports: SwitchPorts) -> None:
        session = self._session
        if session.project.has_fixed_servers:  # Only a sizing shows whether they work with these switches.
            session.choose(partial(price_speed, ports=ports), self._prices.get(ports))
            return
        change = ports.as_change()
        session.end_edit()
        session.apply_change(change.apply(session.project), change.title)

    def _place_segments(self) -> None:
        is_one_row = self.width() >= _MIN_WIDTH_FOR_ONE_ROW
        if is_one_row == self._is_one_row:
            return
        self._is_one_row = is_one_row
        self._grid.removeWidget(self.segments)
        self._grid.removeWidget(self.sentence)
        if is_one_row:
            self._grid.addWidget(self.segments, 0, 1, Qt.AlignmentFlag.AlignVCenter)
            self._grid.addWidget(self.sentence, 1, 1)
        else:
            self._grid.addWidget(self.segments, 1, 0, 1, 2)
            self._grid.addWidget(self.sentence, 2, 0, 1, 2)

    @guard_exceptions
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Move the segments below the heading if the row becomes too narrow."""
        super().resizeEvent(event)
        self._place_segments()
