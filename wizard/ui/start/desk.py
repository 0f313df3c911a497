"""The seller's desk: the offers in four tabs with their sum, and the renewals that are due."""

from __future__ import annotations

from collections import Counter
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Final, NamedTuple

from PySide6.QtCore import QEvent, QObject, Qt
from PySide6.QtGui import QHideEvent, QKeyEvent, QResizeEvent
from PySide6.QtWidgets import QBoxLayout, QButtonGroup, QHBoxLayout, QVBoxLayout, QWidget

from wizard.model.inputs.held_subscriptions import RENEWAL_RULE
from wizard.model.inputs.offer_terms import OfferOutcome
from wizard.model.values.text import Text
from wizard.persistence.home import PROJECT_FOLDER_SETTING
from wizard.persistence.rulebook import bundled_rulebook
from wizard.sending.desk import DeskEntry, DeskTab, desk_entries, due_renewals, sum_offers
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.start.offer_rows import OfferRow, format_sums
from wizard.ui.start.offer_table import OfferTable
from wizard.ui.start.renewals_card import RenewalsCard
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.screen_reader import announce
from wizard.ui.widgets.base import CARD_GAP, Card, create_button, create_label, set_button_text, show_text
from wizard.ui.widgets.text_edits import LineEdit

if TYPE_CHECKING:
    from wizard.ui.files.desk_commands import DeskCommands

_TAB_TITLES: Final[dict[DeskTab, Text]] = {
    "open": Text("Open {n:number}"),
    "drafts": Text("Drafts {n:number}"),
    "won": Text("Won {n:number}"),
    "lost": Text("Lost or expired {n:number}"),
}
_RENEWALS_WIDTH: Final = 330
_MIN_WIDTH_BESIDE: Final = 1190
"""In a narrower window, the renewals stand below the offers."""
_SEARCH_WIDTH: Final = 200


class _Mark(NamedTuple):
    """What undoes a decision."""

    entry: DeskEntry
    label: str
    outcome: OfferOutcome | None


