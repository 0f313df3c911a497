"""Report of a ZFS pool's capacity: the limiting factor, findings and calculations."""

from collections.abc import Iterator
from dataclasses import dataclass
from fractions import Fraction

from wizard.engine.calculation.formula import Formula
from wizard.engine.capacity.zfs_layouts import Vdev
from wizard.engine.requirements.context import build_finding
from wizard.model.results.findings import Finding
from wizard.model.values.calculation import Calculation, record_calculation
from wizard.model.values.judgement import Level
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text
from wizard.model.values.units import KIB, SECTOR_BYTES

ZVOL_FORMULA = Formula("floor(pool*block*sector/(block_on_disk*visible_per_sector)/(1+metadata))")
"""Guest data that fits in a pool, allowing for per-block allocation overhead and metadata."""
USABLE_FORMULA = Formula("floor(zvol*fill)")


@dataclass(frozen=True, slots=True)
class ZfsFigures:
    """Values for the capacity report of one pool; sizes in bytes."""

    vdev: Vdev
    vdevs: int
    disk_bytes: int
    volblock: int
    block_on_disk: int
    metadata: Fraction
    deflate: int
    normal: int
    slop: int
    pool: int
    zvol: int
    usable: int
    min_disks: int

    @property
    def efficiency(self) -> Fraction:
        """Guest data per byte of disk at this block size, before metadata and fill limit."""
        if self.vdev.kind == "mirror":
            return Fraction(1, self.vdev.disks)
        active_share = Fraction(self.vdev.disks - self.vdev.spares, self.vdev.disks)
        return active_share * Fraction(self.volblock, self.block_on_disk)

    @property
    def ideal_efficiency(self) -> Fraction:
        """Efficiency without padding."""
        return self.vdev.data_share


def describe_limit(figures: ZfsFigures, rules: Rulebook) -> Text:
    """Describe why the usable capacity is below the raw capacity."""
    if figures.efficiency < figures.ideal_efficiency:
        return Text(
            "a {block:size} block occupies {disk:size} with parity and padding, and the pool is filled to "
            "{fill:percent}",
            block=figures.volblock,
            disk=figures.block_on_disk,
            fill=rules("zfs.fill_limit"),
        )
    return Text(
        "{efficiency:percent} of the disk space stores data, and the pool is filled to {fill:percent}",
        efficiency=figures.efficiency,
        fill=rules("zfs.fill_limit"),
    )


def check_zfs_layout(figures: ZfsFigures, rules: Rulebook) -> tuple[Finding, ...]:
    """Return the findings for the layout."""
    return tuple(build_finding(level, key, text, rules) for level, key, text in _check_vdev(figures, rules))


def _check_vdev(figures: ZfsFigures, rules: Rulebook) -> Iterator[tuple[Level, str, Text]]:
    vdev = figures.vdev
    if vdev.kind == "mirror" and vdev.disks == 1:
        text = Text("Single drive without redundancy: if it fails, the entire pool must be restored from backup")
        yield Level.WARNING, "zfs.minimum.mirror", text
    elif vdev.disks < figures.min_disks:
        text = Text(
            "{disks:disk|disks} in a vdev; this layout needs {minimum}", disks=vdev.disks, minimum=figures.min_disks
        )
        yield Level.BLOCKER, _min_disks_rule(vdev), text
    if vdev.kind != "mirror":
        yield from _check_parity_vdev(figures, rules)
    if vdev.kind == "draid":
        yield from _check_draid(vdev, rules)


def _min_disks_rule(vdev: Vdev) -> str:
    return "zfs.minimum.draid_extra" if vdev.kind == "draid" else f"zfs.minimum.raidz{vdev.parity}"


def _check_parity_vdev(figures: ZfsFigures, rules: Rulebook) -> Iterator[tuple[Level, str, Text]]:
    mirror_efficiency = 1 / rules("zfs.mirror_ways")
    text = Text(
        "A parity vdev of {disks:disk|disks} delivers about the random IOPS of a single disk: mirrors are "
        "recommended for virtual machines",
        disks=figures.vdev.disks,
    )
    yield Level.WARNING, "zfs.mirror_ways", text
    if figures.efficiency < mirror_efficiency:
        text = Text(
            "With {block:size} blocks, only {efficiency:percent} of the disk space stores data: mirrors reach "
            "{mirror:percent} and are faster",
            block=figures.volblock,
            efficiency=figures.efficiency,
            mirror=mirror_efficiency,
        )
        yield Level.WARNING, "zfs.sector", text
    elif figures.efficiency < figures.ideal_efficiency:
        text = Text(
            "With {block:size} blocks, {efficiency:percent} of the disk space stores data, not {ideal:percent}: "
            "the rest is short-stripe parity and padding",
            block=figures.volblock,
            efficiency=figures.efficiency,
            ideal=figures.ideal_efficiency,
        )
        yield Level.ADVICE, "zfs.sector", text


def _check_draid(vdev: Vdev, rules: Rulebook) -> Iterator[tuple[Level, str, Text]]:
    if vdev.spares == 0:
        text = Text("dRAID without distributed spares rebuilds no faster than raidz")
        yield Level.ADVICE, "zfs.draid.advised_disks", text
    if vdev.disks < rules("zfs.draid.advised_disks"):
        text = Text(
            "dRAID is intended for {advised:disk|disks} or more; this layout has {disks}",
            advised=rules.whole("zfs.draid.advised_disks"),
            disks=vdev.disks,
        )
        yield Level.ADVICE, "zfs.draid.advised_disks", text


def build_calculations(figures: ZfsFigures, rules: Rulebook) -> tuple[Calculation, ...]:
    """Return the calculations of the raw, pool, zvol and usable bytes."""
    vdev = figures.vdev
    fill = rules("zfs.fill_limit")
    pool = record_calculation(
        "storage.pool",
        Text("Empty pool as reported by ZFS: whole metaslabs excluding parity, minus the ZFS reserve"),
        "metaslabs-slop",
        {"metaslabs": (figures.normal, "bytes"), "slop": (figures.slop, "bytes")},
        figures.pool,
        "bytes",
        ("zfs.deflate_block", "zfs.metaslab.default_count", "zfs.slop.divisor", "zfs.slop.max_bytes"),
    )
    zvol = _zvol_calculation(figures, pool)
    raw = record_calculation(
        "storage.raw",
        Text("Raw capacity"),
        "vdevs*disks*disk",
        {"vdevs": (figures.vdevs, ""), "disks": (vdev.disks, "drives"), "disk": (figures.disk_bytes, "bytes")},
        figures.vdevs * vdev.disks * figures.disk_bytes,
        "bytes",
    )
    usable = record_calculation(
        "storage.usable",
        Text("VM data within the fill limit"),
        USABLE_FORMULA.text,
        {"zvol": zvol.figure, "fill": (fill, "share")},
        figures.usable,
        "bytes",
        ("zfs.fill_limit",),
    )
    return raw, pool, zvol, usable


def _zvol_calculation(figures: ZfsFigures, pool: Calculation) -> Calculation:
    return record_calculation(
        "storage.zvol",
        Text("VM data at this block size, minus metadata"),
        ZVOL_FORMULA.text,
        {
            "pool": pool.figure,
            "block": (figures.volblock, "bytes"),
            "sector": (SECTOR_BYTES, "bytes"),
            "block_on_disk": (figures.block_on_disk, "bytes"),
            "visible_per_sector": (figures.deflate, "bytes"),
            "metadata": (figures.metadata, "share"),
        },
        figures.zvol,
        "bytes",
        ("zfs.sector", f"zfs.metadata.{figures.volblock // KIB}k"),
    )
