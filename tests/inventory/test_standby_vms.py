"""The choice of the VMs that a standby site takes over."""

from fractions import Fraction
from itertools import chain, permutations
from pathlib import Path

import pytest

from tests.support.days import DAY
from tests.support.deals import Deal, deal_with_partial_standby, with_budget
from tests.support.documents.blocks import blocks_by_heading, fact_lines, with_plain_spaces
from tests.support.estates import estate_with_branch, vm
from tests.support.inventory.imported_projects import project_with_standby
from tests.support.inventory.inventories import build_inventory
from wizard.choices.sites.vm_choice_price import price_vm_choice
from wizard.flow.offers import make_offer
from wizard.inventory.regrouping import with_own_rows, with_vm_choices
from wizard.inventory.updating import update_from_import
from wizard.inventory.vm_choice import TickList, standby_coverage, with_vms_left_out
from wizard.model.inputs.answers import with_answer, with_answers
from wizard.model.inputs.workload import GuestGroup
from wizard.model.values.scales import GIB
from wizard.model.values.text import ENGLISH
from wizard.persistence.projects import project_text, read_project
from wizard.project.branch_standby import with_branch_defaults
from wizard.project.site_layout import with_link_value


@pytest.fixture
def project():
    return project_with_standby(estate_with_branch())


def choose(project, left_out):
    return with_branch_defaults(project, with_vms_left_out(project, left_out, ENGLISH))


def test_any_choice_can_follow_any_other_and_the_rows_merge_again(project):
    branch = {"line0", "line1", "line2"}
    assert TickList(project).left_out == branch
    choices = [set(), {"app0"}, {"line1"}, {"app5", "line0"}, {"app1", *branch}]
    for first, second in permutations(choices, 2):
        chosen = choose(choose(project, first), second)
        assert TickList(chosen).left_out == second
        assert standby_coverage(chosen) == (9 - len(second), len(second))
        assert choose(chosen, branch) == project


def test_the_choice_survives_saving_regrouping_and_an_update(project):
    chosen = choose(project, {"app1", "line0"})
    newer = estate_with_branch([vm("till", 1, site="Plant", cluster="Line")])
    edits = [
        (read_project(Path("deal.json"), project_text(chosen).encode()), set()),
        (with_own_rows(chosen, {"app2", "line1"}, ENGLISH), set()),
        (with_vm_choices(chosen, {"app0", "line2"}, ENGLISH, excluded=True), set()),
        (update_from_import(chosen, newer, chosen.inventory.choices, ENGLISH), {"till"}),
    ]
    for edited, new in edits:
        assert TickList(with_branch_defaults(chosen, edited)).left_out == {"app1", "line0", *new}


def test_vms_added_to_an_imported_row_share_one_tick(project):
    raised = with_answer(project, "workload.groups.1.count", 7)
    assert [entry.vms_each for entry in TickList(raised).find("PLANT")] == [4, 1, 1, 1]
    assert standby_coverage(choose(raised, {"line0"})) == (12, 1)
    assert standby_coverage(choose(raised, {1})) == (9, 4)


def test_the_filter_reads_hidden_details_only_if_no_name_matches():
    vms = TickList(project_with_standby(build_inventory(vm("ERP1"), vm("web", os="Red Hat Enterprise Linux"))))
    assert [entry.name for entry in vms.find("erp")] == ["ERP1"]
    assert [entry.name for entry in vms.find("linux")] == ["web"]


@pytest.mark.slow
def test_a_missing_copy_and_an_obstacle_are_stated():
    deal = deal_with_partial_standby().answer({"backup.offsite": "none"})
    (warning,) = price_vm_choice(deal.pricer, frozenset({0}), ENGLISH).warnings
    assert with_plain_spaces(warning).startswith("6 VMs have no off-site copy")
    deal.apply(with_link_value(deal.project, Fraction(1, 1000), "standby", "gbps"))
    price = price_vm_choice(deal.pricer, frozenset(), ENGLISH)
    assert price.total is None
    assert "Mbit/s" in str(price.obstacle)


def test_the_row_of_a_hand_kept_list_has_one_tick():
    guests = [vm("web1", list_row="web"), vm("web2", list_row="web"), vm("db", list_row="db")]
    project = project_with_standby(build_inventory(*guests))
    assert [entry.vms_each for entry in TickList(project).entries] == [2, 1]
    assert standby_coverage(choose(project, {0})) == (1, 2)


@pytest.mark.slow
def test_averaged_rows_list_each_disk_and_keep_their_totals():
    guests = [vm(f"vm{n}", disk=200 + n, iops=100 + n) for n in range(210)]
    project = project_with_standby(build_inventory(*guests))
    assert [entry.disk for entry in TickList(project).find("vm209")] == [409 * GIB]
    chosen = choose(project, {"vm209"})
    groups = chosen.workload.groups
    assert [(group.disk, group.iops) for group in groups if not group.standby] == [(409 * GIB, 309)]
    assert sum(group.count * group.disk for group in groups) == sum(guest.disk_bytes for guest in guests)
    assert choose(chosen, set()) == project


@pytest.mark.slow
@pytest.mark.parametrize(
    "prepare",
    [
        pytest.param(lambda deal: with_budget(deal, 90), id="budget"),
        pytest.param(lambda deal: deal.plus("memory_per_node"), id="by hand"),
        pytest.param(lambda deal: deal.type_server_price(9000), id="entered price"),
    ],
)
def test_the_price_is_the_total_after_the_edit(project, prepare):
    deal = prepare(Deal(project))
    left_out = frozenset({"app1", "app2", "app3", "app4", "line0", "line1"})
    price = price_vm_choice(deal.pricer, left_out, ENGLISH)
    before = deal.total
    deal.apply(with_vms_left_out(deal.project, left_out, ENGLISH))
    assert deal.project == price.change.project
    assert deal.total == price.change.total_net == before + price.change.difference_net
    assert f"{round(deal.total):,}" in str(price.total)


@pytest.mark.slow
def test_the_offer_states_the_same_counts(project):
    local = GuestGroup(vcpus=2, memory="4 GiB", disk="50 GiB", site="Standby site")
    answers = {"sites.1.count": 2, "mail_gateways": 1, "workload.groups": (*project.workload.groups, local)}
    deal = Deal(choose(with_answers(project, answers), {"app1", "line0"}))
    assert standby_coverage(deal.project) == (10, 3)
    assert (deal.design.standby.guests, deal.design.standby.unprotected_guests) == (10, 3)
    sections = blocks_by_heading(make_offer(deal.project, deal.assessment, on=DAY))
    facts = fact_lines(list(chain(*sections.values())))
    assert any("10 VMs covered, 3 not covered" in fact for fact in facts)
    assert "Not replicated to another site: 3 VMs" in facts
    table = sections["workload"][0]
    rows = [(row.cells[1], row.cells[-1]) for row in table.rows]
    assert rows == [(1, "no"), (5, "yes"), (1, "no"), (1, "no"), (2, "yes")]
