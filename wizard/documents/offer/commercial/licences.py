"""The Microsoft licences that an offer states beside its price."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.documents.blocks import Block, Column, Row, Table
from wizard.documents.offer.source import DocumentSource
from wizard.model.results.bill import BillLine
from wizard.model.results.design import Design
from wizard.model.results.licence_notes import separate_licence_items, term_net
from wizard.model.values.text import Text

LICENCES_TITLE = Text("Microsoft licences: estimated, not included")


def itemised_licences(source: DocumentSource) -> tuple[BillLine, ...]:
    """Return the licences to list. A bid states no amount beside its price."""
    return () if source.is_bid else separate_licence_items(source.offer.design)


def licence_total_label(design: Design) -> Text:
    """Return the label of the licences' total."""
    return Text("Licences over {years:year|years}", years=design.price.years)


def licence_table(source: DocumentSource) -> Iterator[Block]:
    """Yield each product's packs with their one-off or yearly amount."""
    lines = itemised_licences(source)
    if not lines:
        return
    design = source.offer.design
    render = source.formatter.render
    rows = []
    for line in lines:
        amounts = (line.net, "") if line.per == "once" else ("", line.net)
        rows.append(
            Row((render(line.text), line.quantity, *amounts, term_net(line, design)), note=render(line.because))
        )
    rows.append(Row((render(licence_total_label(design)), "", "", "", design.licences_to_buy_net), "subtotal"))
    columns = (
        Column(render(LICENCES_TITLE), weight=3),
        Column(render(Text("Quantity")), "number"),
        Column(render(Text("One-off")), "money"),
        Column(render(Text("Per year")), "money"),
        Column(render(Text("Total")), "money"),
    )
    yield Table(columns, tuple(rows))
