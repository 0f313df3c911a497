"""The Answers page: the list, the selected row and the facts, all worked from the table's keys."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from typing import Final

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QCheckBox, QHBoxLayout, QVBoxLayout, QWidget

from wizard.tender.answering.citing import has_fixed_facts, ticked_facts
from wizard.tender.answering.suggestions import AnswerSuggester
from wizard.ui.state.session import Session
from wizard.ui.tender.action_row import ActionRow, Prompt
from wizard.ui.tender.design import DesignAdvisor
from wizard.ui.tender.facts import FactsCard
from wizard.ui.tender.row_card import HINT_KEYS, RowCard
from wizard.ui.tender.shown_bid import ShownBid
from wizard.ui.tender.table import RequirementTable
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import create_button

_COMMAND_KEYS: Final = Qt.KeyboardModifier.ControlModifier | Qt.KeyboardModifier.AltModifier


class AnswersPage(QWidget):
    """In a narrow window, ``facts_button`` shows and hides the facts."""

    def __init__(self, session: Session, advisor: DesignAdvisor) -> None:
        super().__init__()
        self._session = session
        self._bid = ShownBid()
        self._suggester = AnswerSuggester(session.project, ())
        self.strip = ActionRow()
        self.table = RequirementTable()
        self.card = RowCard(session, advisor)
        self.facts = FactsCard()
        self.facts_button = create_button(tr("Cite from the bid"), "link", name="show-facts")
        self.facts_button.setCheckable(True)
        self.facts_button.setChecked(True)
        self.facts_button.toggled.connect(self.facts.setVisible)
        self.facts.toggled.connect(self.card.toggle)
        self.table.selectionModel().currentRowChanged.connect(self._on_row_changed)
        self.card.answered.connect(self._go_to_open_row)
        self.card.applied.connect(self._return_to_table)
        self.strip.applied.connect(self.table.setFocus)
        for widget in (self.table, self.facts, *self.card.fields.values()):
            widget.installEventFilter(self)
        column = QVBoxLayout()
        column.addWidget(self.strip)
        column.addWidget(self.table, 1)
        column.addWidget(self.card)
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        row.setSpacing(10)
        row.addLayout(column, 1)
        row.addWidget(self.facts)

    def show_bid(self, bid: ShownBid, questions: Sequence[Prompt], suggester: AnswerSuggester) -> None:
        """Show the answers, and the first question on the whole list."""
        self._bid = bid
        self._suggester = suggester
        lead = tr("1 of {n}", n=len(questions)) if len(questions) > 1 else ""
        self.strip.show_prompt(questions[0]._replace(lead=lead) if questions else None)
        self.facts.show_draft(bid.draft)
        self.table.show_answers(bid.opened, bid.answers)
        self._show_row()

    def _on_row_changed(self) -> None:
        self.facts.filter.clear()
        self._show_row()

    def _show_row(self) -> None:
        answer = self.table.current
        self.card.setVisible(answer is not None)
        if answer is None:
            self.facts.show_ticked((), is_fixed=True)
            return
        self.card.show_answer(self._bid, answer, self._suggester.suggest(answer))
        keys = {fact.key for fact in ticked_facts(self._session.project, answer)}
        self.facts.show_ticked(keys, is_fixed=has_fixed_facts(answer))

    def _return_to_table(self) -> None:
        self.table.setFocus()
        self._show_row()  # A tick shows what is stored, also if its change is refused.

    def _go_to_open_row(self) -> None:
        self.table.select_where(lambda answer: answer.status is None or answer.is_unconfirmed)
        self.table.setFocus()

    def _find_fact(self) -> None:
        self.facts_button.setChecked(True)
        self.facts.filter.setFocus()
        self.facts.filter.selectAll()

    def _edit_words(self) -> None:
        self.card.fields["comment"].setFocus()
        self.card.fields["comment"].end(False)

    def _key_actions(self) -> dict[str, Callable[[], None]]:
        card = self.card
        actions: dict[str, Callable[[], None]] = {
            "y": partial(card.answer, "fulfilled"),
            "j": partial(card.answer, "fulfilled"),  # for the German “Ja”
            "n": partial(card.answer, "not"),
            "e": card.use_earlier_words,
            "f": self._find_fact,
            "\r": self._edit_words,
        }
        for key, tick in zip(HINT_KEYS, card.hints, strict=True):
            if not tick.isHidden():
                actions[key] = tick.box.click
        return actions

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Take the answer keys from the table and the facts. Escape first returns to the table."""
        if event.type() is not QEvent.Type.KeyPress or not isinstance(event, QKeyEvent):
            return False
        if watched is not self.table and event.key() == Qt.Key.Key_Escape:
            self.table.setFocus()
            self.facts.filter.clear()
            return True
        focused = self.focusWidget()
        is_on_fact = watched is self.facts and isinstance(focused, QCheckBox)
        if watched is not self.table and not is_on_fact:
            return False
        if is_on_fact and isinstance(focused, QCheckBox) and event.text() == "\r":
            focused.click()
            return True
        action = self._key_actions().get(event.text().casefold())
        if action is None or event.modifiers() & _COMMAND_KEYS or self.table.current is None:
            return False
        if not event.isAutoRepeat():  # A key that is held down must not answer rows that nobody has read.
            action()
        return True
