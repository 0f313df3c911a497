"""The facts that decide between designs, a row for each. Every comparison in the window shows these rows."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from fractions import Fraction
from functools import partial
from math import ceil
from typing import Final, NamedTuple

from wizard.documents.drawings.system.words import describe_drives
from wizard.documents.offer.phrases.site_names import short_cluster_name
from wizard.engine.explore.relaxation import is_worse
from wizard.engine.requirements.design_standard import subscription_level
from wizard.model.inputs.standard import SUBSCRIPTION_LEVELS, StandardRule
from wizard.model.labels.names import NETWORK_LABELS, abbreviate_names, join_texts, site_label
from wizard.model.parts.new_servers import new_servers
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import Assessment
from wizard.model.results.design import ClusterDesign, Design
from wizard.model.results.design_names import cluster_headline
from wizard.model.results.loads import Resource, fastest_growth, resource_loads, used_share
from wizard.model.results.runway import RESOURCE_LABELS
from wizard.model.results.server_failure import ServerFailure
from wizard.model.results.site_loss import site_failovers
from wizard.model.results.trade_offs import TRADE_OFF_PHRASES, describe_data_loss, has_slower_drives
from wizard.model.values.text import Text
from wizard.model.values.units import MINUTES_PER_HOUR

_MAIN: Final = ""
"""The key of the main cluster, whose site may have another name in each design."""
_RESERVE_RULES: Final = {"cores": "headroom", "memory": "headroom", "storage": "capacity"}
"""The rule that a utilisation above its limit already shows."""
_TradeOffReasons = dict[StandardRule, Text]
"""The rules that the budget has lowered, each with the standard's sentence."""


class Line(NamedTuple):
    """A line of a cell."""

    text: Text
    is_worse: bool = False
    reason: Text | None = None
    """What the standard asks for instead."""
    load: tuple[Fraction, Fraction] | None = None
    """The share that a bar shows, and its limit."""


Cell = tuple[Line, ...]
_CellReader = Callable[[Design, Design], Iterable[Line]]
"""Reads the lines of a design, given the reference design."""


class DecisionRow(NamedTuple):
    """A fact about each design. The cell of a design that is not known yet is None."""

    label: Text
    cells: tuple[Cell | None, ...]

    @property
    def is_shared(self) -> bool:
        """Whether several designs all say the same. A trade-off that all of them make stays in the table."""
        if len(self.cells) <= 1 or None in self.cells:
            return False
        has_worse_line = any(line.is_worse for cell in self.cells for line in cell or ())
        return len(set(_wording(self))) == 1 and not has_worse_line


def decision_rows(designs: Sequence[Design | None], reference: Design, limits: Assessment) -> list[DecisionRow]:
    """Return the rows. A line is worse if the budget lowered a rule for it, or if the reference does better."""
    load_label = Text("Highest utilisation")
    if fastest_growth(limits):
        load_label = Text("{load}, with growth", load=load_label)
    rows = [
        _read_row(Text("Node failure"), _node_failure, designs, reference),
        _read_row(Text("Site failure"), _site_failure, designs, reference),
        _read_row(load_label, partial(_fullest, limits), designs, reference),
        *_site_rows(designs, reference, limits),
        _read_row(Text("Backup"), _backup, designs, reference),
        _read_row(Text("Subscription"), _subscription, designs, reference),
        _read_row(Text("Microsoft licences"), _licences, designs, reference),
    ]
    manufacturers = _read_row(Text("Manufacturer"), _manufacturers, designs, reference)
    if len(set(filter(None, _wording(manufacturers)))) > 1:
        rows.append(manufacturers)
    return [row for row in rows if any(row.cells)]


def _read_row(label: Text, read: _CellReader, designs: Sequence[Design | None], reference: Design) -> DecisionRow:
    return DecisionRow(label, tuple(None if design is None else tuple(read(design, reference)) for design in designs))


def _wording(row: DecisionRow) -> tuple[tuple[str, ...], ...]:
    return tuple(tuple(str(line.text) for line in cell or ()) for cell in row.cells)


def _trade_off_reasons(design: Design, *, of_backup: bool = False) -> _TradeOffReasons:
    trade_offs = (deviation for deviation in design.deviations if deviation.cause == "budget")
    return {deviation.rule: deviation.text for deviation in trade_offs if deviation.is_of_backup == of_backup}


