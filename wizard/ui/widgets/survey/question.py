"""A plain-language question with selectable answers, which always include “I don’t know”."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtWidgets import (
    QAbstractButton,
    QButtonGroup,
    QCheckBox,
    QGridLayout,
    QRadioButton,
    QVBoxLayout,
    QWidget,
)

from wizard.flow.guided.programs import program_size, with_program
from wizard.flow.guided.questions import (
    Option,
    Program,
    Question,
    chosen,
    chosen_all,
    is_asked,
    is_unknown,
    own_answer,
    reply,
    with_answer,
)
from wizard.flow.inventory.from_totals import keep_totals
from wizard.model.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tr
from wizard.ui.widgets.base import Card, Combo, check, label

_NARROW = 250
"""Half a card's width in the smallest window; wider answers are laid out in a single column."""


class QuestionCard(Card):
    """One survey question. A value from expert mode that matches no answer is kept until an answer is chosen.

    Multiple-choice questions use checkboxes; the others use radio buttons.
    """

    def __init__(self, session: Session, question: Question) -> None:
        why = tr("{why} Select all that apply.", why=question.why) if question.several else shown(question.why)
        super().__init__(shown(question.text), why)
        self._session, self.question = session, question
        self.setObjectName(f"question-{question.id}")
        self._group = QButtonGroup(self)
        words = [shown(option.text) for option in question.answers]
        words.append(self._unknown(question.assumed))
        self.buttons: list[QAbstractButton] = []
        for text in words:
            made = QCheckBox(text) if question.several else QRadioButton(text)
            made.setAccessibleName(text)
            made.setAccessibleDescription(shown(question.text))
            made.toggled.connect(self._on_chosen)
            if not question.several:  # Tab leaves a group, so checkboxes stay ungrouped
                self._group.addButton(made)
                # The assumed answer is already checked; clicking confirms it.
                made.clicked.connect(self._on_chosen)
            self.buttons.append(made)
        self.body.addLayout(_arranged(self.buttons))
        self._own = label(
            tr("A different answer is set in expert mode. It applies until you choose one here."), "caption"
        )
        self.add(self._own)

    def refresh(self) -> None:
        """Check the answers that match the project."""
        project, question = self._session.project, self.question
        self.setVisible(is_asked(question, project))
        assumed = question.assumed
        if is_unknown(question, project):
            numbers = {len(question.answers)}
            assumed = chosen(question, project) or assumed
        else:
            options = chosen_all(question, project) if question.several else (chosen(question, project),)
            numbers = {question.answers.index(option) for option in options if option in question.answers}
        # An exclusive group does not allow all its buttons to be unchecked.
        self._group.setExclusive(False)
        for at, made in enumerate(self.buttons):
            check(made, at in numbers)
        self._group.setExclusive(True)
        unknown = self._unknown(assumed)
        self.buttons[-1].setText(unknown)
        self.buttons[-1].setAccessibleName(unknown)
        self._own.setVisible(own_answer(question, project))

    def _unknown(self, option: Option) -> str:
        return tr("I don’t know. Assumed: {option}", option=option.text)

    def _on_chosen(self) -> None:
        made = self.sender()
        if not isinstance(made, QAbstractButton) or not (made.isChecked() or self.question.several):
            return
        number, question, project = self.buttons.index(made), self.question, self._session.project
        known = number < len(question.answers)
        option = question.answers[number] if known else question.assumed
        if question.several and (known or not made.isChecked()):
            project = with_answer(project, question, option, true=made.isChecked())
        else:
            project = reply(project, question, option, known=known, words=i18n.current())
        for path in option.set:
            self._session.drop_draft(path)
        self._session.change(project, question.text)


def _arranged(buttons: Sequence[QAbstractButton]) -> QGridLayout:
    """Lay the answers out in one or two columns, filled downwards, with “I don’t know” alone at the bottom."""
    grid = QGridLayout()
    grid.setHorizontalSpacing(16)
    grid.setVerticalSpacing(6)
    *known, unknown = buttons
    for made in known:
        made.ensurePolished()
    columns = 2 if max(made.sizeHint().width() for made in known) <= _NARROW else 1
    rows = -(-len(known) // columns)
    for number, made in enumerate(known):
        grid.addWidget(made, number % rows, number // rows)
    grid.addWidget(unknown, rows, 0, 1, columns)
    for column in range(columns):
        grid.setColumnStretch(column, 1)
    return grid


class ProgramRow(QWidget):
    """Selector for the size of one application that the customer may use."""

    def __init__(self, session: Session, program: Program) -> None:
        super().__init__()
        self._session, self.program = session, program
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(4)
        head = label(shown(program.text), "label")
        self.combo = Combo()
        self.combo.setObjectName(f"program-{program.id}")
        self.combo.setAccessibleName(shown(program.text))
        self._sizes: list[str | None] = [None, *program.sizes]
        self.combo.addItem(tr("not used"))
        for text, _ in program.sizes.values():
            self.combo.addItem(shown(text))
        self.combo.activated.connect(self._on_activated)
        head.setBuddy(self.combo)
        for widget in (head, self.combo):
            column.addWidget(widget)

    def refresh(self) -> None:
        """Show the project's size for the program; custom figures from expert mode appear as an extra item."""
        size = program_size(self._session.project, self.program)
        has_own = self.combo.count() > len(self._sizes)
        if (size == "own") != has_own:
            if has_own:
                self.combo.removeItem(len(self._sizes))
            else:
                self.combo.addItem(tr("as entered in expert mode"))
        self.combo.setCurrentIndex(len(self._sizes) if size == "own" else self._sizes.index(size))

    def _on_activated(self, index: int) -> None:
        if index < len(self._sizes):
            project = with_program(self._session.project, self.program, self._sizes[index], i18n.current())
            project = keep_totals(self._session.project, project, i18n.current())
            self._session.change(project, Text("{name}", name=self.program.text))
