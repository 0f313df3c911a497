"""The search field at the top of “Add item”, with its hits."""

from __future__ import annotations

from decimal import Decimal
from typing import Final

from PySide6.QtCore import QEvent, QObject, Qt, QTimer, Signal
from PySide6.QtGui import QKeyEvent, QMouseEvent, QShowEvent
from PySide6.QtWidgets import QAbstractItemView, QVBoxLayout, QWidget

from wizard.choices.configurator.keeping import keeping_with_catalogue
from wizard.model.inputs.offer_terms import Billing
from wizard.model.inputs.project import Project
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.prices.search.hits import Hit, SearchResult, find_hits
from wizard.prices.search.picking import ask_for_billing, pick_hit, project_with_hit_as_part
from wizard.ui.models.records import RecordColumn
from wizard.ui.offer.items.billing_question import BillingQuestion
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.runtime.scheduler import StepScheduler
from wizard.ui.state.services import error_lines
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_label, show_text
from wizard.ui.widgets.tables.records import RecordsTable
from wizard.ui.widgets.text_edits import LineEdit

_VISIBLE_HITS: Final = 7
_MARGIN: Final = 4
_MENU_FRAME: Final = 5
_MIN_FIELD_WIDTH: Final = 320
_REMARK_COLUMN: Final = 1
_COST_COLUMN: Final = 3
_MOVING_KEYS: Final = (Qt.Key.Key_Up, Qt.Key.Key_Down, Qt.Key.Key_PageUp, Qt.Key.Key_PageDown)


def _format_amount(amount: Decimal | None, hit: Hit) -> str:
    if amount is None:
        return "–"
    text = i18n.current_language().money(amount)
    return f"{text} {hit.currency}" if hit.lacks_rate else text


_COLUMNS: Final[tuple[RecordColumn[Hit], ...]] = (
    RecordColumn(Text("Item"), lambda hit: hit.description),
    RecordColumn(Text("Remark"), lambda hit: localise(hit.remark), 120),
    RecordColumn(Text("Part number"), lambda hit: hit.number, 124),
    RecordColumn(Text("Cost"), lambda hit: _format_amount(hit.cost, hit), 88, numeric=True),
    RecordColumn(Text("Price"), lambda hit: _format_amount(hit.price, hit), 88, numeric=True),
)
_CURRENCY_WIDTH: Final = 32


def is_typing(event: QKeyEvent) -> bool:
    """Return whether a key continues the search text. A space is left out, because it chooses a menu's entry."""
    return event.key() == Qt.Key.Key_Backspace or (event.text().isprintable() and bool(event.text().strip()))


