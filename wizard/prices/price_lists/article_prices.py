"""Update the prices of saved articles from a later list."""

from __future__ import annotations

from collections.abc import Sequence

from wizard.model.imported.price_list import PriceRow
from wizard.model.inputs.offer_terms import OwnPosition
from wizard.model.parts.catalogue import SavedArticle
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.sales.saved_items import article_of, item_of
from wizard.model.sales.selling_price import markup_ratio
from wizard.model.values.exchange import MAGNITUDES
from wizard.offer.items.position_edits import validate_terms
from wizard.prices.price_lists.stored_lists import StoredList, stored_list


def updated_articles(articles: Sequence[SavedArticle], mapping: PriceMapping) -> list[SavedArticle]:
    """Return the articles with the prices of the list that is stored with a mapping, as far as it has their numbers."""
    numbers = [_number_of(item_of(article)) for article in articles]
    # The number of a used product ends in its mark, as in “PM893 (Refurbished)”, but its cell does not.
    written_numbers = {*numbers, *(number.rpartition(" (")[0] for number in numbers)} - {""}
    listed = stored_list(mapping) if written_numbers else None
    if listed is None:
        return list(articles)
    rows_by_number: dict[str, list[PriceRow]] = {}
    for row in listed.parse(listed.positions_numbered(written_numbers)):
        for number in {row.part, row.supplier_number, row.ean} - {""}:
            rows_by_number.setdefault(number.casefold(), []).append(row)
    updated = []
    for article, number in zip(articles, numbers, strict=True):
        rows = (row for row in rows_by_number.get(number, ()) if _can_update(article, row, listed))
        first = next(rows, None)
        updated.append(article if first is None else _with_price_of(article, first, listed))
    return updated


def _number_of(item: OwnPosition) -> str:
    """Return the manufacturer's number, or else the supplier's, with which the source of a row's price ends."""
    return (item.number or item.price_source.partition(", ")[2]).strip().casefold()


def _can_update(article: SavedArticle, row: PriceRow, listed: StoredList) -> bool:
    if row.problem is not None or not row.has_price or row.currency not in (*MAGNITUDES, article.currency):
        return False
    item = item_of(article)
    fields = listed.item_fields(row)
    # Another supplier may use the same number for something else.
    is_same_product = bool(item.number.strip()) or fields["text"] == item.text
    is_for_same_quantity = fields["supplier_remark"] in ("", item.supplier_remark) and (row.order_quantity or 1) == 1
    # The seller's own price would otherwise be read in the list's currency.
    keeps_own_price = item.unit_net is not None and not row.selling_net
    has_usable_currency = row.currency == article.currency or not keeps_own_price
    return is_same_product and is_for_same_quantity and has_usable_currency


def _with_price_of(article: SavedArticle, row: PriceRow, listed: StoredList) -> SavedArticle:
    """Return an article at a row's cost. The seller's own price, markup or margin yields only to a selling price."""
    item = item_of(article)
    fields = dict(item) | listed.cost_fields(row) | {"list_net": None}
    if row.purchase_net is None and row.currency == article.currency:
        fields["purchase_net"] = item.purchase_net
    has_own_markup = markup_ratio(item) is not None and fields["purchase_net"] is not None
    if row.selling_net or not (item.unit_net is not None or has_own_markup):
        fields |= {"markup_percent": None, "margin_percent": None} | listed.selling_fields(row)
    return article_of(validate_terms(OwnPosition, fields, "articles"), row.currency or article.currency)
