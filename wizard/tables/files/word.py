"""Read the paragraphs and tables of a Word document, with tracked changes accepted and list numbers spelled out."""

from __future__ import annotations

import re
import zipfile
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Final
from unicodedata import normalize
from xml.etree.ElementTree import Element, TreeBuilder
from xml.parsers import expat

from wizard.checkpoint import checkpoint, with_checkpoints
from wizard.model.values.faults import FileFault
from wizard.tables.files import limits, prescan
from wizard.tables.files.refusals import WORD_REJECTION_MESSAGES

_MAX_DEPTH = 100
_MAX_COLUMNS = 64
_MAX_LEVEL = 8
_SKIPPED: Final = frozenset(("del", "moveFrom", "Fallback", "pPr", "rPr", "sdtPr"))
"""Deleted text, the second copy of a text box, and formatting."""
_CHARACTERS: Final = {"tab": "\t", "br": "\n", "cr": "\n", "noBreakHyphen": "-"}
_SYMBOLS: Final = {"F0B3": "≥", "F0A3": "≤", "F0B4": "×"}
"""Characters of the Symbol font. Any other symbol becomes a replacement character, so that it is not overlooked."""
_HEADING_STYLE: Final = re.compile(r"heading (\d)", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class WordParagraph:
    """A paragraph outside a table; its text starts with its bullet or number."""

    text: str
    heading_level: int = 0
    """From 1; 0 for body text."""


WordTable = list[list[str]]


def is_word_document(path: Path) -> bool:
    """Return whether a file is a Word archive; a damaged one is recognised by its suffix."""
    try:
        with path.open("rb") as file, prescan.open_archive(file, prescan.WORD_PART):
            return True
    except prescan.RefusedError as refused:
        return refused.reason != "archive" and path.suffix.casefold() == ".docx"


def read_word_document(path: Path) -> list[WordParagraph | WordTable]:
    """Return the paragraphs and tables of a document in order.

    Raises
    ------
    FileFault
        If the file is damaged, password-protected, malicious or too large.
    """
    try:
        with path.open("rb") as file, prescan.open_archive(file, prescan.WORD_PART) as archive:
            parts = [
                _parse_part(archive, name) for name in (prescan.WORD_PART, "word/styles.xml", "word/numbering.xml")
            ]
    except prescan.RefusedError as refused:
        message = WORD_REJECTION_MESSAGES.get(refused.reason, WORD_REJECTION_MESSAGES["damaged"])
        raise FileFault(path.name, [message.filled(**refused.values)]) from refused
    document, styles, numbering = parts
    reader = _BodyReader(styles, numbering)
    return [
        reader.read_table(block) if block.tag == "tbl" else reader.read_paragraph(block)
        for block in with_checkpoints(list(_find_outermost(document, "p", "tbl")))
    ]


def _parse_part(archive: zipfile.ZipFile, name: str) -> Element:
    """Parse a part into elements without namespace prefixes; a missing part is empty."""
    if name not in archive.namelist():
        return Element("")
    builder = TreeBuilder()
    parser = expat.ParserCreate()
    depth = 0
    count = 0

    def on_start(tag: str, attributes: dict[str, str]) -> None:
        nonlocal depth, count
        depth = depth + 1
        count = count + 1
        if depth > _MAX_DEPTH or count > limits.WORD_ELEMENTS:
            raise prescan.RefusedError("too much")
        builder.start(tag.rpartition(":")[2], {key.rpartition(":")[2]: value for key, value in attributes.items()})

    def on_end(tag: str) -> None:
        nonlocal depth
        depth -= 1
        builder.end(tag.rpartition(":")[2])

    parser.StartElementHandler = on_start
    parser.EndElementHandler = on_end
    parser.CharacterDataHandler = builder.data
    try:
        for chunk in prescan.read_xml_part(archive, name, limits.WORD_PART_BYTES):
            checkpoint()
            parser.Parse(chunk, False)
        parser.Parse(b"", True)
    except (expat.ExpatError, LookupError) as error:
        raise prescan.RefusedError("damaged") from error
    return builder.close()


def _find_outermost(parent: Element, *tags: str) -> Iterator[Element]:
    """Yield the descendants with these tags, looking through wrappers such as content controls."""
    for child in parent:
        if child.tag in tags:
            yield child
        elif child.tag not in _SKIPPED:
            yield from _find_outermost(child, *tags)


def _value(parent: Element, path: str) -> str:
    element = parent.find(path)
    return "" if element is None else element.get("val", "")


def _integer(parent: Element, path: str, default: int, maximum: int) -> int:
    text = _value(parent, path)[:9]
    return min(int(text), maximum) if text.isdecimal() else default


def _run_text(element: Element) -> str:
    if element.tag == "sym":
        return _SYMBOLS.get(element.get("char", "").upper(), "\ufffd")
    return _CHARACTERS.get(element.tag, element.text or "")


def _format_letter(number: int) -> str:
    return chr(ord("a") + (number - 1) % 26)


_NUMBER_FORMATS: Final[Mapping[str, Callable[[int], str]]] = {
    "lowerLetter": _format_letter,
    "upperLetter": lambda number: _format_letter(number).upper(),
    "decimalZero": "{:02}".format,
}


@dataclass(slots=True)
class _NumberedList:
    """The level definitions of an automatic list, and the current number on each level."""

    levels: dict[str, Element]
    counters: dict[int, int] = field(default_factory=dict)

    def next_marker(self, level: int) -> str:
        definition = self._definition(level)
        if _value(definition, "numFmt") in ("bullet", ""):
            return f"{'  ' * level}•"
        number = self.counters[level] + 1 if level in self.counters else self._start(level)
        self.counters = {above: count for above, count in self.counters.items() if above < level} | {level: number}
        return re.sub(r"%([1-9])", lambda match: self._format(int(match[1]) - 1), _value(definition, "lvlText")[:40])

    def _definition(self, level: int) -> Element:
        return self.levels.get(str(level), Element(""))

    def _start(self, level: int) -> int:
        return _integer(self._definition(level), "start", 1, limits.SHEET_ROWS)

    def _format(self, level: int) -> str:
        format_number = _NUMBER_FORMATS.get(_value(self._definition(level), "numFmt"), str)
        return format_number(self.counters.get(level, self._start(level)))


class _BodyReader:
    """Reads blocks in document order, because automatic numbers depend on the paragraphs before."""

    def __init__(self, styles: Element, numbering: Element) -> None:
        self._styles = {style.get("styleId", ""): style for style in styles.iter("style")}
        shared = {
            definition.get("abstractNumId", ""): _NumberedList({lvl.get("ilvl", ""): lvl for lvl in definition})
            for definition in numbering.findall("abstractNum")
        }
        self._lists: dict[str, _NumberedList] = {}
        for instance in numbering.findall("num"):
            if (numbered := shared.get(_value(instance, "abstractNumId"))) is not None:
                restarts = instance.find("lvlOverride/startOverride") is not None
                self._lists[instance.get("numId", "")] = _NumberedList(numbered.levels) if restarts else numbered

    def read_paragraph(self, paragraph: Element) -> WordParagraph:
        style_id = _value(paragraph, "pPr/pStyle")
        style = self._styles.get(style_id, Element(""))
        text = "".join(map(_run_text, _find_outermost(paragraph, "t", "sym", *_CHARACTERS))).strip()
        source = paragraph if paragraph.find("pPr/numPr") is not None else style
        numbered = self._lists.get(_value(source, "pPr/numPr/numId"))
        if numbered is not None and paragraph.find("pPr/rPr/del") is None:
            marker = numbered.next_marker(_integer(source, "pPr/numPr/ilvl", 0, _MAX_LEVEL))
            text = f"{marker}\t{text}".rstrip()
        heading = _HEADING_STYLE.fullmatch(_value(style, "name"))
        return WordParagraph(normalize("NFC", text[: limits.CELL_CHARACTERS]), int(heading[1]) if heading else 0)

    def read_table(self, table: Element) -> WordTable:
        return [self._read_row(row) for row in _find_outermost(table, "tr") if row.find("trPr/del") is None]

    def _read_row(self, row: Element) -> list[str]:
        """Return a row's cells by grid column; a merged cell is in its first column, as in a workbook."""
        cells = [""] * _integer(row, "trPr/gridBefore", 0, _MAX_COLUMNS)
        for cell in _find_outermost(row, "tc"):
            lines = (self.read_paragraph(paragraph).text for paragraph in _find_outermost(cell, "p"))
            cells.append("\n".join(filter(None, lines)).replace("\t", " ")[: limits.CELL_CHARACTERS])
            if len(cells) < _MAX_COLUMNS:
                cells += [""] * (_integer(cell, "tcPr/gridSpan", 1, _MAX_COLUMNS) - 1)
        return cells
