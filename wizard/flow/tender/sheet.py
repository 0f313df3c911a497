"""Write a bid's answers into the buyer's own list, using the buyer's wording."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from pathlib import Path

from wizard.documents.buyers.csv_file import fill_csv
from wizard.documents.buyers.file import Filled, choices, fill_workbook
from wizard.documents.buyers.sheet import REFERENCE, column_number
from wizard.flow.tender.answers import STATUS_WORDS
from wizard.flow.tender.rows import parse_row
from wizard.importers.files import csvtext, tables
from wizard.importers.tender.answers import offered
from wizard.model.faults import naming
from wizard.model.tender import ANSWER_FIELDS, BUYERS_WORDS, Answer, AnswerStatus, RequirementField, RequirementList
from wizard.model.text import Language, Text

_CROSS = "x"
_SHEET = re.compile(r"(?:'?(?P<sheet>[^!]+?)'?!)?(?P<area>\$?[A-Z]{1,3}\$?\d+(?::\$?[A-Z]{1,3}\$?\d+)?)")
_FREE = re.compile(r"antwort|angabe|answer|response", re.IGNORECASE)
"""Headings of answer columns that may hold a requested figure."""
_Words = tuple[str, ...]


def fill_list(path: Path, listed: RequirementList, found: tuple[Answer, ...], language: Language) -> Filled:
    """Return the buyer's list with the answers filled in.

    Raises
    ------
    FileFault
        If the file cannot be filled.
    """
    content = path.read_bytes()
    in_workbook = content[:4] == b"PK\x03\x04"
    cells: dict[tuple[int, int], str] = {}
    refused: list[Text] = []
    with naming(path.name):
        lists = _Choices(path, content, listed) if in_workbook else None
        for one in found:
            for column, words in _cells(one, listed, lists, language):
                if words is None:
                    name = one.requirement.id or str(one.requirement.row)
                    refused.append(Text("{name}: the buyer’s list has no matching option for this answer", name=name))
                else:
                    cells[one.requirement.row, column] = words
        if in_workbook:
            filled = fill_workbook(content, listed.sheet, cells)
        else:
            filled = fill_csv(content, csvtext.delimiter(csvtext.decode(content))[0], cells)
    filled.refused += refused
    return filled


class _Choices:
    """The values that the workbook's drop-down validations allow in each cell."""

    def __init__(self, path: Path, content: bytes, listed: RequirementList) -> None:
        self._path, self._sheet = path, listed.sheet
        self._lists = [(_places(area), formula) for area, formula in choices(content, listed.sheet)]
        self._known: dict[str, _Words | None] = {}

    def at(self, row: int, column: int) -> _Words | None:
        """Return the values allowed in a cell: empty if it is unrestricted, None if they cannot be determined."""
        for places, formula in self._lists:
            if any(top <= row <= bottom and left <= column <= right for top, left, bottom, right in places):
                if formula not in self._known:
                    self._known[formula] = self._words(formula)
                return self._known[formula]
        return ()

    def _words(self, formula: str) -> _Words | None:
        if formula.startswith('"'):
            return tuple(word.strip() for word in formula.strip('"').split(","))
        where = _SHEET.fullmatch(formula)
        if where is None:
            return None
        name = where["sheet"] or self._sheet
        table = next(iter(tables.read_workbook(self._path, frozenset({tables.fold_name(name)})).tables.values()), None)
        if table is None:
            return None
        ((top, left, bottom, right),) = _places(where["area"].replace("$", ""))
        head: tuple[int, list[tables.Cell]] = (table.rows[0][0] - 1 if table.rows else top, list(table.header))
        words = (
            str(cell).strip()
            for row, cells in (head, *table.rows)
            if top <= row <= bottom
            for cell in cells[left : right + 1]
        )
        return tuple(word for word in words if word) or None


def _places(areas: str) -> list[tuple[int, int, int, int]]:
    """Return the first row, first column, last row and last column of each range."""
    found = []
    for area in areas.split():
        ends = [(int(each[2]), column_number(each[1])) for each in REFERENCE.finditer(area)]
        if ends:
            found.append((*ends[0], *ends[-1]))
    return found


def _cells(
    one: Answer, listed: RequirementList, lists: _Choices | None, language: Language
) -> Iterator[tuple[int, str | None]]:
    """Yield an answer's columns and texts; the text is None if the buyer offers no matching choice."""
    if one.status is None:
        return
    if listed.marks:
        yield from _marks(one, one.status, listed.marks, lists)
    for field in ANSWER_FIELDS:
        if field not in listed.columns or field in one.kept:
            continue
        column = listed.columns[field]
        if field == "answer":
            admitted = () if lists is None else lists.at(one.requirement.row, column)
            yield column, _status(one, admitted, listed.headings[field], language)
        elif words := _words(one, field, listed.columns, language):
            yield column, words


def _marks(
    one: Answer, status: AnswerStatus, marks: Mapping[AnswerStatus, int], lists: _Choices | None
) -> Iterator[tuple[int, str | None]]:
    """Yield the answer's cross unless it is already there, and clear conflicting manual crosses."""
    written = one.requirement.written
    crosses = frozenset[AnswerStatus]() if written is None else written.crosses
    if written is not None and crosses and written.status == status:
        return
    heading: AnswerStatus = "fulfilled" if status == "equivalent" and status not in marks else status
    column = marks.get(heading)
    words = () if lists is None or column is None else lists.at(one.requirement.row, column)
    yield (column or 0), (None if column is None or words is None else words[0] if words else _CROSS)
    yield from ((marks[other], "") for other in crosses if other != heading)


def _status(one: Answer, admitted: _Words | None, heading: str, language: Language) -> str | None:
    """Return the status in the buyer's wording, from the cell's list or the heading, else the default label."""
    if admitted is None or one.status is None:
        return None
    known = admitted or offered(heading)
    if known:
        folded = {word.casefold(): word for word in known}
        return next((folded[word] for word in BUYERS_WORDS[one.status] if word in folded), None)
    figure_wanted = any(condition.asks_figure for condition in parse_row(one.requirement).conditions)
    if figure_wanted and one.value is not None and _FREE.search(heading):
        return one.value.render(language)
    return STATUS_WORDS[one.status].render(language)


def _words(one: Answer, field: RequirementField, columns: Mapping[RequirementField, int], language: Language) -> str:
    """Return the comment, value or evidence; a value or evidence without its own column joins the comment."""
    value = "" if one.value is None else one.value.render(language)
    if field != "comment":
        return value if field == "value" else one.evidence
    comment = "" if one.comment is None else one.comment.render(language)
    if "value" not in columns and not all(figure in comment for figure in value.split(", ")):
        comment = f"{comment} ({value})" if comment else value
    if "evidence" not in columns and one.evidence:
        comment = f"{comment} ({one.evidence})" if comment else one.evidence
    return comment
