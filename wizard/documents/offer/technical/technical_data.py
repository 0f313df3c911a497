"""The technical data chapter of a bid: lists once each figure that an answer to the buyer may cite."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from itertools import groupby

from wizard.documents.blocks import Block, Column, Heading, Row, Table
from wizard.documents.offer.source import DocumentSource
from wizard.documents.proofs.collect import collect_proofs
from wizard.model.values.text import Text

_SECTION_TITLES: Mapping[str, Text] = {
    "compute": Text("Servers, cores and memory"),
    "storage": Text("Storage"),
    "network": Text("Ports"),
    "software": Text("Virtualisation software"),
    "failure": Text("Failures and maintenance"),
    "backup": Text("Backup"),
    "running": Text("Power, space and contract terms"),
}


def technical_data_anchor(chapter: str) -> str:
    """Return the anchor of a section of the technical data."""
    return f"data-{chapter}"


def technical_data_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield the technical data chapter, which only a bid has."""
    if not source.is_bid:
        return
    proofs = collect_proofs(source.offer)
    if not proofs:
        return
    render = source.formatter.render
    yield Heading(1, render(Text("Technical specifications")), "data")
    for chapter, group in groupby(proofs, lambda proof: proof.chapter):
        yield Heading(2, render(_SECTION_TITLES[chapter]), technical_data_anchor(chapter))
        columns = (Column(render(Text("Offered solution")), weight=3), Column(render(Text("Value"))))
        lines = dict.fromkeys((render(proof.label), render(proof.value)) for proof in group)
        rows = tuple(Row(line) for line in lines)
        yield Table(columns, rows, keep_together=True)
