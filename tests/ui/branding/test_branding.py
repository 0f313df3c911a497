"""The branding tool: field validation, template errors with line numbers, and the live PDF preview."""

from __future__ import annotations

import io
from collections.abc import Callable
from pathlib import Path

import pytest
from PIL import Image
from PySide6.QtCore import Qt, QTimer
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLabel, QPushButton

from tests.support.days import DAY
from tests.support.documents import sample
from tests.support.documents.reading import pdf_text
from tests.support.ui import fakes
from tests.support.ui.at_offer import EXAMPLE
from tests.support.ui.person import Person
from wizard import app
from wizard.assets import AssetKind, asset_folder
from wizard.model.inputs.brand import Brand
from wizard.persistence import files
from wizard.persistence.brands import configured_brand, read_brand
from wizard.persistence.projects import read_project
from wizard.persistence.settings import read_settings
from wizard.project.answers import validated_copy
from wizard.sending.branding import BrandingService
from wizard.ui.branding.tool import BrandingTool
from wizard.ui.files.dialogs import UnsavedChoice

OpenWindow = Callable[..., Person]
FONTS = asset_folder(AssetKind.RESOURCES) / "fonts"


@pytest.fixture(autouse=True)
def _short_debounce(monkeypatch: pytest.MonkeyPatch) -> None:
    """Validate and preview at once: the two delays add up to a second after every edit."""
    monkeypatch.setattr("wizard.ui.branding.tool._DEBOUNCE_MS", 10)
    monkeypatch.setattr("wizard.ui.widgets.graphics.preview._DEBOUNCE_MS", 10)


def open_branding_tool(person: Person) -> BrandingTool:
    return person.open_tool(BrandingTool, "Ctrl+Shift+B")


def preview_page_count(tool: BrandingTool) -> int:
    return len([page for page in tool.preview.findChildren(QLabel, "preview-page") if page.isVisible()])


def type_template(person: Person, tool: BrandingTool, text: str) -> None:
    tool.texts.editor.setFocus()
    person.press("Ctrl+A")
    person.press("Del")
    for line in text.split("\n"):
        person.write(line)
        QTest.keyClick(tool.texts.editor, Qt.Key.Key_Return)
    person.settle(tool)


