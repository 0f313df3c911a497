"""Read a buyer's requirement list from a workbook or CSV file: its columns and each requirement's row."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path

from wizard.importers.columns.headings import REQUIREMENTS
from wizard.importers.files import tables
from wizard.importers.files.tables import Cell, Table
from wizard.importers.inventory.read import file_kind
from wizard.importers.tender.answers import read_written
from wizard.importers.tender.cells import CellReader
from wizard.importers.tender.classes import (
    ClassColumns,
    class_in_text,
    class_of_block,
    find_classes,
    names_exclusion,
)
from wizard.importers.tender.columns import Head, from_heading, head_of
from wizard.model.faults import FileFault
from wizard.model.tender import (
    ANSWER_FIELDS,
    Requirement,
    RequirementClass,
    RequirementField,
    RequirementList,
)
from wizard.model.text import Text
from wizard.model.understood import AS_SAID, BY_CELLS, BY_HEADING, ColumnMeaning, Sureness, Understood, as_written

_HEAD_ROWS, _SHOWN = 60, 3
_SENTENCE = re.compile(r"\d|[.?!]\s*$|(\S+\s+){8}")
"""Features of a sentence that a section heading does not have."""
_NUMBERED = re.compile(r"(\d+(?:\.\d+)*)\.?\s")
_NUMBER_AND_WORDS = 2


def read_requirements(path: Path, given: Mapping[str, str] | None = None) -> RequirementList:
    """Read a requirement list.

    Parameters
    ----------
    path
        The buyer's original workbook or CSV file.
    given
        Headings for fields that cannot be detected.

    Raises
    ------
    FileFault
        If the file cannot be read, or no column holds the requirements or the answers.
    """
    _, found = open_requirements(path, given)
    if found is None:
        raise FileFault(
            path.name, [Text("no sheet has both a requirements column and an answer column; specify them manually")]
        )
    return found


def open_requirements(path: Path, given: Mapping[str, str] | None = None) -> tuple[Understood, RequirementList | None]:
    """Return the detected column mapping and, if the mapping is sufficient, the list itself.

    Raises
    ------
    FileFault
        If the file cannot be read.
    """
    known: list[tuple[RequirementList, Understood]] = []
    strange: list[Understood] = []
    for table in _tables(path):
        below, head = from_heading(table, given or {})
        found = _list(path.name, below, head, given or {}) if head.is_answered else None
        if found is None:
            strange.append(_understood(below if head.known else _from_fullest(table), head, head.columns, given or {}))
        else:
            first = {one.row for one in found.requirements[:_SHOWN]}
            below = replace(below, rows=tuple(row for row in below.rows if row[0] in first))
            known.append((found, _understood(below, head, found.columns, given or {})))
    if not known:
        return max(strange, key=lambda one: len(one.columns), default=Understood("", ())), None
    (longest, understood), *others = sorted(known, key=lambda one: -len(one[0].requirements))
    asked = {one.text for one in longest.requirements}
    more = tuple(one for one, _ in others if any(each.text not in asked for each in one.requirements))
    return understood, replace(longest, others=more)


def _from_fullest(table: Table) -> Table:
    """Use the fullest row as the header, so that the user can pick columns if no heading is known."""
    rows = [table.header, *(as_written(cells) for _, cells in table.rows[:_HEAD_ROWS])]
    at = max(range(len(rows)), key=lambda at: len(_filled(rows[at])))
    return replace(table, header=rows[at], rows=table.rows[at:])


def _understood(
    table: Table, head: Head, columns: Mapping[RequirementField, int], given: Mapping[str, str]
) -> Understood:
    """Return the first rows of a list and the reason for each column's mapping."""
    every = [ColumnMeaning(heading.strip()) for heading in table.header]
    headed = head_of(table.header, {}).columns
    for at in head.marks.values():
        every[at] = replace(every[at], field="answer", reason=Text("tick-box column"), sure=Sureness.CERTAIN)
    for field, at in columns.items():
        reason = BY_HEADING if headed.get(field) == at else AS_SAID if field in given else BY_CELLS
        every[at] = replace(every[at], field=field, reason=reason, sure=Sureness.CERTAIN)
    return Understood(table.name, tuple(every), tuple(as_written(cells) for _, cells in table.rows[:_SHOWN]))


