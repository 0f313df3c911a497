"""Classify requirements, such as exclusion criteria, by a keyword, a tick, a section heading or a verb.

A requirement without a recognised indicator has no class; it is never assumed to be an ordinary one.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from wizard.model.imported.column_meanings import cell_as_text
from wizard.model.inputs.tender import RequirementClass
from wizard.tables.columns.cells import normalise_heading, parse_bool
from wizard.tables.files.tables import Cell

_CLASS_KEYWORDS: Mapping[RequirementClass, str] = {
    "exclusion": "a ko knockout muss must musthave m ausschluss exclusion mindest minimum pflicht mandatory "
    "obligatorisch obligatory obligatoire zwingend zwingenderforderlich erforderlich unabdingbar "
    "unverzichtbar verbindlich notwendig shall required essential compulsory passfail ek eignung fest",
    "evaluated": "b bjn bk soll should shouldhave s kann could couldhave may wunsch wünschenswert optional zuschlag zk "
    "bewertung bewertet wertung desirable desired nicetohave scored evaluated rated award",
    "information": "i info information informativ informative hinweis zurkenntnis wont wonthave",
}
_CLASS_BY_KEYWORD: Mapping[str, RequirementClass] = {
    word: klass for klass, words in _CLASS_KEYWORDS.items() for word in words.split()
}
_CRITERION_SUFFIX = re.compile(
    r"(kriteri(um|en|ums)|criteri(on|a)|(an)?forderung(en)?|requirements?|merkmale?|bedingung(en)?)$"
)
"""The ending of a word for a class, as in “ausschlusskriterium” or “mussanforderung”."""
_NEUTRAL_WORDS = (
    "kriterium kriterien criterion criteria anforderung anforderungen requirement requirements prio priorität priority "
    "art typ type klasse class kategorie category ja nein j n yes no y x"
)
_NEUTRAL = frozenset(_NEUTRAL_WORDS.split())
_NEGATIONS = frozenset(("nicht", "kein", "keine", "not", "non", "no"))
_TICKS = frozenset("✓✔☑☒●•j")
_BLANKS = frozenset("-–☐")
_MIN_KEYWORD_LENGTH = 4
"""A shorter word in a heading or in brackets may be an enumeration: part B, (b), (i)."""
_EXCLUSION_PHRASE = re.compile(
    r"(?<!kein )(?<!keine )(?<!not an )\b(ausschlusskriteri|k\.?-?\s?o\.?[- ]?kriteri|muss-?kriteri|a-kriteri|"
    r"mindestanforderung|exclusion criteri|mandatory requirement|führt zum ausschluss|pass/fail)"
)
"""Such as “k.o.-kriterium” or “mandatory requirement”, but not “kein ausschlusskriterium”."""
_MANDATORY_WORDING = re.compile(
    r"\b(muss|müssen|zwingend|unabdingbar|pflicht|must|shall|mandatory|(is|are) required)\b"
)
"""As in “the servers must be new” or “rails are required”."""
_OPTIONAL_WORDING = re.compile(r"[^,;.]*\b(sollten?|wünschenswert|should|desirable)\b[^,;.]*\.?\s*")
"""Matches a single clause only: in a longer text, the other clauses may be mandatory.

