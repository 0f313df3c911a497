"""Availability defaults derived from the system that runs today."""

from __future__ import annotations

from wizard.model.assessment import Assumption
from wizard.model.project import Availability, Project, Topology
from wizard.model.rulebook import Rulebook
from wizard.model.text import Text

_SINGLE = (Topology.SINGLE_DISK, Topology.SINGLE_RAID, Topology.SINGLE_ZFS, Topology.SINGLE_EXTERNAL)
_REPLICATED = (Topology.TWO_NODE_REPLICATED, Topology.CLUSTER_REPLICATED)


def as_today(project: Project, rules: Rulebook) -> tuple[Availability, list[Assumption]]:
    """Return the required availability, with defaults that ask no more than the running system provides."""
    given, runs = project.availability or Availability(), project.existing.topology
    if runs in _SINGLE and given.ha is None and not given.node_failures and not given.survive_site_loss:
        text = Text("The current setup is a single node: HA is assumed not to be required.")
        return given.model_copy(update={"ha": False}), [Assumption("availability.ha", "false", text)]
    if runs in _REPLICATED and given.rpo_minutes is None:
        lost = rules("replication.interval_default")
        text = Text(
            "The VMs are currently on local drives: a data loss of {lost:minutes} is assumed to be acceptable.",
            lost=lost,
        )
        return given.model_copy(update={"rpo_minutes": lost}), [Assumption("availability.rpo_minutes", str(lost), text)]
    return given, []
