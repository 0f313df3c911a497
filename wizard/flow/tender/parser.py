"""Parse a buyer's requirement sentence into conditions: subject, comparison, amount, unit and scope.

A sentence is parsed completely or not at all. One unknown word could reverse its meaning, so the whole sentence is then
left to the bidder, and the recognised words serve only as a hint.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from fractions import Fraction
from functools import lru_cache
from typing import Literal, cast, get_args
from unicodedata import normalize

from wizard.flow.tender.vocabulary import LEXICON, RULES, UNITS, WORDS, Rule
from wizard.model.tender import Amount, Scope
from wizard.model.units import HOURS_PER_DAY, SECONDS_PER_HOUR, SECONDS_PER_MINUTE
from wizard.model.units import UNITS as SIZES

Comparison = Literal["at least", "more", "exactly", "at most", "less"]
_DAY = HOURS_PER_DAY * SECONDS_PER_HOUR
_TIMES = {"s": 1, "m": SECONDS_PER_MINUTE, "h": SECONDS_PER_HOUR, "d": _DAY, "w": 7 * _DAY}
_TIME_WORDS = {"std": "h", "stu": "h", "tag": "d"}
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
_ONE = re.compile(r"(?:eine?[rnsm]?|one|an?) (?=(?:tag|woche|monat|jahr|stunde|minute|day|week|month|year|hour)\w*)")
_LTO = re.compile(r"lto-? ?(\d+)(?!\w)")
_ANY = re.compile(r"\w+|.")
_TIMES_SIGN = re.compile(r"\s*(?:x|×|mal)\s*(?=\d)")
_UNIT = re.compile(r"[\s\-\u00a0]*(?:" + "|".join(f"(?P<{unit}>{words})" for unit, words in UNITS.items()) + r")(?!\w)")
_PORTS = re.compile(rf"\d+ ?(?:{UNITS['speed']})(?!\w)")
_SKIPPED = re.compile(r"[\s\-\"'“”„«»‑]+")
_BREAKS = re.compile(r"[,;:.!?()\[\]/–—•·]+")
_ENGLISH = re.compile(r"\b(the|of|at|must|shall|each|with|least|per|is|are|and|for)\b")
_GERMAN = re.compile(r"\b(der|die|das|mit|je|pro|und|mindestens|höchstens|ist|sind|für|ein|eine|muss|von)\b")
_LONGEST = 600
"""Longer sentences, in characters, are not parsed."""


@dataclass(frozen=True, slots=True)
class Condition:
    """One condition. Without an amount it requires the feature itself or, with ``asks_figure``, asks its value."""

    subject: str
    amount: Amount | None = None
    comparison: Comparison = "exactly"
    scope: Scope = "total"
    kinds: frozenset[str] = frozenset()
    speed: tuple[Comparison, Fraction] | None = None
    failures: int = 1
    """Number of failed servers, if the scope is the capacity left after a failure."""
    asks_figure: bool = False


@dataclass(frozen=True, slots=True)
class Reading:
    """A parsed sentence: its conditions, if it was fully understood, and the subjects it mentions."""

    conditions: tuple[Condition, ...]
    subjects: tuple[str, ...]


_ALONE = {
    "!no loss": Condition("loss", Amount("seconds", 0), "at most"),
    "!ha": Condition("restart", kinds=frozenset(("automatic",))),
}
"""Tokens that form a condition on their own, wherever they occur."""


@dataclass(slots=True)
class _Part:
    """The tokens and amounts of one clause of a sentence."""

    words: set[str] = field(default_factory=set)
    kinds: set[str] = field(default_factory=set)
    scopes: set[str] = field(default_factory=set)
    """Scopes, plus ``all`` for all servers, which means each server unless the sentence sums them."""
    amounts: list[tuple[Comparison | None, Amount]] = field(default_factory=list)
    speed: tuple[Comparison | None, Fraction] | None = None
    comparison: Comparison | None = None
    """A comparison that has not been followed by an amount yet."""
    failures: int = 1
    binary: Fraction = Fraction(1)
    """Converts the parsed size for memory, which is sold in GB but measured in GiB."""
    asks_figure: bool = False
    clash: bool = False

    def joined(self, other: _Part) -> _Part:
        """Return this clause merged with the next one."""
        return _Part(
            self.words | other.words,
            self.kinds | other.kinds,
            self.scopes | other.scopes,
            self.amounts + other.amounts,
            self.speed or other.speed,
            self.comparison or other.comparison,
            max(self.failures, other.failures),
            max(self.binary, other.binary),
            self.asks_figure or other.asks_figure,
            self.clash or other.clash or bool(self.speed and other.speed),
        )

    def compared(self, amount: Amount) -> None:
        """Add an amount with the comparison that precedes it."""
        self.amounts.append((self.comparison, amount))
        self.comparison = None


def read(text: str) -> Reading:
    """Parse a requirement sentence; it yields no conditions if any word is unknown."""
    return _read(text) if len(text) <= _LONGEST else Reading((), ())


@lru_cache(maxsize=4096)
def _read(text: str) -> Reading:
    plain = re.sub(r"(?<=[kMGT])b(?=/s|ps)", "bit", normalize("NFC", text))
    parts, extra, whole = _parts(" ".join(plain.casefold().split()))
    named = {word for part in parts for word in part.words}
    subjects = tuple(rule.subject for rule in RULES if rule.needs <= named)
    if not whole:
        return Reading((), subjects)
    said = [part for part in parts if part not in (_Part(), _Part(scopes={"total"}))]
    # A clause that only names the failure event for "no data loss" is not a condition itself.
    found = () if extra and all(part == _Part(scopes={"failed"}) for part in said) else _conditions(said, ())
    if found is None or not (found or extra) or not _clear((*found, *extra), parts):
        return Reading((), subjects)
    return Reading((*found, *extra), subjects)


def _clear(found: Sequence[Condition], parts: Iterable[_Part]) -> bool:
    """Return whether the sentence specifies the machines meant and the event for moves, restarts and data loss.

    Migrating guests could also mean a service by the bidder; only live migration is unambiguous.
    """
    subjects = {one.subject for one in found}
    event = any("failed" in part.scopes or "failures" in part.words for part in parts)
    event = event or any("guests" in part.words and "automatic" in part.kinds for part in parts)
    unnamed = any(one.subject in ("loss", "restart") and one is not _ALONE["!ha"] for one in found)
    at_rest = any(one.subject == "move" and "live" not in one.kinds for one in found)
    return (event or not unnamed) and not at_rest and ("backup servers" not in subjects or len(subjects) == 1)


def _parts(text: str) -> tuple[list[_Part], list[Condition], bool]:
    """Return a sentence's clauses, its standalone conditions, and whether every word was understood."""
    parts, extra, whole = [_Part()], list[Condition](), True
    english = _ENGLISH.search(text) is not None and _GERMAN.search(text) is None
    at = 0
    while at < len(text):
        if (gap := _SKIPPED.match(text, at)) is not None:
            at = gap.end()
        elif (one := _ONE.match(text, at)) is not None:
            at = _amount(text, one.end(), Fraction(1), parts[-1])
        elif (word := LEXICON.match(text, at)) is not None:
            at = word.end()
            _say(WORDS[int(str(word.lastgroup)[1:])][0], word[0], parts, extra)
        elif (generation := _LTO.match(text, at)) is not None:
            at = generation.end()
            parts[-1].words.add("tape")
            parts[-1].compared(Amount("generation", int(generation[1])))
        elif (number := _NUMBER.match(text, at)) is not None:
            amount = _decimal(number[0], english=english)
            whole &= amount is not None
            at = _amount(text, number.end(), amount or Fraction(0), parts[-1])
        elif (pause := _BREAKS.match(text, at)) is not None:
            at = pause.end()
            parts.append(_Part())
        else:
            whole = False
            unknown = _ANY.match(text, at)
            at = len(text) if unknown is None else unknown.end()
    return parts, extra, whole


