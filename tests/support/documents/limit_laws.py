"""A limit that can cost money is stated exactly if the design has it. Each law yields its violations.

The laws read the design and the answers, and not the record of facts from which the conditions are built.
"""

from wizard.model.parts.topology import Topology
from wizard.model.values.units import MINUTES_PER_HOUR

_WORDS = {
    "removed media": {"en": "removed and stored elsewhere", "de": "entnommen und ausgelagert"},
    "existing backup": {"en": "your existing backup", "de": "Ihrer vorhandenen Datensicherung"},
    "own power": {"en": "sites needs its own", "de": "Clusters braucht eine eigene"},
    "Corosync link": {"en": "heartbeat needs two", "de": "Heartbeat benötigt zwei"},
    "direct cables": {"en": "a further node needs switches", "de": "weiterer Knoten braucht Switches"},
    "provider fees": {"en": "fees of the provider", "de": "Gebühren des Anbieters"},
    "change rate": {"en": "% daily change", "de": "eine tägliche Änderung von"},
    "no alerts": {"en": "sends no alerts", "de": "sendet keine Warnungen"},
    "no SQL Server": {"en": "SQL Server is not counted", "de": "SQL Server ist nicht eingerechnet"},
    "assured CALs": {"en": "also for the CALs", "de": "auch für die CALs"},
}


def _text_of(passages):
    return " ".join(" ".join(passage.text for passage in passages).split())


def _wording_differences(files, language, subject, applies):
    for name in ("offer", "bill"):
        if (_WORDS[subject][language.code] in _text_of(files[name])) != applies:
            yield f"{name}: {subject} should {'' if applies else 'not '}be named"


def _differences(offer, key, applies):
    is_stated = any(condition.key == key for condition in offer.conditions)
    if is_stated != applies:
        yield f"{key} is {'stated without its cause' if is_stated else 'missing'}"


def _backup_sites(design):
    return {nodes.site for nodes in design.nodes if nodes.role == "backup"}


def _branches_with_remote_backup(offer):
    if offer.design.backup is None:
        return []
    return [cluster.design for cluster in offer.design.clusters if cluster.role == "branch"]


def a_backup_over_a_link_is_told(deal, offer, language, files):
    yield from _differences(offer, "backup/links", bool(_branches_with_remote_backup(offer)))


def a_branch_loses_its_transfer_time(deal, offer, language, files):
    rules = deal.sizer.rulebook
    interval = rules("recovery.backup_interval_minutes")
    answered_hours = deal.project.backup and deal.project.backup.offsite_window_hours
    window = (answered_hours or rules("default.offsite_window_hours")) * MINUTES_PER_HOUR
    for branch in _branches_with_remote_backup(offer):
        if branch.node_count == 1 and branch.recovery.rpo_minutes != interval + window:
            yield f"a branch loses {branch.recovery.rpo_minutes} minutes"


def backups_in_the_clusters_rooms_are_told(deal, offer, language, files):
    design = offer.design
    rooms = {nodes.site for nodes in design.nodes if nodes.role == "compute"}
    sites = _backup_sites(design)
    has_both_there = bool(design.main.design.rooms) and len(sites) > 1 and sites <= rooms
    yield from _differences(offer, "backup/rooms", has_both_there and not design.has_provider_copy)


def kept_servers_have_no_warranty(deal, offer, language, files):
    warranties = [offer.particulars.warranty, *(line.article.warranty for line in offer.lines if line.counted)]
    promises_warranty = any(warranties)
    yield from _differences(offer, "servers/warranty", promises_warranty and bool(offer.design.retained_nodes))


def shared_storage_has_ports_or_is_told(deal, offer, language, files):
    clusters = [cluster.design for cluster in offer.design.clusters if cluster.design.storage.kind == "external"]
    lacks_ports = any(all(network.name != "storage" for network in cluster.networks) for cluster in clusters)
    yield from _differences(offer, "servers/storage-ports", lacks_ports)


def media_protect_only_once_removed(deal, offer, language, files):
    backup = offer.design.backup
    has_media = backup is not None and (backup.tape is not None or backup.removable is not None)
    yield from _wording_differences(files, language, "removed media", has_media)


