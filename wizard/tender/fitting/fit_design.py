"""Fit a design to a buyer's list: the pins that meet its requirements, and what they cost.

Conditions are met one at a time, each by a candidate that a sizing confirms: the cheapest of those that deviate least
from the design standard. No requirement that is met is given up.
The result is for the bidder only, and nothing is changed until the bidder applies it.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from functools import cache, cached_property, partial
from itertools import chain, product
from typing import Final, NamedTuple

from wizard.checkpoint import with_checkpoints
from wizard.engine.evaluation.part_findings import UNSUPPORTED_POPULATION_KEY
from wizard.flow.drill import offer_with_drill_results
from wizard.flow.offers import make_offer
from wizard.flow.sizing import Sizer
from wizard.model.inputs.answers import AnswerChanges, get_answer
from wizard.model.inputs.offer_terms import EMPTY_PARTICULARS, Particulars
from wizard.model.inputs.project import Project
from wizard.model.inputs.revisions import is_unchanged_since_sent
from wizard.model.inputs.tender import (
    MET_STATUSES,
    Amount,
    Answer,
    FigureLink,
    Proof,
    Requirement,
    RequirementList,
    TenderAnswer,
)
from wizard.model.parts.topology import Topology
from wizard.model.results.change_pricing import design_sizer, price_change
from wizard.model.results.design import Design
from wizard.model.results.scenario import Scenario
from wizard.model.sales.offer import Offer
from wizard.model.values.equality_cache import EqualityCache
from wizard.model.values.faults import InputFault
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text
from wizard.offer.items.position_edits import change_terms
from wizard.offer.scope.services import offer_rules, proposed_day_rate, usual_day_rate
from wizard.persistence.home import read_text_setting
from wizard.project.specified_hardware import with_stated_standard
from wizard.tender.answering.answers import apply_bidder_answers, find_proof, propose_answer
from wizard.tender.answering.confirmation import design_digest, record_hardware
from wizard.tender.answering.fact_card import describe_lowered_facts
from wizard.tender.answering.figure_links import find_figure, is_link_met, link_condition
from wizard.tender.answering.items import (
    ITEM_LABELS,
    asked_items,
    bid_facts,
    is_absent,
    item_fact,
    meets_request,
    unmarked_items,
)
from wizard.tender.answering.row_states import row_state
from wizard.tender.answering.sections import UnclearSection, chosen_machine, find_sections
from wizard.tender.answering.shortfalls import amounts_after_failure, required_periods, smaller_counts, smaller_figures
from wizard.tender.fitting.candidates import BACKUP_SUBJECTS, CANDIDATES, SIZING_SUBJECTS, Situation
from wizard.tender.listed_vms import row_with_vms_elsewhere
from wizard.tender.parsing.conditions import RequirementCondition
from wizard.tender.parsing.items import SERVICE_ITEMS
from wizard.tender.parsing.rows import ParsedRow, parse_requirement_row

_CONTRADICTED: Final = {"drive": "drive_kind", "drive_kind": "drive", "platform": "vendor"}
"""Pins that are released when another is set."""
_SERVER_PINS: Final = ("platform", "vendor", "cpu", "cpu_vendor")
_RELEASES: Final = ((), ("platform", "vendor"), _SERVER_PINS, (*_SERVER_PINS, "drive", "drives_per_node"))
"""The bidder's own pins that are given up, step by step, if nothing fits with them."""
_MAX_FIXES: Final = 30
"""Number of missed requirements that get a fix of their own; each takes several sizings."""
_MAX_RESTORED: Final = 3
"""Number of candidates for which further pins are tried if they lose a met requirement."""
_BESIDE_NODES: Final = (*BACKUP_SUBJECTS, "subscription", *ITEM_LABELS)
"""The subjects that say nothing about the nodes."""
_ADDED_SUBJECTS: Final = (*BACKUP_SUBJECTS, *ITEM_LABELS)
"""The subjects for which a proposal adds something to the bid."""
_TOPOLOGY: Final = "preferences.topology"


class TopologyChange(NamedTuple):
    """A cluster that a fix turns into another topology; ``site`` is None unless it belongs to a fleet."""

    site: str | None
    before: Topology
    after: Topology

    @property
    def adds_switches(self) -> bool:
        """Whether Ceph stays, and only moves from direct cables to switches."""
        return self.before is Topology.HCI_CEPH_MESH and self.after is Topology.HCI_CEPH


