"""The report of a price list import, as lines for a terminal and as rows for the window."""

from __future__ import annotations

import shlex
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from decimal import Decimal
from typing import Literal

from wizard.model.imported.price_list import PriceReport, PriceRow, ProblemKind, RowProblem, TakenFor, TakenPrice
from wizard.model.labels.names import abbreviate_names, join_texts
from wizard.model.values.text import Language, Text
from wizard.prices.parts.articles import row_key
from wizard.prices.parts.field_labels import describe_assumed
from wizard.prices.reading.part_descriptions import describe_part
from wizard.prices.terms_in_use import term_lines

_MAX_PRINTED_UNMATCHED = 10
_MAX_PRINTED_PRODUCTS = 500


def price_report_lines(report: PriceReport, language: Language) -> Iterator[str]:
    """Yield the import report as lines for a terminal."""
    yield Text(
        "{file}: {rows:row|rows}, prices of {taken:part|parts} taken ({changed} changed), {untouched:part|parts} not "
        "in the list",
        file=report.file,
        rows=report.rows,
        taken=report.taken,
        changed=report.changed,
        untouched=report.untouched,
    ).render(language)
    if (left_out := describe_left_out_sheets(report)) is not None:
        yield left_out.render(language)
    supplier = Text("Supplier: {name} (new)") if report.is_new_supplier else Text("Supplier: {name}")
    yield supplier.filled(name=report.supplier).render(language)
    notes = (*report.column_notes, *report.currency_notes, report.lacks, report.estimates, *report.notes)
    for note in (*term_lines(report.terms), *notes):
        if note is not None:
            yield note.render(language)
    for text in (*_describe_absent(report), *_describe_each_supplier_change(report)):
        yield text.render(language)
    unmatched = [problem for problem in report.problems if problem.kind == "unknown-part"]
    is_counted = len(unmatched) + report.unlisted > _MAX_PRINTED_UNMATCHED
    for problem in report.problems:
        if not (is_counted and problem.kind == "unknown-part"):
            yield _problem_line(problem, report).render(language)
    if len(report.prices) <= _MAX_PRINTED_PRODUCTS:
        for price in report.prices:
            taken_for = report.taken_for[price.row]
            if price.is_new or price.assumed or taken_for.server or price.part != price.id:
                text = Text(
                    "row {row}, {part}: imported as {id}", row=str(price.row), part=price.part[:60], id=price.id
                )
                yield with_assumed(_with_taken_for(text, taken_for), price.assumed).render(language)
    if is_counted:
        descriptions = (describe_part(row.text) for row in report.unmatched)
        parts = sum(1 for described in descriptions if described.kind and not described.unsuitable)
        text = Text("rows that match no part: {n}, of which at least {parts} describe other server parts")
        yield text.filled(n=len(unmatched) + report.unlisted, parts=parts).render(language)
    if report.has_articles:
        yield Text("rows kept for the search with --find: {n}", n=report.kept_rows).render(language)
    yield from _next_step_lines(report, language)


def describe_left_out_sheets(report: PriceReport) -> Text | None:
    """Name the sheets whose tables are not read."""
    if not report.left_out_sheets:
        return None
    text = Text("{n:sheet is|sheets are} left out: {names}.")
    return text.filled(n=len(report.left_out_sheets), names=", ".join(report.left_out_sheets))


def _describe_absent(report: PriceReport) -> Iterator[Text]:
    """Say what becomes of the supplier's parts and stored rows that the list lacks."""
    is_complete = report.mapping is not None and report.mapping.is_complete
    if report.missing is not None:
        text = Text("{missing}. With --complete, they are no longer proposed.")
        if is_complete:
            text = Text("{missing}. They are no longer proposed.")
        yield text.filled(missing=report.missing)
    if report.absent_rows:
        text = Text(
            "{n:earlier row of this supplier stays|earlier rows of this supplier stay}, unless you add --complete."
        )
        if is_complete:
            text = Text("{n:earlier row of this supplier is|earlier rows of this supplier are} removed.")
        yield text.filled(n=report.absent_rows)


def _describe_each_supplier_change(report: PriceReport) -> Iterator[Text]:
    text = Text("row {row}, {part}: {id} now comes from {new} instead of {old}", new=report.supplier)
    for price in report.prices:
        if price.previous_supplier:
            yield text.filled(row=str(price.row), part=price.part[:60], id=price.id, old=price.previous_supplier)


def summarise_supplier_changes(report: PriceReport) -> Iterator[Text]:
    """Yield a sentence for each supplier from which the list takes over parts."""
    parts: dict[str, list[str]] = {}
    for price in report.prices:
        if price.previous_supplier:
            parts.setdefault(price.previous_supplier, []).append(price.part[:60])
    text = Text("{n:part now comes|parts now come} from this supplier instead of {old}: {names}")
    for previous, numbers in parts.items():
        yield text.filled(n=len(numbers), old=previous, names=abbreviate_names(numbers))


