"""The changes as a revision that was sent with release 0.10.0 or earlier has stored them."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal

from wizard.documents.blocks import Block, Column, Paragraph, Row, Table
from wizard.documents.offer.source import DocumentSource
from wizard.model.labels.names import join_texts
from wizard.model.sales.offer import Offer, OfferChange
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text

_MAX_ANSWERS = 3


def stored_summary_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield the changed answers and the amounts, for page 1."""
    offer = source.offer
    difference = sum((change.net for change in offer.changes), ZERO)
    amount = source.formatter.money(abs(difference))
    sentences = [*_describe_answers(offer), _describe_difference(offer, difference, amount)]
    yield Paragraph(" ".join(map(source.format_sentence, sentences)), "lead", amount if difference else "")
    if offer.change_summary and not offer.packaged:
        yield _changes_table(source, offer.change_summary, is_summary=True)


def _describe_answers(offer: Offer) -> Iterator[Text]:
    answers = list(offer.changed_answers[:_MAX_ANSWERS])
    if further := len(offer.changed_answers) - len(answers):
        answers.append(Text("{n:further change|further changes}", n=further))
    if answers:
        yield Text("New in this revision: {changes}.", changes=join_texts(answers, "; "))


def _describe_difference(offer: Offer, difference: Decimal, amount: str) -> Text:
    sent_net = offer.total_net - difference
    if not difference:
        return Text("The net total is the same as in revision {label}.", label=offer.changes_since)
    text = Text("The net total rises by {amount}") if difference > 0 else Text("The net total falls by {amount}")
    change = text.filled(amount=amount)
    percent = round(100 * abs(difference) / sent_net, 1) if sent_net > 0 else 0
    if not percent:
        return Text("{design}.", design=change)
    return Text("{change}, or {percent:number} %.", change=change, percent=percent)


def stored_detail_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield the changed answers, and the differences between the two bills."""
    offer = source.offer
    render = source.formatter.render
    if offer.changed_answers:
        answers = "; ".join(map(source.format_sentence, offer.changed_answers))
        yield Paragraph(render(Text("Requirements and terms: {changes}.", changes=answers)))
    if offer.changes:
        yield _changes_table(source, offer.changes)
    else:
        yield Paragraph(render(Text("Quantities and prices are unchanged.")))


def _changes_table(source: DocumentSource, changes: Sequence[OfferChange], *, is_summary: bool = False) -> Table:
    offer = source.offer
    render = source.formatter.render
    money = source.formatter.language.money
    total = Text("Total for revision {label}")
    sent_net = offer.total_net - sum((change.net for change in offer.changes), ZERO)
    rows = [Row((render(total.filled(label=offer.changes_since)), "", money(sent_net)), "subtotal")]
    for change in changes:
        subject = source.format_sentence(Text("{text:title}", text=change.cause))
        amount = money(change.net, signed=True) if change.net else ""
        effect = Text("{text:title}", text=change.effect) if is_summary else change.effect
        rows.append(Row((subject, source.format_sentence(effect), amount)))
    rows.append(Row((render(total.filled(label=offer.revision)), "", money(offer.total_net)), "total"))
    if is_summary:
        columns = (
            Column(render(Text("What changed")), weight=105, strong=True),
            Column("", weight=330),
            Column(render(Text("Net, {currency}", currency=offer.currency)), "money", weight=65),
        )
        return Table(columns, tuple(rows), heading_column=0, plain=True, dense=True)
    columns = (
        Column(render(Text("Description")), weight=2),
        Column(render(Text("What changed"))),
        Column(render(Text("Full-term price, net")), "money"),
    )
    return Table(columns, tuple(rows))
