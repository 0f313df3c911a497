"""Find the rows of a price list that are marked as used, refurbished or demonstration stock."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator, Sequence
from functools import cache, lru_cache
from typing import Final

from wizard.model.imported.price_list import PriceTable, RowOfSheet
from wizard.prices.reading.part_vocabulary import MAX_LENGTH, part_vocabulary
from wizard.prices.reading.supplier_text import row_text
from wizard.tables.columns.headings import CELL_KEYWORDS, TERM_PATTERNS
from wizard.tables.files.tables import Cell

_MAX_HEADING_WORDS: Final = 8
_MAX_LABEL_WORDS: Final = 2
_MAX_MARK_LENGTH: Final = 30
_FOOTNOTE_SIGN: Final = re.compile(r"\*+|[¹²³†]")
_FOOTNOTE: Final = re.compile(rf"\s*\(?({_FOOTNOTE_SIGN.pattern})\)?\s*=?\s*\w")
"""As in “* previously owned”."""
_WHOLE_LIST: Final = re.compile(
    r"\b(?:all|alle|sämtliche) (?:\w+ )?(?:items|parts|products|goods|artikel|teile|produkte|positionen)\b(?!.*"
    r"(?:section|abschnitt|sheet|blatt|below|following|marked|markiert|gekennzeichnet))",
    re.IGNORECASE,
)
"""As in “All items in this list are used”, wherever it stands."""
_LEFT_OVER: Final = re.compile(r"[(\[][\s,;/-]*[)\]]|^[\s,;:/–-]+|[\s,;:/–-]+$")
"""What remains of “SSD (refurbished)” or “Used - SSD” without the word."""


@cache
def _used_words() -> re.Pattern[str]:
    return re.compile(part_vocabulary().unsuitable["used"].pattern, re.IGNORECASE)


def without_used_words(description: str) -> str:
    """Return a description without its condition, so that the product is recognised like a new one.

    Examples
    --------
    >>> without_used_words("Samsung PM893 1.92TB SSD (Refurbished)")
    'Samsung PM893 1.92TB SSD'
    """
    return " ".join(_LEFT_OVER.sub("", _used_words().sub("", description)).split())


def with_used_mark(name: str, mark: str) -> str:
    """Return a name or number that says that its product is used, also if the supplier has only a code for that.

    Examples
    --------
    >>> with_used_mark("PM893", "Refurbished"), with_used_mark("PM893", "Grade B")
    ('PM893 (Refurbished)', 'PM893 (used, Grade B)')
    """
    if not mark:
        return name
    return f"{name} ({mark})" if TERM_PATTERNS["plainly_used"].search(mark) else f"{name} (used, {mark})"


def mark_in_description(description: str) -> str:
    """Return the words of a description that mark its product as used, or an empty string."""
    match = _used_words().search(description[:MAX_LENGTH])
    return match[0] if match else ""


def mark_in_number(number: str) -> str:
    """Return the ending of a part number that brokers give to used stock, such as “REF”."""
    match = TERM_PATTERNS["used_number"].search(number)
    return match[0][1:] if match else ""


@lru_cache(maxsize=4096)  # A column repeats a few values.
def _mark_in_remark(text: str) -> str:
    """Return the mark in a cell or heading. In a sentence, a word such as “RMA” says nothing of the condition."""
    is_label = len(text.split()) <= _MAX_LABEL_WORDS
    marks = (match[0] for match in _used_words().finditer(text[:MAX_LENGTH]))
    return next((mark for mark in marks if is_label or not TERM_PATTERNS["vaguely_used"].fullmatch(mark)), "")


def _says_new(text: str) -> bool:
    return TERM_PATTERNS["new"].search(text) is not None


def _mark_in_heading(text: str) -> str:
    """Return the mark of a title or section. “New and used parts” and a passing remark mark nothing."""
    is_heading = len(text.split()) <= _MAX_HEADING_WORDS and not TERM_PATTERNS["on_request"].search(text)
    if _says_new(text) or not (is_heading or TERM_PATTERNS["all_rows"].search(text)):
        return ""
    return _mark_in_remark(text.replace("_", " "))


def _caption(cells: Sequence[Cell]) -> str:
    """Return the text of a row that has only one cell, or an empty string."""
    if len(cells) - cells.count("") != 1:
        return ""
    return next(str(cell) for cell in cells if cell != "")


def condition_headings(headings: Sequence[str]) -> set[str]:
    """Return the headings of the columns that state a product's condition."""
    return {heading for heading in headings if TERM_PATTERNS["condition"].search(heading) or _mark_in_remark(heading)}