Such as “rails should be included.”
"""


def parse_class(text: str) -> RequirementClass | None:
    """Return the class that a cell or heading names, or None if it has no known keyword.

    Examples
    --------
    >>> parse_class("K.-o.-Kriterium"), parse_class("M (Muss)"), parse_class("Prio: Muss"), parse_class("[B-J/N]")
    ('exclusion', 'exclusion', 'exclusion', 'evaluated')
    >>> parse_class("nicht zwingend"), parse_class("Prio 1"), parse_class("A/B"), parse_class("C")
    ('evaluated', None, None, None)
    """
    value = text.rpartition(":")[2].strip() or text
    if (exact := _CLASS_BY_KEYWORD.get(_keyword_stem(value))) is not None:
        return exact
    words = [normalise_heading(word) for word in re.split(r"[^\w.\-]+", value)]
    is_negated = bool(words) and words[0] in _NEGATIONS
    if is_negated:
        words = words[1:]
    words = [word for word in words if word and word not in _NEUTRAL and not word.isdigit()]
    classes = {_CLASS_BY_KEYWORD.get(_keyword_stem(word)) for word in words}
    if len(classes) != 1:
        return None
    klass = classes.pop()
    if not is_negated:
        return klass
    return "evaluated" if klass == "exclusion" else None


def _keyword_stem(text: str) -> str:
    """Strip the generic suffix and number from a word: ``Ausschlusskriterium 3`` becomes ``ausschluss``."""
    word = normalise_heading(text).rstrip("0123456789")
    stem = _CRITERION_SUFFIX.sub("", word)
    spellings = (stem, *(stem.removesuffix(end) for end in ("s", "e", "en", "es")))
    return next((spelling for spelling in spellings if spelling in _CLASS_BY_KEYWORD), word)


def class_in_text(text: str) -> RequirementClass | None:
    """Return the class stated in a requirement's text: in brackets, before a colon, or by its verb."""
    folded = text.casefold()
    if declares_exclusion(text):
        return "exclusion"
    leading_bracket = re.match(r"\s*\[([^\]]{1,40})\]", folded)
    if leading_bracket is not None:
        klass = parse_class(leading_bracket[1])
        if klass is not None:
            return klass
    # Such as “(muss)”, “[muss]” or a leading “muss:”.
    for marked in re.findall(r"[\[(]([^\])]{4,40})[\])]|^\s*([^:]{4,30}):", folded):
        klass = parse_class("".join(marked))
        if klass is not None:
            return klass
    if _MANDATORY_WORDING.search(folded):
        return "exclusion"
    if _OPTIONAL_WORDING.fullmatch(folded):
        return "evaluated"
    return None


def declares_exclusion(text: str) -> bool:
    """Whether a requirement's text declares it an exclusion criterion, regardless of other columns."""
    folded = text.casefold()
    # Such as “[a]”, “(ko)” or a leading “muss:”.
    marked = re.findall(r"\[([^\]]{1,40})\]|\(([^)]{2,40})\)|^\s*([^:]{2,30}):", folded)
    return _EXCLUSION_PHRASE.search(folded) is not None or any(
        parse_class("".join(groups)) == "exclusion" for groups in marked
    )


def class_from_section_heading(heading: str) -> RequirementClass | None:
    """Return the class that a section heading gives to the rows below it.

    Examples
    --------
    >>> (class_from_section_heading("1. Mindestanforderungen an die Server"),
    ...  class_from_section_heading("B-Kriterien"), class_from_section_heading("Teil B"))
    ('exclusion', 'evaluated', None)
    """
    words = [word for word in re.split(r"[^\w.\-]+", heading) if len(normalise_heading(word)) >= _MIN_KEYWORD_LENGTH]
    if any(_CLASS_BY_KEYWORD.get(_keyword_stem(word)) == "exclusion" for word in words):
        return "exclusion"
    return parse_class(heading) if any(_CRITERION_SUFFIX.search(normalise_heading(word)) for word in words) else None


def class_under_headings(headings: Sequence[str]) -> RequirementClass | None:
    """Return the class that the nearest heading or lead-in states, as in "Each server must have:"."""
    classes = (
        class_from_section_heading(heading) or (class_in_text(heading) if heading.endswith(":") else None)
        for heading in reversed(headings)
    )
    return next(filter(None, classes), None)


