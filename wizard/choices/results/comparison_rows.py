"""The rows of the option comparison: the same properties of several offers, each in a few words."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Sequence
from decimal import Decimal
from fractions import Fraction
from functools import partial
from typing import Final

from wizard.choices.results.design_limits import describe_limits
from wizard.engine.requirements.design_standard import subscription_level
from wizard.model.inputs.offer_terms import LICENCE_HEADING
from wizard.model.inputs.site_settings import branch_count
from wizard.model.labels.names import POOL_LABELS, join_texts, short_part_name
from wizard.model.labels.part_kinds import describe_part_kind
from wizard.model.results.bill import DriveSet, NodeSet
from wizard.model.results.design import Design
from wizard.model.results.loads import fastest_growth, resource_loads, used_share
from wizard.model.results.pools import Storage, pool_sizes, stated_pools
from wizard.model.results.site_loss import site_failovers
from wizard.model.results.sizing_basis import data_loss_facts
from wizard.model.sales.offer import Offer
from wizard.model.sales.option_comparison import ComparisonCell, ComparisonRow
from wizard.model.values.judgement import Level
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text

_Value = Text | Decimal | None
_RowSpec = tuple[str, Text, Callable[[Offer], _Value]]
"""A row's key, its label, and the function that reads its value from an offer."""

_MAX_LISTED: Final = 2
"""Kinds of nodes or switches that a cell names, so that the table fits one page."""
_ON_REQUEST: Final = Text("on request")
_LOAD_TEXTS: Final = {
    "cores": Text("CPU {share:percent}"),
    "memory": Text("RAM {share:percent}"),
    "storage": Text("storage {share:percent}"),
}
_ABSENT_TEXTS: Final = {
    "array": Text("not included"),
    "ups": Text("not included"),
    "subscription": Text("not included"),
    "site-loss": Text("no failover"),
}
"""What a row says of a design that lacks what the offered one has."""


def comparison_rows(offers: Sequence[Offer | None]) -> tuple[ComparisonRow, ...]:
    """Return the rows that apply to any of the offers. The first is the offered design; None has no figures."""
    available = [offer for offer in offers if offer is not None]
    if not available:
        return ()
    rows = []
    for key, label, read in _row_specs(available, offers[0]):
        values = [None if offer is None else read(offer) for offer in offers]
        if any(value is not None for value in values):
            cells = []
            for offer, value in zip(offers, values, strict=True):
                differs = offer is not None and offers[0] is not None and str(value) != str(values[0])
                shown = _ABSENT_TEXTS.get(key) if differs and value is None else value
                cells.append(ComparisonCell(shown, differs and shown is not None))
            rows.append(ComparisonRow(key, label, tuple(cells)))
    return tuple(rows)


def with_growth_noted(label: Text, offers: Sequence[Offer]) -> Text:
    """Return the label of a load, which says so if the load includes growth."""
    if any(fastest_growth(offer.assessment) > 0 for offer in offers):
        return Text("{load}, with growth", load=label)
    return label


def _row_specs(offers: Sequence[Offer], offered: Offer | None) -> Iterator[_RowSpec]:
    yield "topology", Text("Topology"), lambda offer: offer.title
    yield "nodes", Text("Nodes"), _describe_node_count
    yield "server", Text("Server"), _describe_platforms
    yield "processors", Text("Processors per node"), partial(_describe_nodes, _describe_processors)
    yield "memory", Text("Memory per node"), partial(_describe_nodes, _describe_memory)
    yield "drives", Text("Drives per node"), _describe_node_drives
    yield "array", Text("Storage system"), _describe_array
    yield from _capacity_specs(offers)
    yield "load", with_growth_noted(Text("Utilisation after a failure"), offers), _describe_load
    yield "ports", Text("Ports per node"), partial(_describe_nodes, _describe_ports)
    yield "switches", Text("Switches"), _describe_switches
    yield "node-loss", Text("Data loss if a node fails"), _describe_node_loss
    yield "site-loss", Text("Site failure: data loss / recovery"), _describe_site_loss
    yield "backup", Text("Backup / full restore"), _describe_backup_times
    yield "power", Text("Typical power"), _describe_power
    if len({_describe_ups(offer) for offer in offers}) > 1:
        yield "ups", Text("UPS"), _describe_ups
    if len({_describe_subscription(offer) for offer in offers}) > 1:
        yield "subscription", Text("Subscription"), _describe_subscription
    yield "drawback", Text("Drawback"), _describe_drawback
    yield "checks", Text("Checks"), _describe_checks
    is_separate = any(offer.sized.licences_to_buy for offer in offers)
    yield "licences", Text("Licences, not included") if is_separate else Text("Licences, included"), _licence_cost
    yield "price", Text("Net total, {n:year|years}", n=offers[0].years), _total
    yield "difference", Text("Price difference"), partial(_price_difference, offered)


