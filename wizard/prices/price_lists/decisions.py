"""The result of a price list in brief: how much of it is used, and the rows that need a decision."""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Mapping, Sequence
from typing import Any, Final, Literal, NamedTuple

from wizard.model.imported.price_list import PriceReport
from wizard.model.labels.names import join_texts, short_name, short_part_name
from wizard.model.parts.catalogue import Part
from wizard.model.values.text import Text
from wizard.prices.parts.articles import product_name, row_key
from wizard.prices.parts.field_labels import field_label, value_label
from wizard.prices.price_lists.report import describe_left_out_sheets
from wizard.prices.price_lists.review import ReviewedRow, RowGroup
from wizard.prices.reading.part_descriptions import describe_part

DecisionKind = Literal["data", "assumed", "quote", "tick"]
"""A row lacks data, is a server with assumed bays, is a configured server, or is used only if it is ticked."""
_ORDER: Final[tuple[DecisionKind, ...]] = ("data", "assumed", "quote", "tick")
_MAX_NAME_LENGTH: Final = 70
_QUESTIONS: Final = {
    frozenset({"pcie_slots"}): Text("How many PCIe slots does it have?"),
    frozenset({"grade"}): Text("Which grade is it?"),
    frozenset({"mlag"}): Text("Does it support MLAG?"),
    frozenset({"grade", "mlag"}): Text("Which grade is it, and does it support MLAG?"),
}


class RowDecision(NamedTuple):
    """A row with its question, or with the answer."""

    row: ReviewedRow
    kind: DecisionKind
    name: str
    text: Text
    is_open: bool
    is_used: bool = False


def rows_to_decide(rows: Sequence[ReviewedRow]) -> dict[int, DecisionKind]:
    """Return the kind of decision by row number, with the missing data first."""
    kinds = [(row.row.number, kind) for row in rows if (kind := _kind_of(row)) is not None]
    return dict(sorted(kinds, key=lambda entry: _ORDER.index(entry[1])))


def _kind_of(row: ReviewedRow) -> DecisionKind | None:
    if row.kind == "incomplete":
        return "data"
    if row.needs_confirmation and not row.is_best:
        return "tick" if row.row.has_price else None
    if row.kind == "unknown-part":
        return "quote" if row.doubt and describe_part(row.row.text, row.row.maker).is_configured else None
    return "assumed" if _has_assumed_bays(row) else None


def _has_assumed_bays(row: ReviewedRow) -> bool:
    """The role of a server follows from its bays, so it is assumed with them."""
    server = None if row.taken_for is None else row.taken_for.server
    return server is not None and "bays" in server.assumed


def describe_decision(row: ReviewedRow, kind: DecisionKind, report: PriceReport, *, is_chosen: bool) -> RowDecision:
    """Return how a listed row stands now. It is chosen if it is ticked, or is to be read as a quote."""
    answers = {} if report.mapping is None else report.mapping.part_data.get(row_key(row.row), {})
    matched = row.reason if row.taken_for is None else row.taken_for.text
    if row.kind == "incomplete":
        return RowDecision(row, "data", _name_of(row), _ask_for_data(row, report, answers), is_open=True)
    if row.needs_confirmation and not is_chosen:
        text = row.doubt or Text("You have left it out.")
        return RowDecision(row, "tick", _name_of(row), text, is_open=not row.is_best)
    if kind == "quote" and row.kind == "unknown-part":
        text = (
            Text("It opens as a quote after the import.") if is_chosen else Text("It includes a processor and memory.")
        )
        return RowDecision(row, kind, _name_of(row), text, is_open=not is_chosen)
    if _has_assumed_bays(row) and not answers:
        return RowDecision(
            row, "assumed", _name_of(row), Text("Is this right? {part}", part=matched), is_open=True, is_used=True
        )
    text = join_texts((Text("Used as: {part}", part=matched), *_describe_answers(answers)), " · ")
    return RowDecision(row, kind, _name_of(row), text, is_open=False, is_used=True)


def _name_of(row: ReviewedRow) -> str:
    server = None if row.taken_for is None else row.taken_for.server
    name = short_name(product_name(row.row)) if server is None else short_part_name(server)
    return " ".join(name.split())[:_MAX_NAME_LENGTH] or row.row.part[:_MAX_NAME_LENGTH]


def _ask_for_data(row: ReviewedRow, report: PriceReport, answers: Container[str]) -> Text:
    asked = next(question.fields for question in report.questions if question.row.number == row.row.number)
    fields = [name for name in asked if name not in answers] or asked
    labels = join_texts(field_label(name, Part) for name in fields)
    return _QUESTIONS.get(frozenset(fields)) or Text("Data is missing: {fields}", fields=labels)


def _describe_answers(answers: Mapping[str, Any]) -> list[Text]:
    """Return the single values. A server's roles and bays are named with its part."""
    texts = []
    for name, value in answers.items():
        shown: Text | str
        if isinstance(value, bool):
            shown = Text("yes") if value else Text("no")
        elif isinstance(value, str):
            shown = value_label(value)
        elif isinstance(value, int) and name.endswith("slots"):
            shown = str(value)
        else:
            continue
        texts.append(Text("{label}: {text}", label=field_label(name, Part), text=shown))
    return texts


def describe_result(report: PriceReport, ticked: int) -> Text:
    """Return the headline of a list, of which some proposed rows are ticked."""
    used = ticked + len({price.row for price in report.prices})  # One row can price several parts.
    if not used and report.has_articles and not (report.proposals or report.questions):
        return Text("{n:article|articles} can be searched", n=report.kept_rows)
    if used == 1:
        return Text("1 of {all:price|prices} was recognised", all=report.rows)
    return Text("{n:number} of {all:price|prices} were recognised", n=used, all=report.rows)


def describe_other_rows(report: PriceReport, rows: Sequence[ReviewedRow], listed: Container[int]) -> Text:
    """Say what becomes of the rows that are not listed for a decision, and name the sheets that are left out."""
    counts = Counter[str]()
    for row in rows:
        if row.row.number in listed:
            continue
        if row.kind == "unknown-part":
            counts["unmatched"] += 1
        elif row.group is RowGroup.UNUSABLE or (row.needs_confirmation and not row.is_best):
            counts["unusable"] += 1
        elif row.doubt is not None:
            counts["remarked"] += 1
    sentences = []
    if unmatched := counts["unmatched"] + report.unlisted:
        sentences.append(Text("{n:row matches|rows match} no part.", n=unmatched))
        if report.has_articles:
            sentences.append(Text("You can offer any row with “+ Add item”."))
    if counts["unusable"]:
        sentences.append(Text("{n:row|rows} cannot be used.", n=counts["unusable"]))
    if counts["remarked"]:
        sentences.append(Text("{n:row has|rows have} a remark.", n=counts["remarked"]))
    if (left_out := describe_left_out_sheets(report)) is not None:
        sentences.append(left_out)
    return join_texts(sentences, " ")
