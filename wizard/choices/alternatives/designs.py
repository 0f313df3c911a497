"""The designs that can take the offered one's place. Each is sized as the project that selecting it gives."""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date
from functools import partial
from typing import Final, Literal

from wizard.choices.alternatives.budget_range import price_without_trade_offs
from wizard.choices.alternatives.topology_prices import server_alternatives, topology_prices
from wizard.choices.configurator.tabs import OWN_DESIGN, keeping_own_design
from wizard.choices.results.comparison import (
    describe_problem,
    design_title,
    identify_offered,
    is_same_offer,
    keep_offered,
    printed_designs,
    try_offer,
    with_printed,
)
from wizard.choices.results.option_answers import has_other_sites
from wizard.choices.results.options import keep_option, select_design, select_unnamed, unused_option_name
from wizard.engine.hardware_changes.additions import Addition
from wizard.flow.outcome import main_site_design, offered_headline, topology_verdict
from wizard.flow.sizing import Sizer
from wizard.model.inputs.answers import get_answer, validated_copy, with_answer, with_answers
from wizard.model.inputs.project import MAX_COMPARED, MAX_OPTIONS, ComparedDesign, Project
from wizard.model.inputs.revisions import is_unchanged_since_sent
from wizard.model.inputs.standard import DESIGN_STANDARDS
from wizard.model.labels.names import TOPOLOGY_LABELS, join_texts
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import Assessment
from wizard.model.results.change_pricing import Change, ChangePricer, Depth, PricedChange, ProjectChange
from wizard.model.results.design import Design
from wizard.model.results.findings import Reason
from wizard.model.sales.offer import Offer
from wizard.model.values.faults import InputFault
from wizard.model.values.judgement import Verdict
from wizard.model.values.money import ZERO
from wizard.model.values.text import Language, Text
from wizard.offer.revision_labels import with_next_revision

Origin = Literal["offered", "option", "standard", "recommended", "earlier", "topology", "servers"]

_DESIGN_FIELDS: Final = (
    "configuration",
    "automatic",
    "kept_for",
    "hand_changes",
    "preferences",
    "workload",
    "inventory",
    "sites",
    "clusters",
    "site_links",
    "availability",
    "backup",
    "existing",
)
"""What going back to the design before the edits restores. Options, terms and revisions stay as they are."""
_STORED_DESIGN_FIELDS: Final = ("options", "unnamed_designs", "comparison")
"""No sizing depends on them."""
_RESTORE_LOSS_RULE: Final = "recovery.backup_interval_minutes"


@dataclass(frozen=True, slots=True)
class Alternative:
    """A design with the change that offers it."""

    origin: Origin
    change: PricedChange
    offer: Offer | None
    """None if there is no design for the current answers."""
    compared: ComparedDesign | None = None
    """The option or standard, if it is one."""

    @property
    def key(self) -> str:
        return self.change.key

    @property
    def name(self) -> Text:
        """What tells it from the other designs."""
        return self.change.title

    @property
    def option(self) -> str | None:
        return None if self.compared is None else self.compared.option

    @property
    def headline(self) -> Text:
        """Its nodes and storage, such as “3 nodes with Ceph”."""
        headline = None if self.offer is None else offered_headline(self.offer.assessment)
        return headline or Text("No design")

    @property
    def problem(self) -> Text | None:
        return describe_problem(self.change.project, self.offer)

    @property
    def can_be_printed(self) -> bool:
        """An earlier design may rest on other answers, which the documents' comparison cannot hold."""
        return self.origin not in ("offered", "earlier")


@dataclass(frozen=True, slots=True)
class Alternatives:
    """The designs that are sized so far: the offered one, and the others in the order in which they get a column."""

    designs: tuple[Alternative, ...] = ()
    printed: tuple[ComparedDesign, ...] = ()
    """The designs that the documents compare with the offered one."""
    impossible: tuple[tuple[Text, Text], ...] = ()
    """The name of each impossible topology, with the reasons."""
    is_complete: bool = False
    sized: tuple[Alternative, ...] = ()
    """Once complete: every design that was sized, also those that repeat another."""

    def columns(self, count: int, chosen: Sequence[str] = ()) -> list[Alternative]:
        """Return the offered design, those with the chosen keys, and then others."""
        by_key = {design.key: design for design in self.designs}
        keys = dict.fromkeys(("offered", *chosen, *by_key))
        return [by_key[key] for key in keys if key in by_key][:count]


def column_key(design: ComparedDesign) -> str:
    """Return the key of the alternative that is an option or a standard."""
    return design.standard or f"option-{design.option}"


