"""Capacity of a specific storage layout."""

from __future__ import annotations

from wizard.engine.capacity.layout import answer
from wizard.model.layout import CephCapacity, CephLayout, ZfsCapacity, ZfsLayout
from wizard.persistence.rulebook import bundled_rulebook


def capacity_of(layout: CephLayout | ZfsLayout) -> CephCapacity | ZfsCapacity:
    """Calculate a layout's capacity with the bundled rules.

    Raises
    ------
    InputFault
        If the layout is impossible.
    """
    return answer(layout, bundled_rulebook())
