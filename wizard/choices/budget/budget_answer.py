"""What the Budget step says: its verdict, and the designs to choose from."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from decimal import Decimal
from itertools import chain, islice

from wizard.choices.alternatives.alternative_rows import column_title
from wizard.choices.alternatives.budget_range import (
    RECOMMENDED,
    BudgetRange,
    cheapest_extension_net,
    cheapest_title,
    find_range,
    price_known_minimum,
    price_recommended,
    price_with_budget,
)
from wizard.choices.alternatives.designs import Alternative, offered_alternative
from wizard.choices.budget.budget_ways import (
    BudgetWay,
    describe_conditions,
    describe_consequences,
    describe_no_fit,
    find_budget_ways,
    find_compromises,
    suggest_ha_for_some,
    way_without_manufacturer,
)
from wizard.choices.redesign import describe_lost_price
from wizard.choices.sites.site_savings import describe_weaker_site_recovery
from wizard.flow.outcome import budget_gap, budget_shortfall, describe_excess, offered_trade_offs
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import ChangePricer, PricedChange, feasible_design
from wizard.model.values.text import Text


@dataclass(frozen=True, slots=True)
class BudgetCard:
    """A design with what the customer accepts for its price."""

    change: PricedChange
    action: Text | None
    """The text of its button; None for the offered design."""
    conditions: tuple[Text, ...]
    """The changed answers, and what else no row of the comparison shows."""
    hints: tuple[Text, ...] = ()
    """What the seller can do about them."""
    closes_gap: bool = False
    rank: Text | None = None
    """Whether the offered design is the minimum. It keeps its name, which the other steps use too."""
    is_being_checked: bool = False
    """Whether the search still tries to meet more rules at this price. The card cannot be chosen until then."""
    answers: tuple[Text, ...] = ()
    """The requirements that it changes."""
    consequences: tuple[Text, ...] = ()
    """Whole sentences on what an option changes, to be read before it is applied."""


@dataclass(frozen=True, slots=True)
class BudgetAnswer:
    """What is priced so far."""

    totals: BudgetRange | None = None
    places: tuple[BudgetCard | None, ...] = ()
    """The cards in their order. None reserves the place of one that is still being priced."""
    is_complete: bool = False

    @property
    def cards(self) -> tuple[BudgetCard, ...]:
        """The cards that are priced. Their amounts are final."""
        return tuple(card for card in self.places if card is not None and not card.is_being_checked)


def describe_verdict(assessment: Assessment, totals: BudgetRange | None, missing: Text | None = None) -> Text:
    """Return the heading of the step's answer. ``missing`` names the services that the total lacks.

    The shortfall is the offer's, as in the list of steps. That of the minimum takes a search, and is on its card.
    """
    assert assessment.budget_net is not None
    gap = describe_excess(assessment)
    if gap is not None and totals is not None and totals.cheapest_net <= assessment.budget_net:
        return Text("{excess}, but a cheaper design fits", excess=gap)
    if gap is not None:
        return gap
    trade_offs = offered_trade_offs(assessment)
    is_all_covered = totals is not None and totals.recommended_net <= assessment.budget_net
    if trade_offs and not is_all_covered:
        if missing is None:
            return Text("The budget is sufficient, with {n:trade-off|trade-offs}", n=len(trade_offs))
        text = Text("The budget is sufficient, with {n:trade-off|trade-offs} and without {services}")
        return text.filled(n=len(trade_offs), services=missing)
    verdict = Text("The budget also covers the recommended design") if trade_offs else Text("The budget is sufficient")
    return verdict if missing is None else Text("{verdict}, without {services}", verdict=verdict, services=missing)


def is_out_of_reach(answer: BudgetAnswer, assessment: Assessment) -> bool:
    """Return whether no design for the stated requirements meets the budget."""
    if budget_shortfall(assessment) is None or assessment.budget_net is None:
        return False
    if answer.totals is not None:
        return answer.totals.cheapest_net > assessment.budget_net
    if not answer.is_complete and assessment.configured is not None:  # A new search may still find one.
        return False
    return not any(card.closes_gap and not card.answers for card in answer.cards)


def describe_lack_of_options(answer: BudgetAnswer, assessment: Assessment) -> Text | None:
    """Return the heading for a budget that not even changed requirements meet."""
    if not answer.is_complete or not answer.cards or any(card.closes_gap for card in answer.cards):
        return None
    if not is_out_of_reach(answer, assessment):
        return None
    return describe_no_fit(assessment, [card.change.total_net for card in answer.cards])


_Places = dict[str, list[BudgetCard | None]]
"""The cards for the recommended design, the offered one, the cheapest, and the changes that meet the budget."""


def answer_budget(pricer: ChangePricer) -> Iterator[BudgetAnswer]:
    """Yield the offered design's card at once, then the first one that meets the budget, and then the others."""
    if pricer.project.existing.renewal_only:  # There are no designs to compare.
        yield BudgetAnswer(is_complete=True)
        return
    assessment = pricer.assessment
    if feasible_design(assessment) is None:
        yield BudgetAnswer(is_complete=True)
        return
    is_over_budget = budget_shortfall(assessment) is not None
    has_trade_offs = bool(offered_trade_offs(assessment))
    may_blame_manufacturer = has_trade_offs and pricer.project.preferences.vendor is not None
    offered = _offered_card(pricer)
    places: _Places = {
        "recommended": [None] if has_trade_offs else [],
        "offered": [offered],
        "cheapest": [None],
        "ways": [None] if is_over_budget or may_blame_manufacturer else [],
    }
    yield _answer_of(places, None, pricer)
    totals = find_range(pricer)
    places["offered"] = [_ranked(offered, totals, assessment)]
    search = _search_over_budget if is_over_budget else _search_within_budget
    for name, cards in search(pricer, totals):
        places[name] = list(cards)
        yield _answer_of(places, totals, pricer)
    yield replace(_answer_of(places, totals, pricer), is_complete=True)


