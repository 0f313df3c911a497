"""The first chapter of a self-assessment: the result in plain language."""

from __future__ import annotations

from collections.abc import Iterable

from wizard.documents.blocks import Block, Heading, Paragraph
from wizard.documents.offer.everyday import consequences, sentence
from wizard.documents.offer.source import Source
from wizard.model.project import Topology
from wizard.model.text import Text


def everyday_chapter(source: Source) -> Iterable[Block]:
    """Yield the recommendation as worded in the self-assessment window; later chapters are for the partner."""
    offer, say = source.offer, source.voice.say
    yield Heading(1, say(Text("In brief")), "in-short")
    yield Paragraph(say(sentence(Topology(offer.topology))), "lead")
    for words in consequences(offer.design):
        yield Paragraph(say(words))
    partner = Text(
        "The following chapters cover the same ground in technical terms, for the partner who reviews this report."
    )
    yield Paragraph(say(partner), "small")