# --- failures and utilisation -----------------------------------------------------------------------------------------


def _describe_outage(minutes: int) -> Text:
    if minutes > 2 * MINUTES_PER_HOUR:  # A repair cannot be timed to the minute.
        minutes = round(minutes / MINUTES_PER_HOUR) * MINUTES_PER_HOUR
    return Text("About {time:minutes} outage", time=max(1, minutes))


def _describe_loss(minutes: Fraction | int | None, *, has_backup: bool) -> Text:
    if minutes is None:
        return Text("data loss since the last backup") if has_backup else Text("all data can be lost")
    return Text("up to {time:minutes} of data loss", time=ceil(minutes)) if minutes else Text("no data loss")


def _node_failure(design: Design, reference: Design) -> Iterator[Line]:
    if not design.has_nodes or design.blockers:
        return
    now = ServerFailure.of(design)
    before = ServerFailure.of(reference) if reference.has_nodes else now
    outage = Text("Outage until the server is repaired")
    if now.outage_minutes is not None:
        outage = _describe_outage(now.outage_minutes)
    yield Line(outage, before.restarts and not now.restarts)
    loses_more = is_worse(now.lost_minutes, before.lost_minutes)
    if design.replicates_for_budget and not design.sites_losing_data:
        loses_more = True
    loss = _describe_loss(now.lost_minutes, has_backup=now.has_backup)
    if not design.sites_losing_data:
        yield Line(loss, loses_more)
        return
    main_site = short_cluster_name(design.per_site[design.main_index])
    yield Line(Text("{what} at {site}", what=loss, site=main_site), loses_more)
    yield Line(describe_data_loss(design), design.replicates_for_budget)


def _site_failure(design: Design, reference: Design) -> Iterator[Line]:
    now = next(iter(site_failovers(design)), None)
    before = next(iter(site_failovers(reference)), None)
    lost = design.promised_site_rpo_minutes
    if now is not None:
        # Recovery times are estimates, so only a considerably longer one counts as worse.
        is_slower = before is not None and now.rto_minutes > 2 * before.rto_minutes
        yield Line(_describe_outage(now.rto_minutes), is_slower)
    elif lost is not None:
        yield Line(Text("Restore to new servers"), before is not None)
    loss = _describe_loss(lost, has_backup=design.relies_on_existing_backup)
    yield Line(loss, is_worse(lost, reference.promised_site_rpo_minutes))


def _limit_of(resource: Resource, limits: Assessment) -> Fraction:
    by_resource = {"cores": limits.max_core_fill, "memory": limits.max_memory_fill, "storage": limits.max_storage_fill}
    return by_resource[resource]


def _shares(design: Design) -> dict[Resource, Fraction]:
    loads = resource_loads(design)
    return {resource: used_share(load.needed, load.there) or Fraction(0) for resource, load in loads.items()}


def full_resources(design: Design) -> list[Resource]:
    """Return the resources whose utilisation is shown as 100 % or more."""
    if not design.has_nodes:
        return []
    return [resource for resource, share in _shares(design).items() if round(share, 2) >= 1]


def _fullest(limits: Assessment, design: Design, reference: Design) -> Iterator[Line]:
    """Yield the fullest resource with its bar, and any other that is too full."""
    if not design.has_nodes:
        return
    loads = resource_loads(design)
    shares = _shares(design)
    # A standard may allow full cores, but they are still a drawback beside a design that has some to spare.
    only_full_here = set(full_resources(design)) - set(full_resources(reference))
    for rank, resource in enumerate(sorted(shares, key=shares.__getitem__, reverse=True)):
        share = shares[resource]
        label = RESOURCE_LABELS[resource]
        if design.is_fleet:
            label = loads[resource].with_cluster(label)
        text = Text("{name} {share:percent}", name=label, share=round(share, 2))
        is_too_full = share > _limit_of(resource, limits) or resource in only_full_here
        if rank == 0:
            yield Line(text, is_too_full, load=(share, _limit_of(resource, limits)))
        elif is_too_full:
            yield Line(text, is_worse=True)
    yield from _fullest_at_standby(design, reference, limits)


