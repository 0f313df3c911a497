"""Split running text into requirements: bullets, numbered paragraphs, tab-separated rows or plain lines.

Each requirement keeps the headings and lead-ins above it, since "256 GB RAM" under "Management server" is not about the
cluster. A line that could be either a heading or a requirement counts as both.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Final

from wizard.checkpoint import with_checkpoints
from wizard.tables.columns.requirement_columns import is_known_heading
from wizard.tables.files import limits
from wizard.tables.files.word import WordParagraph
from wizard.tender.reading.classes import class_from_section_heading, class_in_text, parse_class

_BULLET: Final = re.compile(r"([•·▪■●○◦‣➢►\uf000-\uf0ff])\s*|([-–—*o])\s+")
"""The marker of “• Rails” or “- Rails”. Word's symbol fonts use the private range from U+F000."""
_LETTER: Final = re.compile(r"(\(?[a-z]\)|[a-z]\.(?=\t))\s+")
"""The marker of “a) Rails” or “(a) Rails”; a letter with a full stop needs a tab after it."""
_NUMBER: Final = re.compile(
    r"(\(\d{1,3}\)|\d{1,3}(?:\.\d{1,3})*[.)]|\d{1,3}(?:\.\d{1,2})+(?!\s+(?:[kmgt]i?b|[mg]hz|gbit|gbe|k?w|dwpd|x|×|%|"
    r"zoll|inch|he|u|h|std|stunden?|hours?|min|jahre?|years?)(?!\w)))\s+",
    re.IGNORECASE,
)
"""An outline number, as in “2.1 Backup” or “(3) Backup”, but not the quantity in “3.84 TB per drive”."""
_SERIAL: Final = re.compile(r"((?P<prefix>[A-Z]{1,5}[-.]?|)(?P<serial>\d{1,4}))(?P<gap>:?\s+)")
"""``7`` or ``REQ-7``, which is a number only as part of a series: "4 servers" and "LTO-9" are not."""
_PAGE_NUMBER: Final = re.compile(r"(seite|page) \d+( ?(von|of|/) ?\d+)?|- ?\d+ ?-|[-=_*\s]+", re.IGNORECASE)
"""A page number or a rule, such as “Page 2 of 9”, “- 2 -” or “-----”."""
_OPEN_END: Final = re.compile(
    r"(\w-|[,/(]|\b(und|oder|mit|je|pro|für|von|der|die|das|des|eine?[mnrs]?|mind\.|mindestens|"
    r"and|or|with|per|for|of|the|an?|to|least))$"
)
"""The end of a line that must continue, as in “two servers with” or “Arbeits-”."""
_LOT: Final = re.compile(r"\b(los|lot|teil|part|kapitel|chapter|anlage|annex) \d+|(?<!\d)\d+[/-]\d+", re.IGNORECASE)
"""A number in a title that is no amount, as in “Lot 2” or “Tender 2025/17”."""
_NAMES_DEVICE: Final = re.compile(r"(servers?|systeme?|systems|switch(es|e)?|clients?|storage|backup)$", re.IGNORECASE)
"""A title that ends in a kind of device, such as “Backup servers”."""
_LEAD_IN: Final = re.compile(r":$|\b(nach)?folgend|\bfollowing\b|\bbelow\b", re.IGNORECASE)
"""A line that introduces a list, such as “Each server has:” or “The following applies”."""
_MAX_HEADING_WORDS = 8
_MAX_DEPTH = 12
_MIN_WRAP_WIDTH = 50
_FULL_LINE = 0.85
"""Share of the longest line from which a line may have been wrapped."""
_PLAIN, _NUMBERED, _LETTERED, _BULLETED = range(4)


@dataclass(frozen=True, slots=True)
class OutlineItem:
    """A requirement in running text."""

    id: str
    text: str
    headings: tuple[str, ...]
    class_words: str = ""


@dataclass(frozen=True, slots=True)
class _Line:
    text: str
    id: str = ""
    rank: tuple[int, int] = (_PLAIN, 0)
    """The kind of marker and its depth; a line can be the parent of lines with a higher rank."""
    heading_level: int = 0
    class_words: str = ""
    is_heading: bool = False

    @property
    def is_plain(self) -> bool:
        return self.rank[0] == _PLAIN and not self.heading_level


