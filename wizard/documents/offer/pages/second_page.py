"""The second page of an offer: failures, conditions, business case, prerequisites, additions and next step."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.blocks import Block, PageBreak
from wizard.documents.offer.commercial.extras import choice_blocks, list_choices
from wizard.documents.offer.commercial.order_form import order_blocks
from wizard.documents.offer.commercial.scope import scope_lists
from wizard.documents.offer.comparisons.business_case import case_blocks
from wizard.documents.offer.crowding import Crowding
from wizard.documents.offer.source import DocumentSource
from wizard.documents.offer.summary.conditions import condition_blocks
from wizard.documents.offer.technical.failure_table import failure_table_blocks
from wizard.documents.offer.technical.prerequisites import (
    prerequisite_blocks,
)


def second_page_blocks(source: DocumentSource, crowding: Crowding, *, has_terms: bool) -> Iterator[Block]:
    """Yield the page; ``has_terms`` is true if the partner's terms close the document."""
    choices = list_choices(source)
    yield PageBreak(soft=True)
    if Crowding.LISTS_ON_NEXT_PAGE in crowding and not source.offer.check_only:
        yield scope_lists(source)
    yield from failure_table_blocks(source)
    yield from condition_blocks(source)
    yield from case_blocks(source)
    yield from prerequisite_blocks(source)
    yield from choice_blocks(source, choices)
    yield from order_blocks(source, choices, has_terms=has_terms)
    yield PageBreak(soft=True)
