"""The price of an automatic restart at branches, which Sites, the self-assessment and the offer's upgrades share."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import replace
from fractions import Fraction
from functools import partial
from typing import Final, NamedTuple

from wizard.choices.availability.failure_levels import LEVEL_PURCHASES
from wizard.choices.purchases import Purchase, price_purchase
from wizard.choices.redesign import describe_lost_price
from wizard.choices.sites.branches import clusters_at
from wizard.engine.hardware_changes.additions import with_failover_nodes
from wizard.model.inputs.answers import AnswerChanges
from wizard.model.inputs.project import Project
from wizard.model.labels.names import join_texts
from wizard.model.parts.topology import Topology
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.results.design import Design
from wizard.model.values.text import Text
from wizard.project.branches import BranchNames, branch_lines, restart_answer, site_rows, with_restart
from wizard.project.site_layout import branch_rpo_minutes, branch_sites, site_guest_count

RESTART_TITLE: Final = Text("Automatic restart")


def branches_lacking_restart(project: Project, design: Design) -> BranchNames:
    """Return the branches without a failover reserve, provided that all other clusters have one."""
    lacking = [cluster for cluster in design.clusters if not cluster.design.compute.plans_failure]
    sites = {cluster.site for cluster in lacking if cluster.role != "standby"}
    names = tuple(site.name for site in branch_sites(project) if site.name in sites - {project.main_site})
    return names if len(names) == len(sites) else ()


def _restart_answers(names: BranchNames, project: Project, _design: Design) -> AnswerChanges:
    asked = with_restart(project, names, wanted=True)
    return {"sites": asked.sites, "workload.groups": asked.workload.groups}


def _answers_for_all_branches(project: Project, design: Design) -> AnswerChanges | None:
    names = branches_lacking_restart(project, design)
    return _restart_answers(names, project, design) if names else None


RESTART_AT_BRANCHES: Final = Purchase(
    "failover",
    Text("Automatic restart at every site"),
    LEVEL_PURCHASES["takeover"].effect,
    _answers_for_all_branches,
    with_failover_nodes,
    LEVEL_PURCHASES["takeover"].accepts,
)


def price_restart(names: BranchNames, pricer: ChangePricer, *, wanted: bool) -> PricedChange:
    """Price the tick of some branches. Servers that the user chose get the further nodes that a restart needs."""
    if wanted and pricer.assessment.chosen is not None:
        purchase = replace(RESTART_AT_BRANCHES, title=RESTART_TITLE, answers=partial(_restart_answers, names))
        return replace(price_purchase(purchase, pricer), details=None)
    toggle = partial(with_restart, names=names, wanted=wanted)
    return pricer.price(Change(RESTART_AT_BRANCHES.key, RESTART_TITLE, toggle))


def price_replication(names: BranchNames, pricer: ChangePricer) -> PricedChange | None:
    """Return the change by which branches without data loss accept that of replication, if it saves money."""
    design = pricer.assessment.chosen
    if design is None:
        return None
    redundant = [cluster for cluster in clusters_at(design, names) if cluster.design.compute.plans_failure]
    lossless = tuple(cluster.site or "" for cluster in redundant if cluster.design.recovery.rpo_minutes == 0)
    minutes = branch_rpo_minutes(pricer.project)
    answers = {}
    for row in site_rows(pricer.project, lossless):
        if (pricer.project.sites[row].rpo_minutes or 0) < minutes:
            answers[f"sites.{row}.rpo_minutes"] = minutes
    if not answers:
        return None
    title = Text("Accept up to {n:minute|minutes} of data loss", n=minutes)
    priced = pricer.price(Change.of_answers("branch-replication", title, answers))
    return priced if priced.saves(Fraction(0)) else None


def describe_changes_elsewhere(names: BranchNames, change: PricedChange) -> Text | None:
    """Return the side changes of a click on a line. Another topology at its own branches is what the click is for."""
    before = None if change.basis is None else change.basis.assessment.chosen
    if before is None or change.design is None:
        return None
    is_local = _topologies_elsewhere(before, names) == _topologies_elsewhere(change.design, names)
    sentences = [change.describe_side_changes(shows_topology=is_local), *describe_lost_price(change, before)]
    return join_texts(filter(None, sentences), " ") if any(sentences) else None


def _topologies_elsewhere(design: Design, names: BranchNames) -> list[Topology]:
    return [cluster.topology for cluster in design.clusters if cluster.site not in names]


class BranchPrice(NamedTuple):
    """What the clicks on a line of branches give."""

    restart: PricedChange
    replication: PricedChange | None


BranchPrices = Mapping[BranchNames, BranchPrice]


def price_branch_lines(pricer: ChangePricer) -> Iterator[BranchPrices]:
    """Yield the prices of ever more lines. A line without VMs has none."""
    project = pricer.project
    prices = {}
    for names in branch_lines(project):
        if any(site_guest_count(project, name) for name in names):
            restart = price_restart(names, pricer, wanted=restart_answer(project, names) is not True)
            prices[names] = BranchPrice(restart, price_replication(names, pricer))
            yield dict(prices)
