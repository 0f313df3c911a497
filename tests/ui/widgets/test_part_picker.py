"""The part picker: specifications, reasons why a part is unsuitable, and search by typing."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QPushButton

from tests.support.offers.configurator import example
from tests.support.ui.person import Person
from wizard.app import build_services
from wizard.flow.steps import StepId
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import Part
from wizard.persistence.catalogues import bundled_catalogue
from wizard.ui.configurator.part_field import PartField
from wizard.ui.widgets.fields.part_picker import PartPicker

SMALL = "epyc-4245p"
LARGE = "epyc-9575f"
OTHER = "xeon-6767p"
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


def open_picker(person: Person, keys: str) -> PartPicker:
    field = person.field("preferences.cpu")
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


@pytest.mark.slow
def test_possible_processors_come_first_and_the_others_have_a_reason(person: Person) -> None:
    picker = open_picker(person, " ")
    person.qtbot.waitUntil(lambda: row_texts(picker)[-1][-1] == UNFIT_REASON)
    assert [row[1:3] for row in row_texts(picker)] == [["64", "3.3"], ["64", "2.4"], ["6", "3.9"]]
    assert row_texts(picker)[0] == ["AMD EPYC 9575F", "64", "3.3", "6,731.00\N{NO-BREAK SPACE}EUR", ""]
    assert picker.status_label.text() == UNFIT_REASON, "the whole reason of the current one stands below"
    assert person.window.screen().availableGeometry().contains(picker.geometry())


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
def test_reasons_may_arrive_while_the_search_matches_nothing(person: Person) -> None:
    picker = open_picker(person, "n")
    QTest.keyClicks(picker.search_edit, "othing")
    picker.show_exclusions({SMALL: None}, done=True)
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