class Desk(QWidget):
    """Shows no cost and no margin."""

    def __init__(self, commands: DeskCommands) -> None:
        super().__init__()
        self._commands = commands
        self._services = commands.session.services
        self._files = commands.session.offer_files
        self._rows: list[OfferRow] = []
        self._marks: dict[Path, _Mark] = {}
        self._chosen_tab: DeskTab | None = None
        self._sorting: tuple[int, bool] | None = None
        """The column that the user has chosen, and whether it descends."""
        self._renewal_days = bundled_rulebook().whole(RENEWAL_RULE)
        self.renewals = RenewalsCard(self._renewal_days)
        self.renewals.chosen.connect(commands.offer_renewal)
        self._cards = QBoxLayout(QBoxLayout.Direction.LeftToRight, self)
        self._cards.setContentsMargins(0, 0, 0, 0)
        self._cards.setSpacing(CARD_GAP)
        self._cards.addWidget(self._build_offers(), 1)
        self._cards.addWidget(self.renewals, 0, Qt.AlignmentFlag.AlignTop)
        self._files.changed.connect(self._show_files)

    def _build_offers(self) -> Card:
        self.total = create_label("…", "price", wrap=True)
        self.expiring = create_label("", "label")
        self.expiring.setProperty("level", "warning")
        self.note = create_label("", "caption", wrap=True)
        self.note.setProperty("level", "warning")
        self.note.hide()
        self.table = OfferTable()
        self.table.action_chosen.connect(self._on_action)
        self.table.horizontalHeader().sectionClicked.connect(self._sort_by)
        sums = QHBoxLayout()
        sums.addWidget(self.total, 1)
        sums.addWidget(self.expiring)
        head = QVBoxLayout()
        head.setContentsMargins(6, 0, 6, 0)
        head.setSpacing(2)
        head.addWidget(create_label(tr("Open offers, net"), "small-label"))
        head.addLayout(sums)
        head.addWidget(self.note)
        card = Card()
        card.body.setSpacing(6)
        card.body.addLayout(head)
        card.body.addLayout(self._build_tabs())
        card.add(self.table, 1)
        return card

    def _build_tabs(self) -> QHBoxLayout:
        row = QHBoxLayout()
        row.setSpacing(2)
        self._tab_group = QButtonGroup(self)
        self.tabs = {tab: create_button("", "tab", name=f"tab-{tab}") for tab in _TAB_TITLES}
        for tab, button in self.tabs.items():
            button.setCheckable(True)
            button.clicked.connect(partial(self._choose_tab, tab))
            self._tab_group.addButton(button)
            row.addWidget(button)
        self.search = LineEdit()
        self.search.setAccessibleName(tr("Search projects"))
        self.search.setPlaceholderText(tr("Search"))
        self.search.setClearButtonEnabled(True)
        self.search.setFixedWidth(_SEARCH_WIDTH)
        self.search.textChanged.connect(self._on_search)
        self.search.installEventFilter(self)
        row.addStretch(1)
        row.addWidget(self.search)
        return row

    # --- display -----------------------------------------------------------------------------------------------------

    def reload(self) -> None:
        """Show what is known at once, and read what has changed."""
        self.table.lists_recent_files = not self._services.preferences.get(PROJECT_FOLDER_SETTING)
        self._files.reload()

    def _show_files(self) -> None:
        today = self._services.today()
        summaries = self._files.summaries
        entries = desk_entries(summaries, today)
        self._rows = []
        for entry in entries:
            mark = self._marks.get(entry.summary.path)
            self._rows.append(OfferRow(entry, entry if mark is None else mark.entry))
        if self._marks:
            self._rows.sort(key=lambda row: row.listed_as.place)
        counts = Counter(entry.tab for entry in entries if not entry.is_unread)
        for tab, button in self.tabs.items():
            set_button_text(button, localise(_TAB_TITLES[tab].filled(n=counts[tab])))
        self._show_sums(entries)
        renewals = due_renewals(summaries, today, self._renewal_days)
        self.renewals.show_renewals(renewals, today, is_complete=not self._files.busy)
        self._show_rows()

    def _show_sums(self, entries: list[DeskEntry]) -> None:
        open_offers = [entry for entry in entries if entry.state == "sent"]
        currency = next((entry.sent.currency for entry in entries if entry.sent is not None), "")
        is_known = not self._files.busy and (self._files.problem is None or bool(entries))
        self.total.setText(format_sums(sum_offers(open_offers), currency) if is_known else "…")
        expiring = [entry for entry in open_offers if entry.expires_soon]
        amount = format_sums(sum_offers(expiring), currency)
        text = tr("{n:expires|expire} within a week: {amount}", n=len(expiring), amount=amount)
        self.expiring.setText(text if expiring and is_known else "")
        show_text(self.note, localise(self._files.problem))

    def _show_rows(self) -> None:
        words = self.search.text().casefold().split()
        listed_tabs = {row.listed_as.tab for row in self._rows}
        tab = self._chosen_tab or next((tab for tab in _TAB_TITLES if tab in listed_tabs), "open")
        if words:
            rows = [row for row in self._rows if all(word in row.search_text for word in words)]
        else:
            rows = [row for row in self._rows if row.listed_as.tab == tab]
        # The search covers all tabs, so none is selected meanwhile.
        self._tab_group.setExclusive(False)
        for name, button in self.tabs.items():
            button.setChecked(name == tab and not words)
        self._tab_group.setExclusive(True)
        self.table.show_rows(self._sorted(rows), are_open=tab == "open" and not words)

    def _sorted(self, rows: list[OfferRow]) -> list[OfferRow]:
        """Sort by the chosen column, with empty cells last in either direction."""
        if self._sorting is None:
            return rows
        column, descends = self._sorting
        filled = [row for row in rows if row.sort_value(column) is not None]
        filled.sort(key=lambda row: row.sort_value(column), reverse=descends)
        return filled + [row for row in rows if row.sort_value(column) is None]

    @guard_exceptions
    def resizeEvent(self, event: QResizeEvent) -> None:
        """Place the renewals beside the offers if there is room."""
        is_wide = self.width() >= _MIN_WIDTH_BESIDE
        self._cards.setDirection(QBoxLayout.Direction.LeftToRight if is_wide else QBoxLayout.Direction.TopToBottom)
        self.renewals.setMinimumWidth(_RENEWALS_WIDTH)
        self.renewals.setMaximumWidth(_RENEWALS_WIDTH if is_wide else self.maximumWidth())
        super().resizeEvent(event)

    @guard_exceptions
    def hideEvent(self, event: QHideEvent) -> None:
        """End the visit when a project is shown, but not when the window is minimised."""
        if not event.spontaneous():
            self._marks = {}

    # --- user actions ------------------------------------------------------------------------------------------------

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """In the search field, open the selected project on Enter, and move to the table on Down."""
        if event.type() is not QEvent.Type.KeyPress or not isinstance(event, QKeyEvent):
            return False
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self.table.open_current()
        elif event.key() == Qt.Key.Key_Down:
            self.table.setFocus(Qt.FocusReason.TabFocusReason)
        else:
            return False
        return True

    def _choose_tab(self, tab: DeskTab) -> None:
        self._chosen_tab = tab
        self.search.clear()
        self._show_rows()

    def _on_search(self) -> None:
        self._show_rows()
        self.table.setCurrentIndex(self.table.rows.index(0, 0))
        announce(tr("{n:project|projects}", n=self.table.rows.rowCount()), "projects")

    def _sort_by(self, column: int) -> None:
        self._sorting = (column, self._sorting == (column, False))
        self._show_rows()

    def _on_action(self, action: str, row: OfferRow) -> None:
        summary = row.entry.summary
        match action:
            case "open":
                self._commands.files.open_path(summary.path)
            case "copy":
                self._commands.files.copy_path(summary.path)
            case "orders":
                self._commands.save_orders(summary.path)
            case "forget":
                self._services.recent.forget(summary.path)
                self.reload()
            case "won":
                self._decide(row.entry, self._commands.ask_won_revision(summary), "accepted")
            case "lost":
                self._decide(row.entry, summary.revisions[-1].label, "declined")
            case "undo":
                mark = self._marks[summary.path]
                if self._commands.record_outcome(summary, mark.label, mark.outcome):
                    del self._marks[summary.path]
                    self._show_files()

    def _decide(self, entry: DeskEntry, label: str | None, outcome: OfferOutcome) -> None:
        if label is None:
            return
        summary = entry.summary
        earlier = next(sent.outcome for sent in summary.revisions if sent.label == label)
        self._marks[summary.path] = _Mark(entry, label, earlier)
        if self._commands.record_outcome(summary, label, outcome):
            announce(tr("Won") if outcome == "accepted" else tr("Lost"), "projects")
        else:
            del self._marks[summary.path]
            self._show_files()
