"""Capacity of a specific storage layout."""

from __future__ import annotations

from wizard.engine.capacity.layout import calculate_layout_capacity
from wizard.engine.capacity.zfs_layouts import parse_vdev
from wizard.model.results.layout import CephCapacity, CephLayout, ZfsCapacity, ZfsLayout
from wizard.model.results.sizing_table import SizingTable
from wizard.model.results.storage_steps import layout_column
from wizard.persistence.rulebook import bundled_rulebook


def layout_capacity(layout: CephLayout | ZfsLayout) -> CephCapacity | ZfsCapacity:
    """Calculate a layout's capacity with the bundled rules.

    Raises
    ------
    InputFault
        If the layout is impossible.
    """
    return calculate_layout_capacity(layout, bundled_rulebook())


def nominal_bytes(capacity: CephCapacity | ZfsCapacity) -> int:
    """Return what replicas or parity leave of the raw capacity [bytes]."""
    return capacity.nominal_bytes if isinstance(capacity, CephCapacity) else capacity.zvol_bytes


def layout_table(layout: CephLayout | ZfsLayout, capacity: CephCapacity | ZfsCapacity) -> SizingTable:
    """Return the steps from a layout's drives to its usable capacity."""
    if isinstance(layout, CephLayout):
        column = layout_column(capacity, (osd for host in layout.hosts for osd in host.osds))
    else:
        drives = [layout.disk] * layout.disks * layout.vdevs
        column = layout_column(capacity, drives, parse_vdev(layout.layout, layout.disks).data_share)
    return SizingTable((column,))
