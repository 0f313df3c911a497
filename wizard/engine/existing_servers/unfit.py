"""Existing servers that cannot run any VM, and are therefore retired instead of upgraded."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from wizard.engine.compute.memory import guest_memory
from wizard.engine.requirements.cluster_requests import OwnedServers
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.qemu_memory import memory_overhead
from wizard.model.inputs.workload import GuestGroup
from wizard.model.labels.names import join_texts
from wizard.model.parts.node_group import NodeGroup, existing_servers_of
from wizard.model.parts.servers import Server, describe_servers, without_servers
from wizard.model.results.findings import Finding
from wizard.model.values.judgement import Level
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text

UNFIT_RULE = "host.memory"


def is_unfit(server: Server, groups: Sequence[GuestGroup], rules: Rulebook) -> bool:
    """Return whether every running VM needs more memory or threads than a server has beside the smallest reserve."""
    memory = guest_memory(server.memory, rules.whole("host.memory"), rules)
    threads = max(server.threads or 0, server.cores)
    return any(not group.disks_only for group in groups) and not any(
        not group.disks_only and group.vcpus <= threads and group.memory + memory_overhead(group, rules) <= memory
        for group in groups
    )


def describe_unfit(servers: Sequence[Server]) -> Text:
    """Return the reason why some servers are not used."""
    return Text(
        "{n:server has|servers have} too little memory or too few threads to run any of the VMs ({which}).",
        n=sum(server.count for server in servers),
        which=join_texts(map(describe_servers, servers), "; "),
    )


def check_unfit(owned: OwnedServers, kept: Sequence[NodeGroup], context: Context) -> Iterator[Finding]:
    """Warn about the unfit servers that a cluster leaves out."""
    if owned.unfit and (retired := without_servers(owned.unfit, existing_servers_of(kept))):
        text = Text("{reason} Such servers are retired, not upgraded.", reason=describe_unfit(retired))
        yield context.finding(Level.WARNING, UNFIT_RULE, text)
