"""The chapter on the changes since the previous revision."""

from __future__ import annotations

from collections.abc import Iterable

from wizard.documents.blocks import Block, Column, Heading, Paragraph, Row, Table
from wizard.documents.offer.source import DocumentSource
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text


def changes_chapter(source: DocumentSource) -> Iterable[Block]:
    """Yield the changed answers, and the differences between the two bills."""
    offer = source.offer
    render = source.formatter.render
    if not offer.changes_since:
        return
    yield Heading(1, render(Text("Changes since revision {label}", label=offer.changes_since)), "changes")
    if offer.changed_answers:
        answers = "; ".join(map(source.format_sentence, offer.changed_answers))
        yield Paragraph(render(Text("Requirements and terms: {changes}.", changes=answers)))
    if offer.changes:
        yield _changes_table(source)
    else:
        yield Paragraph(render(Text("Quantities and prices are unchanged.")))


def _changes_table(source: DocumentSource) -> Table:
    offer = source.offer
    render = source.formatter.render
    money = source.formatter.language.money
    total = Text("Total for revision {label}")
    sent_net = offer.total_net - sum((change.net for change in offer.changes), ZERO)
    rows = [Row((render(total.filled(label=offer.changes_since)), "", money(sent_net)), "subtotal")]
    for change in offer.changes:
        subject = source.format_sentence(Text("{text:title}", text=change.cause))
        amount = money(change.net, signed=True) if change.net else ""
        rows.append(Row((subject, source.format_sentence(change.effect), amount)))
    rows.append(Row((render(total.filled(label=offer.revision)), "", money(offer.total_net)), "total"))
    columns = (
        Column(render(Text("Description")), weight=2),
        Column(render(Text("What changed"))),
        Column(render(Text("Full-term price, net")), "money"),
    )
    return Table(columns, tuple(rows))
