"""Tell the requirement lists of a workbook from its other sheets, and combine them into one list."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import get_args

from wizard.checkpoint import with_checkpoints
from wizard.model.imported.column_meanings import REASON_CELLS, ColumnMeaning, TableInterpretation
from wizard.model.inputs.tender import SHEET_SEPARATOR, RequirementField, RequirementList
from wizard.model.values.faults import FileFault
from wizard.model.values.text import Text
from wizard.tables.columns.cells import normalise_heading
from wizard.tables.columns.headings import GUEST_HEADINGS, NUMBER_HEADINGS, REQUIREMENT_WORDS, match_headings
from wizard.tables.columns.requirement_columns import heading_bound, split_header
from wizard.tables.columns.rows import locate_header
from wizard.tables.files.tables import RawTable
from wizard.tender.reading.schedule_columns import has_label
from wizard.tender.reading.table import read_table, table_titles, under_headings

ReadResult = tuple[tuple[TableInterpretation, ...], RequirementList | None]
"""The column mapping of each sheet that has content, and the list."""
_NUMBERED_NAME = re.compile(r"(\d|\b\w)$")
"""The end of a name such as "Sheet2" or "Annex B"."""


@dataclass(frozen=True, slots=True)
class SheetResult:
    """A sheet as it was read, whether or not it counts as a list."""

    table: RawTable
    overrides: Mapping[str, str]
    summary: TableInterpretation
    listed: RequirementList | None
    is_chosen: bool
    """Whether the user has named this sheet's requirements column, or said that it has none."""


def require_known_fields(file: str, sheets: Sequence[str], overrides: Mapping[str, str]) -> None:
    """Check that each override names a field and, if it names a sheet, one of these.

    Raises
    ------
    FileFault
        If one does not.
    """
    for key in overrides:
        sheet, _, field = key.rpartition(SHEET_SEPARATOR)
        if sheet and sheet not in sheets:
            raise FileFault(file, [Text("has no sheet “{sheet}”", sheet=sheet)])
        if field not in get_args(RequirementField):
            known = ", ".join(get_args(RequirementField))
            raise FileFault(file, [Text("--map {field}: choose from {known}", field=field, known=known)])


def read_sheets(file: str, tables: Sequence[RawTable], overrides: Mapping[str, str]) -> list[SheetResult]:
    """Read each sheet. An override without a sheet applies to the sheets with its heading; if none has it, to all."""
    applying: list[dict[str, str]] = [{} for _ in tables]
    for key, heading in sorted(overrides.items(), key=lambda override: SHEET_SEPARATOR in override[0]):
        sheet, _, field = key.rpartition(SHEET_SEPARATOR)
        matches = [table.name == sheet if sheet else _has_column(table, field, heading) for table in tables]
        applies_to_all = not sheet and not any(matches)
        for sheet_overrides, is_match in zip(applying, matches, strict=True):
            if is_match or applies_to_all:
                sheet_overrides[field] = heading
    results = []
    for table, sheet_overrides in with_checkpoints(zip(tables, applying, strict=True)):
        summary, listed = read_table(file, table, sheet_overrides)
        is_chosen = f"{table.name}{SHEET_SEPARATOR}text" in overrides
        results.append(SheetResult(table, sheet_overrides, summary, listed, is_chosen))
    return results


def _has_column(table: RawTable, field: str, heading: str) -> bool:
    return field in split_header(table, {field: heading})[1].columns