def has_list_markers(lines: Sequence[str]) -> bool:
    """Return whether at least half of the lines start with a bullet or an outline number."""
    marked = sum(any(marker.match(line.strip()) for marker in (_BULLET, _LETTER, _NUMBER)) for line in lines)
    return 2 * marked >= len(lines)


def parse_outline(paragraphs: Sequence[WordParagraph], *, is_wrapped: bool) -> Iterator[OutlineItem]:
    """Yield the requirements of a text; ``is_wrapped`` if a sentence may continue on the next line, as in a PDF.

    Examples
    --------
    >>> lines = ("2 Backup", "2.1 Daily backups of", "all VMs", "2.2 LTO-9")
    >>> [(item.id, item.text, item.headings) for item in parse_outline([*map(WordParagraph, lines)], is_wrapped=True)]
    [('2.1', 'Daily backups of all VMs', ('Backup',)), ('2.2', 'LTO-9', ('Backup',))]
    """
    kept = [paragraph for paragraph in paragraphs if not _PAGE_NUMBER.fullmatch(paragraph.text.strip())]
    numbers = _serial_numbers([paragraph.text.strip() for paragraph in kept])
    marked = [_split_marker(paragraph, number) for paragraph, number in zip(kept, numbers, strict=True)]
    if is_wrapped:
        marked = list(_join_wrapped(marked, kept))
    lines = [line for line in marked if line.text]
    parents: list[_Line] = []
    follows_heading = False
    for line, following in with_checkpoints(list(zip(lines, [*lines[1:], None], strict=False))):
        is_title = bool(line.heading_level) or (following is not None and _is_title_of(line, following))
        is_heading = is_title or line.is_heading or (line.rank[0] <= _NUMBERED and _introduces_lines(line))
        _close_sections(parents, replace(line, is_heading=is_heading), follows_heading=follows_heading)
        follows_heading = is_heading
        if not is_title and not line.is_heading:
            yield OutlineItem(line.id, line.text, tuple(parent.text for parent in parents), line.class_words)
        if is_heading or not line.is_plain:
            parents.append(replace(line, is_heading=is_heading))


def _serial_numbers(texts: Sequence[str]) -> list[re.Match[str] | None]:
    """Return the match of each line that starts with a serial number."""
    matches = [_SERIAL.match(text) for text in texts]
    series = {(match["prefix"], int(match["serial"]), "\t" in match["gap"]) for match in matches if match}

    def is_number(match: re.Match[str], following: str) -> bool:
        prefix = match["prefix"]
        serial = int(match["serial"])
        has_tab = "\t" in match["gap"]
        if has_tab:
            return bool({(prefix, serial - 1, True), (prefix, serial + 1, True)} & series)
        if prefix:
            return {(prefix, 1, False), (prefix, 2, False)} <= series
        title = match.string[match.end() :]
        return following.startswith(f"{serial}.1") or (title.isalpha() and bool(class_from_section_heading(title)))

    following = [*texts[1:], ""]
    return [
        match if match and is_number(match, after) else None for match, after in zip(matches, following, strict=False)
    ]


def _split_marker(paragraph: WordParagraph, serial: re.Match[str] | None) -> _Line:
    """Separate a line's bullet or number, and a cell that names its class, from its text."""
    text = paragraph.text.strip()
    line = _Line("", heading_level=paragraph.heading_level)
    if match := _BULLET.match(text):
        indent = len(paragraph.text) - len(paragraph.text.lstrip()) + (text[0] in "o○◦")
        line = replace(line, rank=(_BULLETED, indent))
    elif match := _LETTER.match(text):
        line = replace(line, id=match[1], rank=(_LETTERED, 0))
    elif match := _NUMBER.match(text) or serial:
        number = match[1].rstrip(".")
        line = replace(line, id=number, rank=(_NUMBERED, number.count(".")))
    cells = [" ".join(cell.split()) for cell in text[match.end() if match else 0 :].split("\t") if cell.strip()]
    classes = [cell for cell in cells if cell.replace("-", "").isalpha() and parse_class(cell)] if cells[1:] else []
    if len(classes) == 1:
        cells.remove(classes[0])
        line = replace(line, class_words=classes[0])
    return replace(line, text=": ".join(cell.rstrip(":") for cell in cells) if cells[1:] else "".join(cells))


