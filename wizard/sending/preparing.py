"""Complete an offer with the parts that only its files show: revision changes, next expansion and options."""

from __future__ import annotations

from dataclasses import replace
from datetime import date

from wizard.choices.fixes.expansion import forecast_runway, plan_expansion
from wizard.choices.fixes.remedies import with_remedies
from wizard.choices.results.comparison import compare_options, has_comparison
from wizard.flow.export_options import EVERYTHING, ExportNeeds
from wizard.flow.offers import make_offer
from wizard.model.inputs.offer_terms import EMPTY_PARTICULARS, Particulars
from wizard.model.inputs.project import Project
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import SizeFunction
from wizard.model.sales.offer import Offer, OfferView
from wizard.model.stored.sent_result import stored_offer
from wizard.model.values.progress import progress_stage
from wizard.offer.business_case.yearly_costs import calculate_yearly_costs, runs_out_within
from wizard.offer.defaults import running_defaults
from wizard.sending.changes.revision_changes import with_changes_since_revision
from wizard.sending.migration_schedule import estimate_schedule


def build_full_offer(
    project: Project,
    assessment: Assessment,
    size: SizeFunction,
    *,
    on: date,
    view: OfferView = "customer",
    topology: Topology | None = None,
    defaults: Particulars = EMPTY_PARTICULARS,
    brand_texts: tuple[str, ...] = (),
    renew: bool = False,
    needs: ExportNeeds = EVERYTHING,
) -> Offer:
    """Build an offer including its changes since the last revision and its next expansion.

    Runs several more assessments than a basic offer needs. ``on`` and ``renew`` are as for :func:`make_offer`.
    ``needs`` skips those whose results no file shows.

    Raises
    ------
    InputFault
        If there is no design to offer.
    """
    offer = make_offer(
        project,
        assessment,
        on=on,
        view=view,
        topology=topology,
        usual=defaults,
        words=brand_texts,
        size=size,
        renew=renew,
    )
    return complete_offer(offer, project, size, needs)


def complete_offer(offer: Offer, full_project: Project, size: SizeFunction, needs: ExportNeeds = EVERYTHING) -> Offer:
    """Add the changes, the next expansion and the options to an existing offer before it is exported.

    Parameters
    ----------
    offer
        An offer in either view. The project in a customer view no longer shows how its prices were derived.
    full_project
        The offer's source project, including vendor-only data. Changes are computed from it; a customer view receives
        only text that the customer may read.
    size
        Assesses a project as of a date.
    needs
        What the files show.
    """
    if _is_stored(offer, full_project):
        return offer
    if not offer.draft:
        return _with_forecast_only(offer)
    if offer.is_renewal_only:
        return with_changes_since_revision(offer, full_project, has_remedies=False) if needs.comparisons else offer
    if needs.extras:
        with progress_stage(0, 1, total=2):
            remedied = with_remedies(offer, full_project, size, lists_all=needs.all_upgrades)
            offer = replace(remedied, schedule=estimate_schedule(offer, full_project))
    with progress_stage(1, 2, total=2):
        offer = _with_expansion_and_costs(offer, full_project, size, needs)
    if not needs.comparisons:
        return offer
    if has_comparison(full_project) and offer.mode != "tender" and not offer.self_assessment:
        comparison = compare_options(full_project, size, offer.date, offer)
        offer = replace(offer, comparison=comparison if len(comparison.columns) > 1 else None)
    return with_changes_since_revision(offer, full_project, has_remedies=needs.extras)


def with_business_case(offer: Offer, project: Project, size: SizeFunction) -> Offer:
    """Return an offer with only what its costs need. An unconfirmed business case is added as ``costs.proposal``."""
    if not offer.draft:
        return complete_offer(offer, project, size)
    return _with_expansion_and_costs(offer, project, size, ExportNeeds(expansion=False), with_proposal=True)


def _with_expansion_and_costs(
    offer: Offer, project: Project, size: SizeFunction, needs: ExportNeeds, *, with_proposal: bool = False
) -> Offer:
    # In a tender, pricing an unrequested item would count as a variant bid.
    if offer.sized.topology and not offer.sized.configuration.has_owned_nodes and offer.mode != "tender":
        offer = replace(offer, expansion=forecast_runway(offer))
        if needs.expansion or (needs.yearly_costs and _costs_include_expansion(offer, project)):
            offer = replace(offer, expansion=plan_expansion(project, offer, size))
    if offer.costs is None:
        return offer
    costs = calculate_yearly_costs(offer, project.offer.costs, running_defaults(), with_proposal=with_proposal)
    return replace(offer, costs=costs)


def _costs_include_expansion(offer: Offer, project: Project) -> bool:
    has_business_case = offer.costs is not None and offer.costs.case is not None
    return not has_business_case and runs_out_within(offer, project.offer.costs.years)


def _is_stored(offer: Offer, project: Project) -> bool:
    return not offer.draft and stored_offer(project) is not None


def with_additions_of(offer: Offer, completed: Offer) -> Offer:
    """Return an offer with the changes, next expansion, remedies and options of the same offer in another view."""
    changes = ("changes", "change_summary", "changes_since", "changed_answers", "revision_changes")
    names = (*changes, "comparison", "costs", "expansion", "remedies", "schedule")
    return replace(offer, **{name: getattr(completed, name) for name in names})


def _with_forecast_only(sent: Offer) -> Offer:
    """The prices of extras, expansion and options were not stored, and today's do not belong in a sent offer."""
    forecast = None
    if sent.sized.runway and not sent.sized.configuration.has_owned_nodes:
        forecast = forecast_runway(sent)
    runs_out = forecast is not None and bool(forecast.first)
    are_costs_known = bool(sent.sized.nodes) and not runs_out
    return replace(sent, expansion=forecast, costs=sent.costs if are_costs_known else None)
