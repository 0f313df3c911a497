"""Core-based Windows Server licences, per host or per guest.

A host licence is tied to the machine. If guests can move, each node is counted with all that it may ever run.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from wizard.engine.cluster import ResolvedCluster
from wizard.engine.demand.context import Context
from wizard.engine.demand.formula import BoundFormula, Formula
from wizard.engine.demand.ledger import Ledger
from wizard.model.assessment import Finding, Level
from wizard.model.node_group import NodeGroup
from wizard.model.project import GuestGroup
from wizard.model.servers import ASSUMED_SOCKETS
from wizard.model.text import Text

_HOST_CORES_TERM = "max(host_least, ceil(sockets * max(socket_least, cores) / pack) * pack)"
DATACENTER_FORMULA = Formula(f"nodes * {_HOST_CORES_TERM}")
STANDARD_FORMULA = Formula(f"nodes * ceil(ceil(guests / survivors) / per_set) * {_HOST_CORES_TERM}")
_HOST_RULES: Mapping[str, str] = {
    "host_least": "windows.host_cores",
    "socket_least": "windows.socket_cores",
    "pack": "windows.pack_cores",
}


def _windows_groups(context: Context) -> list[GuestGroup]:
    return [group for group in context.answers.groups if "windows-server" in group.software]


def _host_licence_cores(
    cluster: ResolvedCluster, group: NodeGroup, context: Context
) -> tuple[BoundFormula, BoundFormula]:
    """Return the cores to license on the nodes of a group for Datacenter and for Standard."""
    sockets = group.sockets or ASSUMED_SOCKETS
    host_inputs = {
        "nodes": (group.count, "nodes"),
        "sockets": (sockets, "sockets"),
        "cores": (-(-group.cores // sockets), "cores"),
    }
    guest_inputs = {
        "guests": (sum(guests.count for guests in _windows_groups(context)), "guests"),
        "survivors": (cluster.shape.survivors, "nodes"),
    }
    standard = BoundFormula(
        STANDARD_FORMULA, host_inputs | guest_inputs, per_set="windows.guests_per_set", **_HOST_RULES
    )
    return BoundFormula(DATACENTER_FORMULA, host_inputs, **_HOST_RULES), standard


def record_licence_cores(cluster: ResolvedCluster, context: Context, ledger: Ledger) -> None:
    """Record the calculations of the host licences."""
    if not _windows_groups(context):
        return
    titles = {
        "licences.datacenter_cores": Text("Cores to license for Windows Server Datacenter"),
        "licences.standard_cores": Text("Cores to license for Windows Server Standard, per host"),
    }
    by_edition = zip(*(_host_licence_cores(cluster, group, context) for group, _ in cluster.kinds), strict=True)
    for (key, title), amounts in zip(titles.items(), by_edition, strict=True):
        if len(amounts) == 1:
            ledger.record_amount(key, title, amounts[0], "cores")
            continue
        cores = [
            ledger.record_amount(f"{key}.{n}", title, amount, "cores") for n, amount in enumerate(amounts, start=1)
        ]
        ledger.record_figure(key, title, "sum(groups)", "cores", {"groups": (cores, "cores")})


def check_windows_licences(cluster: ResolvedCluster, context: Context) -> Iterator[Finding]:
    """Report the licences that the Windows guests need on this design; none is on the bill."""
    groups = _windows_groups(context)
    if not groups:
        return
    by_edition = zip(*(_host_licence_cores(cluster, nodes, context) for nodes, _ in cluster.kinds), strict=True)
    datacenter, standard = (sum(amount.value(context.rules) for amount in amounts) for amounts in by_edition)
    min_cores = context.rules.whole("windows.guest_cores")
    text = Text(
        "Windows Server on {n:VM|VMs} needs licences that are not included: Datacenter for {datacenter:core|cores}, "
        "Standard for {standard:core|cores} or, with Software Assurance, per-VM Standard for {each:core|cores}. "
        "Client access licences (CALs) are extra. Ask your licensing partner to confirm the number.",
        n=sum(group.count for group in groups),
        datacenter=datacenter,
        standard=standard,
        each=sum(group.count * max(min_cores, group.vcpus) for group in groups),
    )
    yield context.finding(Level.ADVICE, "windows.host_cores", text)
