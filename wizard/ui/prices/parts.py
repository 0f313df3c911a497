"""The parts page: filter, search, edit, copy and remove catalogue parts."""

from __future__ import annotations

from collections.abc import Sequence
from heapq import nlargest
from typing import Any, Final

from PySide6.QtCore import QModelIndex, Qt, Signal
from PySide6.QtWidgets import (
    QHBoxLayout,
    QListWidget,
    QListWidgetItem,
    QVBoxLayout,
    QWidget,
)

from wizard.model.labels.names import PART_GROUP_LABELS
from wizard.model.parts.catalogue import Part
from wizard.model.values.text import Text
from wizard.ui.models.grid import RECORD_ROLE
from wizard.ui.prices.catalogue_editor import CatalogueEditor
from wizard.ui.prices.catalogue_terms import CatalogueTerms
from wizard.ui.prices.part_includes import IncludedItemsBox
from wizard.ui.prices.parts_model import PartsModel
from wizard.ui.prices.server_prices import ServerPriceList
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import ComboBox, create_button, create_label
from wizard.ui.widgets.tables.cells import CellEditDelegate
from wizard.ui.widgets.tables.table_view import TableView
from wizard.ui.widgets.text_edits import LineEdit

_MAX_MESSAGES: Final = 3
_NAME_PADDING: Final = 24
_MAX_NAME_WIDTH: Final = 620
_ALL_KINDS: Final = ""
_FILTERS: Final = (
    Text("All parts"),
    Text("indicative"),
    Text("estimated"),
    Text("expired"),
    Text("not available"),
    Text("custom part"),
    Text("Your parts"),
)
"""The table's filters: all parts, those with a given remark, or those with the seller's price."""
_OWN_PARTS: Final = len(_FILTERS) - 1
_FIRST_COLUMNS: Final = ("name", "purchase_net", "net", "valid_until")


class PartsView(TableView):
    """The parts table. Typing edits a cell; Tab leaves the table."""

    def __init__(self) -> None:
        super().__init__()
        self.setObjectName("parts")
        self.setAccessibleName(tr("Parts"))
        self.setWordWrap(False)


