"""Imported VM names reach a customer's file only in the offer's VM table, unless the offer attaches the VM list."""

from __future__ import annotations

import io
import re
from dataclasses import replace
from datetime import date

import openpyxl
import pytest

from tests.support.inventory.imported_projects import draft_project
from tests.support.inventory.reading import read
from tests.support.offers.secrets import extract_all_texts
from wizard import cli
from wizard.choices.exploration import with_exploration
from wizard.documents.data_files.line_layouts import bundled_layouts
from wizard.documents.offer.editions import EDITIONS
from wizard.flow.drill import with_drill_results
from wizard.flow.export_options import FILE_KINDS, SLIDE_KINDS, Order
from wizard.flow.offers import make_offer
from wizard.flow.quoting import order_contents, project_attachment
from wizard.flow.sizing import bundled_sizer
from wizard.inventory import importing
from wizard.inventory.regrouping import with_choices, with_own_rows
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project, Site, SiteLink
from wizard.model.inputs.revisions import is_unchanged_since_sent
from wizard.model.inputs.vm_aliases import imported_names, vm_aliases
from wizard.model.inputs.workload import GuestGroup, Obstacle, Workload
from wizard.model.results.assessment import ASSESSMENT_ADAPTER
from wizard.model.sales.vm_counts import vm_counts
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB
from wizard.offer.customer_view import customer_project
from wizard.persistence.languages import language
from wizard.persistence.projects import project_text, write_project
from wizard.sending.copies import copy_for_new_customer
from wizard.sending.preparing import build_full_offer, with_additions_of
from wizard.sending.pseudonyms import pseudonymise_project
from wizard.sending.revisions import freeze_revision
from wizard.tender.bid.bid_files import build_bid_bundle

DAY = date(2026, 12, 1)
NAME = "quokka"
TYPED_NAME = "Accounting"
FILES = {
    "vms.csv": """Name;Status;vCPU;RAM (GB);Disk (GB);OS
quokka-db;on;40;128;900;Debian 12
quokka-archive;on;4;16;12000 for quokka;Debian 12
quokka-old, east;on;2;4;60;Windows Server 2003
quokka-dongle;on;2;6;60;Debian 12
quokka-lab;on;2;10;60;Debian 12
quokka-ledger;on;6;24;200;Debian 12
quokka-web1;suspended;2;8;50;Debian 12
quokka-web2;on;2;ask quokka;50;Debian 12
quokka annex;;;;;
quokka-web3;on;2;8;50;Debian 12
""",
    "hosts.csv": "Host;Model;Sockets;Cores;RAM (GB)\n"
    + "".join(f"esx{number};PowerEdge R740;2;32;192\n" for number in range(3)),
}
EDITS = {
    "quokka-db": {"iops": 20_000},
    "quokka-dongle": {"migratable": False},
    "quokka-lab": {"ha": False, "standby": False, "kind": "container", "vcpus_per_core": 2},
    "quokka-ledger": {"name": TYPED_NAME},
}
VARIANTS = {
    "existing servers": {"existing.keep_nodes": True},
    "standby site": {
        "existing.servers": None,
        "sites": (Site(name="Ulm", role="data"), Site(name="Kiel", role="standby")),
        "site_links": (SiteLink(between=("Ulm", "Kiel"), rtt_ms=10, gbps=1),),
    },
    "pins that are too small": {"preferences.memory_per_node": 128 * GIB, "preferences.topology": "hci-ceph"},
}


@pytest.fixture
def project(tmp_path):
    """Return an imported project in which warnings, assumptions and failures name single VMs."""
    imported = with_own_rows(draft_project(read(tmp_path, FILES)), {"quokka-web3"}, ENGLISH)
    groups = tuple(group.model_copy(update=EDITS.get(group.name, {})) for group in imported.workload.groups)
    return with_answers(imported, {"workload.groups": groups, "offer.vendor": "Example IT"})


@pytest.fixture
def unlisted(project):
    return with_answers(project, {"offer.list_vms_by_name": False})


def size(project, on=DAY, **options):
    return bundled_sizer().size(project, on, **options)


def full_offer(project, view="customer"):
    """Return an offer whose failures were simulated with the real names."""
    assessment = with_drill_results(project, size(project))
    return build_full_offer(project, assessment, size, on=DAY, view=view)


def sent(project):
    return freeze_revision(project, make_offer(project, size(project), on=DAY, view="internal"), ENGLISH)


