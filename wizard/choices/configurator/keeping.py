"""The actions that keep the offered hardware: a change by hand, a commercial edit, and fitting it to the budget."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Set
from dataclasses import replace
from datetime import date
from typing import Any, Final

from wizard.choices.configurator.part_summary import parts_of_line
from wizard.choices.configurator.pin_scope import PinScope, with_pins
from wizard.engine.fixed_parts.sources import given_parts
from wizard.flow.outcome import budget_shortfall
from wizard.flow.sizing import Sizer
from wizard.model.inputs.design_parts import BACKUP_PART, DesignPart, cluster_parts, parts_of, with_its_servers
from wizard.model.inputs.offer_terms import OfferTerms
from wizard.model.inputs.project import Project
from wizard.model.inputs.revisions import (
    continues_an_order,
    is_unchanged_since_sent,
    revision_to_start_from,
    revision_with_same_hardware,
)
from wizard.model.inputs.standard import TradeOffs
from wizard.model.labels.pin_table import PINS, hardware_values
from wizard.model.parts.configuration import Configuration
from wizard.model.parts.node_group import is_quoted
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import ChangePricer, PricedChange, SizeFunction
from wizard.model.results.design import Design
from wizard.model.results.hand_changes import with_port_speeds
from wizard.model.sales.lost_prices import has_entered_prices, main_kind, priced_lines
from wizard.model.sales.priced_servers import find_builds
from wizard.model.sales.selling_price import markup_ratio
from wizard.model.sales.server_shares import has_shares, without_shares
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.project.hand_changes import with_changed_size
from wizard.project.stored_hardware import (
    budget_trade_offs_of,
    offered_hardware,
    release_parts,
    with_hardware_of,
    with_kept_hardware,
    with_released_parts_fixed,
)
from wizard.project.trade_offs import holds_trade_offs, with_fitted_trade_offs

SIZE_AGAIN: Final = Text("Size again")


def keeping_design(project: Project, assessment: Assessment) -> Project:
    """Return the project that keeps the hardware of an assessment's design, if there is one."""
    if (design := assessment.chosen) is None:
        return project
    return with_kept_hardware(project, offered_hardware(design), budget_trade_offs_of(design))


def keeping_with_catalogue(project: Project, design: Design) -> Project:
    """Return the project that keeps a design's hardware, for which a changed catalogue would search again."""
    if revision_with_same_hardware(project) is not None:
        return project
    return with_kept_hardware(project, offered_hardware(design), budget_trade_offs_of(design))


def after_commercial_edit(edited: Project, assessed: Project, assessment: Assessment) -> Project:
    """Return an edited project that keeps the shown hardware, if the search could react to its new terms.

    ``assessed`` is the project that is shown. A part whose requirements differ from those is still sized again.
    """
    if has_shares(edited) and assessment.chosen is not None and not is_unchanged_since_sent(edited):
        # Only the shown design says which contents the shares of release 0.4.0 were for.
        edited = without_shares(edited, find_builds(assessment.chosen.bill, edited.offer))
    is_stored_anew = (edited.configuration, edited.automatic) != (assessed.configuration, assessed.automatic)
    if not changes_terms_of_search(assessed, edited) or is_stored_anew:
        return edited
    if revision_with_same_hardware(edited) is not None or edited.next_revision != assessed.next_revision:
        return edited
    # A change of currency converts the budget, which is then still the same one.
    is_converted = edited.offer.currency != assessed.offer.currency
    kept = keeping_design(
        assessed.model_copy(update={"budget": edited.budget}) if is_converted else assessed, assessment
    )
    if kept.kept_for is None:
        return edited
    return with_hardware_of(kept, edited)


def may_have_hardware_to_keep(project: Project) -> bool:
    """Return whether :func:`keeping_priced_and_sent` can change anything, which spares most projects a sizing."""
    return has_entered_prices(project.offer) or revision_to_start_from(project) is not None


def is_fixed_or_priced(project: Project) -> bool:
    """Return whether a partner has chosen, priced or sent the hardware, so that a self-assessment must keep it."""
    if project.chosen_parts or may_have_hardware_to_keep(project):
        return True
    has_margin = any(markup_ratio(pricing) is not None for pricing in (project.offer, *project.offer.groups))
    return has_margin and project.configuration is not None