@dataclass(frozen=True, slots=True)
class DesignFix:
    """Changed answers with which the design meets more requirements."""

    scenario: Scenario
    total_net: Decimal
    difference_net: Decimal | None
    """None if there was no design before."""
    currency: str
    hardware_before: str
    """Digest of the hardware that the fix replaces."""
    unmet: tuple[Answer, ...] = ()
    """The rows of any class that a proposal still misses, so that a yes would block the bid. Must rows come first."""
    undecided: tuple[str, ...] = ()
    """The must rows that may ask for an item which a proposal lacks."""
    causes: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """The rows behind each item that a proposal adds, by the path of its answer or the subject of its service."""
    topology_changes: tuple[TopologyChange, ...] = ()
    lowered: tuple[Text, ...] = ()
    """The main figures that become smaller."""
    topology: Topology | None = None
    """The topology of a proposal; None for the fix of a single requirement."""
    switches: Text | None = None
    """The switches that a proposal includes."""
    adds_witness: bool = False
    added_services: Mapping[str, Text] = field(default_factory=dict)
    """The services that are added or get more days, by subject."""


@dataclass(frozen=True)
class MissedRequirement:
    """A requirement that the design misses."""

    answer: Answer
    find_fix: Callable[[], DesignFix | None]

    @cached_property
    def fix(self) -> DesignFix | None:
        """The fix for this requirement alone, if there is one. The first use takes several sizings."""
        return self.find_fix()


@dataclass(frozen=True, slots=True)
class DesignAdvice:
    """The fix for all exclusion criteria together, and each missed requirement by its position."""

    proposal: DesignFix | None = None
    missed: Mapping[tuple[str, int], MissedRequirement] = field(default_factory=dict)
    questions: Mapping[tuple[str, int], Answer] = field(default_factory=dict)
    """Requirements that may be per server or in total. Nothing is bought for them until the bidder decides."""
    sections: tuple[UnclearSection, ...] = ()
    """Nothing is bought for these either until their machine is chosen."""
    row_with_vms: Requirement | None = None
    """The row whose VMs the project lacks, if nothing is proposed for that reason."""
    doubts: tuple[Answer, ...] = ()
    """Requirements that may ask for an item which the bid lacks. Nothing is bought for these either."""


class _Goal(NamedTuple):
    condition: RequirementCondition
    row: ParsedRow
    link: FigureLink | None = None
    """The bidder's link, which decides instead of the condition."""


@dataclass(frozen=True, slots=True)
class _Trial:
    changes: AnswerChanges
    project: Project
    design: Design | None = None
    proofs: tuple[Proof, ...] = ()
    total_net: Decimal | None = None
    currency: str = ""
    day_rate: Decimal = ZERO
    proposed: dict[tuple[str, int], Answer] = field(default_factory=dict, compare=False)
    """What its figures answer to each row that was checked, by position and before the bidder's own answers."""

    def meets(self, goal: _Goal) -> bool:
        if unmarked_items(goal.condition, self.proofs):  # Adding the service could sell the same work twice.
            return True
        if goal.condition.subject in ITEM_LABELS:
            return (fact := item_fact(goal.condition, self.proofs)) is not None and meets_request(fact, goal.condition)
        if goal.link is not None:
            return (proof := find_figure(goal.link, self.proofs)) is not None and is_link_met(goal.link, proof)
        return find_proof(goal.condition, self.proofs, goal.row) is not None

    @property
    def deviations(self) -> int:
        """The number of deviations from the design standard that neither a waiver nor the budget explains."""
        if self.design is None:
            return 0
        count = sum(deviation.cause is None for deviation in self.design.deviations)
        if not self.project.workload.groups and self.project.preferences.standard not in (None, "economy"):
            # Without VMs, the standard has no rule on memory, but the buyer would still read this warning.
            count += any(finding.key == UNSUPPORTED_POPULATION_KEY for finding in self.design.findings)
        return count

    @property
    def has_witness_server(self) -> bool:
        return self.design is not None and any(nodes.role in ("qdevice", "tie-breaker") for nodes in self.design.nodes)

    @property
    def topologies(self) -> dict[str | None, Topology]:
        """The topology of each cluster, by its site."""
        clusters = () if self.design is None else self.design.configuration.clusters
        return {cluster.key: cluster.topology for cluster in clusters}


