"""A choice among many parts: with figures, with reasons, and found by typing."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import date

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QPushButton

from tests.documents import sample
from tests.ui import fakes
from tests.ui.person import Person
from wizard.flow.guided.steps import StepId
from wizard.model.catalogue import Part
from wizard.model.project import Project
from wizard.model.text import Text
from wizard.persistence.catalogues import bundled_catalogue
from wizard.ui.widgets.fields.part_field import PartField
from wizard.ui.widgets.fields.part_picker import PartPicker

SMALL, LARGE, OTHER = "epyc-4245p", "epyc-8534p", "xeon-6767p"
WHY = "It is too small for what runs here."


def offered(project: Project, kind: str) -> tuple[Part, ...]:
    return tuple(bundled_catalogue().parts[id] for id in (SMALL, LARGE, OTHER)) if kind == "cpu" else ()


def unfit(project: Project, on: date, kind: str) -> Iterator[tuple[str, Text | None]]:
    yield from ((SMALL, Text(WHY)), (LARGE, None), (OTHER, None))


@pytest.fixture
def person(open_window: Callable[..., Person]) -> Person:
    person = open_window(replace(fakes.services(), offered_parts=offered, unfit_reasons=unfit))
    person.session.open(sample.project(), None)
    person.wait()
    person.go(StepId.BUDGET)
    return person


def opened(person: Person, keys: str) -> PartPicker:
    field = person.field("preferences.cpu")
    assert isinstance(field, PartField)
    field.combo.setFocus()
    QTest.keyClicks(field.combo, keys)
    found = field.findChild(PartPicker)
    assert found is not None
    assert found.isVisible()
    return found


def rows(shown: PartPicker) -> list[list[str]]:
    model = shown.model
    return [
        [str(model.index(row, column).data()) for column in range(model.columnCount())]
        for row in range(model.rowCount())
    ]


def test_each_processor_says_its_cores_clock_and_price_and_why_it_cannot_be_had(person: Person) -> None:
    shown = opened(person, " ")
    person.qtbot.waitUntil(lambda: rows(shown)[0][-1] == WHY)
    assert [one[1:3] for one in rows(shown)] == [["6", "3.9"], ["64", "2.3"], ["64", "2.4"]]
    assert rows(shown)[1] == ["AMD EPYC 8534P", "64", "2.3", "4,230.00\N{NO-BREAK SPACE}EUR", ""]
    assert shown.status_label.text() == WHY, "the whole reason of the current one stands below"
    assert person.window.screen().availableGeometry().contains(shown.geometry())


@pytest.mark.parametrize(
    ("typed", "found"),
    [("64", [LARGE, OTHER]), ("xeon", [OTHER]), ("85", [LARGE]), ("64 amd", [LARGE]), ("nothing", [])],
)
def test_typing_finds_by_any_part_of_the_name_or_by_a_figure(person: Person, typed: str, found: list[str]) -> None:
    shown = opened(person, typed[0])
    QTest.keyClicks(shown.search_edit, typed[1:])
    assert [part.id for part in shown.model.all_records()] == found
    assert person.session.project.preferences.cpu is None, "typing chooses nothing"


def test_a_part_is_chosen_with_the_keys_and_automatic_leads_back(person: Person) -> None:
    shown = opened(person, "6")
    QTest.keyClick(shown.search_edit, Qt.Key.Key_Down)
    QTest.keyClick(shown.view, Qt.Key.Key_Return)
    person.rest()
    assert not shown.isVisible()
    assert person.session.project.preferences.cpu == shown.model.all_records()[1].id
    person.click(person.found(QPushButton, "automatic-cpu"))
    assert person.session.project.preferences.cpu is None
    assert not person.field("preferences.cpu").findChild(QPushButton, "automatic-cpu").isVisible()
