"""Convert between a custom item and the article that a catalogue stores of it."""

from __future__ import annotations

from wizard.model.inputs.offer_terms import OwnPosition
from wizard.model.parts.catalogue import SavedArticle


def item_of(article: SavedArticle) -> OwnPosition:
    """Return an article's item. Reading a catalogue checks that each is valid."""
    return OwnPosition.model_validate(article.item)


def article_of(item: OwnPosition, currency: str) -> SavedArticle:
    """Return an item as the catalogue stores it."""
    return SavedArticle(currency=currency, item=item.model_dump(mode="json", exclude_defaults=True))
