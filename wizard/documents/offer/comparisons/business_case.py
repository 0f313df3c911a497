"""The comparison of staying and moving: its sentence, table and notes. Window, PDF and workbook share them."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from decimal import Decimal
from math import ceil

from wizard.documents.blocks import Block, Column, Heading, Paragraph, Row, Table
from wizard.documents.offer.source import DocumentSource
from wizard.documents.wording.formatting import Formatter, truncate_line
from wizard.model.labels.names import join_texts
from wizard.model.sales.running_costs import CostRow, YearlyCosts
from wizard.model.values.money import round_to_thousands, round_to_whole
from wizard.model.values.text import Text

CASE_TITLE = Text("Business case")
STAYING = Text("Stay")
MOVING = Text("Move")
_BREAK_EVEN_STEP = 100


def case_headline(costs: YearlyCosts, formatter: Formatter) -> Paragraph:
    """Return the result under its condition. A guessed renewal gives no saving, only its break-even price."""
    case = costs.case
    assert case is not None
    saving = round_to_thousands(case.saving)
    amount = formatter.with_currency(formatter.number(abs(saving)))
    saved = Text("you save about {amount} in {years:year|years}", amount=amount, years=costs.years)
    if case.is_guessed and case.break_even_renewal is not None:
        result = _describe_break_even(case.break_even_renewal, formatter)
    elif saving < 0:
        result = Text("Moving costs about {amount} more in {years:year|years}.", amount=amount, years=costs.years)
    elif saving == 0:
        result = Text("Staying and moving cost about the same over {years:year|years}.", years=costs.years)
    elif case.platform:
        result = Text("Against renewing {platform}, {saved}.", platform=case.platform, saved=saved)
    else:
        result = Text("Against staying as you are, {saved}.", saved=saved)
    text = " ".join(formatter.render(sentence) for sentence in (case.assumed_purchase, result) if sentence)
    emphasis = formatter.render(saved)
    return Paragraph(text, "lead", emphasis if emphasis in text else "")


def _describe_break_even(renewal: Decimal, formatter: Formatter) -> Text:
    if not renewal:
        return Text("Moving pays whatever your renewal costs.")
    amount = formatter.with_currency(formatter.number(ceil(renewal / _BREAK_EVEN_STEP) * _BREAK_EVEN_STEP))
    return Text("Moving pays if your renewal exceeds about {amount} a year.", amount=amount)


def is_printed(staying: CostRow, moving: CostRow) -> bool:
    """Return whether a row of the comparison says anything."""
    return staying.key == "renewal" or not (staying.is_empty and moving.is_empty)


def case_table(
    costs: YearlyCosts, formatter: Formatter, link_to: Callable[[object], str | None] = lambda _: None
) -> Table:
    """Return what each side costs, with the assumption or the calculation of each row."""
    render = formatter.render
    rows = []
    for staying, moving in zip(costs.today, costs.rows, strict=True):
        if is_printed(staying, moving):
            note = "" if moving.note is None else render(Text("{note:title}", note=moving.note))
            amounts = (round_to_whole(side.total) or None for side in (staying, moving))
            links = (None, None, link_to(staying.total), link_to(moving.total))
            rows.append(Row((truncate_line(render(moving.text), 80), note, *amounts), links=links))
    # The printed rows must add up to the printed totals.
    totals = (sum(round_to_whole(row.total) for row in side) for side in (costs.today, costs.rows))
    rows.append(Row((render(Text("Total")), "", *totals), "total"))
    columns = (
        Column(render(Text("Net, in {currency}", currency=formatter.currency)), weight=124, strong=True),
        Column("", weight=255),
        Column(render(STAYING), "number", weight=60),
        Column(render(MOVING), "number", weight=60),
    )
    return Table(columns, tuple(rows), keep_together=True, heading_column=0, plain=True)


def case_notes(costs: YearlyCosts, formatter: Formatter) -> str:
    """Return the break-even renewal unless the headline has it, what is left out, and the assumptions."""
    case = costs.case
    assert case is not None
    notes = [*case.exclusions, *costs.assumptions]
    if case.break_even_renewal is not None and not case.is_guessed:
        notes.insert(0, _describe_break_even(case.break_even_renewal, formatter))
    missing = dict.fromkeys(row.text for row in (*costs.today, *costs.rows) if row.basis == "missing")
    if missing:
        notes.append(Text("Not counted, because the amount is not known: {names}.", names=join_texts(missing)))
    if any(costs.remaining_values):
        text = Text("Purchases are written off over {n:year|years}; the rest is credited in the last month.")
        notes.append(text.filled(n=costs.life_years))
    return " ".join(map(formatter.render, notes))


def case_summary_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield the sentence for page 1. That moving costs more is left to the table."""
    costs = source.offer.costs
    if costs is None or costs.case is None:
        return
    case = costs.case
    has_news = case.break_even_renewal is not None if case.is_guessed else round_to_thousands(case.saving) > 0
    if has_news:
        yield case_headline(costs, source.formatter)


def case_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield the table with its notes. A bid has only one total."""
    costs = source.offer.costs
    formatter = source.formatter
    if costs is None or costs.case is None or source.is_bid or source.document != "offer":
        return
    title = Text("Staying or moving, over {years:year|years}")
    if costs.case.platform:
        title = Text("Staying on {platform} or moving, over {years:year|years}", platform=costs.case.platform)
    yield Heading(2, formatter.render(title.filled(years=costs.years)), "case", front_matter=True, kept_blocks=2)
    yield case_table(costs, formatter, source.link_to)
    yield Paragraph(case_notes(costs, formatter))
