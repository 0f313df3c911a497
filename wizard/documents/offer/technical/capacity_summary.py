"""The two results of the sizing: what is required against what is available, and the way from raw to usable storage."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from fractions import Fraction
from itertools import takewhile

from wizard.documents.blocks import Block, Cell, Column, Heading, Paragraph, Row, Table
from wizard.documents.offer.source import DocumentSource
from wizard.documents.wording.formatting import NBSP
from wizard.model.results.capacity_summary import CapacityRow, describe_deductions
from wizard.model.results.loads import fastest_growth, growth_parameters
from wizard.model.results.sizing_basis import core_basis
from wizard.model.results.sizing_table import SizingColumn, SizingStep
from wizard.model.values.scales import round_down
from wizard.model.values.text import Text


def capacity_table(source: DocumentSource, rows: Sequence[CapacityRow]) -> Table:
    """Return today's amounts, then each with its reserve and its growth, against what is available."""
    assessment = source.offer.assessment
    render = source.formatter.render
    _, years = growth_parameters(assessment)
    end = assessment.growth_start.replace(year=assessment.growth_start.year + years, day=1)
    grows = bool(years and fastest_growth(assessment))
    columns = [
        Column("", weight=1.7, strong=True),
        Column(render(Text("Today")), "number"),
        Column(render(Text("With reserve")), "number"),
        Column(render(Text("In {day:month}", day=end) if grows else Text("Required")), "number", weight=1.4),
        Column(render(Text("Available")), "number"),
        Column(render(Text("Utilisation")), "share", weight=1.7, strong=True),
    ]
    cells = [_capacity_cells(source, row) for row in rows]
    if assessment.demand.reserve_percent is None:
        del columns[2]
        for row_cells in cells:
            del row_cells[2]
    return Table(
        tuple(columns),
        tuple(Row(tuple(row)) for row in cells),
        keep_together=True,
        heading_column=0,
        plain=True,
        dense=True,
    )


def _capacity_cells(source: DocumentSource, row: CapacityRow) -> list[Cell]:
    def amount(value: Fraction | None, *, is_demand: bool) -> str | None:
        if value is None:
            return None
        shown = round_down(value, row.places)
        if row.column is not None:
            shown = row.column.rounded(value, is_demand=is_demand)
        return source.formatter.language.number(shown, row.places, fixed=row.places > 1)

    amounts = [amount(value, is_demand=True) for value in (row.today, row.with_reserve, row.required)]
    amounts.append(amount(row.available, is_demand=False))
    return [source.formatter.render(row.label), *amounts, row.load]


def capacity_notes(source: DocumentSource, rows: Sequence[CapacityRow]) -> Iterator[Block]:
    """Yield the figures from which the cores and the memory can be recomputed."""
    for column in filter(None, (row.column for row in rows)):
        if column.resource != "storage":
            texts = (*_describe_ratio(source, column), *describe_deductions(column, source.formatter.language))
            yield labelled_note(source, column.title, texts)


def labelled_note(source: DocumentSource, label: Text, texts: Sequence[Text]) -> Paragraph:
    """Return small print that starts with the bold name of the row that it explains."""
    start = f"{source.formatter.render(label)}:"
    return Paragraph(" ".join((start, *map(source.format_sentence, texts))), "note", start)


def _describe_ratio(source: DocumentSource, column: SizingColumn) -> Iterator[Text]:
    today = next((step for step in column.steps if step.key == "today"), None)
    if column.resource != "cores" or today is None:
        return
    basis = core_basis(source.offer.assessment, source.offer.design)
    text = Text("{vcpus:vCPU|vCPUs} today, at {n:number} per core.")
    if basis is not None and basis.is_assumed:
        text = Text("{vcpus:vCPU|vCPUs} today, at an assumed {n:number} per core.")
    if source.offer.has_assumed_sizes:
        text = Text("We assume {vcpus:vCPU|vCPUs} for today’s VMs, and {n:number} per core.")
    yield text.filled(vcpus=today.value * today.divisor, n=today.divisor)
    if basis is not None and basis.has_own_ratios:
        yield Text("The vCPUs of VMs with another ratio are converted to this one.")


def at_sites(sites: str, title: Text) -> Text:
    """Return a heading with the sites that it is about, if the design has several."""
    return Text("{site}: {reason}", site=sites, reason=title) if sites else title


def usable_storage_blocks(
    source: DocumentSource, rows: Sequence[CapacityRow], anchor: str, sites: str
) -> Iterator[Block]:
    """Yield a stepped bar for each pool whose usable capacity is less than its raw capacity."""
    render = source.formatter.render
    pools = pools_with_deductions(rows)
    if not pools:
        return
    yield Heading(
        2, render(at_sites(sites, Text("From raw to usable storage"))), anchor, kept_blocks=1, is_numbered=False
    )
    for pool in pools:
        title = render(pool.title) if has_several_pools(rows) else ""
        columns = (Column(title, weight=3), Column("", "number", muted=True), Column("", "number"), Column("", "bar"))
        steps = tuple(row for _, row in step_rows(source, pool))
        yield Table(columns, steps, keep_together=True, heading_column=0, dense=True, is_ruled=False)


def pools_with_deductions(rows: Sequence[CapacityRow]) -> list[SizingColumn]:
    """Return the storage pools whose drives are known, and which have a step between raw and usable."""
    pools = _storage_pools(rows)
    return [pool for pool in pools if pool.steps[0].key == "installed" and pool.steps[1].key != "available"]


def has_several_pools(rows: Sequence[CapacityRow]) -> bool:
    """Return whether the steps of a pool need its name."""
    return len(_storage_pools(rows)) > 1


def _storage_pools(rows: Sequence[CapacityRow]) -> list[SizingColumn]:
    return [row.column for row in rows if row.column is not None and row.column.resource == "storage"]


def step_rows(source: DocumentSource, pool: SizingColumn) -> list[tuple[SizingStep, Row]]:
    """Return the steps from raw to usable, each with its label, operation, result and share as a row."""
    steps = takewhile(lambda step: step.key != "today", pool.steps)
    return [(step, _step_row(source, pool, step)) for step in steps]


def _step_row(source: DocumentSource, pool: SizingColumn, step: SizingStep) -> Row:
    language = source.formatter.language
    label = step.label
    operation = pool.format_operation(step, language)
    if step.key == "installed" and operation:
        label = Text("Raw: {drives}", drives=operation)
        operation = ""
    elif step.key == "available":
        label = Text("Usable")
    share = step.value / pool.steps[0].value if pool.steps[0].value else Fraction(0)
    cells = (source.formatter.render(label), operation, f"{pool.format_value(step, language)}{NBSP}TiB", share)
    return Row(cells, "total" if step.key == "available" else "body")
