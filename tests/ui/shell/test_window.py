"""The main window driven as a user would, with fake services that respond immediately."""

from __future__ import annotations

import json
import threading
from collections.abc import Callable
from dataclasses import replace
from datetime import date
from fractions import Fraction
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLabel, QPushButton

from tests.support.documents import sample
from tests.support.ui import fakes
from tests.support.ui.at_configurator import open_detail
from tests.support.ui.person import Person
from wizard.flow.steps import WIZARD_STEPS, StepId
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.project import Project
from wizard.model.results.assessment import Assessment
from wizard.model.values.units import GIB

OpenWindow = Callable[..., Person]


@pytest.mark.slow
def test_fields_change_the_project_and_the_panel(open_window: OpenWindow) -> None:
    person = open_window()
    person.fill("customer.name", "Musterwerk GmbH")
    assert person.session.project.customer.name == "Musterwerk GmbH"
    assert "Musterwerk GmbH" in person.window.top_bar.title.text()
    person.go(StepId.WORKLOAD)
    person.use_table_menu(person.table("workload.groups"), "Add")
    person.wait()
    assert person.session.assessment is not None
    assert person.window.view.panel.picture.accessibleDescription().startswith("4 nodes")
    assert person.figure("cores") == "84 of 96"


@pytest.mark.slow
def test_cells_are_typed_like_a_spreadsheet(open_window: OpenWindow) -> None:
    person = open_window()
    person.press("Ctrl+1")
    person.use_table_menu(person.table("workload.groups"), "Add")
    person.write("web")
    person.press("Return")
    person.cell("workload.groups", 0, 1, "12")
    person.cell("workload.groups", 0, 3, "8 GiB")
    person.cell("workload.groups", 0, 5, "150")
    group = person.session.project.workload.groups[0]
    assert (group.name, group.count, group.memory, group.iops) == ("web", 12, 8 * GIB, 150)
    assert person.found(QLabel, "total-guests").text() == "12"
    assert person.found(QLabel, "total-memory").text() == "96 GiB"
    assert person.found(QLabel, "total-iops").text() == "1,800"
    person.cell("workload.groups", 0, 5, "")
    assert person.session.project.workload.groups[0].iops is None
    assert not person.window.findChild(QLabel, "total-iops").isVisible()


@pytest.mark.slow
def test_rows_are_pasted_duplicated_and_deleted(open_window: OpenWindow) -> None:
    person = open_window()
    person.go(StepId.WORKLOAD)
    QApplication.clipboard().setText("Name\tCount\tMemory\tKind\nweb\t10\t8 GiB\tVM\ndb\t2\tplenty\tcontainer\n")
    person.press("Ctrl+V")
    groups = person.session.project.workload.groups
    assert [(group.name, group.count, group.kind) for group in groups] == [("web", 10, "vm"), ("db", 2, "container")]
    table = person.table("workload.groups")
    assert "Memory / VM, row 2: “plenty” is not a valid size" in table.messages.text()
    assert table.model.index(1, 3).data() == "plenty"
    person.select_row("workload.groups", 0)
    person.use_table_menu(table, "Duplicate")
    assert [group.name for group in person.session.project.workload.groups] == ["web", "db", "web"]
    person.select_row("workload.groups", 0)
    QTest.keyClick(table.view, Qt.Key.Key_Delete)
    assert [group.name for group in person.session.project.workload.groups] == ["db", "web"]
    # The invalid text moved up with its row.
    assert table.model.index(0, 3).data() == "plenty"
    person.cell("workload.groups", 0, 3, "64 GiB")
    assert person.session.project.workload.groups[0].memory == 64 * GIB
    assert not table.messages.isVisible()


@pytest.mark.slow
def test_invalid_text_is_kept_marked_and_not_lost(open_window: OpenWindow) -> None:
    person = open_window()
    person.go(StepId.BUDGET)
    person.fill("budget.net", "about a lot")
    line = person.line("budget.net")
    assert line.text() == "about a lot"
    assert line.property("invalid") is True
    assert "is not a number" in person.words(person.field("budget.net"))
    assert person.session.project.budget.net is None
    assert person.step(StepId.BUDGET).state == "wrong"
    assert "Budget, net" in person.step(StepId.BUDGET).note
    person.go(StepId.OFFER)
    person.go(StepId.BUDGET)
    assert person.line("budget.net").text() == "about a lot"
    person.fill("budget.net", "150,000.50")
    assert str(person.session.project.budget.net) == "150000.50"
    assert person.step(StepId.BUDGET).state == "done"


