"""Branding at the window: fields with their faults, templates with their line, the real pages beside them."""

from __future__ import annotations

import io
from collections.abc import Callable
from pathlib import Path

import pytest
from PIL import Image
from PySide6.QtCore import Qt, QTimer
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLabel, QPushButton

from tests.documents import sample
from tests.documents.helpers import pdf_text
from tests.ui import fakes
from tests.ui.at_offer import DAY, EXAMPLE
from tests.ui.person import Person
from wizard import app
from wizard.assets import AssetKind, asset_folder
from wizard.flow.export.branding import BrandingService, configured_brand
from wizard.flow.guided.steps import WIZARD_STEPS, StepId
from wizard.flow.project.answers import validated_copy
from wizard.model.brand import Brand
from wizard.persistence import files
from wizard.persistence.brands import read_brand
from wizard.persistence.projects import read_project
from wizard.persistence.settings import read_settings
from wizard.ui.files.dialogs import UnsavedChoice
from wizard.ui.state import step_status
from wizard.ui.state.session import Session
from wizard.ui.tools.branding import BrandingTool

OpenWindow = Callable[..., Person]
FONTS = asset_folder(AssetKind.RESOURCES) / "fonts"


@pytest.fixture(autouse=True)
def _short_debounce(monkeypatch: pytest.MonkeyPatch) -> None:
    """Validate and preview at once: the two delays add up to a second after every edit."""
    monkeypatch.setattr("wizard.ui.tools.branding._DEBOUNCE_MS", 10)
    monkeypatch.setattr("wizard.ui.widgets.graphics.preview._DEBOUNCE_MS", 10)


def tool(person: Person) -> BrandingTool:
    return person.open_tool(BrandingTool, "Ctrl+Shift+B")


def pages(made: BrandingTool) -> int:
    return len([page for page in made.preview.findChildren(QLabel, "preview-page") if page.isVisible()])


def template(person: Person, made: BrandingTool, text: str) -> None:
    made.texts.editor.setFocus()
    person.press("Ctrl+A")
    person.press("Del")
    for line in text.split("\n"):
        person.write(line)
        QTest.keyClick(made.texts.editor, Qt.Key.Key_Return)
    person.settle(made)


