"""Keep what was typed in an offer in the catalogue, for later offers."""

from __future__ import annotations

from collections.abc import Iterator
from datetime import date
from decimal import Decimal
from typing import Any, Final

from wizard.model.inputs.offer_terms import SizedEdit
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import Catalogue, KeptServerPrice, Part, Subscription
from wizard.model.results.conversion import in_one_currency
from wizard.model.sales.offer import Offer
from wizard.model.sales.priced_servers import find_builds, price_servers, server_selling_price
from wizard.model.sales.selling_price import markup_ratio
from wizard.model.values.money import to_cents
from wizard.model.values.text import Language
from wizard.offer.editing.grid import GridRow, all_rows, grid_rows
from wizard.offer.items.position_edits import change_terms, position_terms
from wizard.prices.catalogue.part_edits import as_custom_catalogue, set_part_field
from wizard.prices.catalogue.saved_articles import unsaved_articles, with_articles

_PRICE_FIELDS: Final = ("net", "purchase_net", "list_net", "valid_until")


def typed_fields(offer: Offer, catalogue: Catalogue) -> dict[str, dict[str, Any]]:
    """Return what an internal offer states differently from the catalogue, by part. A part's first item counts."""
    typed: dict[str, dict[str, Any]] = {}
    for row in all_rows(grid_rows(offer)):
        line = row.line
        if row.block is None and line.priced and line.kind != "lump-sum" and line.part in catalogue.parts:
            terms = position_terms(offer.project, line)
            assert isinstance(terms, SizedEdit)
            part = catalogue.parts[line.part]
            if fields := dict(_stated_fields(row, terms, part, offer)):
                typed.setdefault(part.id, fields)
    return {id: fields for id, fields in typed.items() if _differs(catalogue.parts[id], fields, catalogue)}


def _stated_fields(row: GridRow, terms: SizedEdit, part: Part, offer: Offer) -> Iterator[tuple[str, Any]]:
    rate = offer.exchange.rate if offer.exchange else Decimal(1)
    # A cost alone would turn the example's selling price into the vendor's.
    has_own_price = terms.has_price and not (terms.divided or row.line.is_whole_server or row.is_example)
    if row.price and row.price > 0 and has_own_price:
        yield "net", to_cents(row.price / rate)
        if terms.purchase_net is not None and terms.purchase_net >= 0:
            yield "purchase_net", to_cents(terms.purchase_net / rate)
            if row.line.group == "subscriptions" and part.price.list_net is None:
                yield "list_net", to_cents(row.price / rate)  # so that the next offer's margin does not raise it
        if terms.valid_until is not None:  # It follows the amounts, each of which starts a new period.
            yield "valid_until", terms.valid_until
    if terms.number.strip():
        yield "number", terms.number.strip()
        if terms.text and terms.text.strip():
            yield "sold_as", terms.text.strip()
    # What the price of a whole server covers is not covered by the price of its chassis in another build.
    if not row.line.is_whole_server:
        yield from _confirmed_scope(terms, part, offer)


def _confirmed_scope(terms: SizedEdit, part: Part, offer: Offer) -> Iterator[tuple[str, Any]]:
    warranty = offer.particulars.warranty if terms.confirmed_warranty is None else terms.confirmed_warranty
    if terms.includes_warranty and warranty.strip():
        yield "warranty", warranty.strip()
    if terms.includes:
        yield "includes", tuple(dict.fromkeys((*part.includes, *terms.includes)))


def typed_server_prices(offer: Offer, catalogue: Catalogue) -> list[KeptServerPrice]:
    """Return the confirmed prices of an internal offer's whole servers that the catalogue does not have yet."""
    rate = offer.exchange.rate if offer.exchange else Decimal(1)
    terms = offer.project.offer
    last_days = {line.key: line.price_valid_until for line in offer.lines}
    prices: list[KeptServerPrice] = []
    for server in price_servers(find_builds(offer.sized.bill, terms), terms):
        net = server_selling_price(server.source, terms).listed_net
        if server.origin == "kept" or server.needs_confirmation or not net:
            continue
        cost = server.source.purchase_net if server.cost.is_complete else None
        price = KeptServerPrice(
            contents=server.build.counts,
            unit_net=to_cents(net / rate),
            purchase_net=None if cost is None else to_cents(cost / rate),
            currency=catalogue.currency,
            date=server.price.price_date or offer.date,
            valid_until=last_days.get(server.build.key),
        )
        if price not in (*prices, *catalogue.server_prices):
            prices.append(price)
    return prices


def has_prices_to_keep(offer: Offer, catalogue: Catalogue) -> bool:
    """Return whether :func:`with_typed_fields` would change the catalogue."""
    return bool(
        typed_server_prices(offer, catalogue) or typed_fields(offer, catalogue) or unsaved_articles(offer, catalogue)
    )


def _differs(part: Part, fields: dict[str, Any], catalogue: Catalogue) -> bool:
    is_example = catalogue.indicative or not part.price.is_own
    return ("net" in fields and is_example) or any(
        getattr(part.price if name in _PRICE_FIELDS else part, name) != value for name, value in fields.items()
    )


def with_typed_fields(catalogue: Catalogue, offer: Offer, on: date, language: Language) -> Catalogue:
    """Return the catalogue with the prices, costs, products, accessories and custom items of an internal offer.

    Raises
    ------
    InputFault
        If an amount cannot be a catalogue price.
    """
    before = in_one_currency(catalogue, offer.project.offer)
    for part_id, fields in typed_fields(offer, catalogue).items():
        day = min(on, fields.get("valid_until", on))  # A price that has ended is saved as one.
        for name, value in fields.items():
            catalogue = set_part_field(catalogue, part_id, name, value, day, language)
        part = before.parts[part_id]
        was_example = before.indicative or not part.price.is_own
        if "net" in fields and was_example and not isinstance(part, Subscription):
            catalogue = set_part_field(catalogue, part_id, "example_net", part.price.net, day, language)
    for price in typed_server_prices(offer, catalogue):
        others = [other for other in catalogue.server_prices if other.contents != price.contents]
        catalogue = as_custom_catalogue(catalogue, on, language).replaced({}, server_prices=[*others, price])
    return with_articles(catalogue, unsaved_articles(offer, catalogue))


def with_list_markup(project: Project, catalogue: Catalogue) -> Project:
    """Return a project in which a typed cost gets the markup of the price lists, unless the offer has its own.

    That markup becomes the offer's, so the lists must agree on it and have no selling prices.
    """
    # A list that was imported only for the search says nothing about the markup on hardware.
    lists = [mapping for mapping in catalogue.price_lists if mapping.listed or not mapping.stored_rows]
    markups = {mapping.markup_percent for mapping in lists}
    has_selling_prices = any("selling" in mapping.columns for mapping in lists)
    if markup_ratio(project.offer) is not None or len(markups) != 1 or has_selling_prices:
        return project
    return change_terms(project, markup_percent=markups.pop())
