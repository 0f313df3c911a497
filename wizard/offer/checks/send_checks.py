"""Checks that run before an offer is sent; they yield notes and blockers for the vendor."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cache

from wizard.assets import AssetKind, asset_folder
from wizard.model.inputs.offer_terms import OfferTerms, SizedEdit
from wizard.model.labels.names import join_texts
from wizard.model.results.bill import BillLine
from wizard.model.results.design import Design
from wizard.model.results.line_keys import SPARES_SUFFIX, base_key, line_keys, share_key, without_server_number
from wizard.model.sales.offer import Costing, LineCost, Offer, Remark, RemarkKind, RemarkLevel
from wizard.model.sales.priced_servers import PriceOrigin
from wizard.model.sales.selling_price import edited_lines, overtaken_public_net
from wizard.model.sales.server_price_changes import describe_unused_price, server_name
from wizard.model.values.text import Text
from wizard.offer.checks.order_checks import (
    check_array_support,
    check_configured_servers,
    check_orderability,
    check_repeated_accessories,
    check_warranties,
    is_at_list_price,
    is_cable,
    item_remark,
    price_row_name,
    row_name,
)
from wizard.offer.items.lines import PricedLine
from wizard.offer.items.subscription_list import check_subscription_list
from wizard.offer.items.validity import OfferValidity, describe_expired_prices

_MAX_LISTED_ITEMS = 2
_CHANGED_SERVER = Text(
    "{item}: the server has changed since you priced it. It costs the old price plus the parts’ "
    "difference; confirm that, or enter the new price."
)
_UNCONFIRMED_SERVER_TEXTS: Mapping[PriceOrigin, Text] = {
    "typed": Text("{item}: the server has only a cost. Enter its price or a margin."),
    "kept": Text("{item}: the saved price of this server is out of date. Confirm it, or enter the new price."),
    "shares": _CHANGED_SERVER,
    "changed": _CHANGED_SERVER,
}
_EXAMPLE_PRICE = Text("{item}: the price is an example. Enter your own, or load a quote or a price list.")
_BINDING_EXAMPLE_PRICE = Text("{item}: the price is an example, but it binds you. The customer is not told.")
_VENDOR_MISSING = Text("Your company name is missing: enter it in the offer terms or in the branding.")


def check_vendor_and_terms(
    terms: OfferTerms, lines: Sequence[PricedLine], brand_texts: Iterable[str]
) -> Iterator[Remark]:
    """Yield blockers for a missing vendor name and for example terms that were not replaced.

    ``brand_texts`` are the branding texts printed in the offer.
    """
    if terms.self_assessment:
        return
    if not terms.vendor.strip():
        yield Remark("blocker", _VENDOR_MISSING, subject="seller", kind="vendor-missing")
    texts = list(brand_texts)
    texts += [f"{priced.line.text} {priced.line.note}" for priced in lines if priced.line.own or priced.line.edited]
    if any(_contains_example_terms(text) for text in texts):
        yield Remark(
            "blocker",
            Text(
                "The example terms are still in use: replace them with your own, in the branding or where they appear "
                "in the bill of materials."
            ),
        )


def _contains_example_terms(text: str) -> bool:
    normalised = _normalise_text(text)
    return any(sentence in normalised for sentence in _example_sentences())


@cache
def _example_sentences() -> tuple[str, ...]:
    """Return the opening sentences of the example terms; each one asks to be replaced."""
    folder = asset_folder(AssetKind.TEMPLATES) / "brand" / "texts"
    sentences: list[str] = []
    for path in folder.glob("terms.*.txt"):
        first_line = path.read_text(encoding="utf-8").splitlines()[0]
        sentences += first_line.split(". ")
    return tuple(_normalise_text(sentence) for sentence in sentences)


def _normalise_text(text: str) -> str:
    """Strip everything that copying may alter: line breaks, spaces, case, punctuation and quotes."""
    return "".join(char for char in text.casefold() if char.isalnum())


def _check_price(priced: PricedLine, offer: Offer) -> Iterator[tuple[RemarkLevel, Text]]:
    line = priced.line
    is_binding = offer.mode != "indication"
    level: RemarkLevel = "blocker" if is_binding else "note"
    if line.priced and line.on_request:
        yield level, Text("{item}: enter the price under Prices.")
    if not line.quoted or line.in_server_price:
        return
    if priced.server is not None and priced.server.needs_confirmation:
        yield level, _UNCONFIRMED_SERVER_TEXTS["typed" if priced.server.has_only_cost else priced.server.origin]
        return
    if not line.unit_net and not priced.is_free:
        missing_level: RemarkLevel = level if offer.mode == "tender" or line.own else "note"
        yield missing_level, Text("{item}: the price is missing.")
    if not is_binding or line.is_estimate or line.has_example_rate:
        return
    if is_cable(line, offer):
        level = "note"
    elif is_at_list_price(line, offer):
        return
    if offer.has_example_price(line):
        yield level, _BINDING_EXAMPLE_PRICE if is_cable(line, offer) else _EXAMPLE_PRICE
    elif line.price_estimated:
        yield level, Text("{item}: the price is an estimate, not a quoted price.")
    elif line.price_stale and priced.edit.valid_until is not None:
        yield level, Text("{item}: the price has expired.")
    elif line.price_stale:
        yield (
            level,
            Text("{item}: the price has expired. Import a new price list, or extend this one (prices --extend)."),
        )


def describe_binding_examples(offer: Offer) -> Iterable[Text]:
    """Return the seller's note on the cables that a bid or binding offer sells at example prices."""
    if offer.mode == "indication":
        return ()
    cables = [line for line in offer.lines if line.quoted and is_cable(line, offer) and offer.has_example_price(line)]
    return group_remarks_by_reason(item_remark("note", _BINDING_EXAMPLE_PRICE, line) for line in cables)


