"""What a sound design could have in addition, each with its benefit and price."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from PySide6.QtCore import QSize
from PySide6.QtWidgets import QGridLayout, QWidget

from wizard.model.results.change_pricing import PricedChange
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import Card, create_button, create_label
from wizard.ui.widgets.priced_choices import format_difference

_FIRST_ROWS: Final = 2


class UpgradeRow(QWidget):
    """An upgrade, and the link that adds it."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self.change: PricedChange | None = None
        self.title = create_label("", wrap=True)
        self.benefit = create_label("", "caption", wrap=True)
        self.button = create_button("", "link")
        self.button.clicked.connect(self._on_add)
        grid = QGridLayout(self)
        grid.setContentsMargins(0, 0, 0, 0)
        grid.setSpacing(0)
        grid.setColumnStretch(0, 1)
        grid.addWidget(self.title, 0, 0)
        grid.addWidget(self.button, 0, 1)
        grid.addWidget(self.benefit, 1, 0, 1, 2)

    def show_change(self, change: PricedChange, *, is_current: bool) -> None:
        """Show an upgrade. One of the design before an edit keeps its place, but not its price."""
        self.change = change
        self.title.setText(localise(change.title))
        self.benefit.setText(f"{localise(change.details)} {localise(change.describe_side_changes())}".strip())
        price = tr("at no extra cost") if change.difference_net == 0 else format_difference(change)
        self.button.setText(tr("Add, {price}", price=price if is_current else "…"))
        self.setEnabled(is_current)
        self.button.setObjectName(f"upgrade-{change.key}")
        self.button.setAccessibleName(f"{self.title.text()}: {self.button.text()}")
        self.button.setAccessibleDescription(self.benefit.text())

    def _on_add(self) -> None:
        assert self.change is not None
        self._session.clicks.apply_priced(self.change)


class UpgradesCard(Card):
    """The first upgrades, and the others on request."""

    def __init__(self, session: Session) -> None:
        super().__init__(tr("Upgrades"))
        self._session = session
        self._upgrades: Sequence[PricedChange] = ()
        self._first_rows = _FIRST_ROWS
        self.rows: list[UpgradeRow] = []
        self._is_priced = False
        self.body.setSpacing(4)
        self.more_button = create_button("", "link", name="more-upgrades")
        self.more_button.setCheckable(True)
        self.more_button.toggled.connect(self._show_rows)
        self.header.addWidget(self.more_button)
        self.hide()
        session.replaced.connect(self._forget_upgrades)

    def _forget_upgrades(self) -> None:
        self.show_upgrades(())

    def show_upgrades(self, upgrades: Sequence[PricedChange] | None) -> None:
        """Show priced upgrades. While new prices are calculated, the rows stay in place but cannot be chosen."""
        self._is_priced = upgrades is not None
        if upgrades is not None:
            self._upgrades = upgrades
        self._first_rows = _FIRST_ROWS
        self._show_rows()

    def fold_to_fit(self, room: QSize) -> None:
        """Fold the rows that would make the page scroll."""
        while (
            self._first_rows and not self.more_button.isChecked() and needed_height(self, room.width()) > room.height()
        ):
            self._first_rows -= 1
            self._show_rows()

    def _show_rows(self) -> None:
        is_open = self.more_button.isChecked()
        shown = self._upgrades if is_open else self._upgrades[: self._first_rows]
        while len(self.rows) < len(shown):
            self.rows.append(UpgradeRow(self._session))
            self.body.addWidget(self.rows[-1])
        for row, change in zip(self.rows, shown, strict=False):
            row.show_change(change, is_current=self._is_priced)
        for number, row in enumerate(self.rows):
            row.setVisible(number < len(shown))
        further = len(self._upgrades) - self._first_rows
        unfold = tr("{n} more", n=further) if shown else tr("Show {n}", n=further)
        self.more_button.setText(tr("Show fewer") if is_open else unfold)
        self.more_button.setAccessibleName(self.more_button.text())
        self.more_button.setVisible(further > 0)
        self.setVisible(bool(self._upgrades))


def needed_height(card: QWidget, width: int) -> int:
    """Return the height of a card whose texts wrap at a width."""
    return card.heightForWidth(width) if card.hasHeightForWidth() else card.sizeHint().height()