@pytest.mark.slow
def test_branding_is_previewed_saved_and_deactivated(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.open(sample.project(), None)
    person.wait()
    tool = open_branding_tool(person)
    person.qtbot.waitUntil(lambda: preview_page_count(tool) > 3, timeout=30_000)
    tool.appearance.company.setFocus()
    person.write("Muster & Söhne <GmbH> (invented)")
    tool.appearance.letterhead.setFocus()
    person.write("Street 1")
    QTest.keyClick(tool.appearance.letterhead, Qt.Key.Key_Return)
    person.write("Town")
    tool.appearance.colours[0].line.setFocus()
    person.write("#7a1f5c")
    person.settle(tool)
    assert tool.problems == ()
    person.click(tool.use_button)
    person.settle(tool)
    brand = configured_brand()
    assert brand is not None
    assert (brand.name, brand.accent) == ("Muster & Söhne <GmbH> (invented)", "#7A1F5C")
    assert brand.letterhead == ("Street 1", "Town")
    assert read_settings().brand == str(BrandingService().default_path)
    person.press("Esc")
    assert person.window.tools.current is None
    assert person.answers.asked == 0
    reopened = open_branding_tool(person)
    assert reopened.appearance.company.text() == brand.name
    person.click(reopened.plain_button)
    person.settle(reopened)
    assert configured_brand() is None
    assert read_brand(BrandingService().default_path).accent == "#7A1F5C", "the files stay"


@pytest.mark.slow
def test_an_example_is_previewed_when_there_is_no_offer(open_window: OpenWindow) -> None:
    person = open_window()
    tool = open_branding_tool(person)
    person.qtbot.waitUntil(lambda: preview_page_count(tool) > 3, timeout=60_000)


@pytest.mark.slow
def test_the_export_uses_the_saved_branding(open_window: OpenWindow, tmp_path: Path) -> None:
    person = open_window(app.build_services(), fakes.Answers(directory=tmp_path))
    person.session.open(read_project(Path("tests/data/deals/branch-shop.json")), None)
    person.wait()
    tool = open_branding_tool(person)
    person.click(tool.example_button)
    person.settle(tool)
    person.press("Ctrl+S")
    person.settle(tool)
    person.press("Esc")
    person.window.activateWindow()
    person.qtbot.waitUntil(person.window.isActiveWindow)
    person.save_document()
    (path,) = tmp_path.glob("*.pdf")
    assert "Example Systems Ltd" in pdf_text(path.read_bytes())


@pytest.mark.slow
def test_a_template_error_is_shown_at_its_line(open_window: OpenWindow) -> None:
    person = open_window(answers=fakes.Answers(leaving=UnsavedChoice.DISCARD))
    tool = open_branding_tool(person)
    type_template(person, tool, "Dear {{ contact }},\n\n{{ nobody }}")
    assert "letter.en.txt:3: 'nobody' is undefined" in tool.texts.error_label.text()
    (highlight,) = tool.texts.editor.extraSelections()
    assert highlight.cursor.block().text() == "{{ nobody }}"  # type: ignore[attr-defined]
    assert not tool.use_button.isEnabled()
    tool.texts.language.setCurrentIndex(tool.texts.language.findData("de"))
    person.settle(tool)
    assert tool.texts.editor.toPlainText() == ""
    assert "letter.en.txt:3" in tool.texts.other_errors_label.text(), "a fault of another text is not forgotten"
    tool.texts.language.setCurrentIndex(tool.texts.language.findData("en"))
    type_template(person, tool, "{% for a in [1,2] %}x")
    assert "letter.en.txt:" in tool.texts.error_label.text()
    type_template(person, tool, "{{ ''.__class__.__mro__ }}")
    assert "letter.en.txt:1" in tool.texts.error_label.text()
    type_template(person, tool, "{{ 9**9**9**9 }}")
    assert "not allowed" in tool.texts.error_label.text()
    type_template(person, tool, "Dear {{ contact }}")
    assert tool.texts.error_label.text() == ""
    assert tool.use_button.isEnabled()


@pytest.mark.slow
def test_a_placeholder_is_inserted_by_name(open_window: OpenWindow) -> None:
    person = open_window(answers=fakes.Answers(leaving=UnsavedChoice.DISCARD))
    tool = open_branding_tool(person)
    tool.texts.placeholder_combo.setCurrentIndex(tool.texts.placeholder_combo.findData("total_net"))
    person.click(person.found(QPushButton, "insert-value"))
    assert tool.texts.editor.toPlainText() == "{{ total_net }}"
    person.press("Ctrl+Z")
    assert tool.texts.editor.toPlainText() == ""
    person.press("Ctrl+Y")
    assert tool.texts.editor.toPlainText() == "{{ total_net }}"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("colour", "said"),
    [("#FFDD00", "Too light"), ("#12345", "enter a colour such as"), ("red", "enter a colour such as")],
)
def test_an_invalid_or_too_light_colour_is_reported(open_window: OpenWindow, colour: str, said: str) -> None:
    person = open_window(answers=fakes.Answers(leaving=UnsavedChoice.DISCARD))
    tool = open_branding_tool(person)
    field = tool.appearance.colours[1]
    field.line.setFocus()
    person.write(colour)
    person.settle(tool)
    assert said in field.field.message
    assert field.line.property("invalid")
    assert field.line.text() == colour
    assert not tool.use_button.isEnabled()
    person.press("Ctrl+A")
    person.press("Del")
    person.settle(tool)
    assert "easy to read" in field.field.message


@pytest.mark.slow
def test_a_colour_is_picked(open_window: OpenWindow) -> None:
    person = open_window(answers=fakes.Answers(colouring="#102030", leaving=UnsavedChoice.DISCARD))
    tool = open_branding_tool(person)
    person.click(person.found(QPushButton, "pick-accent"))
    assert tool.editor.brand.accent == "#102030"
    assert tool.appearance.colours[0].line.text() == "#102030"


@pytest.mark.slow
def test_overlong_name_and_letterhead_are_rejected_but_not_cleared(open_window: OpenWindow) -> None:
    person = open_window(answers=fakes.Answers(leaving=UnsavedChoice.DISCARD))
    tool = open_branding_tool(person)
    tool.appearance.company.setText("x" * 10_000)
    tool.appearance.company.textEdited.emit(tool.appearance.company.text())
    tool.appearance.letterhead.setFocus()
    for _ in range(7):
        person.write("line")
        QTest.keyClick(tool.appearance.letterhead, Qt.Key.Key_Return)
    person.settle(tool)
    assert "200" in tool.appearance.company_field.message
    assert "6" in tool.appearance.letterhead_field.message
    assert len(tool.appearance.company.text()) == 10_000
    assert not tool.use_button.isEnabled()