def _say(said: str, word: str, parts: list[_Part], extra: list[Condition]) -> None:
    """Apply a word's meaning to the last clause."""
    part = parts[-1]
    if said in _ALONE:
        extra.append(_ALONE[said])
        return
    for one in re.split(r" (?=[+@])", said):
        if one == "|":
            parts.append(part := _Part())
        elif one.startswith("="):
            part.clash |= part.comparison is not None
            part.comparison = one[1:]  # type: ignore[assignment]
        elif one.startswith("<"):
            part.clash |= not part.amounts or part.amounts[-1][0] is not None
            part.amounts[-1:] = [(one[1:], amount) for _, amount in part.amounts[-1:]]  # type: ignore[misc]
        elif one.startswith("@"):
            part.scopes.add(one[1:])
        elif one.startswith("+"):
            part.kinds.add(one[1:])
        elif one == "ask":
            part.asks_figure = True
        elif one:
            part.words.add(one)
    if said in ("@failed", "failures"):
        numbers = (int(each) if each.isdigit() else _NUMBER_WORDS.get(each, 1) for each in re.findall(r"\w+", word))
        part.failures = max((number for number in numbers if number > 1), default=1)


def _decimal(written: str, *, english: bool) -> Fraction | None:
    """Parse a number in English or German notation; None if its separator could mark thousands or decimals."""
    if written in _NUMBER_WORDS:
        return Fraction(_NUMBER_WORDS[written])
    plain = re.sub(r"[\u00a0 '’]", "", written)
    thousands, mark = (",", ".") if english else (".", ",")
    if re.fullmatch(rf"\d{{1,3}}\{mark}\d{{3}}", plain):
        return None
    if re.fullmatch(rf"\d+(\{thousands}\d{{3}})*(\{mark}\d+)?", plain):
        return Fraction(plain.replace(thousands, "").replace(mark, "."))
    return Fraction(plain.replace(",", ".")) if re.fullmatch(r"\d+[.,]\d+", plain) else None


