"""Assign the customer's servers to the requests of their clusters."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from wizard.engine.backup.expansion import expanded_backups, with_second_location
from wizard.engine.backup.planning import resolve_backup
from wizard.engine.cluster.backup_plan import BackupPlan
from wizard.engine.evaluation.evaluate import evaluate
from wizard.engine.existing_servers.unfit import is_unfit
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.assumptions import SUPPORTED_UPGRADES_RULE
from wizard.engine.requirements.cluster_requests import ClusterRequest, OwnedServers, answers_for, match_requests
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.sites import joinable_rooms
from wizard.engine.search.layout import Layout
from wizard.engine.search.project_search import ProjectSearch
from wizard.engine.search.topologies import fleet_exclusion_reason, fleet_layouts
from wizard.engine.topologies import TOPOLOGY_SPECS
from wizard.engine.upgrade_search.datastores import datastore_bytes
from wizard.model.inputs.known_hardware import Hardware
from wizard.model.inputs.project import Existing, ExternalStorage
from wizard.model.parts.catalogue import Catalogue
from wizard.model.parts.configuration import NO_HARDWARE, Configuration, allows_node_count, storage_family
from wizard.model.parts.servers import Datastore, Server
from wizard.model.parts.topology import Topology
from wizard.model.results.findings import Finding
from wizard.model.values.judgement import Level
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text

_RUNNING_CLUSTER = {"topology": None, "replication": None, "ceph_pools": (), "storage_used": None}
"""The fields that describe the running cluster, with their values for servers at another site that cannot form one."""


@dataclass(frozen=True)
class ExistingInputs:
    """The project's existing servers, and the backup and subscription explicitly requested for them."""

    stated: Existing
    hardware: Hardware
    backup: bool = False
    subscription: str | None = None
    keeps_unfit: bool = False
    """Whether servers that cannot run any VM stay in their cluster."""
    replaced_arrays: tuple[ExternalStorage, ...] = ()
    """The arrays that are not kept, so that their datastores do not count either."""
    new_hardware: Configuration = NO_HARDWARE
    """What would be offered without any of the servers."""

    @cached_property
    def existing(self) -> Existing:
        """The existing hardware without the servers to be replaced or retired."""
        reusable = tuple(server for server in self.stated.servers if server.reusable)
        return _without_retired(self.stated.model_copy(update={"servers": reusable}), self.hardware)

    @property
    def has_nodes(self) -> bool:
        return bool(self.stated.servers or (self.stated.configuration or NO_HARDWARE).clusters)

    @property
    def needs_subscriptions(self) -> bool:
        """Whether subscriptions are bought for the retained servers."""
        existing = self.existing
        changes_level = existing.configuration is None and self.subscription not in (None, existing.subscription_level)
        return changes_level or existing.needs_reinstallation


def _without_retired(existing: Existing, hardware: Hardware) -> Existing:
    """Remove the servers to be retired: the oldest first and, among equally old ones, the smallest."""
    servers = list(existing.servers)
    to_retire = existing.retire
    for n in sorted(range(len(servers)), key=lambda n: (hardware.completed(servers[n]).year or 0, servers[n].memory)):
        retired = min(to_retire, servers[n].count)
        servers[n] = servers[n].model_copy(update={"count": servers[n].count - retired})
        to_retire = to_retire - retired
    return existing.model_copy(update={"servers": tuple(server for server in servers if server.count)})


def search_with_owned(
    inputs: ExistingInputs, context: Context, parts: Catalogue, backup: BackupPlan | None
) -> ProjectSearch:
    """Return the search with the owned machines outside the clusters, and with new backup servers if requested.

    ``context`` and ``backup`` are those of the new designs; ``parts`` has everything that existing servers accept.
    """
    built = inputs.existing.configuration
    complete = replace(context, catalogue=parts)
    owned = NO_HARDWARE if built is None else built.all_owned().changed(clusters=())
    if owned.backup is None:
        return ProjectSearch(
            SearchCache(context), backup if inputs.backup or not inputs.has_nodes else None, complete, owned
        )
    designs = (evaluate(Configuration(backup=larger), complete) for larger in expanded_backups(owned.backup, complete))
    sufficient = (design for design in designs if not design.blockers)
    if (cheapest := min(sufficient, key=lambda design: design.price.total_net, default=None)) is not None:
        owned = owned.changed(backup=cheapest.configuration.backup)
    if owned.backup is not None and context.answers.offsite in ("one-way", "two-way"):
        owned = owned.changed(backup=with_second_location(owned.backup))
    return ProjectSearch(SearchCache(context), resolve_backup(owned.backup, complete), complete, owned)


