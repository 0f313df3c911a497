"""Rule sources link to their web pages wherever the window shows an explanation."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLabel

from tests.support.documents import sample
from tests.support.ui.person import Person
from wizard.persistence.languages import language
from wizard.ui.text import i18n
from wizard.ui.widgets.notice import Notice
from wizard.ui.widgets.results.findings import FindingList
from wizard.ui.widgets.source_label import SourceLabel

OpenWindow = Callable[..., Person]
CLUSTER_SOURCE = 'Proxmox VE Administration Guide, "Cluster Manager", Requirements'
SOURCE_URL = "https://pve.proxmox.com/pve-docs/chapter-pvecm.html"


@pytest.mark.slow
def test_a_source_with_a_url_is_opened_with_the_keyboard(open_window: OpenWindow, opened_pages: list[str]) -> None:
    person = open_window()
    label = SourceLabel()
    label.setParent(person.window)
    label.show_sources(("cluster.nodes", CLUSTER_SOURCE))
    label.resize(600, 40)
    label.show()
    label.setFocus(Qt.FocusReason.TabFocusReason)
    person.press("Tab")
    person.press("Return")
    assert opened_pages == [SOURCE_URL]
    assert label.toolTip() == SOURCE_URL


@pytest.mark.slow
def test_a_source_without_a_url_is_translated_and_escaped(open_window: OpenWindow) -> None:
    open_window()
    i18n.set_language(language("de"))
    label = SourceLabel()
    label.show_sources(("", "Planning value; no vendor source"))
    assert label.text() == "Planungswert; keine Herstellerangabe"
    assert label.focusPolicy() is Qt.FocusPolicy.NoFocus
    label.show_sources(("", "a <b> & c"))
    assert label.text() == "a &lt;b&gt; &amp; c"


@pytest.mark.slow
def test_findings_link_to_their_sources(open_window: OpenWindow, opened_pages: list[str]) -> None:
    person = open_window()
    findings = FindingList()
    findings.setParent(person.window)
    for _ in findings.refresh_in_steps(sample.design().findings):
        pass
    notices = findings.findChildren(Notice)
    links = [label for notice in notices for label in notice.findChildren(QLabel) if "<a href=" in label.text()]
    assert links
    links[0].linkActivated.emit(SOURCE_URL)
    assert opened_pages == [SOURCE_URL]
