"""The start page: templates, and files dropped onto the window."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest
from openpyxl import Workbook
from PySide6.QtCore import QMimeData, Qt, QUrl
from PySide6.QtGui import QDragEnterEvent, QDragLeaveEvent
from PySide6.QtWidgets import QApplication, QLabel, QPushButton

from tests.support.documents import sample
from tests.support.ui import fakes
from tests.support.ui.dropping import DragPoint, drop_files
from tests.support.ui.person import Person
from tests.support.ui.tool_scenes import wait_for_tool
from wizard.flow.quoting import write_quote
from wizard.flow.steps import StepId
from wizard.model.values.text import ENGLISH
from wizard.persistence.languages import language
from wizard.persistence.projects import write_project
from wizard.project.examples import PROJECT_TEMPLATES, ProjectTemplate, project_from_template
from wizard.ui.files.dialogs import UnsavedChoice
from wizard.ui.prices.tool import PricesTool
from wizard.ui.tender.tool import TenderTool

OpenWindow = Callable[..., Person]


@pytest.mark.slow
@pytest.mark.parametrize("template", PROJECT_TEMPLATES, ids=lambda template: template.id)
def test_each_template_opens_without_its_customer(open_window: OpenWindow, template: ProjectTemplate) -> None:
    person = open_window()
    person.window.show_start()
    person.click(person.example(template.id))
    assert not person.window.at_start
    assert person.window.view.step is StepId.DESIGN
    project = person.session.project
    assert project.workload.groups
    assert project.customer.name == ""
    assert not person.session.dirty
    person.wait()
    assert person.session.assessment is not None


@pytest.mark.parametrize("template", PROJECT_TEMPLATES, ids=lambda template: template.id)
def test_each_template_is_translated_into_german(template: ProjectTemplate) -> None:
    english = project_from_template(template, ENGLISH)
    german = project_from_template(template, language("de"))
    assert german.customer.language == "de"
    translated = set(language("de").messages)
    names = [group.name for group in english.workload.groups] + [english.title]
    assert [name for name in names if name not in translated] == []
    assert english.workload.groups[0].name != german.workload.groups[0].name
    assert len(english.site_links) == len(german.site_links)


@pytest.mark.slow
def test_visiting_the_start_page_keeps_unsaved_changes(open_window: OpenWindow) -> None:
    person = open_window(answers=fakes.Answers(leaving=UnsavedChoice.CANCEL))
    person.fill("title", "Mine")
    person.press("Ctrl+N")
    assert person.window.at_start
    person.click(person.example("fleet"))
    assert person.answers.asked == 1
    assert person.session.project.title == "Mine"
    person.click(person.found(QPushButton, "back-to-project"))
    assert not person.window.at_start
    assert person.line("title").text() == "Mine"
    person.answers.leaving = UnsavedChoice.DISCARD
    person.press("Ctrl+N")
    person.click(person.found(QPushButton, "template-empty"))
    assert person.session.project.title == ""


def drop_hint_text(person: Person, *paths: Path) -> str:
    """Return the overlay text shown while the files are dragged over the window."""
    data = QMimeData()
    data.setUrls([QUrl.fromLocalFile(str(path)) for path in paths])
    actions = Qt.DropAction.CopyAction
    buttons = Qt.MouseButton.LeftButton
    modifiers = Qt.KeyboardModifier.NoModifier
    QApplication.sendEvent(person.window, QDragEnterEvent(DragPoint(9, 9), actions, data, buttons, modifiers))
    overlay = person.window.drop_overlay
    text = f"{overlay.title.text()} {overlay.text.text()}"
    assert overlay.title.text() in overlay.accessibleName()
    assert not person.window.grab().isNull()
    QApplication.sendEvent(person.window, QDragLeaveEvent())
    person.qtbot.waitUntil(lambda: not overlay.isVisible())
    return text


@pytest.mark.slow
@pytest.mark.parametrize("at_start", [True, False])
def test_the_drop_overlay_describes_the_action_for_each_file_type(
    open_window: OpenWindow, tmp_path: Path, at_start: bool
) -> None:
    person = open_window()
    if at_start:
        person.window.show_start()
    project = tmp_path / "one.json"
    prices = tmp_path / "prices.csv"
    inventory = tmp_path / "RVTools_tabvInfo.csv"
    write_project(sample.project(), project)
    prices.write_text("Artikelnummer;Bezeichnung;EK netto\nA-1;Server;100,00\n", encoding="utf-8")
    inventory.write_text("VM,Powerstate,CPUs\nweb,poweredOn,2\n", encoding="utf-8")
    book = tmp_path / "rv.xlsx"
    listing = tmp_path / "list.xlsx"
    photo = tmp_path / "<b>photo & co.png"
    for path, sheet, cells in ((book, "vInfo", ("VM", "CPUs")), (listing, "Tabelle1", ("MPN", "List price"))):
        workbook = Workbook()
        workbook.active.title = sheet
        workbook.active.append(cells)
        workbook.save(path)
    photo.write_bytes(b"\x89PNG\r\n\x1a\n\0\0")
    offer, _ = write_quote(sample.offer(), tmp_path, ENGLISH)
    assert drop_hint_text(person, project).startswith("Open this project one.json")
    assert drop_hint_text(person, offer).startswith("Open the project in this PDF")
    assert drop_hint_text(person, prices).startswith("Import this price list or quote prices.csv")
    assert drop_hint_text(person, listing).startswith("Import this price list or quote list.xlsx")
    inventories = drop_hint_text(person, book), drop_hint_text(person, inventory)
    assert inventories[0].startswith("Import this VM list")
    assert ("Starts a new project" in inventories[0]) == at_start
    assert inventories[1].startswith("Import this VM list")
    assert drop_hint_text(person, book, inventory).startswith("Import 2 files as one VM list")
    for unreadable in (photo, tmp_path / "missing.xlsx"):
        assert drop_hint_text(person, unreadable).startswith("This cannot be imported You can drop")
    assert drop_hint_text(person, project, prices).startswith("This cannot be imported")


@pytest.mark.slow
@pytest.mark.parametrize("is_dropped", [True, False])
def test_a_dropped_or_opened_price_list_opens_the_prices_tool(
    open_window: OpenWindow, tmp_path: Path, is_dropped: bool
) -> None:
    prices = tmp_path / "prices.csv"
    prices.write_text("Artikelnummer;Bezeichnung;EK netto\nA-1;Server;100,00\n", encoding="utf-8")
    person = open_window(answers=fakes.Answers(opening=prices))
    person.window.show_start()
    if is_dropped:
        drop_files(person, prices)
    else:
        person.window.files.browse_and_open()
    tool = person.window.tools.current
    assert isinstance(tool, PricesTool)
    person.qtbot.waitUntil(lambda: not tool.busy)
    tool.reject()
    assert person.window.at_start


@pytest.mark.slow
def test_a_dropped_requirement_list_needs_an_open_project(open_window: OpenWindow, tmp_path: Path) -> None:
    path = tmp_path / "criteria.csv"
    path.write_text("Nr;Anforderung;Art;Antwort\n1;Mindestens drei Server;A;\n", encoding="utf-8")
    person = open_window()
    person.window.show_start()
    drop_files(person, path)
    assert person.answers.shown_faults[0][0] == "Open the project first"
    assert person.window.at_start
    person.session.open(sample.project(), None)
    person.window.show_project()
    drop_files(person, path)
    tool = person.window.tools.current
    assert isinstance(tool, TenderTool)
    person.qtbot.waitUntil(lambda: tool.opened_list is not None)
    assert [requirement.text for requirement in tool.opened_list.requirement_list.requirements] == [
        "Mindestens drei Server"
    ]
    wait_for_tool(tool)
    tool.reject()


@pytest.mark.slow
def test_a_dropped_inventory_becomes_a_project(open_window: OpenWindow, tmp_path: Path) -> None:
    person = open_window()
    person.window.show_start()
    drop_files(person, tmp_path / "rv.xlsx")
    assert not person.window.at_start
    assert person.window.view.step is StepId.WORKLOAD
    assert person.session.project.workload.groups[-1].name == "4 vCPU, 16 GiB"
    person.go(StepId.WORKLOAD)
    person.fill("workload.years", "5")
    drop_files(person, tmp_path / "rv.xlsx")
    # Dropping an inventory onto an open project changes only its guests.
    assert person.session.project.workload.years == 5


@pytest.mark.slow
def test_a_dropped_project_opens_and_a_broken_one_changes_nothing(open_window: OpenWindow, tmp_path: Path) -> None:
    path = tmp_path / "one.json"
    broken = tmp_path / "broken.json"
    write_project(sample.project(), path)
    broken.write_text("{", encoding="utf-8")
    person = open_window()
    person.window.show_start()
    drop_files(person, path)
    assert person.session.project == sample.project()
    drop_files(person, broken)
    assert person.session.project == sample.project()
    assert "broken.json" in person.answers.shown_faults[0][0]


@pytest.mark.slow
def test_a_dropped_offer_pdf_opens_its_project_and_is_not_overwritten(open_window: OpenWindow, tmp_path: Path) -> None:
    offer = sample.offer()
    path, _ = write_quote(offer, tmp_path, ENGLISH)
    before = path.read_bytes()
    person = open_window()
    person.window.show_start()
    drop_files(person, path)
    assert person.session.project == offer.project
    assert person.session.path is None
    person.answers.saving = tmp_path / "saved.json"
    assert person.window.files.save()
    assert path.read_bytes() == before


@pytest.mark.slow
def test_the_start_page_changes_its_language(open_window: OpenWindow) -> None:
    person = open_window()
    person.window.show_start()
    person.session.set_language("de")
    person.rest()
    assert person.window.at_start
    assert "auslegen und kalkulieren" in person.words(person.window.start_page)


@pytest.mark.slow
def test_the_import_starts_at_the_samples_only_for_the_tutorial(open_window, tmp_path, monkeypatch):
    person = open_window()
    files = person.window.files
    own = tmp_path / "own"
    chosen = [own / "vms.csv", tmp_path / "sample-rvtools.xlsx", own / "vms.csv"]
    folders = []

    def ask(parent, initial):
        folders.append(initial)
        return [chosen.pop(0)]

    monkeypatch.setattr(person.answers, "ask_inventory_files", ask)
    monkeypatch.setattr(files, "handle_files", lambda *args, **options: None)
    files.import_inventory()
    person.answers.directory = tmp_path
    files.save_sample_files()
    files.import_inventory()
    files.import_inventory()
    assert folders == ["", str(tmp_path), str(own)]


@pytest.mark.parametrize("code", ["en", "de"])
def test_no_word_of_an_entry_is_cut_off_in_the_narrowest_window(open_window: OpenWindow, code: str) -> None:
    person = open_window()
    person.session.set_language(code)
    person.rest()
    person.window.show_start()
    person.window.resize(person.window.minimumSize())
    person.rest()
    names = (
        "template-empty",
        "start-import",
        "start-hardware",
        "start-tender",
        "start-renewal",
        "self-assessment",
        "browse",
    )
    for name in names:
        tile = person.found(QPushButton, name)
        assert tile.visibleRegion().boundingRect().width() == tile.width(), name
        for label in tile.findChildren(QLabel):
            words = label.text().replace("-", "- ").split()
            assert max(map(label.fontMetrics().horizontalAdvance, words)) <= label.width(), label.text()