@pytest.mark.slow
def test_field_bounds_come_from_the_model(open_window: OpenWindow) -> None:
    person = open_window()
    person.go(StepId.AVAILABILITY)
    person.fill("availability.node_failures", "17")
    assert "at most 16" in person.words(person.field("availability.node_failures"))
    person.fill("availability.node_failures", "2")
    assert person.session.project.availability is not None
    assert person.session.project.availability.node_failures == 2
    person.fill("availability.node_failures", "")
    # Clearing the last answer resets the whole section to unspecified.
    assert person.session.project.availability is None


@pytest.mark.slow
def test_unknown_is_never_zero(open_window: OpenWindow) -> None:
    person = open_window()
    person.go(StepId.EXISTING)
    person.fill("existing.switch_gbps", "25 Gbit/s")
    assert person.session.project.existing.switch_gbps == 25
    person.fill("existing.switch_gbps", "unknown")
    assert person.session.project.existing.switch_gbps is None
    person.choose("existing.quorum_host", "on an existing machine")
    assert person.session.project.existing.quorum_host is True
    person.choose("existing.quorum_host", "on the storage system")
    existing = person.session.project.existing
    assert (existing.quorum_host, existing.qdevice_on_storage) == (None, True)
    assert person.step(StepId.EXISTING).state == "done"


@pytest.mark.slow
def test_undo_steps_are_named_and_merge_keystrokes(open_window: OpenWindow) -> None:
    person = open_window()
    undo = person.window.actions_["undo"]
    assert not undo.isEnabled()
    person.fill("customer.name", "Muster")
    person.fill("customer.contact", "Eva")
    assert undo.toolTip() == "Undo: Contact (Ctrl+Z)"
    person.press("Ctrl+Z")
    assert person.session.project.customer.contact == ""
    assert person.line("customer.contact").text() == ""
    person.press("Ctrl+Z")
    assert person.session.project.customer.name == ""
    assert not undo.isEnabled()
    assert not person.session.dirty
    person.press("Ctrl+Y")
    person.press("Ctrl+Shift+Z")
    assert person.line("customer.name").text() == "Muster"
    assert person.line("customer.contact").text() == "Eva"


@pytest.mark.slow
def test_only_the_latest_assessment_is_shown(open_window: OpenWindow) -> None:
    gate = threading.Event()
    started = threading.Event()
    sized_titles = []

    def slow_size(project: Project, on: date, **options: bool) -> Assessment:
        sized_titles.append(project.title)
        if project.title == "first":
            started.set()
            gate.wait(10)
        assessment = fakes.size(project, on)
        return replace(assessment, demand=replace(assessment.demand, guests=len(project.title)))

    person = open_window(fakes.services(slow_size))
    workload = sample.project().workload
    person.session.open(Project(format="rackwright-project/1", title="first", workload=workload), None)
    person.qtbot.waitUntil(started.is_set)
    person.press("Ctrl+E")  # opens Documents without waiting for the sizing
    person.click(person.found(QPushButton, "document-offer"))
    person.click(person.found(QPushButton, "more-customer"))
    guest_counts: list[int] = []
    person.session.assessed.connect(lambda: guest_counts.append(person.session.assessment.demand.guests))
    person.fill("title", "a longer title")
    gate.set()
    person.wait()
    assert guest_counts == [len("a longer title")]
    assert sized_titles[0] == "first"
    assert sized_titles[-1] == "a longer title"