def keeping_priced_and_sent(edited: Project, assessed: Project, assessment: Assessment) -> Project:
    """Return an edited project in which a new budget cannot replace the shown parts that are priced or were sent.

    ``assessed`` is the project that is shown. Its other automatic parts still follow the budget.
    """
    design = assessment.chosen
    if design is None or not may_have_hardware_to_keep(assessed) or revision_with_same_hardware(edited) is not None:
        return edited
    hardware = offered_hardware(design)
    automatic = {part for part in parts_of(hardware) if assessment.part_states.get(part.name) == "automatic"}
    staying = automatic & {*priced_parts(assessed, design), *parts_as_sent(assessed, hardware)}
    if not staying:
        return edited
    others = (part for part in automatic if with_its_servers(part) not in staying)
    kept = release_parts(keeping_design(assessed, assessment), others)
    return with_hardware_of(kept, edited)


def keeping_after_sizing(edited: Project, before: Project, size: SizeFunction, on: date) -> Project:
    """Do the same as :func:`keeping_priced_and_sent` for a project that has not been sized yet."""
    if not may_have_hardware_to_keep(before):
        return edited
    try:
        return keeping_priced_and_sent(edited, before, size(before, on, depth="design"))
    except InputFault:  # Without a design, there is nothing to keep.
        return edited


def priced_parts(project: Project, design: Design) -> Iterator[DesignPart]:
    """Yield the servers for which, or for whose main parts, a price is entered."""
    parts = design.configuration.parts()
    for line in priced_lines(project.offer, design.bill):
        if main_kind(parts.get(line.part)) is not None:
            # Automatic switches stay only together with their servers.
            yield from map(with_its_servers, parts_of_line(line, design.configuration))


def parts_as_sent(project: Project, hardware: Configuration) -> Iterator[DesignPart]:
    """Yield the servers that are exactly as they were sent."""
    revision = revision_to_start_from(project)
    sent = None if revision is None else revision.unedited_configuration or revision.configuration
    if sent is None:
        return
    if hardware.backup is not None and hardware.backup == sent.backup:
        yield BACKUP_PART
    sent_nodes = {cluster.key: cluster.groups for cluster in sent.clusters}
    for cluster in hardware.clusters:
        if cluster.groups == sent_nodes.get(cluster.key):
            yield DesignPart("servers", cluster.key)


def replaceable_servers(project: Project, hardware: Configuration) -> Iterator[DesignPart]:
    """Yield the fixed servers that a search with the changes by hand can replace, without losing a decision."""
    if not project.workload.groups or continues_an_order(project):
        return
    for cluster in hardware.clusters:
        servers = DesignPart("servers", cluster.key)
        new_groups = [group for group in cluster.groups if not group.owned]
        has_parts_marked_owned = any(part.owned for group in new_groups for part in group.components())
        is_fixed = servers.at(project.main_cluster) in project.fixed_parts
        if is_fixed and not has_parts_marked_owned and not any(map(is_quoted, new_groups)):
            yield servers


def pricer_of(project: Project, assessment: Assessment, size: SizeFunction, on: date) -> ChangePricer:
    """Return the pricer for whatever the user can choose. Its changes are priced as a click stores them.

    They have one price per server, and the servers that they size again with changes by hand are fixed.
    """
    if has_shares(project) and assessment.chosen is not None:
        project = without_shares(project, find_builds(assessment.chosen.bill, project.offer))
    return ChangePricer(project, assessment, size, on, _with_released_parts_fixed)


def _with_released_parts_fixed(priced: PricedChange) -> PricedChange:
    assessment = priced.assessment
    if assessment is None:
        return priced
    project = with_released_parts_fixed(priced.project, assessment.chosen)
    if project is priced.project:
        return priced
    # A further choice may start from this assessment, so it must say which parts stay.
    given = given_parts(project)
    states = {name: given.state(DesignPart.named(name)) for name in assessment.part_states}
    return replace(priced, project=project, assessment=replace(assessment, part_states=states))


def changes_terms_of_search(before: Project, edited: Project) -> bool:
    """Return whether an edit of the offer's terms could make the search choose other parts."""
    return _terms_of_search(edited.offer) != _terms_of_search(before.offer)


def _terms_of_search(terms: OfferTerms) -> object:
    """Return the terms that set the prices at which parts are compared, or which parts count as the vendor's."""
    markups = {group.group: ratio for group in terms.groups if (ratio := markup_ratio(group)) is not None}
    priced = {edit.key for edit in terms.edits if edit.has_price}
    margins = (markup_ratio(terms), terms.usual_margin_percent)
    return margins, markups, priced, terms.server_prices, terms.currency, terms.warranty


