"""How an answer is typed and written: plain text in the reader's language to exact values, and back.

An empty text, ``unknown`` and ``?`` all mean that the answer is not known; none of them is ever zero.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from fractions import Fraction
from typing import Any, Protocol, TypeVar

from pydantic import ValidationError

from wizard.model.days import days
from wizard.model.faults import InputFault
from wizard.model.numerals import measures, readings
from wizard.model.text import MINUS, Language, Text
from wizard.model.units import GB, GIB, KB, KIB, MB, MIB, TB, TIB, sizes
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr

_BINARY = ((TIB, "TiB"), (GIB, "GiB"), (MIB, "MiB"), (KIB, "KiB"))
_DECIMAL = ((TB, "TB"), (GB, "GB"), (MB, "MB"), (KB, "kB"))
_PLACES = 9
_MOST_NAMES = 3
_LARGEST = 10**15
"""An amount beyond this is a slip of the finger, and more than exact arithmetic of money holds."""
_Value = TypeVar("_Value")


class Entry(Protocol):
    """How one kind of answer is typed."""

    def parse(self, text: str, language: Language) -> Any:
        """Return the value of a text, None where it is unknown."""

    def write(self, value: Any, language: Language) -> str:
        """Return the text of a value, exactly."""


def is_unknown(text: str) -> bool:
    """Whether a text says that the answer is not known."""
    return text.strip().casefold() in {"", "?", "-", "–", "unknown", tr("unknown").casefold()}


def only(found: Sequence[_Value], text: str, write: Callable[[_Value], str]) -> _Value:
    """Return the one value that a text can mean; with two of them the reader has to say which."""
    if not found:
        raise InputFault(Text("“{text}” is not a number", text=text.strip()[:40]))
    if len(found) > 1:
        first, second = map(write, found)
        raise InputFault(
            Text(
                "“{text}” could mean {first} or {second}: enter one of them",
                text=text.strip()[:40],
                first=first,
                second=second,
            )
        )
    return found[0]


def write_number(value: Fraction | Decimal | int, language: Language) -> str:
    """Return a number without grouping and with every place it has, so that it is read as the same one again."""
    plain = language.number(value, _PLACES).replace(language.usage.thousands, "").replace(MINUS, "-")
    # Three places could be thousands.
    return plain if len(readings(plain)) == 1 else f"{plain}0"


@dataclass(frozen=True)
class TextEntry:
    """Words. ``optional`` makes an empty text unknown instead of empty."""

    optional: bool = False

    def parse(self, text: str, language: Language) -> str | None:
        """Return the words as they were typed."""
        return None if self.optional and not text.strip() else text

    def write(self, value: str | None, language: Language) -> str:
        """Return the words."""
        return value or ""


@dataclass(frozen=True)
class CodeEntry:
    """A short code in capitals, such as a country or a currency."""

    def parse(self, text: str, language: Language) -> str | None:
        """Return the code in capitals."""
        return None if is_unknown(text) else text.strip().upper()

    def write(self, value: str | None, language: Language) -> str:
        """Return the code."""
        return value or ""


@dataclass(frozen=True)
class NamedEntry:
    """A code that is typed as its name, as the beginning of it, or as it is; ``names`` are by code."""

    names: Mapping[str, str]
    letters: int

    def parse(self, text: str, language: Language) -> str | None:
        """Return the code that a text can only mean; one without a name here is a code like any other."""
        if is_unknown(text):
            return None
        typed, code = text.strip(), self.code(text)
        begun = [known for known, name in self.names.items() if name.casefold().startswith(typed.casefold())]
        exact = [known for known in begun if self.names[known].casefold() == typed.casefold()]
        # As long as a code it could be one that somebody has in mind, such as “UK”: no guess is made of that.
        if exact or (len(begun) == 1 and len(typed) > self.letters):
            return (exact or begun)[0]
        if code is not None and set(begun) <= {code}:
            return code
        if begun:
            several = ", ".join(self.names[known] for known in begun[:_MOST_NAMES])
            raise InputFault(Text("“{text}” could be {names} …", text=typed, names=several))
        if len(typed) < self.letters:
            raise InputFault(Text("a code must have {n:letter|letters}", n=self.letters))
        raise InputFault(Text("“{text}” is not in the list", text=typed[:40]))

    def code(self, text: str) -> str | None:
        """Return the code that a text is by its form."""
        code = text.strip().upper()
        return code if len(code) == self.letters and code.isascii() and code.isalpha() else None

    def write(self, value: str | None, language: Language) -> str:
        """Return the name, or the code where there is none."""
        return "" if value is None else self.names.get(value, value)


@dataclass(frozen=True)
class NumberEntry:
    """A number with an optional unit behind it; ``whole`` refuses a fraction."""

    unit: str = ""
    whole: bool = False

    def parse(self, text: str, language: Language) -> Fraction | int | None:
        """Return the exact number."""
        if is_unknown(text):
            return None
        found = measures(text, self.unit)
        if self.whole:
            found = found[:1]  # what looks like thousands or a fraction is no fraction
        elif self.unit == "%":
            found = found[-1:]  # there are no thousands of percent
        number = only(found, text, lambda value: write_number(value, language))
        if not self.whole:
            return number
        if number.denominator != 1:
            raise InputFault(Text("“{text}” is not a whole number", text=text.strip()[:40]))
        return int(number)

    def write(self, value: Fraction | int | None, language: Language) -> str:
        """Return the number; its unit stands beside the field."""
        return "" if value is None else write_number(value, language)


@dataclass(frozen=True)
class MoneyEntry:
    """An amount of money, two places at most; three digits behind a single mark are thousands."""

    def parse(self, text: str, language: Language) -> Decimal | None:
        """Return the amount."""
        if is_unknown(text):
            return None
        plain = text.strip().removeprefix("€").removeprefix("EUR").removesuffix("€").removesuffix("EUR")
        thousands = len(plain) < len(text.strip()) and plain.rstrip().endswith("T")  # TEUR, T€
        found = readings(f"{plain.rstrip()[:-1]}k" if thousands else plain)[:1]
        number = only(found, text, str)
        if abs(number) >= _LARGEST:
            raise InputFault(Text("“{text}” is too large for an amount", text=text.strip()[:40]))
        if (number * 100).denominator != 1:
            raise InputFault(Text("“{text}” has more than two decimal places", text=text.strip()[:40]))
        return (Decimal(number.numerator) / Decimal(number.denominator)).quantize(Decimal("0.01"))

    def write(self, value: Decimal | None, language: Language) -> str:
        """Return the amount."""
        return "" if value is None else language.money(value)


@dataclass(frozen=True)
class DecimalEntry:
    """A small number such as a share or a price per kWh, with as many places as were typed.

    ``large`` ones, such as rates of currencies, may have thousands too: then the reader is asked which it is.
    """

    large: bool = False

    def parse(self, text: str, language: Language) -> Decimal | None:
        """Return the exact number."""
        if is_unknown(text):
            return None
        found = measures(text, "%")
        number = only(found if self.large else found[-1:], text, lambda value: write_number(value, language))
        return Decimal(number.numerator) / Decimal(number.denominator)

    def write(self, value: Decimal | None, language: Language) -> str:
        """Return the number."""
        return "" if value is None else write_number(value, language)


@dataclass(frozen=True)
class DateEntry:
    """A day, as any language or ISO 8601 writes it."""

    def parse(self, text: str, language: Language) -> date | None:
        """Return the day."""
        if is_unknown(text):
            return None
        found = days(text)
        if not found:
            raise InputFault(
                Text(
                    "“{text}” is not a valid date: use the format {example}",
                    text=text.strip()[:40],
                    example=language.day_in_figures(date(2026, 12, 31)),
                )
            )
        return only(found, text, language.day_in_figures)

    def write(self, value: date | None, language: Language) -> str:
        """Return the day."""
        return "" if value is None else language.day_in_figures(value)


@dataclass(frozen=True)
class SizeEntry:
    """A size with its unit; ``bare`` is that of a number without one.

    Memory and virtual disks are ``binary``: whoever types 16 GB there means 16 GiB, and reads it so afterwards.
    """

    binary: bool = False
    bare: str = ""

    def parse(self, text: str, language: Language) -> int | None:
        """Return the bytes."""
        if is_unknown(text):
            return None
        found = sizes(text, binary=self.binary, bare=self.bare)
        if not found:
            raise InputFault(
                Text("“{text}” is not a valid size: enter a number and a unit, such as 16 GiB", text=text[:40])
            )
        return only(found, text, lambda value: self.write(value, language))

    def write(self, value: int | None, language: Language) -> str:
        """Return the shortest text that is read as exactly this size; binary units where it is all the same."""
        if value is None:
            return ""
        units = _BINARY if self.binary else (*_BINARY, *_DECIMAL)
        texts = [
            f"{write_number(Fraction(value, factor), language)} {unit}" for factor, unit in units if value >= factor
        ]
        exact = [text for text in texts if sizes(text, binary=self.binary) == (value,)]
        return min(exact, key=len, default=f"{value} B")


GUEST_SIZE = SizeEntry(binary=True, bare="GB")
"""Memory or disk of guests."""


def explain(error: ValidationError) -> str:
    """Return why the model refuses a value, in the current language."""
    first = error.errors(include_url=False)[0]
    limits = first.get("ctx", {})
    match first["type"]:
        case "greater_than_equal":
            return tr("at least {limit:number}", limit=_limit(limits["ge"]))
        case "greater_than":
            return tr("more than {limit:number}", limit=_limit(limits["gt"]))
        case "less_than_equal":
            return tr("at most {limit:number}", limit=_limit(limits["le"]))
        case "less_than":
            return tr("less than {limit:number}", limit=_limit(limits["lt"]))
        case "string_too_long":
            return tr("at most {limit:character|characters}", limit=limits["max_length"])
        case "decimal_max_places":
            return tr("at most {limit:decimal place|decimal places}", limit=limits["decimal_places"])
        case "decimal_max_digits" | "decimal_whole_digits":
            return tr("too many digits")
        case "missing" | "string_too_short" | "int_type" | "is_instance_of" | "fraction_type" | "decimal_type":
            return tr("a value is required")
        case "string_pattern_mismatch":
            return tr("capital letters only, such as AT or EUR")
    for words, said in (
        ("same name", tr("this name is already in use")),
        ("two decimals", tr("at most {limit:decimal place|decimal places}", limit=2)),
        ("self-assessment", tr("a self-assessment can only be a budgetary quote")),
        ("a markup and a margin", tr("enter either a markup or a margin, not both")),
    ):
        if first["type"] == "value_error" and words in first["msg"]:
            return said
    return str(first["msg"]).removeprefix("Value error, ")


def _limit(value: Any) -> Fraction:
    # The limit of an amount comes as the text "Decimal('0')".
    return Fraction(str(value).removeprefix("Decimal('").removesuffix("')"))


REFUSALS = (InputFault, ValidationError)
"""What is raised where a text is no answer, or the model does not take the answer."""


def refusal(error: InputFault | ValidationError) -> str:
    """Return why an answer was not taken, in the current language."""
    if isinstance(error, ValidationError):
        return explain(error)
    cause = error.__cause__
    return explain(cause) if isinstance(cause, ValidationError) else " ".join(error.lines_in(i18n.current()))
