"""The partner's saved defaults for document edition, chapters and column layout."""

from __future__ import annotations

from wizard.documents.offer.editions import CHAPTERS, OFFERS, READERS, USUAL_CHAPTERS, Edition
from wizard.flow.ordering import Order
from wizard.model.commercial import OfferMode
from wizard.persistence.settings import Settings, change_settings, read_settings


def chosen(order: Order, mode: OfferMode) -> tuple[Edition, frozenset[str]]:
    """Return the edition and chapters: as requested, else as saved, else short. Bids default to complete."""
    settings = read_settings()
    usual: Edition = next((one for one in OFFERS if one == settings.document), "short")
    edition = order.edition or ("complete" if mode == "tender" else usual)
    if order.chapters is not None:
        return edition, order.chapters
    if edition in READERS and edition in settings.chapters:
        return edition, frozenset(settings.chapters[edition]).intersection(CHAPTERS)
    return edition, USUAL_CHAPTERS[edition]


def chosen_columns(order: Order) -> str:
    """Return the name or file of the column layout for the partner's ERP; empty if none is wanted."""
    return read_settings().columns if order.columns is None else order.columns


def remember_columns(columns: str) -> None:
    """Save a column layout for future offers; raises like :func:`save_edition`."""
    change_settings(lambda settings: settings.model_copy(update={"columns": columns}))


def remember(edition: Edition, chapters: frozenset[str]) -> None:
    """Save an edition and its chapters for future offers; an annex or self-assessment is never saved.

    Raises
    ------
    SaveFault
        If the settings cannot be written.
    """

    def changed(settings: Settings) -> Settings:
        own = {name: kept for name, kept in settings.chapters.items() if name != edition}
        if edition in READERS and chapters != USUAL_CHAPTERS[edition]:
            own[edition] = tuple(sorted(chapters))
        return settings.model_copy(update={"document": edition, "chapters": own})

    if edition in OFFERS:
        change_settings(changed)
