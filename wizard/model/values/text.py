"""Translatable messages: an English template with values, rendered in a language chosen on display.

The engine creates a :class:`Text`; a screen, document or JSON file renders it. The English template is also the
translation key (``resources/locale``), so a message is readable where it is created. A field specifies the format of
its value: ``{needed:size}``, ``{price:money}``, ``{share:percent}``, ``{ratio:number}``. A count lists its singular and
plural forms: ``{n:node|nodes}``, ``{n:guest is|guests are}``. ``{name:part}`` is the name of a catalogue part, which
may have its own translation; ``{room:sold}`` is a size in the decimal units printed on drives, for non-technical
readers; ``{asked:minutes}`` is a duration, such as 45 min or 24 h; ``{saving:estimate}`` is money without cents;
``{tax:title}`` starts with a capital letter; ``{names:appended}`` is a colon and VM names, unless all are private.
``{usable:capacity}`` is a usable capacity, or the need beside it, shortened and rounded down.
``{usable:entered}`` is a size in the units in which it was entered, decimal or binary.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal
from fractions import Fraction
from functools import lru_cache, partial
from itertools import islice
from string import Formatter
from typing import TYPE_CHECKING, Any

from wizard.model.values.locale_formats import LocaleFormats
from wizard.model.values.scales import (
    GB,
    GIB,
    KIB,
    MB,
    MIB,
    MINUTES_PER_HOUR,
    SECONDS_PER_HOUR,
    SECONDS_PER_MINUTE,
    TB,
    TIB,
    round_down,
    round_to_whole,
    to_cents,
)

if TYPE_CHECKING:
    from pydantic import GetCoreSchemaHandler
    from pydantic_core import CoreSchema

MINUS = "−"
"""The minus sign. Unlike a hyphen, it is as wide as a plus and is announced by screen readers."""
_APOSTROPHE = re.compile(r"(?<=[a-z])'(?=[a-z ])")


class StoredTemplate(str):
    """A template from a stored result, with the translations that it had then, by language code."""

    translations: Mapping[str, str]


@dataclass(frozen=True)
class Language:
    """A language for rendering: its code, translations, region and formatting conventions."""

    code: str = "en"
    messages: Mapping[str, str] = field(default_factory=dict)
    region: str = ""
    usage: LocaleFormats = field(default_factory=LocaleFormats)
    vm_aliases: Mapping[str, str] = field(default_factory=dict)
    """The private :class:`VmNames` with their aliases; set for a customer's documents."""
    tax_name: Text | None = None
    """What :data:`TAX` stands for, if it is not VAT; set for an offer's documents."""

    @property
    def tag(self) -> str:
        """Language and country, such as ``de-CH``."""
        return f"{self.code}-{self.region}" if self.region else self.code

    def translate(self, template: str) -> str:
        """Return the template in this language, or in English if there is no translation."""
        stored = template.translations.get(self.code) if isinstance(template, StoredTemplate) else None
        translated = self.messages.get(template) or stored or _curl_apostrophes(template)
        return _respell(translated, tuple(self.usage.spelling.items())) if self.usage.spelling else translated

    def number(
        self, value: int | Decimal | Fraction, places: int = 2, *, fixed: bool = False, signed: bool = False
    ) -> str:
        """Format a number with this language's separators; ``fixed`` keeps trailing zeros, ``signed`` adds a plus."""
        exact = Decimal(value.numerator) / value.denominator if isinstance(value, Fraction) else Decimal(value)
        formatted = f"{exact:{'+' if signed else ''},.{places}f}"
        if not fixed and "." in formatted:
            formatted = formatted.rstrip("0").rstrip(".")
        return formatted.translate({ord(","): self.usage.thousands, ord("."): self.usage.decimal, ord("-"): MINUS})

    def size(self, value: int, *, signed: bool = False) -> str:
        """Format a size in the largest binary unit that gives a value of at least one.

        Every size is rounded down: a usable capacity must be, and a need that equals it must not look larger.
        """
        for factor, unit in ((TIB, "TiB"), (GIB, "GiB"), (MIB, "MiB"), (KIB, "KiB")):
            if abs(value) >= factor:
                return f"{self.number(round_down(Fraction(value, factor), 2), signed=signed)} {unit}"
        return f"{self.number(value, signed=signed)} B"

    def capacity(self, value: int) -> str:
        """Shorten a capacity without promising more than there is: one decimal below 100, rounded down.

        Examples
        --------
        >>> [ENGLISH.capacity(size) for size in (13 * TIB - MIB, 101 * TIB - MIB, TIB - MIB, 86 * TIB // 10)]
        ['12.9 TiB', '100 TiB', '1,023 GiB', '8.6 TiB']
        """
        factor, unit = next((step for step in ((TIB, "TiB"), (GIB, "GiB")) if value >= step[0]), (MIB, "MiB"))
        places = 1 if value < 100 * factor else 0
        return f"{self.number(round_down(Fraction(value, factor), places))} {unit}"

    def sold_size(self, value: int) -> str:
        """Format a size as printed on drives: in decimal units, with one decimal place."""
        factor, unit = next((step for step in ((TB, "TB"), (GB, "GB")) if value >= step[0]), (MB, "MB"))
        return f"{self.number(Fraction(value, factor), 1)} {unit}"

    def drive_label(self, value: int) -> str:
        """Format a drive's exact size as its label does, such as 7.68 TB or 480 GB."""
        return f"{self.number(Fraction(value, TB))} TB" if value >= TB else f"{self.number(Fraction(value, GB), 0)} GB"

    def entered_size(self, value: int) -> str:
        """Format a size in decimal units if it was evidently entered in them, with a non-breaking space."""
        is_decimal = value % GB == 0 and value % GIB != 0
        size = self.drive_label(value) if is_decimal else self.size(value)
        return size.replace(" ", "\u00a0")

    def duration(self, seconds: int | Fraction) -> str:
        """Format a duration, such as 14 min 21 s; seconds are omitted from two hours upwards."""
        whole_seconds = round(seconds)
        if whole_seconds < 2 * SECONDS_PER_HOUR:
            parts = ((whole_seconds // SECONDS_PER_MINUTE, "min"), (whole_seconds % SECONDS_PER_MINUTE, "s"))
        else:
            minutes = round(Fraction(whole_seconds, SECONDS_PER_MINUTE))
            parts = ((minutes // MINUTES_PER_HOUR, "h"), (minutes % MINUTES_PER_HOUR, "min"))
        return " ".join(f"{self.number(amount)} {unit}" for amount, unit in parts if amount) or "0 min"

    def counted(self, value: int | Decimal | Fraction, forms: str, *, signed: bool = False) -> str:
        """Format a number with its noun; ``forms`` gives singular and plural, as in ``node|nodes``."""
        number = self.number(value, signed=signed)
        return f"{number} {self.usage.form(number.lstrip(f'+{MINUS}'), forms)}"

    def money(self, value: Decimal | int, *, signed: bool = False) -> str:
        """Format an amount with two decimals and without the currency."""
        return self.number(to_cents(value), fixed=True, signed=signed)

    def estimate(self, value: Decimal | int, *, signed: bool = False) -> str:
        """Format an amount without cents or currency. Only zero is shown as 0, so that no budget is exceeded by 0."""
        return self.number(round_to_whole(value) or (value > 0) - (value < 0), signed=signed)

    def day(self, value: date) -> str:
        """Format a date for running text. English names the month so that it cannot be mistaken for the day."""
        return self.usage.day(self.usage.date, value)

    def day_in_figures(self, value: date) -> str:
        """Format a date for a field or narrow column; ISO 8601 if the language has no unambiguous order."""
        return self.usage.day(self.usage.short_date, value)


@lru_cache(maxsize=8192)
def _curl_apostrophes(template: str) -> str:
    """Replace the straight apostrophes in an English template with typographic ones."""
    return _APOSTROPHE.sub("’", template)


@lru_cache(maxsize=8192)
def _respell(template: str, spelling: tuple[tuple[str, str], ...]) -> str:
    """Apply a country's spelling to a template, but not to the names of its fields."""
    for usual, local in spelling:
        template = re.sub(rf"(\{{\w+)|{usual}", partial(_field_or, local), template)
    return template


def _field_or(replacement: str, match: re.Match[str]) -> str:
    return match[1] or replacement


ENGLISH = Language()


@lru_cache(maxsize=8192)
def _parse_template(template: str) -> tuple[tuple[str, str | None, str], ...]:
    """Split a template into (literal text, field name, format) tuples."""
    return tuple((literal, name, spec or "") for literal, name, spec, _ in Formatter().parse(template))


def _format_value(value: Any, spec: str, language: Language) -> str:
    """Format a field's value by its format spec; a spec that starts with ``+`` always shows the sign."""
    if value is None:
        return "–"
    signed = spec.startswith("+")
    match spec.removeprefix("+"):
        case "size":
            return language.size(value, signed=signed)
        case "capacity" | "entered" as kind:
            return language.capacity(value) if kind == "capacity" else language.entered_size(value)
        case "sold" | "label" as kind:
            return language.sold_size(value) if kind == "sold" else language.drive_label(value)
        case "money" | "estimate" as kind:
            return (language.money if kind == "money" else language.estimate)(value, signed=signed)
        case "percent":
            return f"{language.number(Fraction(value) * 100, 1)} %"
        case "number":
            return language.number(value, signed=signed)
        case "exact":
            return language.number(value, 8)
        case "minutes":
            return language.duration(Fraction(value) * SECONDS_PER_MINUTE)
        case "part":
            return language.translate(value)
        case "title":
            words = _format_plain_value(value, "", language)
            return words[:1].upper() + words[1:]
    return _format_plain_value(value, spec, language)


def _format_plain_value(value: Any, spec: str, language: Language) -> str:
    """Format a count with its noun, or a value by its type."""
    if "|" in spec:
        return language.counted(value, spec.removeprefix("+"), signed=spec.startswith("+"))
    if spec == "appended" and isinstance(value, VmNames):
        return f": {value.render(language)}" if value.list_shown(language) else ""
    if isinstance(value, Text | Translations | VmNames | TaxName):
        return value.render(language)
    if isinstance(value, date):
        return language.usage.day("{name} {year}", value) if spec == "month" else language.day(value)
    return language.number(value) if isinstance(value, int | Fraction | Decimal) else str(value)


@dataclass(frozen=True, slots=True)
class Translations:
    """A message that was stored in several languages: pairs of language code and text, the default first."""

    texts: tuple[tuple[str, str], ...]

    def render(self, language: Language) -> str:
        """Return the message in ``language``, or else the default."""
        return dict(self.texts).get(language.code, self.texts[0][1])


@dataclass(frozen=True, slots=True)
class VmNames:
    """Names of VMs or their groups as a value of a text, so that a customer's documents can count them instead.

    Examples
    --------
    >>> private = Language(vm_aliases={"erp": "VM #1"})
    >>> VmNames(("erp", "erp 2", "web")).render(private), VmNames(("erp", "erp 2")).render(private)
    ('web and 2 more', '2 VMs')
    """

    names: tuple[str | Text, ...]
    limit: int | None = None
    """Further names are only counted."""

    def list_shown(self, language: Language) -> list[str]:
        """Return the first names that the reader may see."""
        public = (name for name in self.names if isinstance(name, Text) or not _is_private(name, language))
        return [_format_plain_value(name or Text("unnamed VMs"), "", language) for name in islice(public, self.limit)]

    def render(self, language: Language) -> str:
        """Return the names, separated by commas, and the number of the others."""
        shown = self.list_shown(language)
        others = len(self.names) - len(shown)
        if not others:
            return ", ".join(shown)
        if not shown:
            return Text("{n:VM|VMs}", n=others).render(language)
        return Text("{text} and {n} more", text=", ".join(shown), n=others).render(language)


def _is_private(name: str, language: Language) -> bool:
    """Whether a name has an alias or is one, which would tell the reader nothing."""
    group, _, number = name.rpartition(" ")  # the VMs of a group are numbered after it
    if number.isdecimal() and group in language.vm_aliases:
        return True
    return name in language.vm_aliases or VM_ALIAS.match(name) is not None


@dataclass(frozen=True, slots=True)
class TaxName:
    """The tax on a sale as a value of a text, so that it has the name of the offer's country.

    Examples
    --------
    >>> Text("{tax:title} is extra.", tax=TAX).render(Language(tax_name=Text("sales tax")))
    'Sales tax is extra.'
    """

    def render(self, language: Language) -> str:
        """Return the name as it stands inside a sentence."""
        return (language.tax_name or Text("VAT")).render(language)


TAX = TaxName()
VM_ALIAS = re.compile(r"VM #\d+")


@dataclass(frozen=True, init=False)
class Text:
    """A message template with its values, rendered later in the reader's language.

    Examples
    --------
    >>> str(Text("{n:node holds|nodes hold} {usable:size}", n=3, usable=2**41))
    '3 nodes hold 2 TiB'
    >>> str(Text("{change:+node|nodes}", change=1))
    '+1 node'
    """

    template: str
    values: tuple[tuple[str, Any], ...]

    def __init__(self, template: str, /, **values: Any) -> None:
        object.__setattr__(self, "template", template)
        object.__setattr__(self, "values", tuple(values.items()))

    @classmethod
    def of(cls, template: str, /, **values: Any) -> Text:
        """Create a text from a template that is not a literal in the code, such as one from the rulebook."""
        return cls(template, **values)

    def filled(self, **values: Any) -> Text:
        """Return a copy with the given values added, for example to fill in a predefined template."""
        return Text.of(self.template, **{**dict(self.values), **values})

    def render(self, language: Language = ENGLISH) -> str:
        """Return the message in ``language``."""
        values = dict(self.values)
        return "".join(
            literal if name is None else literal + _format_value(values[name], spec, language)
            for literal, name, spec in _parse_template(language.translate(self.template))
        )

    def __str__(self) -> str:
        return self.render()

    @classmethod
    def __get_pydantic_core_schema__(cls, source: Any, handler: GetCoreSchemaHandler) -> CoreSchema:
        from pydantic_core import core_schema

        def serialise(text: Text, info: core_schema.SerializationInfo) -> str:
            language = (info.context or {}).get("language", ENGLISH)
            return text.render(language)

        return core_schema.no_info_plain_validator_function(
            lambda value: value if isinstance(value, Text) else Text("{text}", text=value),
            json_schema_input_schema=core_schema.str_schema(),
            serialization=core_schema.plain_serializer_function_ser_schema(
                serialise, info_arg=True, return_schema=core_schema.str_schema()
            ),
        )
