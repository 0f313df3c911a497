"""A limit that can cost money is stated exactly if the design has it. Each law yields its violations.

The laws read the design and the answers, and not the record of facts from which the conditions are built.
"""

from wizard.model.values.units import MINUTES_PER_HOUR

_REMOVED_MEDIA = {"en": "removed and stored elsewhere", "de": "entnommen und ausgelagert"}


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
    promises_warranty = bool(offer.particulars.warranty)
    yield from _differences(offer, "servers/warranty", promises_warranty and bool(offer.design.retained_nodes))


def shared_storage_has_ports_or_is_told(deal, offer, language, files):
    clusters = [cluster.design for cluster in offer.design.clusters if cluster.design.storage.kind == "external"]
    lacks_ports = any(all(network.name != "storage" for network in cluster.networks) for cluster in clusters)
    yield from _differences(offer, "servers/storage-ports", lacks_ports)


def media_protect_only_once_removed(deal, offer, language, files):
    backup = offer.design.backup
    has_media = backup is not None and (backup.tape is not None or backup.removable is not None)
    text = " ".join(passage.text for passage in files["offer"])
    if has_media != (_REMOVED_MEDIA[language.code] in text):
        yield "the removal of the media"


LAWS = (
    a_backup_over_a_link_is_told,
    a_branch_loses_its_transfer_time,
    backups_in_the_clusters_rooms_are_told,
    kept_servers_have_no_warranty,
    shared_storage_has_ports_or_is_told,
    media_protect_only_once_removed,
)
