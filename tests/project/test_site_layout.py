"""Site layouts are derived from a project, and choosing one keeps or names what the user entered."""

from datetime import date
from fractions import Fraction
from itertools import permutations, product

import pytest

from tests.support.engine import sites
from wizard.choices.configurator.editor import HardwareEditor
from wizard.choices.configurator.pin_scope import PinScope
from wizard.choices.configurator.rows import design_values, site_choices
from wizard.choices.sites.site_loss import describe_layout_problems
from wizard.choices.sites.site_rows import needed_mbps
from wizard.flow.outcome import offered_solution_name
from wizard.flow.sizing import bundled_sizer
from wizard.flow.steps import WIZARD_STEPS, StepId, new_project
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.pins import Pins
from wizard.model.inputs.project import Project, Site
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.project.branch_standby import with_branches_covered
from wizard.project.site_layout import (
    describe_removed_input,
    link_value,
    needs_link_table,
    new_site,
    site_guest_count,
    site_ha,
    site_layouts,
    site_names,
    with_link_value,
    with_main_layout,
    with_site_guest_count,
    with_site_ha,
    with_site_layout,
    with_site_role,
)
from wizard.sending.pseudonyms import pseudonymise_project

DAY = date(2026, 10, 1)
STARTS = {
    "single": new_project(),
    "rooms": sites.two_rooms(),
    "standby": sites.standby(availability={"site_rpo_minutes": 30}),
    "branches": sites.shops({}),
}


ADDITIONS = ("rooms", "standby", "branches")


@pytest.mark.parametrize("start", STARTS)
@pytest.mark.parametrize("order", list(permutations(ADDITIONS)), ids="-".join)
def test_layouts_are_added_and_removed_without_touching_the_other_sites(start, order):
    project = STARTS[start]
    availability = next(step for step in WIZARD_STEPS if step.id is StepId.AVAILABILITY)
    for wanted, layout in product((True, False), order):
        before = project
        project = with_site_layout(project, layout, ENGLISH, wanted=wanted)
        others = site_layouts(before) - {"single", layout}
        assert site_layouts(project) == ((others | {layout}) if wanted else others or {"single"})
        assert availability.problems(project, None) == []
        if wanted:
            assert project.sites[: len(before.sites)] == before.sites
            assert with_branches_covered(project, is_covered=True).workload == STARTS[start].workload
            assert describe_removed_input(before, project) is None
            assert with_site_layout(project, layout, ENGLISH) == project
        else:
            assert set(project.sites) <= set(before.sites)
            removed = {site.name for site in before.sites[1:]} - {site.name for site in project.sites}
            assert all(name in str(describe_removed_input(before, project)) for name in removed)


def test_cleared_targets_and_moved_vms_are_named():
    standby = with_answer(STARTS["standby"], "availability.site_rto_minutes", 60)
    shops = STARTS["branches"]
    assert with_main_layout(standby, "rooms", ENGLISH).availability.site_rto_minutes == 60
    assert "were cleared" in str(describe_removed_input(standby, with_site_layout(standby, "single", ENGLISH)))
    assert "6 VMs now run" in str(describe_removed_input(shops, with_site_layout(shops, "single", ENGLISH)))


def test_an_empty_branch_stays_a_branch_and_asks_for_its_vms():
    project = with_site_layout(with_site_layout(new_project(), "branches", ENGLISH), "standby", ENGLISH)
    assert [site.role for site in project.sites] == ["data", "branch", "standby"]
    step = next(step for step in WIZARD_STEPS if step.id is StepId.SITES)
    assert "Branch: no VMs yet" in [str(problem.text) for problem in step.problems(project, None)]


def test_independent_data_sites_do_not_become_rooms_when_a_standby_site_is_added():
    project = with_answer(new_project(), "sites", (Site(name="North"), Site(name="South")))
    assert site_layouts(with_site_layout(project, "standby", ENGLISH)) == {"branches", "standby"}
    assert site_names(with_site_layout(project, "rooms", ENGLISH), "data") == ["North", "South"]


def test_link_values_start_unknown_and_apply_to_every_room():
    project = with_site_layout(new_project(), "rooms", ENGLISH, rooms=3)
    assert link_value(project, "rooms", "rtt_ms") is None
    project = with_link_value(project, Fraction(2), "rooms", "rtt_ms")
    assert [(link.rtt_ms, link.gbps) for link in project.site_links] == [(2, None)] * 3
    assert {link.rtt_ms for link in with_link_value(project, None, "rooms", "rtt_ms").site_links} == {None}


def test_ha_of_a_site_sets_only_its_groups():
    project = with_site_ha(STARTS["branches"], 1, ha=True)
    assert [group.ha for group in project.workload.groups] == [None, None, False]
    assert [site_ha(project, site) for site in project.sites] == [True, True, False]


