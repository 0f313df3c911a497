"""Convert between user input in the interface language and exact values.

Empty text, ``unknown`` and ``?`` all mean that the value is unknown; none of them ever means zero.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from fractions import Fraction
from typing import Any, Protocol

from pydantic import ValidationError

from wizard.model.values.days import parse_dates
from wizard.model.values.exchange import CURRENCY_SIGNS, DEFAULTS_CURRENCY, MAGNITUDES, is_currency_mark
from wizard.model.values.faults import FieldFault, InputFault
from wizard.model.values.numerals import parse_numbers, parse_quantities
from wizard.model.values.text import MINUS, Language, Text
from wizard.model.values.units import GB, GIB, KB, KIB, MB, MIB, TB, TIB, parse_size_input
from wizard.model.values.validation import describe_rejection
from wizard.ui.text import i18n
from wizard.ui.text.field_paths import describe_field_error
from wizard.ui.text.i18n import tr

_BINARY_UNITS = ((TIB, "TiB"), (GIB, "GiB"), (MIB, "MiB"), (KIB, "KiB"))
_DECIMAL_UNITS = ((TB, "TB"), (GB, "GB"), (MB, "MB"), (KB, "kB"))
_MAX_DECIMAL_PLACES = 9
_MAX_SUGGESTIONS = 3
_MAX_AMOUNT = 10**15
"""A larger amount is a typing error and exceeds the precision of money arithmetic."""
_MARKS = "|".join((*map(re.escape, CURRENCY_SIGNS), *MAGNITUDES))
_CURRENCY_MARK = re.compile(f"^(?:{_MARKS})|(?:{_MARKS})$")
_amount_currency: list[str | None] = [DEFAULTS_CURRENCY]


class FieldCodec(Protocol):
    """Parses and formats one kind of field value."""

    def parse(self, text: str, language: Language) -> Any:
        """Parse a text; return None if the value is unknown."""

    def to_text(self, value: Any, language: Language) -> str:
        """Format a value without loss of precision."""


def is_unknown(text: str) -> bool:
    """Return whether a text means that the value is unknown."""
    return text.strip().casefold() in {"", "?", "-", "–", "unknown", tr("unknown").casefold()}


def require_unambiguous[Value](candidates: Sequence[Value], text: str, format_value: Callable[[Value], str]) -> Value:
    """Return the only interpretation of a text; raise an input error if there are none or two."""
    if not candidates:
        raise InputFault(Text("“{text}” is not a number", text=text.strip()[:40]))
    if len(candidates) > 1:
        first, second = map(format_value, candidates)
        raise InputFault(
            Text(
                "“{text}” could mean {first} or {second}: enter one of them",
                text=text.strip()[:40],
                first=first,
                second=second,
            )
        )
    return candidates[0]


def format_exact_number(value: Fraction | Decimal | int, language: Language) -> str:
    """Format a number without grouping and with all its decimals, so that it parses back unchanged."""
    plain = language.number(value, _MAX_DECIMAL_PLACES).replace(language.usage.thousands, "").replace(MINUS, "-")
    # Three decimals could be mistaken for a thousands group.
    return plain if len(parse_numbers(plain)) == 1 else f"{plain}0"


@dataclass(frozen=True)
class TextCodec:
    """Free text. With ``optional``, empty text means unknown."""

    optional: bool = False

    def parse(self, text: str, language: Language) -> str | None:
        """Return the text unchanged, or None if it is optional and blank."""
        return None if self.optional and not text.strip() else text

    def to_text(self, value: str | None, language: Language) -> str:
        """Return the text, or an empty string for None."""
        return value or ""


@dataclass(frozen=True)
class UpperCaseCodec:
    """A short upper-case code, such as a country or currency code."""

    def parse(self, text: str, language: Language) -> str | None:
        """Return the code in upper case."""
        return None if is_unknown(text) else text.strip().upper()

    def to_text(self, value: str | None, language: Language) -> str:
        """Return the code."""
        return value or ""


@dataclass(frozen=True)
class NamedCodeCodec:
    """A code entered directly, by name or by a prefix of its name; ``names`` maps codes to names."""

    names: Mapping[str, str]
    code_length: int

    def parse(self, text: str, language: Language) -> str | None:
        """Return the code that a text identifies unambiguously; codes without a name are accepted too."""
        if is_unknown(text):
            return None
        typed = text.strip()
        code = self.as_code(text)
        prefix_matches = [
            candidate for candidate, name in self.names.items() if name.casefold().startswith(typed.casefold())
        ]
        exact = [candidate for candidate in prefix_matches if self.names[candidate].casefold() == typed.casefold()]
        # Input as short as a code may be meant as one, such as “UK”: do not complete it as a prefix.
        if exact or (len(prefix_matches) == 1 and len(typed) > self.code_length):
            return (exact or prefix_matches)[0]
        if code is not None and set(prefix_matches) <= {code}:
            return code
        if prefix_matches:
            suggestions = ", ".join(self.names[candidate] for candidate in prefix_matches[:_MAX_SUGGESTIONS])
            raise InputFault(Text("“{text}” could be {names} …", text=typed, names=suggestions))
        if len(typed) < self.code_length:
            raise InputFault(Text("a code must have {n:letter|letters}", n=self.code_length))
        raise InputFault(Text("“{text}” is not in the list", text=typed[:40]))

    def as_code(self, text: str) -> str | None:
        """Return the text as a code if it has the form of one, otherwise None."""
        code = text.strip().upper()
        return code if len(code) == self.code_length and code.isascii() and code.isalpha() else None

    def to_text(self, value: str | None, language: Language) -> str:
        """Return the code's name, or the code itself if it has none."""
        return "" if value is None else self.names.get(value, value)