def _sheet_of(number: int) -> int:
    return number.sheet if isinstance(number, RowOfSheet) else 0


def _notes(table: PriceTable) -> Iterator[tuple[int, str]]:
    """Yield the text around and between the rows, each with the position of its sheet."""
    yield from ((sheet, title) for sheet, titles in enumerate(table.titles) for title in titles)
    if len(table.titles) <= 1:
        yield from ((0, line.text) for line in table.further_text)
    for number, cells in table.cells:
        # A sentence with commas takes several cells of a CSV file.
        if _caption(cells) or (cells and isinstance(cells[0], str) and _FOOTNOTE.match(cells[0])):
            yield _sheet_of(number), row_text(cells)


def find_marked_sections(table: PriceTable) -> dict[int, str]:
    """Return the mark that each row has from its sheet, its section or a footnote, by the row's number."""
    marks: dict[int, str] = {}
    notes = [(place, text) for place, text in _notes(table) if _mark_in_remark(text)]
    for_all = {place: _mark_in_heading(text) for place, text in notes if _WHOLE_LIST.search(text)}
    footnotes = {match[1]: _mark_in_remark(text) for _, text in notes if (match := _FOOTNOTE.match(text))}
    sheet = None
    wider_mark = ""
    """The mark of the sheet, or of a heading that has further headings below it."""
    mark = ""
    follows_caption = False
    for number, cells in table.cells:
        position = _sheet_of(number)
        if position != sheet:
            sheet = position
            titles = table.titles[position] if table.titles else ()
            wider_mark = next(filter(None, map(_mark_in_heading, titles)), for_all.get(position, ""))
            mark = wider_mark
        caption = _caption(cells)
        if caption and not _FOOTNOTE.match(caption):
            if _says_new(caption):
                wider_mark = ""
            elif follows_caption and mark:
                wider_mark = mark
            mark = _mark_in_heading(caption) or wider_mark
        elif mark:
            marks[number] = mark
        elif footnotes:
            signs = (sign for cell in cells for sign in _FOOTNOTE_SIGN.findall(str(cell)))
            marks[number] = next(filter(None, map(footnotes.get, signs)), "")
        follows_caption = bool(caption)
    return marks


class ConditionReader:
    """Reads the condition from the cells of a row, apart from its description and numbers."""

    def __init__(self, headings: Sequence[str], skipped: Container[str]) -> None:
        self._headings = headings
        self._skipped = skipped
        self._conditions = condition_headings(headings)

    def read(self, cells: Sequence[Cell], of_section: str) -> str:
        """Return a row's mark. One that its own cell calls new is new in any section."""
        is_new = False
        for heading, text in self._texts(cells):
            if mark := _mark_in_remark(text):
                return mark
            if heading not in self._conditions or text.casefold() in CELL_KEYWORDS["unknown"]:
                continue
            if named := _mark_in_remark(heading):
                if TERM_PATTERNS["ticked"].fullmatch(text):
                    return named
            elif _says_new(text):
                is_new = True
            elif any(map(str.isalpha, text)):
                return text[:_MAX_MARK_LENGTH]  # No list of a supplier's codes is complete.
        return "" if is_new else of_section

    def _texts(self, cells: Sequence[Cell]) -> Iterator[tuple[str, str]]:
        for column, cell in enumerate(cells):
            heading = self._headings[column] if column < len(self._headings) else ""
            is_text = isinstance(cell, str) or heading in self._conditions
            if cell != "" and is_text and heading not in self._skipped:
                yield heading, " ".join(str(cell).split())
