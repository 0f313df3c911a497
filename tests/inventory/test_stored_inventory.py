"""A project keeps each imported VM and the import choices, and derives its groups again when a choice changes."""

from __future__ import annotations

import random
from collections import Counter
from datetime import date

import pytest

from tests.support.inventory.imported_projects import draft_project
from tests.support.inventory.inventories import build_guest, build_inventory, notes
from tests.support.inventory.small_estate import DOUBT, estate, group_of
from wizard.flow.offers import make_offer
from wizard.flow.quoting import project_attachment
from wizard.flow.sizing import bundled_sizer
from wizard.inventory.grouping import MAX_GUEST_GROUPS
from wizard.inventory.importing import add_import, store_inventory, without_vms
from wizard.inventory.locations import as_excluded, locations_except
from wizard.inventory.marks import with_notes_settled
from wizard.inventory.regrouping import with_choices, with_own_rows, with_vm_choices
from wizard.inventory.vm_search import VmSearch
from wizard.model.imported.source_clusters import vm_count
from wizard.model.inputs.answers import with_answer, with_answers
from wizard.model.inputs.project import Project, Site
from wizard.model.inputs.revisions import without_revisions
from wizard.model.inputs.stored_inventory import Location
from wizard.model.inputs.workload import GuestGroup
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB
from wizard.persistence.languages import language
from wizard.persistence.projects import project_text, read_project, write_project
from wizard.project.answers import rename_site
from wizard.sending.copies import copy_for_new_customer
from wizard.sending.pseudonyms import pseudonymise_project, restore_names

DAY = date(2026, 12, 1)
PRIVATE = ("kiwi", "Hamburg", "Lisbon", "mango", "esx-plum", "vlan-fig", "Zebra", "estate", "Acme")


@pytest.fixture
def project():
    return draft_project(estate())


def choose(project, **choices):
    return with_choices(project, ENGLISH, **choices)


def rows(project):
    return [(group.name, group.count) for group in project.workload.groups]


def edit(project, name, /, **changes):
    row = project.workload.groups.index(group_of(project, name))
    return with_answers(project, {f"workload.groups.{row}.{field}": value for field, value in changes.items()})


def size(project):
    return bundled_sizer().size(with_answer(project, "existing.servers", None), DAY, depth="offered")


def test_each_vm_and_the_choices_survive_saving(project, tmp_path):
    project = choose(project, powered_off="exclude", storage="used")
    write_project(project, tmp_path / "p.rackwright")
    reopened = read_project(tmp_path / "p.rackwright")
    assert reopened == project
    vm = reopened.inventory.vms_by_name()["kiwi-erp-old"]
    details = (vm.power, vm.system, vm.site, vm.cluster, vm.networks, vm.firmware)
    assert details == ("off", "Windows Server 2022", "Hamburg", "mango", ("vlan-fig",), "uefi")
    assert choose(reopened, powered_off="size", storage="disk") == choose(draft_project(estate()), powered_off="size")


def test_tiny_and_impossible_figures_can_be_saved_and_reopened(tmp_path):
    tiny = build_guest("tiny", memory=4096, disk=3, used=500, memory_used_bytes=7)
    project = draft_project(build_inventory(tiny, build_guest("odd", vcpus=10**6, cpu_percent=150)))
    write_project(project, tmp_path / "p.rackwright")
    assert read_project(tmp_path / "p.rackwright") == project
    assert "VMs with unknown vCPUs: 1; estimated at 2 each, the median of the others" in notes(project)


@pytest.mark.parametrize(
    ("choice", "guests", "vcpus", "memory", "disk", "licensed"),
    [("size", 7, 18, 72, 450, 2), ("disks-only", 6, 14, 56, 450, 1), ("exclude", 6, 14, 56, 350, 1)],
)
def test_powered_off_vms_count_as_chosen(project, choice, guests, vcpus, memory, disk, licensed):
    project = with_answer(choose(project, powered_off=choice), "workload.growth_percent_per_year", 0)
    assessment = size(project)
    demand = assessment.demand
    assert (demand.guests, demand.vcpus, demand.memory_bytes / GIB, demand.disk_bytes / GIB) == (
        guests,
        vcpus,
        memory,
        disk,
    )
    assert sum(group.count for group in project.workload.groups if group.software and not group.disks_only) == licensed
    assert sum("not running" in str(assumption.text) for assumption in assessment.assumptions) == 1


def test_a_project_of_disks_only_is_sized():
    project = draft_project(build_inventory(build_guest(power="off", disk=500 * GIB)))
    assessment = size(choose(project, powered_off="disks-only"))
    assert (assessment.demand.vcpus, assessment.chosen.storage.needed_bytes) == (0, 500 * GIB)


def test_totals_by_location_and_the_open_question(project):
    assert [(one.site, vm_count(one)) for one in project.inventory.clusters] == [("Hamburg", 5), ("Lisbon", 2)]
    question = "the VMs of Hamburg, Lisbon are planned together in one cluster"
    assert f"Import, to be checked: {question}." in [str(item.text) for item in size(project).assumptions]
    assert f"Import: {question}." in [str(item.text) for item in size(choose(project, sites="together")).assumptions]


