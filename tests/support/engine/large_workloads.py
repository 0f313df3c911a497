"""Workloads of many different VMs."""

from __future__ import annotations

from fractions import Fraction

from wizard.engine.compute.placement import GuestSet
from wizard.engine.requirements.grown_demand import GuestClass
from wizard.model.values.units import GIB, MIB


def build_large_guest_set(sizes: int) -> GuestSet:
    """Return 5,000 guests in ``sizes`` size classes, plus 100 anti-affinity pairs."""
    classes = [
        GuestClass(f"size {n}", 1 + n % 16, (2 + n % 61) * GIB + n * MIB, Fraction(5000 // sizes), True, False)
        for n in range(sizes)
    ]
    pairs = [GuestClass(f"pair {n}", 4, 16 * GIB, Fraction(2), True, False, f"label {n}", 2) for n in range(100)]
    return GuestSet.from_classes([*classes, *pairs])
