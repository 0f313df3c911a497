"""The amounts of the manual's worked examples, with one function for each page. Each follows the page's steps."""

from decimal import Decimal
from functools import cache

from tests.support import tutorial
from tests.support.days import DAY
from tests.support.deals import SIZER, Deal
from tests.support.renewals import renewal_project
from tests.support.requirement_lists import read_requirements
from wizard.choices.availability.backup_choices import DISKS, NO_OFFSITE, TAPE, price_choice
from wizard.choices.current_setup.hardware_ways import with_way
from wizard.choices.design.price_gaps import find_price_gap
from wizard.choices.sites.site_choices import row_change
from wizard.flow.steps import new_project
from wizard.inventory.places import MAIN_PLACE
from wizard.model.inputs.answers import with_answers
from wizard.model.values.text import ENGLISH
from wizard.offer.editing.confirmation import confirm_prices
from wizard.offer.editing.grid import enter_in_row, grid_rows
from wizard.offer.editing.target_price import with_discount
from wizard.offer.items.position_edits import add_position
from wizard.project.examples import sample_files
from wizard.project.given_hardware import FIRST_HARDWARE
from wizard.self_assessment.result import assess_choices
from wizard.tender.fitting.fit_design import DesignFitter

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
    priced = tutorial.with_node_cost(_project())
    deal = Deal(priced)
    node = grid_rows(deal.offer)[0]
    costing = deal.offer.costing
    without_services = deal.total
    amounts = [_deal().total, node.cost, node.price, deal.total, costing.margin_net, deal.total - costing.net]
    deal.propose_services()
    amounts += [1_200, deal.total - without_services, deal.total]
    deal.apply(with_discount(deal.project, Decimal(5)))
    with_fifth_drive = Deal(priced).plus("drives_per_node")
    return [*amounts, deal.total, deal.offer.costing.margin_net, 310_000, grid_rows(with_fifth_drive.offer)[0].price]


def prices_and_parts(sizer):
    deal = Deal(_project(), sizer)
    gap = find_price_gap(deal.project, deal.offer, sizer.size)
    estimates = [line for line in deal.offer.lines if line.is_estimate]
    amounts = [_deal().total, round(deal.total), round(gap.saving_net)]
    return [*amounts, max(line.unit_net for line in estimates), sum(line.net for line in estimates)]


def documents():
    deal = Deal(tutorial.with_node_cost(_project())).send()
    first_total = deal.total
    deal.terms(mode="binding", warranty="3 years, next business day on site")
    costs = {"network/sw-": Decimal(4_800), "server:backup/": Decimal(8_000)}
    for prefix, cost in costs.items():
        for key in [row.key for row in grid_rows(deal.offer) if row.key.startswith(prefix)]:
            rows = grid_rows(deal.offer)
            row = next(row for row in rows if row.key == key)
            deal.apply(enter_in_row(deal.project, row, rows, "purchase_net", cost, DAY))
    deal.apply(confirm_prices(deal.project, deal.offer, DAY))
    assert (deal.offer.revision, deal.offer.sendable) == ("B", True)
    return [first_total, *costs.values(), deal.total, deal.total - first_total]


def bill_of_materials():
    deal = _deal()
    offer = deal.offer
    items = {line.position: line for line in offer.lines}
    memory = items["01.0030"]
    node = sum(line.net for line in offer.lines if line.group == "nodes") / deal.design.node_count
    with_sixth_node = offer.total_net + node
    with_subscription = with_sixth_node + offer.years * items["01.0220"].unit_net
    with_cheaper_memory = with_subscription - 60 * (memory.unit_net - 1_800)
    amounts = [offer.total_net, offer.once_net, offer.per_year_net, node, memory.unit_net, memory.net]
    return [*amounts, with_sixth_node, with_subscription, with_cheaper_memory, deal.plus("nodes_per_site").total]


def tender(sizer):
    deal = Deal(_project(), sizer)
    totals = [deal.total]
    training = {"quantity": Decimal(2), "unit_net": Decimal(1_200), "unit": "day"}
    totals.append(deal.apply(add_position(deal.project, "Training", group="training", **training)).total)
    requirements = read_requirements(sample_files()["sample-requirements.csv"])
    empty = new_project("en")
    economy = with_answers(empty, {**FIRST_HARDWARE, "preferences.standard": "economy"})
    for project in (empty, economy):
        totals.append(DesignFitter(project, sizer, DAY).advise(requirements, states_standard=True).proposal.total_net)
    return [training["unit_net"], *map(round, totals)]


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
