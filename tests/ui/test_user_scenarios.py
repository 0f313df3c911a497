"""User scenarios in the window, with the real engine and real files."""

from __future__ import annotations

import json
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import pytest
from PySide6.QtWidgets import QPushButton

from tests.support.days import DAY
from tests.support.inventory.books import VINFO_HEADER, guest_row, write_workbook
from tests.support.ui import fakes
from tests.support.ui.dropping import drop_files
from tests.support.ui.person import Person
from tests.support.ui.self_assessment import choose_level, enter_server_count
from wizard.app import build_services
from wizard.cli import main
from wizard.flow.steps import StepId
from wizard.model.parts.topology import Topology
from wizard.model.values.units import GIB
from wizard.persistence.projects import read_project, write_project
from wizard.ui.files.dialogs import UnsavedChoice

pytestmark = pytest.mark.slow


OpenWindow = Callable[..., Person]


@pytest.fixture
def sit_down(open_window: OpenWindow, tmp_path: Path) -> Callable[..., Person]:
    """Return a function that starts the application with the real services."""

    def start_app(**answers: object) -> Person:
        services = replace(build_services(), today=lambda: DAY)
        person = open_window(services, fakes.Answers(leaving=UnsavedChoice.DISCARD, **answers))
        person.window.show_start()
        return person

    return start_app


def displayed_price(person: Person) -> str:
    person.wait()
    return person.window.view.panel.price.text()


def test_the_presales_call(sit_down: Callable[..., Person], tmp_path: Path) -> None:
    """Start from a template, enter the customer's changes, check the effect of each, and undo one."""
    person = sit_down(saving=tmp_path / "call.json")
    person.click(person.example("vmware-replacement"))
    person.fill("customer.name", "Beispielwerk & Söhne <GmbH>")
    initial_price = displayed_price(person)
    person.go(StepId.WORKLOAD)
    person.cell("workload.groups", 0, 1, "60")
    price_with_more_vms = displayed_price(person)
    assert price_with_more_vms != initial_price
    person.fill("workload.growth_percent_per_year", "25")
    price_with_growth = displayed_price(person)
    assert price_with_growth != price_with_more_vms
    # "No, forget the growth."
    person.press("Ctrl+Z")
    assert displayed_price(person) == price_with_more_vms
    assert "Undone: Growth per year" in person.window.view.status.text()
    person.go(StepId.AVAILABILITY)
    person.fill("availability.node_failures", "2")
    person.wait()
    assert person.window.view.status.text() == ""
    assert person.session.assessment is not None
    assert person.session.assessment.best.design.compute.failures_tolerated == 2
    person.go(StepId.BUDGET)
    person.fill("budget.net", "1,000,000")
    person.wait()
    assert "The budget is sufficient" in person.words()
    person.press("Ctrl+S")
    assert read_project(tmp_path / "call.json").customer.name == "Beispielwerk & Söhne <GmbH>"
    assert not person.answers.reports


