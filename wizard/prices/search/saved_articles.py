"""Save an offer's custom items in the catalogue, and update their prices from later lists."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence
from decimal import Decimal
from fractions import Fraction
from typing import Any, Final

from wizard.model.imported.price_list import PriceRow
from wizard.model.inputs.offer_terms import NO_ITEM_DISCOUNT, OwnPosition
from wizard.model.inputs.seller_text import SellerText
from wizard.model.parts.catalogue import Catalogue, SavedArticle
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.sales.offer import Offer
from wizard.model.sales.selling_price import markup_ratio
from wizard.model.values.exchange import MAGNITUDES
from wizard.model.values.money import to_cents
from wizard.offer.items.position_edits import validate_terms
from wizard.prices.parts.articles import normalise_name
from wizard.prices.search.stored_lists import StoredList, stored_list

AMOUNT_FIELDS: Final = ("purchase_net", "list_net", "unit_net")
_FIELDS_OF_THE_DEAL: Final = frozenset(("id", "quantity", *NO_ITEM_DISCOUNT, "after", "base", "accessory"))
"""The last three refer to other items of the same offer."""


def with_amounts_converted(fields: Mapping[str, Any], factor: Fraction) -> dict[str, Any]:
    """Return an item's fields with its amounts multiplied by an exchange rate."""
    amounts = {name: fields[name] for name in AMOUNT_FIELDS if fields.get(name) is not None}
    return {**fields, **{name: to_cents(Fraction(amount) * factor) for name, amount in amounts.items()}}


def reusable_fields(item: OwnPosition) -> dict[str, Any]:
    """Return the fields that an item or article passes on to another offer."""
    fields = {}
    for name, field in OwnPosition.model_fields.items():
        value = getattr(item, name)
        if isinstance(value, SellerText):  # It records the facts of this customer's deal.
            value = value.model_copy(update={"written_for": {}})
        if name not in _FIELDS_OF_THE_DEAL and value != field.default:
            fields[name] = value
    if item.kind == "alternative":  # The item that it replaces stays behind.
        del fields["kind"]
    return fields


def unsaved_articles(offer: Offer, catalogue: Catalogue) -> list[SavedArticle]:
    """Return an internal offer's custom items that the catalogue lacks or has with other values.

    An article is known by its part number, or else by its description. Its first item counts.
    """
    rate = offer.exchange.rate if offer.exchange else Decimal(1)
    articles: dict[str, SavedArticle] = {}
    for item in filter(_can_be_saved, offer.project.offer.positions):
        name = normalise_name(item.number) or normalise_name(item.text)
        article_id = f"article-{hashlib.sha256(name.encode()).hexdigest()[:16]}"
        fields = with_amounts_converted(reusable_fields(item), 1 / Fraction(rate))
        articles.setdefault(
            article_id, SavedArticle.model_construct(id=article_id, currency=catalogue.currency, **fields)
        )
    saved = {article.id: dict(article) for article in catalogue.articles if article.id in articles}
    return [article for article in articles.values() if dict(article) != saved.get(article.id)]


def _can_be_saved(item: OwnPosition) -> bool:
    is_proposed = item.proposed is not None or item.id.startswith("service.")
    has_price = any(getattr(item, name) for name in AMOUNT_FIELDS)
    return has_price and item.kind not in ("text", "subtotal") and not (is_proposed or item.is_generated)


def with_articles(catalogue: Catalogue, articles: Sequence[SavedArticle]) -> Catalogue:
    """Return a catalogue with some articles added, or in place of their earlier versions.

    Raises
    ------
    InputFault
        If an amount is too large in the catalogue's currency.
    """
    if not articles:
        return catalogue
    added = {article.id: _validated(dict(article)) for article in articles}
    others = (article for article in catalogue.articles if article.id not in added)
    return catalogue.replaced({}, articles=[*added.values(), *others])


def without_article(catalogue: Catalogue, article_id: str) -> Catalogue:
    """Return a catalogue without a saved article. Offers keep their copies of it."""
    others = [article for article in catalogue.articles if article.id != article_id]
    return catalogue.model_copy(update={"articles": others})


def _validated(fields: Mapping[str, Any]) -> SavedArticle:
    article: SavedArticle = validate_terms(SavedArticle, fields, "articles")
    return article


def updated_articles(articles: Sequence[SavedArticle], mapping: PriceMapping) -> list[SavedArticle]:
    """Return the articles with the prices of the list that is stored with a mapping, as far as it has their numbers."""
    # The number of a used product ends in its mark, as in “PM893 (Refurbished)”, but its cell does not.
    numbers = {_number_of(article).partition(" (")[0] for article in articles} - {""}
    listed = stored_list(mapping) if numbers else None
    if listed is None:
        return list(articles)
    rows_by_number: dict[str, list[PriceRow]] = {}
    for row in listed.parse(listed.positions_numbered(numbers)):
        for number in {row.part, row.supplier_number, row.ean} - {""}:
            rows_by_number.setdefault(number.casefold(), []).append(row)
    updated = []
    for article in articles:
        rows = (row for row in rows_by_number.get(_number_of(article), ()) if _can_update(article, row, listed))
        first = next(rows, None)
        updated.append(article if first is None else _with_price_of(article, first, listed))
    return updated


def _number_of(article: SavedArticle) -> str:
    """Return the manufacturer's number, or else the supplier's, with which the source of a row's price ends."""
    return (article.number or article.price_source.partition(", ")[2]).strip().casefold()


def _can_update(article: SavedArticle, row: PriceRow, listed: StoredList) -> bool:
    if row.problem is not None or not row.has_price or row.currency not in (*MAGNITUDES, article.currency):
        return False
    fields = listed.item_fields(row)
    # Another supplier may use the same number for something else.
    is_same_product = bool(article.number.strip()) or fields["text"] == article.text
    is_for_same_quantity = fields["supplier_remark"] in ("", article.supplier_remark) and (row.order_quantity or 1) == 1
    # The seller's own price would otherwise be read in the list's currency.
    keeps_own_price = article.unit_net is not None and not row.selling_net
    has_usable_currency = row.currency == article.currency or not keeps_own_price
    return is_same_product and is_for_same_quantity and has_usable_currency


def _with_price_of(article: SavedArticle, row: PriceRow, listed: StoredList) -> SavedArticle:
    """Return an article at a row's cost. The seller's own price, markup or margin yields only to a selling price."""
    fields = dict(article) | listed.cost_fields(row) | {"currency": row.currency, "list_net": None}
    if row.purchase_net is None and row.currency == article.currency:
        fields["purchase_net"] = article.purchase_net
    has_own_markup = markup_ratio(article) is not None and fields["purchase_net"] is not None
    if row.selling_net or not (article.unit_net is not None or has_own_markup):
        fields |= {"markup_percent": None, "margin_percent": None} | listed.selling_fields(row)
    return _validated(fields)
