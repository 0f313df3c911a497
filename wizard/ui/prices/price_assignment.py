"""Assign a price list row to a catalogue part by hand."""

from __future__ import annotations

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QGridLayout, QWidget

from wizard.model.labels.names import PART_GROUP_LABELS, join_texts
from wizard.model.parts.catalogue import Catalogue, Part
from wizard.model.values.text import Text
from wizard.prices.parts.new_parts import NEW_PART
from wizard.prices.parts.products import class_contradictions, product_classes
from wizard.prices.price_lists.review import ReviewedRow, group_for_row
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.widgets.base import ComboBox, create_button, create_label


class AssignmentRow(QWidget):
    """A kind and a part for the current row. What the row seems to contradict is named, and the user decides."""

    assigned = Signal(object, object)
    """Carries the row and the part."""
    new_part_requested = Signal(object, str)
    """Carries the row and the name of a catalogue list."""

    def __init__(self) -> None:
        super().__init__()
        self._catalogue: Catalogue | None = None
        self._row: ReviewedRow | None = None
        self.group_combo = ComboBox()
        self.part_combo = ComboBox()
        self.group_combo.setObjectName("our-part-kind")
        self.group_combo.setAccessibleName(tr("Part types"))
        self.group_combo.setMinimumWidth(210)
        for name, title in PART_GROUP_LABELS.items():
            self.group_combo.addItem(localise(title), name)
        self.part_combo.setObjectName("our-part")
        self.part_combo.setAccessibleName(tr("Our part"))
        self.button = create_button(tr("Assign"), name="assign", hint=tr("Assign this number to our part from now on"))
        self.message = create_label("", "error", wrap=True)
        self.message.setObjectName("assignment-differences")
        grid = QGridLayout(self)
        grid.setContentsMargins(0, 0, 0, 0)
        for number, widget in enumerate(
            (create_label(tr("This row is")), self.group_combo, self.part_combo, self.button)
        ):
            grid.addWidget(widget, 0, number)
        self.data_button = create_button("", name="row-data")
        grid.addWidget(self.data_button, 0, 4)
        grid.setColumnStretch(2, 1)
        grid.addWidget(self.message, 1, 0, 1, 5)
        self.group_combo.currentIndexChanged.connect(self._fill_parts)
        self.part_combo.currentIndexChanged.connect(self._show_differences)
        self.button.clicked.connect(self._on_assign)

    def show_catalogue(self, catalogue: Catalogue) -> None:
        """Set the catalogue to choose from."""
        self._catalogue = product_classes(catalogue)

    def show_row(self, row: ReviewedRow | None) -> None:
        """Offer the parts of the row's kind, if the row can be assigned."""
        self._row = (
            row if row is not None and row.kind in ("unknown-part", "incomplete", "proposed", "refused") else None
        )
        for widget in (self.group_combo, self.part_combo, self.button):
            widget.setEnabled(self._row is not None)
        if row is not None and self._catalogue is not None and (group := group_for_row(row, self._catalogue)):
            self.group_combo.setCurrentIndex(self.group_combo.findData(group))
        self._fill_parts()

    def _differences(self, part: Part) -> tuple[Text, ...]:
        return () if self._row is None else class_contradictions(part, self._row.row)

    def _fill_parts(self) -> None:
        """List the row's own part first, then those from which it differs least."""
        self.part_combo.clear()
        if (row := self._row) is not None and self._catalogue is not None:
            parts = self._catalogue.groups[self.group_combo.currentData()]
            for part in sorted(parts, key=lambda part: (part.id != row.part_id, len(self._differences(part)))):
                self.part_combo.addItem(i18n.current_language().translate(part.full_name)[:120], part.id)
            self.part_combo.addItem(tr("A new part, with data that I enter"), NEW_PART)
            if row.part_id == NEW_PART or row.kind == "incomplete":
                self.part_combo.setCurrentIndex(self.part_combo.count() - 1)
        self._show_differences()

    def _show_differences(self) -> None:
        part = None if self._catalogue is None else self._catalogue.parts.get(self.part_combo.currentData())
        differences = () if part is None else self._differences(part)
        self.button.setText(tr("Assign anyway") if differences else tr("Assign"))
        self.button.setAccessibleName(self.button.text())
        self.message.setText(
            tr("The description seems to differ: {differences}", differences=join_texts(differences, "; "))
        )
        self.message.setVisible(bool(differences))

    def _on_assign(self) -> None:
        if self._row is None or self._catalogue is None:
            return
        if (part_id := self.part_combo.currentData()) == NEW_PART:
            self.new_part_requested.emit(self._row.row, self.group_combo.currentData())
        else:
            self.assigned.emit(self._row.row, self._catalogue.parts[part_id])
