"""Operate the self-assessment."""

from __future__ import annotations

from PySide6.QtWidgets import QLineEdit, QWidget

from tests.support.ui.person import Person
from wizard.ui.self_assessment.question import QuestionCard


def choose_answer(person: Person, question: str, prefix: str) -> None:
    """Select the answer whose label starts with ``prefix``."""
    card = person.found(QuestionCard, f"question-{question}")
    radio = next(button for button in card.buttons if button.text().startswith(prefix))
    person.window.view.stack.currentWidget().ensureWidgetVisible(radio)
    radio.setFocus()
    person.press("Space")


def choose_level(person: Person, level: str) -> None:
    """Click a tile for a server's failure."""
    person.wait()
    person.click(person.found(QWidget, f"level-{level}"))
    person.wait()


def enter_server_count(person: Person, count: int) -> None:
    person.found(QLineEdit, "sum-guests").setFocus()
    person.write(str(count))
    person.press("Tab")


def open_with_answers(person: Person, **survey: str) -> None:
    """Open the project with stored answers to questions that are not asked otherwise."""
    person.session.open(person.session.project.model_copy(update={"survey": survey}), None)
    person.wait()


def switch_to_plain_mode(person: Person) -> None:
    person.press("Ctrl+M")
    person.qtbot.waitUntil(lambda: person.session.plain)
    person.wait()


def tab_to(person: Person, name: str) -> QWidget:
    """Press Tab until a widget whose accessible name starts with ``name`` has the focus."""
    for _ in range(120):
        if person.focus().accessibleName().startswith(name):
            return person.focus()
        person.press("Tab")
    raise AssertionError(f"{name} is not reached by Tab")