def describe_unpriced_items(offer: Offer) -> Iterator[Text]:
    """Name every item that the total leaves out because it has no price."""
    lines = [line for line in offer.lines if line.on_request and line.counted]
    if lines:
        names = dict.fromkeys(line.article.shorten(line.text) for line in lines)
        yield Text("Not in the total: {items}.", items=join_texts(names, "; "))


def describe_doubtful_prices(offer: Offer) -> Iterable[Text]:
    """Return the notes on prices that may not hold."""
    kinds = ("doubtful-price", "moved-list-price", "undated-cost")
    return group_remarks_by_reason(remark for remark in offer.remarks if remark.kind in kinds)


def check_customer_prices(offer: Offer, lines: Sequence[PricedLine], validity: OfferValidity) -> Iterator[Remark]:
    """Yield the price, article and validity remarks that reveal nothing about cost."""
    terms = offer.project.offer
    own = (line for line in offer.lines if line.quoted and not (offer.has_example_price(line) or is_cable(line, offer)))
    partly_priced = {(line.location, line.server) for line in own if not line.is_estimate}
    for priced in lines:
        line = priced.line
        is_new_server = line.server is not None and not line.server.is_existing
        is_unpriced_server = is_new_server and (line.location, line.server) not in partly_priced
        for level, text in _check_price(priced, offer):
            if text is _EXAMPLE_PRICE and is_unpriced_server:
                yield Remark(level, text.filled(item=server_name(line)), line.key)
            else:
                yield Remark(level, text.filled(item=price_row_name(line)), line.key)
    if terms.mode == "indication" and (expired := describe_expired_prices(offer)):
        yield Remark("note", expired)
    yield from check_subscription_list(offer)
    yield from check_orderability(offer)
    yield from check_warranties(offer)
    yield from check_array_support(offer)
    yield from check_configured_servers(offer)
    yield from check_repeated_accessories(terms, [priced.line for priced in lines])
    if terms.mode == "tender":
        yield from _check_bid_validity(terms, validity)


def _check_bid_validity(terms: OfferTerms, validity: OfferValidity) -> Iterator[Remark]:
    is_shortened = validity.until < validity.requested
    if terms.binding_until is not None and validity.first_expiring is not None and is_shortened:
        line = validity.first_expiring.line
        text = Text(
            "Your price for “{part}” expires on {day:date}, but the bid is binding until {until:date}. Say why you "
            "accept that risk.",
            part=price_row_name(line),
            day=validity.until,
            until=validity.requested,
        )
        yield Remark("blocker", text, line.key, subject="terms")
    if terms.binding_until is None:
        yield Remark("note", Text("The bid validity date is missing."))


