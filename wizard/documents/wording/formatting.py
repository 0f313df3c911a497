"""Format figures and keyed names in a document's language and currency."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from fractions import Fraction
from itertools import groupby
from typing import Any, NamedTuple

from wizard.documents.wording.input_labels import CONVERSION_FACTORS, input_label
from wizard.model.values.calculation import Calculation
from wizard.model.values.money import round_to_digits
from wizard.model.values.text import Language, Text
from wizard.model.values.units import MINUTES_PER_HOUR, SECONDS_PER_DAY

MAX_NAME_LENGTH = 120
"""The longest external name that a document prints; longer ones end in an ellipsis."""
MAX_SENTENCE_LENGTH = 700
NBSP = "\u00a0"
_UNIT_SYMBOLS = {"gbps": "Gbit/s", "hours": "h", "iops": "IOPS", "minutes": "min", "percent": "%", "watts": "W"}
_SPACES = re.compile(r"[ \t\n\r\f\v\x1c-\x1f\x85\u2028\u2029]+")
"""A run of spaces, tabs and line breaks. Unlike ``\\s``, it does not match a non-breaking space."""
_MAX_LISTED_RUNS = 12
_DIMENSIONLESS = ("", "count", "factor", "ratio")
"""Units that are not printed, because their numbers are dimensionless."""
_LAYOUT_WITH_COUNT = re.compile(r"(.+) \((\d+)\)")
"""A layout with the number of its drives: 1 × raidz2 (8)."""
COUNT_UNITS: Mapping[str, Text] = {
    "backups": Text("backup|backups"),
    "cables": Text("cable|cables"),
    "cartridges": Text("cartridge|cartridges"),
    "checks": Text("check|checks"),
    "copies": Text("copy|copies"),
    "cores": Text("core|cores"),
    "days": Text("day|days"),
    "disks": Text("disk|disks"),
    "drives": Text("drive|drives"),
    "guests": Text("VM|VMs"),
    "kinds": Text("type|types"),
    "kinds of drive": Text("type|types"),
    "monitors": Text("monitor|monitors"),
    "months": Text("month|months"),
    "nodes": Text("node|nodes"),
    "operations": Text("operation|operations"),
    "points": Text("point|points"),
    "ports": Text("port|ports"),
    "servers": Text("server|servers"),
    "s/node": Text("s per node|s per node"),
    "sets": Text("set|sets"),
    "sites": Text("site|sites"),
    "steps": Text("step|steps"),
    "streams": Text("stream|streams"),
    "switches": Text("switch|switches"),
    "threads": Text("thread|threads"),
    "U": Text("rack unit|rack units"),
    "vcpus": Text("vCPU|vCPUs"),
    "vcpus/core": Text("vCPU per core|vCPUs per core"),
    "votes": Text("vote|votes"),
    "weeks": Text("week|weeks"),
    "years": Text("year|years"),
}
"""The singular and plural display names of countable units."""


class LabelledInput(NamedTuple):
    """An input of a calculation: its variable in the formula, its plain label and its formatted value."""

    name: str
    label: str
    value: str


def round_to_two_digits(amount: Decimal) -> int:
    """Round an amount to two significant digits."""
    return int(round_to_digits(amount, 2))


@dataclass(frozen=True)
class Formatter:
    """Formats all values of one document in its language and currency."""

    language: Language
    currency: str
    approximate: bool = False
    """Whether amounts are rounded to two significant digits, as in a self-assessment."""
    whole_estimates: bool = False
    """Whether totals and price differences outside the bill are shown without cents."""

    def render(self, text: Text) -> str:
        """Render a text in the document's language."""
        return text.render(self.language)

    def part_name(self, name: str) -> str:
        """Return the name of a catalogue part, translated if a translation exists."""
        return self.language.translate(name)

    def rule_source(self, source: str) -> str:
        """Format a rule's source: titles stay as they are, and the program's own wording is translated."""
        return "; ".join(self.language.translate(piece) for piece in source.split("; "))

    def label_for(self, names: Mapping[str, Text], key: str) -> str:
        """Return the label for a key; an unknown key is returned unchanged."""
        text = names.get(key)
        return key if text is None else self.render(text)

    def money(self, amount: Decimal, *, signed: bool = False) -> str:
        """Format an amount with its currency; ``signed`` also shows a plus sign."""
        if self.approximate:
            return self.approximately(round_to_two_digits(amount), signed=signed)
        return self.with_currency(self.language.money(amount, signed=signed))

    def approximately(self, rounded: Decimal | int, *, signed: bool = False) -> str:
        """Format an amount that is already rounded."""
        return f"≈{NBSP}{self.with_currency(self.language.number(rounded, signed=signed))}"

    def estimate(self, amount: Decimal, *, signed: bool = False) -> str:
        """Format a total or price difference outside the bill, without cents if the document is an estimate."""
        if self.whole_estimates and not self.approximate:
            return self.with_currency(self.language.estimate(amount, signed=signed))
        return self.money(amount, signed=signed)

    def rough(self, amount: Decimal) -> str:
        """Format an amount that is only an estimate, never with cents."""
        return self.money(amount) if self.approximate else self.with_currency(self.language.estimate(amount))

    def exact_money(self, amount: Decimal, currency: str = "") -> str:
        """Format an amount to the cent even in an approximate document, such as one that the user entered."""
        return self.with_currency(self.language.money(amount), currency)

    def with_currency(self, number: str, currency: str = "") -> str:
        """Place the currency before or after the number, following the locale."""
        money = self.language.usage.money.replace(" ", NBSP)
        return money.format(amount=number, currency=currency or self.currency)

    def size(self, value: int) -> str:
        """Format a size with a non-breaking space before its unit."""
        return self.language.size(value).replace(" ", NBSP)

    def number(self, value: int | Fraction | Decimal) -> str:
        """Format a number."""
        return self.language.number(value)

    def month(self, day: date) -> str:
        """Format a date as its month, since no forecast is more precise."""
        return self.render(Text("{day:month}", day=day))

    def heat(self, watts: int, btu_per_hour: int) -> str:
        """Format a heat load in watts and in BTU/h, for planning the cooling."""
        return self.render(Text("{watts:number} W ({btu:number} BTU/h)", watts=watts, btu=btu_per_hour))

    def drive_layout(self, drive_layout: str) -> str:
        """Format a drive layout, spelling out the drive count given in brackets."""
        if " + " in drive_layout:  # several pools
            return " + ".join(map(self.drive_layout, drive_layout.split(" + ")))
        match = _LAYOUT_WITH_COUNT.fullmatch(drive_layout)
        if match is None:
            return drive_layout
        kind = match[1].replace("mirror", self.render(Text("mirror"))).replace("raidz", "RAIDZ")
        return self.render(Text("{layout} of {n:drive|drives}", layout=kind, n=int(match[2])))

    def yes_no(self, value: bool) -> str:
        """Format a boolean as yes or no."""
        return self.render(Text("yes") if value else Text("no"))

    def minutes(self, value: int | Fraction | None) -> str:
        """Format a duration given in minutes; an unknown one is a dash."""
        return "–" if value is None else self.seconds(Fraction(value) * 60)

    def seconds(self, value: int | Fraction) -> str:
        """Format a duration: 14 min 21 s, 2 h 50 min, or from three days upwards 3.5 days."""
        whole_seconds = round(value)
        if whole_seconds >= 3 * SECONDS_PER_DAY:
            days = Fraction(whole_seconds, SECONDS_PER_DAY)
            return self.quantity(round(days, 1), "days")
        return self.language.duration(value).replace(" ", NBSP)

    def value_with_unit(self, value: Any, unit: str) -> str:
        """Format a value from a calculation in its unit."""
        if value is None:
            return "–"
        if isinstance(value, list | tuple):
            return self._list_with_unit(value, unit)
        if isinstance(value, bool) or not isinstance(value, int | Fraction | Decimal):
            return str(value)
        return self._number_with_unit(value, unit)

    def _list_with_unit(self, values: Sequence[Any], unit: str) -> str:
        """Format a list in which a run of equal values appears once, with its length: 3 × 8 GiB; 16 GiB."""
        texts: list[str] = []
        for value, run in groupby(values):
            if len(texts) == _MAX_LISTED_RUNS:
                texts.append("…")
                break
            count = len(list(run))
            text = self.value_with_unit(value, unit)
            texts.append(text if count == 1 else f"{count}{NBSP}×{NBSP}{text}")
        return "; ".join(texts)

    def _number_with_unit(self, value: int | Fraction | Decimal, unit: str) -> str:
        if unit == "bytes":
            return self.size(int(value))
        if unit in (self.currency, "money"):
            if isinstance(value, Fraction):
                return self.money(Decimal(value.numerator) / value.denominator)
            return self.money(Decimal(value))
        if unit == "share":
            return self.render(Text("{share:percent}", share=value))
        if unit.startswith("bytes/"):
            return f"{self.size(int(value))}{unit.removeprefix('bytes')}"
        if unit == "hours":
            return self.minutes(Fraction(value) * MINUTES_PER_HOUR)
        if unit == "minutes":
            return self.minutes(Fraction(value))
        return self.quantity(value, unit)

    def calculation_inputs(self, calculation: Calculation) -> Iterator[tuple[str, str]]:
        """Yield a calculation's formatted inputs, each with its unit unless its name already states it."""
        for name, value in calculation.inputs.items():
            unit = calculation.units.get(name, "")
            if unit not in COUNT_UNITS:
                yield name, self.value_with_unit(value, unit).replace(" %", f"{NBSP}%")
            elif isinstance(value, list | tuple):
                yield name, f"{self.value_with_unit(value, '')}{NBSP}{self.unit_label(unit)}"
            else:
                yield name, self.value_with_unit(value, "" if name == unit else unit)

    def labelled_inputs(self, calculation: Calculation, titles: Mapping[str, Text]) -> Iterator[LabelledInput]:
        """Yield the inputs other than conversion factors; ``titles`` has the titles of calculations by key."""
        for name, value in self.calculation_inputs(calculation):
            if name in CONVERSION_FACTORS:
                continue
            label = input_label(calculation, name, titles)
            label_text = name.replace("_", " ") if label is None else self.render(label)
            yield LabelledInput(name, label_text, value)

    def unit_label(self, unit_label: str) -> str:
        """Return the label of a unit for use in a separate column."""
        if unit_label in _DIMENSIONLESS:
            return ""
        if unit_label == "share":
            return self.render(Text("share"))
        if unit_label in COUNT_UNITS:
            forms = self.render(COUNT_UNITS[unit_label]).split("|")
            return forms[-1]  # The plural.
        return _UNIT_SYMBOLS.get(unit_label, unit_label)

    def quantity(self, value: int | Fraction | Decimal, unit: str) -> str:
        """Format a number with its unit in the singular or plural."""
        number = self.language.number(value, 4)
        if unit in _DIMENSIONLESS:
            return number
        names = COUNT_UNITS.get(unit)
        if names is None:
            return f"{number}{NBSP}{_UNIT_SYMBOLS.get(unit, unit)}"
        label = self.language.usage.form(number, self.render(names))
        return f"{number}{NBSP}{label}"


def truncate_line(text: str, length: int) -> str:
    """Collapse external text to one line of at most ``length`` characters."""
    text = _SPACES.sub(" ", text).strip()
    return text if len(text) <= length else text[: length - 1].rstrip() + "…"
