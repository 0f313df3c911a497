"""Sizing of guests by measured usage plus a reserve, instead of by allocation.

Memory is not overcommitted: a guest may be planned with less than its allocation, never with more. Cores are shared:
the load of all guests determines the vCPUs per core.
"""

from __future__ import annotations

from fractions import Fraction

from wizard.engine.demand.formula import Formula
from wizard.model.project import GuestGroup
from wizard.model.units import ceil_exact

VCPUS_PER_CORE_FORMULA = Formula("min(most, vcpus / (busy * (1 + reserve) + others / ratio))")
"""vCPUs per core, where ``busy`` is the cores in use and ``others`` the unmeasured vCPUs."""


def size_by_usage(groups: tuple[GuestGroup, ...], reserve: Fraction) -> tuple[GuestGroup, ...]:
    """Return the groups with their used memory plus a reserve; unmeasured groups keep their allocation."""
    return tuple(_resize_group(group, reserve) for group in groups)


def _resize_group(group: GuestGroup, reserve: Fraction) -> GuestGroup:
    if group.measured is None or group.measured.memory is None:
        return group
    needed = ceil_exact(group.measured.memory * (1 + reserve))
    return group if needed >= group.memory else group.model_copy(update={"memory": needed})