_Trials = dict[frozenset[tuple[str, str]], _Trial]
"""The trials of one project, by their changes."""
TrialCache = EqualityCache[tuple[object, ...], _Trials]
"""Passes the trials from one fitter to the next, as long as only the bidder's answers change."""


class _Allowances(NamedTuple):
    """What a search may give up."""

    pins: tuple[str, ...]
    topology: bool


def _minimum_goal(figure: Proof, amount: Amount) -> _Goal:
    return _Goal(RequirementCondition(figure.subject, amount, "at least", figure.scopes[0]), ParsedRow((), ()))


def _fixable(goals: Iterable[_Goal]) -> list[_Goal]:
    """Return the goals that a change can meet and that have only one reading, in the order of their subjects."""
    order = list(CANDIDATES)
    fixable = (
        goal
        for goal in goals
        for condition in [goal.condition]
        if condition.subject in order and condition.is_certain and not condition.has_open_scope
        if "usable" not in condition.kinds
    )
    return sorted(fixable, key=lambda goal: order.index(goal.condition.subject))


def _period_goals(answer: Answer) -> list[_Goal]:
    periods = required_periods(answer.requirement.full_text, answer.hinted)
    return [_Goal(condition, ParsedRow((), ())) for condition in periods]


def _item_goals(requirement: Requirement, stored: TenderAnswer | None) -> list[_Goal]:
    """Return the items that a row certainly asks for, unless one of the bidder's own items meets it."""
    if stored is not None and stored.cites_own_item:
        return []
    conditions = asked_items(requirement, None if stored is None else stored.asks_item)
    return [_Goal(condition, ParsedRow((), ())) for condition in conditions if condition.is_certain]


def _is_binding(answer: Answer) -> bool:
    return answer.requirement.klass in ("exclusion", "unknown")


def _has_size(goal: _Goal) -> bool:
    """Return whether a goal names an amount, unlike “all-flash”."""
    return goal.condition.amount is not None or goal.condition.size is not None


def _rank(trial: _Trial) -> tuple[int, Decimal]:
    """The standard sets the class of the parts, and the price decides within it."""
    return trial.deviations, trial.total_net or Decimal(0)


def apply_fix(project: Project, fix: DesignFix, requirement_list: RequirementList) -> Project:
    """Return the project with a fix. Its manual answers remain those for the hardware before."""
    return fix.scenario.change.apply(record_hardware(project, fix.hardware_before, requirement_list.all_requirements))