@dataclass(frozen=True)
class NumberCodec:
    """A number with an optional unit suffix; ``whole`` rejects fractions."""

    unit: str = ""
    whole: bool = False

    def parse(self, text: str, language: Language) -> Fraction | int | None:
        """Return the exact number."""
        if is_unknown(text):
            return None
        candidates = parse_quantities(text, self.unit)
        if self.whole:
            candidates = candidates[:1]  # for a whole number, an ambiguous separator groups thousands
        elif self.unit == "%":
            candidates = candidates[-1:]  # for a percentage, an ambiguous separator is the decimal point
        number = require_unambiguous(candidates, text, lambda value: format_exact_number(value, language))
        if not self.whole:
            return number
        if number.denominator != 1:
            raise InputFault(Text("“{text}” is not a whole number", text=text.strip()[:40]))
        return int(number)

    def to_text(self, value: Fraction | int | None, language: Language) -> str:
        """Format the number without its unit, which is shown next to the field."""
        return "" if value is None else format_exact_number(value, language)


def set_amount_currency(code: str | None) -> None:
    """Set the currency whose code or sign may be typed with an amount; None while fields are in different ones."""
    _amount_currency[0] = code


def _without_currency(text: str) -> str:
    """Remove the code or sign of the interface's currency; any other is refused, because nothing would convert it."""
    match = _CURRENCY_MARK.search(text)
    if match is None:
        return text
    if not is_currency_mark(match[0], _amount_currency[0]):
        message = Text("“{text}”: enter the amount in the field’s currency, without “{mark}”")
        raise InputFault(message.filled(text=text[:40], mark=match[0]))
    return text[: match.start()] + text[match.end() :]


@dataclass(frozen=True)
class MoneyCodec:
    """An amount with at most two decimals; three digits after a single separator are thousands."""

    hides_zero_cents: bool = False

    def parse(self, text: str, language: Language) -> Decimal | None:
        """Return the amount."""
        if is_unknown(text):
            return None
        plain = _without_currency(text.strip())
        thousands = len(plain) < len(text.strip()) and plain.rstrip().endswith("T")  # TEUR, T€
        candidates = parse_numbers(f"{plain.rstrip()[:-1]}k" if thousands else plain)[:1]
        number = require_unambiguous(candidates, text, str)
        if abs(number) >= _MAX_AMOUNT:
            raise InputFault(Text("“{text}” is too large for an amount", text=text.strip()[:40]))
        if (number * 100).denominator != 1:
            raise InputFault(Text("“{text}” has more than two decimal places", text=text.strip()[:40]))
        return (Decimal(number.numerator) / Decimal(number.denominator)).quantize(Decimal("0.01"))

    def to_text(self, value: Decimal | None, language: Language) -> str:
        """Format the amount."""
        if value is None:
            return ""
        if self.hides_zero_cents and value == int(value):
            return language.number(int(value))
        return language.money(value)


