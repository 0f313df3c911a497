"""Branding fields for appearance: company, letterhead, colours with contrast check, logo and fonts."""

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
from wizard.documents.offer.branding import COLOURS, LEAST_CONTRAST, BrandColour, contrast
from wizard.model.brand import BrandFile
from wizard.model.text import Text
from wizard.ui.runtime.scheduler import Steps
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tr
from wizard.ui.tools.brand_editor import BrandEditor
from wizard.ui.widgets.base import Card, button, label
from wizard.ui.widgets.fields.form import Editor, Line
from wizard.ui.widgets.fields.labelled import Labelled

_COLOUR: Final = re.compile(r"#[0-9A-Fa-f]{6}", re.ASCII)
_COLOUR_NAMES: Final[Mapping[BrandColour, Text]] = {
    "accent": Text("Heading, line and chart colour"),
    "ink": Text("Text colour"),
    "quiet": Text("Caption and label colour"),
}
_LINES, _LONGEST = 6, 200
_THUMB: Final = (150, 44)


class ColourField(QWidget):
    """A hex colour input with a swatch and its contrast rating."""

    pick_requested = Signal(str)

    def __init__(self, editor: BrandEditor, role: BrandColour) -> None:
        super().__init__()
        self._editor, self.role, self._name = editor, role, _COLOUR_NAMES[role]
        self.line = Line()
        self.line.setObjectName(f"colour-{role}")
        self.line.setPlaceholderText(PALETTE[role])
        self.line.textEdited.connect(self.type)
        self.patch = QLabel()
        self.patch.setFixedSize(30, 30)
        self.patch.setProperty("role", "patch")
        self.pick = button(tr("Pick …"), name=f"pick-{role}")
        self.pick.setAccessibleName(tr("Pick: {name}", name=shown(self._name)))
        self.pick.clicked.connect(self._on_pick)
        self.field = Labelled(shown(self._name), self.line, beside=(self.patch, self.pick))
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.addWidget(self.field)

    def _on_pick(self) -> None:
        self.pick_requested.emit(self._colour())

    def _colour(self) -> str:
        return str(getattr(self._editor.brand, self.role) or PALETTE[self.role])

    def type(self, text: str) -> None:
        """Apply the entered colour; invalid text stays in the field."""
        plain = text.strip()
        if plain and not _COLOUR.fullmatch(plain):
            self._editor.refuse(self.role, text, tr("enter a colour such as {example}", example="#0B6B63"))
        else:
            self._editor.put(self.role, plain.upper() or None, self._name)

    def refresh(self) -> None:
        """Show the colour and its contrast rating."""
        refused = self._editor.refused.get(self.role)
        if refused is not None:
            self.field.say(refused[1])
            return
        value = getattr(self._editor.brand, self.role) or ""
        if self.line.text().strip().upper() != value:
            self.line.setText(value)
        colour = self._colour()
        patch = QPixmap(28, 28)
        patch.fill(QColor(colour))
        self.patch.setPixmap(patch)
        found = contrast(colour)
        figures = {"found": _figure(found), "least": _figure(LEAST_CONTRAST)}
        if found < LEAST_CONTRAST:
            self.field.say(tr("Too light: the contrast on white is {found}; WCAG AA requires {least}.", **figures))
        else:
            self.field.hint(tr("Contrast on white {found}: meets WCAG AA.", **figures))


class FileField(QWidget):
    """A logo or font file: its name, and buttons to choose or remove it."""

    choose_requested = Signal()

    def __init__(self, name: str, key: str, clear: Callable[[], None]) -> None:
        super().__init__()
        self.file = label("", "quiet")
        self.choose = button(tr("Choose …"), name=f"choose-{key}")
        self.choose.setAccessibleName(tr("Choose: {name}", name=name))
        self.choose.clicked.connect(self.choose_requested)
        self.remove = button(tr("Remove"), "link", name=f"remove-{key}")
        self.remove.setAccessibleName(tr("Remove: {name}", name=name))
        self.remove.clicked.connect(clear)
        self.picture = QLabel()
        self.picture.setAccessibleName(name)
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(2)
        column.addWidget(label(name, "label"))
        row = QHBoxLayout()
        row.setSpacing(8)
        row.addWidget(self.picture)
        row.addWidget(self.file, 1)
        row.addWidget(self.remove)
        row.addWidget(self.choose)
        column.addLayout(row)

    def show_file(self, file: BrandFile | None, *, drawn: bool = False) -> None:
        """Show the file name and, optionally, a thumbnail."""
        self.file.setText(tr("not selected") if file is None else Path(file.name).name[:30])
        self.remove.setVisible(file is not None)
        picture = QPixmap()
        if file is not None and drawn and len(file.content) < _DRAWN_BYTES:
            picture.loadFromData(file.content)
        if picture.isNull():
            self.picture.hide()
            return
        smooth = Qt.TransformationMode.SmoothTransformation
        self.picture.setPixmap(picture.scaled(*_THUMB, Qt.AspectRatioMode.KeepAspectRatio, smooth))
        self.picture.show()


