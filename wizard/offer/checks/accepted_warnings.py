"""Warnings that the vendor has accepted, each with a reason."""

from __future__ import annotations

from collections.abc import Iterable

from wizard.model.inputs.offer_terms import OfferTerms, WarningWaiver
from wizard.model.inputs.project import Project
from wizard.model.results.findings import Finding
from wizard.model.sales.remedy import AcceptedWarning
from wizard.model.values.judgement import Level
from wizard.persistence.earlier_keys import checksum_key, current_warning_keys
from wizard.project.answers import with_answer


def warning_keys(finding: Finding) -> list[str]:
    """Return the keys under which a warning is accepted: one for each of its causes."""
    keys: list[str] = []
    for cause in finding.causes:
        keys += current_warning_keys(cause.key or checksum_key(cause))
    return keys


def _reasons_by_key(terms: OfferTerms) -> dict[str, str]:
    reasons: dict[str, str] = {}
    for waiver in terms.set_aside:
        reasons.setdefault(waiver.warning, waiver.reason)
    return reasons


def acceptance_reason(terms: OfferTerms, finding: Finding) -> str | None:
    """Return the reason for accepting a warning, as entered. A combined warning needs one for each of its causes."""
    reasons = _reasons_by_key(terms)
    keys = warning_keys(finding)
    if any(key not in reasons for key in keys):
        return None
    distinct_reasons = dict.fromkeys(reasons[key] for key in keys)
    return "; ".join(distinct_reasons)


def accepted_warnings(terms: OfferTerms, findings: Iterable[Finding]) -> tuple[AcceptedWarning, ...]:
    """Return the accepted warnings; more severe findings cannot be accepted."""
    accepted = []
    for finding in findings:
        # Earlier releases warned of limits and prerequisites too; a reason that was given for one stays.
        if finding.level is not Level.WARNING and finding.role is None:
            continue
        reason = acceptance_reason(terms, finding)
        if reason:
            accepted.append(AcceptedWarning(finding, reason.strip()))
    return tuple(accepted)


def unaccepted_findings(terms: OfferTerms, findings: Iterable[Finding]) -> list[Finding]:
    """Return the findings without the accepted warnings."""
    return [finding for finding in findings if not accepted_warnings(terms, [finding])]


def accept_warning(project: Project, finding: Finding, reason: str) -> Project:
    """Return the project with a warning accepted; an empty reason withdraws the acceptance."""
    keys = warning_keys(finding)
    reasons = {key: kept for key, kept in _reasons_by_key(project.offer).items() if key not in keys}
    if reason.strip():
        reasons |= dict.fromkeys(keys, reason)
    waivers = tuple(WarningWaiver(warning=key, reason=text) for key, text in reasons.items())
    return with_answer(project, "offer.set_aside", waivers or None)


def without_waivers(terms: OfferTerms, findings: Iterable[Finding]) -> OfferTerms:
    """Return the terms without the reasons for accepting some warnings."""
    keys: set[str] = set()
    for finding in findings:
        keys.update(warning_keys(finding))
    waivers = tuple(waiver for waiver in terms.set_aside if waiver.warning not in keys)
    return terms.model_copy(update={"set_aside": waivers})
