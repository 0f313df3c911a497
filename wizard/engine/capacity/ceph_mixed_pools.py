"""The capacity of drives that hold a replicated and an erasure-coded Ceph pool.

Each pool alone could fill the drives. Together, the shares of the drives that they take add up to at most one.
"""

from __future__ import annotations

from fractions import Fraction

from wizard.engine.calculation.formula import BoundFormula, Formula

_MIXED_FORMULA = Formula(
    "floor(replicated * coded / max(1, coded * (1 - share + share * metadata) + replicated * share))"
)


def mixed_capacity(replicated_bytes: int, coded_bytes: int, coded_share: Fraction) -> BoundFormula:
    """Return the data that fits if this share of it is erasure-coded; its metadata is replicated [bytes].

    Parameters
    ----------
    replicated_bytes, coded_bytes
        The usable capacity of each pool if it had the drives to itself.
    coded_share
        The erasure-coded share of the data.

    Examples
    --------
    Drives for 100 TB with replicas or 200 TB with erasure coding hold 133 TB, half of each kind:

    >>> from wizard.persistence.rulebook import bundled_rulebook
    >>> mixed_capacity(100 * 10**12, 200 * 10**12, Fraction(1, 2)).value(bundled_rulebook()) // 10**12
    133
    """
    inputs = {
        "replicated": (replicated_bytes, "bytes"),
        "coded": (coded_bytes, "bytes"),
        "share": (coded_share, "share"),
    }
    return BoundFormula(_MIXED_FORMULA, inputs, metadata="ceph.erasure.metadata")
