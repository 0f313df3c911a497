"""Price a new search for hardware that is kept, sent or changed by hand, or whose offer exceeds the budget."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from typing import Final

from wizard.choices.configurator.keeping import SIZE_AGAIN, replaceable_servers, searched_again
from wizard.choices.configurator.manufacturer import part_of_servers
from wizard.choices.configurator.part_summary import describe_hardware_changes
from wizard.engine.evaluation.manufacturer import OTHER_MANUFACTURER_KEY
from wizard.flow.outcome import budget_shortfall, offered_trade_offs
from wizard.model.inputs.design_parts import BACKUP_PART
from wizard.model.inputs.revisions import is_unchanged_since_sent
from wizard.model.labels.names import join_texts, join_with_and
from wizard.model.labels.part_kinds import name_for_customers
from wizard.model.parts.catalogue import ConfiguredPlatform
from wizard.model.parts.new_servers import new_servers
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.results.design import Design
from wizard.model.results.ports import OTHER_CONNECTOR_KEY
from wizard.model.sales.lost_prices import describe_lost_prices
from wizard.model.sales.server_price_changes import describe_unused_price
from wizard.model.values.text import Text
from wizard.project.planning_rules import project_rules
from wizard.project.stored_hardware import offered_hardware, release_parts
from wizard.project.trade_offs import holds_trade_offs

FIT_TO_BUDGET: Final = Text("Fit to budget")
_MAX_NAMED_CHANGES: Final = 3


def find_redesign(pricer: ChangePricer) -> PricedChange | None:
    """Return what a new search gives, if that fits the budget, meets a missed rule or costs clearly less."""
    offered = pricer.assessment.chosen
    if offered is None or not pricer.project.workload.groups:
        return None
    with_listed_models = _price_listed_servers(pricer, offered)
    return with_listed_models or _price_smaller_servers(pricer, offered) or _price_new_search(pricer, offered)


def _price_listed_servers(pricer: ChangePricer, offered: Design) -> PricedChange | None:
    """Return the servers that a search with the changes by hand finds for fixed ones that have left the catalogue."""
    project = pricer.project
    hardware = offered_hardware(offered)
    replaceable = {*replaceable_servers(project, hardware), *(project.fixed_parts & {BACKUP_PART})}
    unpriced = {line.part for line in offered.bill if line.on_request}
    models = {}
    for servers in new_servers(hardware):
        part = part_of_servers(servers)
        if part in replaceable and servers.model.id in unpriced and not isinstance(servers.model, ConfiguredPlatform):
            models[part] = name_for_customers(servers.model)
    if not models or is_unchanged_since_sent(project):
        return None
    priced = pricer.price(Change.to(release_parts(project, models), "size-again", SIZE_AGAIN))
    if priced.design is None:
        return None
    reason = Text("No longer in the catalogue, and so without a price in the total: {models}.")
    sentences = [reason.filled(models=join_with_and(list(dict.fromkeys(models.values()))))]
    sentences += [summarise_changes(offered, priced.design), *describe_lost_price(priced, offered)]
    sentences += filter(None, [priced.describe_side_changes(shows_topology=True)])
    return replace(priced, details=join_texts(sentences, " "))


def _price_smaller_servers(pricer: ChangePricer, offered: Design) -> PricedChange | None:
    """Return the servers that a search with the changes by hand finds, if the fixed ones cost clearly more."""
    project = pricer.project
    servers = list(replaceable_servers(project, offered_hardware(offered)))
    # The warning on servers of another manufacturer has this button already.
    is_mixed = any(finding.key == OTHER_MANUFACTURER_KEY for finding in offered.findings)
    if not servers or is_mixed or is_unchanged_since_sent(project):
        return None
    released = release_parts(project, servers)
    priced = pricer.price(Change.to(released, "size-again", SIZE_AGAIN))
    if priced.design is None or not priced.saves(project_rules(project)("choice.suggestion_saving")):
        return None
    if offered.blockers and priced.design.blockers:
        return None
    sentences = [Text("A new design with your changes by hand costs less."), summarise_changes(offered, priced.design)]
    # The changes by hand may make smaller servers miss a rule. That is named, so that the saving is not hidden.
    sentences += [
        deviation.text for deviation in priced.design.deviations if deviation.rule not in _missed_rules(offered)
    ]
    sentences += describe_lost_price(priced, offered)
    sentences += filter(None, [priced.describe_side_changes(shows_topology=True)])
    return replace(priced, details=join_texts(sentences, " "))


def _price_new_search(pricer: ChangePricer, offered: Design) -> PricedChange | None:
    """Return what a search gives for the parts that are not fixed."""
    project = pricer.project
    assessment = pricer.assessment
    if not needs_new_search(assessment) and not holds_trade_offs(project):
        return None  # The sizing has just run this search.
    is_over_budget = budget_shortfall(assessment) is not None
    # The budget steers the recommendation by list prices, so a discount may pay for a rule that it has lowered.
    may_improve = assessment.configured is not None or bool(offered_trade_offs(assessment))
    if not is_over_budget and (not may_improve or is_unchanged_since_sent(project)):
        return None
    search = partial(searched_again, size=pricer.size, on=pricer.on)
    priced = pricer.price(Change("fit-budget", FIT_TO_BUDGET, search))
    design = priced.design
    if design is None or design.configuration == offered.configuration or not meets_budget(priced):
        return None
    priced = _compared_with_standard(priced, pricer)
    sentences = [*_describe_new_design(priced, assessment), *describe_lost_price(priced, offered)]
    sentences += filter(None, [priced.describe_side_changes(shows_topology=True)])
    if is_over_budget:
        return replace(priced, details=join_texts(sentences, " "))
    gain = _describe_gain(priced, offered)
    if gain is None:
        return None
    return replace(priced, key="size-again", title=SIZE_AGAIN, details=join_texts((gain, *sentences), " "))


def _compared_with_standard(change: PricedChange, pricer: ChangePricer) -> PricedChange:
    """Return a change whose held trade-offs can be named precisely, such as “3 nodes instead of 4”."""
    if change.project is pricer.project or not holds_trade_offs(change.project):
        return change
    return replace(change, assessment=pricer.size(change.project, pricer.on, depth="offered"))


def _describe_new_design(change: PricedChange, before: Assessment) -> Iterator[Text]:
    """Yield the trade-offs of a new design, and the parts that change unless those say it all."""
    assert change.assessment is not None
    assert change.design is not None
    assert before.chosen is not None
    trade_offs = offered_trade_offs(change.assessment)
    if trade_offs:
        yield Text("A design within the budget has these trade-offs: {what}.", what=join_with_and(trade_offs))
    if not trade_offs or before.configured is not None:
        yield summarise_changes(before.chosen, change.design)


def _describe_gain(change: PricedChange, offered: Design) -> Text | None:
    assert change.design is not None
    if change.design.replicates_for_budget and not offered.configuration.replicated_clusters:
        return None  # The offer fits the budget without any loss of data.
    if offered.replicates_for_budget and not change.design.replicates_for_budget:
        return Text("The budget now covers a design without data loss if a node fails.")
    if offered.backup_copy == "dropped" and change.design.backup_copy == "assumed":
        return Text("The budget now covers a copy of the backups at the second site.")
    if _has_unfit_connector(offered) and not _has_unfit_connector(change.design):
        return Text("A new design has cards and cables that fit the customer’s equipment.")
    still_missed = _missed_rules(change.design)
    if not still_missed <= _missed_rules(offered):
        return None
    met = next((deviation for deviation in offered.deviations if deviation.rule not in still_missed), None)
    if met is not None:
        return Text("{deviation} A new design meets this.", deviation=met.text)
    if change.saves(project_rules(change.project)("choice.suggestion_saving")):
        return Text("A new design costs less.")
    return None


def _has_unfit_connector(design: Design) -> bool:
    return any(warning.key == OTHER_CONNECTOR_KEY for warning in design.warnings)


def describe_lost_price(change: PricedChange, offered: Design) -> Iterator[Text]:
    """Warn if a change replaces a server or a part for which a price, a cost or a margin is entered."""
    terms = change.project.offer
    if change.design is None:
        return
    if (lost := describe_lost_prices(terms, offered, change.design)) is not None:
        yield lost
    elif describe_unused_price(terms, change.design.bill) and not describe_unused_price(terms, offered.bill):
        yield Text("The server model changes, so what you entered for it under Prices would no longer apply.")


def describe_given_up_prices(change: PricedChange) -> Text | None:
    """Say which entered prices a priced change gives up, if it does."""
    if change.basis is None or change.assessment is None:
        return None
    before = change.basis.assessment.chosen
    after = change.assessment.chosen
    if before is None or after is None:
        return None
    return describe_lost_prices(change.basis.project.offer, before, after)


def needs_new_search(assessment: Assessment) -> bool:
    """Return whether the budget does not steer the whole total, because parts stay or the offer has more items."""
    design = assessment.chosen
    has_other_total = design is not None and assessment.offer_total_net != design.price.total_net
    has_given_parts = any(state != "automatic" for state in assessment.part_states.values())
    return has_given_parts or has_other_total or assessment.configured_by_revision


def meets_budget(change: PricedChange) -> bool:
    """Return whether a change gives a design whose offer is within the budget, if there is one."""
    return change.design is not None and change.assessment is not None and budget_shortfall(change.assessment) is None


def _missed_rules(design: Design) -> set[str]:
    return {deviation.rule for deviation in design.deviations}


def summarise_changes(before: Design, after: Design) -> Text:
    """Name the first few changes that a proposed design would bring."""
    changes = describe_hardware_changes(before, after)
    if not changes:
        return Text("Only smaller parts would change.")
    if len(changes) > _MAX_NAMED_CHANGES:
        further = Text("{n:further change|further changes}", n=len(changes) - _MAX_NAMED_CHANGES)
        changes = [*changes[:_MAX_NAMED_CHANGES], further]
    return Text("Proposed changes: {changes}.", changes=join_texts(changes, "; "))
