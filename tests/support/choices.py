"""Every priced choice that a view, a command or a document offers for a deal."""

from decimal import Decimal
from itertools import takewhile
from typing import NamedTuple

from tests.support.days import DAY
from wizard.choices.alternatives.topology_prices import topology_prices
from wizard.choices.availability.failure_levels import price_failure_levels
from wizard.choices.availability.fields import with_product
from wizard.choices.availability.options import price_segments, price_targets
from wizard.choices.budget.budget_answer import answer_budget
from wizard.choices.budget.budget_ways import find_ways_out
from wizard.choices.current_setup.choices import with_basis
from wizard.choices.current_setup.hardware_ways import reusable_clusters
from wizard.choices.current_setup.prices import today_prices
from wizard.choices.current_setup.reuse_questions import price_answers as price_reuse
from wizard.choices.current_setup.switches import SwitchPorts, price_speeds
from wizard.choices.current_setup.upgrade_prices import price_upgrade_options
from wizard.choices.current_setup.way_prices import way_change
from wizard.choices.design.assumption_choices import extra_cost_net, price_answers
from wizard.choices.design.design_prices import further_prices
from wizard.choices.fixes.remedies import find_remedies
from wizard.choices.redesign import find_redesign
from wizard.choices.sites.branch_restart import price_branch_lines
from wizard.choices.sites.site_choices import price_site_rows
from wizard.model.inputs.design_parts import BACKUP_PART
from wizard.model.inputs.project import Project
from wizard.model.results.change_pricing import PricedChange
from wizard.model.values.text import ENGLISH
from wizard.self_assessment.result import assess_choices


class Choice(NamedTuple):
    view: str
    name: str
    project: Project
    """The project after the click."""
    total: Decimal | None
    change: PricedChange | None = None
    with_licences: Decimal | None = None
    """The stated difference, if it includes the licences beside the total."""


def _listed(view, changes):
    return [Choice(view, str(change.title), change.project, change.total_net, change) for change in changes if change]


def availability_choices(deal):
    choices = _listed("failure", price_failure_levels(deal.pricer).cards.values())
    return choices + _listed("backup", price_segments(deal.pricer))


def backup_list_choices(deal):
    """Return the prices that wait until the Backup list opens. The product is applied by entering its name."""
    choices = []
    for choice in _listed("backup", price_targets(deal.pricer)):
        if choice.project.backup_product and BACKUP_PART not in deal.project.fixed_parts:
            choices.append(choice._replace(project=with_product(deal.project, "Veeam")))
        else:
            choices.append(choice)
    return choices


def design_choices(deal):
    *_, prices = further_prices(deal.pricer, lambda: deal.sizer)
    changes = (*prices.tabs.values(), *prices.fixes, prices.suggestion, *prices.conflicts, *prices.hints)
    return [*_listed("design", changes), *_listed("topology", topology_prices(deal.pricer.completed(), deal.sizer))]


def budget_choices(deal):
    changes = [*find_ways_out(deal.pricer), find_redesign(deal.pricer)]
    if deal.project.budget.net is not None:
        *_, answer = answer_budget(deal.pricer)
        changes += [card.change for card in answer.cards]
    return _listed("budget", changes)


def site_choices(deal):
    *_, rows = price_site_rows(deal.pricer, ENGLISH)
    # Where the line is too slow, a row shows another project than its click gives.
    possible = [row for row in rows.values() if row and row.obstacle is None and row.change.project is row.project]
    others = {key: row for key, row in rows.items() if row in possible and row.project is not deal.project}
    return [Choice("sites", key, row.project, row.change.total_net, row.change) for key, row in others.items()]


def branch_choices(deal):
    choices = []
    *_, lines = ({}, *price_branch_lines(deal.pricer))
    for names, price in lines.items():
        choices += [choice._replace(name=f"{names}: {choice.name}") for choice in _listed("sites", price)]
    return choices


def today_choices(deal):
    choices = _listed("today", (change for _, change in price_upgrade_options(deal.pricer)))
    for cluster in reusable_clusters(deal.project)[:1]:
        steps = today_prices(deal.pricer.project, deal.sizer.size, DAY, ENGLISH, cluster)
        *_, prices = takewhile(lambda prices: not prices.switches, steps)
        nodes = [] if deal.project.existing.keep_nodes else ["nodes"]
        for answer, price in price_reuse(deal.pricer, reusable_clusters(deal.project), nodes):
            choices.append(Choice("today", answer.key, price.change.project, price.way.total_net, price.change))
        for way, price in prices.ways.items():
            change = way_change(cluster, way)
            choices.append(Choice("today", str(change.title), change.apply(deal.project), price.total_net))
        for key, price in prices.answers.items():
            choices.append(Choice("today", key, price.change.project, price.way.total_net, price.change))
        for basis, option in prices.bases.items():
            total = option.figures and option.figures.total_net
            choices.append(Choice("today", basis, with_basis(deal.project, ENGLISH, basis), total))
    return choices


def switch_choices(deal):
    *_, prices = price_speeds(deal.pricer)
    return [
        Choice("today", f"Switches: {ports.label}", change.project, change.total_net, change)
        for ports, change in prices.items()
        if ports != SwitchPorts.of(deal.project)
    ]


def offer_choices(deal):
    """Return the extras as the documents state them: by what they add."""
    choices = []
    for trial in find_remedies(deal.project_to_edit, deal.offer.topology, deal.sizer.size, DAY):
        remedy = trial.remedy
        total = deal.total + remedy.once_net + deal.offer.years * remedy.per_year_net
        choices.append(Choice("offer", str(remedy.title), trial.applied_project, total))
    return choices


def assumption_choices(deal):
    """Return the answers in Advice. Each states what it adds, including the licences beside the total."""
    *_, prices = ({}, *price_answers(deal.pricer))
    return [
        Choice("assumptions", f"Answer: {key}", change.project, change.total_net, change, extra_cost_net(change))
        for key, change in prices.items()
    ]


def self_assessment_choices(deal):
    selectable = assess_choices(deal.pricer.project, deal.assessment, deal.offer, deal.sizer.size)
    result = selectable.result
    entries = [(choice, choice.title) for choice in result.choices]
    changes = (*result.cheaper_options, *result.backups, result.branch_restart)
    entries += [(change, change.text) for change in changes if change is not None]
    return [
        Choice("self-assessment", str(title), selectable.projects[entry.key], entry.estimate.total_net)
        for entry, title in entries
    ]


VIEWS = (
    today_choices,
    site_choices,
    branch_choices,
    availability_choices,
    backup_list_choices,
    budget_choices,
    design_choices,
    offer_choices,
    assumption_choices,
    self_assessment_choices,
)


def priced_choices(deal):
    return [choice for view in VIEWS for choice in view(deal) if choice.total is not None]
