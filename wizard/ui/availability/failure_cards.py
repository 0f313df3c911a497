"""What happens if a server fails: a card for each distinct design, with its consequence and price."""

from __future__ import annotations

from functools import partial
from typing import Final

from PySide6.QtWidgets import QFrame, QVBoxLayout

from wizard.choices.availability.failure_levels import (
    LEVEL_ANSWERS,
    LEVEL_TITLES,
    FailureChoices,
    FailureLevel,
    asked_failure_level,
    describe_card,
    price_level,
)
from wizard.choices.results.changes import rounded_difference
from wizard.documents.drawings.protection import protection_scene
from wizard.flow.outcome import offered_solution
from wizard.model.inputs.answers import with_answers
from wizard.model.results.change_pricing import PricedChange
from wizard.self_assessment import wording
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import CARD_GAP, create_label, set_checked_silently
from wizard.ui.widgets.priced_choices import PricedTile, format_difference
from wizard.ui.widgets.responsive_columns import ResponsiveColumns

_MIN_CARD_WIDTH: Final = 215
_USUAL_LINES: Final = 3
"""Those of a description: the design, its outage and its data loss."""


class FailureCard(PricedTile):
    """One level, described by the design that it leads to."""

    def __init__(self, level: FailureLevel, *, is_plain: bool) -> None:
        super().__init__(localise(LEVEL_TITLES[level]), "…", name=f"level-{level}", picture=protection_scene(level))
        self._is_plain = is_plain
        self.level = level
        self.reserve_lines(_USUAL_LINES)

    def show_design(self, change: PricedChange | None) -> None:
        """Describe the level's design; ``change`` is None until that is known."""
        if change is None:
            self.set_description("…")
        elif change.assessment is not None and change.assessment.chosen is not None:
            self.set_description(localise(describe_card(change, is_plain=self._is_plain)))
        else:
            self.set_description(tr("No design meets this together with your other requirements."))


class FailureCards(QFrame):
    """The levels side by side. A click states the answers of one, also if it was assumed."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._choices: FailureChoices | None = None
        self.cards = {level: FailureCard(level, is_plain=session.plain) for level in LEVEL_TITLES}
        self._columns = ResponsiveColumns(len(self.cards), _MIN_CARD_WIDTH, gaps=(CARD_GAP, CARD_GAP), fill=True)
        for card in self.cards.values():
            card.toggled.connect(self._on_toggled)
            self._columns.add(card)
        self.remarks = create_label("", "quiet", wrap=True)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(self._columns)
        column.addWidget(self.remarks)

    def show_choices(self, choices: FailureChoices | None) -> None:
        """Check the offered design's card. Until the choices are known, the same cards stay in place."""
        self._choices = choices
        is_complete = choices is not None and choices.is_complete
        # Cards without their descriptions are lower, which would move the controls below from under the pointer.
        self._columns.setMinimumHeight(self._columns.height() if not is_complete and self.isVisible() else 0)
        session = self._session
        current, is_assumed = asked_failure_level(session.project, offered_solution(session.assessment))
        if choices is not None:
            current = choices.current
            self.remarks.setText(" ".join(map(localise, choices.remarks)))
        self.remarks.setVisible(bool(self.remarks.text()))
        has_result = session.assessment is not None or session.busy
        for level, card in self.cards.items():
            change = choices.cards.get(level) if choices else None
            set_checked_silently(card, level == current)
            if is_complete or level == current:
                card.setVisible(change is not None or level == current)
            card.show_design(change)
            if level == current:
                card.show_price(tr("default") if is_assumed else tr("chosen"))
            else:
                card.show_price(self._format_price(change) if has_result else "")
            if not has_result:
                card.set_description(localise(wording.LEVEL_EFFECTS[level]))
        self._columns.arrange_widgets()

    def _format_price(self, change: PricedChange | None) -> str:
        if self._session.plain and change is not None and change.design is not None and change.difference_net:
            return "" if change.reveals_cost else localise(rounded_difference(change.difference_net))
        return format_difference(change)

    def _on_toggled(self) -> None:
        card = next(card for card in self.cards.values() if card is self.sender())
        session = self._session
        choices = self._choices
        _, is_assumed = asked_failure_level(session.project, offered_solution(session.assessment))
        is_current = choices is not None and card.level == choices.current
        if is_current and not is_assumed:
            set_checked_silently(card, True)
        elif session.assessment is None or is_current:
            answers = LEVEL_ANSWERS[card.level](session.project, None)
            session.end_edit()
            session.apply_change(with_answers(session.project, answers), LEVEL_TITLES[card.level])
            self.show_choices(None)
        else:
            known = None if choices is None else choices.cards.get(card.level)
            session.choose(partial(price_level, card.level), known)
