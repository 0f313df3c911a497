"""The start page's list of projects: the recent ones and those of a folder, read in the background."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from functools import partial
from pathlib import Path
from typing import Any, Final

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QHideEvent, QKeyEvent
from PySide6.QtWidgets import QAbstractItemView, QHBoxLayout, QHeaderView, QSizePolicy, QVBoxLayout, QWidget

from wizard.checkpoint import with_checkpoints
from wizard.model.values.faults import describe_os_error
from wizard.model.values.text import Text
from wizard.persistence.home import PROJECT_FOLDER_SETTING
from wizard.persistence.project_folders import PROJECT_SUFFIX, ProjectSummary, find_project_files, read_summary
from wizard.sending.status import OFFER_STATE_LABELS, revision_state
from wizard.ui.models.records import RecordColumn, RecordsModel
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.runtime.worker import ShareReader, WorkResult
from wizard.ui.state.services import Services
from wizard.ui.text import i18n
from wizard.ui.text.i18n import escape_tooltip, localise, tr
from wizard.ui.text.screen_reader import announce
from wizard.ui.widgets.base import ComboBox, create_button, create_label
from wizard.ui.widgets.tables.table_view import ROW_HEIGHT, CellPainter, TableView
from wizard.ui.widgets.text_edits import LineEdit

FILES_PER_BATCH: Final = 100
_MIN_VISIBLE_ROWS: Final = 4
_FILE_STATUS_LABELS: Final = {
    "unreadable": Text("unreadable"),
    "refused": Text("no access"),
    "missing": Text("not found"),
    "pending": Text("Reading …"),
    "skipped": None,
}


@dataclass(frozen=True, slots=True)
class ProjectRow:
    """A project's cells, formatted once on the worker thread."""

    summary: ProjectSummary
    is_recent: bool
    cells: tuple[str, ...]
    search_text: str


@dataclass(frozen=True, slots=True)
class _Column:
    title: Text
    width: int
    """Zero shares the remaining width."""
    sort_value: Callable[[ProjectSummary], Decimal | date | None] | None = None
    """Without one, the column is sorted by its text."""
    numeric: bool = False


_COLUMNS: Final = (
    _Column(Text("Customer"), 0),
    _Column(Text("Project"), 0),
    _Column(Text("Offer number"), 190),
    _Column(Text("Total net"), 140, lambda summary: summary.sent.total_net if summary.sent else None, numeric=True),
    _Column(Text("State"), 120),
    _Column(Text("Valid until"), 110, lambda summary: summary.sent.valid_until if summary.sent else None),
    _Column(Text("Saved"), 110, lambda summary: summary.saved),
)


def _name_without_title(summary: ProjectSummary) -> str:
    """Return the file's name, unless the program chose that name when the offer was sent."""
    name = summary.path.name.removesuffix(".json").removesuffix(PROJECT_SUFFIX)
    if summary.sent is not None and name.startswith(("internal_", f"{tr('internal')}_")):
        return tr("Offer {number}", number=summary.number)
    return name


def _build_row(summary: ProjectSummary, today: date, *, is_recent: bool) -> ProjectRow:
    language = i18n.current_language()
    sent = summary.sent
    state = OFFER_STATE_LABELS["draft" if sent is None else revision_state(sent, today)]
    cells = (
        summary.customer,
        summary.title or _name_without_title(summary),
        summary.number if sent is None else f"{summary.number} · {sent.label}",
        "" if sent is None else f"{language.money(sent.total_net)} {sent.currency}",
        localise(_FILE_STATUS_LABELS.get(summary.status, state)),
        "" if sent is None else language.day_in_figures(sent.valid_until),
        "" if summary.saved is None else language.day_in_figures(summary.saved.date()),
    )
    return ProjectRow(summary, is_recent, cells, " ".join((*cells, summary.path.name)).casefold())


def _read_rows(paths: list[Path], today: date, *, is_recent: bool) -> list[ProjectRow]:
    summaries = (read_summary(path, known_project=is_recent) for path in with_checkpoints(paths))
    return [_build_row(summary, today, is_recent=is_recent) for summary in summaries if summary is not None]


def _row_key(row: ProjectRow) -> Path:
    return row.summary.path


def _cell_text(column: int, row: ProjectRow) -> str:
    return row.cells[column]


def _cell_tooltip(column: int, row: ProjectRow) -> str:
    return f"{row.cells[column]}\n{row.summary.path}".strip()


class _ProjectModel(RecordsModel[ProjectRow]):
    def update_rows(self, rows: list[ProjectRow]) -> None:
        """Replace the rows; those that remain keep the selection."""
        self._replace_records(rows, map(_row_key, self._records), map(_row_key, rows))
        if rows:  # A recent file keeps its row when its content arrives.
            self.dataChanged.emit(self.index(0, 0), self.index(len(rows) - 1, len(_COLUMNS) - 1))


