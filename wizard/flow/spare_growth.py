"""Add to an offer how much growth its hardware takes. Sizing does not, because each trial places all VMs."""

from __future__ import annotations

from dataclasses import replace

from wizard.engine.calculation.ledger import Ledger
from wizard.engine.requirements.context import build_context
from wizard.engine.requirements.defaults import resolve_answers
from wizard.engine.search.first_limit import spare_growth_percent
from wizard.model.sales.offer import Offer
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.rulebook import bundled_rulebook


def with_spare_growth(offer: Offer) -> Offer:
    """Return the offer with this figure, if it plans no growth and all of its capacity is known."""
    if not offer.draft and offer.spare_growth_percent:  # A sent revision keeps the figure that it printed.
        return offer
    design = offer.sized
    is_known = design.has_nodes and all(cluster.design.storage.specified for cluster in design.clusters)
    if not is_known or design.blockers or design.is_rebuilt or design.array_expansion_bytes:
        return offer
    rules = bundled_rulebook().with_changes(offer.project.rules)
    answers = resolve_answers(offer.project, rules)
    if answers.grows and answers.years:
        return offer
    # The hardware holds its own parts, so no catalogue affects its capacity.
    context = build_context(answers, bundled_catalogue(), Ledger(rules), offer.date)
    return replace(offer, spare_growth_percent=spare_growth_percent(design, context))
