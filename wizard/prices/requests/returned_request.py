"""Enter the prices of a returned request as if they were typed costs. The hardware stays."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Any, NamedTuple

from wizard.model.imported.price_list import PriceTable
from wizard.model.inputs.offer_terms import OwnPosition, ServerPrice
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import Catalogue
from wizard.model.results.line_keys import base_key
from wizard.model.sales.offer import Offer
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.offer.editing.grid import GridRow, enter_in_row, server_builds
from wizard.offer.editing.server_prices import priced_server
from wizard.offer.items.position_edits import (
    add_position,
    change_edit,
    change_position,
    replace_offer_lists,
    validate_terms,
)
from wizard.prices.catalogue.typed_prices import with_list_markup
from wizard.prices.quotes.configured_server import ID_PREFIX
from wizard.prices.quotes.supplier_quote import with_offer_margin
from wizard.prices.reading.request_reading import ReturnedItem, ReturnedRequest, read_returned_request
from wizard.prices.requests.request_extras import ExtraItem, extra_items, leaving_items
from wizard.prices.requests.request_matching import MatchedBlock, MatchedItem, RequestMatch, match_request

_MAX_REMARK_LENGTH = 2_000


class RequestChoices(NamedTuple):
    """What the seller decides before using the prices."""

    offered: frozenset[str]
    """The ids of the extra rows that become items."""
    margin_percent: Decimal | None
    valid_until: date | None
    """The last day of all prices in the file."""


@dataclass(frozen=True)
class SupplierAnswer:
    """A returned request, matched with a project and its internal offer."""

    project: Project
    offer: Offer
    request: ReturnedRequest
    match: RequestMatch
    extras: Sequence[ExtraItem]
    leaving: Sequence[OwnPosition]

    @property
    def first_choices(self) -> RequestChoices:
        offered = frozenset(extra.id for extra in self.extras if extra.starts_offered)
        return RequestChoices(offered, self.project.offer.margin_percent, self.request.stated.last_day)

    def server_price(self, block: MatchedBlock) -> ServerPrice | None:
        """Return what has been entered or saved for a whole server so far."""
        if block.server is None or block.server.build is None:
            return None
        server = priced_server(self.project, block.server.build, server_builds(self.match.rows))
        return None if server is None else server.source

    def keeps_server_cost(self, block: MatchedBlock) -> bool:
        """Return whether a server has one cost, which prices for only some of its parts cannot replace."""
        price = self.server_price(block)
        return block.cost is None and price is not None and price.purchase_net is not None


def read_answer(project: Project, offer: Offer, table: PriceTable) -> SupplierAnswer:
    """Match a returned request with the project's internal offer.

    Raises
    ------
    InputFault
        If no price can be used.
    """
    request = read_returned_request(table, offer.currency, offer.date)
    match = match_request(offer, request)
    if not any(item.price for item in match.items):
        raise InputFault(Text("This request has no price for an item of the present design."))
    extras = extra_items(project.offer, match, request.added)
    return SupplierAnswer(project, offer, request, match, extras, leaving_items(project.offer, match, extras))


def with_returned_prices(answer: SupplierAnswer, choices: RequestChoices, catalogue: Catalogue, on: date) -> Project:
    """Return the project with the supplier's prices as costs.

    Raises
    ------
    InputFault
        If the margin or an amount is invalid.
    """
    project = answer.project
    source = answer.request.terms.source
    if choices.margin_percent != project.offer.margin_percent:
        project = with_offer_margin(project, choices.margin_percent)
    for block in answer.match.blocks:
        project = _with_costs(project, block, answer.match.rows, on)
        project = _with_source(project, block, source)
    # Entering a cost removes a day that has passed, so the days follow once all costs are in place.
    for block in answer.match.blocks:
        for item, covered in _items_with_new_cost(answer, block):
            terms = _supplier_terms(answer, choices, (part.quoted for part in covered))
            project = change_position(project, item.row.line, **terms)

    removed = {item.id for item in answer.leaving}
    for extra in answer.extras:
        if extra.id in choices.offered:
            project = _with_extra(project, extra, source, on, _supplier_terms(answer, choices, [extra.quoted]))
        elif extra.can_be_offered or extra.quoted.is_included:
            removed.add(extra.id)
    positions = tuple(item for item in project.offer.positions if item.id not in removed)
    return with_list_markup(replace_offer_lists(project, positions=positions), catalogue)


def _with_costs(project: Project, block: MatchedBlock, rows: Sequence[GridRow], on: date) -> Project:
    if block.server is not None and block.cost is not None:
        project = enter_in_row(project, block.server, rows, "purchase_net", block.cost, on)
    for item in block.items:
        line = item.row.line
        if item.cost is None:
            continue
        if line.is_whole_server or line.in_server_price:
            # The part has no cell of its own, but its cost counts when the server's contents change.
            project = change_edit(project, base_key(line.key), purchase_net=item.cost, price_date=on)
        else:
            project = enter_in_row(project, item.row, rows, "purchase_net", item.cost, on)
    return project


def _items_with_new_cost(
    answer: SupplierAnswer, block: MatchedBlock
) -> Iterator[tuple[MatchedItem, Sequence[MatchedItem]]]:
    """Yield each item whose cost comes from the file, with the items that this cost covers."""
    chassis = block.items[0]
    for item in block.items:
        if item is chassis and block.cost is not None:
            yield item, block.parts
        elif item.cost is not None and not (item is chassis and answer.keeps_server_cost(block)):
            yield item, [item]


def _supplier_terms(
    answer: SupplierAnswer, choices: RequestChoices, rows: Iterable[ReturnedItem | None]
) -> dict[str, Any]:
    """Return the last day and the remarks for a cost. None removes those of an earlier file."""
    remarks = [row.remark for row in rows if row is not None and row.remark]
    remark = "; ".join(dict.fromkeys((*remarks, *answer.request.remarks)))
    return {"valid_until": choices.valid_until, "supplier_remark": remark[:_MAX_REMARK_LENGTH] or None}


def _with_source(project: Project, block: MatchedBlock, source: str) -> Project:
    """Tie the nodes to the file, so that a remark names its additional items if those nodes leave the offer."""
    chassis = block.items[0]
    line = chassis.row.line
    is_node = line.group == "nodes" and line.article.machine
    # A server that a quote brought stays tied to the items of that quote.
    if not is_node or chassis.price is None or line.part.startswith(ID_PREFIX):
        return project
    return change_edit(project, base_key(line.key), price_source=source)


def _with_extra(project: Project, extra: ExtraItem, source: str, on: date, stated: dict[str, Any]) -> Project:
    quoted = extra.quoted
    terms: dict[str, Any] = {
        "quantity": quoted.quantity,
        "per": "year" if quoted.is_yearly else "once",
        "purchase_net": quoted.price,
        "price_source": source,
        "price_date": on,
    }
    terms |= {name: value for name, value in stated.items() if value is not None}
    if extra.earlier is None:
        return add_position(project, quoted.name, id=extra.id, group="other", **terms)
    # The seller's text and selling price stay.
    earlier = extra.earlier.model_dump(exclude_unset=True, exclude=set(stated))
    updated = validate_terms(OwnPosition, earlier | terms, "offer.positions")
    positions = tuple(updated if item.id == extra.id else item for item in project.offer.positions)
    return replace_offer_lists(project, positions=positions)
