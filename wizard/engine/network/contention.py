"""Bandwidth contention: backups, restores, migrations and rebuilds on ports shared with other traffic."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, NamedTuple

from wizard.engine.calculation.ledger import Ledger
from wizard.engine.cluster.resolved import ResolvedCluster
from wizard.engine.cluster.shape import Shape
from wizard.engine.network.card_selection import UPLINK_NETWORK
from wizard.engine.requirements.context import Context
from wizard.model.labels.names import NETWORK_LABELS, TRAFFIC_LABELS, join_labels, join_texts
from wizard.model.results.backup import BackupDesign
from wizard.model.results.cabling import Contention
from wizard.model.results.design import Traffic
from wizard.model.results.findings import Finding
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text
from wizard.model.values.units import BITS_PER_BYTE, GB, Exact

if TYPE_CHECKING:
    from wizard.engine.availability.node_recovery import RestoreSource

STREAM_LOAD_FORMULA = "min(gbps * link_share, min(rate, drives * chunks) * bits / giga)"


class _BulkTransfer(NamedTuple):
    network: str
    gbps: int
    causes: tuple[str, ...]
    load: Exact
    minutes: int | None


def calculate_contention(
    cluster: ResolvedCluster,
    cluster_traffic: Traffic | None,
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
    transfers: list[_BulkTransfer] = []
    if source is not None and not source.remote:
        transfers += _backup_transfers(cluster, source, backup, ledger)
    if cluster_traffic is not None:
        transfers += _rebuild_transfers(cluster, cluster_traffic)
        migrations = list(_migration_transfers(cluster_traffic, transfers, ledger))
        transfers += migrations
    return tuple(_build_contention(transfer, cluster.shape, ledger) for transfer in transfers)


def _causes_title(causes: Sequence[str]) -> Text:
    return join_texts((TRAFFIC_LABELS[cause] for cause in causes), " + ")


def _load_key_and_title(*causes: str) -> tuple[str, Text]:
    return f"contention.{'_'.join(causes)}.load_gbps", Text("{what}: port load", what=_causes_title(causes))


def _backup_transfers(
    cluster: ResolvedCluster, source: RestoreSource, backup: BackupDesign | None, ledger: Ledger
) -> Iterator[_BulkTransfer]:
    if cluster.shape.find_network("backup") is not None:
        return
    # With new switches the bottleneck is their uplink to the existing network, where the backup server is.
    network = "production" if cluster.network.stack_for("production") is None else UPLINK_NETWORK
    inputs = {
        "gbps": (source.gbps, "gbps"),
        "drives": (source.drives, "drives"),
        "bits": (BITS_PER_BYTE, ""),
        "giga": (GB, ""),
    }
    chunk_rule = "backup.rate_chunk_flash" if source.flash else "backup.rate_chunk_hdd"
    restore_rule = "backup.rate_restore_flash" if source.flash else "backup.rate_restore_hdd"
    backup_minutes = None if backup is None else backup.backup_window_minutes
    restore_minutes = None if backup is None else backup.restore_all_minutes
    streams = (("backup", "backup.rate_ingest", backup_minutes), ("restore", restore_rule, restore_minutes))
    for cause, rate_rule, minutes in streams:
        rules = {"link_share": "backup.link_share", "rate": rate_rule, "chunks": chunk_rule}
        load = ledger.record_fraction(*_load_key_and_title(cause), STREAM_LOAD_FORMULA, "gbps", inputs, **rules)
        yield _BulkTransfer(network, source.gbps, (cause,), load, minutes)


def _rebuild_transfers(cluster: ResolvedCluster, cluster_traffic: Traffic) -> Iterator[_BulkTransfer]:
    load = cluster_traffic.rebuild_gbps
    if load is None:
        return
    for need, kind in cluster.network.ports:
        if need.name in ("ceph", "replication"):
            yield _BulkTransfer(need.name, kind.gbps, ("rebuild",), load, cluster_traffic.rebuild_minutes)


def _migration_transfers(
    cluster_traffic: Traffic, others: Sequence[_BulkTransfer], ledger: Ledger
) -> Iterator[_BulkTransfer]:
    if not cluster_traffic.evacuation_bytes:
        return
    network = cluster_traffic.evacuation_network
    gbps = cluster_traffic.evacuation_gbps
    load = ledger.record_fraction(
        *_load_key_and_title("migration"),
        "gbps * link_share",
        "gbps",
        {"gbps": (gbps, "gbps")},
        link_share="network.link_share",
    )
    yield _BulkTransfer(network, gbps, ("migration",), load, cluster_traffic.evacuation_minutes)
    on_same_network = [transfer for transfer in others if transfer.network == network]
    if not on_same_network:
        return
    heaviest = max(on_same_network, key=lambda transfer: transfer.load)
    causes = (*heaviest.causes, "migration")
    combined = ledger.record_fraction(
        *_load_key_and_title(*causes), "sum(loads)", "gbps", {"loads": ([heaviest.load, load], "gbps")}
    )
    yield _BulkTransfer(network, gbps, causes, combined, minutes=None)


def _build_contention(transfer: _BulkTransfer, shape: Shape, ledger: Ledger) -> Contention:
    remaining = ledger.record_fraction(
        f"contention.{'_'.join(transfer.causes)}.left_gbps",
        Text("{what}: port bandwidth left for other traffic", what=_causes_title(transfer.causes)),
        "max(0, gbps - load)",
        "gbps",
        {"gbps": (transfer.gbps, "gbps"), "load": (transfer.load, "gbps")},
    )
    return Contention(
        network=transfer.network,
        gbps=transfer.gbps,
        causes=transfer.causes,
        others=_steady_traffic(transfer.network, shape),
        load_gbps=transfer.load,
        left_gbps=remaining,
        minutes=transfer.minutes,
    )


def _steady_traffic(network: str, shape: Shape) -> tuple[str, ...]:
    """Return the kinds of traffic that a network carries continuously."""
    if network == "replication":
        return ("replication",)
    if network not in ("production", UPLINK_NETWORK):
        return ("disks",)
    carried = ["guests"]
    if shape.find_network("management") is None:
        carried.append("management")
    if network == "production" and shape.nodes > 1:
        carried.append("corosync")
    return tuple(carried)


def check_bandwidth_contention(rows: Sequence[Contention], context: Context) -> Iterator[Finding]:
    """Report the worst transfer on each network where it leaves too little bandwidth, and the limit to set."""
    max_share = context.rules("network.bulk_share")
    heavy = [row for row in rows if len(row.causes) == 1 and row.load_gbps > row.gbps * max_share]
    for network in dict.fromkeys(row.network for row in heavy):
        worst = min((row for row in heavy if row.network == network), key=lambda row: row.left_gbps)
        text = Text(
            "{what} uses up to {load:number} of {gbps} Gbit/s ({network}). This leaves {left:number} Gbit/s for: "
            "{others}. If that traffic is affected, limit the transfer to {share:percent} of the port; it will then "
            "take longer.",
            what=_causes_title(worst.causes),
            load=worst.load_gbps,
            gbps=worst.gbps,
            network=NETWORK_LABELS[network],
            left=worst.left_gbps,
            others=join_labels(TRAFFIC_LABELS, *worst.others),
            share=max_share,
        )
        if "corosync" in worst.others:
            text = Text("{told} While the first Corosync link is down, this load can cause nodes to reboot.", told=text)
        yield context.finding(Level.ADVICE, "network.bulk_share", text)
