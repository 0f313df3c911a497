"""The technical data chapter of a bid: lists once each figure that an answer to the buyer may cite."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from itertools import groupby

from wizard.documents.blocks import Block, Column, Heading, Row, Table
from wizard.documents.offer.source import Source
from wizard.documents.tender_proofs import proofs
from wizard.model.text import Text

_TITLES: Mapping[str, Text] = {
    "compute": Text("Servers, cores and memory"),
    "storage": Text("Storage"),
    "network": Text("Ports"),
    "failure": Text("Failures and maintenance"),
    "backup": Text("Backup"),
    "running": Text("Power, space and contract terms"),
}


def proof_anchor(chapter: str) -> str:
    """Return the anchor of a section of the technical data."""
    return f"data-{chapter}"


def proof_chapter(source: Source) -> Iterable[Block]:
    """Yield the technical data chapter, which only a bid has."""
    if not (source.bid and source.offer.matches_design):
        return
    say = source.voice.say
    yield Heading(1, say(Text("Technical specifications")), "data")
    for chapter, group in groupby(proofs(source.offer), lambda proof: proof.chapter):
        yield Heading(2, say(_TITLES[chapter]), proof_anchor(chapter))
        columns = (Column(say(Text("Offered solution")), weight=3), Column(say(Text("Value"))))
        rows = tuple(Row((say(proof.label), say(proof.value))) for proof in group)
        yield Table(columns, rows, keep=True)
