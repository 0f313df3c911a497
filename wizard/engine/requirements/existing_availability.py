"""Availability defaults derived from the system that runs today."""

from __future__ import annotations

from wizard.model.inputs.project import Availability, Project
from wizard.model.parts.topology import REPLICATED_TOPOLOGIES, Topology
from wizard.model.results.assessment import Assumption
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text

_SINGLE_NODE_TOPOLOGIES = (Topology.SINGLE_DISK, Topology.SINGLE_RAID, Topology.SINGLE_ZFS, Topology.SINGLE_EXTERNAL)


def availability_from_existing(project: Project, rules: Rulebook) -> tuple[Availability, list[Assumption]]:
    """Return the required availability, with defaults that ask no more than the running system provides."""
    specified = project.availability or Availability()
    topology = project.existing.topology
    asks_for_failover = specified.node_failures or specified.survive_site_loss
    if topology in _SINGLE_NODE_TOPOLOGIES and specified.ha is None and not asks_for_failover:
        text = Text("The current setup is a single node: HA is assumed not to be required.")
        assumption = Assumption("availability.ha", "false", text)
        return specified.model_copy(update={"ha": False}), [assumption]
    if topology in REPLICATED_TOPOLOGIES and specified.rpo_minutes is None:
        rpo = rules("replication.interval_default")
        text = Text(
            "The VMs are currently on local drives: a data loss of {lost:minutes} is assumed to be acceptable.",
            lost=rpo,
        )
        assumption = Assumption("availability.rpo_minutes", str(rpo), text)
        return specified.model_copy(update={"rpo_minutes": rpo}), [assumption]
    return specified, []