class ProjectList(QWidget):
    """A searchable, sortable table of project files. It keeps no index: each visit reads the files again."""

    open_chosen = Signal(object)
    copy_chosen = Signal(object)
    bug_found = Signal(str)

    def __init__(self, services: Services) -> None:
        super().__init__()
        self._services = services
        self._recent_rows: dict[Path, ProjectRow] = {}
        self._folder_rows: list[ProjectRow] = []
        self._unread: list[Path] = []
        self._folder_note = ""
        self._readers: list[ShareReader] = []
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(8)
        column.addLayout(self._build_controls())
        column.addWidget(self._build_table(), 1)

    def _build_controls(self) -> QHBoxLayout:
        self.search = LineEdit()
        self.search.setAccessibleName(tr("Search projects"))
        self.search.setPlaceholderText(tr("Search: customer, number, state …"))
        self.search.setClearButtonEnabled(True)
        self.search.textChanged.connect(self._on_search)
        self.search.installEventFilter(self)
        self.order = ComboBox()
        self.order.setAccessibleName(tr("Sort order"))
        self.order.setMinimumWidth(220)
        self.order.addItem(tr("Recent first"))
        for arrow in "↑↓":
            self.order.addItems([f"{localise(column.title)} {arrow}" for column in _COLUMNS])
        self.order.setMaxVisibleItems(self.order.count())
        self.order.currentIndexChanged.connect(self._on_search)
        self.count_label = create_label("", "caption")
        self.count_label.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        self.forget_button = create_button(tr("Remove from list"), name="forget")
        self.forget_button.clicked.connect(self._on_forget)
        self.forget_button.hide()
        self.copy_button = create_button(tr("Copy as new offer …"), name="copy-project")
        self.copy_button.clicked.connect(self._on_copy)
        self.copy_button.hide()
        row = QHBoxLayout()
        for widget, stretch in ((self.search, 2), (self.order, 0), (self.count_label, 3), (self.forget_button, 0)):
            row.addWidget(widget, stretch)
        row.addWidget(self.copy_button)
        return row

    def _build_table(self) -> TableView:
        columns = [
            RecordColumn(column.title, partial(_cell_text, n), column.width, column.numeric, partial(_cell_tooltip, n))
            for n, column in enumerate(_COLUMNS)
        ]
        self.model = _ProjectModel(columns, self)
        self.table = TableView()
        table = self.table
        table.setAccessibleName(tr("Projects"))
        table.setModel(self.model)
        table.setItemDelegate(CellPainter(table, columns))
        table.setSelectionBehavior(QAbstractItemView.SelectionBehavior.SelectRows)
        table.setShowGrid(False)
        table.setWordWrap(False)
        table.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Ignored)
        table.setMinimumHeight((_MIN_VISIBLE_ROWS + 1) * ROW_HEIGHT)
        header = table.horizontalHeader()
        header.setMinimumSectionSize(min(column.width for column in _COLUMNS if column.width))
        for number, column in enumerate(_COLUMNS):
            if column.width:
                table.setColumnWidth(number, column.width)
            else:
                header.setSectionResizeMode(number, QHeaderView.ResizeMode.Stretch)
        header.sectionClicked.connect(self._on_header_clicked)
        table.doubleClicked.connect(self._open_current)
        table.selectionModel().currentRowChanged.connect(self._update_buttons)
        table.installEventFilter(self)
        return table

    # --- reading -----------------------------------------------------------------------------------------------------

    @property
    def busy(self) -> bool:
        """Whether files are being read."""
        return any(reader.busy for reader in self._readers)

    def reload(self) -> None:
        """List the recent files at once and read each on its own, so that a share that hangs holds up no other.

        The folder is searched meanwhile, and its files are read in batches.
        """
        self.shut_down()
        today = self._services.today()
        self._folder_rows = []
        self._unread = []
        self._folder_note = ""
        self._recent_rows = {
            path: _build_row(ProjectSummary(path, status="pending"), today, is_recent=True)
            for path in self._services.recent.paths()
        }
        for path in self._recent_rows:
            self._submit(partial(_read_rows, [path], today, is_recent=True), self._on_recent_read)
        if folder := self._services.preferences.get(PROJECT_FOLDER_SETTING):
            self._submit(partial(find_project_files, Path(folder)), self._on_folder_searched)
        self._show_rows()

    def shut_down(self) -> None:
        """Stop reading, without waiting for a share."""
        for reader in self._readers:
            reader.retire()
        self._readers = []

    @guard_exceptions
    def hideEvent(self, event: QHideEvent) -> None:
        """Stop reading when a project is shown, but not when the window is minimised."""
        if not event.spontaneous():
            self.shut_down()

    def _submit(self, function: Callable[[], Any], on_done: Callable[[WorkResult], None]) -> None:
        reader = ShareReader((OSError,), self)
        reader.result_ready.connect(partial(self._on_result, on_done))
        self._readers.append(reader)
        reader.submit(function)

    def _on_result(self, on_done: Callable[[WorkResult], None], result: WorkResult) -> None:
        if result.bug_trace is not None:
            self.bug_found.emit(result.bug_trace)
            return
        on_done(result)
        self._show_rows()

    def _on_recent_read(self, result: WorkResult) -> None:
        row: ProjectRow = result.value[0]
        self._recent_rows[row.summary.path] = row

    def _on_folder_searched(self, result: WorkResult) -> None:
        if isinstance(result.fault, OSError):
            self._folder_note = tr("The folder cannot be read: {reason}", reason=describe_os_error(result.fault))
            return
        if not result.value.is_complete:
            self._folder_note = tr("The folder is too large to list completely.")
        self._unread = [path for path in result.value.paths if path not in self._recent_rows]
        self._read_next_batch()

    def _on_batch_read(self, result: WorkResult) -> None:
        self._folder_rows += result.value
        self._read_next_batch()

    def _read_next_batch(self) -> None:
        batch = self._unread[:FILES_PER_BATCH]
        self._unread = self._unread[FILES_PER_BATCH:]
        if batch:
            self._submit(partial(_read_rows, batch, self._services.today(), is_recent=False), self._on_batch_read)

    # --- display -----------------------------------------------------------------------------------------------------

    def _show_rows(self) -> None:
        words = self.search.text().casefold().split()
        current = self._current_row()
        all_rows = [*self._recent_rows.values(), *self._folder_rows]
        rows = self._sorted([row for row in all_rows if all(word in row.search_text for word in words)])
        self.model.update_rows(rows)
        if rows and not self.table.currentIndex().isValid():
            position = next((number for number, row in enumerate(rows) if row is current), 0)
            self.table.setCurrentIndex(self.model.index(position, 0))
        count = tr("{n:project|projects}", n=len(all_rows))
        if words:
            count = tr("{n:number} of {all:project|projects}", n=len(rows), all=len(all_rows))
        text = " · ".join(filter(None, (count, tr("Reading …") if self.busy else self._folder_note)))
        self.count_label.setText(text)
        self.count_label.setToolTip(escape_tooltip(text))
        self._update_buttons()

    def _sorted(self, rows: list[ProjectRow]) -> list[ProjectRow]:
        """Sort by the chosen column, with empty cells last in either direction."""
        if not self.order.currentIndex():
            return rows
        descending, number = divmod(self.order.currentIndex() - 1, len(_COLUMNS))
        sort_value = _COLUMNS[number].sort_value

        def key(row: ProjectRow) -> Any:
            return row.cells[number].casefold() if sort_value is None else sort_value(row.summary)

        filled = sorted((row for row in rows if row.cells[number]), key=key, reverse=bool(descending))
        return filled + [row for row in rows if not row.cells[number]]

    def _current_row(self) -> ProjectRow | None:
        return self.model.record(self.table.currentIndex().row())

    def _update_buttons(self) -> None:
        row = self._current_row()
        is_readable = row is not None and row.summary.status in ("read", "skipped")
        self.copy_button.setVisible(is_readable)
        self.forget_button.setVisible(row is not None and row.is_recent and not is_readable)

    # --- user actions ------------------------------------------------------------------------------------------------

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Open the current project on Enter, and move from the search field to the table on Down."""
        if event.type() is not QEvent.Type.KeyPress or not isinstance(event, QKeyEvent):
            return False
        if event.key() in (Qt.Key.Key_Return, Qt.Key.Key_Enter):
            self._open_current()
            return True
        if watched is self.search and event.key() == Qt.Key.Key_Down:
            self.table.setFocus(Qt.FocusReason.TabFocusReason)
            return True
        return False

    def _on_search(self) -> None:
        self._show_rows()
        self.table.setCurrentIndex(self.model.index(0, 0))
        announce(self.count_label.text(), "projects")

    def _on_header_clicked(self, column: int) -> None:
        ascending = column + 1
        self.order.setCurrentIndex(ascending + len(_COLUMNS) if self.order.currentIndex() == ascending else ascending)

    def _open_current(self) -> None:
        if (row := self._current_row()) is not None:
            self.open_chosen.emit(row.summary.path)

    def _on_copy(self) -> None:
        if (row := self._current_row()) is not None:
            self.copy_chosen.emit(row.summary.path)

    def _on_forget(self) -> None:
        if (row := self._current_row()) is not None:
            self._services.recent.forget(row.summary.path)
            self.table.setFocus(Qt.FocusReason.OtherFocusReason)
            self.reload()
