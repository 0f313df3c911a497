"""Write a bid's answers into the buyer's own list, using the buyer's wording, or else onto an answer sheet."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path

from wizard.documents.in_place.formulas import CellRange, parse_range
from wizard.documents.workbook.answer_sheet import AnswerRow, answer_sheet
from wizard.model.inputs.tender import (
    ANSWER_FIELDS,
    STATUS_SYNONYMS,
    Answer,
    AnswerStatus,
    RequirementField,
    RequirementList,
)
from wizard.model.sales.offer import Offer
from wizard.model.values.faults import with_fault_source
from wizard.model.values.text import Language, Text
from wizard.tables.files import csvtext, tables
from wizard.tender.answering.answers import ANSWER_STATUS_LABELS
from wizard.tender.buyer_files.csv_writer import fill_csv
from wizard.tender.buyer_files.workbook_writer import FilledFile, SheetNumbers, fill_workbook, read_dropdown_lists
from wizard.tender.parsing.rows import parse_requirement_row
from wizard.tender.reading.answers import parse_choices

_CROSS = "x"
_FREE_TEXT_HEADING = re.compile(r"antwort|angabe|answer|response", re.IGNORECASE)
"""Headings of answer columns that may hold a requested figure, such as “Bidder's response”."""
_AllowedValues = tuple[str, ...]


def fill_requirement_list(
    path: Path,
    requirement_list: RequirementList | None,
    answers: tuple[Answer, ...],
    language: Language,
    numbers: Mapping[str, SheetNumbers] | None = None,
) -> FilledFile:
    """Return the buyer's file with the answers on every sheet that has columns for them, and a schedule's numbers.

    Raises
    ------
    FileFault
        If the file cannot be filled.
    """
    content = path.read_bytes()
    is_workbook = content[:4] == b"PK\x03\x04"
    cells: dict[str, dict[tuple[int, int], str]] = {}
    refused: list[Text] = []
    with with_fault_source(path.name):
        sheets = () if requirement_list is None else requirement_list.sheets
        for sheet in (sheet for sheet in sheets if sheet.is_fillable):
            validations = _CellValidations(path, content, sheet) if is_workbook else None
            texts = cells[sheet.sheet] = {}
            for answer in answers_on([sheet], answers):
                for column, text in _answer_cells(answer, sheet, validations, language):
                    if text is None:
                        name = answer.requirement.name
                        refused.append(
                            Text("{name}: the buyer’s list has no matching option for this answer", name=name)
                        )
                    else:
                        texts[answer.requirement.row, column] = text
        if is_workbook:
            filled = fill_workbook(content, cells, numbers)
        else:
            delimiter, _ = csvtext.detect_delimiter(csvtext.decode_text(content))
            mark = "." if delimiter == "," else language.usage.decimal
            prices = numbers[""].cells if numbers else {}
            fields = {position: f"{price:f}".replace(".", mark) for position, price in prices.items()}
            filled = fill_csv(content, delimiter, {**cells.get("", {}), **fields})
    filled.refused += refused
    return filled


def answers_on(sheets: Iterable[RequirementList], answers: Iterable[Answer]) -> tuple[Answer, ...]:
    """Return the answers to the requirements of some sheets."""
    positions = {requirement.position for sheet in sheets for requirement in sheet.requirements}
    return tuple(answer for answer in answers if answer.requirement.position in positions)


def write_answer_sheet(offer: Offer, answers: tuple[Answer, ...], language: Language) -> FilledFile:
    """Return a workbook of the requirements and their answers; open ones are left blank."""
    numbered_sheets = {answer.requirement.sheet for answer in answers if answer.requirement.id}

    def build_row(answer: Answer) -> AnswerRow:
        requirement = answer.requirement
        written = answer.requirement.written
        as_written = written.words.get("answer", "") if written is not None and answer.own else ""
        status = as_written if answer.status is None else ANSWER_STATUS_LABELS[answer.status].render(language)
        value = "" if answer.value is None else answer.value.render(language)
        comment = "" if answer.comment is None else answer.comment.render(language)
        number = requirement.id if requirement.sheet in numbered_sheets else str(requirement.row)
        return AnswerRow(requirement.headings, (number, requirement.full_text, status, value, comment, answer.evidence))

    return FilledFile(answer_sheet(offer, [build_row(answer) for answer in answers], language))