def no_backup_survives_a_reinstallation(deal, offer, language, files):
    if offer.project.existing.needs_reinstallation:
        yield from _wording_differences(files, language, "existing backup", applies=False)


def a_cluster_across_rooms_names_its_needs(deal, offer, language, files):
    clusters = [cluster.design for cluster in offer.design.clusters]
    yield from _wording_differences(files, language, "own power", any(cluster.rooms for cluster in clusters))
    is_stretched = any(cluster.quorum.tie_breaker for cluster in clusters)
    if is_stretched:
        yield from _wording_differences(files, language, "Corosync link", applies=True)


def a_mesh_names_its_limit(deal, offer, language, files):
    active = [cluster.design for cluster in offer.design.clusters if cluster.role != "standby"]
    topologies = {cluster.topology for design in active for cluster in design.configuration.clusters}
    yield from _wording_differences(files, language, "direct cables", Topology.HCI_CEPH_MESH in topologies)


def _offsite_links(design):
    return (
        [] if design.backup is None else list(filter(None, (design.backup.provider_line, design.backup.offsite_copy)))
    )


def a_provider_has_its_fees(deal, offer, language, files):
    has_provider = any(link.provider_restore_minutes for link in _offsite_links(offer.design))
    yield from _wording_differences(files, language, "provider fees", has_provider)


def a_first_copy_of_days_is_told(deal, offer, language, files):
    design = offer.design
    if not (design.has_provider_copy or len(_backup_sites(design)) > 1):
        return
    for link in _offsite_links(design)[:1]:
        mbps = link.mbps_stated or link.mbps_needed
        days = link.seed_bytes * 8 / (mbps * 1e6 * deal.sizer.rulebook("offsite.link_share")) / 86_400
        if link.keeps_up and (design.has_provider_copy or not design.main.design.rooms):
            yield from _differences(offer, "backup/first-copy", days > 1)


def an_assumed_change_rate_is_told(deal, offer, language, files):
    is_assumed = any(found.key == "backup.daily_change_percent" for found in deal.assessment.assumptions)
    yield from _wording_differences(files, language, "change rate", is_assumed and offer.design.includes_backup)


def unwatched_replication_is_told(deal, offer, language, files):
    standby = offer.design.standby
    yield from _wording_differences(files, language, "no alerts", standby is not None and standby.method == "zsync")


def an_estimate_for_windows_leaves_out_sql_server(deal, offer, language, files):
    """The ordinary deals name no SQL Server."""
    if offer.design.separate_licences:
        yield from _wording_differences(files, language, "no SQL Server", applies=True)


def datacenter_counts_the_cores_to_license(deal, offer, language, files):
    """Microsoft counts at least 16 cores for a server and 8 for a processor, in each cluster that can run Windows."""
    condition = next((found for found in offer.conditions if found.key == "licences"), None)
    if condition is None or "Datacenter licences must" not in str(condition.consequence):
        return
    yield from _wording_differences(files, language, "assured CALs", applies=True)
    # The ordinary deals run no Windows Server at a branch.
    clusters = [cluster.design for cluster in offer.design.clusters if cluster.role != "branch"]
    servers = [nodes for cluster in clusters for nodes in cluster.nodes if nodes.role == "compute"]
    cores = sum(nodes.count * max(16, 8 * nodes.sockets, nodes.cores) for nodes in servers)
    if f"all {cores} cores" not in " ".join(str(condition.consequence).split()):
        yield f"not {cores} cores: {condition.consequence}"


LAWS = (
    a_backup_over_a_link_is_told,
    a_branch_loses_its_transfer_time,
    backups_in_the_clusters_rooms_are_told,
    kept_servers_have_no_warranty,
    shared_storage_has_ports_or_is_told,
    media_protect_only_once_removed,
    no_backup_survives_a_reinstallation,
    a_cluster_across_rooms_names_its_needs,
    a_mesh_names_its_limit,
    a_provider_has_its_fees,
    a_first_copy_of_days_is_told,
    an_assumed_change_rate_is_told,
    unwatched_replication_is_told,
    an_estimate_for_windows_leaves_out_sql_server,
    datacenter_counts_the_cores_to_license,
)