def _list_distinct(texts: Iterable[Text | None]) -> Text | None:
    distinct = list({str(text): text for text in texts if text is not None}.values())
    if len(distinct) > _MAX_LISTED:
        distinct[_MAX_LISTED:] = [Text("{n} more", n=len(distinct) - _MAX_LISTED)]
    return join_texts(distinct, "; ") if distinct else None


def _compute_nodes(design: Design) -> list[NodeSet]:
    return [nodes for nodes in design.nodes if nodes.role == "compute"]


def _describe_nodes(describe: Callable[[NodeSet], Text | None], offer: Offer) -> Text | None:
    return _list_distinct(map(describe, _compute_nodes(offer.sized)))


def _describe_node_count(offer: Offer) -> Text | None:
    design = offer.sized
    count = sum(nodes.count for nodes in _compute_nodes(design))
    if standby := sum(nodes.count for nodes in design.standby_nodes):
        return Text("{n} + {standby} standby", n=count - standby, standby=standby)
    if design.retained_nodes:
        return Text("{n} ({kept} existing)", n=count, kept=design.retained_nodes)
    return Text("{n:number}", n=count) if count else None


def _describe_part(part_id: str, name: str, design: Design) -> Text:
    """Return a part as the bill describes it; ``name`` is for one that has no short name there."""
    part = design.configuration.parts().get(part_id)
    kind = None if part is None else describe_part_kind(part)
    model = next((line.article.short_name for line in design.bill if line.part == part_id), None)
    if kind is None or not model:
        return Text("{name:part}", name=name)
    return join_texts((kind, Text("{name:part}", name=model)))


def _describe_platforms(offer: Offer) -> Text | None:
    def describe(nodes: NodeSet) -> Text:
        if not nodes.platform:
            return Text("existing server")
        return _describe_part(nodes.platform, nodes.platform_name, offer.sized)

    return _describe_nodes(describe, offer)


def _describe_processors(nodes: NodeSet) -> Text:
    cores = Text("{n:core|cores}", n=nodes.cores)
    if not (nodes.cpu_text and nodes.sockets):
        return cores
    return join_texts((Text("{n} × {name:part}", n=nodes.sockets, name=nodes.cpu_text), cores))


def _describe_memory(nodes: NodeSet) -> Text:
    return Text("{size:size}", size=nodes.memory_bytes)


def _describe_node_drives(offer: Offer) -> Text | None:
    drives = _describe_nodes(lambda nodes: _describe_drives(nodes.drives, offer.sized), offer)
    if drives is None and offer.sized.has_nodes and offer.sized.storage.kind == "external":
        return Text("no data drives")
    return drives


def _describe_drives(drive_sets: Iterable[DriveSet], design: Design) -> Text | None:
    counts: Counter[Text] = Counter()
    for drives in drive_sets:
        if drives.use != "boot":
            counts[_describe_part(drives.part, drives.text, design)] += drives.count
    texts = [Text("{n} × {part}", n=count, part=name) for name, count in counts.items()]
    return join_texts(texts, " + ") if texts else None


def _describe_array(offer: Offer) -> Text | None:
    if (system := offer.sized.storage_system) is None:
        return None
    chassis = _describe_part(system.part, system.text, offer.sized)
    return join_texts(filter(None, (chassis, _describe_drives(system.drives, offer.sized))), "; ")


def _pools_by_medium(design: Design) -> dict[str, Storage]:
    if not design.has_nodes or not design.storage.specified:
        return {}
    return {
        size.medium: pool for size, pool in zip(pool_sizes(design.storage), stated_pools(design.storage), strict=True)
    }


def _capacity_specs(offers: Sequence[Offer]) -> Iterator[_RowSpec]:
    """Yield a row for each pool, or a single row if no design has several pools."""
    pools = [_pools_by_medium(offer.sized) for offer in offers]
    if all(len(of_design) <= 1 for of_design in pools):
        yield "capacity", Text("Storage capacity"), partial(_describe_capacity, None)
        return
    for medium, label in POOL_LABELS.items():
        yield f"capacity-{medium}", label, partial(_describe_capacity, medium)


def _describe_capacity(medium: str | None, offer: Offer) -> Text | None:
    pools = _pools_by_medium(offer.sized)
    pool = next(iter(pools.values()), None) if medium is None else pools.get(medium)
    if pool is None:
        return None
    text = Text("{usable:size} usable, {raw:size} raw", usable=pool.usable_bytes, raw=pool.raw_bytes)
    if pool.existing or pool.medium == "existing":
        text = Text("{size:size} usable", size=pool.usable_bytes)
    return Text("All sites together: {text}", text=text) if offer.sized.main_cluster.per_site else text


