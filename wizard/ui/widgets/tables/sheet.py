"""Spreadsheet commands for a table's rows: copy, paste, fill down and sort."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any, TypeVar

from pydantic import BaseModel
from PySide6.QtCore import QModelIndex, QObject, Qt, Signal
from PySide6.QtWidgets import QApplication

from wizard.flow.inventory.machine_lists import MachineList
from wizard.flow.inventory.pasting import PastedRows, PastedTable
from wizard.importers.columns.cells import squash
from wizard.model.text import Text
from wizard.ui.models.clip import cells_of, text_of
from wizard.ui.models.columns import Column
from wizard.ui.models.rows import RowsModel
from wizard.ui.runtime.worker import AT_ONCE, Answer, Worker
from wizard.ui.text import i18n
from wizard.ui.widgets.tables.copying import Copied, on_clipboard
from wizard.ui.widgets.tables.rows_view import RowsView
from wizard.ui.widgets.tables.spreadsheet import Pasted, filled, filled_down, order

T = TypeVar("T")
Rows = tuple[BaseModel, ...]


@dataclass(frozen=True)
class Added:
    """An external table that was appended, with the index of its first row."""

    table: PastedTable
    found: MachineList | None
    """The detected column mapping, if the table lists machines."""
    taken: PastedRows
    start: int


class Sheet(QObject):
    """Applies spreadsheet commands to a view's model; large operations run on a worker thread."""

    reading = Signal(int)
    """Emitted with the row count when a large paste is being parsed in the background."""
    changed = Signal()
    added = Signal(object)
    """Emitted after an external table has been appended."""
    asked = Signal(object, object, bool)
    """Requests a column mapping review: the list, the accept callback, and whether it was already added."""
    bug_found = Signal(str)

    def __init__(self, view: RowsView, model: RowsModel, name: Text, template: Callable[[], BaseModel | None]) -> None:
        super().__init__(view)
        self._view, self._model, self._name, self._template = view, model, name, template
        self._descending = False
        self._again: Callable[[], None] | None = None
        self._worker = Worker((), self)
        self._worker.answered.connect(self._on_answered)

    def copy(self) -> None:
        """Copy the selected cells in spreadsheet format; whole rows include the header row.

        This runs synchronously for any number of rows, because the user may paste into another application straight
        away.
        """
        model, view = self._model, self._view
        numbers, columns, headed = view.rows(), self._columns(), view.copies_headings()
        drafts, rows = model.session.drafts, model.rows
        project, language = model.session.project, i18n.current()

        def written(column: Column) -> list[str]:
            values = [column.value(rows[number]) for number in numbers]
            # Most values repeat in a large table, so format each only once.
            texts = {value: column.exact(value, project, language) for value in set(values)}
            cells = [texts[value] for value in values]
            for at, number in enumerate(numbers if drafts else ()):
                if (draft := drafts.get(f"{model.path}.{number}.{column.key}")) is not None:
                    cells[at] = draft.text
            return cells

        titles = [[column.title.render(language) for column in columns]] if headed else []
        text = text_of([*titles, *zip(*map(written, columns), strict=True)])
        own = Copied(model.path, tuple(column.key for column in columns), headed)
        QApplication.clipboard().setMimeData(on_clipboard(text, own))

    def paste(self, text: str, own: Copied | None = None) -> None:
        """Append the clipboard text as rows.

        A single cell, or one row or column copied from this table, instead overwrites cells starting at the current
        one.
        """
        lines, at = cells_of(text), self._view.currentIndex()
        mine = own is not None and own.table == self._model.path
        if mine and own is not None and own.headed:
            lines = lines[1:]
        if not lines:
            return
        one = len(lines) == 1 if mine else len(lines) == len(lines[0]) == 1
        if at.isValid() and (one or (mine and all(len(line) == 1 for line in lines))):
            self._write_over(lines, at)
            return
        self._model.session.seal()
        if mine and own is not None:
            self._add_own(lines, own)
            return
        table, language = PastedTable(lines, self._words()), i18n.current()

        def take(found: MachineList | None) -> None:
            if found is None or found.is_certain:
                self.add(table, None, found)
            else:
                self.asked.emit(found, partial(self.add, table, None), False)

        self._do(len(lines), lambda rows: table.found(language), take)

    def _add_own(self, lines: list[tuple[str, ...]], own: Copied) -> None:
        by_key = {column.key: column for column in self._model.columns}
        columns, template, read = [by_key[key] for key in own.columns], self._template, self._model.reader()

        def work(rows: Rows) -> Pasted:
            return filled(rows, lines, range(len(rows), len(rows) + len(lines)), columns, template, read)

        self._do(len(lines), work, self._take)

    def _words(self) -> Mapping[str, Sequence[str]]:
        """Return the recognised headings of each visible column, in all languages."""
        session, columns = self._model.session, self._model.columns
        languages = [session.services.language(code) for code in session.services.languages]
        return {
            column.key: tuple(
                dict.fromkeys(
                    (*column.known, *map(squash, (column.key, *(column.title.render(one) for one in languages))))
                )
            )
            for number, column in enumerate(columns)
            if not self._is_hidden(number)
        }

    def ask_again(self, added: Added) -> None:
        """Request a review of the column mapping of a table that was already appended."""
        self.asked.emit(added.found, partial(self.add, added.table, added.start), True)

    def add(self, table: PastedTable, start: int | None, found: MachineList | None) -> None:
        """Append an external table; with ``start``, re-import the one previously appended at that row."""
        template, read = self._template, self._model.reader()
        by_key = {column.key: column for column in self._model.columns}

        def work(rows: Rows) -> tuple[PastedRows, Pasted]:
            kept, taken = rows[:start], table.rows({} if found is None else found.given)
            numbers = range(len(kept), len(kept) + len(taken.cells))
            columns = [by_key[field] for field in taken.fields]
            return taken, filled(kept, taken.cells, numbers, columns, template, read)

        def take(made: tuple[PastedRows, Pasted]) -> None:
            taken, pasted = made
            if start is not None:
                self._model.move_drafts(range(start))
            self._take(pasted, key=f"{self._model.path}+")
            self.added.emit(Added(table, found, taken, len(pasted.rows) - len(taken.cells)))

        self._do(len(table.lines), work, take)
        if self._worker.busy:
            self.reading.emit(len(table.lines))

    def _write_over(self, lines: list[tuple[str, ...]], at: QModelIndex) -> None:
        """Write one line to all selected rows, or several lines to consecutive rows, skipping hidden cells."""
        view, model = self._view, self._model
        count, chosen = model.rowCount(), view.rows()
        columns = [
            one for number, one in enumerate(model.columns) if number >= at.column() and not self._is_hidden(number)
        ]
        numbers = [row for row in range(at.row(), count) if not view.isRowHidden(row)]
        numbers = [*numbers, *range(count, count + len(lines))][: len(lines)]
        if len(lines) == 1 and len(chosen) > 1:
            lines, numbers = lines * len(chosen), chosen
        template, read = self._template, model.reader()
        keys = [f"{model.path}.{row}.{column.key}" for row in numbers for column in columns[: len(lines[0])]]

        def take(pasted: Pasted) -> None:
            for key in keys:
                model.session.drop_draft(key)
            self._take(pasted)

        self._do(len(lines), lambda rows: filled(rows, lines, numbers, columns, template, read), take)

    def fill_down(self) -> None:
        """Copy the top selected cells to those below; a single selected row is filled from the row above."""
        numbers, columns = self._view.rows(), self._columns()
        if len(numbers) == 1:
            above = [row for row in range(numbers[0]) if not self._view.isRowHidden(row)]
            numbers = [*above[-1:], *numbers]

        def replace(rows: Rows) -> None:
            self._model.replace(rows, Text("{table}: filled down", table=self._name))

        if len(numbers) > 1:
            self._do(len(numbers), lambda rows: filled_down(rows, numbers, columns), replace)

    def sort(self, column: int, *, descending: bool | None = None) -> None:
        """Sort the project's rows by a column; sorting by the same column again reverses the order."""
        if self._model.rowCount() < 2:
            return
        if descending is None:
            header = self._view.horizontalHeader()
            again = header.isSortIndicatorShown() and header.sortIndicatorSection() == column
            descending = again and not self._descending
        way, by = descending, self._model.columns[column]

        def take(numbers: list[int]) -> None:
            self._descending = way
            self._model.arrange(numbers, Text("Sorted by {column}", column=by.title))
            sign = Qt.SortOrder.DescendingOrder if way else Qt.SortOrder.AscendingOrder
            self._view.horizontalHeader().setSortIndicator(column, sign)
            self._view.horizontalHeader().setSortIndicatorShown(True)

        self._do(self._model.rowCount(), lambda rows: order(rows, by.value, descending=way), take)

    def _take(self, pasted: Pasted, key: str | None = None) -> None:
        """Apply pasted rows as one undo step and keep unparsable cells as drafts."""
        path = self._model.path
        self._model.replace(pasted.rows, Text("{table}: pasted", table=self._name), key)
        self._model.session.keep_drafts({f"{path}.{row}.{name}": one for (row, name), one in pasted.drafts.items()})
        self.changed.emit()

    def _columns(self) -> Sequence[Column]:
        return [self._model.columns[number] for number in self._view.columns()]

    def _is_hidden(self, column: int) -> bool:
        return self._view.isColumnHidden(column)

    # --- background work ----------------------------------------------------------------------------------------------

    def _do(self, size: int, work: Callable[[Rows], T], then: Callable[[T], Any]) -> None:
        """Run ``task`` on the current rows, retrying if they change meanwhile; only one task runs at a time."""
        rows = self._model.rows
        if size <= AT_ONCE:
            then(work(rows))
        elif not self._worker.busy:
            self._again = lambda: self._do(size, work, then)
            self._worker.ask(lambda: (rows, then, work(rows)))

    def _on_answered(self, answer: Answer) -> None:
        again, self._again = self._again, None
        if answer.report is not None:
            self.bug_found.emit(answer.report)
            return
        rows, then, value = answer.value
        if rows is self._model.rows:
            then(value)
        elif again is not None:
            again()