def _amount(text: str, at: int, number: Fraction, part: _Part) -> int:
    """Add a number and its unit to the clause, and return the position after them."""
    if (times := _TIMES_SIGN.match(text, at)) is not None:
        part.compared(Amount("count", number))
        if _PORTS.match(text, times.end()) is not None:
            part.words.add("ports")
        return times.end()
    unit = _UNIT.match(text, at)
    if unit is None:
        part.compared(Amount("count", number))
        return at
    kind, word = str(unit.lastgroup), unit[0].strip(" -\u00a0")
    if kind == "speed":
        part.clash |= part.speed is not None
        part.speed, part.comparison = (part.comparison, number), None
        if word in ("ge", "gbe"):
            part.words.add("ports")
            part.kinds.add("ethernet")
        return unit.end()
    factor = Fraction(1)
    if kind == "bytes":
        name = next(name for name in SIZES if name.casefold() == _short(word))
        factor = Fraction(SIZES[name])
        part.binary = SIZES.get(name.upper().replace("B", "iB"), factor) / factor
    elif kind == "watts":
        factor = Fraction(1000 if word.startswith("k") else 1)
    elif kind == "seconds":
        factor = Fraction(_TIMES[_TIME_WORDS.get(word[:3], word[:1])])
    elif kind == "months":
        factor = Fraction(12 if word[:1] in "jy" else 1)
    elif kind == "units":
        part.words.add("height")
    part.compared(Amount(kind, number * factor))  # type: ignore[arg-type]
    return unit.end()


def _short(unit: str) -> str:
    """Abbreviate a size unit: ``gbyte`` and ``gigabyte`` become ``gb``."""
    return {"giga": "gb", "tera": "tb"}.get(unit[:4], unit.replace("byte", "b").rstrip("s"))


