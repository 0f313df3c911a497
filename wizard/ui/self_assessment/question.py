"""A plain-language question with selectable answers, which always include “I don’t know”."""

from __future__ import annotations

from collections.abc import Sequence

from PySide6.QtWidgets import (
    QAbstractButton,
    QButtonGroup,
    QCheckBox,
    QGridLayout,
    QRadioButton,
)

from wizard.model.values.units import ceil_div
from wizard.self_assessment.questions import (
    AnswerOption,
    SurveyQuestion,
    answer_question,
    has_custom_answer,
    is_applicable,
    is_marked_unknown,
    selected_option,
    selected_options,
    toggle_option,
)
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import Card, create_label, set_checked_silently

_MAX_TWO_COLUMN_WIDTH = 250
"""Half a card's width in the smallest window; wider answers are laid out in a single column."""


class QuestionCard(Card):
    """One survey question. A value from expert mode that matches no answer is kept until an answer is chosen.

    Multiple-choice questions use checkboxes; the others use radio buttons.
    """

    def __init__(self, session: Session, question: SurveyQuestion) -> None:
        hint = tr("Select all that apply.") if question.multiple else localise(question.rationale)
        super().__init__(localise(question.text), hint)
        self._session = session
        self.question = question
        self.setObjectName(f"question-{question.id}")
        self._group = QButtonGroup(self)
        texts = [localise(option.text) for option in question.visible_options]
        texts.append(self._unknown_answer_text(question.assumed_option))
        self.buttons: list[QAbstractButton] = []
        for text in texts:
            option_button = QCheckBox(text) if question.multiple else QRadioButton(text)
            option_button.setAccessibleName(text)
            option_button.setAccessibleDescription(localise(question.text))
            option_button.toggled.connect(self._on_chosen)
            if not question.multiple:  # Tab leaves a group, so checkboxes stay ungrouped
                self._group.addButton(option_button)
                # The assumed answer is already checked; clicking confirms it.
                option_button.clicked.connect(self._on_chosen)
            self.buttons.append(option_button)
        self.body.addLayout(_build_answer_grid(self.buttons))
        self._note = create_label("", "caption", wrap=True)
        self.add(self._note)
        self.body.addStretch(1)

    def refresh(self) -> None:
        """Check the answers that match the project."""
        project = self._session.project
        question = self.question
        self.setVisible(is_applicable(question, project))
        assumed = question.assumed_option
        if is_marked_unknown(question, project):
            checked = {len(question.visible_options)}
            assumed = selected_option(question, project) or assumed
        else:
            options = (
                selected_options(question, project) if question.multiple else (selected_option(question, project),)
            )
            checked = {
                question.visible_options.index(option) for option in options if option in question.visible_options
            }
        # An exclusive group does not allow all its buttons to be unchecked.
        self._group.setExclusive(False)
        for index, option_button in enumerate(self.buttons):
            set_checked_silently(option_button, index in checked)
        self._group.setExclusive(True)
        unknown_text = self._unknown_answer_text(assumed)
        self.buttons[-1].setText(unknown_text)
        self.buttons[-1].setAccessibleName(unknown_text)
        note = ""
        if has_custom_answer(question, project):
            note = tr("A different answer is set in expert mode. It applies until you choose one here.")
        self._note.setText(note)
        self._note.setVisible(bool(note))

    def _unknown_answer_text(self, option: AnswerOption) -> str:
        return tr("I don’t know. Assumed: {option}", option=option.text)

    def _on_chosen(self) -> None:
        sender = self.sender()
        if not isinstance(sender, QAbstractButton) or not (sender.isChecked() or self.question.multiple):
            return
        index = self.buttons.index(sender)
        question = self.question
        project = self._session.project
        known = index < len(question.visible_options)
        option = question.visible_options[index] if known else question.assumed_option
        if question.multiple and (known or not sender.isChecked()):
            project = toggle_option(project, question, option, selected=sender.isChecked())
        else:
            project = answer_question(project, question, option, known=known)
        for path in option.assignments:
            self._session.rejected_inputs.drop(path)
        self._session.apply_change(project, question.text)


def _build_answer_grid(buttons: Sequence[QAbstractButton]) -> QGridLayout:
    """Lay the answers out in one or two columns, filled downwards, with “I don’t know” alone at the bottom."""
    grid = QGridLayout()
    grid.setHorizontalSpacing(16)
    grid.setVerticalSpacing(6)
    *known, unknown = buttons
    for option_button in known:
        option_button.ensurePolished()
    widest = max(option_button.sizeHint().width() for option_button in known)
    columns = 2 if widest <= _MAX_TWO_COLUMN_WIDTH else 1
    rows = ceil_div(len(known), columns)
    for number, option_button in enumerate(known):
        grid.addWidget(option_button, number % rows, number // rows)
    grid.addWidget(unknown, rows, 0, 1, columns)
    for column in range(columns):
        grid.setColumnStretch(column, 1)
    return grid