def offered_alternative(pricer: ChangePricer) -> Alternative:
    """Return the offered design under the name of its option or standard. It needs no sizing."""
    offer = try_offer(pricer.project, pricer.size, pricer.on, pricer.assessment)
    identity = identify_offered(pricer.project, offer)
    title = OWN_DESIGN if identity is None else design_title(identity)
    return Alternative("offered", pricer.price(Change.to(pricer.project, "offered", title)), offer, identity)


def find_alternatives(
    pricer: ChangePricer,
    sizer: Sizer,
    language: Language,
    *,
    unedited: Project | None = None,
    known: Sequence[PricedChange] = (),
    last: Alternatives | None = None,
) -> Iterator[Alternatives]:
    """Yield ever more designs.

    Parameters
    ----------
    language
        The customer's, for the name of a new option.
    unedited
        The project before the user's edits.
    known
        Changes that another view has priced, and which are not sized again.
    last
        The previous result, if only the options or the printed designs have changed since.
    """
    offered = offered_alternative(pricer)
    printed = printed_designs(pricer.project, pricer.size, pricer.on, offered.offer)
    yield Alternatives((offered,), printed)

    last = last or Alternatives()
    pricer = _reusing(pricer, [offered.change, *known, *(design.change for design in last.sized)])
    start = with_printed(_leaving_offered(pricer), printed)
    designs = [offered]
    sized = []
    if (recommended := price_without_trade_offs(pricer)) is not None:
        sized.append(_with_stored_designs(start, _with_offer("recommended", recommended, pricer), pricer))
        designs += (design for design in sized if _is_new(design, designs))
    for named in _named_designs(pricer, start, offered, printed, language):
        sized.append(named)
        # Without its column, an option could not be removed, nor a design be taken out of the offer.
        if named.option is not None or named.compared in printed or _is_new(named, designs):
            designs.append(named)
        if unedited is None:
            yield Alternatives(tuple(_leading_designs(designs, None, printed)), printed)
    before = None
    if unedited is not None:
        before = _earlier_design(pricer, start, "unedited", Text("Previous design"), partial(_with_design_of, unedited))
        sized.append(before)
        yield Alternatives(tuple(_leading_designs(designs, before, printed)), printed)

    if last.is_complete:
        others = [design for design in last.sized if design.origin in ("servers", "topology")]
        impossible = last.impossible
    else:
        complete = _with_all_topologies(pricer)
        topologies = list(topology_prices(complete, sizer))
        others = list(_other_designs(pricer, topologies))
        impossible = tuple(_impossible_topologies(complete, topologies, designs))
    others = [_with_stored_designs(start, other, pricer) for other in others]
    others += _unnamed_designs(pricer, start)
    for other in others:
        if _is_new(other, designs):
            designs.append(_with_distinct_name(other, designs))
    leading = _leading_designs(designs, before, printed)
    leading += _on_unused_array(designs)[:1]
    ordered = {design.key: design for design in (*leading, *_cheapest_of_other_storage(designs), *designs)}
    yield Alternatives(tuple(ordered.values()), printed, impossible, is_complete=True, sized=(*sized, *others))


def compare_with_earlier(keeping: PricedChange) -> list[Alternative]:
    """Return a draft's new design, and the earlier hardware that ``keeping`` brings back."""
    pricer = keeping.basis
    assert pricer is not None
    new = pricer.price(Change.to(pricer.project, "offered", Text("New design")))
    earlier = replace(keeping, title=Text("Earlier hardware"))
    return [_with_offer("offered", new, pricer), _with_offer("earlier", earlier, pricer)]


def compare_with_previous(pricer: ChangePricer, previous: ChangePricer) -> list[Alternative]:
    """Return the offered design, and the one before the last edit. Both are already sized."""
    change = previous.price(Change.to(previous.project, "previous", Text("Previous design")))
    change = replace(change, total_before=pricer.assessment.offer_total_net)
    return [offered_alternative(pricer), _with_offer("earlier", change, previous)]


def with_shown_in_offer(
    project: Project, printed: Sequence[ComparedDesign], design: Alternative, language: Language
) -> tuple[Project, ComparedDesign]:
    """Return the project whose documents also compare a design, and its entry there.

    A design that is neither an option nor a standard is kept as an option.

    Raises
    ------
    InputFault
        If the comparison or the list of options is full.
    """
    if len(printed) >= MAX_COMPARED - 1:
        raise InputFault(
            Text("The printed comparison has room for {n} other designs. Take one out first.", n=MAX_COMPARED - 1)
        )
    compared = design.compared
    if compared is None:
        assert design.offer is not None
        if len(project.options) >= MAX_OPTIONS:
            raise InputFault(Text("The project already has {n} options. Remove one first.", n=MAX_OPTIONS))
        name = design.name.render(language)
        if any(option.name == name for option in project.options):
            name = unused_option_name(project, language)
        options = keep_option(design.change.project, design.offer.sized, name).options
        project = with_answer(project, "options", options)
        compared = ComparedDesign(option=name)
    return with_answer(project, "comparison", (*printed, compared)), compared


