"""Classify requirements, such as exclusion criteria, by a keyword, a tick, a section heading or a verb.

A requirement without a recognised indicator has no class; it is never assumed to be an ordinary one.
"""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from wizard.importers.columns.cells import squash, truth
from wizard.importers.files.tables import Cell
from wizard.model.tender import RequirementClass

_WORDS: Mapping[RequirementClass, str] = {
    "exclusion": "a ko knockout muss must musthave m ausschluss exclusion mindest minimum pflicht mandatory "
    "obligatorisch obligatory obligatoire zwingend zwingenderforderlich erforderlich unabdingbar "
    "unverzichtbar verbindlich notwendig shall required essential compulsory passfail ek eignung fest",
    "evaluated": "b bjn bk soll should shouldhave s kann could couldhave may wunsch wünschenswert optional zuschlag zk "
    "bewertung bewertet wertung desirable desired nicetohave scored evaluated rated award",
    "information": "i info information informativ informative hinweis zurkenntnis wont wonthave",
}
_CLASSES: Mapping[str, RequirementClass] = {word: klass for klass, words in _WORDS.items() for word in words.split()}
_KIND = re.compile(r"(kriteri(um|en|ums)|criteri(on|a)|(an)?forderung(en)?|requirements?|merkmale?|bedingung(en)?)$")
_BESIDE = (
    "kriterium kriterien criterion criteria anforderung anforderungen requirement requirements prio priorität priority "
    "art typ type klasse class kategorie category ja nein j n yes no y x"
)
_NEUTRAL = frozenset(_BESIDE.split())
_NOT = frozenset(("nicht", "kein", "keine", "not", "non", "no"))
_TICKS, _BLANKS = frozenset("✓✔☑☒●•j"), frozenset("-–☐")
_LETTERS = 4
"""A shorter word in a heading or in brackets may be an enumeration: part B, (b), (i)."""
_STRONG = re.compile(
    r"(?<!kein )(?<!keine )(?<!not an )\b(ausschlusskriteri|k\.?-?\s?o\.?[- ]?kriteri|muss-?kriteri|a-kriteri|"
    r"mindestanforderung|exclusion criteri|mandatory requirement|führt zum ausschluss|pass/fail)"
)
_BINDING = re.compile(r"\b(muss|müssen|zwingend|unabdingbar|pflicht|must|shall|mandatory|(is|are) required)\b")
_WISHED = re.compile(r"[^,;.]*\b(sollten?|wünschenswert|should|desirable)\b[^,;.]*\.?\s*")
"""Matches a single clause only: in a longer text, the other clauses may be mandatory."""


def class_of(written: str) -> RequirementClass | None:
    """Return the class that a cell or heading names, or None if it has no known keyword.

    Examples
    --------
    >>> class_of("K.-o.-Kriterium"), class_of("M (Muss)"), class_of("Prio: Muss"), class_of("[B-J/N]")
    ('exclusion', 'exclusion', 'exclusion', 'evaluated')
    >>> class_of("nicht zwingend"), class_of("Prio 1"), class_of("A/B"), class_of("C")
    ('evaluated', None, None, None)
    """
    said = written.rpartition(":")[2].strip() or written
    if (whole := _CLASSES.get(_stem(said))) is not None:
        return whole
    words = [squash(word) for word in re.split(r"[^\w.\-]+", said)]
    negated = bool(words) and words[0] in _NOT
    words = [word for word in words[negated:] if word and word not in _NEUTRAL and not word.isdigit()]
    known = {_CLASSES.get(_stem(word)) for word in words}
    if len(known) != 1:
        return None
    found = known.pop()
    return "evaluated" if negated and found == "exclusion" else None if negated else found


def _stem(written: str) -> str:
    """Strip the generic suffix and number from a word: ``Ausschlusskriterium 3`` becomes ``ausschluss``."""
    word = squash(written).rstrip("0123456789")
    bare = _KIND.sub("", word)
    spellings = (bare, *(bare.removesuffix(end) for end in ("s", "e", "en", "es")))
    return next((one for one in spellings if one in _CLASSES), word)


