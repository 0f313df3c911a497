"""Size projects with several sites."""

from datetime import date

from wizard.flow.drill import build_drill
from wizard.flow.sizing import bundled_sizer
from wizard.model.parts.topology import Topology

DAY = date(2026, 12, 1)


def size(project):
    return bundled_sizer().size(project, DAY, depth="offered")


def machines(design):
    return [(nodes.site, nodes.role, nodes.count) for nodes in design.nodes]


def reasons(assessment, topology=Topology.FLEET):
    return [str(reason.text) for reason in assessment.judged(topology).reasons]


def site_failures(project, design):
    """Return the drill's result for the loss of each site with nodes, in their order."""
    drill = build_drill(project, design)
    return [drill.simulate([key]) for key, device in drill.devices.items() if device.what == "site"]


def with_hardware(project, configuration):
    return project.model_copy(update={"configuration": configuration})