def _next_step_lines(report: PriceReport, language: Language) -> Iterator[str]:
    """Yield the options with which the incomplete and the proposed rows can be imported."""
    incomplete = {problem.row for problem in report.problems if problem.kind == "incomplete"}
    questions = [question for question in report.questions if question.row.number in incomplete]
    for question in questions[:_MAX_PRINTED_UNMATCHED]:
        arguments = (shlex.quote(f"{row_key(question.row)}.{name}=") for name in question.fields)
        flags = " ".join(f"--data {argument}…" for argument in arguments)
        yield Text("row {row} needs: {flags}", row=str(question.row.number), flags=flags).render(language)
    best = [proposal for proposal in report.proposals if proposal.is_best]
    if best:
        yield Text("--accept imports {n:proposal|proposals}", n=len(best)).render(language)


def with_assumed(text: Text, fields: Iterable[str]) -> Text:
    """Return a text with the fields that a product has from its class, if any."""
    assumed = describe_assumed(fields)
    return text if assumed is None else join_texts((text, assumed), "; ")


def describe_row_remark(row: PriceRow) -> Text | None:
    """Return why a row's price may not be that of a single piece, or else the supplier's remark on it."""
    if (row.order_quantity or 1) > 1:
        return Text("the price applies only from {n:piece|pieces}", n=row.order_quantity)
    if row.quantity_remark:
        return Text("“{remark}”: this may be a volume price", remark=row.quantity_remark)
    if row.remark and not (row.used_mark or row.pack_remark):
        return Text("the supplier remarks: “{remark}”", remark=row.remark)
    return None


def with_row_remark(text: Text, row: PriceRow) -> Text:
    """Return the reason for a proposal. A limit comes first, because a narrow column cuts off the rest."""
    limit = describe_row_remark(row)
    return text if limit is None else join_texts((limit, text), "; ")


def _with_taken_for(text: Text, taken_for: TakenFor) -> Text:
    return join_texts((text, Text("taken for “{part}”", part=taken_for.text)), "; ")


def _problem_line(problem: RowProblem, report: PriceReport) -> Text:
    message = Text("row {row}, {part}: {text}", row=str(problem.row), part=problem.part[:60], text=problem.text)
    if problem.kind == "corrected":
        return message
    if not problem.taken and problem.row in report.taken_for:
        message = _with_taken_for(message, report.taken_for[problem.row])
    if problem.kind == "unknown-part" and report.has_articles:
        return Text("{words} (kept for the search)", words=message)
    return (Text("{words} (imported)") if problem.taken else Text("{words} (not imported)")).filled(words=message)


PriceRowKind = Literal["taken"] | ProblemKind


@dataclass(frozen=True, slots=True)
class PriceReportRow:
    """One price list row as displayed in the import report: its part, its outcome and the reason."""

    row: int
    part: str
    kind: PriceRowKind
    text: Text
    id: str = ""
    before: Decimal | None = None
    after: Decimal | None = None


def price_report_rows(report: PriceReport) -> tuple[PriceReportRow, ...]:
    """Return the outcome of every row in list order; an imported row with a remark appears only once."""
    remarks: dict[int, RowProblem] = {}
    for problem in report.problems:
        if problem.taken:
            remarks[problem.row] = _after_remark(remarks.get(problem.row), problem)
    rows = [
        PriceReportRow(
            price.row,
            price.part,
            remarks[price.row].kind if price.row in remarks else "taken",
            _describe_taken_price(price, remarks.get(price.row)),
            price.id,
            price.before,
            price.after,
        )
        for price in report.prices
    ]
    rows += [
        PriceReportRow(problem.row, problem.part, problem.kind, _after_remark(remarks.get(problem.row), problem).text)
        for problem in report.problems
        if not problem.taken
    ]
    return tuple(sorted(rows, key=lambda row: row.row))


def _after_remark(earlier: RowProblem | None, problem: RowProblem) -> RowProblem:
    """Return a problem that also has the text of an earlier one in its row."""
    return problem if earlier is None else replace(earlier, text=join_texts((earlier.text, problem.text), "; "))


def _describe_taken_price(price: TakenPrice, remark: RowProblem | None) -> Text:
    text = _describe_price_change(price) if remark is None else remark.text
    if not price.previous_supplier:
        return text
    return join_texts((text, Text("previously from {supplier}", supplier=price.previous_supplier)), "; ")


def _describe_price_change(price: TakenPrice) -> Text:
    if price.is_new:
        return with_assumed(Text("a part of its own"), price.assumed)
    if price.currencies is not None:
        text = Text("now {after:money} {new}, before {before:money} {old}")
        old, new = price.currencies
        return with_assumed(text.filled(after=price.after, new=new, before=price.before, old=old), price.assumed)
    if price.before == price.after:
        return with_assumed(Text("imported, unchanged"), price.assumed)
    text = Text("now {after:money}, before {before:money}", after=price.after, before=price.before)
    return with_assumed(text, price.assumed)
