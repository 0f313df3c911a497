"""Let the budget choose its trade-offs again. A choice keeps those on show, so this is always a separate option."""

from __future__ import annotations

from dataclasses import replace

from wizard.choices.availability.failure_levels import LEVEL_ANSWERS, achieved_failure_level
from wizard.choices.configurator.keeping import is_fixed_or_priced
from wizard.model.inputs.answers import with_answers
from wizard.model.results.change_pricing import Change, ChangePricer
from wizard.project.stored_hardware import without_stored_hardware
from wizard.self_assessment.alternatives import Alternative, as_alternative


def with_new_trade_offs(choice: Alternative, pricer: ChangePricer) -> Alternative | None:
    """Return a choice as the budget alone would size it.

    Hardware that a partner has fixed or priced stays, and so does the extension of existing servers.
    """
    project = choice.project.with_trade_offs(None)
    if not (is_fixed_or_priced(project) or choice.design.keeps_servers):
        project = without_stored_hardware(project)
    return as_alternative(pricer.price(Change.to(project, choice.key, choice.title)))


def refit_with_same_protection(choice: Alternative, pricer: ChangePricer) -> Alternative | None:
    """Return a choice with new trade-offs that leave its protection against a server failure as it is."""
    if not choice.design.has_nodes:
        return None
    # Where the protection is only assumed, the budget could otherwise be met with less of it.
    level = achieved_failure_level(choice.design)
    stated = with_answers(choice.project, LEVEL_ANSWERS[level](choice.project, None))
    found = with_new_trade_offs(replace(choice, project=stated), pricer)
    if found is None or achieved_failure_level(found.design) != level:
        return None
    return found