def test_a_new_branch_starts_without_ha_and_gets_its_own_vms():
    project = with_site_layout(
        Project(format="rackwright-project/1", workload=STARTS["standby"].workload), "branches", ENGLISH
    )
    project = with_answer(with_site_guest_count(project, 1, 2, ENGLISH), "sites.1.count", 6)
    assert [site_ha(project, site) for site in project.sites] == [True, False]
    assert [site_guest_count(project, site.name) for site in project.sites] == [60, 2]
    assert site_guest_count(with_site_guest_count(project, 1, 3, ENGLISH), "Branch") == 3
    shop = bundled_sizer().size(project, DAY, depth="offered").chosen.clusters[1]
    assert (shop.count, [nodes.count for nodes in shop.nodes]) == (6, [1])
    assert new_site(project, ENGLISH) == Site(name="Branch 2", role="branch", ha=False)
    with pytest.raises(InputFault, match="number to 1"):
        with_site_role(project, 1, "standby")


@pytest.mark.parametrize("layout", ["rooms", "standby", "branches"])
def test_described_branches_stay_as_they_are_in_every_layout(layout):
    empty = Site(name="Harbour", role="branch", count=4, preferences=Pins(sockets=2))
    before = with_answer(STARTS["branches"], "sites", (*STARTS["branches"].sites, empty))
    after = with_site_layout(before, layout, ENGLISH)
    assert [site for site in after.sites if site.role == "branch"] == list(before.sites[1:])


def test_rooms_keep_their_standby_site_when_their_number_changes():
    both = with_site_layout(STARTS["rooms"], "standby", ENGLISH)
    assert site_names(with_site_layout(both, "rooms", ENGLISH, rooms=3), "standby") == ["Standby site"]
    assert with_site_layout(both, "standby", ENGLISH, wanted=False) == STARTS["rooms"]


def test_pseudonyms_keep_the_standby_fields():
    project = sites.standby(availability={"site_rto_minutes": 240}, groups=[sites.servers(2, standby=False)])
    shared, _ = pseudonymise_project(project)
    assert (shared.sites[1].role, shared.availability.site_rto_minutes) == ("standby", 240)
    assert not shared.workload.groups[0].standby


@pytest.mark.slow
def test_the_configurator_shows_the_main_site_of_a_standby_design():
    project = sites.standby(availability={"site_rpo_minutes": 30})
    assessment = bundled_sizer().size(project, DAY, depth="offered")
    design = assessment.chosen
    assert PinScope.of(design).cluster == "Main"
    assert design_values(design)["topology"] is design.active_sites[0].topology
    assert site_choices(design) == [("Main", "Main"), ("Reserve", "Reserve")]
    assert str(offered_solution_name(assessment)).endswith("with a standby site")
    text = describe_layout_problems(project, assessment)
    assert text is None
    total = design.standby.links[0].mbps_needed + design.backup.offsite_copy.mbps_needed
    assert needed_mbps("mirror", design) == total


@pytest.mark.slow
@pytest.mark.parametrize(
    ("project", "figure"), [(sites.standby(gbps=0.002), "Mbit/s"), (sites.three_rooms(rtt_ms=40), "40 ms")]
)
def test_a_layout_that_does_not_fit_is_explained_in_figures(project, figure):
    text = describe_layout_problems(project, bundled_sizer().size(project, DAY, depth="offered"))
    assert figure in str(text)


@pytest.mark.slow
def test_nodes_are_stepped_per_room():
    project = sites.three_rooms()
    sizer = bundled_sizer()
    design = sizer.size(project, DAY, depth="offered").chosen
    assert design_values(design)["nodes_per_site"] == 1
    (cluster,) = HardwareEditor(project, design, PinScope(), sizer, DAY).step("nodes_per_site", 1).hardware.clusters
    assert [group.count for group in cluster.groups] == [2, 2, 2]


@pytest.mark.parametrize(("first", "second"), list(product(("single", "rooms", "standby"), repeat=2)))
def test_a_main_layout_replaces_the_other_and_keeps_branches(first, second):
    for project, kept in ((sites.two_rooms(), set()), (sites.shops({}), {"branches"})):
        changed = with_main_layout(with_main_layout(project, first, ENGLISH), second, ENGLISH)
        assert site_layouts(changed) - {"single"} == ({second} | kept) - {"single"}


def test_comparing_the_two_site_layouts_keeps_the_second_site_and_its_line():
    project = sites.two_rooms()
    back = with_main_layout(with_main_layout(project, "standby", ENGLISH), "rooms", ENGLISH)
    assert back.sites[:2] == project.sites[:2]
    assert link_value(back, "rooms", "gbps") == link_value(project, "rooms", "gbps") is not None


def test_choosing_the_layout_of_a_stored_combination_changes_nothing():
    project = with_site_layout(sites.three_rooms(), "standby", ENGLISH)
    assert with_main_layout(project, "rooms", ENGLISH) == project


def test_the_table_of_links_is_needed_only_for_what_the_fields_cannot_say():
    single = sites.project_with_sites({}, [sites.servers(8)], {})
    standby = with_link_value(with_site_layout(single, "standby", ENGLISH), 1, "standby", "gbps")
    rooms = with_link_value(with_site_layout(single, "rooms", ENGLISH), 8, "witness", "rtt_ms")
    assert not any(map(needs_link_table, (single, standby, rooms)))
    assert needs_link_table(with_answer(rooms, "site_links.2.rtt_ms", 3))
    assert needs_link_table(with_answer(rooms, "site_links.2.gbps", 1))
    assert needs_link_table(with_site_layout(single, "rooms", ENGLISH, 3))
    assert needs_link_table(with_site_layout(single, "branches", ENGLISH))