def files_with(word, contents):
    return {name for name, content in contents.items() if any(word in t for t in extract_all_texts(name, content))}


def render(offer, code="en", **order):
    defaults = {"kinds": FILE_KINDS, "edition": "complete", "plain": True, "columns": ""}
    return order_contents(offer, language(code), Order(**defaults | order))


@pytest.mark.slow
def test_no_edition_or_format_has_a_name_after_a_sent_revision(unlisted):
    first = sent(unlisted)
    changed = with_answers(first, {"workload.groups": first.workload.groups[:-1], "workload.years": 4})
    explored = with_exploration(changed, size(changed), bundled_sizer())
    internal = make_offer(changed, explored, on=DAY, view="internal")
    internal = with_additions_of(internal, build_full_offer(changed, explored, size, on=DAY))
    offer = make_offer(freeze_revision(changed, internal, ENGLISH), explored, on=DAY)
    assert (offer.revision, offer.draft, offer.changes_since) == ("B", False, "A")
    assert offer.assessment.exploration is not None
    contents = render(offer, columns=next(iter(bundled_layouts())))
    for edition in set(EDITIONS) - {"complete", "slides"}:
        contents |= render(offer, "de", kinds=("pdf", "docx"), edition=edition)
    assert sum(name.endswith(".pdf") for name in contents) == len(set(EDITIONS) - {"slides"})
    assert {name.rpartition(".")[2] for name in contents} == set(FILE_KINDS)
    assert files_with(NAME, contents) == set()
    assert files_with("is estimated.", contents)
    assert files_with(TYPED_NAME, contents) >= {name for name in contents if name.endswith(".pdf")}


@pytest.mark.slow
@pytest.mark.parametrize("variant", VARIANTS)
def test_findings_and_failures_have_no_name(unlisted, variant):
    contents = render(full_offer(with_answers(unlisted, VARIANTS[variant])))
    assert files_with(NAME, contents) == set()
    # Only the project inside the PDF has the aliases.
    assert all(name.endswith(".pdf") for name in files_with("VM #", contents))


@pytest.mark.slow
@pytest.mark.parametrize("variant", VARIANTS)
def test_every_text_of_an_assessment_marks_its_names(project, variant):
    """This includes the texts of designs that no document prints today; only the window shows the lists of names."""
    project = with_answers(project, VARIANTS[variant])
    assessment = with_drill_results(project, size(project))

    def dump(shown):
        data = ASSESSMENT_ADAPTER.dump_json(assessment, context={"language": shown}).decode()
        return re.sub(r'"(down|taken)_names":\[.*?\]', "", data)

    assert NAME in dump(ENGLISH)
    assert dump(replace(ENGLISH, vm_aliases=assessment.vm_aliases)).count(NAME) == 0


@pytest.mark.slow
def test_handover_of_a_sent_offer_keeps_the_names(project, tmp_path):
    write_project(sent(project), tmp_path / "sent.rackwright")
    assert cli.main(["handover", str(tmp_path / "sent.rackwright"), "--out", str(tmp_path / "out")]) == 0
    contents = {path.name: path.read_bytes() for path in (tmp_path / "out").rglob("*") if path.is_file()}
    assert files_with("quokka-old, east", contents)
    assert files_with("VM #", contents) == set()


@pytest.mark.slow
@pytest.mark.parametrize("variant", VARIANTS)
def test_slides_have_no_name_even_if_the_offer_lists_them(project, variant):
    offer = full_offer(with_answers(project, {**VARIANTS[variant], "offer.attach_vm_list": True}))
    contents = render(offer, kinds=SLIDE_KINDS, edition="slides")
    assert files_with("Example IT", contents)
    for word in (NAME, TYPED_NAME, "VM #"):
        assert files_with(word, contents) == set(), word


@pytest.mark.slow
def test_bid_has_no_name(project, tmp_path):
    path = tmp_path / "requirements.txt"
    path.write_text("- At least 2 servers\n- All VMs restart after a node failure\n", encoding="utf-8")
    bundle = build_bid_bundle(project, path, size, DAY, ENGLISH)
    assert files_with(NAME, {file.name: file.content for file in bundle.files}) == set()


@pytest.mark.slow
@pytest.mark.parametrize(("view", "attached"), [("internal", False), ("customer", True)])
def test_internal_view_and_attached_list_keep_the_names(project, view, attached):
    offer = full_offer(with_answers(project, {"offer.attach_vm_list": attached}), view)
    contents = render(offer, kinds=("xlsx", "docx"))
    assert (files_with("quokka-archive", contents), files_with("VM #", contents)) == (set(contents), set())


