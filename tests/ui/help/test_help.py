"""Help: the F1 guide, the glossary and keyboard shortcuts."""

from __future__ import annotations

import re
import sys
from collections.abc import Callable
from dataclasses import replace
from datetime import timedelta
from importlib.metadata import version

import pytest
from PIL import Image
from PySide6.QtCore import Qt, QUrl
from PySide6.QtGui import QTextDocument
from PySide6.QtWidgets import QApplication, QDialogButtonBox, QLabel, QPushButton, QToolButton

from tests.support.documents import sample
from tests.support.ui import fakes
from tests.support.ui.at_configurator import configurator
from tests.support.ui.guide_pictures import (
    GUIDE_PICTURES_FOLDER,
    guide_pictures,
)
from tests.support.ui.person import Person
from wizard import __version__, app
from wizard.assets import AssetKind, asset_folder
from wizard.flow.steps import WIZARD_STEPS, StepId
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.languages import language
from wizard.ui.help.guide import GUIDE_PAGES, GUIDE_PARTS
from wizard.ui.text.glossary import load_glossary, terms_in_templates
from wizard.ui.theme import BASE_PIXELS, Theme, font
from wizard.ui.widgets.glossary import GlossaryButton, GlossaryPopup
from wizard.ui.widgets.results.explanation import ExplanationPopup

OpenWindow = Callable[..., Person]
_MARKDOWN_PAGES = sorted(path.stem for path in (asset_folder(AssetKind.MANUAL) / "de").glob("*.md"))
_PAGES_WITH_LABELS = [page for page in _MARKDOWN_PAGES if page != "glossary"]
"""The pages that describe the window, which exist in both languages."""


def read_guide_page(page: str, code: str) -> str:
    return (asset_folder(AssetKind.MANUAL) / code.removeprefix("en") / f"{page}.md").read_text(encoding="utf-8")


@pytest.mark.parametrize("code", ["en", "de"])
@pytest.mark.parametrize("page", _MARKDOWN_PAGES)
def test_guide_page_exists_with_pictures_in_its_language(theme: Theme, page: str, code: str) -> None:
    text = read_guide_page(page, code)
    assert text.startswith("# ")
    for picture in re.findall(r"!\[.+?\]\((.+?)\)", text):
        assert picture.endswith(f"-{code}.png")
    document = QTextDocument()
    document.setDefaultFont(font(BASE_PIXELS))
    document.setMarkdown(text)
    assert len(document.toPlainText()) > 200


@pytest.mark.parametrize("code", ["en", "de"])
def test_bold_text_in_the_guide_matches_ui_labels(code: str) -> None:
    """Every button, field and page named in the guide has exactly that label in the UI."""
    labels = {
        _mask_values(message if code == "en" else language("de").messages[message])
        for message in language("de").messages
    }
    for page in _PAGES_WITH_LABELS:
        for path in re.findall(r"\*\*(.+?)\*\*", read_guide_page(page, code)):
            for name in path.split(" \N{SINGLE RIGHT-POINTING ANGLE QUOTATION MARK} "):
                assert _mask_values(name) in labels, f"{page}: the window has no “{name}”"


def _mask_values(text: str) -> str:
    """Replace variable values, such as a revision letter, with an ellipsis."""
    return re.sub(r"\{[^}]+\}|\b[AB]\b|\b\d\d\.\d{4}\b", "…", text.replace("'", "’"))


@pytest.mark.slow
@pytest.mark.parametrize("code", ["en", "de"])
def test_guide_pictures_are_up_to_date(qapp: QApplication, theme: Theme, code: str) -> None:
    """Regenerate outdated pictures with ``python -m tests.support.ui.screenshots OUT --guide``."""
    file_names = {f"{page}-{code}.png" for page in ("page-1", "bill")}
    if code == "en":  # Only the README shows it.
        file_names.add("bill-sizing-en.png")
    for shot in guide_pictures(qapp, theme, code):
        file_names.add(f"{shot.name}-{code}.png")
        with Image.open(GUIDE_PICTURES_FOLDER / f"{shot.name}-{code}.png") as picture:
            # Ignore the order in which the widgets were created.
            stored, current = (sorted(text.split("\n")) for text in (picture.text["words"], shot.words))
            assert stored == current, f"{shot.name}-{code}.png is older than what it shows"
    assert {path.name for path in GUIDE_PICTURES_FOLDER.glob(f"*-{code}.png")} == file_names