def _answer_of(places: _Places, totals: BudgetRange | None, pricer: ChangePricer) -> BudgetAnswer:
    """Put the cards in their order, and equal designs once. The verdict follows the prices on the cards."""
    is_over_budget = budget_shortfall(pricer.assessment) is not None
    shown: list[BudgetCard | None] = []
    for card in chain(*places.values()):
        if card is None:
            shown.append(None)
            continue
        total = card.change.total_net
        if totals is not None and total is not None and card.change.key == "recommended":
            totals = totals._replace(recommended_net=total)
        if totals is not None and total is not None and card.change.key == "cheapest":
            totals = totals._replace(cheapest_net=total)
        same = next((other for other in shown if other is not None and _is_same_design(card, other)), None)
        if same is None:
            shown.append(card)
        else:
            shown[shown.index(same)] = _one_of(same, card, is_over_budget=is_over_budget)
    return BudgetAnswer(totals, tuple(shown))


def _one_of(first: BudgetCard, second: BudgetCard, *, is_over_budget: bool) -> BudgetCard:
    """Return the card that stands for two with the same design."""
    if second.is_being_checked:
        return first
    if second.closes_gap:  # It gives that design without changing the budget.
        return second
    if is_over_budget:  # The offered design then needs the button that raises the budget.
        return second if first.action is None else first
    if second.action is None and first.change.key == "recommended":
        return second
    return first


def _is_same_design(one: BudgetCard, other: BudgetCard) -> bool:
    first = one.change.design
    second = other.change.design
    if first is None or second is None or one.change.total_net != other.change.total_net:
        return False
    return first.configuration == second.configuration


def _search_over_budget(
    pricer: ChangePricer, totals: BudgetRange | None
) -> Iterator[tuple[str, Iterable[BudgetCard | None]]]:
    """Yield each place with its cards: the first option that needs no more money, and then the others."""
    assessment = pricer.assessment
    if totals is not None and budget_gap(assessment, totals.cheapest_net) is not None:
        yield from _known_minimum(pricer, totals)
    found = (replace(_card(pricer, way, Text("Apply")), closes_gap=True) for way in find_budget_ways(pricer))
    ways = list(islice(found, 1))
    yield "ways", ways or [None]
    cheapest_net = cheapest_extension_net(pricer) if totals is None else totals.cheapest_net
    if cheapest_net is not None and budget_gap(assessment, cheapest_net) is not None:
        yield "cheapest", _budget_card(pricer, "cheapest", cheapest_title(pricer.assessment), cheapest_net)
    else:
        yield "cheapest", ()
    is_recommended_shown = totals is None or _keeps_recommended_card(assessment, totals)
    yield "recommended", _recommended_card(pricer, totals) if is_recommended_shown else ()
    if totals is None:
        offered_net = assessment.offer_total_net or Decimal(0)
        if raised := list(_budget_card(pricer, "offered", _offered_card(pricer).change.title, offered_net)):
            yield "offered", raised
    for way in found:
        ways.append(way)
        yield "ways", ways
    if ways:
        return
    yield "ways", [None]
    for compromise in find_compromises(pricer):
        ways.append(_card(pricer, compromise, Text("Apply")))
        yield "ways", [*ways, None]
    yield "ways", ways