_DRAWN_BYTES: Final = 2_000_000
"""Larger images get no thumbnail, because decoding would block the GUI."""


class LookCard(Card):
    """The branding's company details, colours, logo and fonts."""

    def __init__(self, editor: BrandEditor) -> None:
        super().__init__(tr("Company and design"))
        self._editor = editor

    def build(self) -> Steps:
        """Build the fields, a few per step."""
        self._words()
        yield
        self.colours = [ColourField(self._editor, role) for role in COLOURS]
        for field in self.colours:
            self.add(field)
        yield
        self.add(self._files())
        self.show_problems({})
        yield

    def _words(self) -> None:
        self.company = Line()
        self.company.setObjectName("brand-name")
        self.company.textEdited.connect(self._on_company)
        self.company_field = Labelled(tr("Company"), self.company, tr("Text placeholder: {name}", name="{{ vendor }}"))
        self.letterhead = Editor()
        self.letterhead.setObjectName("letterhead")
        self.letterhead.setFixedHeight(88)
        self.letterhead.textChanged.connect(self._on_letterhead)
        self.letterhead_field = Labelled(
            tr("Company details"), self.letterhead, tr("Up to six lines in the footer of the first page.")
        )
        for field in (self.company_field, self.letterhead_field):
            self.add(field)

    def _files(self) -> QWidget:
        put = partial(self._editor.put, typed=False)
        self.logo = FileField(tr("Logo"), "logo", lambda: put("logo", None, Text("Logo")))
        self.regular = FileField(tr("Font"), "regular", lambda: put("regular", None, Text("Font")))
        self.semibold = FileField(tr("Semibold font"), "semibold", lambda: put("semibold", None, Text("Semibold font")))
        self.logo_fault, self.fonts_fault = label("", "error", wrap=True), label("", "error", wrap=True)
        box = QWidget()
        column = QVBoxLayout(box)
        column.setContentsMargins(0, 4, 0, 0)
        for widget in (self.logo, self.logo_fault, self.regular, self.semibold, self.fonts_fault):
            column.addWidget(widget)
        return box

    def refresh(self) -> None:
        """Show the current branding."""
        brand, refused = self._editor.brand, self._editor.refused
        if "name" not in refused and self.company.text() != brand.name:
            self.company.setText(brand.name)
        lines = "\n".join(brand.letterhead)
        if "letterhead" not in refused and self.letterhead.written() != brand.letterhead:
            self.letterhead.replace(lines)
        for key, field in (("name", self.company_field), ("letterhead", self.letterhead_field)):
            field.say(refused[key][1] if key in refused else "")
        for colour in self.colours:
            colour.refresh()
        self.logo.show_file(brand.logo, drawn=True)
        self.regular.show_file(brand.regular)
        self.semibold.show_file(brand.semibold)

    def show_problems(self, found: Mapping[str, str]) -> None:
        """Show logo and font errors; the colour fields show their own."""
        for key, part in (("logo", self.logo_fault), ("fonts", self.fonts_fault)):
            part.setText(found.get(key, ""))
            part.setVisible(bool(part.text()))

    def _on_company(self, text: str) -> None:
        if len(text) > _LONGEST:
            self._editor.refuse("name", text, tr("longer than {n:character|characters}", n=_LONGEST))
        else:
            self._editor.put("name", text, Text("Company"))

    def _on_letterhead(self) -> None:
        lines = self.letterhead.written()
        if len(lines) > _LINES:
            self._editor.refuse("letterhead", "\n".join(lines), tr("more than {n:line|lines}", n=_LINES))
        elif any(len(line) > _LONGEST for line in lines):
            self._editor.refuse("letterhead", "\n".join(lines), tr("longer than {n:character|characters}", n=_LONGEST))
        else:
            self._editor.put("letterhead", lines, Text("Company details"))


def _figure(value: float) -> str:
    # Round down, so that a contrast just below the limit does not appear to meet it.
    return i18n.current().number(Decimal(int(value * 10)) / 10, 1, fixed=True)
