"""What a new cluster needs beside its bill. It counts in the ranking, so that topologies are compared fairly."""

from __future__ import annotations

from fractions import Fraction

from wizard.engine.cluster.resolved import ResolvedCluster
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.design_standard import array_support_share


def assumed_support_share(cluster: ResolvedCluster, context: Context) -> Fraction:
    """Return the yearly cost of the support contract as a share of the price of a new storage system, if any."""
    array = cluster.hardware.array
    if array is None or array.chassis.owned:
        return Fraction(0)
    return array_support_share(context.answers, context.rules)
