"""Parse a buyer's requirement sentence into conditions: subject, comparison, amount, unit and scope.

A sentence is parsed completely or not at all. One unknown word could reverse its meaning, so the whole sentence is then
left to the bidder, and the recognised words serve only as a hint.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from functools import lru_cache
from unicodedata import normalize

from wizard.model.inputs.tender import Amount
from wizard.model.values.units import SECONDS_PER_DAY, SECONDS_PER_HOUR, SECONDS_PER_MINUTE, SIZE_UNITS
from wizard.tender.parsing.conditions import UPPER_LIMITS, Clause, RequirementCondition, build_conditions
from wizard.tender.parsing.qualifiers import has_shared_parts
from wizard.tender.parsing.rewrites import rewrite_phrases
from wizard.tender.parsing.subjects import SOFTWARE_SUBJECTS, SUBJECT_RULES
from wizard.tender.parsing.vocabulary import LEXICON, UNIT_PATTERNS, WORD_PATTERNS

_SECONDS_PER_UNIT = {
    "s": 1,
    "m": SECONDS_PER_MINUTE,
    "h": SECONDS_PER_HOUR,
    "d": SECONDS_PER_DAY,
    "w": 7 * SECONDS_PER_DAY,
}
_GERMAN_TIME_UNITS = {"std": "h", "stu": "h", "tag": "d"}
"""Time units that their first letter does not identify."""
_NUMBER_WORDS = {
    word: number
    for number, words in enumerate(
        (
            "zwei zweier two",
            "drei three",
            "vier four",
            "fünf five",
            "sechs six",
            "sieben seven",
            "acht eight",
            "neun nine",
            "zehn ten",
            "elf eleven",
            "zwölf twelve",
        ),
        start=2,
    )
    for word in words.split()
}
_NUMBER = re.compile(r"\d+(?:[.,'’\u00a0 ]\d{3})*(?:[.,]\d+)?|" + "|".join(f"{word}(?!\\w)" for word in _NUMBER_WORDS))
"""Such as “1,024.5”, “1.024,5”, “10 000” or “three”."""
_ARTICLE_AS_ONE = re.compile(
    r"(?:eine?[rnsm]?|one|an?) (?=(?:tag|woche|monat|jahr|stunde|minute|day|week|month|year|hour)\w*)"
)
"""The article that counts a period in “a year” or “einer stunde”."""
_LTO = re.compile(r"lto-? ?(\d+)(?!\w)")
_ANY_TOKEN = re.compile(r"\w+|.")
_TIMES_SIGN = re.compile(r"\s*(?:x|×|mal)(?:\s*(?=\d)|\s+)")
"""What follows the first number of a product, as in “x 25” or “ mal 25”."""
_UNIT = re.compile(
    r"[\s\-\u00a0]*(?:" + "|".join(f"(?P<{unit}>{words})" for unit, words in UNIT_PATTERNS.items()) + r")(?!\w)"
)
"""The unit after a number, such as “ gb” or “-year”. The group's name is the quantity that it measures."""
_PORT_SPEED = re.compile(rf"\d+ ?(?:{UNIT_PATTERNS['speed']})(?!\w)")
"""Such as “25 gbe” or “10gbit/s”."""
_SKIPPED = re.compile(r"[\s\-\"'“”„«»‑]+")
_CLAUSE_BREAKS = re.compile(r"[,;:.!?()\[\]/–—•·]+")
_ENGLISH = re.compile(r"\b(the|of|at|must|shall|each|with|least|per|is|are|and|for)\b")
"""A common English word, as in “at least 1,024 gb”. The language decides how numbers are read."""
_GERMAN = re.compile(r"\b(der|die|das|mit|je|pro|und|mindestens|höchstens|ist|sind|für|ein|eine|muss|von)\b")
"""A common German word, as in “mindestens 1.024 gb”."""
_CAPABILITY = re.compile(
    r"unterstütz|\b(supports|supported|support (?!for)|can|kann|können|capable|able|möglich|possible)"
)
"""Words after which an amount may be a limit of expansion rather than what is installed.

As in “supports 4 tb of memory”, but not “support for 5 years”.
"""
_WORK = re.compile(
    r"bieter|auftragnehmer|bidder|vendor|supplier|contractor|tenderer|install|konfigur|configur|erstell|creat|"
    r"bereitstellung|realisier|umzusetzen|(?:support|unterstützung)\b.*\b(?:proxmox|kvm|ceph|zfs|hypervisor)"
)
"""Words for work, as in “the bidder configures ceph” or “support for proxmox”."""
_POSSIBILITY = re.compile(r"möglich|possible|\b(?:can|kann|können|lassen|ability|allows?|supported|unterstützt)\b")
"""Next to a software feature, words for work ask for a service, unless the work only has to be possible.

As in “snapshots can be created”.
"""
_CLUSTER_SUBJECTS = frozenset((*SOFTWARE_SUBJECTS, "storage type", "replicas"))
_NODE_SUBJECTS = frozenset(
    ("cores", "processors", "clock", "memory", "drives", "boot", "capacity", "raw", "ports", "form", "servers")
)
_MAX_SENTENCE_LENGTH = 600
"""Longer sentences, in characters, are not parsed."""