class PartsPage(QWidget):
    """Part kinds on the left, the parts of the selected kind on the right."""

    new_part_requested = Signal(str)
    """Carries the selected kind."""
    technical_data_requested = Signal(object)

    def __init__(self, session: Session, editor: CatalogueEditor) -> None:
        super().__init__()
        self._session = session
        self._editor = editor
        self.model = PartsModel(editor, session.services.today(), self)
        self._row = QHBoxLayout(self)
        self._column = QVBoxLayout()
        self._row.setContentsMargins(0, 0, 0, 0)
        self._row.setSpacing(14)
        self._column.setSpacing(10)

    def build(self) -> WorkSteps:
        """Build the page, one section per step."""
        self._row.addWidget(self._build_kind_list())
        self._row.addLayout(self._column, 1)
        yield
        self.terms = CatalogueTerms(self._session, self._editor)
        self._column.addWidget(self.terms)
        self.server_prices = ServerPriceList(self._editor)
        self._column.addWidget(self.server_prices)
        self._column.addLayout(self._build_header())
        yield
        self._column.addWidget(self._build_table(), 1)
        yield
        self.includes = IncludedItemsBox(self._editor)
        self._column.addWidget(self.includes)
        self.messages = create_label("", "error", wrap=True)
        self.messages.setObjectName("refused")
        self._column.addWidget(self.messages)
        self._column.addLayout(self._build_buttons())
        yield
        self.view.selectionModel().currentChanged.connect(self._on_current_changed)
        self._editor.changed.connect(self.refresh)
        self.refresh()
        yield

    def _build_table(self) -> PartsView:
        self.view = PartsView()
        self.view.setModel(self.model)
        self.view.setItemDelegate(CellEditDelegate(self._session, self.view, self.model.columns))
        for number, column in enumerate(self.model.columns):
            self.view.setColumnWidth(number, column.width)
        keys = [column.key for column in self.model.columns]
        header = self.view.horizontalHeader()
        for place, key in enumerate(_FIRST_COLUMNS):
            header.moveSection(header.visualIndex(keys.index(key)), place)
        return self.view

    def _build_kind_list(self) -> QListWidget:
        self.kinds = QListWidget()
        self.kinds.setObjectName("kinds")
        self.kinds.setAccessibleName(tr("Part types"))
        self.kinds.setFixedWidth(212)
        # An unpolished list makes its rows too short.
        self.kinds.ensurePolished()
        for kind in (_ALL_KINDS, *PART_GROUP_LABELS):
            item = QListWidgetItem(self.kinds)
            item.setData(Qt.ItemDataRole.UserRole, kind)
        self.kinds.setCurrentRow(0)
        self.kinds.currentRowChanged.connect(self._show_parts)
        return self.kinds

    def _build_header(self) -> QHBoxLayout:
        self.search = LineEdit()
        self.search.setObjectName("search-parts")
        self.search.setPlaceholderText(tr("Search: name, number, manufacturer, source …"))
        self.search.setAccessibleName(tr("Search"))
        self.search.setClearButtonEnabled(True)
        self.search.textChanged.connect(self._show_parts)
        self.filter_combo = ComboBox()
        self.filter_combo.setObjectName("states")
        self.filter_combo.setAccessibleName(tr("Parts to show"))
        for title in _FILTERS:
            self.filter_combo.addItem(localise(title))
        self.filter_combo.setMinimumWidth(150)
        self.filter_combo.currentIndexChanged.connect(self._show_parts)
        self.count_label = create_label("", "caption")
        head = QHBoxLayout()
        head.addWidget(self.search, 1)
        head.addWidget(self.filter_combo)
        head.addWidget(self.count_label)
        return head

    def _build_buttons(self) -> QHBoxLayout:
        self.copy_button = create_button(
            tr("Copy part"), name="copy-part", hint=tr("Add a copy below the selected part")
        )
        self.remove_button = create_button(
            tr("Remove custom part"), name="remove-part", hint=tr("Bundled parts can be marked as not available")
        )
        self.new_button = create_button(tr("New part …"), name="new-part")
        self.new_button.clicked.connect(
            lambda: self.new_part_requested.emit(self.kinds.currentItem().data(Qt.ItemDataRole.UserRole))
        )
        self.data_button = create_button(tr("Technical data …"), name="part-data")
        self.data_button.clicked.connect(lambda: self.technical_data_requested.emit(self._current_part()))
        self.copy_button.clicked.connect(self._on_copy)
        self.remove_button.clicked.connect(self._on_remove)
        self.note_label = create_label("", "caption", wrap=True)
        row = QHBoxLayout()
        for button in (self.new_button, self.data_button, self.copy_button, self.remove_button):
            row.addWidget(button)
        row.addWidget(self.note_label, 1)
        return row

    # --- showing -----------------------------------------------------------------------------------------------------

    def refresh(self) -> None:
        """Show the current state of the edited catalogue."""
        groups = self._editor.catalogue.groups
        for row in range(self.kinds.count()):
            item = self.kinds.item(row)
            kind = item.data(Qt.ItemDataRole.UserRole)
            name, count = (
                (localise(PART_GROUP_LABELS[kind]), len(groups[kind]))
                if kind
                else (tr("All types"), self._part_count())
            )
            item.setText(tr("{name} ({n})", name=name, n=count))
        self.terms.refresh()
        self.server_prices.refresh()
        self._show_parts()

    def show_own_parts(self) -> None:
        """Filter the list to the seller's own parts, if there are any."""
        has_own_parts = any(map(self._is_own, self._editor.catalogue.parts.values()))
        self.filter_combo.setCurrentIndex(_OWN_PARTS if has_own_parts else 0)

    def _fit_name_column(self, parts: Sequence[Part]) -> None:
        """Widen the name column to the longest name, up to a limit."""
        column = next(number for number, column in enumerate(self.model.columns) if column.key == "name")
        longest = nlargest(20, (part.sold_as or part.name for part in parts), key=len)
        width = max(map(self.view.fontMetrics().horizontalAdvance, longest), default=0) + _NAME_PADDING
        self.view.setColumnWidth(column, min(max(width, self.model.columns[column].width), _MAX_NAME_WIDTH))

    def _part_count(self) -> int:
        return len(self._editor.catalogue.parts)

    def _is_own(self, part: Part) -> bool:
        return (part.price.is_own and not self._editor.catalogue.indicative) or self._editor.is_user_part(part.id)

    def _show_parts(self) -> None:
        current = self.view.currentIndex()
        part: Part | None = current.data(RECORD_ROLE) if current.isValid() else None
        parts = self._filtered_parts()
        if not parts and self.filter_combo.currentIndex() == _OWN_PARTS:
            self.filter_combo.setCurrentIndex(0)  # search the examples too
            return
        self._fit_name_column(parts)
        self.model.show(parts)
        if (
            part is not None
            and (row := self.model.row_of(part.id)) is not None
            and not self.view.currentIndex().isValid()
        ):
            self.view.setCurrentIndex(self.model.index(row, current.column()))
        self.count_label.setText(tr("{n:number} of {all:number}", n=len(parts), all=self._part_count()))
        rejected_inputs = list(self._editor.rejected_inputs.values())
        lines = [f"{localise(rejected.name)}: {rejected.message}" for rejected in rejected_inputs[-_MAX_MESSAGES:]]
        if len(rejected_inputs) > _MAX_MESSAGES:
            lines.append(tr("and {n} more", n=len(rejected_inputs) - _MAX_MESSAGES))
        self.messages.setText("\n".join(lines))
        self.messages.setVisible(bool(lines))
        self._on_current_changed(self.view.currentIndex())

    def _filtered_parts(self) -> list[Part]:
        groups = self._editor.catalogue.groups
        kind = self.kinds.currentItem().data(Qt.ItemDataRole.UserRole)
        parts = groups[kind] if kind else tuple(self._editor.catalogue.parts.values())
        words = self.search.text().casefold().split()
        state = self.filter_combo.currentText() if self.filter_combo.currentIndex() > 0 else ""
        if self.filter_combo.currentIndex() == _OWN_PARTS:
            parts = tuple(filter(self._is_own, parts))
            state = ""
        return [
            part
            for part in parts
            if all(word in _search_text(part) for word in words) and (not state or state in self.model.remarks(part))
        ]

    def show_part(self, id: str) -> None:
        """Show a part and put the focus on it."""
        row = self.model.row_of(id)
        if row is None:
            self.search.clear()
            self.kinds.setCurrentRow(0)
            self.filter_combo.setCurrentIndex(0)
            row = self.model.row_of(id) or 0
        self.view.setFocus(Qt.FocusReason.OtherFocusReason)
        self.view.setCurrentIndex(self.model.index(row, 1))

    # --- actions ----------------------------------------------------------------------------------------------------

    def _current_part(self) -> Part | None:
        part: Any = self.view.currentIndex().data(RECORD_ROLE)
        return part if isinstance(part, Part) else None

    def _on_current_changed(self, current: QModelIndex) -> None:
        part = self._current_part()
        self.includes.show_part(part)
        self.copy_button.setEnabled(part is not None)
        self.data_button.setEnabled(part is not None)
        self.remove_button.setEnabled(part is not None and self._editor.is_user_part(part.id))
        self.note_label.setText("" if part is None else part.note[:200])

    def _on_copy(self) -> None:
        if (part := self._current_part()) is not None:
            self.show_part(self._editor.copy_part(part.id))

    def _on_remove(self) -> None:
        if (part := self._current_part()) is not None and self._editor.is_user_part(part.id):
            self._editor.remove_part(part.id)


def _search_text(part: Part) -> str:
    fields = part.id, part.vendor, part.name, part.sold_as, part.number, part.ean, part.price.source, part.note
    return " ".join(fields).casefold()
