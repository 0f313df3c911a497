"""The line that tells a seller with a price list which prices of the design are still examples, and the options."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace

from wizard.choices.design.own_server import UnusedServer, price_unused_server
from wizard.choices.design.price_gaps import USE_EXAMPLE_PARTS, undecided_price_gap
from wizard.engine.search.example_parts import lists_hardware
from wizard.flow.offers import make_offer
from wizard.flow.outcome import budget_shortfall
from wizard.flow.sizing import Sizer
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.sales.offer import Offer
from wizard.model.values.faults import InputFault
from wizard.model.values.money import ZERO
from wizard.model.values.scales import round_to_whole
from wizard.model.values.text import Text

_ONLY_OWN_PARTS = "preferences.only_own_parts"


@dataclass(frozen=True, slots=True)
class ExampleLine:
    """What is known so far. An empty line is not shown."""

    examples: Text | None = None
    """How many parts have example prices, and for how much."""
    server: UnusedServer | None = None
    only_own: PricedChange | None = None
    """The design in which example parts only fill the gaps, if that is another one."""
    with_examples: PricedChange | None = None
    """The design with more example parts, if it ends “Only my parts” or helps to meet the budget."""

    def __bool__(self) -> bool:
        return bool(self.examples or self.server or self.with_examples)


def example_lines(pricer: ChangePricer, sizer: Sizer) -> Iterator[ExampleLine]:
    """Yield the line, ever more complete. It is empty without a price list for hardware, and for a sent offer."""
    offer = _draft_offer(pricer) if lists_hardware(sizer.catalogue) else None
    if offer is None:
        yield ExampleLine()
        return
    line = ExampleLine(_describe_examples(offer))
    if line:
        yield line
    line = replace(line, server=price_unused_server(pricer, sizer))
    if pricer.project.preferences.only_own_parts:
        release = Change.of_answers("use-example-parts", USE_EXAMPLE_PARTS, {_ONLY_OWN_PARTS: None})
        yield replace(line, with_examples=_price_other_design(pricer, release))
        return
    if line.examples is not None:
        line = replace(line, only_own=_price_other_design(pricer, _only_own_change()))
    # Above the budget, the seller would otherwise give up requirements although a cheaper part would do.
    if budget_shortfall(pricer.assessment) is not None:
        line = replace(line, with_examples=_price_gap(pricer))
    yield line


def _draft_offer(pricer: ChangePricer) -> Offer | None:
    if pricer.assessment.chosen is None:
        return None
    try:
        offer = make_offer(pricer.given, pricer.assessment, on=pricer.on, view="internal", size=pricer.size)
    except InputFault:
        return None
    return offer if offer.draft else None


def _describe_examples(offer: Offer) -> Text | None:
    lines = [line for line in offer.example_hardware if line.counted]
    if not lines:
        return None
    count = len({line.part for line in lines})
    total = sum((line.net * offer.years if line.per == "year" else line.net for line in lines), ZERO)
    text = Text("{n:part|parts}, worth {amount:number} {currency}, have example prices.")
    if count == 1:
        text = Text("1 part, worth {amount:number} {currency}, has an example price.")
    return text.filled(n=count, amount=round_to_whole(total), currency=offer.currency)


def _only_own_change() -> Change:
    details = Text("Example parts are then used only where none of yours will do.")
    return Change.of_answers("only-own-parts", Text("Only my parts"), {_ONLY_OWN_PARTS: True}, details)


def _price_other_design(pricer: ChangePricer, change: Change) -> PricedChange | None:
    priced = pricer.price(change)
    return priced if priced.design is not None and priced.difference_net else None


def _price_gap(pricer: ChangePricer) -> PricedChange | None:
    gap = undecided_price_gap(pricer.project, pricer.assessment, pricer.size, pricer.on)
    if gap is None:
        return None
    return _price_other_design(pricer, Change("use-example-parts", USE_EXAMPLE_PARTS, gap.applied_to, gap.text))
