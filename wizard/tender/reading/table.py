"""Read the requirements in one table of a buyer's list, and explain how its columns were mapped."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace

from wizard.model.imported.column_meanings import (
    REASON_CELLS,
    REASON_HEADING,
    REASON_USER_CHOICE,
    ColumnCertainty,
    ColumnMeaning,
    TableInterpretation,
    cells_as_text,
)
from wizard.model.inputs.tender import (
    ANSWER_FIELDS,
    Requirement,
    RequirementClass,
    RequirementField,
    RequirementList,
)
from wizard.model.values.text import Text
from wizard.tables.columns.headings import REQUIREMENT_HEADINGS
from wizard.tables.columns.requirement_columns import RequirementHeader, heading_bound, parse_header, split_header
from wizard.tables.files.tables import Cell, RawTable
from wizard.tender.reading.answers import read_bidder_answer
from wizard.tender.reading.cells import RequirementCellReader, is_rating
from wizard.tender.reading.classes import (
    ClassColumns,
    class_from_section_heading,
    class_in_text,
    class_under_headings,
    declares_exclusion,
    find_class_columns,
)
from wizard.tender.reading.marks import normalise_mark
from wizard.tender.reading.titles import ClassTitle, cell_text, find_class_titles, is_short_title, non_empty_texts

_HEADER_SEARCH_ROWS = 60
_PREVIEW_ROWS = 3
_MAX_DEPTH = 4
_SECTION_NUMBER = re.compile(r"(\d+(?:\.\d+)*)\.?\s")
_NUMBERED_HEADING_CELLS = 2


def read_table(
    file: str, table: RawTable, overrides: Mapping[str, str]
) -> tuple[TableInterpretation, RequirementList | None]:
    """Return a table's column mapping and, if it has a requirements column, its list."""
    body, header = split_header(table, overrides)
    parsed = _parse_list(file, body, header, overrides) if _has_requirements(body, header) else None
    if parsed is None:
        shown = body if header.mapped_count else start_at_fullest_row(table)
        return _summarise_columns(shown, header, header.columns, overrides), None
    preview_rows = {requirement.row for requirement in parsed.requirements[:_PREVIEW_ROWS]}
    body = replace(body, rows=tuple(row for row in body.rows if row[0] in preview_rows))
    return _summarise_columns(body, header, parsed.columns, overrides), parsed


def table_titles(table: RawTable, overrides: Mapping[str, str]) -> list[str]:
    """Return the titles above a table's header row."""
    body, _ = split_header(table, overrides)
    count = max(len(table.rows) - len(body.rows), 0)
    rows = map(non_empty_texts, (table.header, *(cells for _, cells in table.rows[:count]))[:count])
    return [texts[0] for texts in rows if len(texts) == 1 and is_short_title(texts[0])]


def _has_requirements(body: RawTable, header: RequirementHeader) -> bool:
    """Whether a requirements column is known; a title such as "Specification" above a wider table is not one."""
    is_title = len(non_empty_texts(header.headings)) == 1 and any(non_empty_texts(row)[1:] for _, row in body.rows)
    return "text" in header.columns and not is_title


def start_at_fullest_row(table: RawTable) -> RawTable:
    """Use the fullest row as the header, so that the user can pick columns if no heading is known."""
    rows = [table.header, *(cells_as_text(cells) for _, cells in table.rows[:_HEADER_SEARCH_ROWS])]
    index = max(range(len(rows)), key=lambda index: len(non_empty_texts(rows[index])))
    return replace(table, header=rows[index], rows=table.rows[index:])


