"""Obstacles to migrating guests unchanged, each with its remedy."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from wizard.engine.requirements.context import Context
from wizard.model.inputs.workload import ObstacleKind
from wizard.model.results.findings import Finding
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text, VmNames

_ADVICE = Level.ADVICE
_WARNING = Level.WARNING
_OBSTACLE_MESSAGES: Mapping[ObstacleKind, tuple[Level, Text]] = {
    "raw-mapping": (
        _WARNING,
        Text(
            "Raw device mappings do not migrate with their VMs ({names}): copy each LUN to a virtual disk first, or "
            "keep the array and connect the VM to it over iSCSI."
        ),
    ),
    "shared-disk": (
        _WARNING,
        Text(
            "Several VMs write to the same disk ({names}): replace the shared disk with application-level "
            "replication, or with a LUN that these VMs access over iSCSI."
        ),
    ),
    "passed-through": (
        _WARNING,
        Text(
            "VMs that use host devices ({names}): install the device in a node, which ties the VM to that node, or "
            "access it over the network, for example through a USB server."
        ),
    ),
    "old-system": (
        _WARNING,
        Text(
            "Operating systems without current VirtIO drivers ({names}): upgrade the system, or run it with an "
            "emulated SATA disk and network card, which are slower."
        ),
    ),
    "snapshot": (
        _ADVICE,
        Text("VMs with snapshots ({names}): remove the snapshots first; only the current state is copied."),
    ),
    "large-disks": (
        _ADVICE,
        Text(
            "VMs with more than {limit:size} of disk space ({names}): copying takes hours. Copy the data in advance, "
            "or agree on longer downtime."
        ),
    ),
    "suspended": (
        _ADVICE,
        Text(
            "Suspended VMs ({names}): resume them and shut them down before migration, or their unsaved data will be "
            "lost."
        ),
    ),
}


def check_migration_obstacles(context: Context) -> Iterator[Finding]:
    """Report the preparations that guest migration needs, once for the whole project."""
    for obstacle in context.answers.obstacles:
        level, text = _OBSTACLE_MESSAGES[obstacle.kind]
        message = text.filled(
            names=VmNames(obstacle.guests, context.rules.whole("moving.named")),
            limit=context.rules("moving.large_disks"),
        )
        yield context.finding(level, f"moving.{obstacle.kind.replace('-', '_')}", message)
