"""Find the servers whose price was confirmed or quoted for less warranty than the offer now promises."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from wizard.model.inputs.offer_terms import SizedEdit
from wizard.model.inputs.project import Project
from wizard.model.parts.warranty import parse_warranty, promises_more
from wizard.model.sales.offer import OfferLine
from wizard.offer.items.lines import PricedLine
from wizard.offer.items.position_edits import position_terms


def with_warranties_to_confirm(lines: Sequence[PricedLine], project: Project, promised: str) -> tuple[PricedLine, ...]:
    """Return the lines with those servers marked. No amount changes, so the promise may be the branding's."""
    marked = []
    for priced in lines:
        if priced.line.article.machine and _has_less_warranty(priced.line, project, promised):
            priced = replace(priced, line=replace(priced.line, needs_warranty=True))
        elif priced.line.article.contents:
            priced = replace(priced, line=_with_confirmed_warranty(priced.line, project, promised))
        marked.append(priced)
    return tuple(marked)


def _with_confirmed_warranty(server: OfferLine, project: Project, promised: str) -> OfferLine:
    """Return a quoted server with the promised warranty, if the seller has confirmed more than the supplier gives."""
    edit = position_terms(project, server)
    is_confirmed = isinstance(edit, SizedEdit) and edit.includes_warranty and edit.confirmed_warranty
    if not (is_confirmed and server.article.warranty and promises_more(promised, server.article.warranty)):
        return server
    return replace(server, article=replace(server.article, warranty=promised))


def _has_less_warranty(server: OfferLine, project: Project, promised: str) -> bool:
    if server.support.strip() or not promises_more(promised, server.article.warranty):
        return False
    edit = position_terms(project, server)
    if isinstance(edit, SizedEdit) and edit.includes_warranty:
        # Releases up to 0.6.0 did not record what was confirmed.
        return edit.confirmed_warranty is not None and promises_more(promised, edit.confirmed_warranty)
    quoted_terms = parse_warranty(server.article.warranty)
    promised_terms = parse_warranty(promised)
    if not server.article.contents or quoted_terms is None or promised_terms is None:
        return False
    return quoted_terms.contradicts(promised_terms)