def _summarise_columns(
    table: RawTable, header: RequirementHeader, columns: Mapping[RequirementField, int], overrides: Mapping[str, str]
) -> TableInterpretation:
    """Return the first rows of a list and the reason for each column's mapping."""
    meanings = [ColumnMeaning(heading.strip()) for heading in table.header]
    by_heading = parse_header(table.header, {}).columns
    for column in header.status_columns.values():
        meanings[column] = replace(
            meanings[column], field="answer", reason=Text("tick-box column"), sure=ColumnCertainty.CERTAIN
        )
    for field, column in columns.items():
        if by_heading.get(field) == column:
            reason = REASON_HEADING
        elif field in overrides:
            reason = REASON_USER_CHOICE
        else:
            reason = REASON_CELLS
        meanings[column] = replace(meanings[column], field=field, reason=reason, sure=ColumnCertainty.CERTAIN)
    preview = tuple(cells_as_text(cells) for _, cells in table.rows[:_PREVIEW_ROWS])
    return TableInterpretation(table.name, tuple(meanings), preview)


def _parse_list(
    file: str, table: RawTable, header: RequirementHeader, overrides: Mapping[str, str]
) -> RequirementList | None:
    """Return the requirement list in a table, or None."""
    columns = dict(header.columns)
    likely = columns.pop("class", None)
    taken = {*columns.values(), *header.status_columns.values()}
    free = [column for column in range(len(header.headings)) if column not in taken]
    classes = ClassColumns()
    if overrides.get("class") != "":
        data_rows = [cells for _, cells in table.rows if len(non_empty_texts(cells)) > 1]
        classes = find_class_columns(header.headings, data_rows, free, likely, explicit="class" in overrides)
    if classes.columns:
        columns["class"] = classes.columns[0]
    titles = find_class_titles(table.rows, columns, classes)
    requirements = tuple(
        _iter_requirements(table.rows, header, columns, classes, titles, classless=overrides.get("class") == "")
    )
    headings = {field: header.headings[column] for field, column in columns.items()}
    headings |= {field: "" for field in REQUIREMENT_HEADINGS if overrides.get(field) == ""}
    if not requirements:
        return None
    rows = {requirement.row for requirement in requirements}
    filled = {column for row, cells in table.rows if row in rows for column, cell in enumerate(cells) if cell != ""}
    empty = (header.headings[column].strip() for column in free if column not in filled)
    empty_columns = tuple(filter(None, empty))
    has_answer_column = "answer" in columns or bool(header.status_columns)
    lacking: RequirementField = "comment" if has_answer_column else "answer"
    return RequirementList(
        file,
        table.name,
        columns,
        headings,
        requirements,
        header.status_columns,
        is_fillable=header.is_answerable,
        empty_columns=empty_columns,
        error_rows=table.error_rows,
        unclassified_titles=tuple(title.text for title in titles.values() if title.is_doubtful),
        proposed_field=lacking if len(empty_columns) == 1 and lacking not in headings else None,
    )


class _SectionHeadings:
    """The headings above the current row. Numbers show how they nest; so does a heading directly below another."""

    def __init__(self) -> None:
        self._numbered: dict[str, str] = {}
        self._latest_number = ""
        self._continues_numbers = False
        self._unnumbered: list[str] = []
        self._adjacent: list[str] = []

    def add(self, title: str, number: str) -> None:
        """Start a section."""
        if number:
            self._numbered[number] = title
            self._latest_number = number
            self._adjacent = []
            self._continues_numbers = False
            return
        self._adjacent = [*filter(is_short_title, self._adjacent[-_MAX_DEPTH:]), title]
        self._unnumbered = [*self._unnumbered[: -len(self._adjacent)], *self._adjacent]

    def above(self, row_id: str) -> tuple[str, ...]:
        """Return the headings of the next requirement. If the rows do not continue their numbers, the latest counts."""
        self._adjacent = []
        self._continues_numbers |= row_id.startswith(f"{self._latest_number}.")
        number = row_id if self._continues_numbers else f"{self._latest_number}."
        return (
            *(title for start, title in self._numbered.items() if number.startswith(f"{start}.")),
            *self._unnumbered,
        )