def _check_unused_and_removed(terms: OfferTerms, bill: Sequence[BillLine]) -> Iterator[Remark]:
    lines_by_edit_key = {}
    for key, line in zip(line_keys(bill), bill, strict=True):
        for edit_key in (key, base_key(key), share_key(key, line.location)):
            lines_by_edit_key[edit_key] = line
    unused = [edit for edit in terms.edits if edit.key.removesuffix(SPARES_SUFFIX) not in lines_by_edit_key]
    if unused:
        yield Remark("note", Text("Items that you priced or edited are no longer offered. Check what replaced them."))
    yield from _check_items_of_lost_quotes(terms, unused)
    for edit in terms.edits:
        if edit.removed and edit not in unused:
            name = row_name(lines_by_edit_key[edit.key.removesuffix(SPARES_SUFFIX)])
            yield Remark("note", Text("You removed this item: {name}", name=name), edit.key)


def _check_items_of_lost_quotes(terms: OfferTerms, unused: Sequence[SizedEdit]) -> Iterator[Remark]:
    """Name what came with quoted servers that are gone. It stays in the offer, since it may be a rack or a UPS."""
    servers = [edit for edit in terms.edits if edit.price_source and edit.key.startswith(("nodes/", "backup/"))]
    lost_sources = {edit.price_source for edit in servers if edit in unused}
    used_sources = {edit.price_source for edit in servers if edit not in unused}
    for position in terms.positions:
        if position.price_source not in lost_sources:
            continue
        text = Text("“{name}” comes from a supplier’s quote whose servers are no longer offered. Is it still needed?")
        if position.price_source in used_sources:
            text = Text("“{name}” comes from a supplier’s quote of which only some servers are still offered.")
        yield Remark("note", text.filled(name=position.text), position.id)


def check_edits_against_sizing(
    terms: OfferTerms, bill: Sequence[BillLine], lines: Sequence[PricedLine]
) -> Iterator[Remark]:
    """Yield a note for each edit that no longer matches the sizing."""
    yield from _check_unused_and_removed(terms, bill)
    if (unused := describe_unused_price(terms, bill)) is not None:
        yield Remark("note", unused)
    by_key = {priced.line.key: priced for priced in lines}
    bases = {*by_key, *map(base_key, by_key), *map(without_server_number, by_key)}
    for position in terms.positions:
        if position.base is not None and position.base not in bases:
            yield Remark(
                "note",
                Text("{item}: its base item no longer exists.", item=by_key[position.id].line.text),
                position.id,
            )
    for priced in lines:
        yield from _check_manual_quantity(priced)


def _check_manual_quantity(priced: PricedLine) -> Iterator[Remark]:
    sized_now = priced.sized_quantity
    line = priced.line
    manual = priced.edit.quantity
    if sized_now is None or manual is None or manual == sized_now:
        return
    sized_at_edit = getattr(priced.edit, "sized_quantity", None)
    if sized_at_edit is None or sized_at_edit == sized_now:
        message = Text(
            "{item}: quantity manually set to {hand:number}; the sizing requires {now}.",
            item=row_name(line),
            hand=manual,
            now=sized_now,
        )
    else:
        message = Text(
            "{item}: quantity manually set to {hand:number}. The sizing required {then} at the time and now "
            "requires {now}.",
            item=row_name(line),
            hand=manual,
            then=sized_at_edit,
            now=sized_now,
        )
    yield Remark("note", message, line.key)


def check_costs(
    terms: OfferTerms, lines: Sequence[PricedLine], costs: Costing, validity: OfferValidity
) -> Iterator[Remark]:
    """Yield vendor-only remarks: prices at or below cost, low margins, and validity beyond a price's expiry."""
    if validity.first_expiring is not None and validity.until == validity.requested:
        yield Remark(
            "note",
            Text(
                "{item}: the offer is valid for longer than this price. Reason: {reason}",
                item=price_row_name(validity.first_expiring.line),
                reason=terms.validity_reason,
            ),
        )
    for priced in lines:
        if priced.at_cost and priced.line.priced:
            yield Remark(
                "blocker",
                Text(
                    "{item}: only the purchase price is known. Enter a markup or a margin.",
                    item=price_row_name(priced.line),
                ),
                priced.line.key,
            )
    yield from _check_margins(terms, costs, {priced.line.position: priced for priced in lines})


def check_unbilled_costs(design: Design) -> Iterator[Remark]:
    """Yield a blocker for each licence whose purchase price the offer would state beside its items."""
    text = Text(
        "{item}: only the purchase price is known, and the offer estimates the licences with it. Enter a markup or a "
        "margin for the whole offer, or a selling price in the catalogue."
    )
    for name in dict.fromkeys(line.article.shorten(line.text) for line in design.unbilled_lines if line.at_cost):
        yield Remark("blocker", text.filled(item=name))


