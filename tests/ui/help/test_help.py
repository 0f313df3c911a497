"""Help: the guide at F1, the glossary on every term, the keys, and what is said on first use."""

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
from PySide6.QtWidgets import QApplication, QDialogButtonBox, QFrame, QLabel, QPushButton
from pytestqt.qtbot import QtBot

from tests.documents import sample
from tests.ui import fakes
from tests.ui.guide_pictures import GUIDE, README, guide_pictures, readme_page, words_of
from tests.ui.person import Person
from tests.ui.screenshots import end
from wizard import __version__, app
from wizard.assets import AssetKind, asset_folder
from wizard.flow.guided.glossary import load_glossary, terms_in_templates
from wizard.flow.guided.guide_search import split_sections
from wizard.flow.guided.steps import WIZARD_STEPS, StepId
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.languages import language
from wizard.ui.help.guide import GUIDE_PAGES
from wizard.ui.theme import BASE_PIXELS, Theme, font
from wizard.ui.widgets.glossary import GlossaryButton, GlossaryPopup
from wizard.ui.widgets.results.explanation import ExplanationPopup

OpenWindow = Callable[..., Person]
_WRITTEN = [name for name in GUIDE_PAGES if name not in ("keys", "glossary")]


def written(page: str, code: str) -> str:
    return (asset_folder(AssetKind.RESOURCES) / "guide" / code / f"{page}.md").read_text(encoding="utf-8")


@pytest.mark.parametrize("code", ["en", "de"])
@pytest.mark.parametrize("page", _WRITTEN)
def test_each_page_of_the_guide_is_written_and_its_pictures_and_links_exist(theme: Theme, page: str, code: str) -> None:
    text = written(page, code)
    assert text.startswith("# ")
    for picture in re.findall(r"!\[.+?\]\((.+?)\)", text):
        assert (GUIDE / picture).is_file()
        assert picture.endswith(f"-{code}.png")
    for link in re.findall(r"(?<!!)\[.+?\]\((.+?)\)", text):
        to, _, heading = link.partition("#")
        assert to.removesuffix(".md") in GUIDE_PAGES
        assert not heading or heading in {
            place.anchor for place in split_sections("", written(to.removesuffix(".md"), code))
        }
    document = QTextDocument()
    document.setDefaultFont(font(BASE_PIXELS))
    document.setMarkdown(text)
    assert len(document.toPlainText()) > 200


@pytest.mark.parametrize("code", ["en", "de"])
def test_what_the_guide_prints_bold_is_said_by_the_window(code: str) -> None:
    """Who reads word by word finds each button, field and page that the guide names."""
    known = {_open(words if code == "en" else language("de").messages[words]) for words in language("de").messages}
    for page in _WRITTEN:
        for path in re.findall(r"\*\*(.+?)\*\*", written(page, code)):
            for name in path.split(" \N{SINGLE RIGHT-POINTING ANGLE QUOTATION MARK} "):
                assert _open(name) in known, f"{page}: the window has no “{name}”"


def _open(words: str) -> str:
    """Return words without the values in them, such as the letter of a revision."""
    return re.sub(r"\{[^}]+\}|\b[AB]\b|\b\d\d\.\d{4}\b", "…", words.replace("'", "’"))


@pytest.mark.parametrize("code", ["en", "de"])
def test_the_pictures_show_the_program_as_it_is(qapp: QApplication, theme: Theme, code: str) -> None:
    """After a change of what is pictured: ``python -m tests.ui.screenshots OUT --guide``."""
    shown = set()
    for one in guide_pictures(qapp, theme, code):
        shown.add(f"{one.name}-{code}.png")
        with Image.open(GUIDE / f"{one.name}-{code}.png") as picture:
            # In whatever order its parts were made.
            drawn, now = (sorted(words.split("\n")) for words in (picture.text["words"], one.words))
            assert drawn == now, f"{one.name}-{code}.png is older than what it shows"
    assert {path.name for path in GUIDE.glob(f"*-{code}.png")} == shown


def test_the_picture_of_the_readme_shows_the_page_as_it_is(qapp: QApplication, theme: Theme) -> None:
    window, page = readme_page(qapp, theme)
    with Image.open(README) as picture:
        assert picture.text["words"] == words_of(page), "the README's picture is older than its page"
    end(window)


