"""Usable capacity of shared external storage, allowing for the fill limit and snapshots."""

from dataclasses import dataclass
from fractions import Fraction

from wizard.engine.calculation.ledger import build_calculation
from wizard.model.values.calculation import Calculation
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text

BLOCK_KINDS = ("iscsi", "fc", "sas")
"""Kinds that are shared as LVM on a LUN; the others store files or, with Ceph, objects."""


@dataclass(frozen=True, slots=True)
class SharedStorageCapacity:
    """Planned capacity of a shared storage for guest data; sizes in bytes."""

    stated_bytes: int
    usable_bytes: int
    limited_by: Text
    calculations: tuple[Calculation, ...]


def shared_usable_share(kind: str, rules: Rulebook) -> Fraction:
    """Return the usable share of a storage's size; the search's fast path for :func:`shared_storage_capacity`."""
    return rules("lvm.external.fill_limit") / (1 + _full_size_snapshot_count(kind, rules, None))


def _full_size_snapshot_count(kind: str, rules: Rulebook, snapshots: int | None) -> int:
    if kind not in BLOCK_KINDS:
        return 0
    return rules.whole("lvm.chain.snapshots") if snapshots is None else snapshots


def shared_storage_capacity(
    kind: str,
    stated_bytes: int,
    rules: Rulebook,
    snapshots: int | None = None,
    other_bytes: int = 0,
    *,
    keeps_headroom: bool = True,
) -> SharedStorageCapacity:
    """Return the guest data that a shared storage is planned to hold.

    Parameters
    ----------
    kind
        ``nfs``, ``cifs``, ``ceph``, or, with LVM on a LUN, ``iscsi``, ``fc`` or ``sas``.
    stated_bytes
        Usable size as stated by the customer [bytes].
    rules
        Rulebook with the fill limit.
    snapshots
        Concurrent snapshots per disk [count]; None uses the rulebook's number. They count only on block storage, where
        each is a volume of the disk's full size.
    other_bytes
        Space that other data takes up [bytes].
    keeps_headroom
        Whether the fill limit applies. It yields for storage that the customer owns.

    Notes
    -----
    Proxmox VE Administration Guide, "LVM Backend" (snapshot-as-volume-chain).

    Examples
    --------
    >>> from wizard.persistence.rulebook import bundled_rulebook
    >>> rules = bundled_rulebook()
    >>> [shared_storage_capacity(kind, 100, rules, snapshots=1).usable_bytes for kind in ("nfs", "fc")]
    [80, 40]
    """
    snapshot_count = _full_size_snapshot_count(kind, rules, snapshots)
    fill = rules("lvm.external.fill_limit") if keeps_headroom else Fraction(1)
    if snapshot_count:
        limited_by = Text(
            "{kept:snapshot per disk takes|snapshots per disk each take} up the full disk size", kept=snapshot_count
        )
    elif not keeps_headroom:
        limited_by = Text("the storage counts at its full size")
    else:
        limited_by = Text("the storage is filled to {fill:percent}", fill=fill)
    inputs: dict[str, tuple[int | Fraction, str]] = {
        "stated": (Fraction(stated_bytes), "bytes"),
        "fill": (fill, "share"),
        "snapshots": (snapshot_count, ""),
    }
    formula = "floor(stated*fill/(1+snapshots))"
    if other_bytes:
        inputs["other"] = (Fraction(other_bytes), "bytes")
        formula = "floor(max(0, stated*fill-other)/(1+snapshots))"
    title = Text("VM data within the fill limit, including each disk’s snapshots")
    calculation = build_calculation(
        "storage.usable", title, formula, "bytes", inputs, rules=("lvm.external.fill_limit", "lvm.chain.snapshots")
    )
    return SharedStorageCapacity(stated_bytes, int(calculation.figure), limited_by, (calculation,))
