"""Calculation records that explain each figure on screen, in the annex and in the workbook.

A result behaves like a plain number but carries its unit and the key of its calculation. So does an input that
calculations start from. The origin of a figure is therefore looked up by key, never by matching values.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from decimal import Decimal
from fractions import Fraction
from typing import Annotated, Any, Final

from pydantic import PlainSerializer, WithJsonSchema

from wizard.model.values.text import Text


def _to_json_value(value: Any) -> Any:
    if isinstance(value, Fraction):
        return int(value) if value.denominator == 1 else float(value)
    if isinstance(value, Decimal):
        return f"{value:.2f}"
    if isinstance(value, tuple | list):
        return [_to_json_value(item) for item in value]
    return value


FigureValue = Annotated[
    int | Fraction | Decimal | str | None,
    PlainSerializer(_to_json_value),
    WithJsonSchema({"anyOf": [{"type": "number"}, {"type": "string"}, {"type": "null"}]}),
]
InputValues = Annotated[
    dict[str, Any],
    PlainSerializer(lambda inputs: {name: _to_json_value(value) for name, value in inputs.items()}),
    WithJsonSchema({"type": "object"}),
]


class TracedNumber:
    """A number with provenance: the result of a calculation, or an input that calculations start from.

    Arithmetic on it returns a plain number.
    """

    __slots__ = ()
    unit: str
    key: str
    """Key of the calculation or, for an input, ``given.`` followed by its name."""

    def __reduce__(self) -> tuple[Any, ...]:
        return with_provenance, (without_provenance(self), self.unit, self.key)


class WholeFigure(TracedNumber, int):
    """A count or a size in bytes."""


class ExactFigure(TracedNumber, Fraction):
    """An exact rational number."""


class DecimalFigure(TracedNumber, Decimal):
    """An amount of money, or another decimal number entered by the user."""


_PLAIN_TYPES: Final[dict[type, Callable[[Any], Any]]] = {
    WholeFigure: int,
    ExactFigure: Fraction,
    DecimalFigure: Decimal,
}
_TRACED_TYPES: Final[dict[type, Callable[[Any], Any]]] = {
    plain_type: traced_type  # type: ignore[misc]
    for traced_type, plain_type in _PLAIN_TYPES.items()
}


def with_provenance(value: Any, unit: str, key: str) -> Any:
    """Attach a unit and calculation key to a number; return any other value unchanged.

    Examples
    --------
    >>> votes = with_provenance(5, "votes", "quorum.votes")
    >>> votes, votes.unit, votes.key, type(votes + 1) is int
    (5, 'votes', 'quorum.votes', True)
    """
    traced_type = _TRACED_TYPES.get(type(value))
    if traced_type is None:
        return value
    traced = traced_type(value)
    traced.unit = unit
    traced.key = key
    return traced


def traced_input(value: Any, unit: str, name: str) -> Any:
    """Mark a number as a named input of calculations, such as the yearly growth."""
    return with_provenance(without_provenance(value), unit, f"given.{name}")


def without_provenance(value: Any) -> Any:
    """Return a number without its unit and calculation key."""
    return _PLAIN_TYPES[type(value)](value) if isinstance(value, TracedNumber) else value


def rename_provenance(value: Any, rename: Callable[[str], str]) -> Any:
    """Rename the calculation key of a number, or of each number in a list; return other values unchanged."""
    if isinstance(value, list):
        return [rename_provenance(item, rename) for item in value]
    if not isinstance(value, TracedNumber):
        return value
    return with_provenance(without_provenance(value), value.unit, rename(value.key))


def with_site_prefix(value: Any, number: int) -> Any:
    """Prefix a number's calculation key with a fleet site's number; return other values unchanged."""
    return rename_provenance(value, f"{number}.{{}}".format)


@dataclass(frozen=True, slots=True)
class Calculation:
    """The derivation of one figure: evaluating ``formula`` with ``inputs`` gives ``result``.

    An input that is the result of another calculation keeps a reference to that calculation.
    """

    key: str
    title: Text
    formula: str
    inputs: InputValues
    result: FigureValue
    unit: str
    rules: tuple[str, ...] = ()
    units: dict[str, str] = field(default_factory=dict)
    """The unit of each input; empty for a dimensionless number."""

    def renamed(self, rename: Callable[[str], str]) -> Calculation:
        """Return a copy in which its key and the keys of its inputs are renamed."""
        inputs = {name: rename_provenance(value, rename) for name, value in self.inputs.items()}
        # A fleet renames a hundred calculations for each site, and ``replace`` takes twice as long.
        return Calculation(
            rename(self.key), self.title, self.formula, inputs, self.result, self.unit, self.rules, self.units
        )

    @property
    def figure(self) -> Any:
        """The result, carrying its unit and this calculation's key."""
        return with_provenance(self.result, self.unit, self.key)


FormulaInputs = Mapping[str, TracedNumber | tuple[Any, str]]
"""The inputs of a calculation, by formula variable.

Each is the result of another calculation, or a value with its unit, as in ``(3, "nodes")``. A dimensionless number has
an empty unit.
"""


def record_calculation(
    key: str,
    title: Text,
    formula: str,
    inputs: FormulaInputs,
    result: FigureValue,
    unit: str,
    rules: tuple[str, ...] = (),
) -> Calculation:
    """Build the calculation record for a result that has already been computed."""
    return Calculation(key, title, formula, input_values(inputs), result, unit, rules, input_units(inputs))


def input_values(inputs: FormulaInputs) -> dict[str, Any]:
    """Return the inputs of a calculation without their units."""
    return {name: entry[0] if isinstance(entry, tuple) else entry for name, entry in inputs.items()}


def input_units(inputs: FormulaInputs) -> dict[str, str]:
    """Return the unit of each input of a calculation."""
    return {name: entry[1] if isinstance(entry, tuple) else entry.unit for name, entry in inputs.items()}


def calculation_of(figure: object, calculations: Iterable[Calculation]) -> Calculation | None:
    """Return the calculation that produced a figure, if any."""
    return next(
        (
            calculation
            for calculation in calculations
            if isinstance(figure, TracedNumber) and calculation.key == figure.key
        ),
        None,
    )
