"""The scope of work promises what the days include: this equipment, these VMs and these tests."""

import pytest

from tests.support.inventory.imported_projects import draft_project
from tests.support.inventory.reading import read
from tests.support.offers.tiny_deals import (
    DEPOT,
    OFFICE,
    SHOPS,
    TILLS,
    VMS,
    changed,
    offer_of,
    sent,
    tiny_project,
    with_services,
)
from wizard.model.inputs.answers import with_answers
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB
from wizard.offer.customer_view import customer_project
from wizard.offer.items.position_edits import add_position, add_service, change_terms
from wizard.offer.scope.service_scope import check_text_language, sold_services
from wizard.offer.scope.services import with_service
from wizard.offer.seller_texts import introduction_for, reason_for

CONTAINERS = {**VMS, "name": "Web", "count": 3, "kind": "container"}
POWERED_OFF = {**VMS, "name": "Archive", "count": 2, "disks_only": True}
MIGRATION = "service.migration"


def plain(text):
    return None if text is None else " ".join(str(text).split())


def sold_service(project, key):
    (service,) = (service for service in sold_services(offer_of(project)) if service.line.key == key)
    return service


def scope_of(project, key):
    return sold_service(with_services(project), f"service.{key}").scope()


@pytest.mark.parametrize(
    ("name", "sections", "equipment"),
    [
        ("server", {}, "1 node"),
        ("switches", {}, "3 nodes, Ceph, 2 switches, 1 backup server"),
        ("array", {}, "3 nodes, 1 storage system, 1 backup server"),
        ("two nodes", {}, "2 nodes, 1 witness, 1 backup server"),
        ("tape", {}, "3 nodes, Ceph, 1 backup server, 1 tape drive"),
        (
            "branches",
            {"preferences": {"ups": True}},
            "6 nodes, Ceph, 1 backup server, 4 UPS units, Datacenter Manager; 4 sites",
        ),
        ("standby", {}, "4 nodes, Ceph, 2 backup servers, the failover to the standby site; 2 sites"),
        ("vmware", {}, "3 nodes, Ceph, 1 backup server"),
        ("conversion", {}, "3 nodes, Ceph"),
        ("two more nodes", {}, "2 nodes"),
        ("more memory", {}, None),
    ],
    ids=str,
)
def test_the_installation_names_its_equipment(name, sections, equipment):
    assert plain(scope_of(tiny_project(name, **sections), "installation").contents) == equipment


@pytest.mark.parametrize(
    ("name", "tests"),
    [
        ("server", "Function, throughput"),
        ("provider", "Function, restore, throughput"),
        ("cluster", "Function, failover, restore, throughput"),
    ],
)
def test_only_what_the_design_has_is_tested(name, tests):
    assert plain(scope_of(tiny_project(name), "acceptance").contents) == tests


@pytest.mark.parametrize(
    ("name", "sections", "service", "we_do", "you_do"),
    [
        ("cluster", {}, "installation", "We mount, cable", "your existing network."),
        ("more memory", {}, "installation", "We fit the parts", "maintenance window"),
        ("two more nodes", {}, "installation", "We mount, cable", "your existing network."),
        ("vmware", {}, "installation", "reinstall 3 of your servers", "your existing network."),
        ("cluster", {}, "design", "storage and backup settings", "name a contact"),
        ("server", {}, "design", "network and storage settings", "name a contact"),
        ("standby", {}, "acceptance", "results. Throughput", "You attend"),
        ("branches", {"sites": [OFFICE, {**SHOPS, "count": 2}]}, "acceptance", "one as a sample", "You attend"),
        ("server", {}, "migration", "the VMs, install their drivers", "back up the VMs"),
        ("server", {"workload": {"groups": [VMS, CONTAINERS]}}, "migration", "VMs and containers", "everything"),
        ("server", {"workload": {"groups": [CONTAINERS]}}, "migration", "the containers, and check", "everything"),
    ],
    ids=str,
)
def test_the_standard_texts_promise_only_the_work_of_this_design(name, sections, service, we_do, you_do):
    scope = scope_of(tiny_project(name, **sections), service)
    assert we_do in plain(scope.we_do.standard)
    assert you_do in plain(scope.you_do.standard)


def test_the_installation_does_not_promise_to_set_up_an_article():
    project = tiny_project("cluster")
    assert "excludes" not in plain(scope_of(project, "installation").we_do.standard)
    with_firewall = add_position(project, "Firewall", group="other", unit_net=2100)
    assert plain(scope_of(with_firewall, "installation").we_do.standard).endswith("excludes the items under “Other”.")


