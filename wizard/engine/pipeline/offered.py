"""Decide which hardware is offered: that of a sent revision, the user's, or a proposal."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

from wizard.engine.bill.pricing import OfferPrices
from wizard.engine.bill_edits.reductions import with_sold_hardware
from wizard.engine.pipeline.given_parts import PartlyGiven
from wizard.engine.requirements.context import Context
from wizard.engine.revisions.sent import with_last_prices, with_sent_hardware
from wizard.engine.search.contenders import SizingResult
from wizard.model.inputs.design_parts import DesignPart, PartState, parts_of
from wizard.model.inputs.project import Project
from wizard.model.inputs.revisions import revision_to_start_from, revision_with_same_hardware
from wizard.model.parts.catalogue import Catalogue
from wizard.model.results.assessment import Assessment


def with_offered_hardware(
    assessment: Assessment,
    project: Project,
    sized: SizingResult,
    stored: PartlyGiven | None,
    context: Context,
    prices: OfferPrices,
    size_as_sent: Callable[[Catalogue], Assessment],
) -> Assessment:
    """Return the assessment with the offered design as the chosen one, in the quantities that are sold.

    ``stored`` is the design with the parts that keep their hardware. ``size_as_sent`` repeats the sizing of a revision
    that stores no hardware, with the parts that it sold.
    """
    extends = assessment.existing is not None and any(way.chosen for way in assessment.existing.ways)
    if sized.pinned is not None and not extends:
        assessment = replace(assessment, configured=prices.reprice_design(sized.pinned))
    if stored is not None:
        assessment = _with_given_parts(assessment, project, stored)
    if revision_with_same_hardware(project) is not None:
        assessment = with_sent_hardware(assessment, project, context, prices, size_as_sent)
        return _with_part_states(assessment, project, lambda _: "sent")
    assessment = with_sold_hardware(assessment, context, prices)
    if stored is None:
        return _with_part_states(assessment, project, lambda _: "automatic")
    return _with_part_states(assessment, project, stored.given.state)


def _with_given_parts(assessment: Assessment, project: Project, stored: PartlyGiven) -> Assessment:
    design = stored.design
    if (revision := revision_to_start_from(project)) is not None:
        design = with_last_prices(design, revision, stored.context)
    if stored.given.fixed:
        return replace(assessment, configured=design)
    # Kept hardware that the search would choose again is simply the proposal.
    if assessment.chosen is not None and assessment.chosen.configuration == design.configuration:
        return assessment
    return replace(assessment, configured=design, configured_by_revision=True)


def _with_part_states(
    assessment: Assessment, project: Project, state_of: Callable[[DesignPart], PartState]
) -> Assessment:
    if (design := assessment.chosen) is None:
        return assessment
    fixed = project.fixed_parts
    main = project.main_cluster
    states: dict[str, PartState] = {}
    for part in parts_of(design.configuration):
        states[part.name] = "fixed" if part.at(main) in fixed else state_of(part)
    return replace(assessment, part_states=states)
