"""Compare the offered design with options and design standards, each priced as if it were offered."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import suppress
from datetime import date
from functools import partial
from typing import Final, NamedTuple

from wizard.choices.results.comparison_rows import comparison_rows
from wizard.choices.results.options import keep_option, select_design, selected_option, unused_option_name
from wizard.flow.offers import make_offer
from wizard.flow.outcome import offered_headline
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.project import MAX_COMPARED, MAX_OPTIONS, ComparedDesign, Project
from wizard.model.inputs.standard import DEFAULT_STANDARD, DESIGN_STANDARDS, STANDARD_LABELS
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import Change, SizeFunction, design_sizer, price_change
from wizard.model.results.design import Design
from wizard.model.sales.offer import Offer, default_solution
from wizard.model.sales.option_comparison import ComparisonColumn, OptionComparison
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Language, Text

MAX_TITLE_LENGTH: Final = 40
"""Characters of an option's name that the table shows."""


class _Candidate(NamedTuple):
    design: ComparedDesign | None
    offer: Offer | None


def has_comparison(project: Project) -> bool:
    """Return whether the project's documents compare designs: it has options, or the user chose what to compare."""
    return bool(project.options if project.comparison is None else project.comparison)


def compare_options(project: Project, size: SizeFunction, on: date, offered: Offer | None = None) -> OptionComparison:
    """Return the comparison of a project's designs; this runs one assessment for each.

    ``project`` must include the vendor's pricing terms. ``offered`` is its offer, if that is already built.
    """
    offered = offered or try_offer(project, size, on)
    first = _Candidate(identify_offered(project, offered), offered)
    candidates = [first, *_other_candidates(project, first, size, on if offered is None else offered.date)]
    offers = [candidate.offer for candidate in candidates]
    return OptionComparison(
        tuple(_build_column(project, candidate) for candidate in candidates),
        comparison_rows(offers),
        next((offer.currency for offer in offers if offer is not None), ""),
    )


def is_same_offer(offer: Offer, other: Offer | None) -> bool:
    """Return whether two offers have the same machines at the same total."""
    return other is not None and (offer.total_net, offer.sized.nodes) == (other.total_net, other.sized.nodes)


def design_title(design: ComparedDesign | None) -> Text:
    """Return the name of an option or standard; None is hardware that the user has changed and not named."""
    if design is None:
        return Text("Proposed design")
    if design.standard is not None:
        return STANDARD_LABELS[design.standard]
    name = " ".join(str(design.option).split())
    return Text("{name}", name=name if len(name) <= MAX_TITLE_LENGTH else name[: MAX_TITLE_LENGTH - 1] + "…")


def printed_designs(
    project: Project, size: SizeFunction, on: date, offered: Offer | None
) -> tuple[ComparedDesign, ...]:
    """Return the designs that the documents compare with the offered one."""
    if not has_comparison(project):
        return ()
    first = _Candidate(identify_offered(project, offered), offered)
    if chosen := _chosen_designs(project, first.design):
        return chosen
    return tuple(other.design for other in _other_candidates(project, first, size, on) if other.design is not None)


def with_printed(project: Project, printed: Sequence[ComparedDesign]) -> Project:
    """Return the project that names its printed designs. Without that, the documents would print every option."""
    if project.comparison is not None or not project.options:
        return project
    return with_answer(project, "comparison", tuple(printed))


def keep_offered(project: Project, design: Design, printed: Sequence[ComparedDesign], language: Language) -> Project:
    """Return the project with the offered design as an option, unless it is one or there is no room."""
    if selected_option(project, design) is not None or len(project.options) >= MAX_OPTIONS:
        return project
    kept = keep_option(project, design, unused_option_name(project, language))
    return with_answer(kept, "comparison", tuple(printed))


def try_offer(project: Project, size: SizeFunction, on: date, assessment: Assessment | None = None) -> Offer | None:
    """Return the offer of a project, or None if it has no design."""
    with suppress(InputFault):
        return make_offer(project, assessment or size(project, on, depth="design"), on=on, size=size)
    return None


def identify_offered(project: Project, offer: Offer | None) -> ComparedDesign | None:
    """Return the option or standard that is offered; None for other hardware."""
    if offer is not None and offer.topology != default_solution(offer.assessment):
        return None
    if (option := selected_option(project, None if offer is None else offer.sized)) is not None:
        return ComparedDesign(option=option.name)
    is_stored = project.configuration is not None and (offer is None or offer.is_configured)
    if is_stored or project.pinned:
        return None
    return ComparedDesign(standard=project.preferences.standard or DEFAULT_STANDARD)


def _chosen_designs(project: Project, offered: ComparedDesign | None) -> tuple[ComparedDesign, ...]:
    options = [ComparedDesign(option=option.name) for option in project.options]
    chosen = options if project.comparison is None else project.comparison
    if options and project.comparison is None and offered is None:
        # Hardware that was changed by hand stands beside the design before these changes.
        chosen = [*options, ComparedDesign(standard=project.preferences.standard or DEFAULT_STANDARD)]
    others = [design for design in chosen if design != offered and (design.standard or design in options)]
    return tuple(dict.fromkeys(others))[: MAX_COMPARED - 1]


def _other_candidates(project: Project, first: _Candidate, size: SizeFunction, on: date) -> Iterator[_Candidate]:
    """Yield the stored choice, else the other options, else the first standard that has other hardware."""

    def build(design: ComparedDesign) -> _Candidate:
        change = Change("compared", design_title(design), partial(select_design, design=design))
        priced = price_change(project, change, design_sizer(size, on))
        if priced.assessment is None:
            return _Candidate(design, None)
        return _Candidate(design, try_offer(priced.project, size, on, priced.assessment))

    others = _chosen_designs(project, first.design)
    if others or project.comparison is not None:
        yield from map(build, others)
        return
    if not project.workload.groups:  # Nobody has asked for an alternative to specified hardware.
        return
    hardware = first.offer and first.offer.sized.configuration
    for standard in dict.fromkeys((project.preferences.standard or DEFAULT_STANDARD, *DESIGN_STANDARDS)):
        if (design := ComparedDesign(standard=standard)) != first.design:
            candidate = build(design)
            if candidate.offer is not None and candidate.offer.sized.configuration != hardware:
                yield candidate
                return


def _build_column(project: Project, candidate: _Candidate) -> ComparisonColumn:
    design, offer = candidate
    if offer is not None:
        title = design_title(design)
        if design is None and offer.topology == default_solution(offer.assessment):
            title = offered_headline(offer.assessment) or title
        return ComparisonColumn(title, design, offer.sized, describe_problem(project, offer))
    selected = project if design is None else select_design(project, design)
    return ComparisonColumn(design_title(design), design, None, describe_problem(selected, None))


def describe_problem(project: Project, offer: Offer | None) -> Text | None:
    """Return why a project has no offer, or else the first blocker of its design."""
    if offer is not None:
        return next((blocker.text for blocker in offer.sized.blockers), None)
    # The fault itself is not quoted, because it may mention the budget.
    if project.configuration is not None and project.configuration.topology is Topology.FLEET:
        return Text("It was planned for other sites.")
    return Text("No design can be offered for the current requirements.")
