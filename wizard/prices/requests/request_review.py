"""The rows in which the seller reviews a returned request. They hold every amount of the supplier's file."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from typing import Final, NamedTuple

from wizard.documents.offer.phrases.bill_titles import BillTitles
from wizard.documents.wording.formatting import Formatter
from wizard.model.inputs.offer_terms import OwnPosition
from wizard.model.labels.names import join_texts
from wizard.model.results.gpu import is_gpu_licence
from wizard.model.sales.offer import Offer
from wizard.model.values.money import ZERO, to_cents
from wizard.model.values.text import Language, Text
from wizard.offer.checks.order_checks import is_cable
from wizard.offer.editing.grid import GridRow
from wizard.offer.items.position_edits import position_terms
from wizard.prices.requests.request_extras import ExtraItem
from wizard.prices.requests.request_matching import MatchedBlock, MatchedItem, price_per_server
from wizard.prices.requests.request_outcome import quoted_amount
from wizard.prices.requests.request_warnings import block_warnings, extra_warnings, file_warnings
from wizard.prices.requests.returned_request import SupplierAnswer

_PRICE_STAYS: Final = Text("Your selling price of {price:money} stays.")


class AmountSoFar(NamedTuple):
    """The cost of one unit before the answer, or else our example price."""

    net: Decimal
    is_example: bool = False


@dataclass(frozen=True)
class ReviewRow:
    """A kind of server, a heading or an item. ``amount`` is for the supplier's quantity and the whole term."""

    title: str
    detail: str = ""
    quoted: Text | None = None
    so_far: AmountSoFar | None = None
    unit_net: Decimal | None = None
    amount: Decimal | None = None
    lacks_price: bool = False
    warnings: tuple[Text, ...] = ()
    items: tuple[ReviewRow, ...] = ()
    extra_id: str | None = None
    """Set if the seller chooses whether the row is offered."""

    @property
    def starts_open(self) -> bool:
        return any(item.lacks_price for item in self.items)


@dataclass(frozen=True)
class RequestReview:
    """The rows of a returned request, in the order in which they are shown."""

    warnings: Sequence[Text]
    """What concerns the whole file."""
    blocks: Sequence[ReviewRow]
    added: Sequence[ReviewRow]
    unmatched: Sequence[ReviewRow]
    leaving: Sequence[ReviewRow]

    @property
    def items(self) -> list[ReviewRow]:
        """The items that we asked for."""
        return [item for block in self.blocks for item in block.items]

    @property
    def shows_example_prices(self) -> bool:
        return any(row.so_far is not None and row.so_far.is_example for row in (*self.blocks, *self.items))


def review_request(answer: SupplierAnswer, new_offer: Offer, language: Language) -> RequestReview:
    """Return the rows of an answer; ``new_offer`` is the offer with its prices."""
    rows = _RowBuilder(answer, new_offer, language)
    servers_first = sorted(answer.match.blocks, key=lambda block: block.bill.server is None)
    return RequestReview(
        warnings=list(file_warnings(answer)),
        blocks=[rows.block_row(block) for block in servers_first],
        added=[rows.extra_row(extra) for extra in answer.extras if extra.is_added],
        unmatched=[rows.extra_row(extra) for extra in answer.extras if not extra.is_added],
        leaving=[rows.leaving_row(item) for item in answer.leaving],
    )