def _tables(path: Path) -> Iterator[Table]:
    if file_kind(path) == "csv":
        yield tables.read_csv(path, "")
    else:
        yield from tables.read_workbook(path, tables.ANY_SHEET).tables.values()


def _list(file: str, table: Table, head: Head, given: Mapping[str, str]) -> RequirementList | None:
    """Return the requirement list in a table, or None."""
    columns = dict(head.columns)
    likely = columns.pop("class", None)
    taken = {*columns.values(), *head.marks.values()}
    free = [column for column in range(len(head.words)) if column not in taken]
    classes = ClassColumns()
    if given.get("class") != "":
        whole = [cells for _, cells in table.rows if len(_filled(cells)) > 1]
        classes = find_classes(head.words, whole, free, likely, named="class" in given)
    if classes.columns:
        columns["class"] = classes.columns[0]
    found = tuple(_requirements(table.rows, head, columns, classes, classless=given.get("class") == ""))
    headings = {field: head.words[column] for field, column in columns.items()}
    headings |= {field: "" for field in REQUIREMENTS if given.get(field) == ""}
    return RequirementList(file, table.name, columns, headings, found, head.marks) if found else None


def _filled(cells: Sequence[Cell]) -> list[str]:
    return [said for cell in cells if (said := str(cell).strip())]


def _requirements(
    rows: Sequence[tuple[int, list[Cell]]],
    head: Head,
    columns: Mapping[RequirementField, int],
    classes: ClassColumns,
    *,
    classless: bool,
) -> Iterator[Requirement]:
    """Yield the requirements, each with the section headings above it."""
    reader, previous = CellReader(head, columns, classes), ""
    chapters: dict[str, str] = {}
    block: RequirementClass | None = None
    names = [_cell_text(cells, columns.get("id")).strip().rstrip(".") for _, cells in rows]
    for place, (number, cells) in enumerate(rows):
        name, following = names[place], "".join(names[place + 1 : place + 2])
        text, filled = _cell_text(cells, columns["text"]), _filled(cells)
        numbered = len(filled) == _NUMBER_AND_WORDS and bool(name) and following.startswith(f"{name}.")
        if (len(filled) == 1 or numbered) and _between(filled[-1], text, numbered="id" in columns):
            own = _NUMBERED.match(filled[-1])
            chapters[name if numbered else own[1] if own else ""] = filled[-1]
            block = class_of_block(filled[-1]) or block
            reader.start_section()
            continue
        if text.strip() == head.words[columns["text"]]:
            continue
        others = reader.read([_cell_text(cells, column) for column in range(len(cells))])
        if not text.strip() and any(other.is_value for other in others):
            text = previous  # a feature merged over several rows
        if not text.strip():
            continue
        previous = text
        klass, said = _class(classes, cells, text, block)
        above = (words for chapter, words in chapters.items() if not chapter or name.startswith(f"{chapter}."))
        yield Requirement(
            number,
            _cell_text(cells, columns.get("id")).strip(),
            text,
            klass or ("exclusion" if classless else "unknown"),
            _cell_text(cells, columns.get("weight")).strip(),
            said,
            (*above, *(other.text for other in others)),
            read_written(
                {field: _cell_text(cells, columns.get(field)) for field in ANSWER_FIELDS},
                {status: _cell_text(cells, column) for status, column in head.marks.items()},
            ),
            others,
        )


def _cell_text(cells: Sequence[Cell], column: int | None) -> str:
    if column is None or column >= len(cells):
        return ""
    value = cells[column]
    return str(int(value)) if isinstance(value, float) and value.is_integer() else str(value)


def _between(words: str, text: str, *, numbered: bool) -> bool:
    """Whether a row's only text is a section heading: it lacks a number in a numbered list, or names a class."""
    if not text.strip():
        return True
    return not _SENTENCE.search(words.lstrip("0123456789. ")) and (numbered or class_of_block(words) is not None)


def _class(
    classes: ClassColumns, cells: list[Cell], text: str, block: RequirementClass | None
) -> tuple[RequirementClass | None, str]:
    """Return a requirement's class from its column, else from its section heading, else from its text."""
    found, said = classes.read(cells)
    if names_exclusion(text):
        return "exclusion", said
    if found is not None:
        return found, said
    own = class_in_text(text)
    if said:  # an unknown keyword could mean anything, but cannot weaken a mandatory sentence
        return ("exclusion" if own == "exclusion" else None), said
    return block or own, said
