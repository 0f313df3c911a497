"""Report of a paste: rows added, columns skipped, and a link to the column mapping."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.ui.models.rows import RowsModel
from wizard.ui.text.i18n import shown, tr
from wizard.ui.widgets.base import button, label
from wizard.ui.widgets.tables.sheet import Added

_NAMED: Final = 40


class PasteReport(QWidget):
    """Shown until the project's rows change again after a paste."""

    columns_requested = Signal(object)

    def __init__(self, model: RowsModel) -> None:
        super().__init__()
        self._model = model
        self._added: Added | None = None
        self._rows = model.rows
        self.setObjectName("paste-report")
        self.words = label("", wrap=True)
        self.missing = label("", "error", wrap=True)
        self.columns = button(tr("Column mapping"), "link", name="pasted-columns")
        self.columns.clicked.connect(lambda: self.columns_requested.emit(self._added))
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(self.words)
        column.addWidget(self.missing)
        column.addWidget(self.columns, 0, Qt.AlignmentFlag.AlignLeft)
        self.hide()

    def refresh(self) -> None:
        """Hide the report once the rows have changed."""
        if self._added is not None and self._model.rows is not self._rows:
            self._added = None
            self.hide()

    def tell(self, added: Added) -> None:
        """Show how a pasted table was imported."""
        self._added, self._rows = added, self._model.rows
        rows = tr("{n:row|rows} pasted.", n=len(added.taken.cells))
        self.words.setText("\n".join((rows, *map(shown, added.taken.remarks))))
        self.missing.setText("\n".join(self._lacks(added)))
        self.missing.setVisible(bool(self.missing.text()))
        self.columns.setVisible(added.found is not None and bool(added.found.tables))
        self.show()

    def _lacks(self, added: Added) -> list[str]:
        """Describe the skipped columns and the values assumed for required fields that the table lacks."""
        left = ", ".join(" ".join(heading.split())[:_NAMED] for heading in added.taken.left_out)
        lines = [tr("Not imported: {names}", names=left)] if left else []
        if not added.taken.cells or added.start >= len(self._model.rows):
            return lines
        row = self._model.rows[added.start]
        needed = [key for key, field in type(row).model_fields.items() if field.is_required()]
        assumed = [
            f"{shown(column.title)} {self._model.index(added.start, number).data()}"
            for number, column in enumerate(self._model.columns)
            if column.key in needed and column.key not in added.taken.fields
        ]
        if assumed:
            lines.append(tr("Not in the table, so assumed for every row: {values}", values=", ".join(assumed)))
        return lines
