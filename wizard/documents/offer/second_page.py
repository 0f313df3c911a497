"""The second page of an offer: failures, scope, extras, prerequisites, schedule and order. It may flow on."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.blocks import Block, Heading, Paragraph
from wizard.documents.offer.datacenter_manager import datacenter_manager_section
from wizard.documents.offer.extras import choice_blocks, list_choices
from wizard.documents.offer.order_form import order_blocks, schedule_blocks
from wizard.documents.offer.prerequisites import (
    PREREQUISITES_TITLE,
    general_prerequisites,
    list_prerequisites,
    prerequisite_tables,
)
from wizard.documents.offer.source import DocumentSource
from wizard.model.values.text import Text

_FURTHER_TITLE = Text("Further prerequisites")


def second_page_blocks(source: DocumentSource, *, has_terms: bool) -> Iterator[Block]:
    """Yield the page below the failures; ``has_terms`` is true if the partner's terms close the document."""
    choices = list_choices(source)
    render = source.formatter.render
    yield from choice_blocks(source, choices)
    general = tuple(general_prerequisites(source))
    prerequisites = [*prerequisite_tables(source, list_prerequisites(source), plain=True)]
    if source.is_self_assessment:  # It has no later chapter for them.
        prerequisites += general
    elif general:
        prerequisites.append(Paragraph(render(Text("See also “{title}”.", title=_FURTHER_TITLE)), "small"))
    if prerequisites:
        yield Heading(2, render(PREREQUISITES_TITLE), "provided", front_matter=True)
        yield from prerequisites
    yield from schedule_blocks(source)
    yield from order_blocks(source, choices, has_terms=has_terms)


def further_prerequisites_chapter(source: DocumentSource) -> Iterator[Block]:
    """Yield the prerequisites that belong to no location."""
    blocks = (*general_prerequisites(source), *datacenter_manager_section(source))
    if blocks:
        yield Heading(1, source.formatter.render(_FURTHER_TITLE), "scope")
        yield from blocks
