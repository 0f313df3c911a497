"""Offer a supplier's whole quote: each of its blocks takes the place of what was designed for the same role."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from typing import Any, Final, Literal

from wizard.engine.evaluation.evaluate import evaluate
from wizard.engine.hardware_changes.quoted import with_network_part, with_quoted_backup
from wizard.flow.sizing import Sizer
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.design_parts import BACKUP_PART, DesignPart
from wizard.model.inputs.offer_terms import OfferTerms, OwnPosition, SizedEdit
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import MAX_CONTENT_COUNT, Cable, Catalogue, ServerContent, Switch
from wizard.model.parts.configuration import NO_HARDWARE, Configuration
from wizard.model.parts.server_quote import ServerQuote
from wizard.model.parts.topology import Topology
from wizard.model.results.design import Design
from wizard.model.results.line_keys import base_key, line_keys
from wizard.model.sales.selling_price import selling_price
from wizard.model.values.faults import InputFault
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.offer.items.position_edits import add_position, change_edit, change_terms, replace_offer_lists
from wizard.prices.parts.described_parts import sketch_part
from wizard.prices.parts.part_sketches import PartSketch
from wizard.prices.parts.products import part_id_from
from wizard.prices.quotes.configured_server import (
    ID_PREFIX,
    ConfiguredServer,
    node_group,
    sketch_chassis,
    sketch_content,
    stored_server,
    with_service,
)
from wizard.prices.reading.quotes.accessories import listed_accessories
from wizard.prices.reading.quotes.contents import is_server_service
from wizard.prices.reading.server_quote import with_contents
from wizard.project.quoted_nodes import offer_quoted_nodes
from wizard.project.stored_hardware import budget_trade_offs_of, offered_hardware, with_kept_hardware

BlockRole = Literal["nodes", "backup", "switches", "cables", "node_service", "backup_service", "item", "unused"]
ROLE_LABELS: Final[Mapping[BlockRole, Text]] = {
    "nodes": Text("Nodes"),
    "backup": Text("Backup server"),
    "switches": Text("Switches"),
    "cables": Text("Cables"),
    "node_service": Text("With each node"),
    "backup_service": Text("With the backup server"),
    "item": Text("Additional item"),
    "unused": Text("Not offered"),
}
_SERVER_ROLES: Final[tuple[BlockRole, ...]] = ("nodes", "backup")
_NETWORK_ROLES: Final[tuple[BlockRole, ...]] = ("switches", "cables")
_SERVICE_ROLES: Final[Mapping[BlockRole, BlockRole]] = {"nodes": "node_service", "backup": "backup_service"}
"""The role of a service, by that of its server."""


@dataclass(frozen=True, slots=True)
class QuoteBlock:
    """A block of a quote with its role. For a switch or a cable, the server's ``chassis`` is that part."""

    role: BlockRole
    server: ConfiguredServer
    is_stored: bool = False
    """Whether the project offers the block already, so that using it replaces no quote."""

    def changed(self, **fields: Any) -> QuoteBlock:
        """Return the block with other fields of its quote."""
        return replace(self, server=replace(self.server, quote=replace(self.server.quote, **fields)))

    @property
    def roles(self) -> tuple[BlockRole, ...]:
        """The roles that the block can have."""
        group = self.server.chassis.group
        if group == "platforms":
            return (*_SERVER_ROLES, "item", "unused")
        network = (role for role in _NETWORK_ROLES if role == group)
        return (*network, "item", *_SERVICE_ROLES.values(), "unused", *_SERVER_ROLES)

    @property
    def needs_contents(self) -> bool:
        """Whether a plain row has been given the role of a server; see :func:`with_row_as_server`."""
        return self.role in _SERVER_ROLES and self.server.chassis.group != "platforms"

    @property
    def lacks_data(self) -> bool:
        """Whether the block's role needs technical data that is still missing."""
        sketches = (self.server.chassis, *self.server.parts.values())
        is_evaluated = self.role in (*_SERVER_ROLES, *_NETWORK_ROLES)
        return is_evaluated and any(sketch.errors() for sketch in sketches if sketch is not None)


def recognise_block(quote: ServerQuote, catalogue: Catalogue) -> ConfiguredServer:
    """Return a block with the technical data that its rows state."""
    if quote.contents:
        parts = {row.text: sketch_content(row.text, quote.name, catalogue) for row in quote.contents}
        return ConfiguredServer(quote, sketch_chassis(quote, parts, catalogue), parts)
    sketch = sketch_part(quote.name, catalogue)
    if sketch is None or sketch.group not in _NETWORK_ROLES:
        return ConfiguredServer(quote, PartSketch("accessories"), {})
    includes = listed_accessories([quote.name]) if sketch.group == "switches" else ()
    return ConfiguredServer(quote, sketch.with_values({"includes": includes or None}), {})