@pytest.mark.slow
def test_f1_opens_the_guide_for_the_current_page(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.open(sample.project(), None)
    for step in WIZARD_STEPS:
        person.go(step.id)
        person.window.actions_["help"].trigger()
        guide = person.window.guide
        assert guide is not None
        assert guide.page_list.currentItem().text() == str(step.title)
        assert guide.isVisible()
    guide.close()
    person.window.show_start()
    person.window.activateWindow()
    person.qtbot.waitUntil(person.window.isActiveWindow)
    person.window.start_page.main_button.setFocus()
    person.press("F1")
    assert guide.page_list.currentItem().text() == "Start page"
    guide.browser.anchorClicked.emit(QUrl("files-and-security.md"))
    assert "every three seconds" in guide.browser.toPlainText()
    guide.close()
    person.window.show_project()
    person.session.set_plain(plain=True)
    person.session.set_language("de")
    person.rest()
    person.window.actions_["help"].trigger()
    german_guide = person.window.guide
    assert "Kunden legen ihr System" in german_guide.browser.toPlainText()
    german_guide.close()


@pytest.mark.slow
def test_the_guide_is_searched_by_keyboard(open_window: OpenWindow) -> None:
    person = open_window()
    person.press("F1")
    guide = person.window.guide
    assert guide is not None
    guide.activateWindow()
    person.qtbot.waitUntil(guide.isActiveWindow)
    guide.browser.setFocus()
    person.press("Ctrl+F")
    person.write("GIVE discount")
    person.press("Return")
    assert guide.browser.hasFocus()
    assert guide.browser.textCursor().block().text() == "Give a discount"
    assert guide.browser.verticalScrollBar().value() > 0
    person.press("Ctrl+F")
    person.write("quorum")
    results = [guide.page_list.item(row).text() for row in range(guide.page_list.count())]
    assert results[0] == "Quorum\n(Topologies)"
    assert results.index("Glossary") < results.index("QuorumHost\n(Catalogue)")
    for _ in range(results.index("Glossary") + 1):
        person.press("Down")
    assert guide.browser.textCursor().selectedText().casefold() == "quorum"
    assert "Recovery point objective" in guide.browser.toPlainText()
    person.press("Ctrl+F")
    person.write("xylophone lessons")
    person.press("Return")
    assert guide.page_list.item(0).text() == "No results"
    assert guide.search_field.hasFocus()
    guide.search_field.clear()
    assert guide.page_list.count() == len(GUIDE_PAGES) + len(GUIDE_PARTS)
    guide.browser.anchorClicked.emit(QUrl("../topologies.md#nearby-rooms"))
    assert guide.browser.textCursor().block().text() == "Nearby rooms"
    assert guide.page_list.currentItem().text() == "Topologies"
    guide.close()


@pytest.mark.slow
def test_guide_search_uses_the_ui_language(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.set_language("de")
    person.rest()
    person.press("F1")
    guide = person.window.guide
    assert guide is not None
    guide.search_field.setText("fünftel rohkapazität")
    assert guide.page_list.item(0).text() == "Warum ist nur ein Fünftel der Rohkapazität nutzbar?\n(Häufige Fragen)"
    guide.close()


@pytest.mark.slow
def test_guide_lists_all_shortcuts(open_window: OpenWindow) -> None:
    person = open_window()
    person.press("Ctrl+F1")
    text = person.window.guide.browser.toPlainText()
    for label, keys in person.window.actions_.shortcuts():
        assert label in text
        assert keys
        assert keys in text
    assert "fill down" in text
    person.window.guide.close()


@pytest.mark.slow
def test_the_guide_is_no_larger_than_its_window(open_window: OpenWindow) -> None:
    person = open_window()
    person.window.resize(900, 600)
    person.press("F1")
    size = person.window.guide.size()
    assert size.boundedTo(person.window.size()) == size
    person.window.guide.close()


@pytest.mark.slow
def test_no_key_is_taken_twice_or_from_the_desktop(open_window: OpenWindow) -> None:
    person = open_window()
    for code in ("de", "en"):
        person.session.set_language(code)
        person.rest()
        buttons = [button for button in person.window.findChildren(QToolButton) if button.isVisible() and button.menu()]
        keys = [owner.shortcut().toString() for owner in (*buttons, *person.window.actions())]
        keys = [key for key in keys if key]
        assert "Ctrl+Shift+L" in keys
        assert len(keys) == len(set(keys))
        assert {"Ctrl+Shift+Q", "Ctrl+Shift+U"}.isdisjoint(keys)


@pytest.mark.slow
def test_shortcut_key_names_are_localised(open_window: OpenWindow) -> None:
    person = open_window()
    assert person.window.actions_["save_as"].toolTip() == "Save as … (Ctrl+Shift+S)"
    person.session.set_language("de")
    person.rest()
    assert person.window.actions_["save_as"].toolTip() == "Speichern unter … (Strg+Umschalt+S)"
    assert person.step(StepId.SITES).toolTip() == "Standorte (Strg+3)\n1 Standort"
    person.press("Ctrl+F1")
    text = person.window.guide.browser.toPlainText()
    assert "Ctrl" not in text
    assert {"Alt+Links", "Entf", "Umschalt+Tab"} <= set(text.replace(", ", "\n").split("\n"))
    person.window.guide.close()
    person.session.set_language("en")
    person.rest()
    assert person.step(StepId.SITES).toolTip() == "Sites (Ctrl+3)\n1 site"


@pytest.mark.slow
def test_qt_standard_buttons_use_the_ui_language(open_window: OpenWindow) -> None:
    person = open_window()
    for code, label in (("de", "Abbrechen"), ("en", "Cancel")):
        person.session.set_language(code)
        box = QDialogButtonBox(QDialogButtonBox.StandardButton.Cancel)
        assert box.buttons()[0].text().replace("&", "") == label


@pytest.mark.slow
def test_a_term_is_explained_beside_its_field(open_window: OpenWindow) -> None:
    person = open_window()
    person.go(StepId.AVAILABILITY)
    buttons = person.field("availability.rpo_minutes").findChildren(GlossaryButton)
    assert buttons[0].accessibleName().startswith("Definitions: RPO")
    buttons[0].setFocus()
    person.press("Space")
    card = QApplication.activePopupWidget()
    assert isinstance(card, GlossaryPopup)
    assert "how much recent work may be lost" in card.accessibleName()
    for content in card.findChildren(QLabel):  # no line is clipped
        assert content.height() >= content.heightForWidth(content.width())
    person.qtbot.keyClick(card, Qt.Key.Key_Escape)
    assert QApplication.activePopupWidget() is None
    person.go(StepId.WORKLOAD)
    model = person.table("workload.groups").model
    column = [spec.key for spec in model.columns].index("apart")
    content = model.headerData(column, Qt.Orientation.Horizontal, Qt.ItemDataRole.ToolTipRole)
    assert "never share a node" in content


@pytest.mark.slow
def test_panel_and_recommendation_have_glossary_buttons(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.open(sample.project(), None)
    person.wait()
    for code in ("en", "de"):
        person.session.set_language(code)
        person.rest()
        person.go(StepId.OFFER)
        person.wait()
        panel = person.window.view.panel
        assert {"ceph"} <= {term.id for term in panel.terms_button.terms}
        panel.terms_button.setFocus()
        assert panel.terms_button.hasFocus(), "it is not reached by keyboard"
        person.press("Space")
        card = panel.terms_button.findChild(GlossaryPopup)
        assert card is not None
        term = next(entry for entry in load_glossary() if entry.id == "ceph")
        assert term.definitions[code] in card.accessibleName()
        card.close()
        person.go(StepId.DESIGN)
        page = configurator(person)
        assert page.terms_button.isVisible()
        assert {"ceph", "node"} <= {term.id for term in page.terms_button.terms}


@pytest.mark.slow
def test_explanation_popup_shows_glossary_button_if_it_has_terms(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.open(sample.project(), None)
    person.wait()
    panel = person.window.view.panel
    person.click(panel.figures["storage"])
    card = person.window.findChild(ExplanationPopup, "why")
    assert card is not None
    assert card.isVisible()
    assert card.glossary_button.isVisible() == bool(card.glossary_button.terms)


@pytest.mark.slow
def test_the_glossary_lists_every_term_in_both_languages(open_window: OpenWindow) -> None:
    person = open_window()
    for code in ("en", "de"):
        person.session.set_language(code)
        person.rest()
        person.window._show_guide("glossary")
        text = person.window.guide.browser.toPlainText()
        for term in load_glossary():
            assert term.names[code] in text
            assert term.definitions[code] in text
        person.window.guide.close()
    assert [term.id for term in terms_in_templates("Survive the loss of a site", "Needs a witness")][:2] == [
        "site",
        "witness",
    ]


def test_abbreviations_do_not_match_inside_other_words() -> None:
    assert [term.id for term in terms_in_templates("It has a share, and a san.")] == []
    assert [term.id for term in terms_in_templates("VMs with HA")] == ["guest", "ha"]


def test_about_dialog_shows_versions_and_price_age(open_window: OpenWindow) -> None:
    newest = max(part.price.date for part in bundled_catalogue().parts.values())
    answers = fakes.Answers()
    person = open_window(replace(app.build_services(), today=lambda: newest + timedelta(days=31)), answers)
    person.window.actions_["about"].trigger()
    text = "\n".join(answers.told)
    assert f"Version {__version__}\nPython {sys.version.split()[0]} · Qt {version('PySide6-Essentials')}" in text
    assert "Indicative" in text
    assert "31 days old" in text


@pytest.mark.slow
def test_the_tutorial_saves_the_sample_files(open_window: OpenWindow, tmp_path) -> None:
    person = open_window()
    person.window.show_start()
    person.window.dialogs.directory = tmp_path / "tutorial"
    person.choose_task("start-tutorial")
    person.click(person.found(QPushButton, "start-samples"))
    person.window.guide.open_at("vmware-replacement")
    text = person.window.guide.browser.toPlainText()
    assert sorted(set(re.findall(r"sample-\w+\.\w+", text))) == sorted(
        path.name for path in tmp_path.glob("tutorial/*")
    )
    person.window.guide.close()
