"""What the Design step has to say about the offered design, the gravest first, each with its priced changes."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from wizard.choices.design.design_prices import FurtherPrices
from wizard.flow.outcome import budget_shortfall
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import PricedChange
from wizard.model.results.design import Design
from wizard.model.results.findings import Finding
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text


class DesignNotice(NamedTuple):
    """A blocker, a warning or a saving."""

    level: Level
    text: Text | None
    changes: Sequence[PricedChange] = ()
    finding: Finding | None = None
    is_unfolded: bool = False
    """Whether it is shown in addition to the gravest notice."""


def design_notices(
    assessment: Assessment,
    changed_price: Text | None,
    findings: Sequence[Finding],
    prices: FurtherPrices,
    redesign: PricedChange | None,
    *,
    has_lost_prices: bool = False,
) -> Iterator[DesignNotice]:
    """Yield the missed requirements, the open ``findings``, and then what would improve or cheapen the design.

    With ``has_lost_prices``, the search has replaced priced parts, which the seller must learn before anything else.
    """
    design = assessment.chosen
    ways_back = [prices.way_back] if prices.way_back else []
    if changed_price is not None and has_lost_prices:
        yield DesignNotice(Level.ADVICE, changed_price, ways_back, is_unfolded=True)
    missed = design.missed_requirements if design else ()
    ways_out = [prices.way_out] if prices.way_out else []
    worded = [finding.text for finding in findings]
    for text in missed:
        if text not in worded:
            yield DesignNotice(Level.WARNING, text, ways_out)
    # Only the first notice is unfolded, and an exceeded budget must not hide its remedy behind a warning.
    is_over_budget = budget_shortfall(assessment) is not None
    fit = redesign if is_over_budget and not missed else None
    if fit is not None:
        yield DesignNotice(Level.ADVICE, fit.details, [fit])
    yield from _large_savings(prices)
    for finding in sorted(findings, key=lambda finding: finding.text not in missed):
        fixes = [fix for fix in prices.fixes if finding in fix.mends]
        if finding.text in missed:
            fixes += ways_out
        yield DesignNotice(finding.level, finding.text, fixes, finding)
    if design is None:
        return
    other_design = redesign or prices.suggestion
    if other_design is not None and fit is None:
        # Fixed servers follow no answer, so nothing else shows that they have become too large.
        is_fixed = redesign is not None and "fixed" in assessment.part_states.values()
        yield DesignNotice(Level.ADVICE, other_design.details, [other_design], is_unfolded=is_fixed)
    if changed_price is not None and not has_lost_prices:
        yield DesignNotice(Level.ADVICE, changed_price, ways_back)
    yield from _further_advice(design, prices, assessment.resting_changes)


def _large_savings(prices: FurtherPrices) -> Iterator[DesignNotice]:
    """Yield the savings that no warning may hide: another manufacturer, and a separate cluster for hard disks."""
    if prices.any_manufacturer is not None:
        yield DesignNotice(Level.ADVICE, prices.any_manufacturer.details, [prices.any_manufacturer])
    if (separate := prices.disk_cluster) is not None and separate.details is not None:
        button = replace(separate, title=separate.details, details=None)
        yield DesignNotice(Level.ADVICE, separate.title, [button], is_unfolded=True)


def _further_advice(design: Design, prices: FurtherPrices, resting_changes: Text | None) -> Iterator[DesignNotice]:
    if resting_changes is not None:
        yield DesignNotice(Level.ADVICE, resting_changes)
    for fix in prices.fixes:
        if fix.key == "disk" and all(finding.level is Level.ADVICE for finding in fix.mends):
            yield DesignNotice(Level.ADVICE, fix.mends[0].text, [fix])
    yield from (DesignNotice(Level.ADVICE, finding.text) for finding in design.findings if finding.role == "check")
