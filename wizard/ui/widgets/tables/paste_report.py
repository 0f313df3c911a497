"""Report of a paste: rows added, columns skipped, and a link to the column mapping."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QVBoxLayout, QWidget

from wizard.ui.models.rows import RowsModel
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import create_button, create_label
from wizard.ui.widgets.tables.copy_paste_sort import AppendedTable

_MAX_HEADING_CHARS: Final = 40


class PasteReport(QWidget):
    """Shown until the project's rows change again after a paste."""

    columns_requested = Signal(object)

    def __init__(self, model: RowsModel) -> None:
        super().__init__()
        self._model = model
        self._added: AppendedTable | None = None
        self._rows = model.rows
        self.setObjectName("paste-report")
        self.summary_label = create_label("", wrap=True)
        self.missing_label = create_label("", "error", wrap=True)
        self.columns_button = create_button(tr("Column mapping"), "link", name="pasted-columns")
        self.columns_button.clicked.connect(lambda: self.columns_requested.emit(self._added))
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(self.summary_label)
        column.addWidget(self.missing_label)
        column.addWidget(self.columns_button, 0, Qt.AlignmentFlag.AlignLeft)
        self.hide()

    def refresh(self) -> None:
        """Hide the report once the rows have changed."""
        if self._added is not None and self._model.rows is not self._rows:
            self._added = None
            self.hide()

    def show_result(self, added: AppendedTable) -> None:
        """Show how a pasted table was imported."""
        self._added, self._rows = added, self._model.rows
        count_text = tr("{n:row|rows} pasted.", n=len(added.mapped_rows.cells))
        self.summary_label.setText("\n".join((count_text, *map(localise, added.mapped_rows.remarks))))
        self.missing_label.setText("\n".join(self._missing_data_lines(added)))
        self.missing_label.setVisible(bool(self.missing_label.text()))
        self.columns_button.setVisible(added.detected is not None and bool(added.detected.tables))
        self.show()

    def _missing_data_lines(self, added: AppendedTable) -> list[str]:
        """Describe the skipped columns and the values assumed for required fields that the table lacks."""
        skipped = ", ".join(
            " ".join(heading.split())[:_MAX_HEADING_CHARS] for heading in added.mapped_rows.ignored_headings
        )
        lines = [tr("Not imported: {names}", names=skipped)] if skipped else []
        if not added.mapped_rows.cells or added.start >= len(self._model.rows):
            return lines
        row = self._model.rows[added.start]
        required = [key for key, field in type(row).model_fields.items() if field.is_required()]
        assumed = [
            f"{localise(column.title)} {self._model.index(added.start, number).data()}"
            for number, column in enumerate(self._model.columns)
            if column.key in required and column.key not in added.mapped_rows.fields
        ]
        if assumed:
            lines.append(tr("Not in the table, so assumed for every row: {values}", values=", ".join(assumed)))
        return lines