def test_the_offer_is_seen_in_the_look_that_is_typed_and_kept(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.open(sample.project(), None)
    person.wait()
    made = tool(person)
    person.qtbot.waitUntil(lambda: pages(made) > 3, timeout=30_000)
    made.appearance.company.setFocus()
    person.write("Muster & Söhne <GmbH> (invented)")
    made.appearance.letterhead.setFocus()
    person.write("Street 1")
    QTest.keyClick(made.appearance.letterhead, Qt.Key.Key_Return)
    person.write("Town")
    made.appearance.colours[0].line.setFocus()
    person.write("#7a1f5c")
    person.settle(made)
    assert made.problems == ()
    person.click(made.use_button)
    person.settle(made)
    brand = configured_brand()
    assert brand is not None
    assert (brand.name, brand.accent) == ("Muster & Söhne <GmbH> (invented)", "#7A1F5C")
    assert brand.letterhead == ("Street 1", "Town")
    assert read_settings().brand == str(BrandingService().default_path)
    person.press("Esc")
    assert person.window.tools.current is None
    assert person.answers.asked == 0
    again = tool(person)
    assert again.appearance.company.text() == brand.name
    person.click(again.plain_button)
    person.settle(again)
    assert configured_brand() is None
    assert read_brand(BrandingService().default_path).accent == "#7A1F5C", "the files stay"


def test_the_example_is_shown_where_there_is_no_offer(open_window: OpenWindow) -> None:
    person = open_window()
    made = tool(person)
    person.qtbot.waitUntil(lambda: pages(made) > 3, timeout=60_000)


def test_the_export_is_written_in_it(open_window: OpenWindow, tmp_path: Path) -> None:
    person = open_window(app.build_services(), fakes.Answers(directory=tmp_path))
    person.session.open(read_project(Path("templates/examples/branch-shop.json")), None)
    person.wait()
    made = tool(person)
    person.click(made.example_button)
    person.settle(made)
    person.press("Ctrl+S")
    person.settle(made)
    person.press("Esc")
    person.window.activateWindow()
    person.qtbot.waitUntil(person.window.isActiveWindow)
    person.go(StepId.OFFER)
    person.wait()
    person.window.actions_["export"].trigger()
    person.qtbot.waitUntil(lambda: person.window.exports.written_files is not None, timeout=60_000)
    (path,) = tmp_path.glob("*.pdf")
    assert "Example Systems Ltd" in pdf_text(path.read_bytes())


def test_a_fault_of_a_template_stands_at_its_line(open_window: OpenWindow) -> None:
    person = open_window(answers=fakes.Answers(leaving=UnsavedChoice.DISCARD))
    made = tool(person)
    template(person, made, "Dear {{ contact }},\n\n{{ nobody }}")
    assert "letter.en.txt:3: 'nobody' is undefined" in made.texts.error_label.text()
    (mark,) = made.texts.editor.extraSelections()
    assert mark.cursor.block().text() == "{{ nobody }}"  # type: ignore[attr-defined]
    assert not made.use_button.isEnabled()
    made.texts.language.setCurrentIndex(made.texts.language.findData("de"))
    person.settle(made)
    assert made.texts.editor.toPlainText() == ""
    assert "letter.en.txt:3" in made.texts.other_errors_label.text(), "a fault of another text is not forgotten"
    made.texts.language.setCurrentIndex(made.texts.language.findData("en"))
    template(person, made, "{% for a in [1,2] %}x")
    assert "letter.en.txt:" in made.texts.error_label.text()
    template(person, made, "{{ ''.__class__.__mro__ }}")
    assert "letter.en.txt:1" in made.texts.error_label.text()
    template(person, made, "{{ 9**9**9**9 }}")
    assert "not allowed" in made.texts.error_label.text()
    template(person, made, "Dear {{ contact }}")
    assert made.texts.error_label.text() == ""
    assert made.use_button.isEnabled()


def test_a_value_is_inserted_by_name(open_window: OpenWindow) -> None:
    person = open_window(answers=fakes.Answers(leaving=UnsavedChoice.DISCARD))
    made = tool(person)
    made.texts.placeholder_combo.setCurrentIndex(made.texts.placeholder_combo.findData("total_net"))
    person.click(person.found(QPushButton, "insert-value"))
    assert made.texts.editor.toPlainText() == "{{ total_net }}"
    person.press("Ctrl+Z")
    assert made.texts.editor.toPlainText() == ""
    person.press("Ctrl+Y")
    assert made.texts.editor.toPlainText() == "{{ total_net }}"


@pytest.mark.parametrize(
    ("colour", "said"),
    [("#FFDD00", "Too light"), ("#12345", "enter a colour such as"), ("red", "enter a colour such as")],
)
def test_a_colour_that_cannot_be_read_is_said(open_window: OpenWindow, colour: str, said: str) -> None:
    person = open_window(answers=fakes.Answers(leaving=UnsavedChoice.DISCARD))
    made = tool(person)
    field = made.appearance.colours[1]
    field.line.setFocus()
    person.write(colour)
    person.settle(made)
    assert said in field.field.message
    assert field.line.property("invalid")
    assert field.line.text() == colour
    assert not made.use_button.isEnabled()
    person.press("Ctrl+A")
    person.press("Del")
    person.settle(made)
    assert "meets WCAG AA" in field.field.message


def test_a_colour_is_picked(open_window: OpenWindow) -> None:
    person = open_window(answers=fakes.Answers(colouring="#102030", leaving=UnsavedChoice.DISCARD))
    made = tool(person)
    person.click(person.found(QPushButton, "pick-accent"))
    assert made.editor.brand.accent == "#102030"
    assert made.appearance.colours[0].line.text() == "#102030"


def test_names_and_letterheads_that_are_too_long_are_refused_and_stay(open_window: OpenWindow) -> None:
    person = open_window(answers=fakes.Answers(leaving=UnsavedChoice.DISCARD))
    made = tool(person)
    made.appearance.company.setText("x" * 10_000)
    made.appearance.company.textEdited.emit(made.appearance.company.text())
    made.appearance.letterhead.setFocus()
    for _ in range(7):
        person.write("line")
        QTest.keyClick(made.appearance.letterhead, Qt.Key.Key_Return)
    person.settle(made)
    assert "200" in made.appearance.company_field.message
    assert "6" in made.appearance.letterhead_field.message
    assert len(made.appearance.company.text()) == 10_000
    assert not made.use_button.isEnabled()


def test_logo_and_fonts_are_chosen_tried_and_removed(open_window: OpenWindow, tmp_path: Path) -> None:
    content = io.BytesIO()
    Image.new("RGBA", (300, 80), (200, 30, 30, 128)).save(content, "PNG")
    logo, broken = tmp_path / "Logo <&>.png", tmp_path / "broken.png"
    logo.write_bytes(content.getvalue())
    broken.write_bytes(b"\x89PNG no picture")
    person = open_window(answers=fakes.Answers(picking=broken, leaving=UnsavedChoice.DISCARD))
    made = tool(person)
    person.click(made.appearance.logo.choose_button)
    person.settle(made)
    assert "broken.png" in made.appearance.logo_error.text()
    person.answers.picking = logo
    person.click(made.appearance.logo.choose_button)
    person.settle(made)
    assert not made.appearance.logo_error.isVisible()
    assert made.appearance.logo.picture.isVisible()
    person.answers.picking = FONTS / "Inter-Bold.ttf"
    person.click(made.appearance.regular.choose_button)
    person.settle(made)
    assert "choose both fonts" in made.appearance.fonts_error.text()
    person.click(made.appearance.semibold.choose_button)
    person.settle(made)
    assert made.problems == ()
    person.answers.picking = tmp_path / "gone.png"
    person.click(made.appearance.logo.choose_button)
    person.settle(made)
    assert person.answers.shown_faults[-1][0] == "The file cannot be read."
    assert made.editor.brand.logo is not None
    person.click(made.appearance.logo.remove_button)
    assert made.editor.brand.logo is None
    person.press("Ctrl+Z")
    assert made.editor.brand.logo is not None


def test_a_full_disk_keeps_everything(open_window: OpenWindow, monkeypatch: pytest.MonkeyPatch) -> None:
    person = open_window(answers=fakes.Answers(leaving=UnsavedChoice.DISCARD))
    made = tool(person)
    made.appearance.company.setFocus()
    person.write("Kept")
    person.settle(made)

    def full(*_: object) -> None:
        raise OSError(28, "No space left on device")

    with monkeypatch.context() as patch:
        patch.setattr(files.os, "fsync", full)
        person.press("Ctrl+S")
        person.settle(made)
    ((title, lines),) = person.answers.shown_faults
    assert title == "The branding cannot be saved."
    assert "No space left on device" in lines[0]
    assert made.editor.dirty
    assert made.appearance.company.text() == "Kept"
    assert configured_brand() is None


def test_a_branding_in_use_that_is_gone_is_said(open_window: OpenWindow, tmp_path: Path) -> None:
    BrandingService().activate_brand(tmp_path / "gone")
    person = open_window(answers=fakes.Answers(directory=tmp_path))
    made = tool(person)
    assert person.answers.shown_faults[0][0] == "The current branding cannot be read."
    person.click(made.open_button)
    person.settle(made)
    assert person.answers.shown_faults[1][0] == "The branding cannot be read."
    person.press("Esc")
    assert person.window.tools.current is None


@pytest.mark.parametrize("answer", list(UnsavedChoice))
def test_closing_asks_about_changes(open_window: OpenWindow, answer: UnsavedChoice) -> None:
    person = open_window(answers=fakes.Answers(leaving=answer))
    made = tool(person)
    made.appearance.company.setFocus()
    person.write("Example Ltd")
    person.settle(made)
    person.press("Esc")
    person.qtbot.waitUntil(lambda: (person.window.tools.current is None) is (answer is not UnsavedChoice.CANCEL))
    assert person.answers.asked == 1
    assert (configured_brand() is not None) is (answer is UnsavedChoice.SAVE)
    person.answers.leaving = UnsavedChoice.DISCARD


def test_f1_opens_its_page_of_the_guide(open_window: OpenWindow) -> None:
    from wizard.ui.help.guide import GuideDialog

    person = open_window()
    made = tool(person)
    person.press("F1")
    (guide,) = made.findChildren(GuideDialog)
    assert guide.page_list.currentItem().text() == "Branding"
    assert guide.isVisible()
    guide.close()


def test_the_company_of_the_branding_is_not_asked_again() -> None:
    behind = app.build_services()
    session, offer = Session(behind), next(step for step in WIZARD_STEPS if step.id is StepId.OFFER)

    def missing() -> list[str]:
        return [problem.field for problem in step_status.step_problems(session, offer)]

    assert missing() == ["offer.vendor"]
    behind.load_branding().save_brand(Brand(name="Systemhaus Beispiel GmbH"), None, activate=True)
    assert (behind.vendor_details("en").vendor, missing()) == ("Systemhaus Beispiel GmbH", [])
    project = read_project(EXAMPLE)
    sized = behind.size(project, DAY)
    assert behind.make_offer(project, sized, on=DAY, view="customer").vendor == "Systemhaus Beispiel GmbH"
    own = validated_copy(project, offer=validated_copy(project.offer, vendor="Muster IT KG"))
    assert behind.make_offer(own, sized, on=DAY, view="customer").vendor == "Muster IT KG"
    behind.load_branding().activate_brand(None)
    assert missing() == ["offer.vendor"]


def test_closing_right_after_an_edit_starts_no_further_job(open_window):
    person = open_window()
    dialog = tool(person)
    dialog.editor.changed.emit()
    dialog.shut_down()
    assert [timer for timer in dialog.findChildren(QTimer) if timer.isActive()] == []