@pytest.mark.slow
def test_separate_sites_get_their_vms_and_hosts_and_can_be_joined_again(project):
    separate = choose(project, sites="separately")
    assert [(site.name, site.role) for site in separate.sites] == [("Hamburg", "data"), ("Lisbon", "branch")]
    assert (group_of(separate, "kiwi-a").site, group_of(separate, "kiwi-d").site) == ("Hamburg", "Lisbon")
    assert [(server.site, server.count) for server in separate.existing.servers] == [("Hamburg", 2), ("Lisbon", 2)]
    assert len(size(separate).chosen.per_site) == 2
    assert choose(separate, sites=None) == project


def test_clusters_of_a_single_site_become_sites():
    guests = (build_guest(f"g{n}", site="Bonn", cluster=cluster) for n, cluster in enumerate(["test", "prod", "prod"]))
    project = choose(draft_project(build_inventory(*guests)), sites="separately")
    assert [(site.name, site.role) for site in project.sites] == [("prod", "data"), ("test", "branch")]


@pytest.mark.parametrize("sites", ["together", "separately"])
def test_only_some_locations_leaves_out_their_vms_and_hosts(project, sites):
    excluded = as_excluded(locations_except(project.inventory, ["lisbon"]))
    only = choose(choose(project, sites=sites), excluded=excluded)
    assert [group.members for group in only.workload.groups] == [("kiwi-d", "kiwi-e")]
    assert ([(server.site, server.count) for server in only.existing.servers], only.sites) == ([(None, 2)], ())
    assert "left out by choice: Hamburg / mango, with 5 VMs" in notes(only)


def test_an_unknown_location_is_refused_with_the_known_ones(project):
    assert locations_except(project.inventory, ["Lisbon / mango"]) == [Location("Hamburg", "mango")]
    with pytest.raises(InputFault, match="“Paris” is not a source site or cluster: Hamburg / mango, Lisbon / mango"):
        locations_except(project.inventory, ["Paris"])


def test_edits_and_own_rows_survive_a_changed_choice(project):
    own = GuestGroup(name="new app", vcpus=1, memory=GIB, disk=GIB)
    project = edit(edit(project, "kiwi-a", ha=False, vcpus=3, name="web"), "kiwi-erp", disk=700 * GIB)
    project = with_answers(
        project, {"workload.groups": (*project.workload.groups, own), "existing.servers.0.free_bays": 4}
    )
    changed = choose(project, storage="used", sites="separately", powered_off="disks-only")
    web = group_of(changed, "kiwi-d")
    assert (web.name, web.ha, web.vcpus, web.disk, web.site) == ("web", False, 3, 20 * GIB, "Lisbon")
    assert group_of(changed, "kiwi-erp").disk == 700 * GIB
    assert own in changed.workload.groups
    assert [server.free_bays for server in changed.existing.servers] == [4, 4]


def test_a_renamed_site_keeps_its_vms_and_takes_those_that_return(project):
    project = rename_site(choose(project, sites="separately", powered_off="exclude"), 0, "Head office")
    changed = choose(project, powered_off="size")
    assert [site.name for site in changed.sites] == ["Head office", "Lisbon"]
    assert group_of(changed, "kiwi-erp-old").site == "Head office"


def test_a_main_site_that_the_user_named_takes_the_largest_source_and_stays(project):
    separate = choose(with_answer(project, "sites", (Site(name="Head office"),)), sites="separately")
    assert [site.name for site in separate.sites] == ["Head office", "Lisbon"]
    assert [site.name for site in choose(separate, sites="together").sites] == ["Head office"]


def test_deleted_rows_and_changed_counts_are_respected(project):
    project = edit(edit(project, "kiwi-a", count=4), "kiwi-erp", count=2)
    changed = choose(project, storage="used")
    assert sum(group.count for group in changed.workload.groups) == 7
    assert group_of(changed, "kiwi-e") is None
    assert "1 imported VM is left out by choice" in notes(changed)
    assert group_of(with_vm_choices(changed, {"kiwi-e"}, ENGLISH, excluded=False), "kiwi-e").count == 5


def test_a_vm_moved_to_its_own_row_stays_there(project):
    split = choose(with_own_rows(project, {"kiwi-b"}, ENGLISH), storage="used")
    assert rows(split)[2:] == [("2 vCPU, 8 GiB", 4), ("kiwi-b", 1)]


