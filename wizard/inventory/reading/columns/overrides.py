"""Apply the user's answers about columns and sheets, and reject those that fit none of the files."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Final

from wizard.inventory.reading.columns.detected_columns import SIZE_FIELDS, ColumnDetection
from wizard.model.imported.column_meanings import (
    HEADING_SEPARATOR,
    IGNORED_COLUMN,
    KEEP_ROWS,
    MULTI_COLUMN_FIELDS,
    OPTION_FIELDS,
    REASON_USER_CHOICE,
    ROW_FIELDS,
    SHEET_FIELDS,
    SKIP_ROWS,
    ColumnCertainty,
    TableInterpretation,
)
from wizard.model.values.data_rates import MBPS_PER_UNIT, split_rate_unit
from wizard.model.values.faults import FileFault
from wizard.model.values.text import Text
from wizard.tables.columns.cells import normalise_heading
from wizard.tables.columns.headings import heading_variants, split_unit
from wizard.tables.files.tables import ImportSource

_MAX_NAMES_SHOWN: Final = 30
_ROW_ANSWER: Final = re.compile(r"(?:(.+?):)??(\d{1,7})\s*(?:[,+]\s*|$)")
"""One row of an answer such as “8,9” or “Servers:8 + Test:3”, with its sheet."""


def find_column(headings: Sequence[str], answer: str) -> tuple[int, str] | None:
    """Return the column that an answer names, and the unit in the answer or else in the heading.

    Examples
    --------
    >>> [find_column(["RAM", "Disk (TB)"], answer) for answer in ("ram MB", "Disk", "Disk (GB)", "CPU")]
    [(0, 'MB'), (1, 'TB'), None, None]
    """
    normalised = [normalise_heading(heading) for heading in headings]
    for form, unit in heading_variants(answer):
        if form in normalised:
            return normalised.index(form), unit or split_unit(answer).unit
    name, _, last_word = answer.rpartition(" ")
    rate = split_rate_unit(last_word)
    if rate.unit and normalise_heading(name) in filter(None, normalised):
        return normalised.index(normalise_heading(name)), rate.unit
    split = (split_unit(heading) for heading in headings)
    wanted = normalise_heading(answer)
    return next(((column, unit) for column, (stem, unit) in enumerate(split) if stem and stem == wanted), None)


def split_answer(headings: Sequence[str], answer: str) -> list[str]:
    """Split an answer that names several columns; a heading may itself contain the separator."""
    composite = [heading for heading in headings if HEADING_SEPARATOR in heading]
    parts = answer.split(HEADING_SEPARATOR)
    answers = []
    while parts:
        prefixes = range(len(parts), 1, -1)
        length = next((end for end in prefixes if find_column(composite, HEADING_SEPARATOR.join(parts[:end]))), 1)
        answers.append(HEADING_SEPARATOR.join(parts[:length]))
        parts = parts[length:]
    return answers


def column_answers(overrides: Mapping[str, str], headings: Sequence[str]) -> Iterator[tuple[str, str]]:
    """Yield the field and the answer for each column that the user has mapped."""
    for name, answers in overrides.items():
        if name not in (*SHEET_FIELDS, *OPTION_FIELDS, *ROW_FIELDS):
            yield from ((name, answer) for answer in split_answer(headings, answers))


def apply_overrides(columns: ColumnDetection, overrides: Mapping[str, str]) -> None:
    """Assign the columns that the user has mapped."""
    header = columns.table.header
    for name, answer in column_answers(overrides, header):
        if name not in MULTI_COLUMN_FIELDS and columns.columns_for(name):
            continue
        free_headings = ["" if column in columns.assignments else heading for column, heading in enumerate(header)]
        match = find_column(free_headings, answer)
        if match is None:
            continue
        column, unit = match
        fits_field = name == "network_mbps" if unit in MBPS_PER_UNIT else name in SIZE_FIELDS
        columns.assign(column, name, REASON_USER_CHOICE, ColumnCertainty.CERTAIN, unit if fits_field else "")


def treat_as_hand_kept(columns: ColumnDetection, overrides: Mapping[str, str]) -> None:
    """Have a list read with its remarks skipped, and with the rows that the user has restored or left out."""

    def rows_of(name: str) -> frozenset[int]:
        answers = _ROW_ANSWER.findall(overrides.get(name, ""))
        return frozenset(int(row) for sheet, row in answers if sheet in ("", columns.table.name))

    columns.is_hand_kept = True
    columns.kept_rows = rows_of(KEEP_ROWS)
    columns.skipped_rows = rows_of(SKIP_ROWS)


def sheet_answer(overrides: Mapping[str, str], sheet: str) -> str | None:
    """Return the one of ``SHEET_FIELDS`` that the user has chosen for a sheet or file."""

    def pad(text: str) -> str:
        return f"{HEADING_SEPARATOR}{text.strip().casefold()}{HEADING_SEPARATOR}"

    return next((name for name in SHEET_FIELDS if name in overrides and pad(sheet) in pad(overrides[name])), None)


def check_overrides(
    overrides: Mapping[str, str], sources: Sequence[ImportSource], tables: Sequence[TableInterpretation] | None
) -> None:
    """Check that every answer was applied to one of ``tables``; if these are None, only that its heading exists.

    Raises
    ------
    FileFault
        If one was not.
    """
    raw_tables = [table for source in sources for table in source.tables.values()]
    sheets = {*(source.name for source in sources), *(table.name for table in raw_tables)}
    sheets |= {table.name for table in tables or ()}
    reasons = [*_check_options(overrides), *_check_sheets(overrides, sheets)]
    if tables is not None:
        reasons += _check_rows(overrides, tables)
    columns = [column for table in tables or () for column in table.columns]
    raw_headings = [heading for table in raw_tables for heading in table.header]
    headings = [column.heading for column in columns] or raw_headings
    for name, answer in column_answers(overrides, [*headings, *raw_headings]):
        mapped = [column.heading for column in columns if column.field == name and column.reason == REASON_USER_CHOICE]
        may_be_unread = tables is None or name == IGNORED_COLUMN or not overrides.keys().isdisjoint(SHEET_FIELDS)
        if not find_column([*mapped, *raw_headings] if may_be_unread else mapped, answer):
            reasons.append(_describe_unapplied(name, answer, headings))
    if reasons:
        raise FileFault(", ".join(source.name for source in sources)[:120], reasons)


def _check_options(overrides: Mapping[str, str]) -> Iterator[Text]:
    for name, words in OPTION_FIELDS.items():
        if overrides.get(name, words[0]) not in words:
            yield Text("“{field}” must be one of: {words}", field=name, words=", ".join(words))


def _check_rows(overrides: Mapping[str, str], tables: Sequence[TableInterpretation]) -> Iterator[Text]:
    applied = {(sheet, row) for table in tables for sheet in ("", table.name) for row in table.answered_rows}
    for name in ROW_FIELDS:
        answer = overrides.get(name, "")
        rows = {(sheet, int(row)) for sheet, row in _ROW_ANSWER.findall(answer)}
        if _ROW_ANSWER.sub("", answer) or not rows <= applied:
            yield Text("“{field}” must name rows of a hand-kept list, such as 8,9 or SHEET:8", field=name)


def _check_sheets(overrides: Mapping[str, str], sheets: Collection[str]) -> Iterator[Text]:
    parts = {part.strip().casefold() for sheet in sheets for part in sheet.split(HEADING_SEPARATOR)}
    for name in SHEET_FIELDS:
        if name not in overrides:
            continue
        for sheet in overrides[name].split(HEADING_SEPARATOR):
            if sheet.strip().casefold() not in parts:
                yield Text("has no sheet “{sheet}”; found {found}", sheet=sheet[:60], found=_join(sorted(sheets)))


def _describe_unapplied(name: str, answer: str, headings: Sequence[str]) -> Text:
    if not any(headings):
        return Text("has no columns, so “{heading}” cannot be mapped: import it without a mapping", heading=answer[:60])
    if find_column(headings, answer):
        text = Text("“{heading}” cannot be mapped to “{field}”: it has another mapping, or the list has no such field")
        return text.filled(heading=answer[:60], field=name)
    return Text("has no column “{heading}”; found {found}", heading=answer[:60], found=_join(headings))


def _join(names: Sequence[str]) -> str:
    distinct = [name[:40] for name in dict.fromkeys(names) if name]
    return ", ".join(distinct[:_MAX_NAMES_SHOWN]) + (" …" if len(distinct) > _MAX_NAMES_SHOWN else "")