def without_shown_in_offer(project: Project, printed: Sequence[ComparedDesign], design: Alternative) -> Project:
    """Return the project whose documents no longer compare a design."""
    return with_answer(project, "comparison", tuple(other for other in printed if other != design.compared))


def _reusing(pricer: ChangePricer, known: Sequence[PricedChange]) -> ChangePricer:
    """Return a pricer that looks among known results first. With a tight budget, one sizing takes seconds."""
    fields = [name for name in Project.model_fields if name not in _STORED_DESIGN_FIELDS]

    def size(
        project: Project,
        on: date,
        /,
        *,
        depth: Depth = "complete",
        fit_budget: bool = False,
        adding: Addition | None = None,
        admitted: Container[str] = (),
    ) -> Assessment:
        has_options = fit_budget or adding is not None or admitted
        if on == pricer.on and depth == "design" and not has_options:
            for change in known:
                is_same = all(getattr(project, name) == getattr(change.project, name) for name in fields)
                if is_same and change.assessment is not None:
                    return change.assessment
        return pricer.size(project, on, depth=depth, fit_budget=fit_budget, adding=adding, admitted=admitted)

    return replace(pricer, size=size)


def _with_offer(origin: Origin, change: PricedChange, pricer: ChangePricer) -> Alternative:
    offer = None
    if change.assessment is not None:
        offer = try_offer(change.project, pricer.size, pricer.on, change.assessment)
    return Alternative(origin, change, offer)


def _is_new(design: Alternative, others: Sequence[Alternative]) -> bool:
    return design.offer is not None and not any(is_same_offer(design.offer, other.offer) for other in others)


def _leaving_offered(pricer: ChangePricer) -> Project:
    """Return the project with the user's hardware kept for later. A mere topology has a column that leads back."""
    project = pricer.project
    if project.chosen_parts or project.pinned - {"topology"}:
        with suppress(InputFault):  # with too many earlier designs, undo still leads back
            return keeping_own_design(project, pricer.assessment)
    return project


def _named_designs(
    pricer: ChangePricer, start: Project, offered: Alternative, printed: Sequence[ComparedDesign], language: Language
) -> Iterator[Alternative]:
    """Yield the options and the standards."""

    def select(design: ComparedDesign, project: Project) -> Project:
        options = (option for option in project.options if option.name == design.option)
        if offered.offer is not None and any(has_other_sites(project, option) for option in options):
            # No standard's column would lead back to today's sites.
            return select_design(keep_offered(project, offered.offer.sized, printed, language), design)
        return select_design(start, design)

    designs = [ComparedDesign(option=option.name) for option in pricer.project.options]
    if pricer.project.workload.groups:
        designs += (ComparedDesign(standard=standard) for standard in DESIGN_STANDARDS)
    for design in dict.fromkeys((*designs, *printed)):
        if design != offered.compared:
            priced = pricer.price(Change(column_key(design), design_title(design), partial(select, design)))
            yield replace(_with_offer("standard" if design.standard else "option", priced, pricer), compared=design)


def _with_design_of(earlier: Project, project: Project) -> Project:
    return validated_copy(project, **{name: getattr(earlier, name) for name in _DESIGN_FIELDS})


def _earlier_design(pricer: ChangePricer, start: Project, key: str, title: Text, select: ProjectChange) -> Alternative:
    priced = pricer.price(Change(key, title, lambda _project: select(start)))
    return _with_offer("earlier", priced, pricer)


def _with_all_topologies(pricer: ChangePricer) -> ChangePricer:
    # A sent revision stores only its own design. Another topology would be part of the next one.
    if is_unchanged_since_sent(pricer.project):
        pricer = replace(pricer, project=with_next_revision(pricer.project, "same-hardware"))
    return pricer.completed()


def _other_designs(pricer: ChangePricer, topologies: Sequence[PricedChange]) -> Iterator[Alternative]:
    """Yield the designs with other servers or another topology."""
    for change in server_alternatives(pricer):
        yield _with_offer("servers", change, pricer)
    offered = pricer.assessment.chosen
    if offered is not None and offered.topology is Topology.HCI_CEPH_MESH:
        # The same servers with switches are an upgrade on the overview, so they are the last to get a column.
        topologies = sorted(topologies, key=lambda change: change.key == Topology.HCI_CEPH)
    for change in topologies:
        if change.design is not None and (offered is None or change.key != offered.topology):
            yield _with_offer("topology", replace(change, total_before=pricer.assessment.offer_total_net), pricer)