def test_f1_leads_to_the_page_that_is_shown(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.open(sample.project(), None)
    for step in WIZARD_STEPS:
        person.go(step.id)
        person.window.actions_["help"].trigger()
        guide = person.window.guide
        assert guide is not None
        assert guide.page_list.currentItem().text() == str(GUIDE_PAGES[step.id])
        assert guide.isVisible()
    guide.close()
    person.window.show_start()
    person.window.activateWindow()
    person.qtbot.waitUntil(person.window.isActiveWindow)
    person.window.start_page.assessment_tile.setFocus()
    person.press("F1")
    assert guide.page_list.currentItem().text() == "Start page"
    guide.browser.anchorClicked.emit(QUrl("files.md"))
    assert "every three seconds" in guide.browser.toPlainText()
    guide.close()
    person.window.show_project()
    person.session.set_plain(plain=True)
    person.session.set_language("de")
    person.rest()
    person.window.actions_["help"].trigger()
    german = person.window.guide
    assert "Weiß ich nicht" in german.browser.toPlainText()
    german.close()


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
    found = [guide.page_list.item(row).text() for row in range(guide.page_list.count())]
    assert found == ["Existing hardware", "Glossary"]
    person.press("Down")
    person.press("Down")
    assert guide.browser.textCursor().selectedText().casefold() == "quorum"
    assert "Recovery point objective" in guide.browser.toPlainText(), "the second one is the glossary"
    person.press("Ctrl+F")
    person.write("nobody wrote this")
    person.press("Return")
    assert guide.page_list.item(0).text() == "No results"
    assert guide.search_field.hasFocus()
    guide.search_field.clear()
    assert guide.page_list.count() == len(GUIDE_PAGES)
    guide.browser.anchorClicked.emit(QUrl("tasks.md#plan-two-sites"))
    assert guide.browser.textCursor().block().text() == "Plan two sites"
    assert guide.page_list.currentItem().text() == "How do I …?"
    guide.close()


def test_the_guide_is_searched_in_the_readers_language(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.set_language("de")
    person.rest()
    person.press("F1")
    guide = person.window.guide
    assert guide is not None
    guide.search_field.setText("rabatt geben")
    assert guide.page_list.item(0).text() == "Rabatt geben\nWie geht das?"
    guide.close()


def test_all_keys_are_listed(open_window: OpenWindow) -> None:
    person = open_window()
    person.press("Ctrl+F1")
    text = person.window.guide.browser.toPlainText()
    for words, keys in person.window.actions_.shortcuts():
        assert words in text
        assert keys
        assert keys in text
    assert "fill down" in text
    person.window.guide.close()


def test_keys_have_the_names_of_the_readers_keyboard(open_window: OpenWindow) -> None:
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


def test_qt_speaks_the_language_of_the_window(open_window: OpenWindow) -> None:
    person = open_window()
    for code, words in (("de", "Abbrechen"), ("en", "Cancel")):
        person.session.set_language(code)
        box = QDialogButtonBox(QDialogButtonBox.StandardButton.Cancel)
        assert box.buttons()[0].text().replace("&", "") == words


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
    for words in card.findChildren(QLabel):  # no line is cut
        assert words.height() >= words.heightForWidth(words.width())
    person.qtbot.keyClick(card, Qt.Key.Key_Escape)
    assert QApplication.activePopupWidget() is None
    person.go(StepId.WORKLOAD)
    model = person.table("workload.groups").model
    column = [one.key for one in model.columns].index("apart")
    words = model.headerData(column, Qt.Orientation.Horizontal, Qt.ItemDataRole.ToolTipRole)
    assert "never share a node" in words


def test_texts_of_panel_and_recommendation_explain_their_terms(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.open(sample.project(), None)
    person.wait()
    for code in ("en", "de"):
        person.session.set_language(code)
        person.rest()
        person.go(StepId.RECOMMENDATION)
        person.wait()
        panel = person.window.view.panel
        assert {"node", "ceph"} <= {term.id for term in panel.terms_button.terms}
        panel.terms_button.setFocus()
        assert panel.terms_button.hasFocus(), "it is not reached by keyboard"
        person.press("Space")
        card = panel.terms_button.findChild(GlossaryPopup)
        assert card is not None
        term = next(one for one in load_glossary() if one.id == "ceph")
        assert term.definitions[code] in card.accessibleName()
        card.close()
        page = person.window.view.stack.currentWidget()
        blocks: set[str] = set()
        for one in page.findChildren(GlossaryButton):
            owner = one.parentWidget()
            if one.isVisible():
                assert one.terms
                blocks.add(type(owner).__name__)
        assert {"TopologyComparison", "Notice", "VariantCard"} <= blocks


def test_why_explains_the_terms_of_its_calculations(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.open(sample.project(), None)
    person.wait()
    panel = person.window.view.panel
    person.click(panel.figures["storage"])
    card = person.window.findChild(ExplanationPopup, "why")
    assert card is not None
    assert card.isVisible()
    assert card.glossary_button.isVisible() == bool(card.glossary_button.terms)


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


def test_an_abbreviation_is_no_part_of_another_word() -> None:
    assert [term.id for term in terms_in_templates("It has a share, and a san.")] == []
    assert [term.id for term in terms_in_templates("VMs with HA")] == ["guest", "ha"]


def test_what_a_step_is_for_is_said_once(open_window: OpenWindow, qtbot: QtBot) -> None:
    behind = fakes.services()
    behind.preferences.set("seen", "")
    person = open_window(behind)
    person.go(StepId.SITES)
    hint = person.found(QFrame, "first-use")
    assert "No row is needed for a single site" in hint.accessibleName()
    person.click(person.found(QPushButton, "understood"))
    assert not hint.isVisible()
    assert behind.preferences.get("seen") == "sites"
    again = open_window(behind)
    again.go(StepId.SITES)
    assert again.window.view.stack.currentWidget().findChildren(QFrame, "first-use") == []
    again.go(StepId.BACKUP)
    assert again.found(QFrame, "first-use").isVisible()


def test_about_says_what_runs_and_how_old_the_prices_are(open_window: OpenWindow) -> None:
    newest = max(part.price.date for part in bundled_catalogue().parts.values())
    answers = fakes.Answers()
    person = open_window(replace(app.build_services(), today=lambda: newest + timedelta(days=31)), answers)
    person.window.actions_["about"].trigger()
    said = "\n".join(answers.told)
    assert f"Version {__version__}\nPython {sys.version.split()[0]} · Qt {version('PySide6-Essentials')}" in said
    assert "Indicative" in said
    assert "31 days old" in said
