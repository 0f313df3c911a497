"""Number and price the items of a bill."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import date

from wizard.engine.bill_item import BillItem
from wizard.engine.demand.context import Context
from wizard.model.assessment import BillLine
from wizard.model.catalogue import NO_PRICE
from wizard.model.commercial import KEPT_HEADING, LICENCE_HEADING
from wizard.model.configuration import Configuration
from wizard.model.money import ZERO, to_cents
from wizard.model.text import Text

BILL_GROUP_ORDER = ("nodes", "network", "quorum", "backup", "subscriptions", KEPT_HEADING, LICENCE_HEADING)
"""Bill headings in order; a position number starts with the number of its heading."""


def build_bill(items: Iterable[BillItem], context: Context) -> tuple[BillLine, ...]:
    """Number and price the items of a design.

    Items with the same part and purpose are merged into one line. A position number consists of the heading number and
    the line number, in steps of ten. A line's net price is quantity times unit price, rounded to the cent.

    Returns
    -------
    tuple of BillLine
        In the order of :data:`BILL_GROUP_ORDER`.
    """
    merged: dict[tuple[str, str, str, Text], BillItem] = {}
    for item in (item for item in items if not item.is_included):
        key = (item.group, item.part.id, item.per, item.purpose)
        if (previous := merged.get(key)) is not None:
            merged[key] = replace(
                item, quantity=previous.quantity + item.quantity, sources=previous.sources + item.sources
            )
        else:
            merged[key] = item
    lines = []
    for group_number, group in enumerate(BILL_GROUP_ORDER, start=1):
        members = [item for item in merged.values() if item.group == group and item.quantity]
        for line_number, item in enumerate(members, start=1):
            lines.append(_build_line(f"{group_number:02}.{line_number:03}0", item, context))
    return tuple(lines)


def _build_line(position: str, item: BillItem, context: Context) -> BillLine:
    """Return an item at its catalogue price; a part that the catalogue does not list is priced on request."""
    part = item.part
    listed = part if item.text and part.price is not NO_PRICE else context.catalogue.parts.get(part.id)
    price = NO_PRICE.model_copy(update={"date": context.on}) if listed is None else listed.price
    return BillLine(
        position=position,
        part=part.id,
        text=item.text or Text("{name:part}", name=part.full_name),
        quantity=item.quantity,
        unit_net=to_cents(price.net),
        net=to_cents(item.quantity * price.net),
        per=item.per,
        rack_units=part.rack_units,
        because=item.purpose,
        group=item.group,
        price_date=price.date,
        price_valid_until=price.valid_until,
        price_source=price.source,
        price_confidence=price.confidence,
        price_stale=price.stale(context.on),
        price_estimated=price.estimated,
        price_indicative=price.indicative,
        list_net=price.list_net,
        purchase_net=price.purchase_net,
        at_cost=price.at_cost,
        on_request=listed is None,
        article=part.article,
        sources=item.sources,
    )


def retained_server_lines(configuration: Configuration, context: Context) -> Iterator[BillLine]:
    """Yield an unpriced line for each group of existing servers that remains in use."""
    branches = {site.name: site.count for site in context.answers.sites}
    servers = [
        (group.server, group.count * branches.get(cluster.site or "", 1))
        for cluster in configuration.clusters
        for group in (*cluster.groups, cluster.tie_breaker)
        if group is not None and group.server is not None
    ]
    for number, (server, count) in enumerate(servers, start=1):
        name = server.name or Text("Server")
        yield BillLine(
            position=f"{BILL_GROUP_ORDER.index(KEPT_HEADING) + 1:02}.{number:03}0",
            part=f"kept-{number}",
            text=Text("{name}, {n:core|cores}, {size:size}", name=name, n=server.cores, size=server.memory),
            quantity=count,
            unit_net=ZERO,
            net=ZERO,
            per="once",
            because=Text("Remains in use"),
            group=KEPT_HEADING,
            price_date=context.on,
            price_valid_until=date.max,
            price_source="",
            price_confidence="A",
            price_stale=False,
            price_estimated=False,
        )
