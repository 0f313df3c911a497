"""Search every topology for new hardware, within the budget and the parts that the offer may sell."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import TYPE_CHECKING, NamedTuple

from wizard.engine.bill.pricing import OfferPrices
from wizard.engine.part_search.catalogue_cache import catalogue_cache_for
from wizard.engine.part_search.pin_validation import parts_required_by_pins
from wizard.engine.pipeline.existing_servers import (
    chosen_extension,
)
from wizard.engine.pipeline.inputs import needs_licences
from wizard.engine.pipeline.validation import with_possible_pins
from wizard.engine.requirements.context import Context
from wizard.engine.requirements.defaults import resolve_answers
from wizard.engine.search.budget import propose_within_budget, with_side_answers
from wizard.engine.search.contenders import SizingResult
from wizard.engine.search.missing_parts import MissingParts
from wizard.engine.search.priced_parts import restrict_to_priced_parts, unpriced_part_ids
from wizard.engine.search.proposal import Proposal, Proposer
from wizard.model.inputs.project import Budget, Project
from wizard.model.parts.catalogue import Catalogue
from wizard.model.results.assessment import BudgetRelaxation
from wizard.model.results.design import Design
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text

if TYPE_CHECKING:
    from wizard.model.inputs.known_hardware import Hardware


class NewHardware(NamedTuple):
    """The result of the search."""

    proposal: Proposal
    relaxation: BudgetRelaxation | None
    unpriced_parts: MissingParts
    """The parts that a complete design needs, and for which the vendor has no price."""

    @classmethod
    def without_search(cls, context: Context, prices: OfferPrices, budget: Budget) -> NewHardware:
        """Return a result without any topology."""
        answers = replace(context.answers, budget_net=prices.budget_net(budget), currency=prices.offer_currency)
        sized = SizingResult(context, None, (), context.demand.summary, (), None, None)
        return cls(Proposal(answers, sized, (), None, Text(""), Text("")), None, {})


def propose_new_hardware(
    project: Project,
    proposer: Proposer,
    hardware: Hardware | None,
    *,
    fitted: Callable[[Proposal], Design | None] | None = None,
    is_complete: bool = True,
) -> NewHardware:
    """Size and rank the topologies. If the project keeps its servers, the budget applies to their extension.

    Unless ``is_complete``, the topologies that cannot win and the guests that a short budget covers are left out.

    With ``fitted``, the whole total is fitted to the budget. It returns the design that fixed parts make of a proposal,
    or None if there are none.
    """
    searched = with_possible_pins(project, proposer.catalogue)
    search = partial(searched_parts, searched, proposer.catalogue, proposer.rules, proposer.unpriced)
    narrowed = replace(proposer, catalogue=search())
    kinds: MissingParts = {}
    if proposer.unpriced:
        answers = resolve_answers(searched, proposer.rules)
        narrowed, kinds = restrict_to_priced_parts(narrowed, answers, search)
        # The design is shown with the example prices that it needs; they block a binding offer until they are typed.
        narrowed = narrowed.allowing(kinds)

    def offered_instead(proposal: Proposal) -> Design | None:
        with_fixed_parts = fitted(proposal) if fitted else None
        return with_fixed_parts or chosen_extension(project, hardware, proposer, proposal)

    budgeted = propose_within_budget(searched, narrowed, offered_instead, fits_total=fitted is not None)
    if is_complete:
        budgeted = with_side_answers(budgeted, narrowed)
    proposal = budgeted.proposal
    if project.offer.mode != "indication" and proposal.best and proposal.best.design:
        # A firm offer also needs the prices of the lists in which the vendor has no part at all.
        lacking = unpriced_part_ids(project, proposer.catalogue, proposer.on, every_list=True)
        kinds = replace(proposer, unpriced=lacking).unpriced_parts(proposal.best.design)
    return NewHardware(proposal, budgeted.relaxation, kinds)


def searched_parts(
    project: Project,
    priced: Catalogue,
    rules: Rulebook,
    unpriced: frozenset[str],
    kept_lists: frozenset[str] = frozenset(),
) -> Catalogue:
    """Return the parts that a search needs. The unpriced ones stay only in ``kept_lists``, as a last resort."""
    pinned = frozenset[str]().union(*(parts_required_by_pins(pins, priced) for pins in project.pins_by_path.values()))
    if any(group.gpu for group in project.workload.groups):
        pinned |= priced.gpu_platforms
    parts = catalogue_cache_for(priced, rules).avoiding(unpriced, kept_lists) if unpriced else priced
    return catalogue_cache_for(parts, rules).without_dominated(pinned, needs_licences(project))
