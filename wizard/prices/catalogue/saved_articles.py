"""Save an offer's custom items as articles in the catalogue, and remove them again."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence
from decimal import Decimal
from fractions import Fraction
from typing import Any, Final

from wizard.model.inputs.offer_terms import NO_ITEM_DISCOUNT, OwnPosition
from wizard.model.inputs.seller_text import SellerText
from wizard.model.parts.catalogue import Catalogue, SavedArticle
from wizard.model.sales.offer import Offer
from wizard.model.sales.saved_items import article_of
from wizard.model.values.money import to_cents
from wizard.offer.items.position_edits import validate_terms
from wizard.prices.parts.articles import normalise_name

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
        reusable = OwnPosition.model_construct(id=article_id, **fields)
        articles.setdefault(article_id, article_of(reusable, catalogue.currency))
    saved = {article.id: article for article in catalogue.articles}
    return [article for article in articles.values() if article != saved.get(article.id)]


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
    for article in articles:
        validate_terms(OwnPosition, article.item, "articles")
    added = {article.id for article in articles}
    others = (article for article in catalogue.articles if article.id not in added)
    return catalogue.replaced({}, articles=[*articles, *others])


def without_article(catalogue: Catalogue, article_id: str) -> Catalogue:
    """Return a catalogue without a saved article. Offers keep their copies of it."""
    others = [article for article in catalogue.articles if article.id != article_id]
    return catalogue.model_copy(update={"articles": others})