def fit_to_budget(project: Project, sizer: Sizer, on: date) -> Project:
    """Return the project whose automatic parts are chosen, and kept, so that its whole total meets the budget.

    If no design does, or the total would rise, the project stays as it is.

    Raises
    ------
    InputFault
        If the project has no budget, or cannot be sized.
    """
    if project.budget.net is None:
        raise InputFault(Text("budget.net: there is no budget to fit the design to"))
    fitted = searched_again(project, sizer.size, on)
    before = sizer.size(project, on, depth="design")
    after = sizer.size(fitted, on, depth="design")
    if before.offer_total_net is None or after.offer_total_net is None:
        return fitted
    is_better = after.offer_total_net <= before.offer_total_net and budget_shortfall(after) is None
    return fitted if is_better else project


def searched_again(project: Project, size: SizeFunction, on: date) -> Project:
    """Return the project that keeps what a new search finds for every part that is not fixed.

    A budget applies to the whole total, with discounts and further items.
    """
    assessment = size_again(project, size, on)
    if holds_trade_offs(project):
        project = with_fitted_trade_offs(project, assessment)
        if project.configuration is None and not project.revisions:
            return project  # The trade-offs alone give this design, so its parts need not be kept.
    return keeping_design(project, assessment)


def size_again(project: Project, size: SizeFunction, on: date) -> Assessment:
    """Size every part that is not fixed, whatever is kept or sent, with the budget for the whole total."""
    draft = project.model_copy(update={"revisions": (), "next_revision": None})
    return size(draft.with_workload_date(project.workload_date), on, depth="design", fit_budget=True)


def changed_parts(before: Configuration, after: Configuration) -> list[DesignPart]:
    """Return the parts of some hardware that differ from those of an earlier state with the same clusters."""
    parts = [] if before.backup == after.backup else [BACKUP_PART]
    for old, new in zip(before.clusters, after.clusters, strict=False):
        servers, switches = cluster_parts(new.key)
        if old.changed(switch_sets=(), cables=()) != new.changed(switch_sets=(), cables=()):
            parts.append(servers)
        elif old != new:
            parts.append(switches)
    return parts


def with_hardware(
    project: Project,
    before: Configuration,
    after: Configuration,
    scope: PinScope,
    trade_offs: TradeOffs,
    fix: Iterable[DesignPart] = (),
) -> Project:
    """Return the project with changed hardware, and without the pins that the change contradicts.

    See :func:`with_kept_hardware` for ``fix``.
    """
    if project.pinned:
        project = _without_contradicted_pins(project, before, after, scope)
    return with_kept_hardware(project, after, trade_offs, fix)


def with_fix_recorded(project: Project, before: Configuration, after: Configuration, fixed: Set[DesignPart]) -> Project:
    """Return the project that records as changes by hand what a button does to the ``fixed`` servers."""
    main = project.main_cluster
    for cluster in after.clusters:
        earlier = before.cluster_at(cluster.key or main)
        if earlier is not None and DesignPart("servers", cluster.key).at(main) in fixed:
            project = with_changed_size(project, earlier, cluster)
    return project


def _without_contradicted_pins(
    project: Project, before: Configuration, after: Configuration, scope: PinScope
) -> Project:
    earlier = {cluster.key: index for index, cluster in enumerate(before.clusters)}
    for index, cluster in enumerate(after.clusters):
        if cluster.key not in earlier:
            continue
        cluster_scope = scope._replace(cluster=cluster.key) if cluster.key else scope
        old = _values(before, earlier[cluster.key])
        new = _values(after, index)
        pins = cluster_scope.pins(project)
        changed = (name for name in pins.pinned() if old.get(name) != new.get(name))
        released = [name for name in changed if not _allows(name, getattr(pins, name), new.get(name))]
        project = with_pins(project, dict.fromkeys(released), cluster_scope)
    return project


def _allows(pin: str, asked: object, value: object) -> bool:
    return value is not None and (PINS[pin].allows(asked, value) if pin in PINS else asked == value)


def _values(configuration: Configuration, index: int) -> dict[str, Any]:
    return hardware_values(configuration, index, with_port_speeds(configuration.clusters[index]).gbps)