def _join_wrapped(lines: Sequence[_Line], sources: Sequence[WordParagraph]) -> list[_Line]:
    """Join each line that continues the sentence above it."""
    width = max([_MIN_WRAP_WIDTH, *(len(source.text) for source in sources)])
    is_paged = sum(len(source.text) >= _FULL_LINE * width for source in sources) > 1
    joined: list[_Line] = []
    above = ""
    for line, source in with_checkpoints(list(zip(lines, sources, strict=True))):
        may_continue = bool(above and line.text) and line.is_plain and "\t" not in source.text.strip()
        in_item = may_continue and not joined[-1].is_plain and not _looks_like_title(joined[-1].text)
        is_full = len(above) + len(line.text.partition(" ")[0]) >= _FULL_LINE * width and not above.endswith(
            (".", ":", ";")
        )
        starts_within = line.text[:1].islower() or source.text[:1].isspace()
        is_certain = may_continue and bool(_OPEN_END.search(above[-20:]) or (starts_within and (in_item or is_full)))
        if is_certain or (in_item and is_full):
            gap = "" if re.search(r"\w-$", above[-2:]) else " "
            joined[-1] = replace(joined[-1], text=f"{joined[-1].text}{gap}{line.text}"[: limits.CELL_CHARACTERS])
            if not is_certain and _looks_like_title(line.text) and (not is_paged or _introduces_lines(line)):
                joined.append(replace(line, is_heading=True))
        else:
            joined.append(line)
        above = source.text.rstrip()
    return joined


def _looks_like_title(text: str) -> bool:
    """Return whether a text has none of the features of a requirement: a quantity, a sentence or a modal verb."""
    if re.search(r"\d", _LOT.sub("", text)):
        return False
    is_label = len(text.split()) <= _MAX_HEADING_WORDS and not re.search(r"[.;?!]$|: ", text)
    return text.endswith(":") or (is_label and (class_in_text(text) is None or bool(class_from_section_heading(text))))


def _is_title_of(line: _Line, following: _Line) -> bool:
    """Return whether a line only names the lines below it."""
    if line.class_words or not _looks_like_title(line.text):
        return False
    if line.is_plain:
        is_label = line.text.endswith(":") or is_known_heading(line.text) or class_from_section_heading(line.text)
        return bool(is_label) or not following.is_plain
    if line.rank[0] > _NUMBERED:
        return following.rank > line.rank and _introduces_lines(line)
    is_paragraph = following.is_plain and (following.text.endswith(":") or not _looks_like_title(following.text))
    return following.rank > line.rank or is_paragraph


def _introduces_lines(line: _Line) -> bool:
    """Return whether a requirement may also say what the following lines are about."""
    return bool(_LEAD_IN.search(line.text) or (_looks_like_title(line.text) and _NAMES_DEVICE.search(line.text)))


def _close_sections(parents: list[_Line], line: _Line, *, follows_heading: bool) -> None:
    """Remove the parents whose section ends at a line."""
    if line.heading_level:
        parents[:] = [parent for parent in parents if 0 < parent.heading_level < line.heading_level]
    elif line.is_plain:
        last_kept = _PLAIN if line.is_heading and not line.text.endswith(":") else _NUMBERED
        while parents and not parents[-1].is_heading and parents[-1].rank[0] > last_kept:
            parents.pop()
        if line.is_heading and not follows_heading and parents and parents[-1].is_plain:
            ends_section = _LEAD_IN.search(parents[-1].text) or not _LEAD_IN.search(line.text)
            del parents[len(parents) - bool(ends_section) :]
    else:
        ended = (index for index, parent in enumerate(parents) if not parent.heading_level and parent.rank >= line.rank)
        del parents[next(ended, len(parents)) :]
    del parents[: max(len(parents) - _MAX_DEPTH, 0)]


def section_headings(paragraphs: Iterable[WordParagraph], above: Sequence[WordParagraph]) -> list[WordParagraph]:
    """Return the headings of a Word table, given the previous table's headings and the paragraphs in between.

    A title or lead-in directly above the table counts as a heading of the lowest level.
    """
    headings = list(above)
    last = None
    for last in (paragraph for paragraph in paragraphs if paragraph.text):
        if last.heading_level:
            headings = [*(kept for kept in headings if 0 < kept.heading_level < last.heading_level), last]
    if last is not None and not last.heading_level:
        text = _split_marker(last, None).text
        if _looks_like_title(text) or _LEAD_IN.search(text):
            headings = [*(kept for kept in headings if kept.heading_level), last]
    return headings
