"""The parts page: filter, search, edit, copy and remove catalogue parts."""

from __future__ import annotations

from typing import Any, Final

from PySide6.QtCore import QModelIndex, Qt
from PySide6.QtWidgets import (
    QHBoxLayout,
    QListWidget,
    QListWidgetItem,
    QVBoxLayout,
    QWidget,
)

from wizard.flow.prices.edits import KINDS
from wizard.model.catalogue import Part
from wizard.model.text import Text
from wizard.ui.models.grid import RECORD_ROLE
from wizard.ui.runtime.scheduler import Steps
from wizard.ui.state.session import Session
from wizard.ui.text.i18n import shown, tr
from wizard.ui.tools.catalogue_editor import CatalogueEditor
from wizard.ui.tools.part_includes import Includes
from wizard.ui.tools.parts_model import PartsModel
from wizard.ui.widgets.base import Combo, button, label
from wizard.ui.widgets.fields.form import Line
from wizard.ui.widgets.tables.cells import CellDelegate
from wizard.ui.widgets.tables.table_view import TableView

_MOST_MESSAGES: Final = 3
_BESIDE_NAME: Final = 24
_WIDEST_NAME: Final = 440
_ALL: Final = ""
_STATES: Final = (
    Text("All parts"),
    Text("indicative"),
    Text("estimated"),
    Text("expired"),
    Text("not available"),
    Text("custom part"),
    Text("In this offer"),
)
"""The table's filters: all parts, those with a given remark, or those in the offer."""
_OFFERED: Final = len(_STATES) - 1
_ORDERED_BY: Final = ("name", "sold_as", "number", "ean", "warranty", "missing")
_NAME_OF_OFFERED: Final = 270


class PartsView(TableView):
    """The parts table. Typing edits a cell; Tab leaves the table."""

    def __init__(self) -> None:
        super().__init__()
        self.setObjectName("parts")
        self.setAccessibleName(tr("Parts"))
        self.setWordWrap(False)


