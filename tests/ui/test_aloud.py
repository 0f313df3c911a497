"""What is shown is also said: a screen reader hears what an answer changes, and what it writes is an answer."""

from __future__ import annotations

import json
import re
import shutil
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QAccessible
from PySide6.QtWidgets import QAbstractScrollArea, QLineEdit, QPlainTextEdit, QTextBrowser
from pytestqt.qtbot import QtBot

from tests.heavy_tools import need_screen_reader
from tests.ui.person import Person
from wizard.assets import AssetKind, asset_folder
from wizard.flow.guided.steps import StepId
from wizard.ui.widgets.scroll import ScrollArea, ScrollPage
from wizard.ui.widgets.survey.question import QuestionCard

EXAMPLE = asset_folder(AssetKind.TEMPLATES) / "examples" / "vmware-replacement.json"
OpenWindow = Callable[..., Person]


def test_a_screen_reader_hears_what_another_answer_changes(tmp_path: Path) -> None:
    """Two nodes may fail instead of one: what is heard are the figures that are seen."""
    project = shutil.copy(EXAMPLE, tmp_path / "heard.json")
    command = [*need_screen_reader(), str(Path(__file__).with_name("screen_reader.py")), sys.executable, str(project)]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr[-3000:]
    # The programs of the bus print there, too.
    heard = json.loads(done.stdout.splitlines()[-1].replace("\\u00a0", " "))
    price, nodes = heard["seen"]
    seen = re.fullmatch(r"Price over 3 years, net (.+)\.00 EUR \+(.+) EUR", price)
    count = re.match(r"Nodes (\d+) ", nodes)
    before = re.fullmatch(r"Price over 3 years, net (.+)\.00 EUR", heard["before"])
    assert seen is not None
    assert count is not None
    assert before is not None
    assert heard["more"].startswith(f"{seen[1]} EUR, {seen[2]} more; {count[1]} nodes")
    # A reader that does not know the event of today hears it too.
    assert heard["undone"].startswith(f"Undone: Node failures. {before[1]} EUR")
    assert heard["saved"] == "Saved: heard.json."
    assert heard["title"] == "What needs to run?"
    # The first cell, its neighbour, the one below, and the same when the keyboard comes back.
    assert heard["cells"] == [["Name", "application servers"], ["Count", "40"], ["Count", "12"], ["Count", "12"]]
    assert heard["menus"] == ["New …", "Same as system"]


@pytest.mark.parametrize("kind", [ScrollArea, ScrollPage, QPlainTextEdit, QTextBrowser])
def test_what_scrolls_is_read_while_it_goes(qtbot: QtBot, kind: type[QAbstractScrollArea]) -> None:
    """A reader counts the parts, the page is left, and the reader asks for the last one."""
    area = kind()
    qtbot.addWidget(area)
    area.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOn)
    area.show()
    told = QAccessible.queryAccessibleInterface(area)
    count = told.childCount()
    area.hide()
    # Qt's own scroll area fails here, before the questions that would end the process.
    assert told.childCount() == count
    assert told.child(count - 1).isValid()
    assert not any(told.child(number) for number in (-1, count, 10**8))


def test_what_is_chosen_without_a_click_is_an_answer(open_window: OpenWindow) -> None:
    """A screen reader changes the state of a box, which Qt does by ``toggle``."""
    person = open_window()
    person.go(StepId.BACKUP)
    box = person.field("backup.tape").checkbox  # type: ignore[attr-defined]
    box.toggle()
    assert person.session.project.backup.tape is True
    box.toggle()
    assert person.session.project.backup.tape is False


def test_what_is_written_without_a_key_is_an_answer(open_window: OpenWindow) -> None:
    person = open_window()
    QLineEdit.setText(person.line("title"), "Dictated")
    assert person.session.project.title == "Dictated"


def test_everyday_answers_are_chosen_without_a_click(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.set_plain(plain=True)
    person.rest()
    person.go(StepId.AVAILABILITY)
    card = next(one for one in person.window.view.pages[StepId.AVAILABILITY].findChildren(QuestionCard))
    before = person.session.project
    unmarked = next(one for one in card.buttons if not one.isChecked())
    unmarked.toggle()
    assert person.session.project != before
    assert unmarked.isChecked()


def test_tab_goes_from_a_field_to_what_explains_it_and_on(open_window: OpenWindow) -> None:
    person = open_window()
    person.go(StepId.AVAILABILITY)
    person.line("availability.node_failures").setFocus()
    stops = []
    for _ in range(3):
        stops.append(person.focus().accessibleName())
        person.press("Tab")
    assert stops == ["Node failures", "Definitions: Node, Node failures", "Drive failures"]


def test_a_field_is_described_with_its_unit(open_window: OpenWindow) -> None:
    person = open_window()
    person.go(StepId.AVAILABILITY)
    assert person.line("availability.rpo_minutes").accessibleDescription().startswith("minutes. ")


def test_the_title_of_a_page_is_said_on_the_way_to_its_first_control(open_window: OpenWindow) -> None:
    """Orca says the names of the layered panes around the keyboard; none is that of a page before."""
    person = open_window()
    for step in (StepId.AVAILABILITY, StepId.BACKUP, StepId.AVAILABILITY):
        person.go(step)
    names, part = [], person.focus().parentWidget()
    while part is not None:
        told = QAccessible.queryAccessibleInterface(part)
        if told.role() is QAccessible.Role.LayeredPane:
            names.append(told.text(QAccessible.Text.Name))
        part = part.parentWidget()
    assert [name for name in names if name] == ["Which failures must be tolerated?"]


def test_nothing_scrolls_in_an_area_of_qt_itself() -> None:
    """A screen reader can end the program there: take ``ScrollArea``."""
    made = re.compile(r"class \w+\(.*\bQ(Abstract)?ScrollArea\b|\bQScrollArea\(")
    sources = (Path(__file__).parents[2] / "wizard").rglob("*.py")
    assert not [path.name for path in sources if made.search(path.read_text(encoding="utf-8"))]
