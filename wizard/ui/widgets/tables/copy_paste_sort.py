"""Spreadsheet commands for a table's rows: copy, paste, fill down and sort."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any

from pydantic import BaseModel
from PySide6.QtCore import QModelIndex, QObject, Qt, Signal
from PySide6.QtWidgets import QApplication

from wizard.inventory.machine_lists import MachineList
from wizard.inventory.pasting import PastedRows, PastedTable
from wizard.model.values.text import Text
from wizard.tables.columns.cells import normalise_heading
from wizard.ui.models.clipboard import format_clipboard_table, parse_clipboard_table
from wizard.ui.models.columns import EditableColumn
from wizard.ui.models.rows import RowsModel
from wizard.ui.runtime.worker import MAX_SYNCHRONOUS_ROWS, Worker, WorkResult
from wizard.ui.text import i18n
from wizard.ui.widgets.tables.copying import CopySource, create_cells_mime_data
from wizard.ui.widgets.tables.row_operations import PasteResult, fill_rows, fill_rows_down, sorted_row_indices
from wizard.ui.widgets.tables.rows_view import SpreadsheetView

Rows = tuple[BaseModel, ...]


@dataclass(frozen=True)
class AppendedTable:
    """An external table that was appended, with the index of its first row."""

    table: PastedTable
    detected: MachineList | None
    """The detected column mapping, if the table lists machines."""
    mapped_rows: PastedRows
    start: int


class SpreadsheetController(QObject):
    """Applies spreadsheet commands to a view's model; large operations run on a worker thread."""

    parsing_started = Signal(int)
    """Emitted with the row count when a large paste is being parsed in the background."""
    task_finished = Signal()
    """Emitted when background work has ended, before its result is applied."""
    changed = Signal()
    table_appended = Signal(object)
    """Emitted after an external table has been appended."""
    review_requested = Signal(object, object, bool)
    """Requests a column mapping review: the list, the accept callback, and whether it was already added."""
    bug_found = Signal(str)

    def __init__(
        self, view: SpreadsheetView, model: RowsModel, name: Text, create_row: Callable[[], BaseModel | None]
    ) -> None:
        super().__init__(view)
        self._view = view
        self._model = model
        self._name = name
        self._create_row = create_row
        self._descending = False
        self._retry: Callable[[], None] | None = None
        self._worker = Worker((), self)
        self._worker.result_ready.connect(self._on_worker_result)
        model.session.gate.watch_input(self._worker)

    def copy_selection(self) -> None:
        """Copy the selected cells in spreadsheet format; whole rows include the header row.

        This runs synchronously for any number of rows, because the user may paste into another application straight
        away.
        """
        model = self._model
        view = self._view
        row_indices = view.selected_rows()
        columns = self._selected_columns()
        with_header = view.copy_includes_header()
        rejected_inputs = model.session.rejected_inputs
        rows = model.rows
        project = model.session.project
        language = i18n.current_language()

        def format_column(column: EditableColumn) -> list[str]:
            values = [column.cell_value(rows[row_index]) for row_index in row_indices]
            # Most values repeat in a large table, so format each only once.
            texts = {value: column.clipboard_text(value, project, language) for value in set(values)}
            cells = [texts[value] for value in values]
            for offset, row_index in enumerate(row_indices if rejected_inputs else ()):
                if (rejected := rejected_inputs.get(f"{model.path}.{row_index}.{column.key}")) is not None:
                    cells[offset] = rejected.text
            return cells

        titles = [[column.title.render(language) for column in columns]] if with_header else []
        text = format_clipboard_table([*titles, *zip(*map(format_column, columns), strict=True)])
        source = CopySource(model.path, tuple(column.key for column in columns), with_header)
        QApplication.clipboard().setMimeData(create_cells_mime_data(text, source))

    def paste(self, text: str, source: CopySource | None = None) -> None:
        """Append the clipboard text as rows.

        A single cell, or one row or column copied from this table, instead overwrites cells starting at the current
        one.
        """
        lines = parse_clipboard_table(text)
        current = self._view.currentIndex()
        same_table = source is not None and source.table == self._model.path
        if same_table and source is not None and source.headed:
            lines = lines[1:]
        if not lines:
            return
        is_single = len(lines) == 1 if same_table else len(lines) == len(lines[0]) == 1
        if current.isValid() and (is_single or (same_table and all(len(line) == 1 for line in lines))):
            self._overwrite_cells(lines, current)
            return
        self._model.session.end_edit()
        if same_table and source is not None:
            self._append_copied_rows(lines, source)
            return
        table = PastedTable(lines, self._heading_aliases())
        language = i18n.current_language()

        def on_detected(detected: MachineList | None) -> None:
            if detected is None or detected.is_certain:
                self.append_table(table, None, detected)
            else:
                self.review_requested.emit(detected, partial(self.append_table, table, None), False)

        self._run_row_task(len(lines), lambda rows: table.as_machine_list(language), on_detected)

    def _append_copied_rows(self, lines: list[tuple[str, ...]], source: CopySource) -> None:
        by_key = {column.key: column for column in self._model.columns}
        columns = [by_key[key] for key in source.columns]
        create_row = self._create_row
        parse_cell = self._model.create_cell_parser()

        def append_rows(rows: Rows) -> PasteResult:
            return fill_rows(rows, lines, range(len(rows), len(rows) + len(lines)), columns, create_row, parse_cell)

        self._run_row_task(len(lines), append_rows, self._apply_paste)

    def _heading_aliases(self) -> Mapping[str, Sequence[str]]:
        """Return the recognised headings of each column, also a folded one, in all languages."""
        session = self._model.session
        columns = self._model.columns
        languages = [session.services.language(code) for code in session.services.languages]
        return {
            column.key: tuple(
                dict.fromkeys(
                    (
                        *column.heading_aliases,
                        *map(
                            normalise_heading, (column.key, *(column.title.render(language) for language in languages))
                        ),
                    )
                )
            )
            for column in columns
            if column.applies_to(session.project)
        }

    def review_mapping(self, appended: AppendedTable) -> None:
        """Request a review of the column mapping of a table that was already appended."""
        self.review_requested.emit(appended.detected, partial(self.append_table, appended.table, appended.start), True)

    def append_table(self, table: PastedTable, start: int | None, detected: MachineList | None) -> None:
        """Append an external table; with ``start``, re-import the one previously appended at that row."""
        create_row = self._create_row
        parse_cell = self._model.create_cell_parser()
        by_key = {column.key: column for column in self._model.columns}

        def append_rows(rows: Rows) -> tuple[PastedRows, PasteResult]:
            kept = rows[:start]
            mapped = table.map_rows({} if detected is None else detected.headings_by_field)
            row_indices = range(len(kept), len(kept) + len(mapped.cells))
            columns = [by_key[field] for field in mapped.fields]
            return mapped, fill_rows(kept, mapped.cells, row_indices, columns, create_row, parse_cell)

        def apply_result(result: tuple[PastedRows, PasteResult]) -> None:
            mapped, pasted = result
            if start is not None:
                self._model.move_rejected(range(start))
            self._apply_paste(pasted, key=f"{self._model.path}+")
            self.table_appended.emit(AppendedTable(table, detected, mapped, len(pasted.rows) - len(mapped.cells)))

        self._run_row_task(len(table.lines), append_rows, apply_result)
        if self._worker.busy:
            self.parsing_started.emit(len(table.lines))

    def _overwrite_cells(self, lines: list[tuple[str, ...]], current: QModelIndex) -> None:
        """Write one line to all selected rows, or several lines to consecutive rows, skipping hidden cells."""
        view = self._view
        model = self._model
        count = model.rowCount()
        selected = view.selected_rows()
        columns = [
            column
            for number, column in enumerate(model.columns)
            if number >= current.column() and not self._is_column_hidden(number)
        ]
        row_indices = [row for row in range(current.row(), count) if not view.isRowHidden(row)]
        row_indices = [*row_indices, *range(count, count + len(lines))][: len(lines)]
        if len(lines) == 1 and len(selected) > 1:
            lines = lines * len(selected)
            row_indices = selected
        create_row = self._create_row
        parse_cell = model.create_cell_parser()
        keys = [f"{model.path}.{row}.{column.key}" for row in row_indices for column in columns[: len(lines[0])]]

        def apply_result(pasted: PasteResult) -> None:
            for key in keys:
                model.session.rejected_inputs.drop(key)
            self._apply_paste(pasted)

        self._run_row_task(
            len(lines), lambda rows: fill_rows(rows, lines, row_indices, columns, create_row, parse_cell), apply_result
        )

    def fill_down(self) -> None:
        """Copy the top selected cells to those below; a single selected row is filled from the row above."""
        row_indices = self._view.selected_rows()
        columns = self._selected_columns()
        if len(row_indices) == 1:
            above = [row for row in range(row_indices[0]) if not self._view.isRowHidden(row)]
            row_indices = [*above[-1:], *row_indices]

        def apply_result(rows: Rows) -> None:
            self._model.replace_rows(rows, Text("{table}: filled down", table=self._name))

        if len(row_indices) > 1:
            self._run_row_task(len(row_indices), lambda rows: fill_rows_down(rows, row_indices, columns), apply_result)

    def sort_by_column(self, column: int, *, descending: bool | None = None) -> None:
        """Sort the project's rows by a column; sorting by the same column again reverses the order."""
        if self._model.rowCount() < 2:
            return
        if descending is None:
            header = self._view.horizontalHeader()
            same_column = header.isSortIndicatorShown() and header.sortIndicatorSection() == column
            descending = same_column and not self._descending
        is_descending = descending
        sort_column = self._model.columns[column]

        def apply_result(row_indices: list[int]) -> None:
            self._descending = is_descending
            self._model.keep_rows_in_order(row_indices, Text("Sorted by {column}", column=sort_column.title))
            sort_order = Qt.SortOrder.DescendingOrder if is_descending else Qt.SortOrder.AscendingOrder
            self._view.horizontalHeader().setSortIndicator(column, sort_order)
            self._view.horizontalHeader().setSortIndicatorShown(True)

        self._run_row_task(
            self._model.rowCount(),
            lambda rows: sorted_row_indices(rows, sort_column.cell_value, descending=is_descending),
            apply_result,
        )

    def _apply_paste(self, pasted: PasteResult, key: str | None = None) -> None:
        """Apply pasted rows as one undo step and keep unparsable cells as rejected inputs."""
        session = self._model.session
        before = session.project
        self._model.replace_rows(pasted.rows, Text("{table}: pasted", table=self._name), key)
        rejected_inputs = {
            f"{self._model.path}.{row}.{name}": rejected for (row, name), rejected in pasted.rejected_inputs.items()
        }
        if session.project is before:  # no cell was valid, so there is no change to undo them with
            for path, rejected in rejected_inputs.items():
                session.store_rejected(path, rejected)
        else:
            session.rejected_inputs.store_with_change(rejected_inputs)
        self.changed.emit()

    def _selected_columns(self) -> Sequence[EditableColumn]:
        return [self._model.columns[number] for number in self._view.selected_columns()]

    def _is_column_hidden(self, column: int) -> bool:
        return self._view.isColumnHidden(column)

    # --- background work ----------------------------------------------------------------------------------------------

    def _run_row_task[T](self, row_count: int, task: Callable[[Rows], T], on_result: Callable[[T], Any]) -> None:
        """Run ``task`` on the current rows, retrying if they change meanwhile; it follows an earlier task."""
        if self._worker.busy and not self._model.session.gate.take_input():
            return
        rows = self._model.rows
        if row_count <= MAX_SYNCHRONOUS_ROWS:
            on_result(task(rows))
        else:
            self._retry = lambda: self._run_row_task(row_count, task, on_result)
            self._worker.submit(lambda: (rows, on_result, task(rows)))
            self._model.session.state_changed.emit()

    def _on_worker_result(self, answer: WorkResult) -> None:
        self.task_finished.emit()
        retry = self._retry
        self._retry = None
        if answer.bug_trace is not None:
            self.bug_found.emit(answer.bug_trace)
            return
        rows, on_result, value = answer.value
        self._model.refresh()  # the page may not have shown the latest edit yet
        if rows is self._model.rows:
            on_result(value)
        elif retry is not None:
            retry()