class _RowBuilder:
    def __init__(self, answer: SupplierAnswer, new_offer: Offer, language: Language) -> None:
        self._answer = answer
        self._years = answer.offer.years
        self._language = language
        self._titles = BillTitles(answer.offer, Formatter(language, answer.offer.currency))
        self._at_bundled_price = {line.key for line in new_offer.lines if new_offer.has_example_price(line)}

    def block_row(self, block: MatchedBlock) -> ReviewRow:
        first = block.items[0]
        row = ReviewRow(
            title=self._titles.block(replace(block.bill, location=None)),
            detail=" · ".join(filter(None, (self._titles.location(first.row.line), self._summarise(block)))),
            quoted=join_texts([_describe_coverage(block), *self._selling_price_notes(block)], " "),
            amount=quoted_amount(block.items, self._years) or None,
            warnings=tuple(block_warnings(self._answer, block, self._titles)),
            items=tuple(self._item_row(block, item) for item in block.items),
        )
        server = block.bill.server
        if server is None or server.is_existing:
            return row
        row = replace(row, title=self._counted(first.quoted_quantity, self._titles.machine(server)))
        if block.server is None:
            return replace(row, so_far=_so_far(first.row), unit_net=first.price)
        unit_net = price_per_server(part.quoted for part in block.parts if part.quoted is not None)
        return replace(row, so_far=_so_far(block.server), unit_net=unit_net or None)

    def _summarise(self, block: MatchedBlock) -> str:
        lines = [item.row.line for item in block.items]
        if block.bill.server is not None:
            return self._titles.contents(block.bill)
        if all(line.per == "year" for line in lines):
            return self._describe_term(quoted_amount(block.items, 1))
        if all(is_cable(line, self._answer.offer) for line in lines):
            return Text("{n:cable|cables}", n=sum(item.quoted_quantity for item in block.items)).render(self._language)
        return ""

    def _selling_price_notes(self, block: MatchedBlock) -> Iterator[Text]:
        stored = self._answer.server_price(block)
        if block.server is not None and stored is not None:
            if stored.unit_net is not None and stored.confirmed_margin_percent is None:
                yield _PRICE_STAYS.filled(price=block.server.price)
        elif any(map(self._has_typed_price, block.items)):
            yield Text("The selling prices that you entered stay.")
        elif block.bill.heading == "subscriptions" and all(map(self._stays_at_list_price, block.items)):
            yield Text("You still sell at Proxmox’s list prices.")

    def _has_typed_price(self, item: MatchedItem) -> bool:
        return item.row.price is not None and position_terms(self._answer.project, item.row.line).unit_net is not None

    def _stays_at_list_price(self, item: MatchedItem) -> bool:
        is_below_list = (item.cost or ZERO) < (item.row.price or ZERO)
        return is_below_list and item.row.key in self._at_bundled_price and not is_gpu_licence(item.row.line.part)

    def _item_row(self, block: MatchedBlock, item: MatchedItem) -> ReviewRow:
        line = item.row.line
        row = ReviewRow(
            title=self._counted(item.quoted_quantity, self._titles.item(line).description),
            so_far=_so_far(item.row),
            unit_net=item.price,
            amount=quoted_amount([item], self._years) or None,
        )
        if line.is_whole_server or line.in_server_price:
            row = replace(row, so_far=_cost_so_far(position_terms(self._answer.project, line).purchase_net))
        if block.has_one_price and item.per_server:
            return row if item.price else replace(row, quoted=Text("Included in the server’s price."))
        if item.price is None:
            return replace(row, quoted=_describe_missing_price(block, item), lacks_price=True)
        if self._has_typed_price(item) and not line.is_whole_server:
            return replace(row, quoted=_PRICE_STAYS.filled(price=item.row.price))
        if line.per == "year":
            return replace(row, quoted=Text("The unit price is per year."))
        return row

    def extra_row(self, extra: ExtraItem) -> ReviewRow:
        quoted = extra.quoted
        row = ReviewRow(
            title=self._counted(quoted.quantity, quoted.name),
            detail=" · ".join(self._extra_details(extra)),
            so_far=None if extra.earlier is None else _cost_so_far(extra.earlier.purchase_net),
            unit_net=quoted.price,
            amount=quoted.amount(self._years) or None,
            warnings=tuple(extra_warnings(self._answer, extra)),
        )
        if extra.can_be_offered:
            return replace(row, extra_id=extra.id)
        if quoted.price is not None:
            return replace(row, quoted=Text("Not offered"))
        return replace(row, quoted=_quote_price_words(quoted.price_words), lacks_price=not quoted.is_included)

    def _extra_details(self, extra: ExtraItem) -> Iterator[str]:
        if extra.quoted.is_optional:
            yield Text("Quoted as an option").render(self._language)
        if extra.quoted.is_yearly and extra.can_be_offered:
            yield self._describe_term(extra.quoted.amount(1))
        if extra.earlier is not None and extra.earlier.unit_net is not None:
            yield _PRICE_STAYS.filled(price=extra.earlier.unit_net).render(self._language)

    def leaving_row(self, item: OwnPosition) -> ReviewRow:
        quantity = 1 if item.quantity is None else item.quantity
        payments = self._years if item.per == "year" else 1
        amount = payments * to_cents(quantity * (item.purchase_net or ZERO))
        # The amount is no part of the supplier's sum, so it stays out of that column.
        removal = Text("Will be removed, with its cost of {amount:money}.", amount=amount)
        return ReviewRow(self._counted(quantity, item.text), quoted=removal, so_far=_cost_so_far(item.purchase_net))

    def _counted(self, quantity: Decimal | int, name: str) -> str:
        return Text("{n:number} × {name}", n=quantity, name=name).render(self._language)

    def _describe_term(self, yearly: Decimal) -> str:
        text = Text("{n:year|years} × {amount:money}", n=self._years, amount=yearly)
        return text.render(self._language) if yearly else ""


def _cost_so_far(cost: Decimal | None) -> AmountSoFar | None:
    return None if cost is None else AmountSoFar(cost)


def _so_far(row: GridRow) -> AmountSoFar | None:
    if row.cost is None and row.needs_price and row.price:
        return AmountSoFar(row.price, is_example=True)
    return _cost_so_far(row.cost)


def _describe_coverage(block: MatchedBlock) -> Text:
    if block.has_one_price:
        return Text("One price, taken to include all parts.")
    count = len(block.items)
    priced = sum(item.price is not None for item in block.items)
    if not priced:
        return Text("No price.")
    if count == 1:
        return Text("A price for its only item.")
    if priced == count == 2:
        return Text("A price for both.")
    if block.bill.server is None:
        complete = Text("A price for each of its {all:item|items}.", all=count)
        partial = Text("A price for {n} of its {all:item|items}.", n=priced, all=count)
    else:
        complete = Text("A price for each of its {all:part|parts}.", all=count)
        partial = Text("A price for {n} of its {all:part|parts}.", n=priced, all=count)
    return complete if priced == count else partial


def _quote_price_words(words: str) -> Text:
    return Text("“{words}”.", words=words.removesuffix(".")) if words else Text("No price.")


def _describe_missing_price(block: MatchedBlock, item: MatchedItem) -> Text:
    stated = _quote_price_words("" if item.quoted is None else item.quoted.price_words)
    if item.per_server and block.is_whole_server and block.cost is None:
        return stated
    if item.cost is not None:
        effect = Text("{price:money} from another row applies.", price=item.cost)
    elif item.per_server and block.cost is not None:
        effect = Text("The price of an identical server applies.")
    elif item.row.cost is not None:
        effect = Text("Your previous cost stays.")
    elif item.row.needs_price and item.row.price:
        effect = Text("The example price stays.")
    else:
        return stated
    return join_texts([stated, effect], " ")