def test_the_migration_counts_running_guests_and_disks_apart():
    project = tiny_project("server", workload={"groups": [VMS, CONTAINERS, POWERED_OFF]})
    assert plain(scope_of(project, "migration").contents) == "6 VMs and 3 containers, and the disks of 2 more"


def test_the_scope_lists_the_work_in_the_total_with_its_effort():
    project = add_service(tiny_project("server"), "support", ENGLISH, quantity=12, unit_net=50, per="year")
    project = add_position(project, "Workshop", quantity=2, unit="day", unit_net=900)
    project = add_position(project, "Audit", quantity=3, unit="day", unit_net=900, kind="lump-sum")
    project = add_position(project, "Second workshop", unit_net=900, kind="optional")
    project = add_position(project, "Freight", group="other", unit_net=90)
    services = offer_of(project).work_scope.services
    efforts = {plain(service.title): plain(service.effort) for service in services}
    assert efforts == {"Workshop": "2 days", "Audit": None, "Operational support": "12 months per year"}


def with_own_text(project, key, text):
    return changed(project, key, we_do=sold_service(project, key).written_now(text))


def printed_text(project, key):
    return plain(sold_service(project, key).scope().we_do.wording("en"))


def blocks_sending(project):
    return any(remark.kind == "outdated-service-text" for remark in offer_of(project).remarks)


@pytest.mark.parametrize("change", [{"workload.groups.0.count": 5}, {"customer.language": "de"}], ids=str)
def test_the_sellers_text_lapses_with_the_facts_that_it_was_written_for(change):
    project = with_services(with_answers(tiny_project("server"), {"customer.language": "en"}))
    project = with_own_text(project, MIGRATION, "We migrate six VMs overnight.")
    assert (printed_text(project, MIGRATION), blocks_sending(project)) == ("We migrate six VMs overnight.", False)
    assert len(list(check_text_language(offer_of(project), "de"))) == 1
    assert not list(check_text_language(offer_of(project), "en"))
    later = with_answers(project, change)
    assert blocks_sending(later)
    assert "overnight" not in printed_text(later, MIGRATION)


def test_a_text_for_a_custom_item_lapses_with_its_description():
    project = add_position(tiny_project("server"), "Freight", group="other", unit_net=90)
    project = with_own_text(project, "own-1", "We deliver to the door.")
    assert [plain(service.title) for service in offer_of(project).work_scope.services] == ["Freight"]
    assert blocks_sending(changed(project, "own-1", text="Disposal"))


def test_a_text_that_is_saved_as_the_standard_holds_for_any_number_of_vms():
    text = "We migrate overnight."
    project = with_own_text(with_services(tiny_project("server")), MIGRATION, text)
    project = change_terms(project, service_texts=[{"service": "migration", "part": "we_do", "text": text}])
    later = with_answers(project, {"workload.groups.0.count": 5})
    assert (printed_text(later, MIGRATION), blocks_sending(later)) == (text, False)
    assert printed_text(later, "service.training") != text


def test_an_introduction_is_printed_only_while_the_offer_is_as_it_describes():
    project = with_answers(tiny_project("server"), {"customer.language": "en"})
    project = change_terms(project, introduction=introduction_for(offer_of(project), "A server for six VMs."))
    offer = offer_of(project)
    assert (offer.introduction, offer.sendable) == ("A server for six VMs.", True)
    assert [len(list(check_text_language(offer, language))) for language in ("en", "de")] == [0, 1]
    later = with_answers(project, {"workload.groups.0.count": 5})
    assert (offer_of(later).introduction, offer_of(later).sendable) == ("", False)
    bid = offer_of(change_terms(later, mode="tender"))
    assert not any(remark.subject == "texts" for remark in bid.remarks)


def test_the_reason_for_a_revision_is_not_printed_in_the_next_one():
    project = change_terms(sent(tiny_project("server")), discount_percent=5)
    project = change_terms(project, revision_reason=reason_for(offer_of(project), "As agreed."))
    assert offer_of(project).revision_reason == "As agreed."
    assert offer_of(change_terms(sent(project), discount_percent=8)).revision_reason == ""


def vm_table(project):
    """Return the names and the number of the VMs in each row, by the title of its section."""
    sections = offer_of(project).work_scope.vm_sections
    return {plain(section.title): [(*row.names, row.count) for row in section.rows] for section in sections}


