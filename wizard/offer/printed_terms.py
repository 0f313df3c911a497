"""Reduce an offer's terms to what its pages print. A project also keeps the prices of hardware that is not offered."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from wizard.model.inputs.offer_terms import (
    NO_ITEM_DISCOUNT,
    OfferTerms,
    PositionTerms,
    SentPosition,
    ServerPrice,
    SizedEdit,
)
from wizard.model.inputs.project import Revision
from wizard.model.results.design import Design
from wizard.model.results.line_keys import SPARES_SUFFIX, covering_keys, line_keys, share_key, split_key
from wizard.model.sales.offer import Offer
from wizard.model.sales.priced_servers import find_builds, price_servers, server_selling_price
from wizard.model.sales.selling_price import line_edits


class PrintedItems(NamedTuple):
    """The items that a document prints, or that make up a total which it prints."""

    keys: frozenset[str]
    """The keys of their edits, and the IDs of the custom items."""
    priced_keys: frozenset[str]
    """The same without the parts whose price is that of their server."""
    left_out_keys: frozenset[str]
    """The keys of the edits that remove an item from the offer."""
    server_prices: tuple[ServerPrice, ...]


def items_of_offer(offer: Offer, compared: Sequence[Design]) -> PrintedItems:
    """Return the items of an offer and of the designs that its pages compare with it."""
    terms = offer.project.offer
    keys = {line.key for line in offer.lines if line.own and not line.counts_nothing}
    priced_keys = set(keys)
    left_out_keys: set[str] = set()
    server_prices = []
    for design in (offer.sized, *compared):
        servers = price_servers(find_builds(design.bill, terms), terms)
        server_prices += [server.source for server in servers]
        # The shares of release 0.4.0 are the only record of their server's price.
        included = {key for server in servers if server.origin != "shares" for key in server.build.lines}
        edits = line_edits(design.bill, terms)
        for key, line in zip(line_keys(design.shown_lines), design.shown_lines, strict=True):
            own_keys = _keys_of_edits(key, line.location)
            edit = edits.get(key)
            if edit is not None and edit.removed:
                left_out_keys |= own_keys
                continue
            keys |= own_keys
            if key not in included:
                priced_keys |= own_keys
    for spares in offer.lines:
        if spares.key.endswith(SPARES_SUFFIX) and not spares.dropped:
            # Spares are sold at the price of the installed part, unless they have their own.
            own_keys = _keys_of_edits(spares.key, spares.location)
            keys |= own_keys
            priced_keys |= own_keys | {key.removesuffix(SPARES_SUFFIX) for key in own_keys}
    return PrintedItems(frozenset(keys), frozenset(priced_keys), frozenset(left_out_keys), tuple(server_prices))


def items_of_revision(revision: Revision) -> PrintedItems:
    """Return the items that a revision has printed."""
    terms = revision.asked.offer
    keys: set[str] = set()
    priced_keys: set[str] = set()
    for position in printed_positions(revision):
        own_keys = _keys_of_edits(position.key, position.location)
        keys |= own_keys
        if position.unit_net:
            priced_keys |= own_keys
    left_out_keys = frozenset(edit.key for edit in terms.edits if edit.removed)
    amounts = {(*split_key(position.key), position.unit_net) for position in revision.positions}
    server_prices = []
    for price in terms.server_prices:
        if (price.group, price.model, server_selling_price(price, terms).unit_net) in amounts:
            server_prices.append(price)
            priced_keys -= {key for key in keys if split_key(key) == (price.group, price.model)}
    return PrintedItems(frozenset(keys), frozenset(priced_keys), left_out_keys, tuple(server_prices))


def printed_positions(revision: Revision) -> tuple[SentPosition, ...]:
    """Return the items of a revision without those that follow something which its design does not have."""
    following = {position.id for position in revision.asked.offer.positions if position.follows is not None}
    return tuple(position for position in revision.positions if position.quantity or position.key not in following)


def _keys_of_edits(key: str, location: str | None) -> set[str]:
    return covering_keys(key) | {share_key(key, location)}


def printed_terms(terms: OfferTerms, printed: PrintedItems) -> OfferTerms:
    """Return the terms of the printed items alone. They give the same total."""
    positions = [position for position in terms.positions if position.id in printed.keys]
    headings = {split_key(key)[0] for key in printed.keys} | {position.group for position in positions}
    lists = {
        "groups": tuple(group for group in terms.groups if group.group in headings),
        "edits": tuple(_printed_edits(terms.edits, printed)),
        "positions": tuple(map(_without_unused_amounts, positions)),
        "server_prices": tuple(price for price in terms.server_prices if price in printed.server_prices),
    }
    # A list that is set is saved, even if it is empty.
    changed: dict[str, object] = {name: entries for name, entries in lists.items() if entries != getattr(terms, name)}
    if (terms.mode == "tender" or terms.self_assessment) and (terms.leasing_factor_percent or terms.leasing_months):
        changed |= {"leasing_factor_percent": None, "leasing_months": None}
    return terms.model_copy(update=changed)


def _printed_edits(edits: Iterable[SizedEdit], printed: PrintedItems) -> Iterator[SizedEdit]:
    for edit in edits:
        if edit.key in printed.priced_keys:
            yield _without_unused_amounts(edit)
        elif edit.key in printed.keys:
            yield _without_price(edit)
        elif edit.removed and edit.key in printed.left_out_keys:
            yield SizedEdit(key=edit.key, removed=True)


def _without_price(edit: SizedEdit) -> SizedEdit:
    """Return the edit of an item that costs nothing, or that its server's price includes."""
    if edit.unit_net == 0 or 100 in (edit.discount_percent, edit.selling_discount_percent):
        return _without_unused_amounts(edit)
    amounts = ("unit_net", "list_net", "confirmed_net", *NO_ITEM_DISCOUNT)
    return edit.model_copy(update={name: None for name in amounts if getattr(edit, name) is not None})


def _without_unused_amounts[Terms: PositionTerms](item: Terms) -> Terms:
    """Leave out the amounts that a typed price has replaced. One of them may be lower."""
    if item.unit_net is None:
        return item
    replaced = ("list_net", "confirmed_net")
    return item.model_copy(update={name: None for name in replaced if getattr(item, name, None) is not None})