def propose_roles(quotes: Sequence[ServerQuote], design: Design | None, catalogue: Catalogue) -> list[QuoteBlock]:
    """Return the blocks with their likely roles. The most numerous server is the nodes, unless it has only disks."""
    servers = [recognise_block(quote, catalogue) for quote in quotes]
    hardware = NO_HARDWARE if design is None else design.configuration
    machines = [server for server in servers if server.quote.contents and not server.quote.is_optional]
    machines.sort(key=lambda server: (-server.quote.count, _has_disks(server)))
    roles = list(_SERVER_ROLES if hardware.backup is not None else _SERVER_ROLES[:1])
    has_cluster = any(cluster.nodes > 1 for cluster in hardware.clusters)
    if len(machines) == 1 and machines[0].quote.count == 1 and _has_disks(machines[0]) and has_cluster:
        roles.reverse()
    by_machine = dict(zip(map(id, machines), roles, strict=False))

    def role_of(server: ConfiguredServer) -> BlockRole:
        if server.quote.is_optional:
            return "unused"
        network = next((role for role in _NETWORK_ROLES if role == server.chassis.group), None)
        return by_machine.get(id(server)) or network or "item"

    blocks = [QuoteBlock(role_of(server), server) for server in servers]
    return [share for block in blocks for share in _as_services(block, blocks) or [block]]


def _as_services(item: QuoteBlock, blocks: Sequence[QuoteBlock]) -> list[QuoteBlock]:
    """Return a service as one block for each kind of server that it is quoted for; none for any other item."""
    quote = item.server.quote
    if item.role != "item" or quote.contents or not is_server_service(quote.name):
        return []
    shares = []
    for device in _serviced_devices(quote, blocks):
        if device.role in _SERVICE_ROLES:
            share = replace(quote, count=device.server.quote.count)
            shares.append(QuoteBlock(_SERVICE_ROLES[device.role], replace(item.server, quote=share)))
    return shares


def _serviced_devices(service: ServerQuote, blocks: Sequence[QuoteBlock]) -> list[QuoteBlock]:
    """Return the nearest device above a service that has its quantity, or else all servers if they have it together."""
    devices = [block for block in blocks if block.server.quote.contents or block.role == "switches"]
    for device in sorted(devices, key=lambda block: -block.server.quote.row):
        quote = device.server.quote
        if quote.row < service.row and quote.count == service.count and not quote.is_optional:
            return [device]
    servers = [block for block in blocks if block.role in _SERVER_ROLES]
    return servers if sum(block.server.quote.count for block in servers) == service.count else []


def _with_services_in_servers(blocks: Sequence[QuoteBlock]) -> list[QuoteBlock]:
    """Move each service into its server, so that it follows their number and leaves the offer with them."""
    merged = [block for block in blocks if block.role not in _SERVICE_ROLES.values()]
    roles = [block.role for block in merged]
    for role, service_role in _SERVICE_ROLES.items():
        for service in (block.server.quote for block in blocks if block.role == service_role):
            if role not in roles:
                text = Text("No block has the role “{role}”. Give “{name}” another role.")
                raise InputFault(text.filled(role=ROLE_LABELS[role], name=service.name))
            index = roles.index(role)
            merged[index] = replace(merged[index], server=with_service(merged[index].server, service))
    return merged


def with_row_as_server(blocks: Sequence[QuoteBlock], index: int, catalogue: Catalogue) -> list[QuoteBlock]:
    """Make a plain row a server. The items below it that divide among its pieces become its contents."""
    head = blocks[index].server.quote
    price = head.unit_net or ZERO
    contents = []
    others: list[QuoteBlock] = []
    for block in blocks[index + 1 :]:
        item = block.server.quote
        is_part = block.role == "item" and not item.contents and head.count > 0 and item.count % head.count == 0
        if is_part and item.name and item.unit_net and 0 < item.count <= MAX_CONTENT_COUNT and not others:
            count = item.count // head.count
            contents.append(ServerContent(count=count, text=item.name, number=item.number))
            price += count * item.unit_net
        else:
            others.append(block)
    quote = with_contents(replace(head, unit_net=head.unit_net and price), contents)
    server = recognise_block(quote, catalogue) if contents else ConfiguredServer(quote, PartSketch("platforms"), {})
    return [*blocks[:index], replace(blocks[index], server=server), *others]


def _has_disks(server: ConfiguredServer) -> bool:
    return any(part.values.get("kind") == "hdd" for part in server.parts.values() if part is not None)


