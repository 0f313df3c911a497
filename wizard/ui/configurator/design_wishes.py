"""The requirements for a new array, own parts and the network, which stand among the hardware rows of every site."""

from __future__ import annotations

from typing import Final

from PySide6.QtWidgets import QGridLayout

from wizard.model.inputs.design_parts import DesignPartKind
from wizard.model.labels.field_table import FIELDS
from wizard.model.results.design import Design
from wizard.model.values.text import Text
from wizard.ui.configurator.cluster_switches import ClusterSwitches
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import escape_tooltip, localise, tr
from wizard.ui.widgets.base import create_label
from wizard.ui.widgets.fields.form import CheckField
from wizard.ui.widgets.fields.project_fields import create_field

_TICKS: Final = {
    "preferences.new_switches": Text("Always buy new switches for the VM network"),
    "preferences.two_cards": Text("Spread each network across two network cards"),
    "preferences.management_network": Text("Use a separate management network"),
}


class DesignWishes:
    """Each field appears with the further rows, and stays without them while it is set."""

    def __init__(self, session: Session) -> None:
        self._array_label = create_label(tr("New array"), "quiet")
        self._array = create_field(session, "preferences.array").without_label()
        self._ticks = [CheckField(session, path, label).without_label() for path, label in _TICKS.items()]
        own_parts = "preferences.only_own_parts"
        self.only_own_parts = CheckField(session, own_parts, FIELDS[own_parts].label).without_label()
        for field in (self._array, self.only_own_parts, *self._ticks):
            hint = f"{localise(FIELDS[field.path].hint)} {tr('This applies to the whole project.')}"
            field.setToolTip(escape_tooltip(hint))
        self._clusters = ClusterSwitches(session)

    def add_to(self, grid: QGridLayout, part: DesignPartKind) -> None:
        """Add the fields that belong below the rows of a part."""
        if part == "servers":
            line = grid.rowCount()
            grid.addWidget(self._array_label, line, 0)
            grid.addWidget(self._array, line, 2)
            grid.addWidget(self.only_own_parts, grid.rowCount(), 0, 1, 3)
        elif part == "switches":
            for widget in (*self._ticks, self._clusters):
                grid.addWidget(widget, grid.rowCount(), 0, 1, 3)

    def show_fields(self, design: Design | None, *, shows_all: bool) -> None:
        """Show the project's values. A field that has just been cleared keeps its place while it has the focus."""
        self._clusters.refresh()
        may_need_array = design is None or any(cluster.design.storage_system for cluster in design.clusters)
        has_own_prices = not self._array.session.services.sizer().catalogue.indicative
        is_of_use = {self._array.path: may_need_array, self.only_own_parts.path: has_own_prices}
        for field in (self._array, self.only_own_parts, *self._ticks, *self._clusters.fields.values()):
            field.refresh()
            applies = shows_all and is_of_use.get(field.path, True)
            field.setVisible(applies or field.is_set() or field.hasFocus())
        self._array_label.setVisible(not self._array.isHidden())
        self._clusters.setVisible(any(not field.isHidden() for field in self._clusters.fields.values()))