class ItemSearch(QWidget):
    """Enter adds the highlighted hit. The arrow keys and Tab lead into the hits, and typing leads back."""

    added = Signal(str)
    """Carries the key of the new item."""
    part_picked = Signal(object, object)
    """Carries a hit that becomes the Microsoft licence or the UPS, and the project that offers it."""
    removal_requested = Signal(object)
    """Carries a saved article."""
    resized = Signal()

    def __init__(self, session: Session) -> None:
        super().__init__()
        self._session = session
        self._hits_width = _MIN_FIELD_WIDTH
        self.field = LineEdit()
        self.field.setObjectName("item-search")
        self.field.setAccessibleName(tr("Search your articles and price lists"))
        self.field.setPlaceholderText(self.field.accessibleName())
        self.field.setMinimumWidth(_MIN_FIELD_WIDTH)
        self.field.textChanged.connect(self._show_hits)
        self.setFocusProxy(self.field)
        self.table = RecordsTable[Hit](tr("Search results"), _COLUMNS, max_rows=_VISIBLE_HITS, wrap=True)
        self._scheduler = StepScheduler(self)
        self.table.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self.table.clicked.connect(self._add_current_hit)
        self.table.selectionModel().currentRowChanged.connect(self._show_removal_hint)
        self.hint = create_label(
            tr("To remove this article, select it with the arrow keys or Tab, and press Delete."), "caption", wrap=True
        )
        self.summary = create_label("", "caption", wrap=True)
        self.message = create_label("", "error", wrap=True)
        self.question = BillingQuestion()
        self.question.answered.connect(self._add_with_billing)
        column = QVBoxLayout(self)
        column.setContentsMargins(_MARGIN, _MARGIN, _MARGIN, _MARGIN)
        column.addWidget(self.field)
        for widget in (self.table, self.question, self.hint, self.message, self.summary):
            column.addWidget(widget)
            widget.hide()
        self.field.installEventFilter(self)
        self.table.installEventFilter(self)

    @property
    def is_searching(self) -> bool:
        """Whether the hits take the place of the menu's entries."""
        return bool(self.field.text().strip())

    def set_hits_width(self, width: int) -> None:
        """Set how wide the menu becomes while it shows hits."""
        self._hits_width = max(_MIN_FIELD_WIDTH, width - 2 * (_MARGIN + _MENU_FRAME))

    def continue_typing(self, event: QKeyEvent) -> None:
        """Pass a key to the field that another widget has received."""
        self.field.setFocus()
        self.field.deselect()
        self.field.keyPressEvent(event)

    def _find(self, query: str) -> SearchResult:
        services = self._session.services
        return find_hits(services.sizer().catalogue, query, self._session.project.offer, services.today())

    def _show_hits(self) -> None:
        self.question.hide()
        self.field.setMinimumWidth(self._hits_width if self.is_searching else _MIN_FIELD_WIDTH)
        if not self.is_searching:
            self.table.show_records(())
            for widget in (self.table, self.hint, self.message, self.summary):
                widget.hide()
            return
        found = self._find(self.field.text())
        self.table.records.set_records(())  # Otherwise the highlight would stay in its row.
        self.table.show_records(found.hits)
        self._fit_columns(found.hits)
        # The table measures only the rows that are visible at first.
        self._scheduler.run(self.table.fit_row_heights_in_steps(range(_VISIBLE_HITS, len(found.hits))))
        self.table.setVisible(bool(found.hits))
        show_text(self.summary, localise(found.describe(names_files=self._session.shows_costs)))
        show_text(self.message, " ".join(map(localise, found.warnings)))
        self._show_removal_hint()
        first = [f"{hit.description} {localise(hit.remark)}".strip() for hit in found.hits[:1]]
        self.field.setAccessibleDescription(". ".join(filter(None, (self.summary.text(), *first, self.message.text()))))

    def _fit_columns(self, hits: tuple[Hit, ...]) -> None:
        currency_width = _CURRENCY_WIDTH if any(hit.lacks_rate for hit in hits) else 0
        for number, column in enumerate(_COLUMNS):
            if column.numeric:
                self.table.setColumnWidth(number, column.width + currency_width)
        self.table.setColumnHidden(_REMARK_COLUMN, not any(hit.remarks for hit in hits))
        self.table.setColumnHidden(_COST_COLUMN, not self._session.shows_costs)

    def _current_hit(self) -> Hit | None:
        return self.table.records.record(self.table.currentIndex().row())

    def _show_removal_hint(self) -> None:
        hit = self._current_hit()
        self.hint.setVisible(hit is not None and hit.article is not None)
        self.question.hide()

    def _add_current_hit(self) -> None:
        self._add_with_billing(None)

    def _add_with_billing(self, billing: Billing | None) -> None:
        session = self._session
        hit = self._current_hit()
        if hit is None or not session.gate.catch_up():
            return
        try:
            if (with_part := self._project_with_part(hit)) is not None:
                self.part_picked.emit(hit, with_part)
                return
            project = pick_hit(session.project, session.services.sizer().catalogue, hit, billing)
        except InputFault as fault:
            show_text(self.message, " ".join(error_lines(fault, i18n.current_language())))
            self.field.setAccessibleDescription(self.message.text())
            return
        if billing is None and (question := ask_for_billing(hit)) is not None:
            self.question.ask(question)
            self.resized.emit()
            return
        self.added.emit(project.offer.positions[-1].id)
        session.apply_change(project, Text("Item added"))

    def _project_with_part(self, hit: Hit) -> Project | None:
        session = self._session
        design = None if session.assessment is None else session.assessment.chosen
        if design is None:
            return None
        # Adding an item never changes the servers, although other licence prices could favour other processors.
        project = keeping_with_catalogue(session.project, design)
        return project_with_hit_as_part(project, session.services.sizer(), hit, session.services.today())

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Handle the keys that the menu would otherwise take for its own entries."""
        if event.type() is not QEvent.Type.KeyPress or not isinstance(event, QKeyEvent):
            return False
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self._add_current_hit()
            return True
        if not self.is_searching:
            return False
        return self._on_key_in_field(event) if watched is self.field else self._on_key_in_hits(event)

    def _on_key_in_field(self, event: QKeyEvent) -> bool:
        if event.key() not in (*_MOVING_KEYS, Qt.Key.Key_Tab, Qt.Key.Key_Backtab):
            return False
        if self._current_hit() is not None:
            self.table.setFocus()
            if event.key() in _MOVING_KEYS:
                self.table.keyPressEvent(event)
        return True

    def _on_key_in_hits(self, event: QKeyEvent) -> bool:
        hit = self._current_hit()
        if event.key() in (Qt.Key.Key_Tab, Qt.Key.Key_Backtab):
            self.field.setFocus()
        elif event.key() in _MOVING_KEYS:
            self.table.keyPressEvent(event)
        elif event.key() == Qt.Key.Key_Delete:
            if hit is not None and hit.article is not None and not event.isAutoRepeat():
                self.removal_requested.emit(hit.article)
        elif is_typing(event) or event.key() == Qt.Key.Key_Space:
            self.continue_typing(event)
        else:
            return False
        return True

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Keep the menu open after a click beside the field."""

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """Keep the menu open after a click on a hit that could not be added."""

    @guard_exceptions
    def showEvent(self, event: QShowEvent) -> None:
        """Unpack the stored rows once the menu is on screen, so that the first key need not wait for them."""
        super().showEvent(event)
        QTimer.singleShot(0, self, lambda: self._find(""))

    def event(self, event: QEvent) -> bool:
        """Tell the menu when the hits need another size."""
        is_handled = super().event(event)
        if event.type() is QEvent.Type.LayoutRequest:
            self.resized.emit()
        return is_handled