def test_the_vm_table_says_which_vms_the_price_migrates():
    project = tiny_project("running with branches", workload={"groups": [VMS, {**TILLS, "kind": "container"}]})
    assert plain(offer_of(project).work_scope.vm_summary).endswith("Migration is not included.")
    project = with_services(project)
    assert vm_table(project) == {"Migrated: Shop, 3 sites": [("Tills", 6)], "Planned: Office": [("Applications", 6)]}
    summary = "The system is sized for 6 VMs and 6 containers. The price includes the migration of 6 containers."
    assert plain(offer_of(project).work_scope.vm_summary) == summary


def test_a_migration_is_neither_promised_nor_excluded_unless_it_is_sold_or_needed():
    project = tiny_project("two more nodes")
    assert plain(offer_of(project).work_scope.vm_summary) == "The system is sized for 34 running VMs."
    with_migration = with_service(project, "migration", 0, 1000, ENGLISH, least_days=2)
    assert vm_table(with_migration) == {"Migrated": [("Applications", 34)]}
    assert plain(offer_of(with_migration).work_scope.vm_summary) == "The system is sized for 34 running VMs."


def test_the_vm_table_says_which_vms_have_a_failover():
    groups = [VMS, {**VMS, "name": "Test", "count": 1, "standby": False}, {**TILLS, "site": "Depot"}, POWERED_OFF]
    assert vm_table(tiny_project(sites=[OFFICE, DEPOT], workload={"groups": groups})) == {
        "Disks only: these VMs stay powered off": [("Archive", 2)],
        "Office, with failover to the standby site": [("Applications", 6)],
        "Office, without failover to the standby site": [("Test", 1)],
        "Depot": [("Tills", 2)],
    }
    assert list(vm_table(tiny_project("standby"))) == ["Office, with failover to the standby site"]


def test_the_vm_table_has_the_sizes_and_exceptions_of_each_group():
    special = {**TILLS, "backup": False, "kind": "container"}
    project = tiny_project(
        "branches", sites=[OFFICE, {**SHOPS, "count": 2}], workload={"groups": [VMS, special, POWERED_OFF]}
    )
    sections = offer_of(project).work_scope.vm_sections
    assert [(section.count, section.vcpus, section.disk, plain(section.rows[0].remark)) for section in sections] == [
        (2, None, 200 * GIB, None),
        (6, 12, 600 * GIB, None),
        (4, 8, 200 * GIB, "No backup · 2 per branch · Container"),
    ]
    assert plain(sections[-1].title) == "Shop, 2 sites"


@pytest.fixture(scope="module")
def imported(tmp_path_factory):
    """Return a project with nine equal VMs, one without a disk size, and a database that the seller has left out."""
    rows = [f"web{number};2;4;50" for number in range(9, 0, -1)]
    text = "\n".join(["Name;vCPU;RAM (GB);Disk (GB)", *rows, "db;4;16;200", "print;1;2;"])
    project = draft_project(read(tmp_path_factory.mktemp("list"), text))
    groups = [group for group in project.workload.groups if "db" not in group.members]
    return with_answers(project, {"workload.groups": groups, "availability.ha": False})


def test_the_vm_table_names_each_imported_vm_once(imported):
    first_eight = tuple(f"web{number}" for number in range(1, 9))
    assert vm_table(imported) == {
        "Not migrated": [("db", 1)],
        "Planned": [("print", 1), (*first_eight, 8), ("web9", 1)],
    }
    _, planned = offer_of(imported).work_scope.vm_sections
    assert [plain(row.remark) for row in planned.rows] == ["Estimated size", None, None]


def test_vms_that_are_added_to_an_imported_group_get_a_row_of_their_own(imported):
    _, planned = offer_of(with_answers(imported, {"workload.groups.0.count": 4})).work_scope.vm_sections
    assert planned.count == 13
    assert [(row.names, row.count) for row in planned.rows if plain(row.remark) == "Added to your list"] == [((), 3)]


def test_without_their_names_the_vms_are_only_counted(imported):
    for project in (change_terms(imported, list_vms_by_name=False), customer_project(imported)):
        sections = offer_of(project).work_scope.vm_sections
        assert [(section.fate, section.count, section.rows) for section in sections] == [
            ("left-out", 1, ()),
            ("planned", 10, ()),
        ]
