"""What a design gives up for a lower price, in a customer's words."""

from __future__ import annotations

from typing import Final

from wizard.engine.requirements.defaults import resolve_answers
from wizard.engine.requirements.design_standard import standard_limits, subscription_level
from wizard.model.inputs.project import Project
from wizard.model.inputs.standard import SUBSCRIPTION_LEVELS, StandardRule
from wizard.model.labels.names import join_with_and
from wizard.model.results.assessment import Assessment
from wizard.model.results.design import Design
from wizard.model.values.text import Text
from wizard.project.planning_rules import project_rules

_RESERVE_RULES: Final = frozenset({"capacity", "headroom", "bays", "nodes", "array"})


def rules_traded_off(assessment: Assessment) -> set[StandardRule]:
    """Return the rules that the chosen design misses because of the budget.

    The design of an offer cannot tell, because the customer's view hides the cause.
    """
    design = assessment.chosen
    if design is None:
        return set()
    budget_trade_offs = assessment.budget_relaxation
    if budget_trade_offs is not None and budget_trade_offs.standard_design.configuration == design.configuration:
        return set()
    return {deviation.rule for deviation in design.deviations if deviation.cause == "budget"}


def everyday_trade_offs(assessment: Assessment) -> list[Text]:
    """Return what the budget takes from the chosen design, as phrases. The column's title states any data loss."""
    rules = rules_traded_off(assessment)
    phrases = []
    if rules & _RESERVE_RULES:
        phrases.append(Text("smaller reserves"))
    elif rules - {"subscription"}:
        phrases.append(Text("simpler parts"))
    if "subscription" in rules:
        phrases.append(Text("slower support"))
    if assessment.chosen is not None and assessment.chosen.backup_copy == "dropped":
        phrases.append(Text("no second copy of the backups"))
    return phrases


def describe_reserves(project: Project, assessment: Assessment, design: Design) -> Text | None:
    """Say how a design differs from the usual one, because of the budget or of its design standard."""
    if trade_offs := everyday_trade_offs(assessment):
        return Text("Because of your budget: {what}", what=join_with_and(trade_offs))
    if not design.has_nodes:
        return None
    if assessment.standard == "performance":
        return Text("Large reserves and fast parts")
    if assessment.standard != "economy":
        return None
    if _has_slower_support(project, design):
        return Text("Small reserves, entry-level parts and slower support")
    return Text("Small reserves and entry-level parts")


def support_rank(design: Design) -> int:
    """Return a number that rises with the subscription level of the servers."""
    return SUBSCRIPTION_LEVELS.index(subscription_level(design.configuration) or "community")


def _has_slower_support(project: Project, design: Design) -> bool:
    """Return whether the usual design standard would bring a higher subscription level."""
    if project.preferences.subscription is not None:
        return False
    rules = project_rules(project)
    usual = standard_limits(resolve_answers(project, rules), rules, "standard").subscription
    return support_rank(design) < SUBSCRIPTION_LEVELS.index(usual)
