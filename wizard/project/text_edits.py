"""Recognise edits that change only free text, such as the title or an address, and therefore no figure."""

from __future__ import annotations

from pydantic import BaseModel

from wizard.model.inputs.project import Project
from wizard.model.inputs.revisions import is_unchanged_since_sent
from wizard.model.parts.warranty import parse_warranty


def is_text_edit(before: Project, after: Project) -> bool:
    """Return whether two projects differ only in the title and the texts of the customer and the offer terms.

    Any edit of a sent revision starts a draft at today's prices, so it can change figures.
    """
    if parse_warranty(before.offer.warranty) != parse_warranty(after.offer.warranty):  # it selects the billed one
        return False
    own_words = {name: getattr(before.offer, name) for name in ("contact", "introduction", "revision_reason")}
    offer = _with_texts_of(before.offer, after.offer).model_copy(update=own_words)
    texts = {"title": before.title, "customer": _with_texts_of(before.customer, after.customer), "offer": offer}
    return after.model_copy(update=texts) == before and not any(map(is_unchanged_since_sent, (before, after)))


def _with_texts_of[Model: BaseModel](source: Model, target: Model) -> Model:
    names = (name for name, field in type(target).model_fields.items() if field.annotation is str)
    return target.model_copy(update={name: getattr(source, name) for name in names})