@pytest.mark.slow
def test_steps_are_visited_in_any_order_by_mouse_and_keys(open_window: OpenWindow) -> None:
    person = open_window()
    for step in reversed(WIZARD_STEPS):
        person.go(step.id)
    for number, step in enumerate(WIZARD_STEPS, 1):
        person.press(f"Ctrl+{number}")
        assert person.window.view.step is step.id
    person.press("Alt+Right")
    assert person.found(QPushButton, "tab-documents").isChecked()
    assert not person.window.view.next_button.isVisible()
    person.press("Alt+Left")
    assert person.found(QPushButton, "tab-prices").isChecked()
    person.press("Alt+Left")
    assert person.window.view.step is StepId.DESIGN
    person.press("Alt+Right")
    assert person.window.view.step is StepId.OFFER
    person.step(StepId.OFFER).setFocus()
    person.press("Up")
    person.press("Space")
    assert person.window.view.step is StepId.DESIGN
    person.click(person.window.view.back_button)
    person.click(person.window.view.next_button)
    assert person.window.view.step is StepId.DESIGN


@pytest.mark.slow
def test_a_step_reports_its_missing_input(open_window: OpenWindow) -> None:
    person = open_window()
    assert person.step(StepId.WORKLOAD).state == "open", "a new project is no error"
    person.go(StepId.BUDGET)
    assert person.step(StepId.WORKLOAD).state == "wrong"
    assert person.step(StepId.WORKLOAD).note == "VMs: none yet"
    assert "needs attention" in person.step(StepId.WORKLOAD).accessibleName()
    assert person.step(StepId.SITES).state == "open"
    person.go(StepId.AVAILABILITY)
    person.session.apply_change(with_answer(person.session.project, "availability.survive_site_loss", True), None)
    person.wait()
    assert person.step(StepId.AVAILABILITY).note == "Site failure: needs a second site"
    person.choose("availability.survive_site_loss", "no")
    assert person.step(StepId.AVAILABILITY).state == "done"


