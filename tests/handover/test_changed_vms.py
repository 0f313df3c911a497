"""After an offer is sent, the handover keeps its hardware and lists the project's current VMs."""

import io

import pytest
from openpyxl import load_workbook

from tests.support.days import DAY
from tests.support.features import project_with
from tests.support.handover.designs import HOSTILE_NAME
from tests.support.handover.migration import (
    TYPED,
    csv_rows,
    imported_project,
    named,
    plan_for,
    send,
    sent_project,
    with_groups,
)
from wizard.cli import main
from wizard.documents.wording.formatting import Formatter
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.documents.guest_list import guest_workbook
from wizard.model.inputs.project import Project
from wizard.model.values.text import ENGLISH


def plan_with(*groups):
    return plan_for(with_groups(sent_project(), *groups))


def changes_of(plan):
    return {change.name: str(change.text) for change in plan.changes.vms}


@pytest.mark.slow
def test_sold_vms_keep_their_ids_and_a_removed_id_is_not_used_again():
    sold = plan_for(sent_project())
    plan = plan_with(TYPED, named("new", "c", "b"))
    assert changes_of(plan) == {"new": "added", "a": "removed"}
    before, after = ({guest.name: guest.id for guest in one.guests} for one in (sold, plan))
    assert after.pop("new") > max(before.values())
    assert after == {name: guest_id for name, guest_id in before.items() if name != "a"}
    assert (plan.changes.fit, plan.machines) == ("fits", sold.machines)
    assert plan.offer.design.configuration == sold.offer.design.configuration


@pytest.mark.slow
def test_another_order_is_no_change():
    assert plan_with(TYPED, named("c", "b", "a")).changes is None


@pytest.mark.parametrize(("count", "expected"), [(2, {"web 3": "removed"}), (4, {"web 4": "added"})])
def test_vms_without_names_are_counted(count, expected):
    assert changes_of(plan_with(named("a", "b", "c"), {**TYPED, "count": count})) == expected


def test_a_resized_vm_is_listed_with_its_new_size():
    plan = plan_with(named("a", "b"), named("c", memory="12 GiB"), TYPED)
    assert changes_of(plan) == {"c": "12 GiB of memory instead of 8 GiB"}
    assert [row["Memory"] for row in csv_rows(plan).values() if row["Name"] == "c"] == ["12 GiB"]


def test_a_vm_without_room_stays_in_the_list_but_not_in_the_script():
    plan = plan_with(named("a", "b", "c"), TYPED, named("huge", memory="4 TiB"))
    assert plan.changes.fit == "does-not-fit"
    assert "No node has capacity for 1 VM: huge." in map(str, plan.changes.problems)
    ((guest_id, row),) = ((guest_id, row) for guest_id, row in csv_rows(plan).items() if row["Name"] == "huge")
    files = handover_text_files(plan, ENGLISH)
    assert (row["Node"], row["Wave"]) == ("no room", "")
    assert f"\n{guest_id} " not in files["clusters/pve/guests.sh"]
    assert "> **Warning:** The current VMs do not fit" in files["runbook.md"]


def test_too_much_data_does_not_fit():
    assert plan_with(named("a", "b", "c", disk="90 TiB"), TYPED).changes.fit == "does-not-fit"


@pytest.mark.slow
def test_vms_can_use_up_the_room_for_growth():
    workload = {"groups": [{**TYPED, "count": 40}], "growth_percent_per_year": 40}
    sent = send(imported_project(workload=workload, inventory=None))
    fits = [plan_for(with_groups(sent, {**TYPED, "count": count})).changes.fit for count in (39, 80, 150)]
    assert fits == ["fits", "fits-today", "does-not-fit"]


def test_all_vms_can_be_gone():
    plan = plan_with()
    assert (plan.guests, set(changes_of(plan).values())) == ((), {"removed"})
    assert "6 removed" in handover_text_files(plan, ENGLISH)["runbook.md"]


def with_sites(project, *names):
    return Project.model_validate(project.model_dump(mode="json") | {"sites": [{"name": name} for name in names]})


@pytest.mark.slow
def test_vms_follow_their_site_and_one_without_hardware_is_reported():
    groups = [named("a", "b", site="A"), named("c", "d", site="B")]
    fleet = {"topology": "fleet"}
    sites = [{"name": "A"}, {"name": "B"}]
    sent = send(imported_project(workload={"groups": groups}, inventory=None, sites=sites, preferences=fleet))
    moved = plan_for(with_groups(sent, named("a", site="A"), named("b", "c", "d", site="B")))
    assert changes_of(moved) == {"b": "moved from A to B"}
    assert [[guest.name for guest in one.guests] for one in moved.installations] == [["a"], ["b", "c", "d"]]
    more_sites = with_sites(sent, "A", "B", "C")
    assert plan_for(with_groups(more_sites, groups[0], named("c", "d", site="C"))).changes.fit == "does-not-fit"
    renamed = with_sites(with_groups(more_sites, groups[0], named("c", "d", site="C")), "A", "C")
    assert plan_for(renamed).changes is None
    opened = plan_for(with_groups(more_sites, *groups, named("e", site="C")))
    assert (changes_of(opened), opened.changes.fit) == ({"e": "added"}, "does-not-fit")
    assert str(opened.changes.problems[0]).startswith("C: no node was sold")


def test_command_runbook_and_workbook_show_the_same_changes(tmp_path, capsys):
    project = with_groups(sent_project(), named("b", "c", "erp-new"), TYPED)
    path = tmp_path / "project.json"
    path.write_text(project.model_dump_json(), encoding="utf-8")
    assert main(["handover", str(path), "--on", str(DAY)]) == 0
    _, *printed = capsys.readouterr().err.splitlines()
    assert printed[:2] + printed[-2:] == [
        "VMs since the offer was sent: 1 added, 1 removed, 0 changed.",
        "The current VMs fit the sold hardware.",
        "erp-new: added",
        "a: removed",
    ]
    plan = plan_for(project)
    sheet = load_workbook(io.BytesIO(guest_workbook(plan, Formatter(ENGLISH, "EUR"))))["Changed VMs"]
    assert [cell.value for cell in sheet["A"] if cell.value][-len(printed) :] == printed
    runbook = handover_text_files(plan, ENGLISH)["runbook.md"]
    assert all(text in runbook for text in (*printed[:2], "| added | erp-new |", "| removed | a |"))
    assert [row["Name"] for row in csv_rows(plan).values() if row["Change since the offer"]] == ["erp-new"]


def test_the_name_of_an_added_vm_reaches_no_script():
    files = handover_text_files(plan_with(named("a", "b", "c", HOSTILE_NAME), TYPED), ENGLISH)
    assert {name for name, text in files.items() if "EVIL" in text} == {"runbook.md", "clusters/pve/guests.csv"}
    assert "\n# é" not in files["runbook.md"]


@pytest.mark.slow
def test_more_branches_than_were_sold_do_not_fit():
    sent = send(project_with("branches"))
    more = sent.model_copy(update={"sites": (sent.sites[0], sent.sites[1].model_copy(update={"count": 4}))})
    changes = plan_for(more).changes
    assert changes.fit == "does-not-fit"
    assert str(changes.problems[0]) == "Kiosk: the project now has 4 branches. The hardware and the lists cover 3."
