"""The first chapter of a self-assessment: the result in plain language."""

from __future__ import annotations

from collections.abc import Iterable

from wizard.documents.blocks import Block, Heading, Paragraph
from wizard.documents.offer.plain_language import describe_consequences, describe_design_plainly
from wizard.documents.offer.source import DocumentSource
from wizard.model.text import Text


def plain_summary_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield the recommendation as worded in the self-assessment window; later chapters are for the partner."""
    offer, render = source.offer, source.formatter.render
    yield Heading(1, render(Text("In brief")), "in-short")
    yield Paragraph(render(describe_design_plainly(offer.design)), "lead")
    for statement in describe_consequences(offer.design):
        yield Paragraph(render(statement))
    partner_note = Text(
        "The following chapters cover the same ground in technical terms, for the partner who reviews this report."
    )
    yield Paragraph(render(partner_note), "small")
