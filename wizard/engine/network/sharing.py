"""Bandwidth contention: backups, restores, migrations and rebuilds on ports shared with other traffic."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, NamedTuple

from wizard.engine.candidate import Candidate
from wizard.engine.demand.context import Context
from wizard.engine.demand.ledger import Ledger
from wizard.engine.network.cabling import UPLINK
from wizard.engine.topologies.kind import Shape
from wizard.model.assessment import Finding, Level, Traffic
from wizard.model.backup import BackupDesign
from wizard.model.cabling import Contention
from wizard.model.names import NETWORKS, TRAFFIC, joined, named
from wizard.model.text import Text
from wizard.model.units import BITS_PER_BYTE, GB, Exact

if TYPE_CHECKING:
    from wizard.engine.recovery import RestoreSource

STREAM = "min(gbps * link_share, min(rate, drives * chunks) * bits / giga)"


class _Transfer(NamedTuple):
    network: str
    gbps: int
    causes: tuple[str, ...]
    load: Exact
    minutes: int | None


def contention(
    candidate: Candidate,
    moved: Traffic | None,
    source: RestoreSource | None,
    backup: BackupDesign | None,
    ledger: Ledger,
) -> tuple[Contention, ...]:
    """Return the load of each bulk transfer on a shared port [Gbit/s], and of a migration during the heaviest.

    Notes
    -----
    A bond counts as one port, because one connection never uses more. A branch is limited by its WAN link, not by its
    ports.

    References
    ----------
    Proxmox VE Administration Guide, Cluster Manager, Cluster Network and Migration Network.
    """
    found = [] if source is None or source.remote else list(_backups(candidate, source, backup, ledger))
    if moved is not None:
        found += _rebuild(candidate, moved)
        found += tuple(_migrations(moved, found, ledger))
    return tuple(_left(one, candidate.shape, ledger) for one in found)


def _title(causes: Sequence[str]) -> Text:
    return joined((TRAFFIC[one] for one in causes), " + ")


def _load(*causes: str) -> tuple[str, Text]:
    return f"contention.{'_'.join(causes)}.load_gbps", Text("{what}: port load", what=_title(causes))


def _backups(
    candidate: Candidate, source: RestoreSource, backup: BackupDesign | None, ledger: Ledger
) -> Iterator[_Transfer]:
    if candidate.shape.network("backup") is not None:
        return
    # With new switches the bottleneck is their uplink to the existing network, where the backup server is.
    network = "production" if candidate.network.stack_of("production") is None else UPLINK
    given = {
        "gbps": (source.gbps, "gbps"),
        "drives": (source.drives, "drives"),
        "bits": (BITS_PER_BYTE, ""),
        "giga": (GB, ""),
    }
    chunks = "backup.rate_chunk_flash" if source.flash else "backup.rate_chunk_hdd"
    restore = "backup.rate_restore_flash" if source.flash else "backup.rate_restore_hdd"
    for cause, rate, minutes in (
        ("backup", "backup.rate_ingest", None if backup is None else backup.backup_window_minutes),
        ("restore", restore, None if backup is None else backup.restore_all_minutes),
    ):
        rules = {"link_share": "backup.link_share", "rate": rate, "chunks": chunks}
        load = ledger.exact(*_load(cause), STREAM, "gbps", given, **rules)
        yield _Transfer(network, source.gbps, (cause,), load, minutes)


def _rebuild(candidate: Candidate, moved: Traffic) -> Iterator[_Transfer]:
    for need, kind in candidate.network.ports:
        if need.name in ("ceph", "replication") and moved.rebuild_gbps is not None:
            yield _Transfer(need.name, kind.gbps, ("rebuild",), moved.rebuild_gbps, moved.rebuild_minutes)


def _migrations(moved: Traffic, others: Sequence[_Transfer], ledger: Ledger) -> Iterator[_Transfer]:
    if not moved.evacuation_bytes:
        return
    network, gbps = moved.evacuation_network, moved.evacuation_gbps
    load = ledger.exact(
        *_load("migration"), "gbps * link_share", "gbps", {"gbps": (gbps, "gbps")}, link_share="network.link_share"
    )
    yield _Transfer(network, gbps, ("migration",), load, moved.evacuation_minutes)
    if beside := max((one for one in others if one.network == network), key=lambda one: one.load, default=None):
        causes = (*beside.causes, "migration")
        both = ledger.exact(*_load(*causes), "sum(loads)", "gbps", {"loads": ([beside.load, load], "gbps")})
        yield _Transfer(network, gbps, causes, both, None)


def _left(one: _Transfer, shape: Shape, ledger: Ledger) -> Contention:
    left = ledger.exact(
        f"contention.{'_'.join(one.causes)}.left_gbps",
        Text("{what}: port bandwidth left for other traffic", what=_title(one.causes)),
        "max(0, gbps - load)",
        "gbps",
        {"gbps": (one.gbps, "gbps"), "load": (one.load, "gbps")},
    )
    return Contention(one.network, one.gbps, one.causes, _steady(one.network, shape), one.load, left, one.minutes)


def _steady(network: str, shape: Shape) -> tuple[str, ...]:
    """Return the kinds of traffic that a network carries continuously."""
    if network not in ("production", UPLINK):
        return ("replication" if network == "replication" else "disks",)
    carried = {
        "guests": True,
        "management": shape.network("management") is None,
        "corosync": network == "production" and shape.nodes > 1,
    }
    return tuple(name for name, there in carried.items() if there)


def starved(rows: Sequence[Contention], context: Context) -> Iterator[Finding]:
    """Report the worst transfer on each network where it leaves too little bandwidth, and the limit to set."""
    share = context.rules("network.bulk_share")
    heavy = [one for one in rows if len(one.causes) == 1 and one.load_gbps > one.gbps * share]
    for network in dict.fromkeys(one.network for one in heavy):
        worst = min((one for one in heavy if one.network == network), key=lambda one: one.left_gbps)
        text = Text(
            "{what} uses up to {load:number} of {gbps} Gbit/s ({network}). This leaves {left:number} Gbit/s for: "
            "{others}. If that traffic is affected, limit the transfer to {share:percent} of the port; it will then "
            "take longer.",
            what=_title(worst.causes),
            load=worst.load_gbps,
            gbps=worst.gbps,
            network=NETWORKS[network],
            left=worst.left_gbps,
            others=named(TRAFFIC, *worst.others),
            share=share,
        )
        if "corosync" in worst.others:
            text = Text("{told} While the first Corosync link is down, this load can cause nodes to reboot.", told=text)
        yield context.finding(Level.ADVICE, "network.bulk_share", text)
