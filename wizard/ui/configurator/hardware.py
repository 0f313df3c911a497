"""The configurator's hardware rows: automatic until touched, then pinned at a price."""

from __future__ import annotations

from collections.abc import Mapping
from decimal import Decimal
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QGridLayout, QHBoxLayout

from wizard.flow.configurator.pin_scope import with_pins
from wizard.flow.configurator.rows import (
    HARDWARE_ROWS,
    HardwareRow,
    design_values,
    editable_pins,
    existing_part_names,
    explain_locked_rows,
    row_details,
    site_choices,
)
from wizard.flow.offer.revision_labels import release_hardware
from wizard.flow.results.pins import clear_pins
from wizard.model.design import Design
from wizard.model.names import TOPOLOGY_LABELS
from wizard.model.pin_table import DRIVE_KIND_LABELS
from wizard.model.text import Text
from wizard.ui.configurator.fields import PinChoiceField, StepperField, pin_accessor
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import current_language, escape_tooltip, localise, tr
from wizard.ui.text.parsers import NumberCodec, SizeCodec
from wizard.ui.widgets.base import Card, ComboBox, create_button, create_label
from wizard.ui.widgets.fields.form import FieldOption
from wizard.ui.widgets.fields.part_field import PartField
from wizard.ui.widgets.results.figure_button import ElidedLabel

PinField = StepperField | PinChoiceField | PartField

_COUNT_WIDTH, _SIZE_WIDTH, _STATE_WIDTH, _SITE_WIDTH = 34, 76, 112, 170
_COUNT_NAMES: Final = {
    "nodes_per_site": Text("Nodes per site"),
    "sockets": Text("Processors per node"),
    "drives_per_node": Text("Data drives per node"),
    "copies": Text("Replicas"),
}
_STRETCH: Final = {"platform": 5, "backup_platform": 3, "drive": 5}
_ROWS_WITH_DETAIL: Final = ("nodes", "memory", "drives")


def _create_fields(session: Session) -> dict[str, PinField]:
    """Create the control of each pin."""
    names, none = session.services.part_names(current_language()), Text("{name}", name="–")
    cards = session.services.sizer().catalogue.adapters

    def parts(pin: str) -> list[FieldOption]:
        return [(value, Text("{name}", name=label)) for value, label in names.get(pin, {}).items()]

    def speeds(template: Text, *media: str) -> list[FieldOption]:
        values = sorted({card.ports.gbps for card in cards if card.ports.medium in media})
        return [(gbps, template.filled(gbps=gbps)) for gbps in values]

    choices = {
        "topology": (Text("Topology"), list(TOPOLOGY_LABELS.items()), none),
        "vendor": (Text("Server manufacturer"), parts("vendor"), none),
        "drive_kind": (
            Text("Drive type"),
            [(kind, Text("on {kind}", kind=label)) for kind, label in DRIVE_KIND_LABELS.items()],
            none,
        ),
        "vm_gbps": (Text("VM network"), speeds(Text("VMs {gbps} Gbit/s"), "ethernet"), none),
        "storage_gbps": (Text("Storage network"), speeds(Text("Storage {gbps} Gbit/s"), "ethernet", "fc", "sas"), none),
        "switch": (Text("Switch"), parts("switch"), Text("no new switches")),
        "backup_platform": (Text("Backup server"), parts("backup_platform"), Text("none")),
        "backup_drive": (Text("Backup drive"), parts("backup_drive"), none),
    }
    memory = SizeCodec(binary=True, default_unit="GiB")
    return {
        **{pin: PinChoiceField(session, pin, *arguments) for pin, arguments in choices.items()},
        **{
            pin: StepperField(session, pin, name, NumberCodec(whole=True), _COUNT_WIDTH)
            for pin, name in _COUNT_NAMES.items()
        },
        "memory_per_node": StepperField(session, "memory_per_node", Text("Memory per node"), memory, _SIZE_WIDTH),
        "platform": PartField(session, "platform", Text("Server"), pin_accessor(session, "platform")),
        "cpu": PartField(session, "cpu", Text("Processor"), pin_accessor(session, "cpu")),
        "drive": PartField(session, "drive", Text("Drive"), pin_accessor(session, "drive")),
    }