@dataclass(frozen=True, slots=True)
class ClassColumns:
    """The columns that give the class: one column of keywords, or tick columns headed by a class."""

    keyword_column: int | None = None
    tick_columns: tuple[tuple[int, RequirementClass], ...] = ()
    blank_is_no: bool = False
    """Whether a blank cell means “not an exclusion criterion”; false if other rows have an explicit no."""
    uses_initials: bool = False
    """Whether M, S and K stand for must, should and could."""
    has_keywords: bool = False
    """Whether the keyword column names a known class in some row."""

    @property
    def columns(self) -> tuple[int, ...]:
        """The indices of all class columns."""
        return (
            (self.keyword_column,)
            if self.keyword_column is not None
            else tuple(column for column, _ in self.tick_columns)
        )

    def read_class(self, cells: Sequence[Cell]) -> tuple[RequirementClass | None, str]:
        """Return the class of a row and the text it was read from."""
        if self.keyword_column is not None:
            text = _cell_text(cells, self.keyword_column)
            return ("evaluated" if self.uses_initials and normalise_heading(text) == "k" else parse_class(text)), text
        ticks = [(klass, _cell_text(cells, column)) for column, klass in self.tick_columns]
        marked = [klass for klass, mark in ticks if parse_tick(mark) or (mark and parse_class(mark) == klass)]
        if marked:
            return ("exclusion" if "exclusion" in marked else marked[0]), ""
        if len(ticks) == 1 and ticks[0][0] == "exclusion":
            text = ticks[0][1]
            if parse_tick(text) is False or (not text and self.blank_is_no):
                return "evaluated", ""
            return None, text
        return None, ""


def find_class_columns(
    headings: Sequence[str], rows: Sequence[Sequence[Cell]], free: Sequence[int], likely: int | None, *, explicit: bool
) -> ClassColumns:
    """Find the columns that give the class of a list's requirements.

    Parameters
    ----------
    headings
        The headings of all columns.
    rows
        The requirement rows.
    free
        The columns not assigned to another field.
    likely
        The column whose heading names a class.
    explicit
        Whether the user selected ``likely`` as the class column.
    """
    columns = [likely] if explicit and likely is not None else list(free)
    texts = {column: [text for cells in rows if (text := _cell_text(cells, column))] for column in columns}
    marks: list[tuple[int, RequirementClass]] = []
    best = None
    best_count = 0
    for column, filled in texts.items():
        title = parse_class(headings[column]) or ("exclusion" if explicit else None)
        if (
            title is not None
            and filled
            and all(parse_tick(value) is not None or parse_class(value) == title for value in filled)
        ):
            marks.append((column, title))
            continue
        recognised = sum(parse_class(value) is not None for value in filled)
        if 2 * recognised >= len(filled) and recognised > best_count:
            best = column
            best_count = recognised
    if marks and best is None:
        blank = not any(parse_tick(value) is False for column, _ in marks for value in texts[column])
        return ClassColumns(None, tuple(marks), blank_is_no=blank)
    if best is None and likely is not None and texts.get(likely):
        best = likely
    if best is None:
        best = next((column for column, filled in texts.items() if _lists_marks(headings[column], filled)), None)
    uses_initials = best is not None and bool({"m", "s"} & {normalise_heading(value) for value in texts[best]})
    has_keywords = best is not None and any(map(parse_class, texts[best]))
    return ClassColumns(best, uses_initials=uses_initials, has_keywords=has_keywords)


def _lists_marks(heading: str, cells: Sequence[str]) -> bool:
    """Return whether a heading such as “M/D” lists its column's marks, one of which means an exclusion criterion."""
    listed = set(re.findall(r"\w+", heading.casefold()))
    marks = {cell.casefold() for cell in cells}
    return "/" in heading and marks <= listed and "exclusion" in map(parse_class, marks)


def _cell_text(cells: Sequence[Cell], column: int) -> str:
    value = cells[column] if column < len(cells) else ""
    return cell_as_text(value).strip()


def parse_tick(text: str) -> bool | None:
    """Return True for a tick or yes, False for a no, and None for anything else."""
    folded = text.casefold()
    if not folded:
        return None
    if folded in _TICKS:
        return True
    if folded in _BLANKS:
        return False
    return parse_bool(folded)
