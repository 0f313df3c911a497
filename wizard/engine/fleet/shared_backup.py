"""The backup servers of a fleet: their locations, and how each cluster reaches them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from wizard.engine.backup.offsite import branch_link_mbps, offsite_link_mbps
from wizard.engine.cluster.backup_plan import BackupPlan
from wizard.engine.cluster.network import PortClass
from wizard.engine.fleet.shared_switches import ports_like, switch_devices
from wizard.engine.network.cabling_table import number_runs, second_location_runs
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.cluster_requests import ClusterRequest
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.sites import has_mutual_standby
from wizard.engine.topologies.site_pairs import backup_location
from wizard.model.labels.pin_table import main_nodes
from wizard.model.parts.configuration import ClusterConfiguration, Configuration
from wizard.model.results.cabling import PortEnd
from wizard.model.results.design import SiteDesign


def with_fleet_locations(backup: BackupPlan | None, answers: Answers) -> BackupPlan | None:
    """Return a proposed plan with the number of locations that a fleet needs."""
    if backup is None:
        return None
    # Branches already back up to headquarters, which is the single location that all sites copy to.
    locations = 1 if answers.offsite == "many-to-one" else backup.locations
    if has_mutual_standby(answers):
        # To restore at the other site, that site needs its own backup with room for everything.
        locations = max(2, locations)
    return replace(backup, locations=locations, offsite=backup.offsite if locations > 1 else None)


def backup_for(request: ClusterRequest, backup: BackupPlan | None, context: Context) -> BackupPlan | None:
    """Return the project's backup servers as a cluster sees them: local at headquarters, elsewhere behind a link."""
    if request.site is None:
        return backup
    if backup is None or backup.server is None:
        return None
    if request.is_central:
        has_remote_copy = len(request.rooms) > 1 and context.answers.standby is not None
        return replace(backup, is_copy_remote=True) if has_remote_copy else backup
    if any(room.name == context.answers.headquarters.name for room in request.rooms):
        return replace(backup, is_on_other_switches=True)
    if request.role == "branch":
        return replace(backup, remote=True, link_mbps=branch_link_mbps(context))
    return replace(backup, remote=True, link_mbps=offsite_link_mbps("many-to-one", context))


def cluster_beside_copy(clusters: Sequence[ClusterConfiguration], context: Context) -> int | None:
    """Return the index of the main cluster at the second backup location, if that has one of its own."""
    site = backup_location(1, context)
    return next((index for index, cluster in enumerate(clusters) if cluster.site == site and not cluster.name), None)


def with_copy_on_switches(
    configuration: Configuration, designs: tuple[SiteDesign, ...], context: Context
) -> tuple[SiteDesign, ...]:
    """Return the designs with the second location's backup servers on the switches of the VM network beside them.

    They take only ports that the clusters have left, so they never invalidate stored hardware.
    """
    index = cluster_beside_copy(configuration.clusters, context)
    if index is None or configuration.backup is None:
        return designs
    cluster = configuration.clusters[index]
    design = designs[index].design
    connections = main_nodes(cluster).connections_to("production")
    switches = switch_devices(cluster)
    vm_ends = (run.end for run in design.cabling if run.network == "production")
    end_by_switch = {end.device: end for end in vm_ends if end.device in switches}
    if not connections or not end_by_switch:
        return designs
    used: set[PortEnd] = set()
    for site in designs:
        if site.site == cluster.site:
            for run in (*site.design.cabling, *site.design.assumed_cabling):
                used.update((run.start, run.end))
    free_ports = []
    for device, end in end_by_switch.items():
        free_ports.append(port for port in ports_like(end, switches[device].model) if port not in used)
    kind = PortClass(connections[0].gbps, connections[0].connector)
    runs = second_location_runs(configuration.backup, kind, free_ports, cluster.site)
    table = number_runs((*design.cabling, *runs, *design.assumed_cabling))
    design = replace(design, cabling=table.cables, assumed_cabling=table.assumed)
    return (*designs[:index], replace(designs[index], design=design), *designs[index + 1 :])