def owned_layouts(inputs: ExistingInputs, search: ProjectSearch, *, has_failover: bool) -> list[Layout]:
    """Return the layouts that the servers may be used in, in order of preference; at least one.

    ``has_failover`` is whether new hardware would survive the loss of a site automatically.
    """
    context = search.cache.context
    existing = inputs.existing
    answers = context.answers
    built = existing.configuration or NO_HARDWARE
    if built.topology is Topology.FLEET:
        layouts = [Layout.of(answers_for(built, answers), context.rules)]
    else:
        is_stretched = Topology.STRETCH_CEPH in (answers.pins.topology, existing.topology)
        spans_rooms = is_stretched or any(cluster.rooms > 1 for cluster in built.clusters)
        layouts = _inventory_layouts(context, spans_rooms, has_failover)
    return [layout._replace(requests=with_owned_servers(layout.requests, inputs, search.context)) for layout in layouts]


def _inventory_layouts(context: Context, spans_rooms: bool, has_failover: bool) -> list[Layout]:
    answers = context.answers
    single = Layout.of(answers, context.rules, is_fleet=False)
    is_one_cluster = answers.occupied == 1 and answers.standby is None and not answers.needs_further_clusters
    if is_one_cluster and not (spans_rooms and joinable_rooms(answers)):
        return [single]
    is_separable = fleet_exclusion_reason(context, has_failover) is None
    all_fleets = fleet_layouts(context, spans_rooms=spans_rooms)
    fleets = [layout for layout in all_fleets if layout.answers.rooms or is_separable]
    needs_rooms = spans_rooms or answers.survive_site_loss
    may_span = needs_rooms and any(not kind.exclusion_reasons(context) for kind in TOPOLOGY_SPECS)
    if may_span or not fleets:
        return [single, *fleets]
    return fleets


def with_owned_servers(
    requests: Sequence[ClusterRequest], inputs: ExistingInputs, context: Context
) -> tuple[ClusterRequest, ...]:
    """Return the requests with their owned servers. Servers without a known site belong to the main site."""
    existing = inputs.existing
    if existing.configuration is not None and existing.configuration.clusters:
        return _with_built_clusters(requests, existing.configuration.all_owned(), inputs)
    servers_by_request = [list(_equipment_of(request, existing.servers, context)) for request in requests]
    equipped = [request for request, servers in zip(requests, servers_by_request, strict=True) if servers]
    running = min(equipped, key=lambda request: request.role != "main", default=None)

    def with_servers(request: ClusterRequest, servers: list[Server]) -> ClusterRequest:
        if not servers:
            return request
        count = sum(server.count for server in servers)
        described = described_for(existing, count, context.rules, is_first=request is running)
        if existing.datastores:
            datastores = tuple(_equipment_of(request, _mounts(existing.datastores), context))
            described = described.model_copy(update={"datastores": datastores})
        stated = described.model_copy(update={"servers": tuple(servers)})
        owned = _without_unfit(stated, request, inputs, context)
        replaces_array = any(_equipment_of(request, inputs.replaced_arrays, context))
        owned = replace(owned, replaces_array=replaces_array)
        if _loses_storage(request, stated, inputs, context):
            owned = replace(owned, loses_storage=True, storage_of_new=_storage_of_new(request, inputs.new_hardware))
        return replace(request, owned=owned)

    return tuple(map(with_servers, requests, servers_by_request, strict=True))


def _loses_storage(request: ClusterRequest, kept: Existing, inputs: ExistingInputs, context: Context) -> bool:
    """Return whether retired servers may take a share of a cluster's storage with them."""
    if not kept.needs_reinstallation or request.answers.storage or datastore_bytes(kept, "shared"):
        return False
    before = (server for server in _equipment_of(request, inputs.stated.servers, context) if server.reusable)
    return sum(server.count for server in kept.servers) < sum(server.count for server in before)


def _storage_of_new(request: ClusterRequest, new_hardware: Configuration) -> str | None:
    topologies = (cluster.topology for cluster in new_hardware.clusters if cluster.key == request.key)
    return next(map(storage_family, topologies), None)


def _mounts(datastores: Sequence[Datastore]) -> list[Datastore]:
    """Return each datastore once for every cluster that mounts it."""
    mounts = list(datastores)
    for datastore in datastores:
        mounts += (datastore.model_copy(update={"cluster": name or None}) for name in datastore.other_clusters)
    return mounts


def _without_unfit(stated: Existing, request: ClusterRequest, inputs: ExistingInputs, context: Context) -> OwnedServers:
    """Return a cluster's servers, of which those that cannot run any VM are retired. A witness need not run any."""
    witnesses = {site.name for site in request.answers.witnesses}
    nodes = [server for server in stated.servers if server.site not in witnesses]
    unfit: tuple[Server, ...] = ()
    if context.rules(SUPPORTED_UPGRADES_RULE) and not inputs.keeps_unfit:
        groups = request.answers.groups
        unfit = tuple(server for server in nodes if is_unfit(inputs.hardware.completed(server), groups, context.rules))
    are_all_unfit = bool(unfit) and len(unfit) == len(nodes)
    if unfit and not are_all_unfit:
        retired = stated.retire + sum(server.count for server in unfit)
        servers = tuple(server for server in stated.servers if server not in unfit)
        stated = stated.model_copy(update={"servers": servers, "retire": retired})
    return replace(owned_servers(stated, inputs, context.catalogue), unfit=unfit, is_unfit=are_all_unfit)


