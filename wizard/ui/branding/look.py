"""Branding fields for appearance: company, address, footer, colours with contrast check, logo and fonts."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from decimal import Decimal
from functools import partial
from pathlib import Path
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QColor, QPixmap
from PySide6.QtWidgets import QHBoxLayout, QLabel, QVBoxLayout, QWidget

from wizard.documents.drawings.scene import PALETTE
from wizard.documents.offer.branding import BRAND_COLOURS, MIN_CONTRAST, BrandColour, contrast_on_white
from wizard.model.inputs.brand import BrandFile
from wizard.model.values.text import Text
from wizard.ui.branding.editor import BrandEditor
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.state.undo import RejectedInput
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.vendor_labels import ADDRESS_LABEL
from wizard.ui.widgets.base import Card, create_button, create_label
from wizard.ui.widgets.fields.address import create_address_editor
from wizard.ui.widgets.fields.labelled import LabelledControl
from wizard.ui.widgets.text_edits import LineEdit, MultilineEdit

_HEX_COLOUR: Final = re.compile(r"#[0-9A-Fa-f]{6}", re.ASCII)
_COLOUR_NAMES: Final[Mapping[BrandColour, Text]] = {
    "accent": Text("Heading, line and chart colour"),
    "ink": Text("Text colour"),
    "quiet": Text("Caption and label colour"),
}
_MAX_LINES = 6
_MAX_LINE_LENGTH = 200
_THUMBNAIL_SIZE: Final = (150, 44)


class ColourField(QWidget):
    """A hex colour input with a swatch and its contrast rating."""

    pick_requested = Signal(str)

    def __init__(self, editor: BrandEditor, role: BrandColour) -> None:
        super().__init__()
        self._editor = editor
        self.role = role
        self._name = _COLOUR_NAMES[role]
        self.line = LineEdit()
        self.line.setObjectName(f"colour-{role}")
        self.line.setPlaceholderText(PALETTE[role])
        self.line.textEdited.connect(self.apply_text)
        self.line.editingFinished.connect(editor.end_edit)
        self.swatch = QLabel()
        self.swatch.setFixedSize(30, 30)
        self.swatch.setProperty("role", "patch")
        self.pick_button = create_button(tr("Pick …"), name=f"pick-{role}")
        self.pick_button.setAccessibleName(tr("Pick: {name}", name=localise(self._name)))
        self.pick_button.clicked.connect(self._on_pick)
        self.field = LabelledControl(localise(self._name), self.line, trailing=(self.swatch, self.pick_button))
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(self.field)

    def _on_pick(self) -> None:
        self.pick_requested.emit(self._current_colour())

    def _current_colour(self) -> str:
        return str(getattr(self._editor.brand, self.role) or PALETTE[self.role])

    def apply_text(self, text: str) -> None:
        """Apply the entered colour; invalid text stays in the field."""
        stripped = text.strip()
        if stripped and not _HEX_COLOUR.fullmatch(stripped):
            message = tr("enter a colour such as {example}", example="#0B6B63")
            self._editor.store_rejected(self.role, RejectedInput(text, message, self._name))
        else:
            self._editor.set_field(self.role, stripped.upper() or None, self._name)

    def refresh(self) -> None:
        """Show the colour and its contrast rating."""
        invalid = self._editor.rejected_inputs.get(self.role)
        if invalid is not None:
            self.field.show_error(invalid.message)
            return
        value = getattr(self._editor.brand, self.role) or ""
        if self.line.text().strip().upper() != value:
            self.line.setText(value)
        colour = self._current_colour()
        pixmap = QPixmap(28, 28)
        pixmap.fill(QColor(colour))
        self.swatch.setPixmap(pixmap)
        ratio = contrast_on_white(colour)
        figures = {"found": _format_contrast(ratio), "least": _format_contrast(MIN_CONTRAST)}
        if ratio < MIN_CONTRAST:
            self.field.show_error(
                tr("Too light: the contrast on white is {found}, and readable text needs {least}.", **figures)
            )
        else:
            self.field.set_hint(tr("The contrast on white is {found}, which is easy to read.", **figures))


class FileField(QWidget):
    """A logo or font file: its name, and buttons to choose or remove it."""

    choose_requested = Signal()

    def __init__(self, name: str, key: str, on_remove: Callable[[], None]) -> None:
        super().__init__()
        self.file_label = create_label("", "quiet")
        self.choose_button = create_button(tr("Choose …"), name=f"choose-{key}")
        self.choose_button.setAccessibleName(tr("Choose: {name}", name=name))
        self.choose_button.clicked.connect(self.choose_requested)
        self.remove_button = create_button(tr("Remove"), "link", name=f"remove-{key}")
        self.remove_button.setAccessibleName(tr("Remove: {name}", name=name))
        self.remove_button.clicked.connect(on_remove)
        self.picture = QLabel()
        self.picture.setAccessibleName(name)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(2)
        column.addWidget(create_label(name, "label"))
        row = QHBoxLayout()
        row.setSpacing(8)
        row.addWidget(self.picture)
        row.addWidget(self.file_label, 1)
        row.addWidget(self.remove_button)
        row.addWidget(self.choose_button)
        column.addLayout(row)

    def show_file(self, file: BrandFile | None, *, thumbnail: bool = False) -> None:
        """Show the file name and, optionally, a thumbnail."""
        self.file_label.setText(tr("not selected") if file is None else Path(file.name).name[:30])
        self.remove_button.setVisible(file is not None)
        picture = QPixmap()
        if file is not None and thumbnail and len(file.content) < _MAX_THUMBNAIL_BYTES:
            picture.loadFromData(file.content)
        if picture.isNull():
            self.picture.hide()
            return
        smooth = Qt.TransformationMode.SmoothTransformation
        self.picture.setPixmap(picture.scaled(*_THUMBNAIL_SIZE, Qt.AspectRatioMode.KeepAspectRatio, smooth))
        self.picture.show()


_MAX_THUMBNAIL_BYTES: Final = 2_000_000
"""Larger images get no thumbnail, because decoding would block the GUI."""


class AppearanceCard(Card):
    """The branding's company details, colours, logo and fonts."""

    def __init__(self, editor: BrandEditor) -> None:
        super().__init__(tr("Company and design"))
        self._editor = editor

    def build(self) -> WorkSteps:
        """Build the fields, a few per step."""
        self._build_logo_field()
        self._build_company_fields()
        yield
        self.colours = [ColourField(self._editor, role) for role in BRAND_COLOURS]
        for field in self.colours:
            self.add(field)
        yield
        self.add(self._build_font_fields())
        self.show_problems({})
        yield

    def _build_logo_field(self) -> None:
        set_field = partial(self._editor.set_field, merge_undo=False)
        self.logo = FileField(tr("Logo"), "logo", lambda: set_field("logo", None, Text("Logo")))
        self.logo_error = create_label("", "error", wrap=True)
        self.add(self.logo)
        self.add(self.logo_error)

    def _build_company_fields(self) -> None:
        self.company = LineEdit()
        self.company.setObjectName("brand-name")
        self.company.textEdited.connect(self._on_company)
        self.company.editingFinished.connect(self._editor.end_edit)
        self.company_field = LabelledControl(
            tr("Company"), self.company, tr("The name that your documents print as the vendor.")
        )
        self.address = create_address_editor()
        self.address.textChanged.connect(self._on_address)
        self.letterhead = MultilineEdit()
        self.letterhead.setObjectName("letterhead")
        self.letterhead.setFixedHeight(88)
        self.letterhead.textChanged.connect(self._on_letterhead)
        self.letterhead.editing_finished.connect(self._editor.end_edit)
        self.letterhead_field = LabelledControl(
            tr("Company and bank details"), self.letterhead, tr("Up to six lines in the footer of the first page.")
        )
        for field in (
            self.company_field,
            LabelledControl(localise(ADDRESS_LABEL), self.address),
            self.letterhead_field,
        ):
            self.add(field)

    def _build_font_fields(self) -> QWidget:
        set_field = partial(self._editor.set_field, merge_undo=False)
        self.regular = FileField(tr("Font"), "regular", lambda: set_field("regular", None, Text("Font")))
        self.semibold = FileField(
            tr("Semibold font"), "semibold", lambda: set_field("semibold", None, Text("Semibold font"))
        )
        self.fonts_error = create_label("", "error", wrap=True)
        box = QWidget()
        column = QVBoxLayout(box)
        column.setContentsMargins(0, 4, 0, 0)
        for widget in (self.regular, self.semibold, self.fonts_error):
            column.addWidget(widget)
        return box

    def refresh(self) -> None:
        """Show the current branding."""
        brand = self._editor.brand
        invalid = self._editor.rejected_inputs
        if "name" not in invalid and self.company.text() != brand.name:
            self.company.setText(brand.name)
        if self.address.toPlainText() != brand.address:
            self.address.set_text_silently(brand.address)
        lines = "\n".join(brand.letterhead)
        if "letterhead" not in invalid and self.letterhead.text_lines() != brand.letterhead:
            self.letterhead.set_text_silently(lines)
        for key, field in (("name", self.company_field), ("letterhead", self.letterhead_field)):
            field.show_error(invalid[key].message if key in invalid else "")
        for colour in self.colours:
            colour.refresh()
        self.logo.show_file(brand.logo, thumbnail=True)
        self.regular.show_file(brand.regular)
        self.semibold.show_file(brand.semibold)

    def show_problems(self, messages: Mapping[str, str]) -> None:
        """Show logo and font errors; the colour fields show their own."""
        for key, error_label in (("logo", self.logo_error), ("fonts", self.fonts_error)):
            error_label.setText(messages.get(key, ""))
            error_label.setVisible(bool(error_label.text()))

    def _on_company(self, text: str) -> None:
        name = Text("Company")
        if len(text) > _MAX_LINE_LENGTH:
            message = tr("longer than {n:character|characters}", n=_MAX_LINE_LENGTH)
            self._editor.store_rejected("name", RejectedInput(text, message, name))
        else:
            self._editor.set_field("name", text, name)

    def _on_address(self) -> None:
        self._editor.set_field("address", self.address.toPlainText(), ADDRESS_LABEL)

    def _on_letterhead(self) -> None:
        name = Text("Company and bank details")
        lines = self.letterhead.text_lines()
        message = ""
        if len(lines) > _MAX_LINES:
            message = tr("more than {n:line|lines}", n=_MAX_LINES)
        elif any(len(line) > _MAX_LINE_LENGTH for line in lines):
            message = tr("longer than {n:character|characters}", n=_MAX_LINE_LENGTH)
        if message:
            self._editor.store_rejected("letterhead", RejectedInput("\n".join(lines), message, name))
        else:
            self._editor.set_field("letterhead", lines, name)


def _format_contrast(value: float) -> str:
    # Round down, so that a contrast just below the limit does not appear to meet it.
    return i18n.current_language().number(Decimal(int(value * 10)) / 10, 1, fixed=True)
