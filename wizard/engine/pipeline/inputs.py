"""The rules and prices that a project is sized with: one currency, at the offer's selling prices."""

from __future__ import annotations

from datetime import date

from wizard.engine.bill.pricing import OfferPrices, catalogue_at_selling_prices
from wizard.engine.calculation.ledger import Ledger
from wizard.engine.part_search.catalogue_cache import catalogue_cache_for
from wizard.engine.pipeline.validation import with_possible_pins
from wizard.engine.requirements.context import Context, build_context
from wizard.engine.requirements.defaults import resolve_answers
from wizard.engine.search.ranked_proposal import Proposer
from wizard.engine.search.ranking import (
    TotalPriceFunction,
    design_net_total,
)
from wizard.engine.search.vendor_parts import unpriced_part_ids
from wizard.model.inputs.project import Project
from wizard.model.inputs.standard import NO_TRADE_OFFS
from wizard.model.parts.catalogue import Catalogue
from wizard.model.results.conversion import in_one_currency
from wizard.model.values.rulebook import Rulebook


def proposer_for(
    project: Project, catalogue: Catalogue, rulebook: Rulebook, on: date, total: TotalPriceFunction = design_net_total
) -> Proposer:
    """Return the proposer with a project's rules and selling prices; the parameters are those of :func:`assess`."""
    catalogue = in_one_currency(catalogue, project.offer)
    rules = rulebook.with_changes(project.rules)
    prices = OfferPrices(project.offer, catalogue.currency, catalogue)
    priced = _at_selling_prices(project, catalogue, rules)
    unpriced = unpriced_part_ids(project, catalogue, on)
    return Proposer(priced, rules, on, prices, total, unpriced)


def evaluation_context(project: Project, catalogue: Catalogue, rulebook: Rulebook, on: date) -> Context:
    """Return the context in which :func:`assess` evaluates a project's hardware."""
    rules = rulebook.with_changes(project.rules)
    priced = _at_selling_prices(project, catalogue, rules)
    return build_context(resolve_answers(project, rules), priced, Ledger(rules), on)


def change_context(project: Project, catalogue: Catalogue, rulebook: Rulebook, on: date) -> Context:
    """Return the context in which hardware is changed. Parts without a price of the vendor's follow last."""
    proposer = proposer_for(project, catalogue, rulebook, on)
    trade_offs = NO_TRADE_OFFS
    if project.kept_for is not None and project.budget.net is not None:
        trade_offs = project.kept_for.trade_offs
    searched = with_possible_pins(project, catalogue) if project.configuration else project
    answers = resolve_answers(searched, proposer.rules, trade_offs)
    return build_context(answers, preferring_priced_parts(proposer), Ledger(proposer.rules), on)


def preferring_priced_parts(proposer: Proposer) -> Catalogue:
    """Return the catalogue in which the parts without a price of the vendor's are the last resort."""
    priced = proposer.catalogue
    if not proposer.unpriced:
        return priced
    all_lists = frozenset(priced.groups)
    return catalogue_cache_for(priced, proposer.rules).avoiding(proposer.unpriced, all_lists)


def needs_licences(project: Project) -> bool:
    """Return whether a VM runs software that is licensed by core."""
    return any(group.software and not group.disks_only for group in project.workload.groups)


def _at_selling_prices(project: Project, catalogue: Catalogue, rules: Rulebook) -> Catalogue:
    cache = catalogue_cache_for(in_one_currency(catalogue, project.offer), rules)
    cache = catalogue_cache_for(cache.without_short_cables, rules)
    return catalogue_at_selling_prices(cache, project.offer, has_licences=needs_licences(project))