def test_self_assessment_by_a_non_technical_customer(
    sit_down: Callable[..., Person], tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """The customer answers unaided and without jargon; the saved file sizes to the same topology."""
    person = sit_down(saving=tmp_path / "self.json")
    person.click(person.found(QPushButton, "self-assessment"))
    person.go(StepId.WORKLOAD)
    enter_server_count(person, 2)
    choose_level(person, "takeover")
    person.go(StepId.DESIGN)
    text = person.words()
    assert "Work stops for about" in text
    assert not person.window.view.panel.isVisible()
    person.window.actions_["answers"].trigger()
    assert person.session.assessment is not None
    recommended = person.session.assessment.recommended
    assert main(["size", str(tmp_path / "self.json"), "--json", "--on", DAY.isoformat()]) == 0
    assert json.loads(capsys.readouterr().out)["recommended"] == recommended
    assert not person.answers.reports


def test_an_inventory_of_3000_guests(sit_down: Callable[..., Person], tmp_path: Path) -> None:
    """Drop the file, import it in the background, toggle powered-off VMs, and filter the table."""
    rows = [guest_row(f"vm{n:04}", 2 + n % 4 * 2, 4096 * (1 + n % 6), 40960 * (1 + n % 9)) for n in range(2990)]
    power_column = VINFO_HEADER.index("Powerstate")
    for n in range(10):
        row = guest_row(f"old{n}", 4, 8192, 102400)
        row[power_column] = "poweredOff"
        rows.append(row)
    path = write_workbook(tmp_path / "large.xlsx", {"vInfo": [VINFO_HEADER, *rows]})
    person = sit_down()
    drop_files(person, path)
    person.qtbot.waitUntil(lambda: not person.window.files.busy, timeout=60_000)
    person.wait()
    assert person.window.view.step is StepId.WORKLOAD
    person.click(person.window.view.next_button)
    assert person.step(StepId.WORKLOAD).note == "3,000 VMs"
    assert person.found(QPushButton, "vms-of-powered_off").text() == "10 powered-off VMs"
    person.answer_proposal("powered_off", "exclude")
    person.wait()
    assert person.step(StepId.WORKLOAD).note == "2,990 VMs"
    person.go(StepId.WORKLOAD)
    assert "3,000 VMs from large.xlsx" in person.words()
    table = person.table("workload.groups")
    table.filter_edit.setFocus()
    person.write("24 gib")
    assert "rows" in table.count_label.text()
    assert person.session.assessment is not None
    assert person.session.assessment.best is not None
    person.press("Ctrl+Z")
    person.wait()
    assert person.step(StepId.WORKLOAD).note == "3,000 VMs"
    assert not person.answers.reports


def test_inventory_without_storage_prompts_for_a_disk_size(sit_down: Callable[..., Person], tmp_path: Path) -> None:
    """A value missing from every guest is requested once, and kept when the import options change."""
    rows = [guest_row(f"vm{n}", provisioned=None, used=None) for n in range(4)]
    rows[3][VINFO_HEADER.index("Powerstate")] = "poweredOff"
    path = write_workbook(tmp_path / "silent.xlsx", {"vInfo": [VINFO_HEADER, *rows]})
    person = sit_down(figures=["much", "100 GiB"])
    drop_files(person, path)
    person.qtbot.waitUntil(lambda: not person.window.files.busy, timeout=60_000)
    person.wait()
    (_, first), (_, second) = person.answers.confirmed
    assert "no VM has a value for storage" in first[0]
    assert "“much” is not a valid size" in second[-1]
    assert {group.disk for group in person.session.project.workload.groups} == {100 * GIB}
    person.go(StepId.EXISTING)
    person.answer_proposal("powered_off", "exclude")
    person.wait()
    assert person.session.assessment.demand.guests == 3
    assert len(person.answers.confirmed) == 2
    # Cancelling the prompt leaves the project unchanged.
    before = person.session.project
    drop_files(person, path)
    person.click(person.found(QPushButton, "question-guests-1"))
    person.click(person.found(QPushButton, "list-take"))
    person.wait()
    assert len(person.answers.confirmed) == 3
    assert person.session.project is before
    assert not person.answers.reports


def test_the_hospital_with_two_sites(sit_down: Callable[..., Person]) -> None:
    """With two buildings and a witness, the round-trip time decides whether a stretch cluster is possible."""
    person = sit_down()
    person.click(person.example("two-sites"))
    person.fill("customer.name", "Musterklinikum Irgendwo")
    person.open_site_details()
    for row, name in enumerate(("Haus Nord", "Haus Süd", "Rathaus")):
        person.cell("sites", row, 0, name)
    person.wait()
    assert person.window.view.panel.topology.text() == "4 nodes with Ceph at 2 sites"
    person.cell("site_links", 0, 2, "40")
    person.wait()
    topologies = {topology.id: topology for topology in person.session.assessment.topologies}
    reasons = " ".join(str(reason.text) for reason in topologies[Topology.STRETCH_CEPH].reasons)
    assert "40" in reasons
    person.press("Ctrl+Z")
    person.wait()
    assert person.window.view.panel.topology.text() == "4 nodes with Ceph at 2 sites"
    person.cell("site_links", 0, 2, "")
    assert person.step(StepId.SITES).note == "2 sites"


def test_the_corrupted_file(sit_down: Callable[..., Person], tmp_path: Path) -> None:
    """A truncated file reports its error, the open project is kept, and the backup opens."""
    path = tmp_path / "offer.json"
    person = sit_down(saving=path, opening=path)
    person.click(person.example("branch-shop"))
    person.fill("title", "First")
    person.press("Ctrl+S")
    person.fill("title", "Second")
    person.press("Ctrl+S")
    content = path.read_bytes()
    path.write_bytes(content[: len(content) // 2])
    person.fill("title", "Third")
    person.press("Ctrl+O")
    person.wait()
    ((title, lines),) = person.answers.shown_faults
    assert "offer.json" in title
    assert "line" in lines[0]
    assert person.session.project.title == "Third"
    person.answers.opening = tmp_path / "offer.json.bak"
    person.press("Ctrl+O")
    person.wait()
    assert person.session.project.title == "First"
    # The start page reports the corrupt file, which can be removed from the recent list.
    person.press("Ctrl+N")
    person.qtbot.waitUntil(lambda: not person.session.offer_files.busy)
    rows = person.window.start_page.desk.table.rows.all_records()
    assert [row.entry.summary.path for row in rows if row.status == "Cannot be read"] == [path]
    write_project(read_project(tmp_path / "offer.json.bak"), path)


def test_the_german_user_on_a_small_laptop(sit_down: Callable[..., Person], tmp_path: Path) -> None:
    """Use the keyboard in German at 1366×768: decimal commas, export, and no untranslated text."""
    person = sit_down(directory=tmp_path / "angebot")
    person.window.resize(1366, 768)
    person.session.set_language("de")
    person.wait()
    tile = person.example("small-company-ha")
    tile.setFocus()
    person.press("Space")
    assert person.session.project.customer.language == "de"
    assert person.session.project.workload.groups[0].name == "ERP und Datenbank"
    person.fill("customer.name", "Bäckerei Übermut")
    person.press("Ctrl+1")
    person.fill("workload.growth_percent_per_year", "7,5")
    assert person.session.project.workload.growth_percent_per_year * 2 == 15
    person.cell("workload.groups", 0, 4, "1,5 TiB")
    person.wait()
    assert person.step(StepId.WORKLOAD).note == "14 VMs"
    person.press("Ctrl+5")
    person.fill("budget.net", "95.000,50")
    assert str(person.session.project.budget.net) == "95000.50"
    person.press("Ctrl+6")
    person.wait()
    text = person.words() + person.words(person.window.view.panel)
    assert "The " not in text
    person.press("Ctrl+E")  # opens Documents
    person.press("Ctrl+E")
    person.qtbot.waitUntil(
        lambda: person.window.exports.written_files is not None or bool(person.answers.shown_faults), timeout=60_000
    )
    assert person.answers.shown_faults == []
    assert any((tmp_path / "angebot").glob("*.pdf"))
    assert not person.answers.reports