class DesignFitter:
    """Finds fixes for one project. Each set of changes is sized once."""

    def __init__(
        self,
        project: Project,
        sizer: Sizer,
        on: date,
        usual: Particulars = EMPTY_PARTICULARS,
        trial_cache: TrialCache | None = None,
    ) -> None:
        self._project = change_terms(project, mode="tender")
        self._sizer = sizer
        self._on = on
        self._usual = usual
        self._trial_cache = trial_cache or TrialCache(maxsize=1)
        self._trials: _Trials = {}
        self._needs_drill = False
        self._read_setting = cache(read_text_setting)

    def advise(self, requirement_list: RequirementList, *, states_standard: bool = False) -> DesignAdvice:
        """Return the proposal and the missed requirements. A no or an explained yes gets no fix.

        With ``states_standard``, the proposal gives a project without VMs a design standard if it has none.
        """
        subjects = {goal.condition.subject for goal in self._goals(requirement_list.all_requirements)}
        self._needs_drill = "drive failure" in subjects or any(answer.link for answer in self._project.tender)
        self._trials = self._trial_cache.get_or_compute(self._inputs_of_trials(), dict)
        current = self._run({})
        all_answers = self._answers(requirement_list.all_requirements, current)
        answers = [answer for answer in all_answers if not answer.own or answer.status is None]
        kept = self._met_goals(all_answers, current)
        unmet_rows = [answer for answer in answers if answer.is_missed or answer.falls_short]
        unmet_rows += (answer for answer in all_answers if answer.is_contradicted and not answer.opposed)
        missed = {}
        for number, answer in enumerate(unmet_rows):
            goals = self._missed_goals(answer) if number < _MAX_FIXES else []
            missed[answer.requirement.position] = MissedRequirement(answer, partial(self._fix_one, goals, kept))
        binding = [answer.requirement for answer in answers if _is_binding(answer)]
        row_with_vms = self._row_without_its_vms(requirement_list.all_requirements)
        proposal = None
        if row_with_vms is None:
            proposal = self._propose(requirement_list, binding, kept, states_standard=states_standard)
        questions = {answer.requirement.position: answer for answer in answers if answer.asks_scope}
        sections = find_sections(requirement_list, self._project)
        doubts = tuple(answer for answer in all_answers if answer.doubted)
        return DesignAdvice(proposal, missed, questions, sections, row_with_vms, doubts)

    def _inputs_of_trials(self) -> tuple[object, ...]:
        """Return all that a trial depends on. The answers decide only which figures it needs."""
        project = self._project
        without_answers = project.model_copy(update={"tender": ()})
        cites_guests = any(answer.cites("guests") for answer in project.tender)
        # The first answer after sending starts a revision, which may have other prices.
        is_as_sent = is_unchanged_since_sent(project)
        return without_answers, cites_guests, self._needs_drill, is_as_sent, self._sizer, self._on, self._usual

    def _row_without_its_vms(self, requirements: Sequence[Requirement]) -> Requirement | None:
        """Return a row whose VMs must size the servers, because neither the project nor the list does."""
        if self._project.can_be_sized:
            return None
        is_sized = any(
            goal.condition.subject in SIZING_SUBJECTS for goal in self._goals(requirements) if _has_size(goal)
        )
        return None if is_sized else row_with_vms_elsewhere(requirements)

    def _propose(
        self, listed: RequirementList, binding: Sequence[Requirement], kept: Sequence[_Goal], *, states_standard: bool
    ) -> DesignFix | None:
        """Return the fix for all binding requirements together."""
        current = self._run({})
        goals = _fixable((*self._goals(binding), *self._period_goals(binding, current)))
        open_goals = [goal for goal in goals if not current.meets(goal)]
        if not open_goals:
            return None
        start = self._with_standard(kept) if states_standard else current
        describes_nodes = any(goal.condition.subject not in _BESIDE_NODES for goal in goals)
        if start.project.preferences.standard and not (describes_nodes or self._project.can_be_sized):
            return None  # The smallest nodes would look like an answer to the list.
        trial = self._fit(goals, kept, start)
        if current.design is not None and not any(map(trial.meets, open_goals)):
            return None  # The standard alone is no reason to change the hardware.
        before_backup = trial
        trial = self._with_missing_backup(binding, (*kept, *filter(trial.meets, goals)), trial)
        # Only a design shows which periods are too short, and some items need the backup first.
        goals = _fixable((*goals, *self._period_goals(binding, trial)))
        later = [goal for goal in goals if goal.condition.subject in _BESIDE_NODES]
        trial = self._fit(later, (*kept, *filter(trial.meets, goals)), trial)
        trial = self._with_kept_switches(trial, (*kept, *filter(trial.meets, goals)))
        fix = self._as_fix(trial)
        if fix is None or trial.design is None:
            return None
        answers = self._answers(listed.all_requirements, trial)
        unmet = [answer for answer in answers if row_state(answer) == "missed"]
        doubts = [answer for answer in answers if answer.doubted and _is_binding(answer)]
        return replace(
            fix,
            unmet=tuple(sorted(unmet, key=lambda answer: not _is_binding(answer))),
            undecided=tuple(answer.requirement.name for answer in doubts),
            causes=self._causes(self._answers(binding, before_backup), trial),
            topology=trial.design.configuration.topology,
            switches=next((proof.value for proof in trial.proofs if proof.key == "offered switches"), None),
        )

    def _causes(self, answers: Iterable[Answer], trial: _Trial) -> dict[str, list[str]]:
        """Return the names of the rows for which a trial adds each item."""
        current = self._run({})
        causes: dict[str, list[str]] = defaultdict(list)
        for answer in answers:
            goals = self._goals([answer.requirement])
            if answer.falls_short:
                goals += self._missed_goals(answer)
            keys = set[str]()
            for goal in _fixable(goals):
                subject = goal.condition.subject
                # Switches that the design already has are pinned for their row too.
                is_needed = subject == "switches" or not current.meets(goal)
                if subject not in _ADDED_SUBJECTS or not is_needed or not trial.meets(goal):
                    continue
                if subject in SERVICE_ITEMS:
                    keys.add(subject)
                else:
                    paths = chain.from_iterable(self._candidates(goal, current, [goal]))
                    # A retention is no item, but the backup server that it needs is one.
                    keys.update(path for path in paths if not path.startswith("backup.keep"))
            for key in keys:
                causes[key].append(answer.requirement.name)
        return dict(causes)

    def _period_goals(self, binding: Sequence[Requirement], trial: _Trial) -> list[_Goal]:
        """Return the terms and retentions that are too short, also for rows which are understood only in part."""
        short = (answer for answer in self._answers(binding, trial) if answer.falls_short)
        return [goal for answer in short for goal in _period_goals(answer)]

    def _with_kept_switches(self, trial: _Trial, met: Sequence[_Goal]) -> _Trial:
        """Ask for required switches that the design merely happens to have, since another standard might drop them."""
        if trial.project.preferences.new_switches or all(goal.condition.subject != "switches" for goal in met):
            return trial
        pinned = self._run({**trial.changes, "preferences.new_switches": True})
        return pinned if all(map(pinned.meets, met)) else trial

    def _with_missing_backup(self, binding: Sequence[Requirement], kept: Sequence[_Goal], trial: _Trial) -> _Trial:
        """Add the backup capacity of a row that is not understood as a whole, and so has no conditions."""
        if trial.design is None or not trial.design.lacks_backup:
            return trial
        lacking = (answer for answer in self._answers(binding, trial) if answer.missing_backup is not None)
        goals = [goal for answer in lacking if not answer.is_understood for goal in self._missed_goals(answer)]
        return self._fit(goals, kept, trial)

    def _with_standard(self, kept: Sequence[_Goal]) -> _Trial:
        """State the standard in a project without VMs, unless that gives up a met requirement."""
        current = self._run({})
        if self._project.workload.groups or self._project.preferences.standard is not None:
            return current
        project = with_stated_standard(self._project)
        changes = {"preferences.standard": project.preferences.standard}
        if not project.can_be_sized:
            return _Trial(changes, project)
        return self._restore(self._run(changes), kept, _Allowances((), topology=True)) or current

    def _answers(self, requirements: Sequence[Requirement], trial: _Trial) -> tuple[Answer, ...]:
        lacks_backup = trial.design is not None and trial.design.lacks_backup
        proposed = []
        for requirement in requirements:
            answer = trial.proposed.get(requirement.position)
            if answer is None or answer.requirement != requirement:  # The list may have been read again.
                answer = propose_answer(requirement, trial.proofs, lacks_backup=lacks_backup)
                trial.proposed[requirement.position] = answer
            proposed.append(answer)
        return apply_bidder_answers(proposed, self._project, trial.proofs, lacks_backup=lacks_backup)

    def _goals(self, requirements: Iterable[Requirement]) -> list[_Goal]:
        """Return the distinct conditions of some requirements."""
        decided: dict[int, list[TenderAnswer]] = defaultdict(list)
        for stored in self._project.tender:
            decided[stored.row].append(stored)
        goals: list[_Goal] = []
        for requirement in requirements:
            answer = requirement.own_answer(decided[requirement.row])
            scope = None if answer is None else answer.scope
            row = parse_requirement_row(requirement, scope, chosen_machine(requirement, self._project))
            topics_only = ParsedRow(conditions=(), subjects=(), topics=row.topics)
            goals += [_Goal(condition, topics_only) for condition in row.conditions]
            goals += _item_goals(requirement, answer)
        return list(dict.fromkeys(goals))

    def _missed_goals(self, answer: Answer) -> list[_Goal]:
        """Return a row's conditions or, if it has none, the amount that its one short figure must reach."""
        if answer.is_understood:
            goals = self._goals([answer.requirement])
            periods = _period_goals(answer) if answer.falls_short else []
            # In “subscription and support for 5 years”, no change proves the support, but one mends the term.
            return [*_fixable(goals), *periods] if periods or answer.lacking else goals
        items = self._goals([answer.requirement]) if answer.lacking else []
        if answer.missing_backup is not None:
            capacity = RequirementCondition("backup space", answer.missing_backup, "at least")
            return [_Goal(capacity, ParsedRow((), ())), *items]
        if goals := [*items, *_period_goals(answer)]:
            return goals
        text = answer.requirement.full_text
        short = smaller_figures(text, answer.short_cited or answer.hinted) | smaller_counts(text, answer.short_cited)
        if len(short) != 1:
            return []
        return [_minimum_goal(*short.popitem())]

    def _met_goals(self, answers: Iterable[Answer], trial: _Trial) -> list[_Goal]:
        """Return the conditions and links that prove the met requirements of any class."""
        goals: list[_Goal] = []
        for answer in answers:
            if answer.status in MET_STATUSES and answer.link is not None:
                goals.append(_Goal(link_condition(answer.link, answer.proofs[0]), ParsedRow((), ()), answer.link))
            elif answer.status in MET_STATUSES:
                goals += filter(trial.meets, self._goals([answer.requirement]))
            # These rows are never proven, but the fix for the memory must not undo that for the cores.
            asked = amounts_after_failure(answer.requirement.full_text, answer.hinted)
            if answer.status in (None, *MET_STATUSES) and not answer.is_understood:
                goals += filter(trial.meets, (_minimum_goal(figure, amount) for figure, amount in asked.items()))
        return list(dict.fromkeys(goals))

    def _fix_one(self, goals: Sequence[_Goal], kept: Sequence[_Goal]) -> DesignFix | None:
        """Return the fix for one requirement."""
        trial = self._fit(_fixable(goals), kept, self._run({}))
        return self._as_fix(trial) if all(map(trial.meets, goals)) else None

    def _as_fix(self, trial: _Trial) -> DesignFix | None:
        if not trial.changes or trial.total_net is None:
            return None
        before = self._run({})
        difference = None if before.total_net is None else trial.total_net - before.total_net
        return DesignFix(
            _scenario(trial.changes),
            trial.total_net,
            difference,
            trial.currency,
            design_digest(before.design),
            topology_changes=tuple(_topology_changes(before, trial)),
            lowered=tuple(describe_lowered_facts(before.proofs, trial.proofs)),
            adds_witness=trial.has_witness_server and not before.has_witness_server,
            added_services=_added_services(before, trial),
        )

    def _fit(self, goals: Sequence[_Goal], kept: Sequence[_Goal], trial: _Trial) -> _Trial:
        """Meet as many goals as possible, without giving up one that is kept or that a change was made for."""
        settled = list(kept)
        tried = set[_Goal]()
        if self._project.has_fixed_servers:  # Pins do not change them, but a backup server or an item can be added.
            goals = [goal for goal in goals if goal.condition.subject in ("backup space", *ITEM_LABELS)]
        if not goals:
            return trial
        if not trial.project.can_be_sized and goals[0].condition.subject != "servers":
            nodes = self._sizer.rulebook.whole("cluster.nodes_minimum")
            trial = self._run({**trial.changes, "preferences.nodes_per_site": nodes})
        while goal := next((goal for goal in goals if goal not in tried and not trial.meets(goal)), None):
            tried.add(goal)
            if (better := self._meet(goal, trial, goals, settled)) is not None:
                trial = better
                settled.append(goal)
        return trial

    def _meet(self, goal: _Goal, trial: _Trial, goals: Sequence[_Goal], settled: Sequence[_Goal]) -> _Trial | None:
        """Return the best change for a goal that gives up the least. The topology is given up last."""
        required = (*settled, goal)
        # Conditions that no part meets together must not prevent a fix for this one.
        candidates = self._candidates(goal, trial, (*goals, *settled)) or self._candidates(goal, trial, required)
        topology_trade_offs = (False, True) if self._run({}).design else (True,)
        # The bidder's choice of servers never stands in the way of a service or a licence.
        releases = _RELEASES[:1] if goal.condition.subject in (*SERVICE_ITEMS, "licences") else _RELEASES
        for topology, pins in product(topology_trade_offs, releases):
            allowances = _Allowances(pins, topology)
            trials = self._try_candidates(goal, trial, candidates, allowances)
            complete = (tried for tried in trials if all(map(tried.meets, required)))
            restored = (self._restore(tried, required, allowances) for tried in trials[:_MAX_RESTORED])
            found = next(filter(None, chain(complete, restored)), None)
            if found is not None:
                return found
        return None

    def _restore(self, trial: _Trial, required: Sequence[_Goal], allowances: _Allowances) -> _Trial | None:
        """Add the pins that bring back what a change has lost, such as the port speed of the former servers."""
        lost = next((goal for goal in required if not trial.meets(goal)), None)
        if lost is None:
            return trial
        met = list(filter(trial.meets, required))
        trials = self._try_candidates(lost, trial, self._candidates(lost, trial, required), allowances)
        for tried in trials:
            if all(map(tried.meets, met)):
                return self._restore(tried, required, allowances)
        return None

    def _candidates(self, goal: _Goal, trial: _Trial, wanted: Sequence[_Goal]) -> list[AnswerChanges]:
        conditions = [other.condition for other in wanted]
        situation = Situation(trial.project, trial.design, trial.proofs, conditions, self._sizer, trial.day_rate)
        propose = CANDIDATES.get(goal.condition.subject)
        return [] if propose is None else list(propose(goal.condition, situation))

    def _try_candidates(
        self, goal: _Goal, trial: _Trial, candidates: Sequence[AnswerChanges], allowances: _Allowances
    ) -> list[_Trial]:
        """Return the trials of those candidates that meet a goal, the best first."""
        trials = (self._try_candidate(trial, changes, allowances) for changes in candidates)
        successful = [tried for tried in with_checkpoints(trials) if tried is not None and tried.meets(goal)]
        return sorted(successful, key=_rank)

    def _try_candidate(self, trial: _Trial, changes: AnswerChanges, allowances: _Allowances) -> _Trial | None:
        """Size a change. Unless the topology is conceded, it is pinned if the search would leave it."""
        earlier = {path: value for path, value in trial.changes.items() if path != _TOPOLOGY or not allowances.topology}
        result = self._run(self._combine(earlier, changes, allowances.pins))
        if allowances.topology or trial.design is None:
            return result
        if changed := list(_topology_changes(trial, result)):
            pin = {_TOPOLOGY: trial.design.main_cluster.topology}
            pinned = self._run(self._combine({**earlier, **pin}, changes, allowances.pins))
            if all(change.adds_switches for change in changed) and result.deviations < pinned.deviations:
                return result  # The mesh has outgrown the standard.
            result = pinned
        return None if any(_topology_changes(trial, result)) else result

    def _combine(self, earlier: AnswerChanges, changes: AnswerChanges, released: Sequence[str]) -> AnswerChanges:
        """Return both sets of changes, without the answers that the project already has."""
        contradicted = (other for pin, other in _CONTRADICTED.items() if f"preferences.{pin}" in changes)
        combined = {
            **{f"preferences.{pin}": None for pin in released},
            **earlier,
            **{f"preferences.{pin}": None for pin in contradicted},
            **changes,
        }
        return {path: value for path, value in combined.items() if get_answer(self._project, path) != value}

    def _run(self, changes: AnswerChanges) -> _Trial:
        if (key := frozenset((path, repr(value)) for path, value in changes.items())) not in self._trials:
            priced = price_change(self._project, _scenario(changes).change, design_sizer(self._sizer.size, self._on))
            trial = _Trial(changes, priced.project)
            with suppress(InputFault):
                if priced.assessment is not None and priced.design is not None:
                    offer = make_offer(priced.project, priced.assessment, on=self._on, usual=self._usual)
                    offer = offer_with_drill_results(offer) if self._needs_drill else offer
                    trial = _Trial(
                        changes,
                        priced.project,
                        offer.design,
                        bid_facts(offer),
                        offer.total_net,
                        offer.currency,
                        self._day_rate(offer),
                    )
            self._trials[key] = trial
        return self._trials[key]

    def _day_rate(self, offer: Offer) -> Decimal:
        return proposed_day_rate(self._project) or usual_day_rate(offer, offer_rules(offer), self._read_setting)


def _added_services(before: _Trial, after: _Trial) -> dict[str, Text]:
    earlier = {fact.key: fact.value for fact in before.proofs}
    services = (fact for fact in after.proofs if fact.subject in SERVICE_ITEMS and not is_absent(fact))
    return {fact.subject: fact.value for fact in services if fact.value != earlier.get(fact.key)}


def _topology_changes(before: _Trial, after: _Trial) -> Iterator[TopologyChange]:
    """Yield the clusters whose topology differs. Sites are compared one by one only if both designs have the same."""
    if before.design is None or after.design is None:
        return
    old = before.topologies
    new = after.topologies
    if old.keys() == new.keys():
        yield from (TopologyChange(site, old[site], new[site]) for site in old if old[site] != new[site])
    elif (first := before.design.configuration.topology) and (second := after.design.configuration.topology):
        yield TopologyChange(None, first, second)


def _scenario(changes: AnswerChanges) -> Scenario:
    return Scenario("tender", Text("Hardware from the buyer’s list"), changes)
