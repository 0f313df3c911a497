"""Core-based Windows Server licences, per host or per guest.

A host licence is tied to the machine. If guests can move, each node is counted with all that it may ever run.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING

from wizard.engine.candidate import Candidate
from wizard.engine.demand.context import Context
from wizard.engine.demand.formula import BoundFormula, Formula
from wizard.engine.demand.ledger import Ledger
from wizard.model.assessment import Finding, Level
from wizard.model.project import GuestGroup
from wizard.model.text import Text

if TYPE_CHECKING:
    from wizard.engine.backup.extras import AuxiliaryMachines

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


def _host_licence_cores(candidate: Candidate, context: Context) -> tuple[BoundFormula, BoundFormula]:
    """Return the cores to license on all nodes for Datacenter and for Standard."""
    shape = candidate.shape
    host_inputs = {
        "nodes": (shape.nodes, "nodes"),
        "sockets": (candidate.variant.sockets, "sockets"),
        "cores": (candidate.cpu.cores, "cores"),
    }
    guest_inputs = {
        "guests": (sum(group.count for group in _windows_groups(context)), "guests"),
        "survivors": (shape.survivors, "nodes"),
    }
    standard = BoundFormula(
        STANDARD_FORMULA, host_inputs | guest_inputs, per_set="windows.guests_per_set", **_HOST_RULES
    )
    return BoundFormula(DATACENTER_FORMULA, host_inputs, **_HOST_RULES), standard


def record_licence_cores(candidate: Candidate, context: Context, ledger: Ledger) -> None:
    """Record the calculations of the host licences."""
    if _windows_groups(context):
        datacenter, standard = _host_licence_cores(candidate, context)
        title = Text("Cores to license for Windows Server Datacenter")
        ledger.record_amount("licences.datacenter_cores", title, datacenter, "cores")
        title = Text("Cores to license for Windows Server Standard, per host")
        ledger.record_amount("licences.standard_cores", title, standard, "cores")


def check_windows_licences(candidate: Candidate, extras: AuxiliaryMachines, context: Context) -> Iterator[Finding]:
    """Report the licences that the Windows guests need on this design; none is on the bill."""
    groups = _windows_groups(context)
    if not groups:
        return
    datacenter, standard = (amount.value(context.rules) for amount in _host_licence_cores(candidate, context))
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
