"""Sources of rules lead to their pages on the web, from wherever the window says why."""

from __future__ import annotations

from collections.abc import Callable

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLabel

from tests.documents import sample
from tests.ui.person import Person
from wizard.flow.guided.steps import StepId
from wizard.persistence.languages import language
from wizard.ui.text import i18n
from wizard.ui.widgets.notice import Notice
from wizard.ui.widgets.source_label import SourceLabel

OpenWindow = Callable[..., Person]
CLUSTER = 'Proxmox VE Administration Guide, "Cluster Manager", Requirements'
ADDRESS = "https://pve.proxmox.com/pve-docs/chapter-pvecm.html"


def test_a_source_with_an_address_is_opened_with_the_keyboard(open_window: OpenWindow, opened_pages: list[str]) -> None:
    person = open_window()
    made = SourceLabel()
    made.setParent(person.window)
    made.show_sources(("cluster.nodes", CLUSTER))
    made.resize(600, 40)
    made.show()
    made.setFocus(Qt.FocusReason.TabFocusReason)
    person.press("Tab")
    person.press("Return")
    assert opened_pages == [ADDRESS]
    assert made.toolTip() == ADDRESS


def test_one_without_an_address_is_said_in_the_language_of_the_window(open_window: OpenWindow) -> None:
    open_window()
    i18n.set_language(language("de"))
    made = SourceLabel()
    made.show_sources(("", "Planning value; no vendor source"))
    assert made.text() == "Planungswert; keine Herstellerangabe"
    assert made.focusPolicy() is Qt.FocusPolicy.NoFocus
    made.show_sources(("", "a <b> & c"))
    assert made.text() == "a &lt;b&gt; &amp; c"


def test_the_card_of_a_figure_and_the_findings_have_links(open_window: OpenWindow, opened_pages: list[str]) -> None:
    person = open_window()
    person.session.open(sample.project(), None)
    person.wait()
    person.go(StepId.RECOMMENDATION)
    person.wait()
    page = person.window.view.pages[StepId.RECOMMENDATION]
    notices = page.findChildren(Notice)
    links = [one for notice in notices for one in notice.findChildren(QLabel) if "<a href=" in one.text()]
    assert links
    links[0].linkActivated.emit(ADDRESS)
    assert opened_pages == [ADDRESS]