@pytest.mark.slow
def test_logo_and_fonts_are_chosen_validated_and_removed(open_window: OpenWindow, tmp_path: Path) -> None:
    content = io.BytesIO()
    Image.new("RGBA", (300, 80), (200, 30, 30, 128)).save(content, "PNG")
    logo = tmp_path / "Logo <&>.png"
    broken = tmp_path / "broken.png"
    logo.write_bytes(content.getvalue())
    broken.write_bytes(b"\x89PNG no picture")
    person = open_window(answers=fakes.Answers(picking=broken, leaving=UnsavedChoice.DISCARD))
    tool = open_branding_tool(person)
    person.click(tool.appearance.logo.choose_button)
    person.settle(tool)
    assert "broken.png" in tool.appearance.logo_error.text()
    person.answers.picking = logo
    person.click(tool.appearance.logo.choose_button)
    person.settle(tool)
    assert not tool.appearance.logo_error.isVisible()
    assert tool.appearance.logo.picture.isVisible()
    person.answers.picking = FONTS / "Inter-Bold.ttf"
    person.click(tool.appearance.regular.choose_button)
    person.settle(tool)
    assert "choose both fonts" in tool.appearance.fonts_error.text()
    person.click(tool.appearance.semibold.choose_button)
    person.settle(tool)
    assert tool.problems == ()
    person.answers.picking = tmp_path / "gone.png"
    person.click(tool.appearance.logo.choose_button)
    person.settle(tool)
    assert person.answers.shown_faults[-1][0] == "The file cannot be read."
    assert tool.editor.brand.logo is not None
    person.click(tool.appearance.logo.remove_button)
    assert tool.editor.brand.logo is None
    person.press("Ctrl+Z")
    assert tool.editor.brand.logo is not None


@pytest.mark.slow
def test_saving_to_a_full_disk_keeps_the_edits(open_window: OpenWindow, monkeypatch: pytest.MonkeyPatch) -> None:
    person = open_window(answers=fakes.Answers(leaving=UnsavedChoice.DISCARD))
    tool = open_branding_tool(person)
    tool.appearance.company.setFocus()
    person.write("Kept")
    person.settle(tool)

    def raise_disk_full(*_: object) -> None:
        raise OSError(28, "No space left on device")

    with monkeypatch.context() as patch:
        patch.setattr(files.os, "fsync", raise_disk_full)
        person.press("Ctrl+S")
        person.settle(tool)
    ((title, lines),) = person.answers.shown_faults
    assert title == "The branding cannot be saved."
    assert "No space left on device" in lines[0]
    assert tool.editor.dirty
    assert tool.appearance.company.text() == "Kept"
    assert configured_brand() is None


@pytest.mark.slow
def test_a_missing_active_branding_is_reported(open_window: OpenWindow, tmp_path: Path) -> None:
    BrandingService().activate_brand(tmp_path / "gone")
    person = open_window(answers=fakes.Answers(directory=tmp_path))
    tool = open_branding_tool(person)
    assert person.answers.shown_faults[0][0] == "The current branding cannot be read."
    person.click(tool.open_button)
    person.settle(tool)
    assert person.answers.shown_faults[1][0] == "The branding cannot be read."
    person.press("Esc")
    assert person.window.tools.current is None


@pytest.mark.slow
@pytest.mark.parametrize("answer", list(UnsavedChoice))
def test_closing_asks_about_changes(open_window: OpenWindow, answer: UnsavedChoice) -> None:
    person = open_window(answers=fakes.Answers(leaving=answer))
    tool = open_branding_tool(person)
    tool.appearance.company.setFocus()
    person.write("Example Ltd")
    person.settle(tool)
    person.press("Esc")
    person.qtbot.waitUntil(lambda: (person.window.tools.current is None) is (answer is not UnsavedChoice.CANCEL))
    assert person.answers.asked == 1
    assert (configured_brand() is not None) is (answer is UnsavedChoice.SAVE)
    person.answers.leaving = UnsavedChoice.DISCARD


@pytest.mark.slow
def test_f1_opens_the_branding_page_of_the_guide(open_window: OpenWindow) -> None:
    from wizard.ui.help.guide import GuideDialog

    person = open_window()
    tool = open_branding_tool(person)
    person.press("F1")
    (guide,) = tool.findChildren(GuideDialog)
    assert guide.page_list.currentItem().text() == "Branding"
    assert guide.isVisible()
    guide.close()


def test_the_branding_company_is_the_default_vendor() -> None:
    services = app.build_services()
    assert services.vendor_details("en").vendor == ""
    services.load_branding().save_edits(Brand(name="Systemhaus Beispiel GmbH"), None)
    assert services.vendor_details("en").vendor == "Systemhaus Beispiel GmbH"
    project = read_project(EXAMPLE)
    assessment = services.size(project, DAY)
    assert services.make_offer(project, assessment, on=DAY, view="customer").vendor == "Systemhaus Beispiel GmbH"
    with_vendor = validated_copy(project, offer=validated_copy(project.offer, vendor="Muster IT KG"))
    assert services.make_offer(with_vendor, assessment, on=DAY, view="customer").vendor == "Muster IT KG"
    services.load_branding().activate_brand(None)
    assert services.vendor_details("en").vendor == ""


@pytest.mark.slow
def test_closing_right_after_an_edit_starts_no_further_job(open_window):
    person = open_window()
    dialog = open_branding_tool(person)
    dialog.editor.changed.emit()
    dialog.shut_down()
    assert [timer for timer in dialog.findChildren(QTimer) if timer.isActive()] == []
