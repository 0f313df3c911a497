"""Internal chapter: cost, margin and markup per bill line, and remarks to resolve before sending."""

from __future__ import annotations

from collections.abc import Iterable

from wizard.documents.blocks import (
    UNKNOWN_MARK,
    Block,
    Cell,
    Column,
    Heading,
    KeyFigure,
    KeyFigures,
    NoteBlock,
    Row,
    Table,
)
from wizard.documents.offer.source import DocumentSource
from wizard.documents.wording.formatting import truncate_line
from wizard.model.labels.names import LEVEL_LABELS
from wizard.model.sales.offer import Costing, LineCost
from wizard.model.values.text import Text


def costing_chapters(source: DocumentSource) -> Iterable[Block]:
    """Yield the internal costing chapter; the customer view has none."""
    offer = source.offer
    render = source.formatter.render
    if not source.is_internal or offer.costing is None:
        return
    yield Heading(1, render(Text("Internal: cost and margin")), "costing")
    yield _margin_figures(source, offer.costing)
    for remark in offer.remarks:
        if remark.level == "blocker":
            label = source.formatter.label_for(LEVEL_LABELS, "blocker")
            yield NoteBlock("blocker", label, source.format_sentence(remark.text))
    yield _costing_table(source, offer.costing)
    notes = tuple(Row((source.format_sentence(remark.text),)) for remark in offer.remarks if remark.level == "note")
    if notes:
        yield Heading(2, render(Text("Check before sending")), "remarks")
        yield Table((Column(render(Text("Remark"))),), notes)


def _margin_figures(source: DocumentSource, costing: Costing) -> KeyFigures:
    render = source.formatter.render
    formatter = source.formatter
    margin = UNKNOWN_MARK if costing.margin_percent is None else f"{formatter.number(costing.margin_percent)} %"
    if costing.floor_percent is not None:
        margin = render(Text("{margin}, minimum {floor:number} %", margin=margin, floor=costing.floor_percent))
    unknown = render(Text("Items without a known purchase price: {n}", n=costing.unknown)) if costing.unknown else ""
    return KeyFigures(
        (
            KeyFigure(render(Text("Cost, net")), formatter.money(costing.cost_net), unknown),
            KeyFigure(render(Text("Revenue, net")), formatter.money(costing.net), render(Text("after all discounts"))),
            KeyFigure(render(Text("Margin")), formatter.money(costing.margin_net), margin),
        )
    )


def _costing_table(source: DocumentSource, costing: Costing) -> Table:
    render = source.formatter.render
    rows = tuple(Row(_costing_cells(source, line)) for line in costing.lines)
    columns = (
        Column(render(Text("Item"))),
        Column(render(Text("Description")), weight=1.7),
        Column(render(Text("Quantity")), "number"),
        Column(render(Text("List price")), "money"),
        Column(render(Text("Purchase price")), "money"),
        Column(render(Text("Selling price")), "money"),
        Column(render(Text("Margin")), "money"),
        Column(render(Text("Margin in %")), "number"),
        Column(render(Text("Markup in %")), "number"),
    )
    return Table(columns, rows)


def _costing_cells(source: DocumentSource, line: LineCost) -> tuple[Cell, ...]:
    floor_mark = " ▼" if line.below_floor else ""
    return (
        line.position,
        f"{truncate_line(source.format_sentence(line.text), 100)}{floor_mark}",
        line.quantity,
        line.list_net,
        line.purchase_net,
        line.unit_net,
        line.margin_net,
        line.margin_percent,
        line.markup_percent,
    )
