"""Read a buyer's requirement list from a workbook, a CSV file, a Word document or running text."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path

from wizard.model.imported.column_meanings import TableInterpretation
from wizard.model.inputs.tender import Requirement, RequirementField, RequirementList
from wizard.model.values.faults import FileFault
from wizard.model.values.text import Text
from wizard.tables.columns.requirement_columns import split_header
from wizard.tables.files import csvtext, limits, tables
from wizard.tables.files.file_kind import file_kind
from wizard.tables.files.tables import Cell, RawTable
from wizard.tables.files.word import WordParagraph, WordTable, is_word_document, read_word_document
from wizard.tables.files.xls_prescan import MAGIC
from wizard.tender.reading.classes import ClassColumns, class_under_headings
from wizard.tender.reading.outline import has_list_markers, parse_outline, section_headings
from wizard.tender.reading.sheets import ReadResult, combine_sheets, read_sheets, require_known_fields
from wizard.tender.reading.table import classify_requirement, read_table, under_headings

_HEAD_BYTES = 1024
_OTHER_DOCUMENTS = (".doc", ".odt", ".rtf")
_DATA_FILE = re.compile(r"\s*(\{|<[?!a-zA-Z]|\[\s*[{\"])")
"""The start of JSON, XML or a web page, such as ``[{`` or ``<?xml``."""


def missing_list_fault(path: Path) -> FileFault:
    return FileFault(path.name, [Text("no requirements column was found; specify it with --map text=HEADING")])


def file_sheets(path: Path) -> list[RawTable]:
    """Return the sheets of a workbook, or the table of a CSV file. Other files have none.

    Raises
    ------
    FileFault
        If the file cannot be read.
    """
    kind = file_kind(path)
    if kind == "workbook" and not is_word_document(path) and path.suffix.casefold() not in _OTHER_DOCUMENTS:
        return list(tables.read_workbook(path, tables.ANY_SHEET).tables.values())
    return [tables.read_csv(path, "")] if kind == "csv" and path.suffix.casefold() == ".csv" else []


def open_requirements(
    path: Path, overrides: Mapping[str, str] | None = None, sheets: Sequence[RawTable] = ()
) -> ReadResult:
    """Return the column mapping of each sheet and, if one is sufficient, the list itself.

    ``sheets`` is the result of :func:`file_sheets`, if that is already known.

    Raises
    ------
    FileFault
        If the file cannot be read.
    """
    kind = file_kind(path)
    overrides = overrides or {}
    with path.open("rb") as file:
        head = file.read(_HEAD_BYTES)
    if b"%PDF-" in head:
        reason = Text("is a PDF: copy its requirements and paste them in the Tender tool, or save them as a text file")
        raise FileFault(path.name, [reason])
    if kind == "workbook" and is_word_document(path):
        require_known_fields(path.name, (), overrides)
        return _read_document(path.name, read_word_document(path), overrides)
    if path.suffix.casefold() in _OTHER_DOCUMENTS:
        raise FileFault(path.name, [Text("cannot be read in this format: save it as .docx, or paste its text")])
    if kind != "workbook":
        require_known_fields(path.name, (), overrides)
        return _read_text_file(path, overrides)
    sheets = sheets or file_sheets(path)
    require_known_fields(path.name, [sheet.name for sheet in sheets], overrides)
    summaries, listed = _read_sheets(path.name, sheets, overrides)
    return summaries, listed.unfillable() if listed and head.startswith(MAGIC) else listed


def _read_sheets(file: str, sheets: Iterable[RawTable], overrides: Mapping[str, str]) -> ReadResult:
    """Read the lists of all sheets; a lone column of text is read as running text."""
    results = read_sheets(file, [sheet for sheet in sheets if sheet.header], overrides)
    is_plain = len(results) == 1 and not (results[0].listed and results[0].listed.is_fillable)
    if is_plain and (lines := _single_column(results[0].table)):
        return _read_outline(file, lines, results[0].overrides, is_wrapped=False)
    return combine_sheets(results)


def _single_column(table: RawTable) -> list[WordParagraph]:
    """Return the cells of a table that has at most one per row; otherwise nothing."""
    rows = [[text for cell in row if (text := str(cell)).strip()] for row in _all_rows(table)]
    return [] if any(row[1:] for row in rows) else [WordParagraph(row[0]) for row in rows if row]


def _all_rows(table: RawTable) -> list[Sequence[Cell]]:
    return [table.header, *(cells for _, cells in table.rows)]


def _read_text_file(path: Path, overrides: Mapping[str, str]) -> ReadResult:
    """Read a text file as a table if it has columns, otherwise line by line."""
    table = tables.read_csv(path, "")
    _, header = split_header(table, overrides)
    if header.mapped_count > 1:
        return _read_sheets(path.name, [table], overrides)
    text = tables.read_text_source(path).text
    lines = text.splitlines()
    width, rows = Counter(map(len, _all_rows(table))).most_common(1)[0]
    is_grid = width > 1 and 3 * rows > 2 * (len(table.rows) + 1)
    delimiter, _ = csvtext.detect_delimiter(text)
    is_csv = path.suffix.casefold() == ".csv"
    has_columns = bool(header.mapped_count) if delimiter == "\t" else delimiter != "," or is_csv
    has_markers = not header.mapped_count and has_list_markers([line for line in lines if line.strip()])
    if (is_grid and has_columns and not has_markers) or (is_csv and width == 1 == max(map(len, _all_rows(table)))):
        return _read_sheets(path.name, [table], overrides)
    if _DATA_FILE.match(text):
        raise FileFault(path.name, [Text("is not a requirements list: choose a workbook, CSV, Word or text file")])
    paragraphs = [WordParagraph(line[: limits.CELL_CHARACTERS]) for line in lines[: limits.TEXT_LINES + 1]]
    return _read_outline(path.name, paragraphs, overrides, is_wrapped=True)


def _read_outline(
    file: str, paragraphs: Sequence[WordParagraph], overrides: Mapping[str, str], *, is_wrapped: bool
) -> ReadResult:
    """Read running text, which has no columns to map."""
    if len(paragraphs) > limits.TEXT_LINES:
        raise FileFault(file, [Text("has more than {n:line|lines}: keep only the requirements", n=limits.TEXT_LINES)])
    headings: dict[RequirementField, str] = {"class": ""} if overrides.get("class") == "" else {}
    requirements = []
    for row, item in enumerate(parse_outline(paragraphs, is_wrapped=is_wrapped), 1):
        klass, words = classify_requirement(
            ClassColumns(0), [item.class_words], item.text, class_under_headings(item.headings)
        )
        klass = klass or ("exclusion" if headings else "unknown")
        requirements.append(Requirement(row, item.id, item.text, klass, class_words=words, beside=item.headings))
    if not requirements:
        raise FileFault(file, [Text("contains no requirements")])
    listed = RequirementList(file, "", {}, headings, tuple(requirements), is_fillable=False)
    return (TableInterpretation("", ()),), listed


def _read_document(file: str, blocks: Sequence[WordParagraph | WordTable], overrides: Mapping[str, str]) -> ReadResult:
    """Read all requirement tables of a Word document as one list; without any, read its whole text."""
    results = list(_read_document_tables(file, blocks, overrides))
    if not results:
        return _read_outline(file, list(_document_lines(blocks)), overrides, is_wrapped=False)
    requirements = (requirement for _, listed in results for requirement in listed.requirements)
    numbered = tuple(replace(requirement, row=row) for row, requirement in enumerate(requirements, 1))
    summary, first = results[0]
    has_other_text = len(results) < sum(
        not isinstance(block, WordParagraph) or bool(block.text and not block.heading_level) for block in blocks
    )
    return (summary,), replace(first.unfillable(), requirements=numbered, has_other_text=has_other_text)


def _read_document_tables(
    file: str, blocks: Sequence[WordParagraph | WordTable], overrides: Mapping[str, str]
) -> Iterator[tuple[TableInterpretation, RequirementList]]:
    """Yield each table's list under its headings. A table without a header continues the previous one."""
    headings: list[WordParagraph] = []
    between: list[WordParagraph] = []
    header: list[str] = []
    for block in blocks:
        if isinstance(block, WordParagraph):
            between.append(block)
            continue
        headings = section_headings(between, headings)
        between = []
        table = _build_table(block)
        own = {field: title for field, title in overrides.items() if not title or _has_heading(block, title)}
        if header and len(table.header) == len(header) and split_header(table, own)[1].mapped_count < 2:
            table = _build_table([header, *block])
            own = dict(overrides)
        summary, listed = read_table(file, table, own)
        if listed is not None:
            header = [column.heading for column in summary.columns]
            titles = tuple(" ".join(heading.text.split()) for heading in headings)
            requirements = tuple(under_headings(requirement, titles) for requirement in listed.requirements)
            yield summary, replace(listed, requirements=requirements)


def _has_heading(table: WordTable, title: str) -> bool:
    return any(cell.strip().casefold() == title.casefold() for row in table for cell in row)


def _build_table(rows: WordTable) -> RawTable:
    return tables.build_table("", ((number, list[Cell](row)) for number, row in enumerate(rows, 1)))


def _document_lines(blocks: Iterable[WordParagraph | WordTable]) -> Iterator[WordParagraph]:
    for block in blocks:
        if isinstance(block, WordParagraph):
            yield block
        else:
            yield from (WordParagraph("\t".join(row).strip()) for row in block)
