"""The amounts of the manual's worked examples, with one function for each page. Each follows the page's steps."""

from functools import cache

from tests.support import tutorial
from tests.support.deals import SIZER, Deal
from tests.support.renewals import renewal_project
from wizard.choices.availability.backup_choices import DISKS, NO_OFFSITE, TAPE, price_choice
from wizard.choices.current_setup.hardware_ways import with_way
from wizard.choices.sites.site_choices import row_change
from wizard.inventory.places import MAIN_PLACE
from wizard.model.inputs.answers import with_answers
from wizard.model.values.text import ENGLISH
from wizard.offer.editing.grid import grid_rows
from wizard.self_assessment.result import assess_choices

GROWTH = "workload.growth_percent_per_year"


@cache
def _project():
    return tutorial.typed_deal(ENGLISH)


def _deal():
    return Deal(_project())


def _total(project, answers=None):
    return Deal(with_answers(project, answers or {})).total


def _surcharge(answers):
    return _total(_project(), answers) - _total(_project())


def workload():
    return [_total(_project(), {GROWTH: percent}) for percent in (0, 5)]


def current_setup():
    project = tutorial.with_equipment(_project())
    return [_total(project), *(_total(with_way(project, MAIN_PLACE, way)) for way in ("keep", "new-servers"))]


def sites():
    deal = _deal()
    rows = (deal.pricer.price(row_change(key, ENGLISH)) for key in ("hourly", "mirror", "rooms"))
    return [deal.total, *(row.total_net for row in rows)]


def availability_and_backup():
    pricer = _deal().pricer
    return [abs(price_choice(choice, pricer).difference_net) for choice in (NO_OFFSITE, DISKS, TAPE)]


def budget():
    return [260_000, _deal().total, _deal().answer({"budget.net": 260_000}).total]


def design():
    total = _deal().total
    return [total, _deal().plus("memory_per_node").total - total]


def offer():
    node = grid_rows(Deal(tutorial.with_node_cost(_project())).offer)[0]
    return [node.cost, node.price]


def prices_and_parts():
    return [max(line.unit_net for line in _deal().offer.lines if line.is_estimate)]


def bill_of_materials():
    offer = _deal().offer
    return [offer.total_net, offer.once_net, offer.per_year_net]


def self_assessment():
    deal = Deal(tutorial.self_assessment(ENGLISH), stores_trade_offs=False)
    result = assess_choices(deal.project, deal.assessment, deal.offer, SIZER.size).result
    return [deal.project.budget.net, *(choice.estimate.rounded for choice in result.choices)]


def backup():
    return [_surcharge({"rules": {"standard.restore_hours.standard": 8}})]


def microsoft_licences():
    design = Deal(with_answers(_project(), {"workload.groups.1.software": ["windows-server"]})).design
    packs, assurance = design.licences_to_buy
    methods = design.windows_licensing
    standard_per_host = 3600 * packs.net / packs.quantity
    return [*map(round, (methods.per_vm_net, methods.per_host_net, standard_per_host)), packs.net, assurance.net]


def renewals():
    return [Deal(renewal_project(renewal_only=True)).total]