def _with_stored_designs(start: Project, design: Alternative, pricer: ChangePricer) -> Alternative:
    """Return a design whose selection leaves the options, earlier designs and ticks as they are in ``start``."""
    stored = {name: getattr(start, name) for name in _STORED_DESIGN_FIELDS}
    changes = {name: value for name, value in stored.items() if value != getattr(design.change.project, name)}
    selected = with_answers(design.change.project, changes)
    return replace(design, change=replace(design.change, project=selected, basis=pricer))


def _unnamed_designs(pricer: ChangePricer, start: Project) -> Iterator[Alternative]:
    for number, design in enumerate(pricer.project.unnamed_designs, start=1):
        title = Text("Earlier design {n}", n=number)
        yield _earlier_design(pricer, start, f"unnamed-{number}", title, partial(select_unnamed, design=design))


def _with_distinct_name(design: Alternative, others: Sequence[Alternative]) -> Alternative:
    """Name a design by its nodes and storage, unless the offered design or another topology has the same."""
    if design.origin == "earlier":
        return design
    name = design.headline
    rivals = (other for other in others if other.origin not in ("standard", "option"))
    if any(str(other.headline) == str(name) for other in rivals):
        cablings: dict[str, Text] = {
            Topology.HCI_CEPH: Text("{name} and switches", name=name),
            Topology.HCI_CEPH_MESH: Text("{name}, full mesh", name=name),
        }
        name = cablings.get(design.key, design.name)
    return replace(design, change=replace(design.change, title=name))


def _leading_designs(
    designs: Sequence[Alternative], before: Alternative | None, printed: Sequence[ComparedDesign]
) -> list[Alternative]:
    """Return the offered design, the previous and the recommended one, the printed ones, the options and Economy."""
    leading = [designs[0]]
    if before is not None and before.offer is not None:
        leading.append(next((design for design in designs if is_same_offer(before.offer, design.offer)), before))
    leading += (design for design in designs if design.origin == "recommended")
    leading += (design for design in designs if design.compared in printed)
    leading += (design for design in designs if design.option is not None or design.key == "economy")
    return list({design.key: design for design in leading}.values())


def _on_unused_array(designs: Sequence[Alternative]) -> list[Alternative]:
    """Return the topologies on the customer's array, if the offered design leaves it unused."""
    on_array = [
        other for other in designs if other.change.design is not None and other.change.design.uses_owned_storage
    ]
    if any(other is designs[0] for other in on_array):
        return []
    return [other for other in on_array if other.origin == "topology"]


def _storage_kind(design: Design) -> str:
    storage = main_site_design(design).storage
    if storage.is_ceph:
        return "ceph"
    if storage.kind == "external":
        return "external"
    return "replicated" if storage.copies > 1 else "local"


def _cheapest_of_other_storage(designs: Sequence[Alternative]) -> list[Alternative]:
    cheapest: dict[str, Alternative] = {}
    offered, *others = designs
    for other in (offered, *sorted(others, key=lambda design: design.change.total_net or ZERO)):
        design = other.change.design
        if design is not None and design.has_nodes:
            cheapest.setdefault(_storage_kind(design), other)
    return list(cheapest.values())


def _impossible_topologies(
    pricer: ChangePricer, prices: Sequence[PricedChange], designs: Sequence[Alternative]
) -> Iterator[tuple[Text, Text]]:
    assessment = pricer.assessment
    offered = assessment.chosen
    # These topologies are those of one cluster, so a fleet's own would be listed as impossible.
    if offered is not None and offered.topology is Topology.FLEET:
        return
    by_key = {change.key: change for change in prices}
    shown = {design.change.design.topology for design in designs if design.change.design is not None}
    if offered is not None:
        shown.add(offered.topology)  # If its hardware does not fit, its column says why.
    for judged in assessment.topologies:
        priced = by_key.get(judged.id)
        if judged.id not in shown and topology_verdict(judged, assessment, priced) is Verdict.EXCLUDED:
            reasons = [reason.text for reason in _decisive_reasons(judged.reasons, pricer.project)]
            if priced is not None and priced.obstacle is not None:
                reasons = [priced.obstacle]
            yield TOPOLOGY_LABELS[judged.id], join_texts(reasons, " ")


def _decisive_reasons(reasons: Sequence[Reason], project: Project) -> Sequence[Reason]:
    """Leave out a limit on data loss that is only assumed. It yields to a choice, as the ZFS columns show."""
    if get_answer(project, "availability.rpo_minutes") is not None:
        return reasons
    return [reason for reason in reasons if reason.rule != _RESTORE_LOSS_RULE] or reasons
