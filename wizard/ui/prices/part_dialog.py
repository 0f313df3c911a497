"""The dialog that adds a part to the catalogue, or changes a part's technical data."""

from __future__ import annotations

from collections.abc import Sequence
from decimal import Decimal

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QDialog, QFrame, QHBoxLayout, QVBoxLayout, QWidget

from wizard.model.labels.names import PART_GROUP_LABELS
from wizard.model.parts.catalogue import Catalogue, Part, Price
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.prices.catalogue.part_edits import add_part, change_part, new_price, part_group_name
from wizard.prices.parts.described_parts import sketch_part
from wizard.prices.parts.part_sketches import PartSketch, sketch_of
from wizard.ui.prices.catalogue_editor import CatalogueEditor
from wizard.ui.prices.part_form import PartForm, form_fields
from wizard.ui.state.session import Session
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import MoneyCodec, describe_input_error
from wizard.ui.theme import apply_style_sheet
from wizard.ui.widgets.base import ComboBox, clear_layout, create_button, create_label
from wizard.ui.widgets.fields.labelled import LabelledControl
from wizard.ui.widgets.scroll import ScrollArea
from wizard.ui.widgets.tab_order import set_visual_tab_order
from wizard.ui.widgets.text_edits import LineEdit


class PartDialog(QDialog):
    """Shows the form of one part. Accepting it changes the edited catalogue."""

    def __init__(self, session: Session, editor: CatalogueEditor, parent: QWidget, title: str) -> None:
        super().__init__(parent)
        apply_style_sheet(self)
        self.setWindowTitle(title)
        self.setAccessibleName(title)
        self.resize(min(900, parent.width()), min(720, parent.height()))
        self._editor = editor
        self._on = session.services.today()
        self.part_id = ""
        self._column = QVBoxLayout(self)
        self._column.setContentsMargins(20, 16, 20, 12)
        self._column.setSpacing(12)
        inner = QWidget()
        self._scroll = ScrollArea()
        inner.setObjectName("page")
        self._body = QVBoxLayout(inner)
        self._body.setContentsMargins(0, 0, 8, 0)
        self._scroll.setWidgetResizable(True)
        self._scroll.setFrameShape(QFrame.Shape.NoFrame)
        self._scroll.setWidget(inner)
        self._column.addWidget(self._scroll, 1)
        self._column.addLayout(self._build_buttons())
        self.finished.connect(self.deleteLater)

    def _build_buttons(self) -> QHBoxLayout:
        self.all_button = create_button(tr("Show all data"), name="all-part-data")
        self.all_button.clicked.connect(self._show_all)
        self.save_button = create_button(tr("Save and use"), "primary", name="save-part")
        self.save_button.setDefault(True)
        self.save_button.clicked.connect(self._on_save)
        cancel = create_button(tr("Cancel"), name="cancel-part")
        cancel.clicked.connect(self.reject)
        row = QHBoxLayout()
        row.addWidget(self.all_button)
        row.addStretch(1)
        row.addWidget(self.save_button)
        row.addWidget(cancel)
        return row

    def show_sketch(self, sketch: PartSketch, names: Sequence[str] | None = None) -> None:
        """Show some fields of a sketch, or all."""
        clear_layout(self._body)
        self._is_checked = False
        if names is not None:
            known = tr("Only what is missing is asked. Power draw and limits are taken from similar parts.")
            self._body.addWidget(create_label(known, "caption", wrap=True))
        shown = [name for name in form_fields(sketch) if names is None or name in names]
        self.form = PartForm(sketch, shown, self._editor.catalogue)
        self.form.edited.connect(self._on_edited)
        self._body.addWidget(self.form)
        self._body.addStretch(1)
        self.all_button.setVisible(names is not None)
        set_visual_tab_order(self)

    def _show_all(self) -> None:
        self.show_sketch(self.form.read()[0])
        self.form.fields["name"].setFocus()

    def _on_edited(self) -> None:
        if self._is_checked:
            self.form.show_errors(self.form.read()[1])

    def _on_save(self) -> None:
        sketch, errors = self.form.read()
        if errors.keys() - self.form.fields.keys():
            self.show_sketch(sketch)
        self._is_checked = True
        self.form.show_errors(errors)
        if (first := next((field for name, field in self.form.fields.items() if name in errors), None)) is not None:
            first.setFocus()
            self._scroll.ensureWidgetVisible(first)
        elif not errors and (catalogue := self.changed_catalogue(sketch)) is not None:
            self._editor.apply_change(catalogue, Text("{name:part}", name=sketch.values["name"][:60]))
            self.accept()

    def changed_catalogue(self, sketch: PartSketch) -> Catalogue | None:
        """Return the catalogue with a valid sketch; None if other input is wrong."""
        raise NotImplementedError


