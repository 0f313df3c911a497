"""Steer the design by the budget: relax the standard towards economy, and say how much of the workload fits."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Callable
from fractions import Fraction
from functools import cache
from itertools import accumulate, pairwise

from wizard.engine.demand.defaults import resolve_answers
from wizard.engine.demand.limits import relaxable_rules
from wizard.engine.search.proposal import Proposal, Proposer
from wizard.model.assessment import BudgetRelaxation
from wizard.model.design import Design
from wizard.model.project import GuestGroup, Project
from wizard.model.standard import StandardRule
from wizard.model.text import Text

ExtensionFunction = Callable[[Proposal], Design | None]
"""Returns the extension that is offered instead of a proposal's new hardware, if there is one."""


def propose_within_budget(
    project: Project, proposer: Proposer, extension_for: ExtensionFunction
) -> tuple[Proposal, BudgetRelaxation | None]:
    """Return the proposal within the standard or, if its offer exceeds the budget, with the fewest rules relaxed.

    Rules are lowered to economy's in their fixed order. Relaxing one never raises the lowest price, so their number is
    found by bisection. The budget does not steer fixed hardware.
    """
    rules = proposer.rules

    @cache
    def propose(relaxed: tuple[StandardRule, ...]) -> Proposal:
        return proposer.propose(resolve_answers(project, rules, relaxed))

    def offered(proposal: Proposal) -> Design | None:
        return extension_for(proposal) or (proposal.best.design if proposal.best else None)

    standard = propose(())
    if (budget := standard.answers.budget_net) is None or project.configuration is not None:
        return standard, None

    def fits(proposal: Proposal) -> bool:
        return (design := offered(proposal)) is not None and proposer.total(design) <= budget

    if (design := offered(standard)) is None or fits(standard):
        return standard, None
    relaxable = relaxable_rules(standard.answers, rules)
    if fits(economy := propose(relaxable)):
        count = bisect_left(range(len(relaxable)), True, lo=1, key=lambda n: fits(propose(relaxable[:n])))
        proposal = propose(relaxable[:count])
        text = Text("The design standard was relaxed to fit the budget. {why}", why=proposal.recommendation)
        return proposal._replace(recommendation=text), BudgetRelaxation(relaxable[:count], design)
    if (extension := extension_for(economy)) is not None:
        saves = proposer.total(extension) < proposer.total(design)
        return (economy, BudgetRelaxation(relaxable, design)) if saves else (standard, None)
    guests = _affordable_guests(economy, proposer)
    text = _describe_affordable(guests, economy)
    return economy._replace(recommendation=text), BudgetRelaxation(relaxable, design, guests)


def _describe_affordable(guests: int, economy: Proposal) -> Text:
    values = {"why": economy.recommendation, "n": guests, "all": economy.sized.demand.guests}
    if not guests:
        return Text("{why} The budget does not cover even the smallest design.", **values)
    if economy.answers.ha:
        return Text("{why} With HA, the budget covers about {n} of {all:VM|VMs}.", **values)
    return Text("{why} The budget covers about {n} of {all:VM|VMs}.", **values)


def _affordable_guests(economy: Proposal, proposer: Proposer) -> int:
    """Return how many of today's guests fit the budget with all other requirements, in ``budget.steps`` steps.

    The price grows about linearly with the guests, so interpolation needs fewer sizings than bisection.
    """
    answers = economy.answers
    total = answers.guests.guest_count
    steps, budget = min(total, proposer.rules.whole("budget.steps")), Fraction(answers.budget_net or 0)

    def price(proposal: Proposal) -> Fraction | None:
        design = proposal.best.design if proposal.best else None
        return None if design is None else Fraction(proposer.total(design))

    fitting, fitting_price, exceeding, exceeding_price = 0, Fraction(0), steps, price(economy)
    while exceeding - fitting > 1:
        share = Fraction(1, 2)
        if exceeding_price is not None and exceeding_price > fitting_price:
            share = (budget - fitting_price) / (exceeding_price - fitting_price)
        step = min(max(fitting + round(share * (exceeding - fitting)), fitting + 1), exceeding - 1)
        groups = _sample_guests(answers.groups, total * step // steps, total)
        sample = proposer.propose(answers.with_groups(groups, proposer.rules))
        if sample.fits_budget:
            fitting, fitting_price = step, price(sample) or fitting_price
        else:
            exceeding, exceeding_price = step, price(sample)
    return total * fitting // steps if fitting else 0


def _sample_guests(groups: tuple[GuestGroup, ...], count: int, total: int) -> tuple[GuestGroup, ...]:
    """Return ``count`` of the ``total`` guests, taken evenly from the smallest to the largest."""
    by_size = sorted(
        (group for group in groups if not group.disks_only), key=lambda group: (group.memory, group.disk, group.vcpus)
    )
    # Rounding to the nearest guest favours neither the small nor the large ones.
    bounds = ((2 * seen * count + total) // (2 * total) for seen in accumulate((g.count for g in by_size), initial=0))
    taken = (end - start for start, end in pairwise(bounds))
    # Unchanged groups stay the same objects, which the caches compare much faster than copies.
    sample = tuple(
        group if n == group.count else group.model_copy(update={"count": n})
        for group, n in zip(by_size, taken, strict=True)
        if n
    )
    return (*sample, *(group for group in groups if group.disks_only))