def _standby_shares(design: Design) -> dict[Resource, Fraction]:
    """Return the utilisation after a failover. The cores are left out, because a standby site may be slower."""
    standby = next((site for site in design.per_site if site not in design.active_sites), None)
    if standby is None:
        return {}
    return {resource: share for resource, share in _shares(standby.design).items() if resource != "cores"}


def _fullest_at_standby(design: Design, reference: Design, limits: Assessment) -> Iterator[Line]:
    shares = _standby_shares(design)
    if not shares:
        return
    resource = max(shares, key=shares.__getitem__)
    share = shares[resource]
    label = Text("{name} ({cluster})", name=RESOURCE_LABELS[resource], cluster=Text("standby site"))
    accepted = max(_limit_of(resource, limits), _standby_shares(reference).get(resource, Fraction(0)))
    yield Line(Text("{name} {share:percent}", name=label, share=round(share, 2)), share > accepted)


# --- sites ------------------------------------------------------------------------------------------------------------


def _cluster_key(cluster: ClusterDesign) -> str:
    return _MAIN if cluster.role == "main" else cluster.key or _MAIN


def _find_cluster(design: Design, key: str) -> ClusterDesign | None:
    return next((cluster for cluster in design.clusters if _cluster_key(cluster) == key), None)


def _site_rows(designs: Sequence[Design | None], reference: Design, limits: Assessment) -> list[DecisionRow]:
    """Return a row for each site. Branches with equal cells share one."""
    names: dict[str, str] = {}
    for design in filter(None, (reference, *designs)):
        for cluster in design.clusters:
            names.setdefault(_cluster_key(cluster), site_label(cluster.name, cluster.count))
    rows = {key: _read_row(Text("Nodes"), partial(_cluster, key, limits), designs, reference) for key in names}
    if len(rows) <= 1:
        return list(rows.values())
    equal_sites: dict[object, list[str]] = {}
    for key, row in rows.items():
        equal_sites.setdefault(_wording(row), []).append(key)
    merged = []
    for keys in equal_sites.values():
        label = Text("{name}", name=abbreviate_names([names[key] for key in keys]))
        merged.append(rows[keys[0]]._replace(label=label))
    return merged


def _cluster(key: str, limits: Assessment, design: Design, reference: Design) -> Iterator[Line]:
    cluster = _find_cluster(design, key)
    in_reference = _find_cluster(reference, key)
    if cluster is None:
        yield Line(Text("No servers"), in_reference is not None)
        return
    before = (in_reference or cluster).design
    # Each line takes out the rules that it shows, and the last line names the rest.
    trade_offs = _trade_off_reasons(cluster.design)
    if key == _MAIN:
        trade_offs |= _rules_of_no_cluster(design)
    yield _headline(cluster, before, trade_offs)
    is_sata = key == _MAIN and has_slower_drives(design, reference)
    yield from _node_kinds(cluster, design, trade_offs, is_sata=is_sata)
    yield from _slower_networks(cluster.design, before, trade_offs)
    shown = ["subscription"]
    if key == _MAIN and design.has_nodes and not design.is_fleet:
        too_full = (resource for resource, share in _shares(design).items() if share > _limit_of(resource, limits))
        shown += [_RESERVE_RULES[resource] for resource in too_full]
    others = [rule for rule in TRADE_OFF_PHRASES if rule in trade_offs and rule not in shown]
    if others:
        reasons = join_texts([trade_offs[rule] for rule in others], " ")
        yield Line(join_texts([TRADE_OFF_PHRASES[rule] for rule in others]), is_worse=True, reason=reasons)


def _rules_of_no_cluster(design: Design) -> _TradeOffReasons:
    """Return the lowered rules of shared equipment, such as switches."""
    of_clusters = {rule for cluster in design.clusters for rule in _trade_off_reasons(cluster.design)}
    return {rule: text for rule, text in _trade_off_reasons(design).items() if rule not in of_clusters}


def _headline(cluster: ClusterDesign, before: Design, trade_offs: _TradeOffReasons) -> Line:
    own = cluster.design
    shown_rules: tuple[StandardRule, ...] = ("nodes", "zfs", "array")
    reasons = [trade_offs.pop(rule) for rule in shown_rules if rule in trade_offs]
    is_raid = cluster.topology is Topology.SINGLE_RAID
    text = Text("{n:node|nodes} with hardware RAID", n=own.node_count) if is_raid else cluster_headline(own)
    if own.retained_nodes:
        text = Text("{n} ({kept} existing)", n=text, kept=own.retained_nodes)
    if reasons:
        return Line(text, is_worse=True, reason=join_texts(reasons, " "))
    loses_cluster = own.node_count == 1 and before.node_count > 1
    loses_zfs = is_raid and before.topology is not own.topology
    return Line(text, loses_cluster or loses_zfs)


