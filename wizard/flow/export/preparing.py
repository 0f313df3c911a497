"""Complete an offer with the parts that need further assessments: revision changes and the next expansion."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import date

from wizard.flow.export.revisions import changes_since
from wizard.flow.offer.yearly_costs import with_expansion
from wizard.flow.offers import make_offer
from wizard.flow.scenarios.expansion import expansion
from wizard.flow.scenarios.remedies import with_remedies
from wizard.model.assessment import Assessment
from wizard.model.commercial import UNSAID, Particulars
from wizard.model.offer import Offer, View, usual_solution
from wizard.model.project import Project, Topology


def whole_offer(
    project: Project,
    assessment: Assessment,
    size: Callable[[Project, date], Assessment],
    *,
    on: date,
    view: View = "customer",
    topology: Topology | None = None,
    usual: Particulars = UNSAID,
    words: tuple[str, ...] = (),
) -> Offer:
    """Build an offer including its changes since the last revision and its next expansion.

    Runs several more assessments than a basic offer needs.

    Raises
    ------
    InputFault
        If there is no design to offer.
    """
    offer = make_offer(project, assessment, on=on, view=view, topology=topology, usual=usual, words=words)
    return _completed(offer, project, assessment, size, topology)


def completed(offer: Offer, record: Project, size: Callable[[Project, date], Assessment]) -> Offer:
    """Add the changes and the next expansion to an existing offer before it is exported.

    Parameters
    ----------
    offer
        An offer in either view. The project in a customer view no longer shows how its prices were derived.
    record
        The offer's source project, including vendor-only data. Changes are computed from it; a customer view receives
        only text that the customer may read.
    size
        Assesses a project as of a date.
    """
    assessment = size(record, offer.date)
    chosen = None if offer.extension or usual_solution(assessment) == offer.topology else Topology(offer.topology)
    return _completed(offer, record, assessment, size, chosen)


def _completed(
    offer: Offer,
    project: Project,
    assessment: Assessment,
    size: Callable[[Project, date], Assessment],
    topology: Topology | None,
) -> Offer:
    offer = with_remedies(offer, project, size)
    # In a tender, pricing an unrequested item would count as a variant bid.
    if offer.extension is None and offer.mode != "tender":
        found = expansion(project, offer, size, assessment)
        costs = None if offer.costs is None else with_expansion(offer.costs, found, offer.currency)
        offer = replace(offer, expansion=found, costs=costs)
    if not project.revisions or offer.revision == project.revisions[-1].label:
        return offer
    since = changes_since(project, size, offer.date, topology, offer.view)
    return replace(offer, changes=since, changes_since=project.revisions[-1].label)