def described_for(existing: Existing, servers: int, rules: Rulebook, *, is_first: bool) -> Existing:
    """Return what the project says about a cluster that keeps this many servers.

    ``is_first`` is whether it is the main cluster or, if that keeps no servers, the first that does.
    """
    if is_first or (existing.topology is not None and _can_form(existing.topology, servers, rules)):
        return existing
    hypervisor = "proxmox" if existing.runs_proxmox else existing.hypervisor
    return existing.model_copy(update={**_RUNNING_CLUSTER, "hypervisor": hypervisor})


def _can_form(topology: Topology, count: int, rules: Rulebook) -> bool:
    is_ceph = storage_family(topology) == "ceph"
    return allows_node_count(topology, count) and not (is_ceph and count < rules("cluster.nodes_minimum"))


def _equipment_of[Equipment: (Server, Datastore, ExternalStorage)](
    request: ClusterRequest, items: Sequence[Equipment], context: Context
) -> Iterator[Equipment]:
    """Yield the servers or storage of a request, each with the site that its own context knows."""
    answers: Answers = context.answers
    spans: bool = request.site is None or len(request.rooms) > 1
    known = {site.name for site in (*answers.sites, *answers.witnesses)} - {""}
    request_sites = {room.name or None for room in request.rooms}
    if spans:
        request_sites.update(witness.name or None for witness in answers.witnesses)
    further = set()
    if request.site is not None:
        further = {cluster.name for cluster in answers.further_clusters if (cluster.site or None) in request_sites}
    main_site = answers.main_site.name or None
    for item in items:
        site = item.site if item.site in known else main_site
        cluster_name = item.cluster if item.cluster in further else None
        if site in request_sites and cluster_name == request.name:
            yield item.model_copy(update={"site": site if spans else None, "cluster": None})


def owned_servers(stated: Existing, inputs: ExistingInputs, parts: Catalogue) -> OwnedServers:
    """Return the servers of one cluster with the properties that can be looked up."""
    hardware = inputs.hardware
    completed = map(hardware.completed, stated.servers)
    servers = tuple(
        server.model_copy(update={"core_share": hardware.core_share(server, parts.cpus)}) for server in completed
    )
    vendors = Counter(vendor for vendor in map(hardware.vendor, servers) if vendor is not None)
    return OwnedServers(
        existing=stated.model_copy(update={"servers": servers}),
        as_stated=stated,
        cpu_vendor=max(vendors, key=vendors.__getitem__, default=None),
        needs_subscriptions=inputs.needs_subscriptions,
    )


def _with_built_clusters(
    requests: Sequence[ClusterRequest], built: Configuration, inputs: ExistingInputs
) -> tuple[ClusterRequest, ...]:
    """Return the requests with the delivered clusters. One that was the only cluster belongs to the main site."""
    matched = [request for request in requests if request.role == "main"]
    if built.topology is Topology.FLEET:
        matched = list(match_requests(built, requests, "existing.configuration"))
    owned = {}
    for request, cluster in zip(matched, built.clusters, strict=False):
        running = inputs.existing.model_copy(update={"servers": (), "topology": cluster.topology, "replication": None})
        owned[request.key] = OwnedServers(
            existing=running, as_stated=running, built=cluster.unplaced(), has_quorum_host=built.quorum_host is not None
        )

    def with_built_cluster(request: ClusterRequest) -> ClusterRequest:
        if request.key not in owned:
            return request
        return replace(request, owned=owned[request.key], needs_servers=True)

    return tuple(map(with_built_cluster, requests))


def check_unused_servers(layout: Layout, inputs: ExistingInputs, context: Context) -> Iterator[Finding]:
    """Warn about servers at sites that get no cluster."""
    if not layout.is_fleet or inputs.existing.configuration is not None:
        return
    requests = [request for request in layout.requests if request.needs_servers]
    used = {site.name for request in requests for site in (*request.rooms, *request.answers.witnesses)}
    known = {site.name for site in (*context.answers.sites, *context.answers.witnesses)}
    unused = Counter[str]()
    for server in inputs.existing.servers:
        if server.site in known - used:
            unused[server.site or ""] += server.count
    for site, count in unused.items():
        text = Text("{site} has no VMs, so {n:existing server is|existing servers are} not used.", site=site, n=count)
        yield context.finding(Level.WARNING, "existing.nodes_beyond/unused", text)
