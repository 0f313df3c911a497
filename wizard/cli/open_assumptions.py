"""The questions and prices of the window's Advice, as lines for a terminal."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.flow.scenarios.assumption_choices import PRICE_NOTE, assumptions_to_price, labelled_answers, price_answers
from wizard.model.results.change_pricing import ChangePricer
from wizard.model.values.text import Language, Text


def assumption_lines(pricer: ChangePricer, language: Language) -> Iterator[str]:
    """Yield each open assumption with its priced answers."""
    assumptions = assumptions_to_price(pricer)
    if not assumptions:
        return
    *_, prices = price_answers(pricer)
    yield from ("", Text("Open assumptions, each with the assumed answer first:").render(language))
    for assumption in assumptions:
        yield f"  {assumption.question.render(language)}"
        yield from (f"    {label.render(language)}" for _, label in labelled_answers(assumption, prices))
    yield f"  {PRICE_NOTE.render(language)}"
