"""The changes since the previous revision: in brief on page 1, and item by item in the last chapter."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from decimal import Decimal

from wizard.documents.blocks import Block, Column, Heading, Paragraph, Row, Table
from wizard.documents.offer.crowding import Crowding
from wizard.documents.offer.source import DocumentSource
from wizard.model.labels.names import join_texts
from wizard.model.sales.offer import Offer, OfferChange
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text

_MAX_ANSWERS = 3


def revision_blocks(source: DocumentSource, crowding: Crowding) -> Iterator[Block]:
    """Yield a revision's reason and its amounts. The amounts belong to items, so no requirement is given a price."""
    offer = source.offer
    render = source.formatter.render
    if offer.revision_reason and source.has_sellers_language:
        yield Paragraph(" ".join(offer.revision_reason.split()), "lead")
    if not offer.changes_since:
        return
    difference = sum((change.net for change in offer.changes), ZERO)
    amount = source.formatter.money(abs(difference))
    sentences = [*_describe_answers(offer), _describe_difference(offer, difference, amount)]
    yield Paragraph(" ".join(map(source.format_sentence, sentences)), "lead", amount if difference else "")
    if offer.change_summary and not offer.packaged and Crowding.NO_CHANGE_TABLE not in crowding:
        yield _changes_table(source, offer.change_summary, is_summary=True)
    yield Heading(2, render(Text("The solution")), "solution", front_matter=True)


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


def changes_chapter(source: DocumentSource, crowding: Crowding = Crowding.NONE) -> Iterable[Block]:
    """Yield the changed answers, and the differences between the two bills."""
    offer = source.offer
    render = source.formatter.render
    if not offer.changes_since:
        return
    has_table = source.has_decision_pages and not offer.packaged and Crowding.NO_CHANGE_TABLE not in crowding
    if has_table and len(offer.changes) <= len(offer.change_summary) and len(offer.changed_answers) <= _MAX_ANSWERS:
        return  # Page 1 has every row.
    yield Heading(1, render(Text("Changes since revision {label}", label=offer.changes_since)), "changes")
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
