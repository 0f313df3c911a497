"""The details of one block of a supplier's quote: its price, its contents, and how they are understood."""

from __future__ import annotations

from dataclasses import replace
from typing import Any, Final, NamedTuple

from PySide6.QtCore import Qt, QTimer, Signal
from PySide6.QtWidgets import QCheckBox, QFrame, QHBoxLayout, QVBoxLayout, QWidget

from wizard.model.labels.names import PART_GROUP_LABELS
from wizard.model.parts.catalogue import Catalogue, ServerContent
from wizard.model.parts.server_quote import ServerQuote
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.prices.parts.described_parts import sketch_as
from wizard.prices.parts.part_sketches import PartSketch
from wizard.prices.quotes.configured_server import (
    CONTENT_GROUPS,
    ConfiguredServer,
    sketch_chassis,
    sketch_content,
)
from wizard.prices.reading.quotes.contents import with_counted_ports
from wizard.prices.reading.server_quote import format_contents, parse_contents
from wizard.ui.models.records import RecordColumn
from wizard.ui.prices.part_form import PartForm, form_fields
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import FieldCodec, MoneyCodec, NumberCodec, TextCodec, describe_input_error
from wizard.ui.widgets.base import ComboBox, clear_layout, create_label
from wizard.ui.widgets.fields.labelled import LabelledControl
from wizard.ui.widgets.scroll import ScrollArea
from wizard.ui.widgets.tab_order import set_visual_tab_order
from wizard.ui.widgets.tables.records import RecordsTable
from wizard.ui.widgets.text_edits import LineEdit, MultilineEdit

_DEBOUNCE_MS: Final = 300
_ROW_HEIGHT: Final = 26
_CHASSIS: Final = ""
"""The key of the server itself among the texts of its contents."""
_QUOTE_FIELDS: Final[dict[str, tuple[Text, FieldCodec, int]]] = {
    "name": (Text("Name"), TextCodec(), 3),
    "number": (Text("Manufacturer’s number"), TextCodec(), 2),
    "warranty": (Text("Warranty, response time"), TextCodec(), 3),
    "count": (Text("Quantity"), NumberCodec(whole=True), 1),
    "unit_net": (Text("Unit price as quoted"), MoneyCodec(), 2),
}
"""The label, codec and share of the width of each typed field of a block."""


class _Row(NamedTuple):
    key: str
    text: str
    sketch: PartSketch | None


def _describe_role(row: _Row) -> str:
    if row.sketch is None:
        return tr("listed only")
    label = localise(PART_GROUP_LABELS[row.sketch.group])
    return tr("{kind}: data missing", kind=label) if row.sketch.errors() else f"✓ {label}"


_COLUMNS: Final[tuple[RecordColumn[_Row], ...]] = (
    RecordColumn(Text("Contents"), lambda row: row.text),
    RecordColumn(Text("Evaluated as"), _describe_role, 230),
)


