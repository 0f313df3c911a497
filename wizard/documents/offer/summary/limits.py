"""The warnings and limits of a design that neither its key facts nor its table of failures state."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Final

from wizard.documents.offer.summary.key_facts import site_fact_kinds
from wizard.documents.offer.technical.failure_table import (
    OFFSITE_RULES,
    FailureScenario,
    describe_site_cuts,
    failure_scenarios,
)
from wizard.model.results.findings import Finding
from wizard.model.sales.conditions import Condition
from wizard.model.sales.offer import Offer
from wizard.model.sales.offer_facts import offer_facts
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text

_RULES_OF_PAGE_ONE: Final = ("replication.interval_minimum", "default.node_failures")
_NO_BACKUP_KEY: Final = "recovery.backup_interval_minutes/no-backup"
_KEYS_OF_SITE_FACTS: Final = {
    "no-backup": _NO_BACKUP_KEY,
    "own-backup": _NO_BACKUP_KEY,
    "manual": "fleet.failover/manual",
}
_SERVER_RULES: Final = ("existing.", "meeting.")


def has_failure_table(offer: Offer) -> bool:
    """Return whether an offer's files have the table of failures. A bid follows the buyer's forms instead."""
    return offer.mode != "tender" and not offer.check_only


def limit_conditions(offer: Offer) -> Iterator[Condition]:
    """Yield the limits that a customer may read, and then the warnings that they have accepted."""
    if not has_failure_table(offer):
        yield from (Condition("limit/site-link", "limits", text) for text in describe_site_cuts(offer.design))
    yield from _limits(offer, for_seller=False)


def seller_limits(offer: Offer) -> Iterator[Condition]:
    """Yield the warnings that only the internal copy adds. The customer's view has none."""
    return _limits(offer, for_seller=True)


def _limits(offer: Offer, *, for_seller: bool) -> Iterator[Condition]:
    findings = [found for found in offer.findings if found.matters_before_ordering and found.seller_only == for_seller]
    if findings:
        in_key_facts = _findings_in_key_facts(offer)
        scenarios = list(failure_scenarios(offer)) if has_failure_table(offer) else []
        stated_rules = _stated_rules(offer, scenarios)
        sentences = {str(text) for scenario in scenarios for text in scenario.consequences}
        for finding in findings:
            is_repeated = finding in in_key_facts or str(finding.text) in sentences
            if not is_repeated and finding.rule not in _RULES_OF_PAGE_ONE:
                yield from (_limit(part, part.text) for part in _unstated_parts(finding, stated_rules))
    for acceptance in offer.accepted:
        warning = acceptance.finding
        if offer.shows(warning) and warning.seller_only == for_seller:
            text = Text("{warning} This is accepted: {reason}", warning=warning.text, reason=acceptance.reason)
            yield _limit(warning, text)


def _limit(finding: Finding, text: Text) -> Condition:
    is_about_servers = finding.rule.startswith(_SERVER_RULES)
    return Condition(f"limit/{finding.key or finding.rule}", "servers" if is_about_servers else "limits", text)


def _findings_in_key_facts(offer: Offer) -> list[Finding]:
    if offer.self_assessment or not offer_facts(offer).has_nodes:  # A self-assessment has no key facts.
        return []
    keys = {_KEYS_OF_SITE_FACTS.get(kind) for kind in site_fact_kinds(offer)}
    return [finding for finding in offer.findings if all(cause.key in keys for cause in finding.causes)]


def _stated_rules(offer: Offer, scenarios: Sequence[FailureScenario]) -> set[str]:
    """Return the rules of the limits that the table of failures or a warning states in plain language."""
    if not scenarios:
        return set()
    rules = {rule for scenario in scenarios for rule in scenario.rules}
    if any(finding.level is Level.WARNING and finding.rule in OFFSITE_RULES for finding in offer.findings):
        rules.update(OFFSITE_RULES)
    # The drill fails a card as all of its links.
    if any(failure.is_single_point and failure.what.startswith("link") for failure in offer.sized.failures):
        rules.add("network.production_links")
    return rules


def _unstated_parts(finding: Finding, stated_rules: set[str]) -> Sequence[Finding]:
    """Return a finding, or those of its causes that are not stated elsewhere. A warning is always repeated."""
    unstated = [cause for cause in finding.causes if cause.rule not in stated_rules]
    if finding.level is not Level.ADVICE or len(unstated) == len(finding.causes):
        return [finding]
    return unstated
