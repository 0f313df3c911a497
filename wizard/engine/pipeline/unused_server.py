"""Say why the nodes of the offered design are not built from the vendor's own server."""

from __future__ import annotations

from collections.abc import Sequence

from wizard.model.inputs.project import Project
from wizard.model.labels.names import short_part_name
from wizard.model.parts.catalogue import Catalogue, Platform
from wizard.model.results.assessment import Assessment
from wizard.model.values.text import Text


def describe_unused_server(
    project: Project, assessment: Assessment, catalogue: Catalogue, obstacle: Text | None
) -> Text | None:
    """Return one sentence with the reason, if nodes are bought and none of them is a server of the vendor's.

    ``obstacle`` is what the search for new hardware has found against those servers.
    """
    design = assessment.chosen
    own = [server for server in catalogue.platforms if catalogue.is_listed_by_vendor(server)]
    if design is None or not own:
        return None
    chassis = [group.chassis for cluster in design.configuration.clusters for group in cluster.groups]
    bought = {model.part.id for model in chassis if model is not None and not model.owned}
    own_ids = {server.id for server in own} | {server.class_id for server in own}
    if not bought or not bought.isdisjoint(own_ids):
        return None
    reason = _reason_in_answers(project, own, catalogue) or _reason_of_design(assessment, obstacle)
    named = [server for server in own if server.is_node] or own
    if len(named) > 1:
        return Text("None of your servers is used as a node, because {reason}.", reason=reason)
    # A supplier's description goes on after the model: “PowerEdge R7615, 16x 2.5in, rails”.
    name = short_part_name(named[0]).partition(", ")[0]
    return Text("Your {server} is not used as a node, because {reason}.", server=name, reason=reason)


def _reason_in_answers(project: Project, own: Sequence[Platform], catalogue: Catalogue) -> Text | None:
    """Return what rules out all own servers before any search."""
    pins = project.preferences
    nodes = [server for server in own if server.is_node]
    if not nodes:
        return Text("your catalogue has own prices only for backup servers")
    if pins.platform is not None:
        return Text("the project specifies another server")
    if pins.vendor is not None and not any(server.is_made_by(pins.vendor) for server in nodes):
        if any(server.is_made_by(pins.vendor) for server in own):
            return Text("your catalogue has the servers from {maker} only as backup servers", maker=pins.vendor)
        return Text("the project specifies {maker} as the manufacturer", maker=pins.vendor)
    families = {family for server in nodes for family in server.cpu_families}
    cpus = [cpu for cpu in catalogue.cpus if cpu.family in families]
    has_other_vendor = pins.cpu_vendor is not None and all(cpu.vendor != pins.cpu_vendor for cpu in cpus)
    has_other_model = pins.cpu is not None and all(pins.cpu not in (cpu.id, cpu.class_id) for cpu in cpus)
    if has_other_vendor or has_other_model:
        return Text("the project specifies processors for another socket")
    if any(group.gpu for group in project.workload.groups) and not any(server.gpu_limits for server in nodes):
        return Text("the VMs need a server that takes graphics cards")
    return None


def _reason_of_design(assessment: Assessment, obstacle: Text | None) -> Text:
    """Return the reason of the step that has chosen the offered nodes."""
    if assessment.configured is not None:
        return Text("the design keeps the hardware that was chosen earlier")
    if obstacle is not None:
        return obstacle
    if assessment.extension is not None:
        return Text("the added nodes must match the existing servers")
    return Text("a server with an example price gives a better or cheaper design")