def combine_sheets(results: Sequence[SheetResult]) -> ReadResult:
    """Return the lists of a workbook as one. If no sheet is clearly a list, the longest table with a text is taken."""
    tables = {index: result.listed for index, result in enumerate(results) if result.listed is not None}
    lists = {index: listed for index, listed in tables.items() if _is_list(results[index], listed)}
    is_any_left_out = any(result.is_chosen and result.listed is None for result in results)
    if tables and not lists and not is_any_left_out:
        longest = max(tables, key=lambda index: len(tables[index].requirements))
        lists = {longest: replace(tables[longest], is_guessed=not results[longest].overrides)}
    summaries = tuple(
        _unmapped(result.summary) if index in tables.keys() - lists.keys() else result.summary
        for index, result in enumerate(results)
    )
    if not lists:
        return summaries or (TableInterpretation("", ()),), None
    first, *others = lists.values()
    if others or is_any_left_out:
        first, *others = _with_sheet_names([(results[index], listed) for index, listed in lists.items()])
    unread = [result.table for index, result in enumerate(results) if index not in lists]
    vm_sheets = tuple(table.name for table in unread if _lists_vms(table))
    to_fill = tuple(table.name for table in unread if table.name not in vm_sheets)
    return summaries, replace(first, others=tuple(others), unread_sheets=to_fill, vm_sheets=vm_sheets)


def _lists_vms(table: RawTable) -> bool:
    """Return whether a sheet has columns for processors and memory, and none for prices."""
    header = locate_header(table).header
    fields = {match.field for match in match_headings(header, GUEST_HEADINGS) if match is not None}
    has_prices = any(_has_word(heading, "price_words") for heading in header)
    return {"vcpus", "memory"} <= fields and not has_prices


def _is_list(result: SheetResult, listed: RequirementList) -> bool:
    """Return whether a table with a text column is a list, rather than a glossary, a price sheet or a hidden one."""
    if result.is_chosen or result.table.is_hidden:
        return result.is_chosen
    has_classes = any(requirement.class_words and requirement.klass != "unknown" for requirement in listed.requirements)
    if "answer" in listed.columns or listed.marks:
        return True
    if has_classes:
        return not _is_lettered_price_form(result.summary)
    headings = [column.heading for column in result.summary.columns]
    if any(_has_word(heading, "price_words") for heading in headings) or _lists_vms(result.table):
        return False
    return listed.is_fillable or _has_word(listed.headings["text"], "list_words") or any(map(heading_bound, headings))


def _is_lettered_price_form(summary: TableInterpretation) -> bool:
    """Return whether the supposed classes are a price form's item numbers, such as “A” and “B1”."""
    guessed = (column.heading for column in summary.columns if (column.field, column.reason) == ("class", REASON_CELLS))
    is_numbering = any(normalise_heading(heading).startswith(NUMBER_HEADINGS) for heading in guessed)
    headings = (column.heading for column in summary.columns)
    return is_numbering and any(has_label(heading, "price") or has_label(heading, "amount") for heading in headings)


def _has_word(heading: str, kind: str) -> bool:
    return any(word in normalise_heading(heading) for word in REQUIREMENT_WORDS[kind])


def _unmapped(summary: TableInterpretation) -> TableInterpretation:
    return replace(summary, columns=tuple(ColumnMeaning(column.heading) for column in summary.columns))


def _names_subject(title: str, sheet: str) -> bool:
    """Return whether a title may say more about the subject than the sheet's name does."""
    return _has_word(title, "device_words") or _has_word(sheet, "list_words") or bool(_NUMBERED_NAME.search(sheet))


def _with_sheet_names(sheets: Sequence[tuple[SheetResult, RequirementList]]) -> list[RequirementList]:
    """Tie each requirement to its sheet. The sheet's name, and the titles that not all sheets share, head its rows."""
    titles = [table_titles(result.table, result.overrides) for result, _ in sheets]
    shared: set[str] = set()
    if len(titles) > 1:
        shared = set(titles[0]).intersection(*titles[1:])
    longest = max((listed for _, listed in sheets), key=lambda listed: (listed.is_fillable, len(listed.requirements)))
    named = []
    for (_, listed), sheet_titles in zip(sheets, titles, strict=True):
        subjects = [title for title in sheet_titles if title not in shared and _names_subject(title, listed.sheet)]
        headings = tuple(dict.fromkeys((listed.sheet, *subjects)))
        requirements = (
            replace(under_headings(requirement, headings), sheet=listed.sheet, is_on_longest_sheet=listed is longest)
            for requirement in listed.requirements
        )
        named.append(replace(listed, requirements=tuple(requirements)))
    return named
