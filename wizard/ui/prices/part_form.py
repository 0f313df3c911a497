"""A form for any kind of part, generated from the part's model."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from types import UnionType
from typing import Annotated, Any, Final, Literal, Union, get_args, get_origin

from pydantic import BaseModel
from PySide6.QtCore import Signal
from PySide6.QtWidgets import QCheckBox, QGridLayout, QHBoxLayout, QVBoxLayout, QWidget

from wizard.model.parts.catalogue import OPTION_LISTS, Catalogue, Part
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.prices.parts.field_labels import FIELD_LABELS, field_label, value_label
from wizard.prices.parts.part_sketches import PartSketch, known_values
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.parsers import FieldCodec, NumberCodec, SizeCodec, TextCodec, describe_input_error
from wizard.ui.text.screen_reader import set_accessible_description
from wizard.ui.widgets.base import ComboBox, create_button, create_label, set_style_property
from wizard.ui.widgets.fields.labelled import LabelledControl
from wizard.ui.widgets.tab_order import set_visual_tab_order
from wizard.ui.widgets.text_edits import LineEdit

_SIZE_CODECS: Final = {
    **dict.fromkeys(
        ("maximum_memory", "largest_module", "module_sizes", "size"), SizeCodec(binary=True, default_unit="GiB")
    ),
    **dict.fromkeys(("bytes", "native_bytes"), SizeCodec()),
}
_TAPE_ACCESSORY: Final = "sas-cable"
"""Not offered, because the form shows accessories only for servers."""
_CHECKBOX_COLUMNS: Final = 4
_MAX_NARROW_OPTIONS: Final = 2
_WITHOUT_POWER_FIELDS: Final = (
    "platforms",
    "cpus",
    "cables",
    "subscriptions",
    "tape_media",
    "hosted_backups",
    "battery_packs",
    "licences",
    "accessories",
)
_ACCESSORY_FIELDS: Final = {
    "supplies": ("pieces", "watts"),
    "cords": ("pieces",),
    "heat-sinks": ("pieces", "watts"),
    "drive-cage": ("bays", "form", "interfaces"),
    "warranty": ("warranty",),
}
_WITH_HEIGHT: Final = (
    "platforms",
    "switches",
    "arrays",
    "tape_drives",
    "quorum_hosts",
    "mirror_hosts",
    "ups",
    "battery_packs",
)


def form_fields(sketch: PartSketch) -> list[str]:
    """Return the fields that describe a kind of part, without those that do not apply to it."""
    own = [name for name in sketch.model.model_fields if name not in Part.model_fields and name != "label"]
    height = ["rack_units"] if sketch.group in _WITH_HEIGHT else []
    power = [] if sketch.group in _WITHOUT_POWER_FIELDS else ["typical_watts", "maximum_watts"]
    servers = []
    if sketch.group in OPTION_LISTS:
        servers = ["server_maker", "server_models"] if sketch.values.get("server_models") else ["server_maker"]
    if sketch.group == "accessories" and (kind := sketch.values.get("kind")):
        own = ["kind", *_ACCESSORY_FIELDS.get(kind, ())]
    return ["name", "vendor", "number", *servers, *height, *own, *power]


def _option_text(value: Any) -> str:
    if isinstance(value, bool):
        return tr("yes") if value else tr("no")
    label = value_label(value)
    return localise(label) if isinstance(label, Text) else label


class ValueControl(QWidget):
    """Edits the value of one field. ``value`` raises ``InputFault`` if the input cannot be read."""

    edited = Signal()
    is_wide = False

    def __init__(self) -> None:
        super().__init__()
        self.grid = QGridLayout(self)
        self.grid.setContentsMargins(0, 0, 0, 0)

    def value(self) -> Any:
        raise NotImplementedError

    def add_only(self, widget: QWidget, label: str) -> None:
        """Fill the control with one widget."""
        widget.setAccessibleName(label)
        self.grid.addWidget(widget)
        self.setFocusProxy(widget)


class _TextControl(ValueControl):
    """A text, a number, or with ``is_list`` several numbers."""

    def __init__(self, label: str, codec: FieldCodec, value: Any, *, is_list: bool = False) -> None:
        super().__init__()
        self._codec = codec
        self._is_list = is_list
        self._initial = value
        items: Iterable[Any] = ()
        if value is not None:
            items = value if is_list else (value,)
        self._initial_text = "; ".join(codec.to_text(item, i18n.current_language()) for item in items)
        self.edit = LineEdit()
        self.edit.setText(self._initial_text)
        self.edit.setCursorPosition(0)
        self.edit.textEdited.connect(self.edited)
        self.add_only(self.edit, label)

    def value(self) -> Any:
        text = self.edit.text().strip()
        language = i18n.current_language()
        if text == self._initial_text:
            return self._initial
        if not self._is_list:
            return self._codec.parse(text, language) if text else None
        return tuple(self._codec.parse(item, language) for item in re.split(r"[;,/\s]+", text) if item)


class _ChoiceControl(ValueControl):
    def __init__(self, label: str, options: Sequence[Any], value: Any) -> None:
        super().__init__()
        self._options = list(options)
        self.combo = ComboBox()
        self.combo.addItems([tr("unknown") if option is None else _option_text(option) for option in options])
        self.combo.setCurrentIndex(self._options.index(value) if value in options else -1)
        self.combo.currentIndexChanged.connect(self.edited)
        self.add_only(self.combo, label)

    def value(self) -> Any:
        return self._options[self.combo.currentIndex()] if self.combo.currentIndex() >= 0 else None


class _SuggestionControl(ValueControl):
    """Free text that must match other parts, with the values in use."""

    def __init__(self, label: str, options: Sequence[str], value: str | None) -> None:
        super().__init__()
        self.combo = ComboBox()
        self.combo.setEditable(True)
        self.combo.addItems(options)
        self.combo.setCurrentText(value or "")
        self.combo.currentTextChanged.connect(self.edited)
        self.add_only(self.combo, label)

    def value(self) -> str | None:
        return self.combo.currentText().strip() or None


class _SetControl(ValueControl):
    def __init__(self, label: str, options: dict[str, str], value: Sequence[str] | None) -> None:
        super().__init__()
        self._order = tuple(value or ())
        self.is_wide = len(options) > _MAX_NARROW_OPTIONS
        self.boxes = {option: QCheckBox(text.replace("&", "&&")) for option, text in options.items()}
        for index, (option, box) in enumerate(self.boxes.items()):
            box.setAccessibleName(f"{label}: {options[option]}")
            box.setChecked(option in self._order)
            box.toggled.connect(self.edited)
            self.grid.addWidget(box, *divmod(index, _CHECKBOX_COLUMNS))
        self.grid.setColumnStretch(_CHECKBOX_COLUMNS, 1)
        self.setFocusProxy(next(iter(self.boxes.values()), self))

    def value(self) -> tuple[str, ...]:
        return tuple(option for option in dict.fromkeys((*self._order, *self.boxes)) if self.boxes[option].isChecked())


class _RecordsControl(ValueControl):
    """One row of controls for a nested model, or with ``is_list`` any number of rows."""

    is_wide = True

    def __init__(self, label: str, model: type[BaseModel], value: Any, catalogue: Catalogue, *, is_list: bool) -> None:
        super().__init__()
        self._label = label
        self._model = model
        self._catalogue = catalogue
        self._is_list = is_list
        self.rows: list[dict[str, ValueControl]] = []
        self._column = QVBoxLayout()
        self.grid.addLayout(self._column, 0, 0, 1, 2)
        for record in (value if is_list else [value]) or [None]:
            self._add_row(record or {})
        self.setFocusProxy(next(iter(self.rows[0].values())))
        if is_list:
            self._add_button = create_button(tr("Add row"), name="add-record")
            self._add_button.setAccessibleName(f"{label}: {self._add_button.text()}")
            self._add_button.clicked.connect(self._on_add)
            self.grid.addWidget(self._add_button, 1, 0)
            self.grid.addWidget(create_label(tr("A row without a quantity is left out."), "caption"), 1, 1)
            self.grid.setColumnStretch(1, 1)

    def _add_row(self, record: dict[str, Any]) -> None:
        row = QHBoxLayout()
        controls = {}
        for name in sorted(self._model.model_fields, key=lambda name: name != "count"):
            title = localise(FIELD_LABELS[name])
            label = f"{self._label} {len(self.rows) + 1}: {title}"
            controls[name] = control = create_control(self._model, name, record.get(name), self._catalogue, label)
            control.edited.connect(self.edited)
            row.addWidget(create_label(title, "quiet"))
            row.addWidget(control, 1)
        self.rows.append(controls)
        self._column.addLayout(row)

    def _on_add(self) -> None:
        self._add_row({})
        set_visual_tab_order(self.window())
        self.rows[-1]["count"].setFocus()

    def value(self) -> Any:
        records = [{name: control.value() for name, control in row.items()} for row in self.rows]
        return tuple(record for record in records if record["count"] is not None) if self._is_list else records[0]


def _plain_type(annotation: Any) -> Any:
    """Return a type without its constraints and without None."""
    if get_origin(annotation) in (Annotated, Union, UnionType):
        return _plain_type(get_args(annotation)[0])
    return annotation


def create_control(model: type[BaseModel], name: str, value: Any, catalogue: Catalogue, label: str) -> ValueControl:
    """Return the control for a field's type."""
    info = model.model_fields[name]
    kind = _plain_type(info.annotation)
    if is_list := get_origin(kind) is tuple:
        kind = _plain_type(get_args(kind)[0])
    if get_origin(kind) is Literal or kind is bool:
        options = tuple(option for option in get_args(kind) if option != _TAPE_ACCESSORY) or (True, False)
        if is_list:
            return _SetControl(label, {option: _option_text(option) for option in options}, value)
        if info.default is None:
            options = (None, *options)
        return _ChoiceControl(label, options, value)
    if issubclass(kind, BaseModel):
        return _RecordsControl(label, kind, value, catalogue, is_list=is_list)
    if kind is not str:
        return _TextControl(label, _SIZE_CODECS.get(name) or NumberCodec(whole=kind is int), value, is_list=is_list)
    known = known_values(model, name, catalogue)
    if is_list:
        return _SetControl(label, {option: option for option in (*known, *(value or ()))}, value)
    return _SuggestionControl(label, known, value) if known else _TextControl(label, TextCodec(), value)


