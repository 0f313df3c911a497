"""The chapter “Scope of work”: what each service includes, and what becomes of each VM."""

from __future__ import annotations

import textwrap
from collections.abc import Iterator
from dataclasses import replace
from fractions import Fraction
from itertools import zip_longest

from wizard.documents.blocks import UNKNOWN_MARK, Block, Column, Heading, Paragraph, Row, Table
from wizard.documents.offer.editions import SERVICES_CHAPTER, VMS_CHAPTER
from wizard.documents.offer.source import DocumentSource
from wizard.documents.wording.formatting import MAX_SENTENCE_LENGTH, truncate_line
from wizard.model.sales.work_scope import SCOPE_PART_LABELS, ScopeText, ServiceScope, VmRow, VmSection, WorkScope
from wizard.model.values.text import Text
from wizard.model.values.units import GIB

VM_SHEET_TITLE = Text("VMs")
VM_FIGURE_TITLES = (Text("VMs"), Text("vCPUs"), Text("Memory, GiB"), Text("Disks, GiB"))
_MAX_PRINTED_LEFT_OUT = 20
_MAX_VM_NAME_LENGTH = 80
_GUTTER = 8.0


def work_scope_chapter(source: DocumentSource) -> Iterator[Block]:
    """Yield the sold services and the VMs, as far as the offer has any and the seller has not omitted them."""
    scope = source.offer.work_scope
    if scope is None:
        return
    render = source.formatter.render
    has_work = bool(scope.services) and source.has_chapter(SERVICES_CHAPTER)
    has_vms = bool(scope.vm_sections) and source.has_chapter(VMS_CHAPTER)
    # A revision of 0.11.0 or earlier had the title above the VMs alone, and keeps it.
    has_title = has_work or (has_vms and source.offer.is_sent_without_marks)
    if has_title:
        yield Heading(1, render(Text("Scope of work")), "work")
    if has_work:
        yield from _service_blocks(source, scope)
    if has_vms:
        title = render(Text("Virtual machines"))
        yield Heading(2, title, "work-vms") if has_title else Heading(1, title, "work")
        yield from _vm_blocks(source, scope)


def _service_blocks(source: DocumentSource, scope: WorkScope) -> Iterator[Block]:
    render = source.formatter.render
    yield Paragraph(source.offer.particulars.service_terms or render(scope.standard_terms))
    columns = (
        Column(render(Text("Service")), strong=True),
        Column(render(SCOPE_PART_LABELS["we_do"]), weight=1.2, gutter=_GUTTER),
        Column(render(SCOPE_PART_LABELS["you_do"]), weight=1.1),
    )
    rows = (row for service in scope.services for row in _service_rows(source, service))
    yield Table(columns, tuple(rows), heading_column=0)


def _service_rows(source: DocumentSource, service: ServiceScope) -> Iterator[Row]:
    render = source.formatter.render
    # What follows a colon is detail, as in “Workshop: network and storage”.
    title, _, details = source.format_sentence(service.title).partition(": ")
    details = details[:1].upper() + details[1:]
    if service.contents is not None:
        details = render(service.contents)
    note = Text("Item {position}", position=service.position)
    if service.effort is not None:
        note = Text("{effort} · item {position}", effort=service.effort, position=service.position)
    first, *further = zip_longest(_cells(source, service.we_do), _cells(source, service.you_do), fillvalue="")
    yield Row((title, *first), note=render(note), second_note=details)
    for cells in further:
        yield Row(("", *cells))


def _cells(source: DocumentSource, text: ScopeText) -> list[str]:
    """Return a cell for each paragraph. A long one continues in the next row, because the PDF would cut it off."""
    wording = text.wording(source.formatter.language.code)
    if wording is None:
        return [UNKNOWN_MARK]
    cells = []
    for paragraph in source.formatter.render(wording).splitlines():
        cells += textwrap.wrap(paragraph, MAX_SENTENCE_LENGTH, break_on_hyphens=False)
    return cells or [UNKNOWN_MARK]


def _vm_blocks(source: DocumentSource, scope: WorkScope) -> Iterator[Block]:
    render = source.formatter.render
    sections = scope.vm_sections
    if scope.is_too_long_to_print:
        sections = tuple(map(_shortened, sections))
    rows = []
    for section in sections:
        rows.append(Row((source.format_sentence(section.title), "", *vm_figures(section)), "subgroup"))
        for row in section.rows:
            remark = "" if row.remark is None else source.format_sentence(row.remark)
            rows.append(Row((vm_names(source, row), remark, *vm_figures(row))))
    has_names = any(section.rows for section in sections)
    columns = (
        Column(render(Text("Name") if has_names else Text("Group")), weight=150),
        Column(render(Text("Remark")) if has_names else "", weight=130, muted=True),
        Column(render(VM_FIGURE_TITLES[0]), "number", weight=40),
        Column(render(VM_FIGURE_TITLES[1]), "number", weight=48),
        Column(render(VM_FIGURE_TITLES[2]), "number", weight=70),
        Column(render(VM_FIGURE_TITLES[3]), "number", weight=62),
    )
    yield Paragraph(" ".join(map(render, _explain_table(scope, has_names=has_names))))
    yield Table(columns, tuple(rows), heading_column=0, plain=True, dense=True)


def _shortened(section: VmSection) -> VmSection:
    """Return a section with only its totals, or with the first VMs that are left out."""
    if section.fate != "left-out":
        return replace(section, rows=())
    # The rows are sorted by their first name, so later ones cannot hold one of the first VMs.
    singles: list[VmRow] = []
    for row in section.rows[:_MAX_PRINTED_LEFT_OUT]:
        singles += (replace(row, names=(name,), count=1) for name in row.names)
    singles.sort(key=lambda row: row.names[0].casefold())
    return replace(section, rows=tuple(singles[:_MAX_PRINTED_LEFT_OUT]))


def _explain_table(scope: WorkScope, *, has_names: bool) -> Iterator[Text]:
    yield scope.vm_summary
    if has_names:
        yield Text("The table shows the resources allocated to each VM, with the totals in bold.")
    else:
        yield Text("The table shows the total resources allocated to each group.")
    if not scope.is_too_long_to_print:
        return
    if has_names and scope.count_vms("left-out") > _MAX_PRINTED_LEFT_OUT:
        yield Text("Of the VMs that are not migrated, it names only the first {n}.", n=_MAX_PRINTED_LEFT_OUT)
    yield Text("The sheet “{sheet}” of the enclosed workbook lists all VMs.", sheet=VM_SHEET_TITLE)


def vm_names(source: DocumentSource, row: VmRow) -> str:
    """Return the names of a row's VMs."""
    names = ", ".join(truncate_line(name, _MAX_VM_NAME_LENGTH) for name in row.names)
    return names or source.formatter.render(Text("Further VMs"))


def vm_figures(row: VmRow | VmSection) -> tuple[int | Fraction | None, ...]:
    """Return the figures under ``VM_FIGURE_TITLES``."""
    return row.count, row.vcpus, _in_gib(row.memory), _in_gib(row.disk)


def _in_gib(size: int | None) -> Fraction | None:
    return None if size is None else round(Fraction(size, GIB), 1)