@dataclass(frozen=True, slots=True)
class ParsedSentence:
    """A parsed sentence: its conditions, if it was fully understood, and the subjects it mentions."""

    conditions: tuple[RequirementCondition, ...]
    subjects: tuple[str, ...]
    qualifiers: frozenset[str] = frozenset()
    """Words that may restrict any of its amounts; see :mod:`.qualifiers`."""


_STANDALONE_CONDITIONS = {
    "!no loss": RequirementCondition("loss", Amount("seconds", 0), "at most"),
    "!ha": RequirementCondition("restart", kinds=frozenset(("automatic",))),
}
"""Tokens that form a condition on their own, wherever they occur."""


def parse_sentence(text: str) -> ParsedSentence:
    """Parse a requirement sentence; it yields no conditions if any word is unknown."""
    return _parse_cached(text) if len(text) <= _MAX_SENTENCE_LENGTH else ParsedSentence((), ())


def stated_minimums(text: str, *, is_memory: bool = False) -> Iterator[tuple[Amount, set[str]]]:
    """Yield each amount that is no upper limit, with its clause's kinds, even if the sentence is not understood."""
    for clause in _clauses_of(text):
        for comparison, amount in clause.amounts:
            if comparison not in UPPER_LIMITS:
                factor = clause.binary_factor if is_memory and amount.unit == "bytes" else 1
                yield Amount(amount.unit, amount.number * factor), clause.kinds


def stated_limits(text: str) -> Iterator[Amount]:
    """Yield each upper limit, even if the sentence is not understood."""
    for clause in _clauses_of(text):
        yield from (amount for comparison, amount in clause.amounts if comparison in UPPER_LIMITS)


def _clauses_of(text: str) -> list[Clause]:
    clauses, _, _ = _split_clauses(" ".join(normalize("NFC", text[:_MAX_SENTENCE_LENGTH]).casefold().split()))
    return clauses


@lru_cache(maxsize=4096)
def _parse_cached(text: str) -> ParsedSentence:
    normalised = re.sub(r"(?<=[kMGT])b(?=/s|ps)", "bit", normalize("NFC", text))
    normalised = rewrite_phrases(" ".join(normalised.casefold().split()))
    clauses, standalone, understood = _split_clauses(normalised)
    words = {word for clause in clauses for word in clause.words}
    subjects = tuple(rule.subject for rule in SUBJECT_RULES if rule.required <= words)
    if not understood:
        return ParsedSentence((), subjects)
    non_empty = [clause for clause in clauses if clause not in (Clause(), Clause(scopes={"total"}))]
    # A clause that only names the failure event or the VMs of a standalone condition is not a condition itself.
    context_clauses = (Clause(scopes={"failed"}), Clause({"guests"}))
    has_only_context = bool(standalone) and all(clause in context_clauses for clause in non_empty)
    conditions = () if has_only_context else build_conditions(non_empty, ())
    if conditions is None or not (conditions or standalone) or not _is_unambiguous((*conditions, *standalone), clauses):
        return ParsedSentence((), subjects)
    if has_shared_parts(conditions):
        return ParsedSentence((), subjects)
    is_service = _WORK.search(normalised) and not _POSSIBILITY.search(normalised)
    if is_service and any(condition.subject in _CLUSTER_SUBJECTS for condition in conditions):
        return ParsedSentence((), subjects)
    if _CAPABILITY.search(normalised):
        conditions = tuple(
            replace(condition, is_certain=False) if condition.amount else condition for condition in conditions
        )
    qualifiers = frozenset(qualifier for clause in clauses for qualifier in clause.qualifiers)
    return ParsedSentence((*_with_open_scopes(conditions), *standalone), subjects, qualifiers)


