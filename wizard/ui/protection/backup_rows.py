"""The backup and its copies as three check boxes, each with the kind that is bought and its price."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QCheckBox, QGridLayout, QWidget

from wizard.flow.project.stored_hardware import relaxed_rules
from wizard.flow.results.outcome import offered_solution
from wizard.flow.scenarios.backup_choices import (
    BACKUP_ROWS,
    BackupRow,
    chosen_kind,
    price_tick,
    usual_kind,
    why_unavailable,
)
from wizard.flow.scenarios.purchases import Purchase, price_purchase
from wizard.model.inputs.project import Project
from wizard.model.labels.names import customer_backup_label
from wizard.model.results.change_pricing import PricedChange
from wizard.model.results.design import Design
from wizard.model.values.text import Text
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import ComboBox, create_label, set_checked_silently
from wizard.ui.widgets.priced_choices import format_difference, format_side_changes


class BackupRowControls:
    """The controls of one row."""

    def __init__(self, row: BackupRow) -> None:
        self.row = row
        self.box = QCheckBox(localise(row.title))
        self.box.setObjectName(f"backup-{row.item}")
        self.box.setAccessibleName(self.box.text())
        self.effect = create_label("", "caption", wrap=True)
        self.kinds = ComboBox()
        self.kinds.setObjectName(f"kind-{row.item}")
        self.kinds.setAccessibleName(tr("Kind: {name}", name=row.title))
        self.price = create_label("", "amount")
        self.price.setMinimumWidth(
            self.price.fontMetrics().horizontalAdvance(tr("with copies ({n:number})", n=100_000))
        )
        self.price.setAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)

    def show_row(self, project: Project, design: Design | None, prices: Mapping[str, PricedChange]) -> None:
        """Show the project's choice, and the prices that are known."""
        row = self.row
        chosen = chosen_kind(row, project, design)
        obstacle = None if chosen else why_unavailable(row, project, design)
        usual = usual_kind(row, prices.values())
        shown = chosen or (usual.key if usual else row.kinds[0].key)
        set_checked_silently(self.box, chosen is not None)
        self.box.setEnabled(obstacle is None)
        choices = [prices.get(purchase.key) for purchase in (row.removal, *row.kinds)]
        lines = [localise(obstacle or self._effect(project, design))]
        if obstacle is None:
            lines += format_side_changes(choices)
        self.effect.setText("\n".join(lines))
        self._list_kinds(project, design, shown, prices)
        self.kinds.setEnabled(obstacle is None)
        if obstacle is not None or design is None:
            self.price.setText("")
        elif chosen is None:
            self.price.setText(format_difference(prices.get(shown)))
        else:
            copies = (chosen_kind(other, project, design) for other in BACKUP_ROWS if other is not row)
            has_copies = row.item == "backup" and any(copies)
            self.price.setText(_format_included(prices.get(row.removal.key), design, has_copies=has_copies))
        self.box.setAccessibleDescription(f"{self.effect.text()}, {self.price.text()}")

    def _effect(self, project: Project, design: Design | None) -> Text:
        if self.row.item == "backup" and design is not None and design.configuration.syncs_backups:
            return Text("The standby site restores from these backups")
        if self.row.item == "backup" and project.backup_product:
            return customer_backup_label(project.backup_product)
        return self.row.effect

    def _list_kinds(
        self, project: Project, design: Design | None, shown: str, prices: Mapping[str, PricedChange]
    ) -> None:
        entries = []
        for kind in self.row.kinds:
            text = localise(kind.title)
            if kind.key == shown:
                entries.append((text, kind.key))
            elif design is not None and kind.answers(project, design) is not None:
                entries.append((f"{text} · {format_difference(prices.get(kind.key))}", kind.key))
        if [key for _, key in entries] != [self.kinds.itemData(index) for index in range(self.kinds.count())]:
            self.kinds.clear()
            for text, key in entries:
                self.kinds.addItem(text, key)
        for index, (text, _) in enumerate(entries):  # an open list stays open while its prices arrive
            self.kinds.setItemText(index, text)
        self.kinds.setCurrentIndex(self.kinds.findData(shown))


def _format_included(removal: PricedChange | None, design: Design, *, has_copies: bool) -> str:
    """Return what a chosen row adds to the total. With a budget, doing without it may change other parts too."""
    if removal is None:
        return "…"
    if removal.design is not None and (removal.difference_net or 0) > 0 and removal.describe_side_changes():
        return tr("without it: {price}", price=format_difference(removal))
    is_same_class = removal.design is not None and relaxed_rules(removal.design) == relaxed_rules(design)
    if not is_same_class or removal.difference_net is None or removal.difference_net >= 0:
        return tr("included")
    amount = round(-removal.difference_net)
    return tr("with copies ({n:number})", n=amount) if has_copies else tr("included ({n:number})", n=amount)


class BackupRows(QWidget):
    """A click applies exactly the change whose price the row shows."""

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._prices: Mapping[str, PricedChange] = {}
        self.rows = {row.item: BackupRowControls(row) for row in BACKUP_ROWS}
        grid = QGridLayout(self)
        grid.setContentsMargins(0, 0, 0, 0)
        grid.setHorizontalSpacing(16)
        grid.setVerticalSpacing(4)
        grid.setColumnStretch(1, 1)
        for number, controls in enumerate(self.rows.values()):
            controls.box.clicked.connect(self._on_ticked)
            controls.kinds.activated.connect(self._on_kind_chosen)
            grid.addWidget(controls.box, 2 * number, 0)
            grid.addWidget(controls.kinds, 2 * number, 1)
            grid.addWidget(controls.price, 2 * number, 2)
            grid.addWidget(controls.effect, 2 * number + 1, 1, 1, 2)

    def show_prices(self, prices: Mapping[str, PricedChange]) -> None:
        """Show the project's choices, and the prices that are known for it by the keys of their changes."""
        self._prices = prices
        if self._session.has_pending_clicks:
            return  # a box that was just ticked would be cleared again
        design = offered_solution(self._session.assessment)
        for controls in self.rows.values():
            controls.show_row(self._session.project, design, prices)

    def _on_ticked(self, is_checked: bool) -> None:
        controls = next(controls for controls in self.rows.values() if controls.box is self.sender())
        row = controls.row
        if not is_checked:
            self._choose(row.removal)
        else:
            is_priced = all(kind.key in self._prices for kind in row.kinds)
            known = usual_kind(row, self._prices.values()) if is_priced else None
            self._session.choose(partial(price_tick, row), known)

    def _on_kind_chosen(self) -> None:
        controls = next(controls for controls in self.rows.values() if controls.kinds is self.sender())
        key = controls.kinds.currentData()
        session = self._session
        if key != chosen_kind(controls.row, session.project, offered_solution(session.assessment)):
            self._choose(next(kind for kind in controls.row.kinds if kind.key == key))

    def _choose(self, purchase: Purchase) -> None:
        self._session.choose(partial(price_purchase, purchase), self._prices.get(purchase.key))
