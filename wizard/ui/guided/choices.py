"""The choices of a self-assessment as cards, and the concessions that lower its price."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from PySide6.QtCore import QEvent, Qt, Signal
from PySide6.QtWidgets import QApplication, QGridLayout, QHBoxLayout, QVBoxLayout

from wizard.model.sales.self_assessment import Concession, DesignChoice
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import CARD_GAP, Card, clear_layout, create_button, create_label, set_style_property
from wizard.ui.widgets.graphics.small_picture import SmallPicture
from wizard.ui.widgets.responsive_columns import ResponsiveColumns

_MIN_CARD_WIDTH: Final = 280
_MAX_CHOICES: Final = 3


class ChoiceCard(Card):
    """One design: its name, price, picture and what happens on failure."""

    chosen = Signal(str)

    def __init__(self) -> None:
        super().__init__()
        self.key = ""
        self.body.setSpacing(4)
        self.title = create_label("", "name", wrap=True)
        self._note = create_label("", "caption", wrap=True)
        self.price = create_label("", "price", wrap=True)
        self._budget_note = create_label("", wrap=True)
        # The button stays once its choice is selected, so that it keeps the focus.
        self.select_button = create_button(tr("Select"))
        self.select_button.clicked.connect(lambda: self.chosen.emit(self.key))
        self.picture = SmallPicture()
        self._failures = QVBoxLayout()
        self._failures.setSpacing(2)
        budget_row = QHBoxLayout()
        budget_row.addWidget(self._budget_note, 1)
        budget_row.addWidget(self.select_button)
        for widget in (self.title, self._note, self.price):
            self.add(widget)
        self.body.addLayout(budget_row)
        self.body.addSpacing(4)
        self.add(self.picture)
        self.body.addLayout(self._failures)
        self.body.addStretch(1)

    def show_choice(self, choice: DesignChoice, *, is_selected: bool) -> None:
        """Show a choice; ``picture_height`` is in points, and the same for all cards."""
        self.key = choice.key
        estimate = choice.estimate
        title = localise(choice.title)
        set_style_property(self, "chosen", is_selected)
        QApplication.sendEvent(self, QEvent(QEvent.Type.StyleChange))  # the frame's width changes with it
        self.select_button.setProperty("other_choice", not is_selected)
        self.setAccessibleName(title)
        self.title.setText(title)
        self._note.setText(localise(choice.note))
        self.price.setText(localise(estimate.price))
        self.price.setObjectName("estimated-price" if is_selected else "")
        self._budget_note.setText(localise(estimate.budget_note))
        set_style_property(self._budget_note, "level", "good" if estimate.fits else "warning")
        if choice.design is not None:
            self.picture.show_design(choice.design, choice.vms)
        clear_layout(self._failures)
        for failure in choice.failures:
            self._failures.addSpacing(6)
            self._failures.addWidget(create_label(localise(failure.event), "label", wrap=True))
            self._failures.addWidget(create_label(localise(failure.consequence), "quiet", wrap=True))
        action = tr("Selected") if is_selected else tr("Select")
        self.select_button.setText(f"✓ {action}" if is_selected else action)
        self.select_button.setObjectName(f"choose-{choice.key}")
        self.select_button.setAccessibleName(f"{action}: {title}, {self.price.text()}")
        details = (f"{localise(failure.event)}: {localise(failure.consequence)}" for failure in choice.failures)
        self.select_button.setAccessibleDescription(" ".join((self._budget_note.text(), *details)))


class ChoiceCards(ResponsiveColumns):
    """The choices side by side."""

    chosen = Signal(str)

    def __init__(self) -> None:
        super().__init__(_MAX_CHOICES, _MIN_CARD_WIDTH, gaps=(CARD_GAP, CARD_GAP), fill=True)
        self.cards: list[ChoiceCard] = []

    def show_choices(self, choices: Sequence[DesignChoice], selected_key: str) -> None:
        """Show a card for each choice; the focus stays with its choice."""
        focused = next((card.key for card in self.cards if card.select_button.hasFocus()), None)
        while len(self.cards) < len(choices):
            self.cards.append(ChoiceCard())
            self.cards[-1].chosen.connect(self.chosen)
            self.add(self.cards[-1])
        for card, choice in zip(self.cards, choices, strict=False):
            card.show_choice(choice, is_selected=choice.key == selected_key)
        for number, card in enumerate(self.cards):
            card.setVisible(number < len(choices))
        self.arrange_widgets()
        if focused is not None:
            keys = [choice.key for choice in choices]
            self.cards[keys.index(focused if focused in keys else selected_key)].select_button.setFocus()


class ConcessionList(Card):
    """Each concession with the price that follows it and a button that applies it."""

    chosen = Signal(str)

    def __init__(self, heading: str) -> None:
        super().__init__(heading)
        self._grid = QGridLayout()
        self.body.setSpacing(4)
        self.body.addLayout(self._grid)
        self._grid.setHorizontalSpacing(CARD_GAP)
        self._grid.setVerticalSpacing(6)
        self._grid.setColumnStretch(0, 1)
        self._grid.setColumnStretch(1, 1)
        self._shown: Sequence[Concession] = ()

    def show_concessions(self, concessions: Sequence[Concession]) -> None:
        """Show a row for each concession, or hide the list."""
        self.setVisible(bool(concessions))
        if concessions == self._shown:
            return
        self._shown = concessions
        clear_layout(self._grid)
        for row, concession in enumerate(concessions):
            text = localise(concession.text)
            estimate = concession.estimate
            total = tr("{price} in total", price=estimate.price)
            price = create_label(", ".join(filter(None, (total, localise(estimate.budget_note)))), wrap=True)
            price.setProperty("level", "good" if estimate.fits else "advice")
            button = create_button(tr("Apply"), "link", name=f"concede-{concession.key}")
            button.setAccessibleName(f"{button.text()}: {text}, {price.text()}")
            button.clicked.connect(lambda _=False, key=concession.key: self.chosen.emit(key))
            lines = "\n".join(filter(None, (text, localise(concession.consequence))))
            self._grid.addWidget(create_label(lines, wrap=True), row, 0)
            self._grid.addWidget(price, row, 1)
            self._grid.addWidget(button, row, 2, Qt.AlignmentFlag.AlignRight)