def _with_open_scopes(conditions: Sequence[RequirementCondition]) -> Sequence[RequirementCondition]:
    """Return the conditions; none has an open scope if the sentence describes a server in other words."""
    if any(map(_describes_server, conditions)):
        return [replace(condition, has_open_scope=False) for condition in conditions]
    return conditions


def _describes_server(condition: RequirementCondition) -> bool:
    return condition.subject == "servers" or (condition.scope == "each" and not condition.has_open_scope)


def _is_unambiguous(conditions: Sequence[RequirementCondition], clauses: Iterable[Clause]) -> bool:
    """Return whether the sentence specifies the machines meant and the event for moves, restarts and data loss.

    Migrating guests could also mean a service by the bidder; only live migration is unambiguous.
    """
    subjects = {condition.subject for condition in conditions}
    if subjects & _CLUSTER_SUBJECTS and subjects - _CLUSTER_SUBJECTS - {"move", "restart", "failures", "capacity"}:
        return False  # The web interface of a server, or the snapshots of a backup, are not the hypervisor's.
    if subjects & set(SOFTWARE_SUBJECTS) and "capacity" in subjects:
        return False
    order = [condition.subject for condition in conditions]
    if any(first in ("backup", "tape") and _NODE_SUBJECTS.intersection(order[n:]) for n, first in enumerate(order)):
        return False  # "Backup with SSDs" is not about the nodes.
    has_event = any("failed" in clause.scopes or clause.words & {"failures", "spare"} for clause in clauses)
    has_event = has_event or any("guests" in clause.words and "automatic" in clause.kinds for clause in clauses)
    needs_event = any(
        condition.subject in ("loss", "restart") and condition is not _STANDALONE_CONDITIONS["!ha"]
        for condition in conditions
    )
    offline_move = any(condition.subject == "move" and "live" not in condition.kinds for condition in conditions)
    return (
        (has_event or not needs_event) and not offline_move and ("backup servers" not in subjects or len(subjects) == 1)
    )


def _split_clauses(text: str) -> tuple[list[Clause], list[RequirementCondition], bool]:
    """Return a sentence's clauses, its standalone conditions, and whether every word was understood."""
    clauses = [Clause()]
    standalone = list[RequirementCondition]()
    understood = True
    english = _ENGLISH.search(text) is not None and _GERMAN.search(text) is None
    position = 0
    while position < len(text):
        if (gap := _SKIPPED.match(text, position)) is not None:
            position = gap.end()
        elif (article := _ARTICLE_AS_ONE.match(text, position)) is not None:
            position = _parse_amount(text, article.end(), Fraction(1), clauses[-1])
        elif (word := LEXICON.match(text, position)) is not None:
            position = word.end()
            meaning, _ = WORD_PATTERNS[int(str(word.lastgroup)[1:])]
            _apply_word(meaning, word[0], clauses, standalone)
        elif (generation := _LTO.match(text, position)) is not None:
            position = generation.end()
            clauses[-1].words.add("tape")
            clauses[-1].add_amount(Amount("generation", int(generation[1])))
        elif (number := _NUMBER.match(text, position)) is not None:
            amount = _parse_number(number[0], english=english)
            understood &= amount is not None
            position = _parse_amount(text, number.end(), amount or Fraction(0), clauses[-1])
        elif (separator := _CLAUSE_BREAKS.match(text, position)) is not None:
            position = separator.end()
            clauses.append(Clause())
        else:
            understood = False
            unknown = _ANY_TOKEN.match(text, position)
            position = len(text) if unknown is None else unknown.end()
    return clauses, standalone, understood


