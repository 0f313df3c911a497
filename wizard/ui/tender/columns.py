"""The column mapping of the buyer's list, one sheet at a time."""

from __future__ import annotations

from typing import Final

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QHBoxLayout, QWidget

from wizard.model.inputs.tender import RequirementField, RequirementList
from wizard.model.values.text import Text
from wizard.tender.service import OpenedRequirementList
from wizard.ui.inventory.column_mapping import MappableFields
from wizard.ui.text.i18n import tr
from wizard.ui.tools.column_mapping import ColumnMappingForm
from wizard.ui.widgets.base import ComboBox, create_button, create_label
from wizard.ui.widgets.collapsible import CollapsibleSection

_FIELD_LABELS: Final[dict[RequirementField, Text]] = {
    "text": Text("Requirement"),
    "id": Text("Requirement number"),
    "class": Text("Class"),
    "weight": Text("Weight"),
    "answer": Text("Your answer"),
    "comment": Text("Your explanation"),
    "value": Text("Your value"),
    "evidence": Text("Your evidence"),
}


class SheetColumns(CollapsibleSection):
    """``mapped`` carries the index of a sheet and the heading of each of its fields."""

    mapped = Signal(int, dict)

    def __init__(self) -> None:
        super().__init__(tr("Map columns"), name="tender-columns")
        self._opened: OpenedRequirementList | None = None
        self.body.addWidget(self._build_sheet_row())
        self.form = ColumnMappingForm(MappableFields(_FIELD_LABELS, numeric=("weight",)))
        self.form.changed.connect(lambda columns: self.mapped.emit(self.sheets.currentIndex(), columns))
        self.body.addWidget(self.form)
        # Only the bidder can confirm that a list has no classes; every requirement is then an exclusion criterion.
        self.no_class_prompt = QWidget()
        none_button = create_button(tr("None: all are exclusion criteria"), name="no-classes")
        none_button.clicked.connect(lambda: self.form.assign_column("", "class"))
        row = QHBoxLayout(self.no_class_prompt)
        row.setContentsMargins(0, 0, 0, 0)
        self.class_question = create_label("", "label", wrap=True)
        row.addWidget(self.class_question, 1)
        row.addWidget(none_button)
        self.body.addWidget(self.no_class_prompt)

    def _build_sheet_row(self) -> QWidget:
        self._sheet_row = QWidget()
        self.sheets = ComboBox()
        self.sheets.setObjectName("tender-sheet")
        self.sheets.setAccessibleName(tr("Sheet of the buyer’s workbook"))
        self.sheets.setSizeAdjustPolicy(ComboBox.SizeAdjustPolicy.AdjustToContents)
        self.sheets.activated.connect(self.select_sheet)
        row = QHBoxLayout(self._sheet_row)
        row.setContentsMargins(0, 0, 0, 0)
        row.addWidget(self.sheets)
        hint = tr("A sheet is answered if one of its columns is set to “Requirement”.")
        row.addWidget(create_label(hint, "caption", wrap=True), 1)
        return self._sheet_row

    def show_list(self, opened: OpenedRequirementList, *, corrected: bool) -> None:
        """Show a list. A new one starts at the first sheet that needs attention, and unfolds if there is one."""
        self._opened, shown = opened, self.sheets.currentIndex()
        lists = [opened.list_on(table) for table in opened.tables]
        self.sheets.clear()
        for table, listed in zip(opened.tables, lists, strict=True):
            state = tr("not read") if listed is None else tr("{n:requirement|requirements}", n=len(listed.requirements))
            self.sheets.addItem(f"{table.name} ({state})")
        self._sheet_row.setVisible(len(lists) > 1)
        is_unclear = opened.requirement_list is None or any(map(_has_unknown_class, lists))
        self.setVisible(is_unclear or any(table.columns for table in opened.tables))
        if is_unclear:
            self.button.setChecked(True)
        if corrected:
            self.sheets.setCurrentIndex(shown)
            self._show_sheet()
        else:
            widths = [0 if listed else len(table.columns) for table, listed in zip(opened.tables, lists, strict=True)]
            ranks = [
                (_has_unknown_class(listed), listed is not None, width)
                for listed, width in zip(lists, widths, strict=True)
            ]
            self.select_sheet(ranks.index(max(ranks)))

    def select_sheet(self, index: int) -> None:
        """Show the columns of a sheet."""
        self.sheets.setCurrentIndex(index)
        self.form.reset_mapping()
        self._show_sheet()

    def _show_sheet(self) -> None:
        if self._opened is None:
            return
        table = self._opened.tables[self.sheets.currentIndex()]
        columns = self._opened.columns_of(table)
        self.form.show_table(table, columns)
        for widget in (self.form, self.button):
            widget.setVisible(bool(table.columns))
        self.class_question.setText(
            tr("Which column shows whether a requirement is an exclusion criterion? Select “Class” above it.")
            if table.columns
            else tr("What marks the exclusion criteria? Add a heading such as “Mandatory requirements” to the text.")
        )
        self.no_class_prompt.setVisible(self._opened.list_on(table) is not None and "class" not in columns)


def _has_unknown_class(listed: RequirementList | None) -> bool:
    """Whether a class column may be missing. An unknown mark has a question of its own."""
    return listed is not None and any(row.klass == "unknown" and not row.unknown_mark for row in listed.requirements)