@pytest.mark.slow
def test_sites_are_renamed_everywhere(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.open(sample.project(), None)
    person.open_site_details()
    person.cell("sites", 0, 0, "Wien")
    assert person.session.project.site_links[0].between == ("Wien", "Graz")
    person.cell("site_links", 0, 2, "soon")
    assert "is not a number" in person.table("site_links").messages.text()
    person.cell("site_links", 0, 2, "1,5")
    assert person.session.project.site_links[0].rtt_ms == Fraction(3, 2)
    person.cell("sites", 1, 0, "Wien")
    assert "two sites have the same name" in person.table("sites").messages.text()
    person.press("Ctrl+Z")
    person.select_row("sites", 1)
    person.click(person.table("sites").delete_button)
    assert [site.name for site in person.session.project.sites] == ["Wien", "Linz"]
    assert person.session.project.site_links == ()


@pytest.mark.slow
def test_switching_to_german_keeps_answers_and_parses_decimal_commas(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.open(sample.project(), None)
    person.go(StepId.BUDGET)
    person.fill("budget.net", "nonsense")
    menu = person.window.top_bar.language_button.menu()
    next(action for action in menu.actions() if action.text() == "Deutsch").trigger()
    person.qtbot.waitUntil(lambda: person.window.view.next_button.text() == "Weiter")
    person.wait()
    assert person.window.view.step is StepId.BUDGET
    assert person.line("budget.net").text() == "nonsense"
    person.fill("budget.net", "150.000,50")
    assert str(person.session.project.budget.net) == "150000.50"
    person.open_site_details()
    person.cell("site_links", 0, 2, "2,5")
    assert person.session.project.site_links[0].rtt_ms == Fraction(5, 2)
    assert person.step(StepId.WORKLOAD).note == "255 VMs"
    assert person.session.services.preferences.get("language") == "de"


@pytest.mark.slow
def test_import_from_the_menu_on_the_start_page_opens_a_new_project(open_window: OpenWindow, tmp_path: Path) -> None:
    person = open_window(answers=fakes.Answers(importing=[tmp_path / "rv.xlsx"]))
    person.window.show_start()
    person.press("Ctrl+I")
    person.wait()
    assert (person.window.at_start, person.window.view.step) == (False, StepId.WORKLOAD)
    assert sum(group.count for group in person.session.project.workload.groups) == 10


@pytest.mark.slow
def test_an_inventory_is_imported_and_the_offer_exported(open_window: OpenWindow, tmp_path: Path) -> None:
    person = open_window(answers=fakes.Answers(importing=[tmp_path / "rv.xlsx"], directory=tmp_path))
    person.fill("customer.name", "Muster")
    person.go(StepId.WORKLOAD)
    person.click(person.found(QPushButton, "import"))
    person.wait()
    assert person.session.project.customer.name == "Muster"
    assert person.step(StepId.WORKLOAD).note == "Import: 1 point to check"
    assert sum(group.count for group in person.session.project.workload.groups) == 10
    person.click(person.window.view.next_button)
    person.click(person.found(QPushButton, "import-doubts"))
    assert "2 templates were left out" in person.words()
    person.press("Ctrl+Z")
    assert person.session.project.workload.groups == ()
    person.press("Ctrl+Y")
    person.wait()
    person.save_document()
    assert json.loads((tmp_path / "offer.pdf").read_text(encoding="utf-8")) == ["customer", "en", "Muster"]
    assert "Saved: offer.pdf, offer.xlsx" in person.words(person.window)
    person.click(person.found(QPushButton, "open-folder"))
    assert person.answers.folders == [tmp_path]


@pytest.mark.slow
def test_recommendation_shows_calculations_and_excluded_topologies(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.open(sample.project(), None)
    person.go(StepId.DESIGN)
    person.wait()
    assert "4 nodes with Ceph" in person.words()
    fold = open_detail(person, "alternatives").others.impossible_button
    assert (fold.accessibleName().split()[0], fold.isChecked()) == ("10", False)
    assert "Single node, ZFS" not in person.words()
    person.click(fold)
    assert "Single node, ZFS" in person.words()


@pytest.mark.slow
def test_without_failure_tolerance_the_panel_shows_normal_operation(open_window: OpenWindow) -> None:
    def size_without_failover(project: Project, on: date, **options: bool) -> Assessment:
        design = sample.design()
        return sample.assessment(replace(design, compute=replace(design.compute, failures_tolerated=0)))

    person = open_window(fakes.services(size_without_failover))
    person.session.open(sample.project(), None)
    person.wait()
    assert person.window.view.panel.figures["cores"].name.text() == "Cores"
    compute = sample.design().compute
    assert person.figure("cores") == f"{compute.cores_needed} of {compute.cores_available}"


@pytest.mark.slow
def test_keys_typed_while_a_page_is_built_reach_that_page(open_window: OpenWindow) -> None:
    person = open_window()
    view = person.window.view
    QTest.keyClick(person.focus(), Qt.Key.Key_5, Qt.KeyboardModifier.ControlModifier)
    assert view.scheduler.busy
    assert view.step is StepId.BUDGET
    QTest.keyClicks(person.focus(), "4200")
    # Request another page before that one is built.
    person.session.navigation.offer_tab = "documents"
    person.session.documents.choose("offer")
    view.go_to_step(StepId.OFFER)
    QTest.keyClick(person.focus(), Qt.Key.Key_Return)  # This opens the first row.
    QTest.keyClicks(person.focus(), "Offer")
    person.rest()
    project = person.session.project
    assert project.budget.net == 4200
    assert person.line("customer.name").text() == "Offer"


@pytest.mark.slow
def test_a_click_while_a_page_is_built_is_handled(open_window: OpenWindow) -> None:
    person = open_window()
    view = person.window.view
    for step in (StepId.DESIGN, StepId.AVAILABILITY, StepId.SITES):
        QTest.mouseClick(person.step(step), Qt.MouseButton.LeftButton)
        assert view.scheduler.busy
        QApplication.processEvents()
    person.rest()
    assert view.step is StepId.SITES
    assert view.stack.currentWidget() is view.pages[StepId.SITES]
    # A partly built page is discarded.
    assert StepId.DESIGN not in view.pages
    person.go(StepId.DESIGN)
    assert view.stack.currentWidget() is view.pages[StepId.DESIGN]


@pytest.mark.slow
def test_an_empty_result_links_to_the_incomplete_step(open_window: OpenWindow) -> None:
    person = open_window()
    for step in (StepId.DESIGN, StepId.OFFER):
        person.go(step)
        person.wait()
        button = person.found(QPushButton, "to-missing")
        assert button.text() == "Go to “Workload”"
        person.click(button)
        assert person.window.view.step is StepId.WORKLOAD
    person.use_table_menu(person.table("workload.groups"), "Add")
    person.wait()
    person.go(StepId.DESIGN)
    assert not [link for link in person.window.findChildren(QPushButton, "to-missing") if link.isVisible()]