class _CellValidations:
    """The values that the workbook's drop-down validations allow in each cell."""

    def __init__(self, path: Path, content: bytes, requirement_list: RequirementList) -> None:
        self._path = path
        self._sheet = requirement_list.sheet
        self._validations = [
            (_parse_ranges(area), formula) for area, formula in read_dropdown_lists(content, requirement_list.sheet)
        ]
        self._cache: dict[str, _AllowedValues | None] = {}

    def allowed_values(self, row: int, column: int) -> _AllowedValues | None:
        """Return the values allowed in a cell: empty if it is unrestricted, None if they cannot be determined."""
        for ranges, formula in self._validations:
            if any(area.contains((row, column)) for area in ranges):
                if formula not in self._cache:
                    self._cache[formula] = self._resolve_formula(formula)
                return self._cache[formula]
        return ()

    def _resolve_formula(self, formula: str) -> _AllowedValues | None:
        if formula.startswith('"'):
            return tuple(word.strip() for word in formula.strip('"').split(","))
        area = parse_range(formula, self._sheet)
        if area is None:
            return None
        sheets = tables.read_workbook(self._path, frozenset({tables.normalise_sheet_name(area.sheet)})).tables
        table = next(iter(sheets.values()), None)
        if table is None:
            return None
        header_row: tuple[int, list[tables.Cell]] = (table.first_row, list(table.header))
        values = (
            str(cell).strip()
            for row, cells in (header_row, *table.rows)
            if area.top <= row <= area.bottom
            for cell in cells[area.left : area.right + 1]
        )
        return tuple(value for value in values if value) or None


def _parse_ranges(areas: str) -> list[CellRange]:
    """Parse a space-separated list of cell ranges."""
    return list(filter(None, (parse_range(area, "") for area in areas.split())))


def _answer_cells(
    answer: Answer, requirement_list: RequirementList, validations: _CellValidations | None, language: Language
) -> Iterator[tuple[int, str | None]]:
    """Yield an answer's columns and texts; the text is None if the buyer offers no matching choice."""
    if answer.status is None:
        return
    if requirement_list.marks:
        yield from _mark_cells(answer, answer.status, requirement_list.marks, validations)
    for field in ANSWER_FIELDS:
        if field not in requirement_list.columns or field in answer.kept:
            continue
        column = requirement_list.columns[field]
        if field == "answer":
            allowed = () if validations is None else validations.allowed_values(answer.requirement.row, column)
            yield column, _status_text(answer, allowed, requirement_list.headings[field], language)
        elif text := _field_text(answer, field, requirement_list.columns, language):
            yield column, text


def _mark_cells(
    answer: Answer, status: AnswerStatus, marks: Mapping[AnswerStatus, int], validations: _CellValidations | None
) -> Iterator[tuple[int, str | None]]:
    """Yield the answer's cross unless it is already there, and clear conflicting manual crosses."""
    written = answer.requirement.written
    crosses = frozenset[AnswerStatus]() if written is None else written.crosses
    if written is not None and crosses and written.status == status:
        return
    heading: AnswerStatus = "fulfilled" if status == "equivalent" and status not in marks else status
    column = marks.get(heading)
    if column is None:
        yield 0, None  # The list has no column for this status; without a text, the column is not used.
    else:
        yield column, _cross_text(answer.requirement.row, column, validations)
    for other in crosses:
        if other != heading:
            yield marks[other], ""


def _cross_text(row: int, column: int, validations: _CellValidations | None) -> str | None:
    """Return the mark that a cell accepts; None if its allowed values cannot be determined."""
    if validations is None:
        return _CROSS
    allowed = validations.allowed_values(row, column)
    if allowed is None:
        return None
    return allowed[0] if allowed else _CROSS


def _status_text(answer: Answer, allowed: _AllowedValues | None, heading: str, language: Language) -> str | None:
    """Return the status in the buyer's wording, from the cell's list or the heading, else the default label."""
    if allowed is None or answer.status is None:
        return None
    options = allowed or parse_choices(heading)
    if options:
        by_casefold = {word.casefold(): word for word in options}
        return next((by_casefold[word] for word in STATUS_SYNONYMS[answer.status] if word in by_casefold), None)
    row = parse_requirement_row(answer.requirement, machine=answer.machine)
    figure_wanted = any(condition.asks_figure for condition in row.conditions)
    if figure_wanted and answer.value is not None and _FREE_TEXT_HEADING.search(heading):
        return answer.value.render(language)
    return ANSWER_STATUS_LABELS[answer.status].render(language)


def _field_text(
    answer: Answer, field: RequirementField, columns: Mapping[RequirementField, int], language: Language
) -> str:
    """Return the comment, value or evidence; a value or evidence without its own column joins the comment."""
    value = "" if answer.value is None else answer.value.render(language)
    if field != "comment":
        return value if field == "value" else answer.evidence
    comment = "" if answer.comment is None else answer.comment.render(language)
    if "value" not in columns and not all(figure in comment for figure in value.split(", ")):
        comment = f"{comment} ({value})" if comment else value
    if "evidence" not in columns and answer.evidence:
        comment = f"{comment} ({answer.evidence})" if comment else answer.evidence
    return comment