def _apply_word(meaning: str, word: str, clauses: list[Clause], standalone: list[RequirementCondition]) -> None:
    """Apply a word's meaning to the last clause."""
    clause = clauses[-1]
    if meaning in _STANDALONE_CONDITIONS:
        standalone.append(_STANDALONE_CONDITIONS[meaning])
        return
    for token in re.split(r" (?=[+@~])", meaning):
        if token == "|":
            clauses.append(clause := Clause())
        elif token.startswith("="):
            clause.has_conflict |= clause.pending_comparison is not None
            clause.pending_comparison = token[1:]  # type: ignore[assignment]
        elif token == "<at least" and clause.speed is not None and word.endswith(("faster", "schneller")):
            clause.speed = "at least", clause.speed[1]
        elif token.startswith("<"):
            clause.has_conflict |= not clause.amounts or any(earlier is not None for earlier, _ in clause.amounts[-1:])
            clause.amounts[-1:] = [(token[1:], amount) for _, amount in clause.amounts[-1:]]  # type: ignore[misc]
        elif token.startswith(("@", "+", "~")):
            {"@": clause.scopes, "+": clause.kinds, "~": clause.qualifiers}[token[0]].add(token[1:])
        elif token == "ask":
            clause.asks_figure = True
        elif token:
            clause.words.add(token)
    if meaning in ("@failed", "failures", "spare ~spare"):
        numbers = (int(piece) if piece.isdigit() else _NUMBER_WORDS.get(piece, 1) for piece in re.findall(r"\w+", word))
        clause.failures = max((number for number in numbers if number > 1), default=1)


def _parse_number(text: str, *, english: bool) -> Fraction | None:
    """Parse a number in English or German notation; None if its separator could mark thousands or decimals."""
    if text in _NUMBER_WORDS:
        return Fraction(_NUMBER_WORDS[text])
    digits = re.sub(r"[\u00a0 '’]", "", text)
    thousands, mark = (",", ".") if english else (".", ",")
    if re.fullmatch(rf"\d{{1,3}}\{mark}\d{{3}}", digits):
        return None
    if re.fullmatch(rf"\d+(\{thousands}\d{{3}})*(\{mark}\d+)?", digits):  # such as “1,024.5” in English
        return Fraction(digits.replace(thousands, "").replace(mark, "."))
    return Fraction(digits.replace(",", ".")) if re.fullmatch(r"\d+[.,]\d+", digits) else None


def _parse_amount(text: str, position: int, number: Fraction, clause: Clause) -> int:
    """Add a number and its unit to the clause, and return the position after them."""
    if (times := _TIMES_SIGN.match(text, position)) is not None:
        clause.add_amount(Amount("count", number))
        clause.has_product = True
        if _PORT_SPEED.match(text, times.end()) is not None:
            clause.words.add("ports")
        return times.end()
    unit = _UNIT.match(text, position)
    if unit is None:
        clause.add_amount(Amount("count", number))
        return position
    kind = str(unit.lastgroup)
    word = unit[0].strip(" -\u00a0")
    if kind == "speed":
        clause.has_conflict |= clause.speed is not None
        clause.speed = (clause.pending_comparison, number)
        clause.pending_comparison = None
        if word in ("ge", "gbe"):
            clause.words.add("ports")
            clause.kinds.add("ethernet")
        return unit.end()
    factor = Fraction(1)
    if kind == "bytes":
        name = next(name for name in SIZE_UNITS if name.casefold() == _abbreviate_size_unit(word))
        factor = Fraction(SIZE_UNITS[name])
        clause.binary_factor = SIZE_UNITS.get(name.upper().replace("B", "iB"), factor) / factor
    elif kind == "watts":
        factor = Fraction(1000 if word.startswith("k") else 1)
    elif kind == "seconds":
        factor = Fraction(_SECONDS_PER_UNIT[_GERMAN_TIME_UNITS.get(word[:3], word[:1])])
    elif kind == "months":
        factor = Fraction(12 if word[:1] in "jy" else 1)
    elif kind == "gigahertz":
        clause.words.add("clock")
    elif kind == "units":
        clause.words.add("height")
    clause.add_amount(Amount(kind, number * factor))  # type: ignore[arg-type]
    return unit.end()


def _abbreviate_size_unit(unit: str) -> str:
    """Abbreviate a size unit: ``gbyte`` and ``gigabyte`` become ``gb``."""
    return {"giga": "gb", "tera": "tb"}.get(unit[:4], unit.replace("byte", "b").rstrip("s"))