class QuoteBlockEditor(QWidget):
    """The block's fields at the top, its contents on the left, and how they are understood on the right."""

    changed = Signal()

    def __init__(self, catalogue: Catalogue) -> None:
        super().__init__()
        self._catalogue = catalogue
        self._quote = ServerQuote()
        self._device: PartSketch | None = None
        """The part of a block that is no server."""
        self._rows = list[_Row]()
        self._entered: dict[str, PartSketch | None] = {}
        """The part of each content that is already known, by its text."""
        self._chassis_values: dict[str, Any] = {}
        self._selected: str | None = None
        self.form: PartForm | None = None
        self._timer = QTimer(self, singleShot=True, interval=_DEBOUNCE_MS)
        self._timer.timeout.connect(self._recognise)
        self.message = create_label("", "error", wrap=True)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addLayout(self._build_quote_fields())
        column.addLayout(self._build_contents(), 1)

    def _build_quote_fields(self) -> QHBoxLayout:
        row = QHBoxLayout()
        row.setSpacing(14)
        self.edits = {name: LineEdit() for name in _QUOTE_FIELDS}
        self.fields: dict[str, LabelledControl] = {}
        for name, (label, _, stretch) in _QUOTE_FIELDS.items():
            self.fields[name] = LabelledControl(localise(label), self.edits[name])
            self.edits[name].setObjectName(f"quote-{name}")
            self.edits[name].setMaxLength(100 if name == "number" else 300)
            self.edits[name].textEdited.connect(self._on_text_edited)
            row.addWidget(self.fields[name], stretch)
        return row

    def _build_contents(self) -> QHBoxLayout:
        self.contents = MultilineEdit()
        self.contents.setAccessibleName(tr("Contents of one server"))
        self.contents.setPlaceholderText(tr("One part per line, such as: 6 x 32 GB DDR5 RDIMM"))
        self.contents.textChanged.connect(self._on_text_edited)
        self._contents_box = QWidget()
        left = QVBoxLayout(self._contents_box)
        left.setContentsMargins(0, 0, 0, 0)
        left.addWidget(create_label(tr("Contents of one server"), "label"))
        left.addWidget(self.contents, 1)
        left.addWidget(self.message)
        self.table = RecordsTable[_Row](tr("Evaluated as"), _COLUMNS, max_rows=5)
        self.table.verticalHeader().setDefaultSectionSize(_ROW_HEIGHT)
        self.table.selectionModel().currentRowChanged.connect(self._on_row_changed)
        self.kind = ComboBox()
        self.kind.setObjectName("content-kind")
        self.kind.setAccessibleName(tr("This row is"))
        self.kind.addItem(tr("Only list this row; do not evaluate it"), "")
        for group in CONTENT_GROUPS:
            self.kind.addItem(localise(PART_GROUP_LABELS[group]), group)
        self.kind.activated.connect(self._on_kind_chosen)
        self.all_data = QCheckBox(tr("Show all data"))
        self.all_data.toggled.connect(self._show_form)
        options = QHBoxLayout()
        inner = QWidget()
        scroll = ScrollArea()
        options.addWidget(self.all_data)
        options.addWidget(self.kind, 1)
        inner.setObjectName("page")
        self._form_column = QVBoxLayout(inner)
        self._form_column.setContentsMargins(0, 0, 8, 0)
        scroll.setWidgetResizable(True)
        scroll.setFrameShape(QFrame.Shape.NoFrame)
        scroll.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        scroll.setWidget(inner)
        right = QVBoxLayout()
        right.addWidget(self.table)
        right.addLayout(options)
        right.addWidget(scroll, 1)
        row = QHBoxLayout()
        row.setSpacing(14)
        row.addWidget(self._contents_box, 2)
        row.addLayout(right, 3)
        return row

    # --- the quote ---------------------------------------------------------------------------------------------------

    def show_server(self, server: ConfiguredServer) -> None:
        """Show a block, starting at a row that lacks data."""
        self._quote = quote = server.quote
        self._device = None if server.chassis.group == "platforms" else server.chassis
        self._entered = dict(server.parts)
        # What the contents imply must follow them when they are edited.
        implied = {} if self._device else sketch_chassis(quote, server.parts, self._catalogue).values
        self._chassis_values = {key: value for key, value in server.chassis.values.items() if implied.get(key) != value}
        for name, (_, codec, _) in _QUOTE_FIELDS.items():
            value = getattr(quote, name)
            self.edits[name].setText("" if value is None else codec.to_text(value, i18n.current_language()))
            self.edits[name].setCursorPosition(0)
        self.contents.set_text_silently(format_contents(quote.contents))
        self._contents_box.setVisible(self._device is None)
        self._recognise()
        likely = next(filter(None, map(server.likely_content, server.missing_groups)), None)
        if not self._select_incomplete_row() and likely is not None:
            self.table.selectRow([row.key for row in self._rows].index(likely))

    @property
    def server(self) -> ConfiguredServer:
        """The block as it is entered so far."""
        chassis, *contents = self._rows or [_Row(_CHASSIS, "", self._device)]
        parts = {row.key: row.sketch for row in contents}
        return ConfiguredServer(self._quote, chassis.sketch or PartSketch("platforms"), parts)

    def _read_fields(self) -> bool:
        """Take over the fields that can be read; return whether all can."""
        values: dict[str, Any] = {}
        for name, (_, codec, _) in _QUOTE_FIELDS.items():
            try:
                values[name] = codec.parse(self.edits[name].text().strip(), i18n.current_language())
                self.fields[name].show_error("")
            except InputFault as error:
                self.fields[name].show_error(describe_input_error(error))
        changes: dict[str, Any] = values | {"count": values.get("count") or 0}
        self._quote = replace(self._quote, **changes)
        return len(values) == len(_QUOTE_FIELDS)

    # --- the contents ------------------------------------------------------------------------------------------------

    def _on_text_edited(self) -> None:
        self._timer.start()

    def _recognise(self) -> bool:
        """Show how the typed contents are understood; return whether they can be read."""
        self._timer.stop()
        try:
            contents = parse_contents(self.contents.toPlainText())
        except InputFault as error:
            self.message.setText(describe_input_error(error))
            return False
        self.message.clear()
        self._read_fields()
        contents = tuple(row if row.text in self._entered else with_counted_ports(row) for row in contents)
        self._quote = replace(self._quote, contents=contents)
        self._selected = None
        self._show_rows()
        self._on_row_changed()
        return True

    def _sketch_for(self, content: ServerContent) -> PartSketch | None:
        if content.text in self._entered:
            return self._entered[content.text]
        return sketch_content(content.text, self._quote.name, self._catalogue)

    def _show_rows(self) -> None:
        quote = self._quote
        rows = [_Row(row.text, f"{row.count} × {row.text}", self._sketch_for(row)) for row in quote.contents]
        chassis = self._device or sketch_chassis(quote, {row.key: row.sketch for row in rows}, self._catalogue)
        chassis = chassis.with_values(self._chassis_values)
        if "bays" in self._chassis_values:
            assumed = tuple(name for name in chassis.values.get("assumed", ()) if name != "bays")
            chassis = chassis.with_values({"assumed": assumed})
        self._rows = (
            [_Row(_CHASSIS, quote.name, chassis), *rows] if rows or chassis.group in ("switches", "cables") else []
        )
        self.table.show_records(self._rows)
        self.changed.emit()

    def _current_row(self) -> _Row | None:
        index = self.table.currentIndex().row()
        return self._rows[index] if 0 <= index < len(self._rows) else None

    def _on_row_changed(self) -> None:
        row = self._current_row()
        if row is not None and row.key == self._selected:
            return
        if row is not None or not self._rows:
            self._show_form()

    def _show_form(self) -> None:
        row = self._current_row()
        self._selected = row and row.key
        self.form = None
        clear_layout(self._form_column)
        self.kind.setVisible(row is not None and row.key != _CHASSIS)
        self.kind.setCurrentIndex(self.kind.findData(row.sketch.group) if row and row.sketch else 0)
        self.all_data.setVisible(row is not None and row.sketch is not None)
        if row is not None and (sketch := row.sketch) is not None:
            technical = [name for name in form_fields(sketch) if name not in ("name", "number")]
            names = [name for name in technical if self.all_data.isChecked() or name in sketch.missing]
            if sketch.group in ("platforms", "switches"):
                names.append("includes")
            self.form = PartForm(sketch, names, self._catalogue)
            self.form.edited.connect(self._on_data_edited)
            self._form_column.addWidget(self.form)
        self._form_column.addStretch(1)
        set_visual_tab_order(self.window())

    def _on_data_edited(self) -> None:
        if self.form is None or self._selected is None:
            return
        sketch, errors = self.form.read()
        self.form.show_errors({name: error for name, error in errors.items() if error != tr("a value is required")})
        if self._selected == _CHASSIS:
            shown = self.server.chassis.values
            entered = {name: sketch.values[name] for name in self.form.controls if name in sketch.values}
            self._chassis_values |= {name: value for name, value in entered.items() if value != shown.get(name)}
        else:
            self._entered[self._selected] = sketch
        self._show_rows()

    def _on_kind_chosen(self) -> None:
        if (row := self._current_row()) is None:
            return
        group = self.kind.currentData()
        sketch = sketch_content(row.key, self._quote.name, self._catalogue) if group else None
        if group and (sketch is None or sketch.group != group):
            sketch = sketch_as(group, row.key, self._catalogue)
        self._entered[row.key] = sketch
        self._show_rows()
        self._show_form()

    def _select_incomplete_row(self) -> bool:
        """Select a row that lacks data, if any. The server comes last, because its contents supply some."""
        incomplete = [index for index, row in enumerate(self._rows) if row.sketch is not None and row.sketch.errors()]
        if incomplete:
            self.table.selectRow(min(incomplete, key=lambda index: not index))
        return bool(incomplete)

    # --- confirming --------------------------------------------------------------------------------------------------

    def is_readable(self) -> bool:
        """Take over what was typed; if some of it cannot be read, show why and return False."""
        if self._timer.isActive() and not self._recognise():
            return False
        return self._read_fields() and not self.message.text()

    def ask_for_missing_figure(self) -> None:
        """Go to the quantity or the price, if the block lacks one."""
        for name in ("count", "unit_net"):
            if not getattr(self._quote, name):
                self.edits[name].setFocus()
                self.edits[name].selectAll()
                return

    def ask_for_missing_data(self) -> None:
        """Go to the first field that lacks a value."""
        self._select_incomplete_row()
        if self.form is not None and self.form.read()[1].keys() - self.form.fields.keys():
            self._show_form()
        if (form := self.form) is not None:
            errors = form.read()[1]
            form.show_errors(errors)
            next((field for name, field in form.fields.items() if name in errors), form).setFocus()
