"""The machines of an offer by purpose, for comparing designs in a self-assessment."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator

from wizard.documents.offer.phrases.site_names import short_site_name
from wizard.documents.wording.formatting import MAX_NAME_LENGTH, truncate_line
from wizard.model.labels.names import abbreviate_names
from wizard.model.results.design import Design
from wizard.model.results.location import location_label
from wizard.model.sales.offer import Offer
from wizard.model.sales.self_assessment import Machines
from wizard.model.values.text import Text

_GroupEntry = tuple[int, Text, Text]
"""The count, the name and the purpose of some machines."""


def list_machines(offer: Offer) -> tuple[Machines, ...]:
    """Return an offer's machines by purpose."""
    keeps_all = all(nodes.owned for nodes in offer.design.nodes)
    has_new_nodes = bool(_count_nodes_by_site(offer))
    return (
        *_as_machines(_kept_server_groups(offer), main=keeps_all),
        *_as_machines(_new_server_groups(offer), main=True),
        *_as_machines(_standby_groups(offer), main=False),
        *_as_machines(_storage_groups(offer), main=not has_new_nodes),
        *_as_machines(_auxiliary_groups(offer), main=not has_new_nodes),
    )


def _as_machines(groups: Iterator[_GroupEntry], *, main: bool) -> list[Machines]:
    return [Machines(count, name, purpose, main) for count, name, purpose in groups if count]


def _count_nodes_by_site(offer: Offer) -> Counter[str]:
    """Count the new compute nodes at each active site."""
    counts: Counter[str] = Counter()
    for nodes in offer.design.active_nodes:
        if nodes.count and not nodes.owned:
            counts[nodes.site or ""] += nodes.count
    return counts


def _kept_server_groups(offer: Offer) -> Iterator[_GroupEntry]:
    if not offer.design.keeps_servers:
        return
    kept = [nodes for nodes in offer.design.active_nodes if nodes.owned]
    count = sum(nodes.count for nodes in kept)
    purpose = Text("still in use")
    if offer.design.is_fleet:
        site_names = dict.fromkeys(short_site_name(nodes.site or "") for nodes in kept)
        purpose = abbreviate_names(list(site_names))
    name = Text("{n:existing server|existing servers}", n=count) if count else Text("Your servers")
    shown_count = count if offer.design.has_nodes else 1
    yield shown_count, name, purpose


def _new_server_groups(offer: Offer) -> Iterator[_GroupEntry]:
    """Yield the new servers at the rooms of a cluster or the largest sites, and one group for all other sites."""
    design = offer.design
    sites = _count_nodes_by_site(offer)
    if not design.is_fleet and len(sites) <= 1:
        yield sites.total(), Text("{n:new server|new servers}", n=sites.total()), Text("for your applications")
        return
    branches = {site.site: site.count for site in design.per_site}
    by_size = sorted(sites, key=lambda site: -sites[site] // branches.get(site, 1))
    named = [room for room in design.failover_rooms if room in sites] or by_size[:1]
    others = [site for site in by_size if site not in named]
    if len(others) == 1:
        named += others
    for site in named:
        name = location_label(truncate_line(site, MAX_NAME_LENGTH), branches.get(site, 1))
        yield sites[site], Text("{n:new server|new servers}", n=sites[site]), name
    if len(others) > 1:
        rest = sum(sites[site] for site in others)
        more = sum(branches.get(site, 1) for site in others)
        yield rest, Text("{n:new server|new servers}", n=rest), Text("at {n:more site|more sites}", n=more)


def _standby_groups(offer: Offer) -> Iterator[_GroupEntry]:
    count = sum(nodes.count for nodes in offer.design.standby_nodes)
    if count:
        site = truncate_line(offer.design.standby_nodes[0].site or "", MAX_NAME_LENGTH)
        is_kept = all(nodes.owned for nodes in offer.design.standby_nodes)
        purpose = Text("{role} (existing)", role=site) if is_kept else Text("{name}", name=site)
        yield count, Text("{n:standby server|standby servers}", n=count), purpose


def _storage_groups(offer: Offer) -> Iterator[_GroupEntry]:
    """Yield the storage systems as one group, if any cluster uses one."""
    systems = []
    mirrored_rooms = 0
    for cluster in offer.design.clusters:
        if cluster.design.storage.kind == "external":
            systems += [cluster.design.storage] * cluster.count
            mirrored_rooms += len(cluster.rooms)
    if not systems:
        return
    unspecified = [storage for storage in systems if not storage.specified]
    if mirrored_rooms:
        yield mirrored_rooms, Text("Your storage"), Text("mirrored")
    elif unspecified:
        needed = sum(storage.needed_bytes for storage in unspecified)
        yield len(systems), Text("Shared storage required"), Text("{size:size}, not in the price", size=needed)
    else:
        name = Text("Your storage system") if all(storage.existing for storage in systems) else Text("Storage system")
        yield len(systems), name, Text("for your data")


def _auxiliary_groups(offer: Offer) -> Iterator[_GroupEntry]:
    """Yield the witnesses and the backup servers."""
    roles: Counter[str] = Counter()
    for nodes in offer.sized.nodes:
        roles[nodes.role] += nodes.count
    quorums = [cluster.design.quorum for cluster in offer.design.clusters]
    uses_qdevice = any(quorum.qdevice and not quorum.tie_breaker for quorum in quorums)
    if uses_qdevice and not roles["qdevice"]:  # Count a QDevice even if none is bought.
        roles["qdevice"] = 1
    purpose = _describe_witness(offer.design)
    witness = next((place.name for place in offer.design.locations if place.role == "witness"), None)
    if offer.design.per_site and witness:  # The other groups are labelled with their sites too.
        purpose = location_label(truncate_line(witness, MAX_NAME_LENGTH))
    yield roles["qdevice"] + roles["tie-breaker"], Text("Witness"), purpose
    places = len({nodes.site for nodes in offer.design.nodes if nodes.role == "backup"})
    purpose = Text("for daily backups")
    if places > 1:
        purpose = Text("at {n:site|sites}", n=places)
    elif (interval := offer.design.backup_interval_minutes) is not None:
        purpose = Text("for backups every {interval:minutes}", interval=interval)
    yield roles["backup"], Text("{n:backup server|backup servers}", n=roles["backup"]), purpose


def _describe_witness(design: Design) -> Text:
    """Return the purpose of a witness. It decides nothing between sites that are separate clusters."""
    if not design.per_site or design.failover_rooms:
        return Text("decides on failover")
    return Text("extra cluster vote")