def _keeps_recommended_card(assessment: Assessment, totals: BudgetRange) -> bool:
    """Return whether a higher budget would avoid the trade-offs of the offer, or those of fitting it to the budget."""
    if totals.recommended_net <= (assessment.budget_net or 0):
        return False  # Fit to budget gives that design.
    can_be_fitted = budget_gap(assessment, totals.cheapest_net) is None
    return can_be_fitted or bool(offered_trade_offs(assessment))


def _search_within_budget(
    pricer: ChangePricer, totals: BudgetRange | None
) -> Iterator[tuple[str, Iterable[BudgetCard | None]]]:
    """Yield each place with its cards: any manufacturer's design, the recommended one and the cheapest."""
    offered_net = pricer.assessment.offer_total_net or Decimal(0)
    has_minimum = totals is not None and totals.cheapest_net < min(offered_net, totals.recommended_net)
    if totals is not None and has_minimum:
        yield from _known_minimum(pricer, totals)
    ways = way_without_manufacturer(pricer, pricer.assessment)
    yield "ways", [_card(pricer, way, Text("Apply")) for way in ways]
    is_recommended = totals is not None and offered_net == totals.recommended_net
    yield "recommended", () if is_recommended else _recommended_card(pricer, totals)
    if totals is not None and has_minimum:
        yield "cheapest", _budget_card(pricer, "cheapest", cheapest_title(pricer.assessment), totals.cheapest_net)
    else:
        yield "cheapest", ()


def _known_minimum(pricer: ChangePricer, totals: BudgetRange) -> Iterator[tuple[str, list[BudgetCard]]]:
    """Yield the place of the minimum with the design that is known before any rule is restored."""
    change = price_known_minimum(pricer, totals)
    if change is not None and change.total_net != pricer.assessment.offer_total_net:
        card = _card(pricer, BudgetWay(change), _action_of(change, pricer))
        yield "cheapest", [replace(card, is_being_checked=True)]


def _offered_card(pricer: ChangePricer) -> BudgetCard:
    """Return the card that needs no search."""
    offered = offered_alternative(pricer)
    return _card(pricer, BudgetWay(replace(offered.change, title=column_title(offered))), None)


def _ranked(offered: BudgetCard, totals: BudgetRange | None, assessment: Assessment) -> BudgetCard:
    """Say if the offered design is the minimum, which then has no column of its own."""
    if totals is None or budget_shortfall(assessment) is not None:
        return offered
    if totals.recommended_net != assessment.offer_total_net == totals.cheapest_net:
        return replace(offered, rank=cheapest_title(assessment))
    return offered


def _recommended_card(pricer: ChangePricer, totals: BudgetRange | None) -> Iterator[BudgetCard]:
    change = price_recommended(pricer, totals)
    if change is None:
        return
    if change.title == RECOMMENDED:
        change = replace(change, title=column_title(Alternative("recommended", change, None)))
    yield _card(pricer, BudgetWay(change), _action_of(change, pricer))


def _budget_card(pricer: ChangePricer, key: str, title: Text, total: Decimal) -> Iterator[BudgetCard]:
    """Yield the card that sets the budget to a design's total, if that gives a design."""
    change = price_with_budget(pricer, key, title, total)
    if change is not None:
        yield _card(pricer, BudgetWay(change), _action_of(change, pricer))


def _action_of(change: PricedChange, pricer: ChangePricer) -> Text:
    """Return the text of a card's button, which says what happens to the budget."""
    budget = pricer.assessment.budget_net
    new_budget = None if change.assessment is None else change.assessment.budget_net
    if new_budget is None or new_budget == budget:
        return Text("Apply")
    if budget is None:
        return Text("Set as budget")
    return Text("Raise budget") if new_budget > budget else Text("Lower budget")


def _card(pricer: ChangePricer, way: BudgetWay, action: Text | None) -> BudgetCard:
    design = way.change.design
    offered = pricer.assessment.chosen
    assert design is not None
    assert offered is not None
    # The row Site failure already says this.
    repeated = list(describe_weaker_site_recovery(offered, design))
    consequences = [text for text in describe_conditions(way.change, offered) if text not in repeated]
    conditions = (*way.answers, *design.missed_requirements, *consequences, *describe_lost_price(way.change, offered))
    hints = tuple(suggest_ha_for_some(way.change, pricer.project))
    sentences = list(describe_consequences(way, pricer.project, offered)) if way.answers else []
    budget = None if way.change.assessment is None else way.change.assessment.budget_net
    if budget is not None and budget > (pricer.assessment.budget_net or budget):
        text = Text("The budget is raised to {budget:estimate} {currency}.")
        sentences.append(text.filled(budget=budget, currency=pricer.assessment.currency))
    return BudgetCard(way.change, action, conditions, hints, answers=way.answers, consequences=tuple(sentences))
