"""Calculation records that explain each figure on screen, in the annex and in the workbook.

A result behaves like a plain number but carries its unit and the key of its calculation. So does an input that
calculations start from. The origin of a figure is therefore looked up by key, never by matching values.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field, replace
from decimal import Decimal
from fractions import Fraction
from typing import Annotated, Any, Final

from pydantic import PlainSerializer, WithJsonSchema

from wizard.model.text import Text


def _plain(value: Any) -> Any:
    if isinstance(value, Fraction):
        return int(value) if value.denominator == 1 else float(value)
    if isinstance(value, Decimal):
        return f"{value:.2f}"
    if isinstance(value, tuple | list):
        return [_plain(item) for item in value]
    return value


Figure = Annotated[
    int | Fraction | Decimal | str | None,
    PlainSerializer(_plain),
    WithJsonSchema({"anyOf": [{"type": "number"}, {"type": "string"}, {"type": "null"}]}),
]
Inputs = Annotated[
    dict[str, Any],
    PlainSerializer(lambda inputs: {name: _plain(value) for name, value in inputs.items()}),
    WithJsonSchema({"type": "object"}),
]


class Known:
    """A number with provenance: the result of a calculation, or an input that calculations start from.

    Arithmetic on it returns a plain number.
    """

    __slots__ = ()
    unit: str
    key: str
    """Key of the calculation or, for an input, ``given.`` followed by its name."""

    def __reduce__(self) -> tuple[Any, ...]:
        return known, (plain(self), self.unit, self.key)


class WholeFigure(Known, int):
    """A count or a size in bytes."""


class ExactFigure(Known, Fraction):
    """An exact rational number."""


class DecimalFigure(Known, Decimal):
    """An amount of money, or another decimal number entered by the user."""


_PLAIN: Final[dict[type, Callable[[Any], Any]]] = {WholeFigure: int, ExactFigure: Fraction, DecimalFigure: Decimal}
_KNOWN: Final[dict[type, Callable[[Any], Any]]] = {plain: kind for kind, plain in _PLAIN.items()}  # type: ignore[misc]


def known(value: Any, unit: str, key: str) -> Any:
    """Attach a unit and calculation key to a number; return any other value unchanged.

    Examples
    --------
    >>> votes = known(5, "votes", "quorum.votes")
    >>> votes, votes.unit, votes.key, type(votes + 1) is int
    (5, 'votes', 'quorum.votes', True)
    """
    kind = _KNOWN.get(type(value))
    if kind is None:
        return value
    made = kind(value)
    made.unit, made.key = unit, key
    return made


def given(value: Any, unit: str, name: str) -> Any:
    """Mark a number as a named input of calculations, such as the yearly growth."""
    return known(plain(value), unit, f"given.{name}")


def plain(value: Any) -> Any:
    """Return a number without its unit and calculation key."""
    return _PLAIN[type(value)](value) if isinstance(value, Known) else value


def renamed(value: Any, rename: Callable[[str], str]) -> Any:
    """Rename the calculation key of a number, or of each number in a list; return other values unchanged."""
    if isinstance(value, list):
        return [renamed(one, rename) for one in value]
    if not isinstance(value, Known):
        return value
    return known(plain(value), value.unit, rename(value.key))


def at_site(value: Any, number: int) -> Any:
    """Prefix a number's calculation key with a fleet site's number; return other values unchanged."""
    return renamed(value, f"{number}.{{}}".format)


@dataclass(frozen=True, slots=True)
class Calculation:
    """The derivation of one figure: evaluating ``formula`` with ``inputs`` gives ``result``.

    An input that is the result of another calculation keeps a reference to that calculation.
    """

    key: str
    title: Text
    formula: str
    inputs: Inputs
    result: Figure
    unit: str
    rules: tuple[str, ...] = ()
    units: dict[str, str] = field(default_factory=dict)
    """The unit of each input; empty for a dimensionless number."""

    def renamed(self, rename: Callable[[str], str]) -> Calculation:
        """Return a copy in which its key and the keys of its inputs are renamed."""
        inputs = {name: renamed(value, rename) for name, value in self.inputs.items()}
        return replace(self, key=rename(self.key), inputs=inputs)

    @property
    def figure(self) -> Any:
        """The result, carrying its unit and this calculation's key."""
        return known(self.result, self.unit, self.key)


Given = Mapping[str, Known | tuple[Any, str]]
"""The inputs of a calculation, by formula variable.

Each is the result of another calculation, or a value with its unit, as in ``(3, "nodes")``. A dimensionless number has
an empty unit.
"""


def recorded(
    key: str, title: Text, formula: str, given: Given, result: Figure, unit: str, rules: tuple[str, ...] = ()
) -> Calculation:
    """Build the calculation record for a result that has already been computed."""
    return Calculation(key, title, formula, values(given), result, unit, rules, units(given))


def values(given: Given) -> dict[str, Any]:
    """Return the inputs of a calculation without their units."""
    return {name: one[0] if isinstance(one, tuple) else one for name, one in given.items()}


def units(given: Given) -> dict[str, str]:
    """Return the unit of each input of a calculation."""
    return {name: one[1] if isinstance(one, tuple) else one.unit for name, one in given.items()}


def behind(figure: object, calculations: Iterable[Calculation]) -> Calculation | None:
    """Return the calculation that produced a figure, if any."""
    return next((one for one in calculations if isinstance(figure, Known) and one.key == figure.key), None)
