"""The calculation ledger: each figure is computed from its displayed formula, so the two cannot differ."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from fractions import Fraction
from typing import Any

from wizard.checkpoint import checkpoint
from wizard.engine.calculation.formula import BoundFormula, Formula, compile_formula
from wizard.model.values.calculation import (
    Calculation,
    ExactFigure,
    FormulaInputs,
    WholeFigure,
    input_units,
    input_values,
    with_provenance,
    without_provenance,
)
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text


def build_calculation(
    key: str, title: Text, formula: str | Formula, unit: str, given: FormulaInputs, rules: tuple[str, ...] = ()
) -> Calculation:
    """Evaluate a formula and return the result with its derivation; see :meth:`Ledger.record_figure`."""
    checkpoint()
    inputs = input_values(given)
    compiled = compile_formula(formula) if isinstance(formula, str) else formula
    # A formula of a single input returns that input, so drop its provenance.
    result = without_provenance(compiled.evaluate(inputs))
    if isinstance(result, Fraction) and result.denominator == 1:
        result = int(result)
    return Calculation(
        key=key,
        title=title,
        formula=compiled.text,
        inputs=inputs,
        result=result,
        unit=unit,
        rules=rules,
        units=input_units(given),
    )


class Ledger:
    """Collects the calculations of one design in the order in which they are performed."""

    def __init__(self, rules: Rulebook) -> None:
        self.rules = rules
        self.calculations: list[Calculation] = []

    def record_figure(
        self,
        key: str,
        title: Text,
        formula: str | Formula,
        unit: str,
        given: FormulaInputs | None = None,
        /,
        **rule_ids: str,
    ) -> WholeFigure:
        """Compute an integer and record its calculation.

        Parameters
        ----------
        key
            Path of the figure in the design, such as ``compute.cores_needed``.
        title
            Display name of the figure.
        formula
            A :class:`Formula`, or the text of a formula that is used only here.
        unit
            Unit of the result.
        given
            Inputs by their name in the formula; see :data:`~wizard.model.values.calculation.FormulaInputs`.
        **rule_ids
            Inputs that come from the rulebook: formula name to rule id.

        Returns
        -------
        WholeFigure
            The result, carrying its unit and provenance.
        """
        result: WholeFigure = self._record(key, title, formula, unit, given, rule_ids).figure
        return result

    def record_fraction(
        self,
        key: str,
        title: Text,
        formula: str | Formula,
        unit: str,
        given: FormulaInputs | None = None,
        /,
        **rule_ids: str,
    ) -> ExactFigure:
        """Compute a fraction and record its calculation; see :meth:`record_figure`."""
        calculation = self._record(key, title, formula, unit, given, rule_ids)
        result: ExactFigure = with_provenance(Fraction(calculation.figure), unit, key)
        return result

    def _record(
        self,
        key: str,
        title: Text,
        formula: str | Formula,
        unit: str,
        given: FormulaInputs | None,
        rule_ids: Mapping[str, str],
    ) -> Calculation:
        inputs = dict(given or {})
        for name, rule in rule_ids.items():
            inputs[name] = self.rules.measured(rule)
        calculation = build_calculation(key, title, formula, unit, inputs, tuple(rule_ids.values()))
        self.calculations.append(calculation)
        return calculation

    def record_amount(self, key: str, title: Text, bound_formula: BoundFormula, unit: str) -> Any:
        """Evaluate a bound formula that the search also uses, and record it; see :meth:`record_figure`."""
        return self._record(key, title, bound_formula.formula, unit, bound_formula.given, bound_formula.rules).figure

    def add_calculations(self, calculations: Iterable[Calculation]) -> dict[str, WholeFigure]:
        """Append calculations performed elsewhere, and return their results by key."""
        added = tuple(calculations)
        self.calculations.extend(added)
        return {calculation.key: calculation.figure for calculation in added}