class TechnicalDataDialog(PartDialog):
    """Changes a part of the catalogue."""

    def __init__(self, session: Session, editor: CatalogueEditor, parent: QWidget, part: Part) -> None:
        super().__init__(session, editor, parent, tr("Technical data"))
        self.part_id = part.id
        self.show_sketch(sketch_of(part, part_group_name(editor.catalogue, part.id)))
        self.form.fields["name"].setFocus()

    def changed_catalogue(self, sketch: PartSketch) -> Catalogue:
        return change_part(self._editor.catalogue, self.part_id, sketch, self._on, i18n.current_language())


class NewPartDialog(PartDialog):
    """Adds a part from a description or from an empty form."""

    def __init__(self, session: Session, editor: CatalogueEditor, parent: QWidget, group: str = "") -> None:
        super().__init__(session, editor, parent, tr("New part"))
        self.description = LineEdit()
        self.kind = ComboBox()
        self.description.setPlaceholderText(tr("Optional: paste the supplier’s description"))
        self.description.textEdited.connect(self._on_described)
        for name, label in PART_GROUP_LABELS.items():
            self.kind.addItem(localise(label), name)
        self.kind.setCurrentIndex(max(0, self.kind.findData(group)))
        self.kind.activated.connect(self._on_kind_chosen)
        source = LabelledControl(tr("Description"), self.description)
        self.cost = LabelledControl(tr("Cost, net"), LineEdit())
        self.net = LabelledControl(tr("Net selling price"), LineEdit())
        details = QHBoxLayout()
        details.setSpacing(14)
        for field in (LabelledControl(tr("Part type"), self.kind), self.cost, self.net):
            details.addWidget(field, 1)
        details.addWidget(create_label(editor.catalogue.currency), 0, Qt.AlignmentFlag.AlignBottom)
        self._column.insertLayout(0, details)
        self._column.insertWidget(0, source)
        self.show_sketch(PartSketch(self.kind.currentData()))
        source.setFocus()

    def _on_described(self, text: str) -> None:
        if (sketch := sketch_part(text, self._editor.catalogue)) is None:
            self.show_sketch(PartSketch(self.kind.currentData(), {"name": text.strip()}))
            return
        if sketch.values["vendor"] == "generic":
            sketch = sketch.with_values({"vendor": None})
        self.kind.setCurrentIndex(self.kind.findData(sketch.group))
        self.show_sketch(sketch, ("name", "vendor", "number", *sketch.missing))

    def _on_kind_chosen(self) -> None:
        sketch = self.form.read()[0]
        if sketch.group != self.kind.currentData():
            kept = {name: sketch.values.get(name) for name in ("name", "vendor", "number", "ean")}
            self.show_sketch(PartSketch(self.kind.currentData()).with_values(kept))

    def _read_price(self) -> Price | None:
        language = i18n.current_language()
        amounts = list[Decimal | None]()
        self.net.show_error("")
        try:
            for field in (self.net, self.cost):
                field.show_error("")
                amounts.append(MoneyCodec().parse(_line_edit(field).text(), language))
            return new_price(amounts[1], amounts[0], self._on, language)
        except InputFault as error:
            field.show_error(describe_input_error(error))
            field.setFocus()
            return None

    def changed_catalogue(self, sketch: PartSketch) -> Catalogue | None:
        if (price := self._read_price()) is None:
            return None
        catalogue, self.part_id = add_part(self._editor.catalogue, sketch, price, self._on, i18n.current_language())
        return catalogue


def _line_edit(field: LabelledControl) -> LineEdit:
    assert isinstance(field.control, LineEdit)
    return field.control
