"""The business case as headline, table and chapter. The window shows the same texts."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from decimal import Decimal

from wizard.documents.blocks import (
    Block,
    Column,
    Figure,
    Heading,
    Paragraph,
    Row,
    Table,
)
from wizard.documents.drawings.payback import payback_scene, payback_title
from wizard.documents.formatting import Formatter, truncate_line
from wizard.documents.offer.source import DocumentSource
from wizard.model.labels.names import join_texts
from wizard.model.sales.running_costs import BusinessCase, CostBasis, YearlyCosts, weakest_basis
from wizard.model.values.money import ZERO, round_to_thousands, round_to_whole
from wizard.model.values.text import Text
from wizard.model.values.units import MONTHS_PER_YEAR

CASE_TITLE = Text("Business case")
COST_BASIS_LABELS: Mapping[CostBasis, Text] = {
    "quoted": Text("quoted"),
    "estimated": Text("estimated"),
    "missing": Text("missing"),
}
_CHART_SIZE = (480.0, 122.0)
_SUMMARY_CHART_SIZE = (306.0, 104.0)


def case_headline(case: BusinessCase, formatter: Formatter) -> str:
    """Return the saving and the payback month, or the extra cost with advice."""
    saving = round_to_thousands(case.saving)
    if not saving:
        text = Text("Staying and moving cost about the same over {years:year|years}.")
    elif saving < 0:
        text = Text("Moving does not pay: it costs about {amount} more over {years:year|years}.")
    elif case.payback_month == 1:
        text = Text("Moving saves about {amount} over {years:year|years} and is cheaper from the start.")
    else:
        text = Text(
            "Moving saves about {amount} over {years:year|years} and pays back in month {n}.", n=case.payback_month
        )
    amount = formatter.with_currency(formatter.number(abs(saving)))
    text = text.filled(amount=amount, years=len(case.moving) // MONTHS_PER_YEAR)
    if saving < 0 and case.advice:
        text = join_texts((text, case.advice), " ")
    return formatter.render(text)


def case_conditions(costs: YearlyCosts, formatter: Formatter) -> str:
    """Return what belongs beside the headline: the assumed purchase, the break-even price and missing amounts."""
    texts: list[Text] = []
    if costs.case is not None:
        texts += _describe_case_basis(costs.case, formatter)
        if any(costs.remaining_values):
            texts.append(_describe_remaining_values(costs, formatter))
    missing = dict.fromkeys(row.text for row in (*costs.today, *costs.rows) if row.basis == "missing")
    if missing:
        texts.append(Text("Not counted, because the amount is not known: {names}.", names=join_texts(missing)))
    return " ".join(map(formatter.render, texts))


def _describe_case_basis(case: BusinessCase, formatter: Formatter) -> Iterator[Text]:
    if case.assumed_purchase:
        yield case.assumed_purchase
    yield from case.exclusions
    if case.break_even_price == 0:
        yield Text("Moving pays at any VMware price.")
    elif case.break_even_price is not None:
        amount = formatter.with_currency(formatter.number(case.break_even_price))
        yield Text("Moving pays if VMware costs at least {amount} per core and year.", amount=amount)


def _describe_remaining_values(costs: YearlyCosts, formatter: Formatter) -> Text:
    def whole_amount(value: Decimal) -> str:
        return formatter.with_currency(formatter.number(round_to_whole(value)))

    staying, moving = costs.remaining_values
    text = Text("The result credits the hardware’s remaining value: {staying} if you stay, {moving} if you move.")
    return text.filled(staying=whole_amount(staying), moving=whole_amount(moving))


def case_table(
    costs: YearlyCosts, formatter: Formatter, link_to: Callable[[object], str | None] = lambda _: None
) -> Table:
    """Return what each line saves or costs, with its calculation, and their sum."""
    render = formatter.render
    rows = []
    saving = 0
    for staying, moving in zip(costs.today, costs.rows, strict=True):
        if staying.is_empty and moving.is_empty and moving.note is None:
            continue
        # The printed lines must add up to the printed sum.
        amount = round_to_whole(staying.total) - round_to_whole(moving.total)
        saving += amount
        basis = weakest_basis((staying.basis, moving.basis))
        cells = (
            truncate_line(render(moving.text), 80),
            render(Text("{note:title}", note=moving.note or _describe_sides(staying.total, moving.total))),
            render(COST_BASIS_LABELS[basis]) if amount or basis == "missing" else "",
            render(Text("{amount:+number}", amount=amount)) if amount else "–",
        )
        rows.append(Row(cells, links=(None, None, None, link_to(moving.total) or link_to(staying.total))))
    totals = "" if costs.is_itemised_case else render(_describe_sides(costs.today_total or ZERO, costs.total))
    total_title = Text("Saving over {years:year|years}", years=costs.years)
    rows.append(Row((render(total_title), totals, "", render(Text("{amount:+number}", amount=saving))), "total"))
    columns = (
        Column(render(Text("Change")), weight=2),
        Column(render(Text("Calculation")), weight=3),
        Column(render(Text("Basis")), weight=0.8),
        Column(render(Text("Net ({currency})", currency=formatter.currency)), "money"),
    )
    return Table(columns, tuple(rows), keep_together=True)


def _describe_sides(staying: Decimal, moving: Decimal) -> Text:
    text = Text("{staying} if you stay, {moving} if you move")
    return text.filled(staying=round_to_whole(staying), moving=round_to_whole(moving))


def case_notes(costs: YearlyCosts, formatter: Formatter) -> str:
    """Return the assumptions."""
    notes = list(costs.assumptions)
    if any(costs.remaining_values):
        text = Text("Purchases are written off over {n:year|years}; the rest is credited in the last month.")
        notes.append(text.filled(n=costs.life_years))
    return " ".join(map(formatter.render, notes))


def case_summary_blocks(source: DocumentSource) -> Iterator[Block]:
    """Yield the figures beside the chart that follow the summary, if the offer has a business case."""
    costs = source.offer.costs
    formatter = source.formatter
    if costs is None or costs.case is None:
        return
    yield Paragraph(case_headline(costs.case, formatter), "lead")


def _case_chart(source: DocumentSource, costs: YearlyCosts, size: tuple[float, float]) -> Figure:
    formatter = source.formatter
    assert costs.case is not None
    alternative = f"{payback_title(formatter)}. {case_headline(costs.case, formatter)}"
    return Figure(payback_scene(costs, formatter, source.measure, *size), caption="", alternative=alternative)


def case_figures(source: DocumentSource) -> Iterator[Figure]:
    """Yield the chart, if the offer has a business case."""
    costs = source.offer.costs
    if costs is not None and costs.case is not None:
        yield _case_chart(source, costs, _CHART_SIZE)


def business_case_chapter(source: DocumentSource) -> Iterator[Block]:
    """Yield the headline, the table and the assumptions, and the chart unless the first page has it."""
    costs = source.offer.costs
    formatter = source.formatter
    if costs is None or costs.case is None:
        return
    chart = tuple(case_figures(source))
    yield Heading(1, formatter.render(CASE_TITLE), "case", kept_blocks=3 + len(chart))
    yield Paragraph(f"{case_headline(costs.case, formatter)} {case_conditions(costs, formatter)}".strip())
    yield from chart
    yield case_table(costs, formatter, source.link_to)
    yield Paragraph(case_notes(costs, formatter), "small")
