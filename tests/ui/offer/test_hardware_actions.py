"""Hardware is changed from the bill: quantities, spares, parts that the customer has, and sizing again."""

from __future__ import annotations

import pytest
from PySide6.QtWidgets import QMessageBox, QPushButton

from tests.support.ui.at_configurator import configurator
from tests.support.ui.offer_page import cell_text, choose_action, edit_cell, items_tab, total_text
from tests.support.ui.person import Person
from wizard.flow.guided.steps import StepId

pytestmark = pytest.mark.slow
SERVERS, PROCESSORS, MEMORY = range(3)


def memory_bytes(person: Person) -> int:
    return person.session.assessment.chosen.nodes[0].memory_bytes


def test_quantity_fixes_the_hardware_in_one_undo_step_until_it_is_sized_again(person: Person) -> None:
    original = person.session.project
    total = total_text(person)
    memory = memory_bytes(person)
    notice = items_tab(person).fixed_notice
    assert not notice.isVisible()
    edit_cell(person, MEMORY, "quantity", str(2 * int(cell_text(person, MEMORY, "quantity"))))
    assert (memory_bytes(person), notice.isVisible()) == (2 * memory, True)
    assert total_text(person) != total
    person.session.undo()
    assert person.session.project == original
    person.session.redo()
    person.wait()
    person.click(person.found(QPushButton, "release-hardware"))
    person.wait()
    assert (total_text(person), notice.isVisible()) == (total, False)


def test_the_rows_continue_from_a_quantity_in_the_bill(person: Person) -> None:
    edit_cell(person, MEMORY, "quantity", str(2 * int(cell_text(person, MEMORY, "quantity"))))
    person.go(StepId.BUDGET)
    assert "Your choice stays, whatever you answer here: Servers and storage." in person.words()
    person.go(StepId.DESIGN)
    person.wait()
    memory = configurator(person).hardware.fields["memory_per_node"]
    doubled = memory.value()
    assert doubled == person.session.project.configuration.clusters[0].groups[0].memory_bytes
    person.click(person.found(QPushButton, "release-part-servers"))
    person.wait()
    assert memory.value() == doubled // 2


@pytest.mark.parametrize(("answer", "installed", "spares"), [("Install", 2, "1"), ("All additional", 0, "3")])
def test_remainder_is_asked_about(person: Person, answer: str, installed: int, spares: str) -> None:
    edit_cell(person, SERVERS, "quantity", "2")
    modules = int(cell_text(person, MEMORY, "quantity"))
    edit_cell(person, MEMORY, "quantity", str(modules + 3))
    box = person.found(QMessageBox, "spares-question")
    person.click(next(button for button in box.buttons() if button.text().startswith(answer)))
    person.wait()
    assert [cell_text(person, row, "quantity") for row in (MEMORY, MEMORY + 1)] == [str(modules + installed), spares]


def test_spare_is_added_and_installed(person: Person) -> None:
    memory = memory_bytes(person)
    choose_action(person, MEMORY, "Add a spare")
    total = total_text(person)
    assert cell_text(person, MEMORY + 1, "text").startswith("Spare: ")
    assert memory_bytes(person) == memory
    choose_action(person, MEMORY + 1, "These are installed")
    assert total_text(person) == total
    assert memory_bytes(person) > memory


def test_owned_parts_leave_the_bill_and_can_be_bought_after_all(person: Person) -> None:
    total = total_text(person)
    memory = memory_bytes(person)
    choose_action(person, MEMORY, "Customer already has these")
    assert total_text(person) != total
    assert memory_bytes(person) == memory
    choose_action(person, SERVERS, "Buy after all")
    assert total_text(person) == total