def stored_blocks(project: Project) -> list[QuoteBlock]:
    """Return the configured servers that a project offers, so that they can be changed."""
    hardware = project.configuration or NO_HARDWARE
    groups = [group for cluster in hardware.clusters for group in cluster.groups]
    nodes = [server for group in groups if (server := stored_server(group, "nodes", project)) is not None]
    blocks = []
    if nodes:
        quote = replace(nodes[0].quote, count=sum(server.quote.count for server in nodes))
        blocks.append(QuoteBlock("nodes", replace(nodes[0], quote=quote), is_stored=True))
    if hardware.backup is not None and (backup := stored_server(hardware.backup.servers, "backup", project)):
        blocks.append(QuoteBlock("backup", backup, is_stored=True))
    return blocks


def with_quote(
    project: Project, blocks: Sequence[QuoteBlock], sizer: Sizer, on: date, topology: Topology | None = None
) -> Project:
    """Return the project with the blocks as its hardware, at their quoted prices. The rest stays as it was designed.

    The prices are stored with the offer's edits, from which customer files omit purchase prices.

    Raises
    ------
    InputFault
        If something is missing, or a block cannot take its role.
    """
    _check_blocks(blocks, project)
    blocks = _with_services_in_servers(blocks)
    groups = {block.role: node_group(block.server) for block in blocks if block.role in _SERVER_ROLES}
    project = _without_replaced_quote(project, blocks)
    context = sizer.change_context(project, on)
    if "nodes" in groups:
        project, design = offer_quoted_nodes(project, groups["nodes"], topology, sizer.size, context)
    else:
        design = _offered_design(project, sizer, on)
    hardware = offered_hardware(design)
    if "backup" in groups:
        hardware = with_quoted_backup(hardware, groups["backup"], context)
    quotes = {group.chassis.part.id: _block(blocks, role) for role, group in groups.items() if group.chassis}
    for block in (block for role in _NETWORK_ROLES for block in blocks if block.role == role):
        part = network_part(block)
        if (changed := with_network_part(hardware, part, context)) is None:
            text = Text("The design buys nothing with the ports of “{name}”. Give this block another role.")
            raise InputFault(text.filled(name=block.server.quote.name))
        hardware = changed
        quotes[part.id] = block
    project = with_kept_hardware(project, hardware, budget_trade_offs_of(design), _fixed_parts(blocks, design))
    project = _with_prices(_without_old_prices(project, hardware), evaluate(hardware, context), quotes)
    return _with_items(project, [block.server.quote for block in blocks if block.role == "item"])


def _check_blocks(blocks: Sequence[QuoteBlock], project: Project) -> None:
    """Raise an ``InputFault`` for the first thing that a block lacks, before a service's price can hide it."""
    for role in _SERVER_ROLES:
        if sum(block.role == role for block in blocks) > 1:
            raise InputFault(Text("Only one block can have the role “{role}”.", role=ROLE_LABELS[role]))
    for block in blocks:
        if block.role in _SERVER_ROLES:
            node_group(block.server)
        if block.role != "unused":
            _price_terms(block.server.quote, project)


def _block(blocks: Sequence[QuoteBlock], role: BlockRole) -> QuoteBlock:
    return next(block for block in blocks if block.role == role)


def network_part(block: QuoteBlock) -> Switch | Cable:
    """Return the switch or cable of a block.

    Raises
    ------
    InputFault
        If technical data is missing.
    """
    quote = block.server.quote
    identity = {"name": quote.name.strip(), "sold_as": quote.name.strip(), "number": quote.number.strip() or None}
    sketch = block.server.chassis.with_values({**identity, "warranty": quote.warranty.strip() or None})
    if sketch.errors():
        raise InputFault(Text("Technical data is missing for: {name}", name=quote.name))
    part = sketch.build(ID_PREFIX + part_id_from(quote.name))
    assert isinstance(part, Switch | Cable)
    return part


def _offered_design(project: Project, sizer: Sizer, on: date) -> Design:
    design = sizer.size(project, on, depth="design").chosen if project.can_be_sized else None
    if design is None:
        raise InputFault(Text("There is no design yet. Enter the VMs first, or give a server the role “Nodes”."))
    return design


def _fixed_parts(blocks: Sequence[QuoteBlock], design: Design) -> list[DesignPart]:
    main = design.main.key if design.per_site else None
    parts = {"nodes": DesignPart("servers", main), "backup": BACKUP_PART}
    parts |= dict.fromkeys(_NETWORK_ROLES, DesignPart("switches", main))
    return [parts[block.role] for block in blocks if block.role in parts]


def with_offer_markup(project: Project, percent: Decimal | None) -> Project:
    """Return the project with a markup for the whole offer. It replaces the margin."""
    if percent is not None:
        project = with_answer(project, "offer.margin_percent", None)
    return with_answer(project, "offer.markup_percent", percent)


