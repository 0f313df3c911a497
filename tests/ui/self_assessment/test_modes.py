"""Plain mode and expert mode edit the same project."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLabel, QLineEdit, QPushButton, QWidget

from tests.support.documents import sample
from tests.support.ui import fakes
from tests.support.ui.person import Person
from tests.support.ui.self_assessment import choose_answer, open_with_answers, switch_to_plain_mode, tab_to
from wizard.app import build_services
from wizard.flow.opening import open_project
from wizard.flow.steps import WIZARD_STEPS, StepId
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.project import Project
from wizard.model.values.units import GIB
from wizard.persistence.projects import read_project
from wizard.self_assessment.questions import is_marked_unknown, selected_option, selected_options, survey_answers
from wizard.ui.files.dialogs import UnsavedChoice
from wizard.ui.pages.self_assessment_result import PlainResultPage
from wizard.ui.self_assessment.question import QuestionCard

pytestmark = pytest.mark.slow


OpenWindow = Callable[..., Person]


def test_switching_modes_keeps_every_answer(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.open(sample.project(), None)
    person.go(StepId.BUDGET)
    person.fill("budget.net", "about a lot")
    before = person.session.project
    for _ in range(4):
        person.session.set_plain(plain=not person.session.plain)
        person.rest()
        for step in WIZARD_STEPS:
            person.window.view.go_to(list(StepId).index(step.id))
            person.wait()
    assert person.session.project == before
    person.go(StepId.BUDGET)
    assert person.line("budget.net").text() == "about a lot"


def test_a_plain_answer_appears_in_the_expert_field(open_window: OpenWindow) -> None:
    person = open_window()
    switch_to_plain_mode(person)
    titles = [button.title for button in person.window.view.rail.buttons]
    assert titles == ["Four questions", "Your result"]
    person.session.open(with_answer(person.session.project, "availability.rto_minutes", 15), None)
    person.wait()
    person.go(StepId.AVAILABILITY)
    choose_answer(person, "downtime", "an hour")
    person.go(StepId.WORKLOAD)
    person.session.open(with_answer(person.session.project, "workload.growth_percent_per_year", 10), None)
    person.wait()
    choose_answer(person, "growth", "I don’t know")
    person.click(person.found(QPushButton, "staff-medium"))
    assert person.window.actions_["undo"].toolTip() == "Undo: Number of staff (Ctrl+Z)"
    person.press("Ctrl+M")
    person.qtbot.waitUntil(lambda: not person.session.plain)
    person.wait()
    person.go(StepId.AVAILABILITY)
    assert person.line("availability.rto_minutes").text() == "60"
    person.go(StepId.WORKLOAD)
    assert person.line("workload.growth_percent_per_year").placeholderText() == "0"
    assert "does not know" in person.words(person.field("workload.growth_percent_per_year"))
    assert person.step(StepId.WORKLOAD).state == "question"
    person.fill("workload.growth_percent_per_year", "15")
    assert "workload.growth_percent_per_year" not in person.session.project.unknown
    person.go(StepId.AVAILABILITY)
    person.fill("availability.rto_minutes", "45")
    switch_to_plain_mode(person)
    assert "A different answer is set in expert mode" in person.words()
    choose_answer(person, "downtime", "half a day")
    assert person.session.project.availability.rto_minutes == 720
    person.press("Ctrl+Z")
    assert person.session.project.availability.rto_minutes == 45


def test_the_partner_opens_the_customers_self_assessment(open_window: OpenWindow, tmp_path: Path) -> None:
    customer = open_window(answers=fakes.Answers(saving=tmp_path / "self.json"))
    customer.window.show_start()
    customer.click(customer.found(QPushButton, "self-assessment"))
    assert customer.session.plain
    customer.go(StepId.WORKLOAD)
    unknown = ("availability.rto_minutes", "availability.rpo_minutes")
    customer.session.open(customer.session.project.model_copy(update={"unknown": unknown}), None)
    open_with_answers(customer, people="25")
    customer.click(customer.found(QPushButton, "staff-medium"))
    for question in ("downtime", "loss"):
        choose_answer(customer, question, "I don’t know")
    customer.wait()
    customer.go(StepId.DESIGN)
    text = customer.words()
    assert "An estimate" in text
    assert customer.found(QLabel, "estimated-price").text().startswith("about ")
    assert not {"Ceph", "quorum", "RTO"} & set(text.split())
    customer.go(StepId.OFFER)
    customer.fill("customer.name", "Musterladen e.U.")
    customer.window.actions_["answers"].trigger()
    saved = read_project(tmp_path / "self.json")
    assert saved.customer.name == "Musterladen e.U."

    partner = open_window(answers=fakes.Answers(opening=tmp_path / "self.json", leaving=UnsavedChoice.DISCARD))
    partner.press("Ctrl+O")
    partner.wait()
    assert partner.session.project == saved
    assert not partner.session.plain
    text = partner.words()
    assert "Open questions" in text
    assert "How many people in your organisation use computers?" in text
    assert "about 25" in text
    buttons = partner.window.findChildren(QPushButton)
    link = next(button for button in buttons if button.accessibleName().startswith("Answer: If a server"))
    partner.window.view.stack.currentWidget().ensureWidgetVisible(link)
    partner.click(link)
    partner.qtbot.waitUntil(lambda: partner.window.view.step is StepId.AVAILABILITY)
    partner.fill("availability.rto_minutes", "30")
    partner.go(StepId.OFFER)
    assert "If a server fails" not in partner.words()


def test_the_open_questions_stay_visible_while_they_are_refreshed(open_window: OpenWindow) -> None:
    customer = open_window()
    customer.session.open(customer.session.project.model_copy(update={"unknown": ("availability.rto_minutes",)}), None)
    customer.wait()
    customer.go(StepId.WORKLOAD)
    card = customer.found(QWidget, "open-questions")
    card.refresh()
    assert any("assumed: half a day" in label.text() for label in card.findChildren(QLabel) if label.isVisible())


def test_a_lay_customer_answers_everything_by_keyboard(open_window: OpenWindow, tmp_path: Path) -> None:
    person = open_window(build_services(), fakes.Answers(directory=tmp_path))
    person.window.show_start()
    tab_to(person, "Self-assessment")
    person.press("Space")
    person.qtbot.waitUntil(lambda: person.session.plain and not person.window.at_start)
    tab_to(person, "Or count servers")
    person.write("12")
    page = person.window.view.stack.currentWidget()
    person.press("Tab")
    open_with_answers(person, special="none")
    for card in page.findChildren(QuestionCard):
        question = card.question
        for _ in range(120):
            if person.focus() is card.buttons[0]:
                break
            person.press("Tab")
        if question.multiple:
            for key in ("Tab", "Space", "Tab", "Space"):
                person.press(key)
            assert len(selected_options(question, person.session.project)) == 2, question.id
        else:
            person.press("Right" if card.buttons[1].y() == card.buttons[0].y() else "Down")
            person.press("Space")
            assert selected_option(question, person.session.project) is question.visible_options[1], question.id
        assert not is_marked_unknown(question, person.session.project)
    person.press("Ctrl+2")
    person.wait()
    assert person.window.view.step is StepId.DESIGN
    assert "An estimate" in person.words()
    assert person.session.project.survey["special"] == "gpu,dongle"
    tab_to(person, "Save the report")
    person.press("Space")
    person.wait()
    saved = open_project(tmp_path / "Self-assessment.pdf")
    summary = {str(question): str(answers) for question, answers in survey_answers(saved)}
    dongle_label = "USB keys that an application needs to run (dongles)"
    assert summary["Do you have any special requirements?"] == f"graphics cards, CAD or AI, {dongle_label}"


def test_an_empty_plain_result_links_to_the_missing_question(open_window: OpenWindow) -> None:
    person = open_window()
    switch_to_plain_mode(person)
    person.go(StepId.DESIGN)
    page = person.window.view.stack.currentWidget()
    assert isinstance(page, PlainResultPage)
    assert not page.total.isVisible()
    assert page.placeholder.button.text() == "Go to “Four questions”"
    person.click(page.placeholder.button)
    assert person.window.view.step is StepId.WORKLOAD
    assert person.step(StepId.WORKLOAD).note == "Servers: none yet"
    person.click(person.found(QPushButton, "staff-medium"))
    person.wait()
    person.go(StepId.DESIGN)
    person.wait()
    assert page.total.isVisible()
    assert not page.placeholder.isVisible()


def test_unknown_clears_the_other_answers_of_a_multiple_choice(open_window: OpenWindow) -> None:
    person = open_window()
    switch_to_plain_mode(person)
    open_with_answers(person, keep="none")
    card = person.found(QuestionCard, "question-keep")
    choose_answer(person, "keep", "servers")
    choose_answer(person, "keep", "a tape drive for backups")
    assert [button.isChecked() for button in card.buttons] == [False, True, False, True, False, False]
    choose_answer(person, "keep", "I don’t know")
    assert [button.isChecked() for button in card.buttons] == [False] * 5 + [True]
    choose_answer(person, "keep", "none")
    choose_answer(person, "keep", "servers")
    assert [button.isChecked() for button in card.buttons] == [False, True, False, False, False, False]
    person.press("Ctrl+Z")
    assert [button.isChecked() for button in card.buttons] == [True, False, False, False, False, False]


def test_a_workload_is_created_from_totals_alone(open_window: OpenWindow) -> None:
    person = open_window()
    switch_to_plain_mode(person)
    person.go(StepId.WORKLOAD)
    open_with_answers(person, people="50")
    guests, disk = (person.found(QLineEdit, f"sum-{key}") for key in ("guests", "disk"))
    assert guests.placeholderText() == ""
    disk.setFocus()
    person.write("lots")
    person.press("Return")
    assert "is not a valid size" in person.words()
    assert person.session.project.workload.groups == ()
    person.press("Ctrl+A")
    person.write("2 TB")
    person.press("Return")
    assert [(group.count, group.disk) for group in person.session.project.workload.groups] == [
        (8, 205 * GIB),
        (2, 204 * GIB),
    ]
    assert guests.placeholderText() == "assumed: 10"
    assert "workload.groups" in person.session.project.unknown


def test_an_implausible_total_shows_its_unit_and_is_questioned(open_window: OpenWindow) -> None:
    person = open_window()
    switch_to_plain_mode(person)
    person.go(StepId.WORKLOAD)
    guests, disk = (person.found(QLineEdit, f"sum-{key}") for key in ("guests", "disk"))
    for edit, text in ((guests, "10"), (disk, "4 GB")):
        edit.setFocus()
        person.write(text)
    person.press("Tab")
    assert disk.text() == "4 GB"
    assert "Did you mean 4 TiB?" in person.words()
    person.found(QPushButton, "sum-correct").click()
    assert sum(group.count * group.disk for group in person.session.project.workload.groups) == 4096 * GIB
    assert disk.text() == "4 TB"
    assert "Did you mean" not in person.words()


def _leaf_field_paths(model: Any, path: str = "") -> list[str]:
    paths = []
    for name, field in model.model_fields.items():
        nested_model = next(
            (
                annotation
                for annotation in [field.annotation, *getattr(field.annotation, "__args__", ())]
                if isinstance(annotation, type) and hasattr(annotation, "model_fields")
            ),
            None,
        )
        if name in ("options", "unnamed_designs", "comparison"):  # edited under Alternatives
            continue
        # The offer, sent revisions and tender answers are not sizing parameters.
        if name not in (
            "offer",
            "revisions",
            "next_revision",
            "tender",
            "tender_sections",
            "tender_marks",
            "tender_schedule",
            "customer_answers",
            "handover",
            "configuration",
        ):
            paths += _leaf_field_paths(nested_model, f"{path}{name}.") if nested_model else [f"{path}{name}"]
    return paths


def test_every_parameter_can_be_reached_in_expert_mode(open_window: OpenWindow) -> None:
    """Every project field has an expert-mode control, with these exceptions.

    ``survey`` and ``unknown`` are written by the plain questions, and inventory data comes from the import. A server's
    drives and ports are each entered in one line, and an extension option is chosen on its card. A server's
    ``core_share`` is looked up from its processor; only a project file overrides it. A configuration is edited in the
    bill, or given in a project file. ``catalogue_currency`` is recorded with the first amount.
    """
    person = open_window()
    person.session.open(sample.project(), None)
    reachable: set[str] = set()
    for step in WIZARD_STEPS:
        person.go(step.id)
        reachable |= person.paths()
    person.go(StepId.EXISTING)
    person.window.view.pages[StepId.EXISTING].more.button.setChecked(True)  # Folded rows are built on demand.
    person.click(person.found(QPushButton, "open-subscriptions"))
    reachable |= person.paths()
    person.open_document()
    reachable |= person.paths()
    person.open_rules()
    reachable |= person.paths()
    imported = (
        "inventory.",
        "workload.groups.members",
        "workload.groups.measured.",
        "workload.groups.stopped",
        "workload.groups.keeps_memory",
        "existing.datastores.",
        "existing.storage.imported_size",
        "existing.storage.assumed_kind",
        "workload.obstacles.",
        "existing.servers.drives.",
        "existing.servers.ports.",
        "existing.servers.core_share",
        "existing.ceph_pools.",
        "existing.replication",
        "existing.spare_",  # segments of Hardware reuse
        "preferences.ups_model",  # picked under “+ Add item”
        "existing.storage_used",
        "existing.storage_fill_percent",
    )
    expected = {path for path in _leaf_field_paths(Project) if not path.startswith(imported)}
    # A site's pins share the configurator's rows with the project's, and reduced rules the boxes of the waived ones.
    expected = {path.replace("sites.preferences.", "preferences.") for path in expected} - {"preferences.reduced"}
    # So do those of a further cluster, which a group's column creates. Its switches appear once there is one.
    expected = {path for path in expected if not path.startswith("clusters.")}
    expected -= {"existing.servers.reusable"}  # set by the cards of the ways
    expected -= {"existing.switch_connector"}  # set with the speed of the switches
    expected -= {f"backup.{name}" for name in ("wanted", "target")}  # set by the backup's rows
    expected = {path.partition(".gpu.")[0] + ".gpu" if ".gpu." in path else path for path in expected}  # one column
    written_by_the_program = {"format", "catalogue_currency", "survey", "unknown", "existing.way", "automatic"}
    written_by_the_program.add("offer.discount_rest_net")  # by a target price
    # The card of the subscriptions has a row for the level.
    written_by_the_program |= {"existing.subscription", "existing.subscriptions.assumed"}
    expected -= {"existing.renewal_only"}  # set by links and priced rows
    missing = expected - written_by_the_program - reachable
    # The manufacturers and the subscription levels have priced lists, and the services a priced tick.
    priced = ("preferences.vendor", "preferences.backup_subscription", "budget.counts_services")
    recorded = ("kept_for.", "hand_changes.", "budget.concessions.", "existing.sold_with.", "existing.contracts.")
    assert sorted(path for path in missing if not path.startswith((*recorded, *priced))) == []


def test_a_click_during_a_language_switch_is_handled(open_window: OpenWindow) -> None:
    person = open_window()
    old_content = person.window.content
    person.session.set_language("de")
    assert person.window.content is old_content
    QApplication.processEvents()
    QTest.mouseClick(person.step(StepId.BUDGET), Qt.MouseButton.LeftButton)
    QApplication.processEvents()
    assert person.window.content is old_content
    person.rest()
    assert person.window.content is not old_content
    assert person.window.view.step is StepId.BUDGET
    assert "Wie hoch ist das Budget?" in person.words()
    assert person.focus() is person.line("budget.net")


def test_a_mode_switch_waits_until_a_pressed_button_is_released(open_window: OpenWindow) -> None:
    person = open_window()
    old_content = person.window.content
    person.session.set_plain(plain=True)
    QTest.mousePress(person.step(StepId.SITES), Qt.MouseButton.LeftButton)
    for _ in range(100):
        QApplication.processEvents()
    assert person.window.content is old_content
    QTest.mouseRelease(person.step(StepId.SITES), Qt.MouseButton.LeftButton)
    person.rest()
    assert person.window.content is not old_content
    assert person.window.view.step is StepId.SITES
    assert "Where will the servers run?" in person.words()


def test_text_typed_during_a_language_switch_is_kept(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.open(sample.project(), None)
    person.go(StepId.WORKLOAD)
    person.session.set_language("de")
    table = person.table("workload.groups").view
    table.setCurrentIndex(table.model().index(0, 0))
    table.setFocus()
    for letter in "Mail and files":
        QTest.keyClick(person.focus(), letter)
    # Switch the language again before the first switch has finished.
    person.session.set_language("en")
    person.rest()
    assert person.session.project.workload.groups[0].name == "Mail and files"
    assert "What needs to run?" in person.words()
    # The language changes while a page is still being built and the user is already typing into it.
    QTest.keyClick(person.focus(), Qt.Key.Key_5, Qt.KeyboardModifier.ControlModifier)
    person.session.set_language("de")
    QTest.keyClicks(person.focus(), "4200")
    person.rest()
    assert person.session.project.budget.net == 4200
    assert "Wie hoch ist das Budget?" in person.words()
