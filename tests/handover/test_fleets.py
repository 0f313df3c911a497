"""The drill and the handover of fleets with rooms, identical branches and running clusters."""

import pytest

from tests.support.days import DAY
from tests.support.features import HOST, SIZER, project_data
from wizard.flow.drill import build_drill
from wizard.flow.offers import make_offer
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.installation.plan import MAX_BRANCHES, build_handover_plan
from wizard.model.inputs.project import Project
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH

pytestmark = pytest.mark.slow


def offer_with(*names, change=lambda data: None):
    data = project_data(names)
    change(data)
    project = Project.model_validate(data)
    return make_offer(project, SIZER.size(project, DAY, depth="offered"), on=DAY)


def plan_with(*names, change=lambda data: None, overrides=None):
    return build_handover_plan(offer_with(*names, change=change), overrides or {}, SIZER)


def kiosks(count):
    return lambda data: data["sites"][-1].update(count=count)


def scenarios(*names):
    offer = offer_with(*names)
    return {str(failure.title): failure for failure in build_drill(offer.project, offer.design).scenarios}


def test_each_identical_branch_has_its_own_names_addresses_and_vm_ids():
    branches = [one for one in plan_with("branches").installations if one.site == "Kiosk"]
    assert [one.label for one in branches] == ["Kiosk #1", "Kiosk #2", "Kiosk #3"]
    assert len({leg.subnet.prefix for one in branches for leg in one.nodes[0].legs}) == 3
    assert len({guest.id for one in branches for guest in one.guests}) == 6


def test_a_further_branch_moves_no_address():
    before, after = (plan_with("branches", change=kiosks(count)).values for count in (3, 4))
    assert {key: after[key] for key in before} == before


def test_too_many_branches_are_refused():
    with pytest.raises(InputFault, match=f"up to {MAX_BRANCHES} identical branches"):
        plan_with("branches", change=kiosks(MAX_BRANCHES + 1))


def test_the_failure_of_one_branch_leaves_the_others_running():
    guests = scenarios("branches")["Kiosk (one of 3): One node"].guests
    assert (guests.run, guests.down) == (30 + 2 * 2, 2)


def test_the_standby_site_takes_over_only_if_all_rooms_are_lost():
    found = scenarios("rooms", "standby")
    assert (found["Works + Annex: One room"].state, found["Works + Annex: All rooms"].state) == ("returns", "manual")
    assert found["Works + Annex: All rooms"].guests.restart == 30
    assert "only if all rooms" in handover_text_files(plan_with("rooms", "standby"), ENGLISH)["runbook.md"]


def test_replication_between_running_clusters_is_handed_over_although_nothing_is_bought():
    plan = plan_with("running", "old standby")
    assert plan.offer.total_net == 0
    assert "clusters/pve-s1/standby.sh" in handover_text_files(plan, ENGLISH)


def test_hosts_of_another_hypervisor_become_the_standby_site_after_the_migration():
    plan = plan_with("old standby", change=lambda data: data["existing"].update(hypervisor="vmware"))
    runbook = handover_text_files(plan, ENGLISH)["runbook.md"]
    assert runbook.index("Complete the migration first") < runbook.index("replicate and monitor")


def _pairs_at_branches(data):
    data["availability"]["rpo_minutes"] = 15
    for site in (site for site in data["sites"] if site["role"] == "branch"):
        site |= {"ha": True, "preferences": {"topology": "two-node-replicated"}}


def _far_witness(data):
    _pairs_at_branches(data)
    for link in (link for link in data["site_links"] if "Gate" in link["between"]):
        link["rtt_ms"] = 30


def _short_site_rpo(data):
    data["availability"]["site_rpo_minutes"] = 30


def _old_host_at_branch(data):
    data["existing"]["servers"].append({**HOST, "count": 1, "site": "Shop"})


@pytest.mark.parametrize(
    ("names", "change"),
    [
        (("rooms", "branches"), _pairs_at_branches),
        (("rooms", "branches"), _far_witness),
        (("running", "branches"), _pairs_at_branches),
        (("rooms", "standby"), _short_site_rpo),
        (("running", "branches", "standby"), _short_site_rpo),
        (("running short", "branch"), _old_host_at_branch),
    ],
)
def test_every_machine_of_a_mixed_fleet_is_in_the_runbook(names, change):
    plan = plan_with(*names, change=change)
    runbook = handover_text_files(plan, ENGLISH)["runbook.md"]
    assert not plan.faults
    assert [machine.name for machine in plan.machines if machine.name not in runbook] == []
    assert all((one.qdevice is not None) == one.design.quorum.qdevice for one in plan.installations)