def _conditions(parts: Sequence[_Part], before: tuple[Condition, ...]) -> tuple[Condition, ...] | None:
    """Return the conditions of all clauses, merging as many clauses as can be parsed together, or None."""
    if not parts:
        return before
    for count in range(len(parts), 0, -1):
        first = parts[0]
        for other in parts[1:count]:
            first = first.joined(other)
        found = _condition(first, before)
        if found is not None and (rest := _conditions(parts[count:], (*before, found))) is not None:
            return rest
    return None


def _condition(part: _Part, before: tuple[Condition, ...]) -> Condition | None:
    """Return the condition of one clause; unspecified details are inherited from the previous conditions."""
    fitting = [rule for rule in RULES if rule.needs <= part.words <= rule.needs | rule.may]
    if len(fitting) != 1 or part.clash or part.comparison is not None or len(part.amounts) > 1:
        return None
    rule = fitting[0]
    scope = _scope(part, rule, before)
    if scope is None:
        return None
    subject = rule.subject
    if subject == "cores" and "total" not in part.scopes and any(one.subject == "processors" for one in before):
        subject = "processor cores"
    condition = Condition(subject, scope=scope, kinds=frozenset(part.kinds - {"usable"}), failures=part.failures)
    if part.speed is not None:
        if rule.subject != "ports":
            return None
        kinds = condition.kinds | (frozenset[str]() if "fc" in condition.kinds else {"ethernet"})
        condition = replace(condition, kinds=kinds, speed=(part.speed[0] or "exactly", part.speed[1]))
    unsaid = {
        "ports": not condition.kinds & {"ethernet", "fc"},
        "drives": not condition.kinds,
        "quorum": scope != "failed",
    }
    if unsaid.get(rule.subject, False):
        return None  # the port type, drive type or failure event is missing
    if rule.subject in ("failures", "quorum") and not part.amounts:
        return replace(condition, amount=Amount("count", part.failures), comparison="at least", failures=1)
    if not part.amounts:
        return replace(condition, asks_figure=part.asks_figure) if part.asks_figure or rule.bare else None
    comparison, amount = part.amounts[0]
    if amount.unit not in rule.units:
        return None
    inherited: Comparison = next((one.comparison for one in reversed(before) if one.amount is not None), "exactly")
    if rule.subject == "memory":
        amount = Amount("bytes", amount.number * part.binary)
    return _understood(replace(condition, amount=amount, comparison=comparison or inherited))


def _understood(condition: Condition) -> Condition:
    """Fill in an unspecified kind with the stricter interpretation."""
    kinds = condition.kinds
    if condition.subject == "kept" and not kinds & {"daily", "monthly"}:
        return replace(condition, kinds=kinds | {"daily"})
    if condition.subject == "power" and not kinds & {"typical", "peak"}:
        return replace(condition, kinds=kinds | {"peak"})
    return condition


def _scope(part: _Part, rule: Rule, before: Iterable[Condition]) -> Scope | None:
    """Return a condition's scope: as stated, else inherited from earlier clauses, else the stricter one."""
    said = part.scopes
    if "all" in said:
        said = said - {"all"} if "total" in said else said - {"all"} | {"each"}
    if said in ({"failed", "guests"}, {"failed", "total"}, {"failed", "total", "guests"}):
        return "failed"
    if said == {"total", "guests"}:
        return "guests"
    if said == {"each", "total"}:
        return "each"
    if said == {"total"} and rule.scope == "each":
        # "Each server has two processors with 64 cores in total": the total of a server.
        return "each" if any(one.scope == "each" for one in before) else "total"
    for name in get_args(Scope):
        if said == {name}:
            return cast("Scope", name)
    if said:
        return None
    if rule.scope is None:
        return "total"
    return next((one.scope for one in before if one.scope in ("each", "failed")), rule.scope)
