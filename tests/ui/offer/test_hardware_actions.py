"""Hardware is changed from the bill: quantities, spares, parts that the customer has, and sizing again."""

from __future__ import annotations

import pytest
from PySide6.QtWidgets import QPushButton

from tests.support.ui.offer_page import cell_text, choose_action, edit_cell, total_text
from tests.support.ui.person import Person
from wizard.flow.steps import StepId

pytestmark = pytest.mark.slow
SERVERS, PROCESSORS, MEMORY = range(3)


def memory_bytes(person: Person) -> int:
    return person.session.assessment.chosen.nodes[0].memory_bytes


def test_owned_parts_fix_the_hardware_in_one_undo_step_until_it_is_sized_again(person: Person) -> None:
    original = person.session.project
    total = total_text(person)
    memory = memory_bytes(person)
    choose_action(person, MEMORY, "Customer already has these")
    assert memory_bytes(person) == memory
    assert person.session.project.fixed_parts
    assert total_text(person) != total
    person.session.undo()
    assert person.session.project == original
    person.session.redo()
    person.wait()
    person.go(StepId.DESIGN)
    person.click(person.found(QPushButton, "release-part-servers"))
    person.go(StepId.OFFER)
    person.wait()
    assert total_text(person) == total
    assert not person.session.project.fixed_parts


def test_quantity_of_servers_refers_to_the_design(person: Person) -> None:
    original = person.session.project
    edit_cell(person, SERVERS, "quantity", "2")
    assert person.session.project == original
    assert "on the Design step" in person.words()


def test_spare_is_added(person: Person) -> None:
    memory = memory_bytes(person)
    choose_action(person, MEMORY, "Add a spare")
    assert cell_text(person, MEMORY + 1, "text").startswith("Spare: ")
    assert memory_bytes(person) == memory


def test_owned_parts_leave_the_bill_and_can_be_bought_after_all(person: Person) -> None:
    total = total_text(person)
    memory = memory_bytes(person)
    choose_action(person, MEMORY, "Customer already has these")
    assert total_text(person) != total
    assert memory_bytes(person) == memory
    choose_action(person, SERVERS, "Buy after all")
    assert total_text(person) == total