@dataclass(frozen=True)
class DecimalCodec:
    """A small decimal, such as a percentage or a price per kWh, with as many places as were entered.

    A ``large`` one, such as an exchange rate, may have a thousands separator; ambiguous input is then rejected.
    """

    large: bool = False

    def parse(self, text: str, language: Language) -> Decimal | None:
        """Return the exact number."""
        if is_unknown(text):
            return None
        candidates = parse_quantities(text, "%")
        number = require_unambiguous(
            candidates if self.large else candidates[-1:], text, lambda value: format_exact_number(value, language)
        )
        return Decimal(number.numerator) / Decimal(number.denominator)

    def to_text(self, value: Decimal | None, language: Language) -> str:
        """Format the number."""
        return "" if value is None else format_exact_number(value, language)


@dataclass(frozen=True)
class DateCodec:
    """A date in any language's notation or in ISO 8601."""

    def parse(self, text: str, language: Language) -> date | None:
        """Parse the date."""
        if is_unknown(text):
            return None
        candidates = parse_dates(text)
        if not candidates:
            raise InputFault(
                Text(
                    "“{text}” is not a valid date: use the format {example}",
                    text=text.strip()[:40],
                    example=language.day_in_figures(date(2026, 12, 31)),
                )
            )
        return require_unambiguous(candidates, text, language.day_in_figures)

    def to_text(self, value: date | None, language: Language) -> str:
        """Format the date in digits."""
        return "" if value is None else language.day_in_figures(value)


@dataclass(frozen=True)
class SizeCodec:
    """A size with a unit; ``default_unit`` applies to a bare number.

    Memory and virtual disks are ``binary``: 16 GB is interpreted, and then displayed, as 16 GiB.
    """

    binary: bool = False
    default_unit: str = ""

    def parse(self, text: str, language: Language) -> int | None:
        """Return the size in bytes."""
        if is_unknown(text):
            return None
        candidates = parse_size_input(text, binary=self.binary, default_unit=self.default_unit)
        if not candidates:
            raise InputFault(
                Text("“{text}” is not a valid size: enter a number and a unit, such as 16 GiB", text=text[:40])
            )
        return require_unambiguous(candidates, text, lambda value: self.to_text(value, language))

    def to_text(self, value: int | None, language: Language) -> str:
        """Return the shortest text that parses to exactly this size, preferring binary units on a tie."""
        if value is None:
            return ""
        units = _BINARY_UNITS if self.binary else (*_BINARY_UNITS, *_DECIMAL_UNITS)
        texts = [
            f"{format_exact_number(Fraction(value, factor), language)} {unit}"
            for factor, unit in units
            if value >= factor
        ]
        exact = [text for text in texts if parse_size_input(text, binary=self.binary) == (value,)]
        return min(exact, key=len, default=f"{value} B")


GUEST_SIZE_CODEC = SizeCodec(binary=True, default_unit="GB")
"""Codec for a guest's memory or disk size."""


INPUT_ERRORS = (InputFault, ValidationError)
"""Exceptions raised when input cannot be parsed or fails model validation."""


def describe_input_error(error: InputFault | ValidationError) -> str:
    """Describe why input was rejected, in the interface language."""
    if isinstance(error, ValidationError):
        return i18n.localise(describe_rejection(error.errors(include_url=False)[0]))
    if isinstance(error.__cause__, ValidationError):
        return describe_input_error(error.__cause__)
    if isinstance(error, FieldFault):
        return i18n.localise(error.reason)
    language = i18n.current_language()
    return " ".join(describe_field_error(line, language) for line in error.lines_in(language))