def test_averaged_disks_are_no_edits():
    guests = [build_guest(f"g{n}", disk=GIB + n, used=GIB // 2 + n) for n in range(MAX_GUEST_GROUPS + 1)]
    changed = choose(draft_project(build_inventory(*guests)), storage="used")
    assert sum(group.count * group.disk for group in changed.workload.groups) == sum(g.used_bytes for g in guests)


@pytest.mark.parametrize("seed", range(8))
def test_any_sequence_of_choices_gives_the_rows_of_the_last_one(project, seed):
    rng = random.Random(seed)
    changed = project
    options = {
        "storage": ["disk", "used"],
        "powered_off": ["size", "disks-only", "exclude"],
        "sites": ["together", "separately"],
        "excluded": [(), as_excluded([Location("Hamburg", "mango")]), as_excluded([Location("Lisbon", "mango")])],
    }
    for name in rng.choices(list(options), k=8):
        changed = choose(changed, **{name: rng.choice(options[name])})
    direct = draft_project(estate(), changed.inventory.choices)

    def summary(project):
        groups = Counter((group.members, group.disk, group.site, group.disks_only) for group in project.workload.groups)
        return groups, set(project.existing.servers), set(project.sites)

    assert summary(changed) == summary(direct)


def test_a_second_import_adds_its_vms_under_unique_names(project):
    second = build_inventory(build_guest("kiwi-a"), build_guest("kiwi-a"), build_guest("kiwi-a (2)"))
    both = add_import(project, second, store_inventory(second, project.inventory), ENGLISH)
    added = [(vm.name, vm.source_name) for vm in both.inventory.vms[7:]]
    assert added == [("kiwi-a (3)", "kiwi-a"), ("kiwi-a (4)", "kiwi-a"), ("kiwi-a (2)", None)]
    assert sum(group.count for group in both.workload.groups) == 10
    assert both.existing.servers == project.existing.servers


def test_replacing_the_vms_removes_the_sites_of_the_earlier_import(project):
    emptied = without_vms(choose(project, sites="separately"), ENGLISH)
    assert (emptied.sites, emptied.workload.groups, emptied.inventory) == ((), (), None)


@pytest.mark.parametrize(("limit", "kept"), [(7, 7), (6, 0)])
def test_too_many_vms_are_kept_only_as_groups(monkeypatch, limit, kept):
    monkeypatch.setattr("wizard.inventory.importing.MAX_STORED_VMS", limit)
    project = draft_project(estate())
    assert (len(project.inventory.vms), sum(group.count for group in project.workload.groups)) == (kept, 7)
    assert any("keeps only their groups" in note for note in notes(project)) == (not kept)


def test_search_finds_vms_by_name_and_details(project):
    search = VmSearch()
    project = choose(project, powered_off="exclude")
    assert [(row.vm.name, row.row) for row in search.find(project, ["erp"], ())] == [
        ("kiwi-erp", 0),
        ("kiwi-erp-old", None),
    ]
    assert [row.vm.name for row in search.find(project, ["debian", "lisbon"], ())] == ["kiwi-d", "kiwi-e"]
    assert len(search.find(project, [], {1})) == 5


def test_a_doubt_is_an_assumption_without_vm_names_until_it_is_settled(project):
    (doubt,) = (note for note in project.inventory.file_notes if note.is_doubt)
    assert str(doubt.message(with_names=True)) == str(DOUBT)
    assumption = "Import, to be checked: “Zebra GB” is not read for […]."
    assert assumption in [str(item.text) for item in size(project).assumptions]
    assert assumption not in [str(item.text) for item in size(with_notes_settled(project, [doubt])).assumptions]


def test_assumptions_follow_the_reader_not_the_importer(project):
    texts = [item.text.render(language("de")) for item in size(project).assumptions]
    assert "Import, zu prüfen: die VMs von Hamburg, Lisbon werden gemeinsam in einem Cluster geplant." in texts


def test_assumptions_end_with_the_last_imported_row(project):
    replaced = with_answer(project, "workload.groups", (GuestGroup(vcpus=1, memory=GIB, disk=GIB),))
    assert not [item for item in size(replaced).assumptions if item.key == "inventory"]


@pytest.mark.slow
@pytest.mark.parametrize("attached", [False, True])
@pytest.mark.parametrize("choices", [{}, {"powered_off": "disks-only", "sites": "separately"}])
def test_vm_names_reach_the_customer_only_by_choice(project, choices, attached):
    project = with_answers(choose(project, **choices), {"offer.attach_vm_list": attached, "existing.servers": None})
    assessment = size(project)
    offer = make_offer(project, assessment, on=DAY, view="customer")
    embedded = project_attachment(offer, ENGLISH).content.decode()
    assert [name in embedded for name in ("kiwi", "esx-plum", "vlan-fig", "estate")] == [attached] * 4
    again = size(Project.model_validate_json(embedded))
    assert (again.fingerprint, again.assumptions) == (assessment.fingerprint, assessment.assumptions)


def test_neither_a_revision_nor_a_copy_for_another_customer_repeats_the_vm_list(project):
    assert without_revisions(project).inventory.vms == ()
    assert "kiwi" not in project_text(copy_for_new_customer(project, ENGLISH))


@pytest.mark.slow
def test_pseudonyms_cover_the_inventory_and_are_restored(project):
    named = {"title": "Acme move", "customer.name": "Acme", "licences.in_offer": True}
    project = with_answers(choose(project, sites="separately", powered_off="disks-only"), named)
    copy, key = pseudonymise_project(project)
    assert [word for word in PRIVATE if word in project_text(copy)] == []
    assert size(copy).chosen.price == size(project).chosen.price
    assert size(choose(copy, powered_off="size")).chosen.price == size(choose(project, powered_off="size")).chosen.price
    assert restore_names(copy, key) == project