class PartsPage(QWidget):
    """Part kinds on the left, the parts of the selected kind on the right."""

    def __init__(self, session: Session, editor: CatalogueEditor) -> None:
        super().__init__()
        self._session, self._editor = session, editor
        self.model = PartsModel(editor, session.services.today(), self)
        self._row, self._column = QHBoxLayout(self), QVBoxLayout()
        self._row.setContentsMargins(0, 0, 0, 0)
        self._row.setSpacing(14)
        self._column.setSpacing(10)

    def build(self) -> Steps:
        """Build the page, one section per step."""
        self._row.addWidget(self._kinds())
        self._row.addLayout(self._column, 1)
        yield
        self._column.addLayout(self._head())
        yield
        self._column.addWidget(self._table(), 1)
        yield
        self.includes = Includes(self._editor)
        self._column.addWidget(self.includes)
        self.messages = label("", "error", wrap=True)
        self.messages.setObjectName("refused")
        self._column.addWidget(self.messages)
        self._column.addLayout(self._buttons())
        yield
        self.view.selectionModel().currentChanged.connect(self._on_current)
        self._editor.changed.connect(self.refresh)
        self._session.assessed.connect(self._show)  # changed prices may change the design
        self.refresh()
        yield

    def _table(self) -> PartsView:
        self.view = PartsView()
        self.view.setModel(self.model)
        self.view.setItemDelegate(CellDelegate(self._session, self.view, self.model.columns))
        for number, column in enumerate(self.model.columns):
            self.view.setColumnWidth(number, column.width)
        return self.view

    def _kinds(self) -> QListWidget:
        self.kinds = QListWidget()
        self.kinds.setObjectName("kinds")
        self.kinds.setAccessibleName(tr("Part types"))
        self.kinds.setFixedWidth(212)
        # An unpolished list makes its rows too short.
        self.kinds.ensurePolished()
        for kind in (_ALL, *KINDS):
            entry = QListWidgetItem(self.kinds)
            entry.setData(Qt.ItemDataRole.UserRole, kind)
        self.kinds.setCurrentRow(0)
        self.kinds.currentRowChanged.connect(self._show)
        return self.kinds

    def _head(self) -> QHBoxLayout:
        self.search = Line()
        self.search.setObjectName("search-parts")
        self.search.setPlaceholderText(tr("Search: name, number, manufacturer, source …"))
        self.search.setAccessibleName(tr("Search"))
        self.search.setClearButtonEnabled(True)
        self.search.textChanged.connect(self._show)
        self.states = Combo()
        self.states.setObjectName("states")
        self.states.setAccessibleName(tr("Parts to show"))
        for words in _STATES:
            self.states.addItem(shown(words))
        self.states.setMinimumWidth(150)
        self.states.currentIndexChanged.connect(self._on_state)
        self.count = label("", "caption")
        head = QHBoxLayout()
        head.addWidget(self.search, 1)
        head.addWidget(self.states)
        head.addWidget(self.count)
        return head

    def _buttons(self) -> QHBoxLayout:
        self.copy_button = button(tr("Copy part"), name="copy-part", hint=tr("Add a copy below the selected part"))
        self.remove_button = button(
            tr("Remove custom part"), name="remove-part", hint=tr("Bundled parts can be marked as not available")
        )
        self.copy_button.clicked.connect(self._on_copy)
        self.remove_button.clicked.connect(self._on_remove)
        self.about = label("", "caption", wrap=True)
        row = QHBoxLayout()
        row.addWidget(self.copy_button)
        row.addWidget(self.remove_button)
        row.addWidget(self.about, 1)
        return row

    # --- showing -----------------------------------------------------------------------------------------------------

    def refresh(self) -> None:
        """Show the current state of the edited catalogue."""
        groups = self._editor.catalogue.groups
        for row in range(self.kinds.count()):
            entry = self.kinds.item(row)
            kind = entry.data(Qt.ItemDataRole.UserRole)
            name, count = (shown(KINDS[kind]), len(groups[kind])) if kind else (tr("All types"), self._all())
            entry.setText(tr("{name} ({n})", name=name, n=count))
        self._fit_names()
        self._show()

    def show_offered(self) -> None:
        """Show only the offer's parts, with the columns needed to order them."""
        self.states.setCurrentIndex(_OFFERED)

    @property
    def _of_offer(self) -> bool:
        return self.states.currentIndex() == _OFFERED

    def _on_state(self) -> None:
        self.kinds.setVisible(not self._of_offer)
        for number, column in enumerate(self.model.columns):
            self.view.setColumnHidden(number, self._of_offer and column.key not in _ORDERED_BY)
        self.refresh()

    def _offered(self) -> tuple[Part, ...]:
        try:
            offer = self._session.make_offer()
        except self._session.services.faults:
            offer = None
        parts = self._editor.catalogue.parts
        ids = dict.fromkeys(line.part for line in offer.lines) if offer else {}
        return tuple(parts[id] for id in ids if id in parts)

    def _fit_names(self) -> None:
        """Widen the name column to the longest name, up to a limit."""
        column = next(number for number, one in enumerate(self.model.columns) if one.key == "name")
        longest = max((part.name for part in self._editor.catalogue.parts.values()), key=len, default="")
        width = self.view.fontMetrics().horizontalAdvance(longest) + _BESIDE_NAME
        widest = _NAME_OF_OFFERED if self._of_offer else _WIDEST_NAME
        self.view.setColumnWidth(column, min(max(width, self.model.columns[column].width), widest))

    def _all(self) -> int:
        return len(self._editor.catalogue.parts)

    def _show(self) -> None:
        current = self.view.currentIndex()
        part: Part | None = current.data(RECORD_ROLE) if current.isValid() else None
        found = self._found()
        self.model.show(found)
        if (
            part is not None
            and (row := self.model.row_of(part.id)) is not None
            and not self.view.currentIndex().isValid()
        ):
            self.view.setCurrentIndex(self.model.index(row, current.column()))
        self.count.setText(tr("{n:number} of {all:number}", n=len(found), all=self._all()))
        drafts = list(self._editor.drafts.values())
        lines = [f"{shown(draft.name)}: {draft.message}" for draft in drafts[-_MOST_MESSAGES:]]
        if len(drafts) > _MOST_MESSAGES:
            lines.append(tr("and {n} more", n=len(drafts) - _MOST_MESSAGES))
        self.messages.setText("\n".join(lines))
        self.messages.setVisible(bool(lines))
        self._on_current(self.view.currentIndex())

    def _found(self) -> list[Part]:
        groups = self._editor.catalogue.groups
        kind = self.kinds.currentItem().data(Qt.ItemDataRole.UserRole)
        parts = groups[kind] if kind else tuple(self._editor.catalogue.parts.values())
        words = self.search.text().casefold().split()
        state = self.states.currentText() if self.states.currentIndex() > 0 else ""
        if self._of_offer:
            parts, state = self._offered(), ""
        return [
            part
            for part in parts
            if all(word in _searched(part) for word in words) and (not state or state in self.model.remarks(part))
        ]

    def show_part(self, id: str) -> None:
        """Show a part and put the focus on it."""
        row = self.model.row_of(id)
        if row is None:
            self.search.clear()
            self.states.setCurrentIndex(0)
            row = self.model.row_of(id) or 0
        self.view.setFocus(Qt.FocusReason.OtherFocusReason)
        self.view.setCurrentIndex(self.model.index(row, 1))

    # --- actions ----------------------------------------------------------------------------------------------------

    def _part(self) -> Part | None:
        part: Any = self.view.currentIndex().data(RECORD_ROLE)
        return part if isinstance(part, Part) else None

    def _on_current(self, current: QModelIndex) -> None:
        part = self._part()
        self.includes.show_part(part)
        self.copy_button.setEnabled(part is not None)
        self.remove_button.setEnabled(part is not None and self._editor.own(part.id))
        self.about.setText("" if part is None else part.note[:200])

    def _on_copy(self) -> None:
        if (part := self._part()) is not None:
            self.show_part(self._editor.copy(part.id))

    def _on_remove(self) -> None:
        if (part := self._part()) is not None and self._editor.own(part.id):
            self._editor.remove(part.id)


def _searched(part: Part) -> str:
    said = part.id, part.vendor, part.name, part.sold_as, part.number, part.ean, part.price.source, part.note
    return " ".join(said).casefold()