class HardwareCard(Card):
    """One row for each part of the hardware, with its state: automatic, or pinned with a button that releases it."""

    site_selected = Signal()

    def __init__(self, session: Session) -> None:
        super().__init__(tr("Configuration"))
        self._session = session
        self.fields = _create_fields(session)
        self.reset_button = create_button(tr("Reset all to automatic"), "link", name="reset-pins")
        self.reset_button.clicked.connect(self._on_reset)
        policy = self.reset_button.sizePolicy()
        policy.setRetainSizeWhenHidden(True)
        self.reset_button.setSizePolicy(policy)
        self.site_combo = ComboBox()
        self.site_combo.setObjectName("shown-site")
        self.site_combo.setAccessibleName(tr("Site to configure"))
        self.site_combo.setFixedWidth(_SITE_WIDTH)
        self.site_combo.activated.connect(self._on_site_chosen)
        self.site_combo.hide()
        self._sites: list[tuple[str, str]] = []
        self.header.insertWidget(1, self.site_combo)
        self.header.addWidget(self.reset_button)
        self._details = {key: create_label("", "caption", widget=ElidedLabel()) for key in _ROWS_WITH_DETAIL}
        self.states = {row.key: create_label("", "caption") for row in HARDWARE_ROWS}
        self.locked_note = create_label("", "caption", wrap=True)
        self.release_buttons = {row.key: create_button("", "link", name=f"release-{row.key}") for row in HARDWARE_ROWS}
        grid = QGridLayout()
        grid.setVerticalSpacing(5)
        grid.setHorizontalSpacing(10)
        grid.setColumnStretch(1, 1)
        grid.setColumnMinimumWidth(2, _STATE_WIDTH)
        for number, row in enumerate(HARDWARE_ROWS):
            self._add_row(grid, number, row)
        self.body.setSpacing(6)
        self.body.addWidget(self.locked_note)
        self.body.addLayout(grid)
        self.body.addStretch(1)

    def _add_row(self, grid: QGridLayout, number: int, row: HardwareRow) -> None:
        label, controls = create_label(localise(row.label), "quiet"), QHBoxLayout()
        label.setBuddy(self.fields[row.pins[0]])
        controls.setSpacing(6)
        for pin in row.pins:
            field = self.fields[pin]
            controls.addWidget(field, 0 if isinstance(field, StepperField) else _STRETCH.get(pin, 2))
        if row.key in self._details:
            controls.addWidget(self._details[row.key], 3)
        release = self.release_buttons[row.key]
        release.setProperty("row", number)
        release.clicked.connect(self._on_release)
        grid.addWidget(label, number, 0)
        grid.addLayout(controls, number, 1)
        for state in (self.states[row.key], release):
            grid.addWidget(state, number, 2, Qt.AlignmentFlag.AlignRight)

    def show_design(self, design: Design | None) -> None:
        """Show the pins, and the design's values in place of those that are not set."""
        project, scope = self._session.project, self._session.pin_scope
        values, details = design_values(design, scope), row_details(design, scope)
        editable, names = editable_pins(project, design, scope), existing_part_names(design, scope)
        if design is not None:
            self._show_sites(site_choices(design), scope.site)
        for pin, field in self.fields.items():
            field.setEnabled(pin in editable or (bool(editable) and field.value() is not None))
            field.show_automatic(values.get(pin), names.get(pin, ""))
        for key, label in self._details.items():
            label.setText(localise(details.get(key)))
            label.setToolTip(escape_tooltip(localise(details.get(key))))
        note = localise(explain_locked_rows(project, design, scope))
        self.locked_note.setText(note)
        self.locked_note.setVisible(bool(note))
        self.setAccessibleDescription(note)
        for row in HARDWARE_ROWS:
            self.states[row.key].setText(tr("locked") if editable.isdisjoint(row.pins) else tr("auto"))
            is_pinned = bool(editable and scope.pins(project).pinned(row.pins))
            self.states[row.key].setVisible(bool(editable) and not is_pinned)
            self.release_buttons[row.key].setVisible(is_pinned)
        self.reset_button.setVisible(bool(editable and project.pinned))

    def _show_sites(self, sites: list[tuple[str, str]], shown: str | None) -> None:
        if sites != self._sites:
            self._sites = sites
            self.site_combo.clear()
            for name, label in sites:
                self.site_combo.addItem(label, name)
        self.site_combo.setCurrentIndex(self.site_combo.findData(shown))
        self.site_combo.setVisible(len(sites) > 1)

    def _on_site_chosen(self) -> None:
        session = self._session
        session.end_edit()
        for pin in self.fields:
            session.drop_draft(f"preferences.{pin}")
        session.pin_scope = session.pin_scope._replace(site=self.site_combo.currentData())
        self.site_selected.emit()

    def show_pin_prices(self, differences: Mapping[str, Decimal]) -> None:
        """Show by how much each pinned row changes the total, as far as that is known."""
        for row in HARDWARE_ROWS:
            state = tr("pinned")
            if (difference := differences.get(row.key)) is not None:
                state = tr("pinned, {amount:+number}", amount=round(difference))
            self.release_buttons[row.key].setText(f"{state} ✕")
            self.release_buttons[row.key].setAccessibleName(tr("Release {name}: {state}", name=row.label, state=state))

    def _on_release(self) -> None:
        row = HARDWARE_ROWS[self.sender().property("row")]
        # The button disappears, so the focus must stay in its row.
        self.fields[row.pins[0]].setFocus(Qt.FocusReason.OtherFocusReason)
        for pin in row.pins:
            self._session.drop_draft(f"preferences.{pin}")
        self._session.apply_change(
            with_pins(self._session.project, dict.fromkeys(row.pins), self._session.pin_scope), row.label
        )

    def _on_reset(self) -> None:
        self.fields["topology"].setFocus(Qt.FocusReason.OtherFocusReason)
        self._session.apply_change(clear_pins(release_hardware(self._session.project)), Text("Reset all to automatic"))