def class_in_text(text: str) -> RequirementClass | None:
    """Return the class stated in a requirement's text: in brackets, before a colon, or by its verb."""
    folded = text.casefold()
    if names_exclusion(text):
        return "exclusion"
    first = re.match(r"\s*\[([^\]]{1,40})\]", folded)
    if first is not None and (found := class_of(first[1])) is not None:
        return found
    for marked in re.findall(r"[\[(]([^\])]{4,40})[\])]|^\s*([^:]{4,30}):", folded):
        if (found := class_of("".join(marked))) is not None:
            return found
    return "exclusion" if _BINDING.search(folded) else "evaluated" if _WISHED.fullmatch(folded) else None


def names_exclusion(text: str) -> bool:
    """Whether a requirement's text declares it an exclusion criterion, regardless of other columns."""
    folded = text.casefold()
    marked = re.findall(r"\[([^\]]{1,40})\]|\(([^)]{2,40})\)|^\s*([^:]{2,30}):", folded)
    return _STRONG.search(folded) is not None or any(class_of("".join(one)) == "exclusion" for one in marked)


def class_of_block(heading: str) -> RequirementClass | None:
    """Return the class that a section heading gives to the rows below it.

    Examples
    --------
    >>> class_of_block("1. Mindestanforderungen an die Server"), class_of_block("B-Kriterien"), class_of_block("Teil B")
    ('exclusion', 'evaluated', None)
    """
    words = [word for word in re.split(r"[^\w.\-]+", heading) if len(squash(word)) >= _LETTERS]
    if any(_CLASSES.get(_stem(word)) == "exclusion" for word in words):
        return "exclusion"
    return class_of(heading) if any(_KIND.search(squash(word)) for word in words) else None


@dataclass(frozen=True, slots=True)
class ClassColumns:
    """The columns that give the class: one column of keywords, or tick columns headed by a class."""

    words: int | None = None
    marks: tuple[tuple[int, RequirementClass], ...] = ()
    blank_is_no: bool = False
    """Whether a blank cell means “not an exclusion criterion”; false if other rows have an explicit no."""
    short: bool = False
    """Whether M, S and K stand for must, should and could."""

    @property
    def columns(self) -> tuple[int, ...]:
        """The indices of all class columns."""
        return (self.words,) if self.words is not None else tuple(column for column, _ in self.marks)

    def read(self, cells: Sequence[Cell]) -> tuple[RequirementClass | None, str]:
        """Return the class of a row and the text it was read from."""
        if self.words is not None:
            said = _cell(cells, self.words)
            return ("evaluated" if self.short and squash(said) == "k" else class_of(said)), said
        said_of = [(klass, _cell(cells, column)) for column, klass in self.marks]
        marked = [klass for klass, mark in said_of if ticked(mark) or (mark and class_of(mark) == klass)]
        if marked:
            return ("exclusion" if "exclusion" in marked else marked[0]), ""
        if len(said_of) == 1 and said_of[0][0] == "exclusion":
            said = said_of[0][1]
            if ticked(said) is False or (not said and self.blank_is_no):
                return "evaluated", ""
            return None, said
        return None, ""


def find_classes(
    headings: Sequence[str], rows: Sequence[Sequence[Cell]], free: Sequence[int], likely: int | None, *, named: bool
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
    named
        Whether the user selected ``likely`` as the class column.
    """
    columns = [likely] if named and likely is not None else list(free)
    written = {column: [said for cells in rows if (said := _cell(cells, column))] for column in columns}
    marks: list[tuple[int, RequirementClass]] = []
    best, most = None, 0
    for column, filled in written.items():
        title = class_of(headings[column]) or ("exclusion" if named else None)
        if title is not None and filled and all(ticked(one) is not None or class_of(one) == title for one in filled):
            marks.append((column, title))
            continue
        known = sum(class_of(one) is not None for one in filled)
        if 2 * known >= len(filled) and known > most:
            best, most = column, known
    if marks and best is None:
        blank = not any(ticked(one) is False for column, _ in marks for one in written[column])
        return ClassColumns(None, tuple(marks), blank_is_no=blank)
    if best is None and likely is not None and written.get(likely):
        best = likely
    short = best is not None and bool({"m", "s"} & {squash(one) for one in written[best]})
    return ClassColumns(best, short=short)


def _cell(cells: Sequence[Cell], column: int) -> str:
    value = cells[column] if column < len(cells) else ""
    return str(int(value)) if isinstance(value, float) and value.is_integer() else str(value).strip()


def ticked(said: str) -> bool | None:
    """Return True for a tick or yes, False for a no, and None for anything else."""
    folded = said.casefold()
    if not folded:
        return None
    return True if folded in _TICKS else False if folded in _BLANKS else truth(folded)
