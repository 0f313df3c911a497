"""Warnings that the vendor has accepted, each with a reason."""

from __future__ import annotations

import json
import zlib
from collections.abc import Iterable
from functools import cache

from wizard.assets import Assets, folder
from wizard.flow.project.answers import answered
from wizard.model.commercial import OfferTerms, SetAside
from wizard.model.findings import Finding
from wizard.model.judgement import Level
from wizard.model.project import Project
from wizard.model.remedy import Accepted
from wizard.model.text import Text


def warning_key(finding: Finding) -> str:
    """Return a key that identifies a warning regardless of its figures; one rule may raise several warnings."""
    return f"{finding.rule}/{zlib.crc32(_sentence(finding.text).encode()):08x}"


def _sentence(text: Text) -> str:
    template = original_wordings().get(text.template, text.template)
    return template + "".join(_sentence(one) for one in dict(text.values).values() if isinstance(one, Text))


@cache
def original_wordings() -> dict[str, str]:
    """Return the first wording of each reworded sentence: stored keys are checksums of that wording."""
    return dict(json.loads((folder(Assets.RESOURCES) / "warning_keys.json").read_bytes()))


def reason_for(terms: OfferTerms, finding: Finding) -> str | None:
    """Return the reason for accepting a warning, exactly as entered."""
    return next((one.reason for one in terms.set_aside if one.warning == warning_key(finding)), None)


def accepted(terms: OfferTerms, findings: Iterable[Finding]) -> tuple[Accepted, ...]:
    """Return the accepted warnings; more severe findings cannot be accepted."""
    warnings = (one for one in findings if one.level is Level.WARNING)
    return tuple(Accepted(one, reason.strip()) for one in warnings if (reason := reason_for(terms, one)))


def still_open(terms: OfferTerms, findings: Iterable[Finding]) -> list[Finding]:
    """Return the findings without the accepted warnings."""
    return [one for one in findings if not accepted(terms, [one])]


def set_aside(project: Project, finding: Finding, reason: str) -> Project:
    """Return the project with a warning accepted; an empty reason withdraws the acceptance."""
    key = warning_key(finding)
    kept = [one for one in project.offer.set_aside if one.warning != key]
    if reason.strip():
        kept.append(SetAside(warning=key, reason=reason))
    return answered(project, "offer.set_aside", tuple(kept) or None)
