"""What the seller's own server would cost in a design that does not use it, or why it cannot be used."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal
from functools import partial
from typing import Final, Literal, NamedTuple

from wizard.checkpoint import with_checkpoints
from wizard.choices.configurator.editor import HardwareEditor
from wizard.choices.configurator.pin_scope import PinScope, with_pins
from wizard.engine.part_search.dominance import drop_dominated_parts
from wizard.engine.search.example_parts import superseded_part_ids
from wizard.flow.sizing import Sizer
from wizard.model.inputs.design_parts import part_of_pin
from wizard.model.inputs.project import Project
from wizard.model.labels.names import short_part_name
from wizard.model.parts.catalogue import Catalogue, Platform
from wizard.model.parts.new_servers import new_servers
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.results.design import Design
from wizard.model.values.money import ZERO
from wizard.model.values.scales import round_to_whole
from wizard.model.values.text import Text

_Role = Literal["compute", "backup"]
_PIN_OF_ROLE: Final[dict[_Role, str]] = {"compute": "platform", "backup": "backup_platform"}


class UnusedServer(NamedTuple):
    """One sentence for the seller, and the change that uses their server if it can do the job."""

    text: Text
    change: PricedChange | None = None


def price_unused_server(pricer: ChangePricer, sizer: Sizer) -> UnusedServer | None:
    """Return what to say if none of the new nodes is the seller's server, or else if no new backup server is."""
    design = pricer.assessment.chosen
    catalogue = sizer.catalogue
    superseded = superseded_part_ids(catalogue, pricer.on)
    listed = [server for server in catalogue.platforms if catalogue.is_listed_by_vendor(server)]
    own = [server for server in listed if server.id not in superseded]
    if design is None or not own:
        return None
    nodes = [server for server in own if server.is_node]
    lacks_own_nodes = _buys_only_others(design, "compute", own)
    if lacks_own_nodes and nodes:
        reason = _reason_in_requirements(pricer.project, own, catalogue)
        if reason is not None:
            return UnusedServer(_describe_reason(nodes, reason))
        return _price_nodes(pricer, sizer, nodes)
    if _buys_only_others(design, "backup", own) and pricer.project.preferences.backup_platform is None:
        for_backups = [server for server in own if server.is_made_for_backups]
        if (cheapest := _cheapest_use(pricer, sizer, "backup", for_backups)) is not None:
            server, change = cheapest
            text = Text("As the backup server, your {server} would cost {amount}.")
            return UnusedServer(
                text.filled(server=short_part_name(server), amount=_describe_difference(change)), change
            )
    if lacks_own_nodes:
        return UnusedServer(_describe_reason(own, Text("your catalogue has own prices only for backup servers")))
    return None


def _price_nodes(pricer: ChangePricer, sizer: Sizer, nodes: Sequence[Platform]) -> UnusedServer:
    design = pricer.assessment.chosen
    assert design is not None
    if (cheapest := _cheapest_use(pricer, sizer, "compute", nodes)) is not None:
        server, change = cheapest
        text = Text("Your {server} would cost {amount}.")
        if _missed_rules(change.design) - _missed_rules(design):
            text = Text("Your {server} would cost {amount}, and would miss the design standard.")
        return UnusedServer(text.filled(server=short_part_name(server), amount=_describe_difference(change)), change)
    if _is_fixed(pricer.project, design, "compute"):
        return UnusedServer(_describe_reason(nodes, Text("the hardware that you have chosen needs another server")))
    if design.retained_nodes:
        return UnusedServer(_describe_reason(nodes, Text("the added nodes must match the existing servers")))
    if len(nodes) > 1:
        return UnusedServer(Text("None of your servers can meet these requirements."))
    return UnusedServer(Text("Your {server} cannot meet these requirements.", server=short_part_name(nodes[0])))


def _missed_rules(design: Design | None) -> set[str]:
    return set() if design is None else {deviation.rule for deviation in design.deviations}


def _cheapest_use(
    pricer: ChangePricer, sizer: Sizer, role: _Role, servers: Sequence[Platform]
) -> tuple[Platform, PricedChange] | None:
    """Return the server that does the job at the lowest total, within the design standard if any does."""
    design = pricer.assessment.chosen
    assert design is not None
    maker = pricer.project.preferences.vendor
    allowed = tuple(server for server in servers if server.is_proposed_for(maker))
    candidates = drop_dominated_parts(sizer.catalogue.model_copy(update={"platforms": allowed}), frozenset())
    uses = []
    for server in with_checkpoints(candidates.platforms):
        use = partial(_with_server, pricer, sizer, role, server)
        change = pricer.price(Change("own-server", Text("Use your server"), use))
        changed = None if change.assessment is None else change.assessment.chosen
        if changed is None or server.id not in _bought_models(changed, role):
            continue
        if len(changed.blockers) <= len(design.blockers) and changed.retained_nodes >= design.retained_nodes:
            uses.append((server, change))

    def rank(use: tuple[Platform, PricedChange]) -> tuple[int, Decimal]:
        _, change = use
        return len(_missed_rules(change.design) - _missed_rules(design)), change.total_net or ZERO

    return min(uses, key=rank, default=None)


def _with_server(pricer: ChangePricer, sizer: Sizer, role: _Role, server: Platform, project: Project) -> Project:
    """Return the project that is sized around a server. Fixed hardware keeps its other parts, as in the list."""
    design = pricer.assessment.chosen
    assert design is not None
    scope = PinScope.of(design)
    pin = _PIN_OF_ROLE[role]
    if _is_fixed(project, design, role):
        return HardwareEditor(project, design, scope, sizer, pricer.on).set(pin, server.id).project
    return with_pins(project, {pin: server.id}, scope)


def _is_fixed(project: Project, design: Design, role: _Role) -> bool:
    part = part_of_pin(_PIN_OF_ROLE[role], PinScope.of(design).cluster)
    return part.at(project.main_cluster) in project.fixed_parts


def _bought_models(design: Design, role: _Role) -> set[str]:
    return {servers.model.id for servers in new_servers(design.configuration) if servers.role == role}


def _buys_only_others(design: Design, role: _Role, own: Sequence[Platform]) -> bool:
    bought = _bought_models(design, role)
    own_ids = {server.id for server in own} | {server.class_id for server in own}
    return bool(bought) and bought.isdisjoint(own_ids)


def _reason_in_requirements(project: Project, own: Sequence[Platform], catalogue: Catalogue) -> Text | None:
    """Return the requirement that rules out all of the seller's nodes before any search."""
    pins = project.preferences
    nodes = [server for server in own if server.is_node]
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


def _describe_reason(servers: Sequence[Platform], reason: Text) -> Text:
    if len(servers) > 1:
        return Text("None of your servers is used as a node, because {reason}.", reason=reason)
    return Text(
        "Your {server} is not used as a node, because {reason}.", server=short_part_name(servers[0]), reason=reason
    )


def _describe_difference(change: PricedChange) -> Text:
    assert change.assessment is not None
    difference = round_to_whole(change.difference_net or ZERO)
    currency = change.assessment.currency
    if difference > 0:
        return Text("{amount:number} {currency} more", amount=difference, currency=currency)
    if difference < 0:
        return Text("{amount:number} {currency} less", amount=-difference, currency=currency)
    return Text("no more")