@pytest.mark.slow
def test_reopened_pdf_gives_the_same_offer_and_is_still_as_sent(project):
    frozen = sent(project)
    offer = make_offer(frozen, size(frozen), on=DAY)
    reopened = Project.model_validate_json(project_attachment(offer, ENGLISH).content)
    assert is_unchanged_since_sent(reopened)
    assert customer_project(reopened) == reopened
    draft = reopened.model_copy(update={"revisions": ()})
    again = make_offer(draft, size(draft), on=DAY)
    assert (again.total_net, again.sized.configuration) == (offer.total_net, offer.sized.configuration)
    assert again.assessment.fingerprint == offer.assessment.fingerprint


@pytest.mark.slow
def test_only_the_offers_pages_and_one_sheet_have_the_names(project):
    frozen = sent(with_answers(project, {"workload.groups": project.workload.groups[1:], "existing.servers": None}))
    offer = make_offer(frozen, size(frozen), on=DAY)
    contents = render(offer, edition="offer", kinds=("pdf", "docx", "xlsx", "csv", "json"))
    assert {name.rpartition(".")[2] for name in files_with(NAME, contents)} == {"pdf", "docx", "xlsx"}
    left_out = offer.work_scope.vm_sections[0]
    assert (left_out.fate, left_out.rows[0].names) == ("left-out", ("quokka-db",))
    assert NAME.encode() not in project_attachment(offer, ENGLISH).content
    book = openpyxl.load_workbook(io.BytesIO(next(data for name, data in contents.items() if name.endswith(".xlsx"))))
    assert [sheet.title for sheet in book if NAME in str(list(sheet.values))] == ["VMs"]
    for edition, kind in (("bill", "xlsx"), ("request", "xlsx"), ("annex", "xlsx"), ("bill", "docx")):
        assert files_with(NAME, render(offer, kinds=(kind,), edition=edition)) == set(), edition


@pytest.mark.slow
def test_reopened_pdf_has_only_totals_and_a_pseudonymised_copy_has_pseudonyms(project):
    project = with_answers(project, {"workload.groups": project.workload.groups[1:]})
    offer, reopened, pseudonymised = (
        make_offer(version, size(version, depth="offered"), on=DAY)
        for version in (project, customer_project(project), pseudonymise_project(project)[0])
    )
    assert vm_counts(offer) == vm_counts(reopened) == vm_counts(pseudonymised)
    assert (vm_counts(offer).left_out, reopened.work_scope.vm_row_count) == (1, 0)
    assert pseudonymised.work_scope.vm_row_count == offer.work_scope.vm_row_count
    assert NAME not in repr(pseudonymised.work_scope)


def test_copy_for_another_customer_has_no_name(project):
    assert NAME not in project_text(copy_for_new_customer(project, ENGLISH))


def test_import_that_keeps_only_groups_still_knows_its_names(tmp_path, monkeypatch):
    monkeypatch.setattr(importing, "MAX_STORED_VMS", 2)
    project = draft_project(read(tmp_path, FILES))
    assert (project.inventory.vms, project.workload.groups[0].name) == ((), "quokka-db")
    assert NAME not in project_text(customer_project(project))


def test_without_an_inventory_only_the_names_in_obstacles_are_known_as_imported():
    groups = tuple(GuestGroup(name=name, vcpus=1, memory=GIB, disk=GIB) for name in ("VM #1", "erp", "web"))
    workload = Workload(groups=groups, obstacles=(Obstacle(kind="snapshot", guests=("mail", "erp")),))
    project = Project(format="rackwright-project/1", workload=workload)
    assert vm_aliases(workload, imported_names(project)) == {"erp": "VM #2", "mail": "VM #3"}


def test_a_typed_row_keeps_its_name(tmp_path):
    text = "Name,Count,vCPU,RAM GB,Disk GB\napp,8,4,16,150\nweb,2,4,16,150\nerp,1,8,32,500\n"
    project = with_choices(draft_project(read(tmp_path, {"rows.csv": text})), ENGLISH, powered_off="exclude")
    groups = customer_project(project).workload.groups
    assert [(group.name, group.count) for group in groups] == [("app", 8), ("web", 2), ("erp", 1)]