def _iter_requirements(
    rows: Sequence[tuple[int, list[Cell]]],
    header: RequirementHeader,
    columns: Mapping[RequirementField, int],
    classes: ClassColumns,
    titles: Mapping[int, ClassTitle],
    *,
    classless: bool,
) -> Iterator[Requirement]:
    """Yield the requirements, each with the section headings above it."""
    reader = RequirementCellReader(header, columns, classes)
    previous = ""
    sections = _SectionHeadings()
    bound = heading_bound(header.headings[columns["text"]])
    section_class: RequirementClass | None = None
    ids = [cell_text(cells, columns.get("id")).strip().rstrip(".") for _, cells in rows]
    for index, (number, cells) in enumerate(rows):
        row_id = ids[index]
        next_id = ids[index + 1] if index + 1 < len(ids) else ""
        text = cell_text(cells, columns["text"])
        filled = non_empty_texts(cells)
        if text.strip() and "id" in columns and "comment" in columns:  # a heading may have a remark
            filled = non_empty_texts([cell for column, cell in enumerate(cells) if column != columns["comment"]])
        numbered = len(filled) == _NUMBERED_HEADING_CELLS and bool(row_id) and next_id.startswith(f"{row_id}.")
        has_id = "id" in columns
        if number in titles or (
            (len(filled) == 1 or numbered) and _is_section_heading(filled[-1], text, numbered=has_id)
        ):
            title = titles[number].text if number in titles else filled[-1]
            sections.add(title, row_id if numbered else _section_number(title))
            section_class = class_from_section_heading(title) or section_class
            reader.start_section()
            continue
        if text.strip() == header.headings[columns["text"]]:
            continue
        others = reader.read_row([cell_text(cells, column) for column in range(len(cells))])
        if not text.strip() and any(other.is_value for other in others):
            text = previous  # a feature merged over several rows
        if not text.strip():
            continue
        previous = text
        klass, class_text = classify_requirement(classes, cells, text, section_class)
        if klass is None:
            klass = "exclusion" if classless else "unknown"
        answer_texts = {field: cell_text(cells, columns.get(field)) for field in ANSWER_FIELDS}
        status_texts = {status: cell_text(cells, column) for status, column in header.status_columns.items()}
        yield Requirement(
            row=number,
            id=cell_text(cells, columns.get("id")).strip(),
            text=text,
            klass=klass,
            weight=cell_text(cells, columns.get("weight")).strip(),
            class_words=class_text,
            beside=(*sections.above(row_id), *(other.text for other in others)),
            written=read_bidder_answer(answer_texts, status_texts),
            cells=others,
            bound=bound,
            unknown_mark="" if declares_exclusion(text) else _unknown_mark(classes, cells),
        )


def _unknown_mark(classes: ClassColumns, cells: Sequence[Cell]) -> str:
    """Return a mark that names no known class. A column of subjects, such as “Storage”, has no marks."""
    klass, text = classes.read_class(cells)
    is_mark = classes.has_keywords or is_rating(text)
    return normalise_mark(text) if klass is None and is_mark else ""


def _section_number(title: str) -> str:
    match = _SECTION_NUMBER.match(title)
    return match[1] if match else ""


def _is_section_heading(content: str, text: str, *, numbered: bool) -> bool:
    """Whether a row's only text is a section heading: it lacks a number in a numbered list, or names a class."""
    if not text.strip():
        return True
    return is_short_title(content) and (numbered or class_from_section_heading(content) is not None)


def under_headings(requirement: Requirement, headings: tuple[str, ...]) -> Requirement:
    """Return a requirement with the headings of its table, which give it a class if it has none."""
    is_unclassified = requirement.klass == "unknown" and not requirement.class_words
    klass = (class_under_headings(headings) if is_unclassified else None) or requirement.klass
    return replace(requirement, klass=klass, beside=(*headings, *requirement.beside))


def classify_requirement(
    classes: ClassColumns, cells: list[Cell], text: str, section_class: RequirementClass | None
) -> tuple[RequirementClass | None, str]:
    """Return a requirement's class from its column, else from its section heading, else from its text."""
    from_column, class_text = classes.read_class(cells)
    if declares_exclusion(text):
        return "exclusion", class_text
    if from_column is not None:
        return from_column, class_text
    from_text = class_in_text(text)
    if class_text:  # an unknown keyword could mean anything, but cannot weaken a mandatory sentence
        return ("exclusion" if from_text == "exclusion" else None), class_text
    return section_class or from_text, class_text