def check_subscription_costs(offer: Offer) -> Iterator[Remark]:
    """Yield a vendor-only note for each subscription that the margin lifts above its public price."""
    sold = {line.key: line for line in offer.lines}
    for line, edit in edited_lines(offer.sized.bill, offer.project.offer):
        public_net = overtaken_public_net(line, edit)
        if (
            public_net is not None
            and edit.unit_net is None
            and edit.key in sold
            and sold[edit.key].unit_net > public_net
        ):
            text = Text("{item}: your cost has reached the list price of {price:money}, so your margin is added to it.")
            yield Remark("note", text.filled(item=line.text, price=public_net), edit.key)


def check_unknown_costs(costs: Costing) -> Iterator[Remark]:
    """Yield how many items the margin leaves out."""
    if costs.unknown and (costs.floor_percent is not None or costs.cost_net):
        yield Remark("note", Text("Items without a known purchase price: {n}", n=costs.unknown))


def _check_margins(terms: OfferTerms, costs: Costing, by_position: Mapping[str, PricedLine]) -> Iterator[Remark]:
    has_reason = bool(terms.margin_reason.strip())
    level: RemarkLevel = "note" if has_reason or terms.mode == "indication" else "blocker"
    for line in costs.lines:
        if line.counted:
            yield from _check_item_cost(line, by_position[line.position], terms, level)
    floor = costs.floor_percent
    margin = costs.margin_percent
    if floor is not None and margin is not None and margin < floor:
        yield Remark(
            level,
            Text(
                "The margin of {reached:number} % is below the minimum of {floor:number} %.",
                reached=margin,
                floor=floor,
            ),
            subject="margin",
        )


def _check_item_cost(line: LineCost, priced: PricedLine, terms: OfferTerms, level: RemarkLevel) -> Iterator[Remark]:
    """Only the known costs block a sale."""
    item = price_row_name(priced.line)
    known_net = line.cost_net
    if priced.server is not None and priced.line.is_whole_server:
        known_net = line.quantity * priced.server.cost.known_net
        if (gap := priced.server.cost.describe_gap()) is not None:
            yield Remark("note", Text("{item}: {gap}.", item=item, gap=gap))
    if known_net and priced.is_free and terms.mode != "tender":
        yield Remark("note", Text("{item}: free of charge, at your own cost.", item=item))
    elif known_net and line.paid_net <= known_net:
        text = Text("{item}: sold at or below its purchase price.")
        if level == "blocker":
            text = Text("{item}: sold at or below its purchase price. Change the price, or record the reason.")
        elif terms.mode == "tender":
            text = Text("{item}: sold at or below its purchase price. In a tender this can look like cost shifting.")
        yield Remark(level, text.filled(item=item), subject="margin")
    elif line.cost_net and line.paid_net <= line.cost_net:
        yield Remark("note", Text("{item}: sold at or below its estimated cost.", item=item))


def redact_cost_blockers(remarks: Iterable[Remark], *, at_cost: bool) -> Iterator[Remark]:
    """Replace the cost blockers with a generic one that is safe for a customer to see on screen."""
    if at_cost:
        yield Remark(
            "blocker",
            Text("Selling prices are missing: enter a markup or a margin (offer.margin_percent)."),
        )
    elif any(remark.level == "blocker" for remark in remarks):
        yield Remark(
            "blocker",
            Text(
                "The costing blocks sending; “Show costs” (--view internal) shows why. Change the prices, or enter a "
                "reason (offer.margin_reason)."
            ),
        )


def group_remarks_by_reason(remarks: Iterable[Remark]) -> tuple[Text, ...]:
    """Return each distinct message once, listing the items it applies to."""
    items: dict[tuple[Text, RemarkKind | None], list[Text]] = {}
    for remark in remarks:
        values = dict(remark.text.values)
        item = values.pop("item", None)
        names = items.setdefault((Text.of(remark.text.template, **values), remark.kind), [])
        if isinstance(item, Text) and item not in names:
            names.append(item)
    return tuple(text.filled(item=_list_items(kind, names)) if names else text for (text, kind), names in items.items())


def _list_items(kind: RemarkKind | None, names: Sequence[Text]) -> Text:
    # Whoever confirms something must see all of it.
    if len(names) <= _MAX_LISTED_ITEMS or kind == "unconfirmed-scope":
        return join_texts(names, "; ")
    listed = join_texts(names[:_MAX_LISTED_ITEMS], "; ")
    return Text("{text} and {n} more", text=listed, n=len(names) - _MAX_LISTED_ITEMS)