def _node_kinds(
    cluster: ClusterDesign, design: Design, trade_offs: _TradeOffReasons, *, is_sata: bool
) -> Iterator[Line]:
    """Yield the size and the drives of each kind of node, and then the shared storage."""

    def drive_line(drives: Sequence[Text]) -> Line:
        text = join_texts(drives)
        if is_sata:
            text = Text("{name} {detail}", name=text, detail="(SATA)")
        reason = trade_offs.pop("drives", None)
        return Line(text, is_sata or reason is not None, reason)

    counts = Counter[tuple[Text, ...]]()
    for nodes in cluster.nodes:
        if nodes.role == "compute" and nodes.cores:
            cores = Text("{n:core|cores}", n=nodes.cores)
            size = join_texts((cores, Text("{size:size}", size=nodes.memory_bytes)), " · ")
            counts[size, *describe_drives(nodes.drives, design)] += nodes.count
    for (size, *drives), count in counts.items():
        if len(counts) > 1:
            yield Line(join_texts((Text("{n:node|nodes}", n=count), size), ": "))
        else:
            yield Line(size if count == 1 else Text("each {size}", size=size))
        if drives:
            yield drive_line(drives)
    own = cluster.design
    if own.storage_system is not None:
        for shared in describe_drives(own.storage_system.drives, design):
            yield drive_line([Text("shared: {drives}", drives=shared)])
    elif own.storage.kind == "external" and own.storage.existing:
        yield Line(Text("shared: {drives}", drives=Text("your storage system")))


def _slower_networks(own: Design, before: Design, trade_offs: _TradeOffReasons) -> Iterator[Line]:
    for network in own.networks:
        gbps_before = before.known_gbps(network.name) or 0
        if network.speed_known and network.gbps < gbps_before:
            name = Text("Ceph") if network.name == "ceph" else NETWORK_LABELS[network.name]
            text = Text("{name}: {gbps} instead of {before} Gbit/s", name=name, gbps=network.gbps, before=gbps_before)
            yield Line(text, is_worse=True, reason=trade_offs.pop("ports", None))


# --- backup, subscription and licences --------------------------------------------------------------------------------


def _backup(design: Design, reference: Design) -> Iterator[Line]:
    copies = design.copy_rule
    before = reference.copy_rule
    if copies is None:
        text = Text("Your own backup") if design.relies_on_existing_backup else Text("No backup")
        yield Line(text, before is not None)
    else:
        text = Text("With an off-site copy") if copies.offsite else Text("No off-site copy")
        has_fewer_copies = before is not None and copies.offsite < before.offsite
        yield Line(text, has_fewer_copies or design.backup_copy == "dropped")
    for rule, reason in _trade_off_reasons(design, of_backup=True).items():
        yield Line(TRADE_OFF_PHRASES[rule], is_worse=True, reason=reason)


def _subscription(design: Design, reference: Design) -> Iterator[Line]:
    level = subscription_level(design.configuration)
    if level is None:
        return
    before = subscription_level(reference.configuration) or level
    is_lower = SUBSCRIPTION_LEVELS.index(level) < SUBSCRIPTION_LEVELS.index(before)
    reason = _trade_off_reasons(design).get("subscription")
    text = Text("Community, without support") if level == "community" else Text("{name}", name=level.title())
    yield Line(text, is_lower or reason is not None, reason)


def _licences(design: Design, reference: Design) -> Iterator[Line]:
    net = design.licences_to_buy_net
    if design.licences_to_buy and net:
        yield Line(Text("About {amount:estimate}, not included", amount=net), net > reference.licences_to_buy_net)


def _manufacturers(design: Design, _reference: Design) -> Iterator[Line]:
    models = [servers.model for servers in new_servers(design.configuration) if servers.cluster is not None]
    for name in dict.fromkeys(" / ".join(model.makers) for model in models):
        yield Line(Text("{name}", name=name) if name else Text("Any manufacturer"))
