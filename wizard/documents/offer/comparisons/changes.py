"""The changes since the previous revision: every fact and the amounts on page 1, and each item in a later chapter."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from decimal import Decimal

from wizard.documents.blocks import Block, Cell, Column, Heading, Paragraph, Row, Table
from wizard.documents.offer.comparisons.stored_changes import stored_detail_blocks, stored_summary_blocks
from wizard.documents.offer.source import DocumentSource
from wizard.model.sales.revision_changes import ChangedRow, RevisionChanges
from wizard.model.values.text import Text


def revision_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield a revision's reason, the difference of the totals, and what has changed."""
    offer = source.offer
    changes = offer.revision_changes
    if offer.revision_reason and source.has_sellers_language:
        yield Paragraph(" ".join(offer.revision_reason.split()), "lead")
    if not offer.changes_since:
        return
    if changes is None:
        yield from stored_summary_blocks(source)
    else:
        yield from _summary_blocks(source, changes)


def _summary_blocks(source: DocumentSource, changes: RevisionChanges) -> Iterator[Block]:
    yield _difference_paragraph(source, changes)
    if changes.summary:
        rows = [*(_row(source, row) for row in changes.summary), _total_row(source, changes)]
        yield _table(source, rows, Text("What has changed"))
    if changes.further_losses:
        yield Paragraph(" ".join(map(source.format_sentence, changes.further_losses)))
    if not changes.is_summary_complete:
        pointer = Text("The chapter “{title}” has the details.", title=changes_title(source))
        yield Paragraph(source.formatter.render(pointer), "small")


def _difference_paragraph(source: DocumentSource, changes: RevisionChanges) -> Paragraph:
    offer = source.offer
    render = source.formatter.render
    difference = offer.total_net - changes.sent_net
    amount = source.formatter.money(abs(difference))
    if changes.sent_currency != offer.currency:
        text = Text("Revision {label} was priced in {currency}, so the amounts are not compared.")
        return Paragraph(render(text.filled(label=offer.changes_since, currency=changes.sent_currency)), "lead")
    if not difference:
        same = Text("The net total is the same as in revision {label}.", label=offer.changes_since)
        return Paragraph(render(same), "lead")
    text = Text("Compared with revision {label}, the net total rises by {amount}")
    if difference < 0:
        text = Text("Compared with revision {label}, the net total falls by {amount}")
    change = text.filled(label=offer.changes_since, amount=amount)
    percent = round(100 * abs(difference) / changes.sent_net, 1) if changes.sent_net > 0 else 0
    if not percent:
        return Paragraph(render(Text("{text}.", text=change)), "lead", amount)
    return Paragraph(render(Text("{change}, or {percent:number} %.", change=change, percent=percent)), "lead", amount)


def changes_title(source: DocumentSource) -> Text:
    """Return the title of the chapter, and of the workbook's sheet."""
    return Text("Changes since revision {label}", label=source.offer.changes_since)


def changes_chapter(source: DocumentSource) -> Iterator[Block]:
    """Yield the details of the changes, unless page 1 has them all."""
    changes = source.offer.revision_changes
    is_on_page_one = changes is not None and changes.is_summary_complete and source.has_decision_pages
    if source.offer.changes_since and not is_on_page_one:
        yield Heading(1, source.formatter.render(changes_title(source)), "changes")
        yield from change_detail_blocks(source)


def change_detail_blocks(source: DocumentSource, *, as_numbers: bool = False) -> Iterator[Block]:
    """Yield the changed facts, items, scope and terms.

    ``as_numbers`` leaves the amounts unformatted, so that a workbook can add them up.
    """
    offer = source.offer
    changes = offer.revision_changes
    render = source.formatter.render
    if changes is None:
        yield from stored_detail_blocks(source)
        return
    sentences = [
        Text("This revision replaces revision {label} of {day}.", label=offer.changes_since, day=changes.sent_on)
    ]
    if offer.per_year_net:
        sentences.append(Text("The amounts cover the whole term."))
    yield Paragraph(" ".join(map(render, sentences)))
    titles = {
        "fact": Text("What the solution does"),
        "item": Text("What you buy"),
        "scope": Text("What the price covers"),
        "term": Text("Terms"),
    }
    for kind, title in titles.items():
        rows = list(
            _sectioned_rows(source, (row for row in changes.details if row.kind == kind), as_numbers=as_numbers)
        )
        if kind == "item":
            rows.append(_total_row(source, changes, as_numbers=as_numbers))
        if rows:
            yield Heading(2, render(title), f"changes-{kind}", is_numbered=False)
            yield _table(source, rows, None, has_amounts=kind == "item")
        if kind == "fact" and changes.further_losses:
            yield Paragraph(" ".join(map(source.format_sentence, changes.further_losses)))


def _sectioned_rows(source: DocumentSource, changed: Iterable[ChangedRow], *, as_numbers: bool) -> Iterator[Row]:
    current = ""
    for row in changed:
        section = source.format_sentence(row.section or row.label) if row.kind == "item" else ""
        if section != current:
            yield Row((section, "", "", ""), "subgroup")
            current = section
        yield _row(source, row, as_numbers=as_numbers)


def _row(source: DocumentSource, row: ChangedRow, *, as_numbers: bool = False) -> Row:
    words = map(source.format_sentence, (row.label, row.before, row.after))
    amount = _amount(source, row.net, as_numbers=as_numbers) if row.net else ""
    return Row((*words, amount), emphasis=tuple(map(source.format_sentence, row.news)))


def _amount(source: DocumentSource, net: Decimal, *, as_numbers: bool) -> Cell:
    return net if as_numbers else source.formatter.language.money(net, signed=bool(net))


def _total_row(source: DocumentSource, changes: RevisionChanges, *, as_numbers: bool = False) -> Row:
    offer = source.offer
    money = source.formatter.language.money
    before = money(changes.sent_net)
    after = money(offer.total_net)
    difference = _amount(source, offer.total_net - changes.sent_net, as_numbers=as_numbers)
    if changes.sent_currency != offer.currency:
        before = f"{before} {changes.sent_currency}"
        after = f"{after} {offer.currency}"
        difference = ""
    return Row((source.formatter.render(Text("Net total")), before, after, difference), "total")


def _table(source: DocumentSource, rows: Sequence[Row], title: Text | None, *, has_amounts: bool = True) -> Table:
    offer = source.offer
    render = source.formatter.render
    revision = Text("Revision {label}")
    amounts = render(Text("Change, net {currency}", currency=offer.currency)) if has_amounts else ""
    columns = (
        Column("" if title is None else render(title), weight=100),
        Column(render(revision.filled(label=offer.changes_since)), weight=150, muted=True, gutter=6),
        Column(render(revision.filled(label=offer.revision)), weight=170, is_tinted=True),
        Column(amounts, "money", weight=79),
    )
    return Table(columns, tuple(rows), heading_column=0, plain=True, dense=True)
