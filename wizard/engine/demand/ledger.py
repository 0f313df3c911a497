"""The calculation ledger: each figure is computed from its displayed formula, so the two cannot differ."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from fractions import Fraction
from typing import Any

from wizard.checkpoint import checkpoint
from wizard.engine.demand.formula import Amount, Formula, formula_of
from wizard.model.calculation import Calculation, ExactFigure, Given, WholeFigure, known, plain, units, values
from wizard.model.rulebook import Rulebook
from wizard.model.text import Text


def calculated(
    key: str, title: Text, formula: str | Formula, unit: str, given: Given, rules: tuple[str, ...] = ()
) -> Calculation:
    """Evaluate a formula and return the result with its derivation; see :meth:`Ledger.record_figure`."""
    checkpoint()
    inputs = values(given)
    read = formula_of(formula) if isinstance(formula, str) else formula
    result = plain(read.of(inputs))  # a single-input formula returns that input, so drop its provenance
    if isinstance(result, Fraction) and result.denominator == 1:
        result = int(result)
    return Calculation(key, title, read.text, inputs, result, unit, rules, units(given))


class Ledger:
    """Collects the calculations of one design in the order in which they are performed."""

    def __init__(self, rules: Rulebook) -> None:
        self.rules = rules
        self.calculations: list[Calculation] = []

    def figure(
        self,
        key: str,
        title: Text,
        formula: str | Formula,
        unit: str,
        given: Given | None = None,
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
            Inputs by their name in the formula; see :data:`~wizard.model.calculation.Given`.
        **rule_ids
            Inputs that come from the rulebook: formula name to rule id.

        Returns
        -------
        WholeFigure
            The result, carrying its unit and provenance.
        """
        found: WholeFigure = self._calculated(key, title, formula, unit, given, rule_ids).figure
        return found

    def exact(
        self,
        key: str,
        title: Text,
        formula: str | Formula,
        unit: str,
        given: Given | None = None,
        /,
        **rule_ids: str,
    ) -> ExactFigure:
        """Compute a fraction and record its calculation; see :meth:`record_figure`."""
        made = self._calculated(key, title, formula, unit, given, rule_ids)
        found: ExactFigure = known(Fraction(made.figure), unit, key)
        return found

    def _calculated(
        self,
        key: str,
        title: Text,
        formula: str | Formula,
        unit: str,
        given: Given | None,
        rule_ids: Mapping[str, str],
    ) -> Calculation:
        every = dict(given or {})
        for name, rule in rule_ids.items():
            every[name] = self.rules.measured(rule)
        made = calculated(key, title, formula, unit, every, tuple(rule_ids.values()))
        self.calculations.append(made)
        return made

    def amount(self, key: str, title: Text, amount: Amount, unit: str) -> Any:
        """Evaluate a bound formula that the search also uses, and record it; see :meth:`record_figure`."""
        return self._calculated(key, title, amount.formula, unit, amount.given, amount.rules).figure

    def add(self, calculations: Iterable[Calculation]) -> dict[str, WholeFigure]:
        """Append calculations performed elsewhere, and return their results by key."""
        made = tuple(calculations)
        self.calculations.extend(made)
        return {one.key: one.figure for one in made}
