"""The part picker: a short list with prices, and search by typing."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QPushButton, QWidget
from pytestqt.qtbot import QtBot

from tests.support.engine.chosen_designs import project_of
from tests.support.offers.configurator import example
from tests.support.ui.person import Person
from wizard.app import build_services
from wizard.documents.wording.formatting import Formatter
from wizard.flow.steps import StepId, new_project
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import Part
from wizard.model.values.text import ENGLISH
from wizard.persistence.catalogues import bundled_catalogue
from wizard.ui.configurator.part_field import PartField
from wizard.ui.widgets.fields.part_picker import PartCells, PartPicker

SMALL = "epyc-4245p"
LARGE = "epyc-9575f"
OTHER = "xeon-6767p"
CHANGE = 4
UNFIT_REASON = "No server takes this processor with these drives, cards and memory."


def fake_offered_parts(project: Project, kind: str) -> tuple[Part, ...]:
    return tuple(bundled_catalogue().parts[id] for id in (SMALL, LARGE, OTHER)) if kind == "cpu" else ()


@pytest.fixture
def person(open_window: Callable[..., Person]) -> Person:
    person = open_window(replace(build_services(), offered_parts=fake_offered_parts))
    person.session.open(example(), None)
    person.wait()
    person.go(StepId.DESIGN)
    return person


def open_picker(person: Person, keys: str, pin: str = "cpu") -> PartPicker:
    field = person.field(f"preferences.{pin}")
    assert isinstance(field, PartField)
    field.combo.setFocus()
    QTest.keyClicks(field.combo, keys)
    picker = field.findChild(PartPicker)
    assert picker is not None
    assert picker.isVisible()
    return picker


def row_texts(picker: PartPicker) -> list[list[str]]:
    model = picker.model
    return [
        [str(model.index(row, column).data()) for column in range(model.columnCount())]
        for row in range(model.rowCount())
    ]


def wait_for_all_prices(person: Person, picker: PartPicker) -> None:
    person.qtbot.waitUntil(lambda: all(row[CHANGE] != "…" for row in row_texts(picker)), timeout=60_000)


@pytest.mark.slow
def test_prices_arrive_without_moving_a_row_and_come_true(person: Person) -> None:
    picker = open_picker(person, " ")
    before = row_texts(picker)
    assert {row[CHANGE] for row in before} == {"…"}
    wait_for_all_prices(person, picker)
    rows = row_texts(picker)
    assert [row[0] for row in rows] == [row[0] for row in before]
    assert [row[CHANGE] for row in rows].count("offered") == 1
    assert person.window.screen().availableGeometry().contains(picker.geometry())
    intel = rows[-1]
    assert intel[0] == "Intel Xeon 6767P"
    assert intel[-1].startswith("Needs the ")
    assert intel[CHANGE] in picker.model.index(len(rows) - 1, 0).data(Qt.ItemDataRole.AccessibleTextRole)
    total = person.session.offer_total()
    picker.view.selectRow(len(rows) - 1)
    QTest.keyClick(picker.view, Qt.Key.Key_Return)
    person.wait()
    assert intel[CHANGE] == f"{person.session.offer_total() - total:+,.0f}"


@pytest.mark.slow
def test_a_part_that_only_the_search_finds_gets_its_reason(person: Person) -> None:
    picker = open_picker(person, " ")
    wait_for_all_prices(person, picker)
    assert SMALL not in [part.id for part in picker.model.all_records()]
    QTest.keyClicks(picker.search_edit, "4245")
    wait_for_all_prices(person, picker)
    assert row_texts(picker) == [["AMD EPYC 4245P", "6", "3.9", "", "–", UNFIT_REASON]]
    assert picker.status_label.text() == UNFIT_REASON


@pytest.mark.slow
@pytest.mark.parametrize(
    ("typed", "found"),
    [("64", [LARGE, OTHER]), ("xeon", [OTHER]), ("95", [LARGE]), ("64 amd", [LARGE]), ("nothing", [])],
)
def test_search_matches_name_substrings_and_numbers(person: Person, typed: str, found: list[str]) -> None:
    picker = open_picker(person, typed[0])
    QTest.keyClicks(picker.search_edit, typed[1:])
    assert [part.id for part in picker.model.all_records()] == found
    assert person.session.project.configuration is None, "typing chooses nothing"


@pytest.mark.slow
def test_prices_may_arrive_while_the_search_matches_nothing(person: Person) -> None:
    picker = open_picker(person, "n")
    QTest.keyClicks(picker.search_edit, "othing")
    picker.show_cells({SMALL: PartCells("+1")}, PartCells("…"))
    assert picker.status_label.text() == "not found"


@pytest.mark.slow
def test_a_part_is_chosen_by_keyboard_and_reset_to_automatic(person: Person) -> None:
    picker = open_picker(person, "6")
    QTest.keyClick(picker.search_edit, Qt.Key.Key_Down)
    QTest.keyClick(picker.view, Qt.Key.Key_Return)
    person.rest()
    assert not picker.isVisible()
    (cluster,) = person.session.project.configuration.clusters
    assert cluster.groups[0].cpus.part.id == picker.model.all_records()[1].id
    person.click(person.found(QPushButton, "release-part-servers"))
    assert not person.session.project.fixed_parts


@pytest.mark.slow
def test_a_backup_server_is_chosen_at_the_announced_price(open_window: Callable[..., Person]) -> None:
    person = open_window(build_services())
    person.session.open(project_of("backup-only"), None)
    person.wait()
    person.go(StepId.DESIGN)
    person.click(person.found(QPushButton, "more-hardware"))
    picker = open_picker(person, " ", "backup_platform")
    wait_for_all_prices(person, picker)
    *_, largest = row_texts(picker)
    assert largest[1:3] == ["40", "36"]
    last_row = picker.model.rowCount() - 1
    spoken = picker.model.index(last_row, 0).data(Qt.ItemDataRole.AccessibleTextRole)
    assert "Bays 40, 3.5-inch bays 36, Storage used " in spoken
    total = person.session.offer_total()
    picker.view.selectRow(last_row)
    QTest.keyClick(picker.view, Qt.Key.Key_Return)
    person.wait()
    assert largest[CHANGE] == f"{person.session.offer_total() - total:+,.0f}"


@pytest.mark.slow
def test_without_a_design_the_backup_server_becomes_a_requirement(open_window: Callable[..., Person]) -> None:
    person = open_window(build_services())
    person.session.open(new_project(), None)
    person.go(StepId.DESIGN)
    picker = open_picker(person, " ", "backup_platform")
    assert {row[CHANGE] for row in row_texts(picker)} == {""}
    QTest.keyClick(picker.search_edit, Qt.Key.Key_Return)
    assert person.session.project.preferences.backup_platform == "backup-2u-8lff"


def test_a_long_list_stays_on_the_screen_and_its_visible_rows_are_priced_first(qtbot: QtBot) -> None:
    field = QWidget()
    qtbot.addWidget(field)
    field.setFixedSize(200, 30)
    processors = bundled_catalogue().cpus
    picker = PartPicker(field, "Processor", "cpu")
    picker.set_parts(processors, processors, Formatter(ENGLISH, "EUR"))
    picker.open_at(field, processors[3].id, "")
    assert field.screen().availableGeometry().contains(picker.geometry())
    assert picker.parts_nearest_first()[:3] == [processors[3], processors[2], processors[4]]
    scroll_bar = picker.view.verticalScrollBar()
    with qtbot.waitSignal(picker.visible_rows_changed):
        scroll_bar.setValue(scroll_bar.maximum())
    order = picker.parts_nearest_first()
    assert order.index(processors[-1]) < order.index(processors[3])
    picker.close()
