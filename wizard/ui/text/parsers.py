"""Convert between user input in the interface language and exact values.

Empty text, ``unknown`` and ``?`` all mean that the value is unknown; none of them ever means zero.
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
"""A larger amount is a typing error and exceeds the precision of money arithmetic."""
_Value = TypeVar("_Value")


class Entry(Protocol):
    """Parses and formats one kind of field value."""

    def parse(self, text: str, language: Language) -> Any:
        """Parse a text; return None if the value is unknown."""

    def write(self, value: Any, language: Language) -> str:
        """Format a value without loss of precision."""


def is_unknown(text: str) -> bool:
    """Return whether a text means that the value is unknown."""
    return text.strip().casefold() in {"", "?", "-", "–", "unknown", tr("unknown").casefold()}


def only(found: Sequence[_Value], text: str, write: Callable[[_Value], str]) -> _Value:
    """Return the only interpretation of a text; raise an input error if there are none or two."""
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
    """Format a number without grouping and with all its decimals, so that it parses back unchanged."""
    plain = language.number(value, _PLACES).replace(language.usage.thousands, "").replace(MINUS, "-")
    # Three decimals could be mistaken for a thousands group.
    return plain if len(readings(plain)) == 1 else f"{plain}0"


@dataclass(frozen=True)
class TextEntry:
    """Free text. With ``optional``, empty text means unknown."""

    optional: bool = False

    def parse(self, text: str, language: Language) -> str | None:
        """Return the text unchanged, or None if it is optional and blank."""
        return None if self.optional and not text.strip() else text

    def write(self, value: str | None, language: Language) -> str:
        """Return the text, or an empty string for None."""
        return value or ""


@dataclass(frozen=True)
class CodeEntry:
    """A short upper-case code, such as a country or currency code."""

    def parse(self, text: str, language: Language) -> str | None:
        """Return the code in upper case."""
        return None if is_unknown(text) else text.strip().upper()

    def write(self, value: str | None, language: Language) -> str:
        """Return the code."""
        return value or ""


@dataclass(frozen=True)
class NamedEntry:
    """A code entered directly, by name or by a prefix of its name; ``names`` maps codes to names."""

    names: Mapping[str, str]
    letters: int

    def parse(self, text: str, language: Language) -> str | None:
        """Return the code that a text identifies unambiguously; codes without a name are accepted too."""
        if is_unknown(text):
            return None
        typed, code = text.strip(), self.code(text)
        begun = [known for known, name in self.names.items() if name.casefold().startswith(typed.casefold())]
        exact = [known for known in begun if self.names[known].casefold() == typed.casefold()]
        # Input as short as a code may be meant as one, such as “UK”: do not complete it as a prefix.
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
        """Return the text as a code if it has the form of one, otherwise None."""
        code = text.strip().upper()
        return code if len(code) == self.letters and code.isascii() and code.isalpha() else None

    def write(self, value: str | None, language: Language) -> str:
        """Return the code's name, or the code itself if it has none."""
        return "" if value is None else self.names.get(value, value)


@dataclass(frozen=True)
class NumberEntry:
    """A number with an optional unit suffix; ``whole`` rejects fractions."""

    unit: str = ""
    whole: bool = False

    def parse(self, text: str, language: Language) -> Fraction | int | None:
        """Return the exact number."""
        if is_unknown(text):
            return None
        found = measures(text, self.unit)
        if self.whole:
            found = found[:1]  # for a whole number, an ambiguous separator groups thousands
        elif self.unit == "%":
            found = found[-1:]  # for a percentage, an ambiguous separator is the decimal point
        number = only(found, text, lambda value: write_number(value, language))
        if not self.whole:
            return number
        if number.denominator != 1:
            raise InputFault(Text("“{text}” is not a whole number", text=text.strip()[:40]))
        return int(number)

    def write(self, value: Fraction | int | None, language: Language) -> str:
        """Format the number without its unit, which is shown next to the field."""
        return "" if value is None else write_number(value, language)


@dataclass(frozen=True)
class MoneyEntry:
    """An amount with at most two decimals; three digits after a single separator are thousands."""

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
        """Format the amount."""
        return "" if value is None else language.money(value)


@dataclass(frozen=True)
class DecimalEntry:
    """A small decimal, such as a percentage or a price per kWh, with as many places as were entered.

    A ``large`` one, such as an exchange rate, may have a thousands separator; ambiguous input is then rejected.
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
        """Format the number."""
        return "" if value is None else write_number(value, language)


@dataclass(frozen=True)
class DateEntry:
    """A date in any language's notation or in ISO 8601."""

    def parse(self, text: str, language: Language) -> date | None:
        """Parse the date."""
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
        """Format the date in digits."""
        return "" if value is None else language.day_in_figures(value)


@dataclass(frozen=True)
class SizeEntry:
    """A size with a unit; ``default_unit`` applies to a bare number.

    Memory and virtual disks are ``binary``: 16 GB is interpreted, and then displayed, as 16 GiB.
    """

    binary: bool = False
    bare: str = ""

    def parse(self, text: str, language: Language) -> int | None:
        """Return the size in bytes."""
        if is_unknown(text):
            return None
        found = sizes(text, binary=self.binary, bare=self.bare)
        if not found:
            raise InputFault(
                Text("“{text}” is not a valid size: enter a number and a unit, such as 16 GiB", text=text[:40])
            )
        return only(found, text, lambda value: self.write(value, language))

    def write(self, value: int | None, language: Language) -> str:
        """Return the shortest text that parses to exactly this size, preferring binary units on a tie."""
        if value is None:
            return ""
        units = _BINARY if self.binary else (*_BINARY, *_DECIMAL)
        texts = [
            f"{write_number(Fraction(value, factor), language)} {unit}" for factor, unit in units if value >= factor
        ]
        exact = [text for text in texts if sizes(text, binary=self.binary) == (value,)]
        return min(exact, key=len, default=f"{value} B")


GUEST_SIZE = SizeEntry(binary=True, bare="GB")
"""Codec for a guest's memory or disk size."""


def explain(error: ValidationError) -> str:
    """Describe a model validation error in the interface language."""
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
"""Exceptions raised when input cannot be parsed or fails model validation."""


def refusal(error: InputFault | ValidationError) -> str:
    """Describe why input was rejected, in the interface language."""
    if isinstance(error, ValidationError):
        return explain(error)
    cause = error.__cause__
    return explain(cause) if isinstance(cause, ValidationError) else " ".join(error.lines_in(i18n.current()))