def _describe_load(offer: Offer) -> Text | None:
    design = offer.sized
    if not design.has_nodes:
        return None
    shares = [
        load.with_cluster(_LOAD_TEXTS[resource].filled(share=Fraction(round(share * 100), 100)))
        for resource, load in resource_loads(design).items()
        if (share := used_share(load.needed, load.there))
    ]
    if not shares:
        return None
    if design.main_cluster.per_site:
        return Text("In the fullest cluster: {load}", load=join_texts(shares))
    if not design.compute.plans_failure:
        return Text("No failover; in normal operation: {load}", load=join_texts(shares))
    return join_texts(shares)


def _describe_ports(nodes: NodeSet) -> Text | None:
    counts: Counter[int] = Counter()
    for ports in nodes.ports:
        counts[ports.gbps] += ports.count
    speeds = [Text("{n} × {gbps} Gbit/s", n=count, gbps=gbps) for gbps, count in sorted(counts.items(), reverse=True)]
    return join_texts(speeds) if speeds else None


def _describe_switches(offer: Offer) -> Text | None:
    counts: Counter[Text] = Counter()
    for cluster in offer.sized.configuration.clusters:
        branches = branch_count(offer.project, cluster.site)
        for switch_set in cluster.switch_sets:
            name = _describe_part(switch_set.model.id, short_part_name(switch_set.model), offer.sized)
            counts[name] += branches * sum(switches.count for switches in switch_set.switches)
    texts = (Text("{n} × {part}", n=count, part=name) for name, count in counts.items())
    return _list_distinct(texts) or Text("existing switches")


def _describe_node_loss(offer: Offer) -> Text | None:
    facts = data_loss_facts(offer.design) if offer.design.has_nodes and not offer.design.blockers else ()
    return next((fact.text for fact in facts), None)


def _describe_site_loss(offer: Offer) -> Text | None:
    texts = []
    for failover in site_failovers(offer.sized):
        times = Text("{lost:minutes} / {time:minutes}", lost=failover.rpo_minutes, time=failover.rto_minutes)
        text = Text("{time}, automatic failover") if failover.is_automatic else Text("{time}, manual failover")
        texts.append(failover.at_rooms(text.filled(time=times)))
    return join_texts(texts, "; ") if texts else None


def _describe_backup_times(offer: Offer) -> Text | None:
    if (backup := offer.sized.backup) is None or not offer.assessment.demand.guests:
        return None
    return Text(
        "{backup:minutes} / {restore:minutes}", backup=backup.backup_window_minutes, restore=backup.restore_all_minutes
    )


def _describe_power(offer: Offer) -> Text | None:
    if not (watts := offer.sized.power.typical_watts):
        return None
    text = Text("{watts:number} W for the new parts") if offer.sized.keeps_servers else Text("{watts:number} W")
    return text.filled(watts=watts)


def _describe_ups(offer: Offer) -> Text | None:
    return Text("included") if offer.sized.ups_net else None


def _describe_subscription(offer: Offer) -> Text | None:
    level = subscription_level(offer.sized.configuration)
    return None if level is None else Text("{name}", name=level.title())


def _describe_drawback(offer: Offer) -> Text | None:
    limits = describe_limits(offer)
    return join_texts(limits, " ") if limits else None


def _describe_checks(offer: Offer) -> Text:
    counts = (
        (Text("does not fit: {n:blocker|blockers}"), len(offer.sized.blockers)),
        (Text("{n:warning|warnings}"), sum(finding.level is Level.WARNING for finding in offer.findings)),
        (Text("{n:item|items} without a price"), sum(line.on_request and line.counted for line in offer.lines)),
    )
    texts = [template.filled(n=count) for template, count in counts if count]
    return join_texts(texts) if texts else Text("no warnings")


def _licence_cost(offer: Offer) -> _Value:
    """Return the cost of Windows Server and SQL Server licences, unless a package price hides it."""
    if separate := offer.sized.licences_to_buy:
        return _ON_REQUEST if any(line.at_cost for line in separate) else offer.sized.licences_to_buy_net or None
    if offer.project.offer.package_price or offer.at_cost:
        return None
    once = offer.shared("once")
    yearly = offer.shared("year")
    return once.get(LICENCE_HEADING, ZERO) + offer.years * yearly.get(LICENCE_HEADING, ZERO) or None


def _total(offer: Offer) -> _Value:
    """Return the offer's total, unless it would reveal a purchase price."""
    return _ON_REQUEST if offer.at_cost else offer.total_net


def _price_difference(offered: Offer | None, offer: Offer) -> Decimal | None:
    if offered is None or offer is offered or offer.at_cost or offered.at_cost:
        return None
    return offer.total_net - offered.total_net