def with_offer_margin(project: Project, percent: Decimal | None) -> Project:
    """Return the project with a margin for the whole offer. It replaces the markup with which a quote was read.

    Raises
    ------
    InputFault
        If the margin is invalid.
    """
    if percent is None:
        return change_terms(project, margin_percent=None)
    project = change_terms(project, margin_percent=percent, markup_percent=None)
    quoted = [edit for edit in project.offer.edits if edit.key.partition("/")[2].startswith(ID_PREFIX)]
    for edit in quoted:
        project = change_edit(project, edit.key, markup_percent=None)
    sources = {edit.price_source for edit in quoted if edit.price_source}
    positions = []
    for position in project.offer.positions:
        if position.price_source in sources:
            position = position.model_copy(update={"markup_percent": None})
        positions.append(position)
    return replace_offer_lists(project, positions=tuple(positions))


def _without_replaced_quote(project: Project, blocks: Sequence[QuoteBlock]) -> Project:
    """Drop the items and confirmations that came with replaced servers. Freight stays with its quote's last server."""
    new_roles = {block.role for block in blocks if not block.is_stored}
    stored = stored_blocks(project)
    replaced = [block.server.quote for block in stored if block.role in new_roles]
    kept_sources = {block.server.quote.source for block in stored if block.role not in new_roles}

    def came_with(item: OwnPosition, server: ServerQuote) -> bool:
        if not server.source or item.price_source != server.source:
            return False
        is_its_service = item.quantity == server.count and is_server_service(item.text)
        return is_its_service or server.source not in kept_sources

    # Another quote for the same model has the same key.
    prefixes = tuple(f"{role}/{ID_PREFIX}" for role in _SERVER_ROLES if role in new_roles)
    for edit in project.offer.edits:
        if edit.key.startswith(prefixes):
            project = change_edit(project, edit.key, includes=None, includes_warranty=None, confirmed_warranty=None)
    items = (item for item in project.offer.positions if not any(came_with(item, server) for server in replaced))
    return replace_offer_lists(project, positions=tuple(items))


def _without_old_prices(project: Project, hardware: Configuration) -> Project:
    """Return the project without the prices of blocks that this quote has replaced."""
    parts = hardware.parts()

    def is_replaced(edit: SizedEdit) -> bool:
        part = base_key(edit.key).partition("/")[2].partition("#")[0]
        return part.startswith(ID_PREFIX) and part not in parts

    edits = tuple(edit for edit in project.offer.edits if not is_replaced(edit))
    typed = tuple(price for price in project.offer.server_prices if not price.model.startswith(ID_PREFIX))
    return replace_offer_lists(project, edits=edits, server_prices=typed)


def _with_prices(project: Project, design: Design, quotes: Mapping[str, QuoteBlock]) -> Project:
    """Price each line of a quoted part. Switches and cables beyond the design's need become spares."""
    for part, block in quotes.items():
        quote = block.server.quote
        lines = {key: line for key, line in zip(line_keys(design.bill), design.bill, strict=True) if line.part == part}
        spares = 0
        if block.role in _NETWORK_ROLES:
            needed = sum(line.quantity for line in lines.values())
            spares = max(0, quote.count - needed)
        for key in dict.fromkeys(map(base_key, lines)):
            project = change_edit(
                project, key, **_price_terms(quote, project), quantity=None, spares=Decimal(spares) or None
            )
            spares = 0  # only the first line gets them
    return project


def _with_items(project: Project, items: Sequence[ServerQuote]) -> Project:
    """Add items in place of those of an earlier quote. One quote may have the same item twice."""
    names = {(item.name, item.number) for item in items}
    others = (position for position in project.offer.positions if (position.text, position.number) not in names)
    project = replace_offer_lists(project, positions=tuple(others))
    for item in items:
        terms = {name: value for name, value in _price_terms(item, project).items() if value is not None}
        note = "; ".join(f"{row.count} × {row.text}" for row in item.contents)[:10_000]
        project = add_position(
            project, item.name, group="other", quantity=item.count, number=item.number, note=note, **terms
        )
    return project


def _price_terms(quote: ServerQuote, project: Project) -> dict[str, Any]:
    if not quote.unit_net or quote.unit_net < 0:
        raise InputFault(Text("Enter the price of “{name}”.", name=quote.name))
    price: dict[str, Any] = {"unit_net": quote.unit_net, "purchase_net": None, "markup_percent": None}
    if not quote.is_selling_price:
        price = {"unit_net": None, "purchase_net": quote.unit_net, "markup_percent": quote.markup_percent}
    if price["markup_percent"] is not None:
        price["margin_percent"] = None
    stated = change_edit(project.model_copy(update={"offer": OfferTerms()}), "-", **price).offer.edits[0]
    if selling_price(stated, project.offer, "nodes", None, None, None).unit_net is None:
        raise InputFault(Text("Enter a markup: the offer has none, and the customer must not see your cost."))
    return price | {"price_source": quote.source or None, "valid_until": quote.valid_until}
