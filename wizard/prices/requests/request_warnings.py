"""What the seller should look at before using a returned request. None of it blocks."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal
from typing import Final

from wizard.documents.offer.phrases.bill_titles import BillTitles
from wizard.model.parts.server_quote import adds_up
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.prices.requests.request_extras import ExtraItem
from wizard.prices.requests.request_matching import MatchedBlock, MatchedItem, price_per_server
from wizard.prices.requests.returned_request import SupplierAnswer

_SUPPLIER_WRITES: Final = Text("The supplier writes “{remark}”.")


def file_warnings(answer: SupplierAnswer) -> Iterator[Text]:
    """Yield the warnings on the whole file. Its text outside the items is shown with its terms."""
    request = answer.request
    yield from request.terms.notes
    if len(request.stated.last_days) > 1:
        text = Text("The file has several last days, and the earliest is proposed: {statements}.")
        yield text.filled(statements=request.stated.describe_last_days())
    stated = request.terms.quote_net
    if stated is None:
        return
    items = [item for item in (*request.items, *request.added) if not item.is_optional]
    pieces = sum(item.quantity for item in items)
    for_term = sum((item.amount(answer.offer.years) for item in items), ZERO)
    for_one_year = sum((item.amount(1) for item in items), ZERO)
    if adds_up(for_term, stated, pieces):
        return
    if adds_up(for_one_year, stated, pieces):
        yield Text("The file’s total of {total:money} counts the yearly items for one year only.", total=stated)
    else:
        yield Text("The file states a total of {total:money}, which is not the sum of its rows.", total=stated)


def extra_warnings(answer: SupplierAnswer, extra: ExtraItem) -> Iterator[Text]:
    """Yield the supplier's remark on an extra row, and say if the offer would have it twice."""
    if extra.quoted.remark:
        yield _SUPPLIER_WRITES.filled(remark=extra.quoted.remark.removesuffix("."))
    replaced = [*answer.leaving, *(other.earlier for other in answer.extras)]
    names = {item.text.casefold() for item in answer.project.offer.positions if item not in replaced}
    if extra.quoted.name.casefold() in names:
        yield Text("Your offer already has an item with this name, which stays. Check whether you need both.")


def block_warnings(answer: SupplierAnswer, block: MatchedBlock, titles: BillTitles) -> Iterator[Text]:
    """Yield the warnings on a kind of server or a heading, and on its items."""
    if block.server is not None:
        yield from _server_warnings(answer, block)
    elif block.bill.server is not None and block.items[0].row.line.article.machine:
        machine = block.items[0]
        yield from _check_amount(machine.price, machine.row.cost or machine.row.price)
    words = [titles.item(item.row.line) for item in block.items]
    kinds = [part.kind for part in words]
    names_by_remark: dict[str, list[str]] = {}
    for item, part in zip(block.items, words, strict=True):
        name = part.kind if kinds.count(part.kind) == 1 else part.description
        yield from _check_quantity(block, item, name)
        yield from _check_price(block, item, name)
        if item.quoted is not None and item.quoted.remark:
            names_by_remark.setdefault(item.quoted.remark.removesuffix("."), []).append(name)
    for remark, names in names_by_remark.items():
        if len(names) == len(block.items):
            yield _SUPPLIER_WRITES.filled(remark=remark)
        else:
            yield Text("{item}: the supplier writes “{remark}”.", item="; ".join(names), remark=remark)


def _server_warnings(answer: SupplierAnswer, block: MatchedBlock) -> Iterator[Text]:
    assert block.server is not None
    price = price_per_server(block.parts)
    if not price:
        return
    servers = block.items[0].quoted_quantity
    if servers != block.server.quantity:
        text = Text("Quoted for {n:server|servers}, but your cost is for the design’s {ours:number}.")
        yield text.filled(n=servers, ours=block.server.quantity)
    if block.has_one_price or all(part.price for part in block.parts):
        yield from _check_amount(price, block.server.cost or block.server.price)
        if block.cost is not None and block.cost != price:
            yield Text("The highest price for this server, {price:money}, applies at all locations.", price=block.cost)
    elif answer.keeps_server_cost(block):
        yield Text("Some parts have no price, so your cost for the whole server stays.")
    elif block.is_whole_server and block.cost is None:
        yield Text("Some parts have no price. Check the cost of the whole server under Prices.")
    elif block.cost is None and any(part.quoted and part.quoted.is_included for part in block.parts):
        yield Text("While a part has no price, the included parts are charged on top. Ask for the missing price.")
    elif price > (so_far := block.server.cost or block.server.price or ZERO):
        # The sum of only some parts can be too high, but not too low.
        yield from _check_amount(price, so_far)


def _check_amount(price: Decimal | None, so_far: Decimal | None) -> Iterator[Text]:
    if not price or not so_far:
        return
    if price > 2 * so_far:
        yield Text("This is more than twice the previous amount. Check whether the price is for one server.")
    elif 2 * price < so_far:
        yield Text("This is less than half the previous amount. Check whether the price includes all parts.")


def _check_quantity(block: MatchedBlock, item: MatchedItem, name: str) -> Iterator[Text]:
    quoted = item.quoted
    if quoted is None or not (quoted.price or block.has_one_price):
        return
    # Another number of servers is named once, and not for each part.
    follows_servers = item.per_server and quoted.quantity == item.per_server * block.items[0].quoted_quantity
    if item.per_server and quoted.per_server not in (0, item.per_server):
        text = Text("{item}: quoted for {theirs} per server, but your cost is for the design’s {ours}.")
        yield text.filled(item=name, theirs=quoted.per_server, ours=item.per_server)
    elif quoted.quantity != item.quantity and not follows_servers:
        text = Text("{item}: quoted for a quantity of {theirs}, but your cost is for the design’s {ours:number}.")
        yield text.filled(item=name, theirs=quoted.quantity, ours=item.quantity)


def _check_price(block: MatchedBlock, item: MatchedItem, name: str) -> Iterator[Text]:
    if item.price is None or item.cost is None or (item.per_server and block.is_whole_server):
        return
    if item.cost != item.price:
        yield Text("{item}: the highest of its prices, {price:money}, applies.", item=name, price=item.cost)
    if item.row.line.group == "subscriptions" and item.row.price and item.cost >= item.row.price:
        text = Text("{item}: the cost is at or above your current selling price of {price:money}.")
        yield text.filled(item=name, price=item.row.price)
