"""The card that answers the selected row: its facts, the bidder's words, and yes or no."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from functools import partial
from itertools import zip_longest
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QGridLayout, QHBoxLayout, QLabel, QLineEdit, QMenu, QVBoxLayout, QWidget

from wizard.documents.wording.formatting import truncate_line
from wizard.model.inputs.project import Project
from wizard.model.inputs.tender import MAX_CITED_FACTS, Answer, AnswerStatus, Proof, StatedScope
from wizard.model.labels.names import join_texts
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.tender.answering.answers import (
    ANSWER_STATUS_LABELS,
    change_bidder_answer,
    confirm_answers,
    set_bidder_answer,
)
from wizard.tender.answering.citing import (
    has_fixed_facts,
    hinted_facts,
    short_facts,
    ticked_facts,
    toggle_fact,
    with_earlier_answer,
    with_status,
    with_words,
)
from wizard.tender.answering.figure_links import describe_link
from wizard.tender.answering.items import describe_item_question
from wizard.tender.answering.row_states import row_state
from wizard.tender.answering.suggestions import Suggestion
from wizard.tender.fitting.advice_text import describe_question
from wizard.tender.parsing.items import requested_items
from wizard.ui.state.session import Session
from wizard.ui.tender.action_row import Action, ActionRow, Prompt
from wizard.ui.tender.design import DesignAdvisor
from wizard.ui.tender.facts import FactTick, describe_fact
from wizard.ui.tender.shown_bid import ShownBid
from wizard.ui.text.i18n import escape_tooltip, localise, tr
from wizard.ui.text.parsers import describe_input_error
from wizard.ui.widgets.base import Card, create_button, create_label, not_none, set_style_property, show_text

HINT_KEYS: Final = ("1", "2", "3")
_MAX_QUOTE_LENGTH: Final = 300
_MAX_ENTRY_LENGTH: Final = 80


class RowCard(Card):
    """``applied`` follows an action after which the keyboard belongs back in the table."""

    applied = Signal()
    answered = Signal()

    def __init__(self, session: Session, advisor: DesignAdvisor) -> None:
        super().__init__()
        self._session = session
        self._advisor = advisor
        self._bid = ShownBid()
        self._answer: Answer | None = None
        self._suggestion: Suggestion | None = None
        self.setMinimumHeight(160)
        self.body.setContentsMargins(16, 8, 16, 12)
        self.body.setSpacing(5)
        self.body.addLayout(self._build_head())
        self.body.addLayout(self._build_facts())
        self.earlier = self._build_earlier()
        self.strip = ActionRow()
        self.strip.applied.connect(self.applied)
        self.add(self.earlier)
        self.add(self.strip)
        self.body.addStretch(1)
        self.body.addLayout(self._build_inputs())

    def _build_head(self) -> QHBoxLayout:
        self._number = create_label("", "quiet")
        self.title = create_label("", "tile-title", wrap=True)
        self.menu = QMenu(self)
        self.menu.aboutToShow.connect(self._fill_menu)
        more = create_button(tr("More …"), "link", name="more-answers")
        more.setMenu(self.menu)
        row = QHBoxLayout()
        row.setSpacing(10)
        row.addWidget(self._number)
        row.addWidget(self.title, 1)
        row.addWidget(more, 0, Qt.AlignmentFlag.AlignTop)
        return row

    def _build_facts(self) -> QHBoxLayout:
        self.hints = [FactTick() for _ in HINT_KEYS]
        self._further = [FactTick() for _ in range(MAX_CITED_FACTS)]
        for key, tick in zip(HINT_KEYS, self.hints, strict=True):
            tick.row.insertWidget(0, _create_key(key), 0, Qt.AlignmentFlag.AlignTop)
        row = QHBoxLayout()
        for ticks in (self.hints, self._further):
            column = QVBoxLayout()
            column.setAlignment(Qt.AlignmentFlag.AlignTop)
            for tick in ticks:
                tick.toggled.connect(self.toggle)
                column.addWidget(tick)
            row.addLayout(column, 1)
        self._fact_columns = row
        return row

    def _build_earlier(self) -> QWidget:
        self._earlier_words = create_label("", wrap=True)
        self._earlier_row = create_label("", "caption", wrap=True)
        self._earlier_warning = create_label("", "caption", wrap=True)
        self._earlier_warning.setProperty("level", "warning")
        use = create_button(tr("Use these words"), "link", name="use-earlier-answer")
        use.clicked.connect(self.use_earlier_words)
        box = QWidget()
        grid = QGridLayout(box)
        grid.setContentsMargins(0, 0, 0, 0)
        grid.setVerticalSpacing(0)
        grid.setColumnStretch(1, 1)
        grid.addWidget(_create_key("E"), 0, 0)
        grid.addWidget(use, 0, 2)
        for number, label in enumerate((self._earlier_words, self._earlier_row, self._earlier_warning)):
            grid.addWidget(label, number, 1)
        return box

    def _build_inputs(self) -> QHBoxLayout:
        self.fields: dict[str, QLineEdit] = {}
        row = QHBoxLayout()
        row.setSpacing(8)
        for field, name, length, stretch in (
            ("comment", tr("Your own words for the buyer (Enter)"), 10_000, 2),
            ("value", tr("Your value"), 1000, 1),
            ("evidence", tr("Your evidence"), 1000, 1),
        ):
            line = QLineEdit(placeholderText=name, maxLength=length)
            line.setObjectName(field)
            line.setAccessibleName(name)
            line.textEdited.connect(partial(self._set_words, field))
            line.returnPressed.connect(self.applied)
            self.fields[field] = line
            row.addWidget(line, stretch)
        texts: dict[AnswerStatus, str] = {"fulfilled": tr("Yes (Y)"), "not": tr("No (N)")}
        for status, text in texts.items():
            button = create_button(text, name=f"answer-{status}")
            button.clicked.connect(partial(self.answer, status))
            row.addWidget(button)
        return row

    def show_answer(self, bid: ShownBid, answer: Answer, suggestion: Suggestion | None) -> None:
        """Show a row, with the words of an earlier answer if there is one."""
        is_same_row = self._answer is not None and self._answer.requirement.position == answer.requirement.position
        self._bid = bid
        self._answer = answer
        self._number.setText(truncate_line(answer.requirement.number, 20))
        self.title.setText(truncate_line(answer.requirement.full_text, 600))
        self._show_facts(answer)
        self._show_suggestion(suggestion)
        self.strip.show_prompt(self._prompt(answer))
        stored = answer.requirement.own_answer(self._session.project.tender)
        for field, line in self.fields.items():
            text = answer.own_words if field == "comment" else getattr(stored, field, None) or ""
            if line.text() != text:
                line.setText(text)
                line.setCursorPosition(0)
            line.setVisible(field == "comment" or bool(text) or (is_same_row and not line.isHidden()))

    def _show_facts(self, answer: Answer) -> None:
        ticked = ticked_facts(self._session.project, answer)
        hinted = hinted_facts(answer, self._bid.proofs)
        further = [fact for fact in ticked if fact.key not in {hint.key for hint in hinted}][:MAX_CITED_FACTS]
        short = short_facts(answer)
        self._fact_columns.setStretch(0, bool(hinted))
        self._fact_columns.setStretch(1, bool(further))
        for tick, fact in (*zip_longest(self.hints, hinted), *zip_longest(self._further, further)):
            tick.setVisible(fact is not None)
            if fact is not None:
                tick.show_fact(fact, describe_fact(fact))
                tick.setToolTip(localise(fact.label) if fact.is_statement else "")
                tick.show_ticked([cited.key for cited in ticked], is_fixed=has_fixed_facts(answer))
                set_style_property(tick.label, "level", "blocker" if fact in short else "")

    def _show_suggestion(self, suggestion: Suggestion | None) -> None:
        self._suggestion = suggestion
        self.earlier.setVisible(suggestion is not None)
        if suggestion is None:
            return
        earlier = suggestion.earlier.answer
        words = " ".join(filter(None, (earlier.comment, *map(describe_fact, suggestion.statements))))
        self._earlier_words.setText(tr("“{words}”", words=truncate_line(words, _MAX_QUOTE_LENGTH)))
        text = tr(
            "{source}, answered “{status}”: {text}",
            source=suggestion.earlier.source or tr("This bid"),
            status=ANSWER_STATUS_LABELS[not_none(earlier.status)],
            text=truncate_line(earlier.requirement, _MAX_QUOTE_LENGTH),
        )
        self._earlier_row.setText(text)
        changes = tr("Changed words: {changes}", changes=join_texts(suggestion.changes, "; "))
        self._earlier_row.setToolTip(escape_tooltip(changes) if suggestion.changes else "")
        show_text(self._earlier_warning, " ".join(map(localise, suggestion.warnings)))

    def _prompt(self, answer: Answer) -> Prompt | None:
        state = row_state(answer)
        if state == "check":
            confirm = Action(tr("Confirm for this design"), "confirm-answer", self._confirm)
            return Prompt(tr("The design has changed since you answered this row."), [confirm])
        if answer.link is not None:
            return Prompt(localise(describe_link(answer.link, self._bid.proofs)))
        if answer.asks_scope:
            return Prompt(localise(describe_question(answer, with_figures=False)), self._scope_actions())
        if state == "missed":
            lead = tr("Not met despite your yes") if answer.is_contradicted else tr("Not met")
            return self._advisor.fix_for(answer)._replace(lead=lead)
        if answer.doubted:
            actions = (
                Action(tr("It does"), "item-asked", partial(self._choose_item, asks_item=True)),
                Action(tr("It does not"), "item-not-asked", partial(self._choose_item, asks_item=False)),
            )
            return Prompt(localise(describe_item_question(answer.requirement.number, answer.doubted)), actions)
        return None

    def _scope_actions(self) -> Sequence[Action]:
        return (
            Action(tr("Per server"), "scope-each", partial(self._choose_scope, "each")),
            Action(tr("In total"), "scope-total", partial(self._choose_scope, "total")),
        )

    def _fill_menu(self) -> None:
        answer = not_none(self._answer)
        stored = answer.requirement.own_answer(self._session.project.tender)
        self.menu.clear()
        for status, label in ANSWER_STATUS_LABELS.items():
            if status not in ("fulfilled", "not"):
                self.menu.addAction(tr("{text:title}", text=label), partial(self.answer, status))
        self.menu.addSeparator()
        if stored is not None and stored.scope is not None:
            for action in self._scope_actions():
                entry = self.menu.addAction(action.text, action.apply)
                entry.setCheckable(True)
                entry.setChecked(action.name == f"scope-{stored.scope}")
        if requested_items(answer.requirement) and not has_fixed_facts(answer):
            self._add_item_actions(answer)
        if answer.link is not None:
            self.menu.addAction(tr("Remove link"), self._remove_link)
        self.menu.addAction(tr("Enter your own value and evidence"), self._show_own_fields)
        self.menu.addAction(tr("Reset this row"), self._reset).setEnabled(stored is not None)

    def _add_item_actions(self, answer: Answer) -> None:
        own_items = [fact for fact in self._bid.proofs if fact.is_own_item]
        menu = self.menu.addMenu(tr("My own item meets this row"))
        menu.setEnabled(bool(own_items))
        for fact in own_items:
            text = truncate_line(describe_fact(fact), _MAX_ENTRY_LENGTH).replace("&", "&&")
            entry = menu.addAction(text, partial(self.toggle, fact))
            entry.setCheckable(True)
            entry.setChecked(fact in answer.proofs)
        if answer.lacking:
            self.menu.addAction(
                tr("This row does not ask me to supply it"), partial(self._choose_item, asks_item=False)
            )

    def _choose_item(self, *, asks_item: bool) -> None:
        self._change(partial(change_bidder_answer, asks_item=asks_item), not_none(self._answer).requirement)

    def _show_own_fields(self) -> None:
        self.fields["value"].setVisible(not_none(self._answer).link is None)
        self.fields["evidence"].show()
        self.fields["evidence" if self.fields["value"].isHidden() else "value"].setFocus()

    def answer(self, status: AnswerStatus) -> None:
        """Answer the row. A yes leaves a proven row as it is."""
        answer = not_none(self._answer)
        is_proven = status == "fulfilled" and row_state(answer) == "proven"
        if is_proven or self._change(with_status, answer, self._bid.hardware, status):
            self.answered.emit()

    def toggle(self, fact: Proof) -> None:
        """Cite a fact in the row, or no longer."""
        self._change(toggle_fact, self._answer, fact)

    def use_earlier_words(self) -> None:
        """Fill the field and cite the same statements, without answering the row."""
        if self._suggestion is not None:
            self._change(with_earlier_answer, self._answer, self._bid.hardware, self._suggestion)

    def _set_words(self, field: str, words: str) -> None:
        key = f"tender.{not_none(self._answer).requirement.position}.{field}"
        self._change(with_words, self._answer, self._bid.hardware, field, words, key=key)

    def _confirm(self) -> None:
        self._change(confirm_answers, [not_none(self._answer).requirement], self._bid.hardware, self._bid.proofs)

    def _choose_scope(self, scope: StatedScope) -> None:
        self._change(partial(change_bidder_answer, scope=scope), not_none(self._answer).requirement)

    def _remove_link(self) -> None:
        self._change(partial(change_bidder_answer, link=None), not_none(self._answer).requirement)

    def _reset(self) -> None:
        self._change(set_bidder_answer, not_none(self._answer).requirement)

    def _change(self, change: Callable[..., Project], *values: object, key: str | None = None) -> bool:
        """Apply a change, or show why it is refused. Typing has a ``key``, and keeps the keyboard."""
        name = not_none(self._answer).requirement.name[:40]
        if key is None:
            self.applied.emit()
        try:
            project = change(self._session.project, *values)
        except InputFault as fault:
            self.strip.show_prompt(Prompt(describe_input_error(fault)))
            return False
        self._session.apply_change(project, Text("{column}, requirement {n}", column=Text("Answer"), n=name), key)
        return True


def _create_key(key: str) -> QLabel:
    label = create_label(key, "key")
    label.setFixedSize(18, 18)
    label.setAlignment(Qt.AlignmentFlag.AlignCenter)
    return label