class PartForm(QWidget):
    """Some fields of a sketch in a grid, each with its error."""

    edited = Signal()

    def __init__(
        self,
        sketch: PartSketch,
        names: Sequence[str],
        catalogue: Catalogue,
        columns: int = 3,
        *,
        is_brief: bool = False,
    ) -> None:
        """With ``is_brief``, only the suggested processor families are offered, which are those of the socket."""
        super().__init__()
        self._sketch = sketch
        self.controls: dict[str, ValueControl] = {}
        self.fields: dict[str, LabelledControl] = {}
        self._grid = QGridLayout(self)
        self._columns = columns
        self._cell = 0
        self._grid.setContentsMargins(0, 0, 0, 0)
        self._grid.setHorizontalSpacing(14)
        self._grid.setVerticalSpacing(10)
        for column in range(columns):
            self._grid.setColumnStretch(column, 1)
        for name in names:
            info = sketch.model.model_fields[name]
            label = localise(field_label(name, sketch.model))
            value = sketch.values.get(name, None if info.is_required() or name in sketch.doubtful else info.default)
            if is_brief and name == "cpu_families" and value:
                control: ValueControl = _SetControl(label, {family: family for family in value}, value)
            else:
                control = create_control(sketch.model, name, value, catalogue, label)
            self.controls[name] = control
            control.setObjectName(f"part-{name}")
            control.edited.connect(self.edited)
        for name in sorted(names, key=lambda name: self.controls[name].is_wide):
            self._place(name)

    def _place(self, name: str) -> None:
        control = self.controls[name]
        span = self._columns if control.is_wide or name == "name" else 1
        self._cell += -self._cell % span
        label = field_label(name, self._sketch.model)
        is_assumed = name in self._sketch.values.get("assumed", ())
        self.fields[name] = LabelledControl(
            tr("{field} (assumed)", field=label) if is_assumed else localise(label), control
        )
        self._grid.addWidget(self.fields[name], *divmod(self._cell, self._columns), 1, span)
        self._cell += span

    def read(self) -> tuple[PartSketch, dict[str, str]]:
        """Return the sketch with the entered values, and the message for each field that is wrong."""
        values = {}
        unreadable = {}
        for name, control in self.controls.items():
            try:
                values[name] = control.value()
            except InputFault as error:
                values[name], unreadable[name] = None, describe_input_error(error)
        sketch = self._sketch.with_values(values)
        return sketch, {name: localise(error) for name, error in sketch.errors().items()} | unreadable

    def show_errors(self, errors: dict[str, str]) -> None:
        """Show each message at its field, and clear the others."""
        for name, field in self.fields.items():
            field.show_error(errors.get(name, ""))
            if (widget := field.control.focusProxy()) is not None:
                set_style_property(widget, "invalid", name in errors)
                set_accessible_description(widget, errors.get(name, ""))
