"""The script ``guests.sh``, which gives migrated guests their backup pool, replicas, HA and HA rules."""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Sequence

from wizard.documents.wording.formatting import Formatter
from wizard.handover.documents.backup import uses_backup_pools
from wizard.handover.documents.guest_list import GUEST_COLUMNS
from wizard.handover.documents.steps import HANDOVER_DIR, interval_schedule, join_machine_names, template_lines
from wizard.model.delivery.handover import Installation, Machine
from wizard.model.values.units import SECONDS_PER_MINUTE

_HEADER = """#!/bin/bash
# Run on any node after each wave. It adds only what is missing, skips VMs that do not exist, and starts no VM.
#   bash guests.sh wave NUMBER...   the VMs that have these waves in guests.csv
#   bash guests.sh ID...            these VMs
#   bash guests.sh [all]            all VMs in the table
# Run after each repair or maintenance, once all nodes are online. It restarts the containers that it moves.
#   bash guests.sh home             migrates each VM to its node in guests.csv
# Add a row to the table for each later VM. Its columns, with "-" for none:
#   ID
#   START       ha: restarted by HA; boot: started with its node; off: neither
#   NODES       the nodes on which it may run; HA prefers the online one with the highest number after the colon
#   REPLICATE   yes: keep a replica on each of these nodes
#   POOL        the resource pool of its backup job
#   NODE_RULE   the HA rule that keeps it on these nodes; one name for each value of NODES
#   APART_RULE  the HA rule that keeps it away from the other VMs of that rule"""


def guest_script_command(cluster: Installation, arguments: str) -> str:
    """Return the command that runs a cluster's script."""
    return f"bash {HANDOVER_DIR}/clusters/{cluster.name}/guests.sh {arguments}"


def guest_script_lines(cluster: Installation, formatter: Formatter) -> Iterator[str]:
    """Yield the lines of ``guests.sh``: the plan's values, which include no VM name, then the common part."""
    yield from (*_HEADER.splitlines(), "PLAN='", *_plan_rows(cluster), "'")
    intervals = (part.seconds for part in cluster.design.recovery.parts if part.of == "rpo")
    seconds = next(intervals, None) if cluster.design.storage.kind == "zfs" else None
    yield "SCHEDULE=" + ("" if seconds is None else interval_schedule(seconds // SECONDS_PER_MINUTE))
    yield f"BACKUP_POOLS='{' '.join(target.name for target in cluster.targets if uses_backup_pools(cluster))}'"
    yield f"WAVE_HEADING={shlex.quote(formatter.render(GUEST_COLUMNS['wave'].title))}"
    yield f"NODE_HEADING={shlex.quote(formatter.render(GUEST_COLUMNS['node'].title))}"
    yield from ("", *template_lines("guests"), "", 'main "$@"')


def _plan_rows(cluster: Installation) -> Iterator[str]:
    """Yield each guest's row. HA knows neither where the replicas are nor that a tie-breaker runs no guests."""
    node_rules: dict[str, str] = {}
    apart_rules: dict[str, str] = {}
    members = join_machine_names(cluster.members)
    uses_pools = uses_backup_pools(cluster)
    compute_nodes = join_machine_names(cluster.nodes)
    position = {node.name: n for n, node in enumerate(cluster.nodes)}
    guests = list(cluster.guests)
    if cluster.manager is not None:
        guests.append(cluster.manager)
    for guest in guests:
        is_replicated = len(guest.nodes) > 1
        nodes = compute_nodes
        if is_replicated:
            nodes = join_machine_names(sorted(guest.nodes, key=lambda node: position[node.name]))
        if guest.ha and guest.priorities:
            nodes = _with_priorities(guest.priorities)
        node_rule = "-"
        apart_rule = "-"
        if guest.ha and nodes != members:
            node_rule = node_rules.setdefault(nodes, f"nodes-{len(node_rules) + 1}")
        if guest.ha and guest.group.apart is not None:
            apart_rule = apart_rules.setdefault(guest.group.apart, f"apart-{len(apart_rules) + 1}")
        if guest.stays_off:
            start = "off"
        elif guest.ha:
            start = "ha"
        else:
            start = "boot"
        allowed = nodes if is_replicated or nodes != members else "-"
        pool = guest.target if uses_pools and guest.target else "-"
        replicated = "yes" if is_replicated else "-"
        yield f"{guest.id} {start} {allowed} {replicated} {pool} {node_rule} {apart_rule}"


def _with_priorities(tiers: Sequence[Sequence[Machine]]) -> str:
    """Return the nodes of a rule, such as ``pve-01:2,pve-03:1,pve-02``. Those without a number have priority 0."""
    return ",".join(
        f"{node.name}:{priority}" if priority else node.name
        for priority, tier in reversed(list(enumerate(reversed(tiers))))
        for node in tier
    )
