"""Vendor details entered once for all offers: address, contact, delivery, payment and warranty."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import partial
from operator import attrgetter

from wizard.model.brand import Brand, Condition
from wizard.model.text import Text
from wizard.ui.runtime.scheduler import Steps
from wizard.ui.text import i18n
from wizard.ui.text.i18n import shown, tr
from wizard.ui.text.particulars import ADDRESS, CONDITIONS, CONTACT, TAX_NUMBER
from wizard.ui.tools.brand_editor import BrandEditor
from wizard.ui.widgets.base import Card, Combo
from wizard.ui.widgets.fields.address import address_editor
from wizard.ui.widgets.fields.form import Line
from wizard.ui.widgets.fields.labelled import Labelled


class ParticularsCard(Card):
    """Fields for the vendor's details; the conditions are entered per language."""

    def __init__(self, editor: BrandEditor, languages: Mapping[str, str]) -> None:
        super().__init__(tr("Address and terms"), tr("Applies to every offer, unless its own terms specify otherwise."))
        self._editor = editor
        self.lines: dict[str, Line] = {}
        self.address, self.language = address_editor(), Combo()
        for code, name in languages.items():
            self.language.addItem(name, code)
        self.language.setCurrentIndex(max(self.language.findData(i18n.current().code), 0))

    def build(self) -> Steps:
        """Build the fields, a few per step."""
        self.address.textChanged.connect(self._on_address)
        self.add(Labelled(shown(ADDRESS), self.address))
        self._line("tax_number", TAX_NUMBER, lambda text: replace(self._editor.brand, tax_number=text))
        for part, name in CONTACT.items():
            self._line(f"contact.{part}", name, partial(self._with_contact, part))
        yield
        self.add(Labelled(tr("Language of the terms"), self.language))
        for subject, (name, hint) in CONDITIONS.items():
            self._line(subject, name, partial(self._with_condition, subject), hint)
        self.language.currentIndexChanged.connect(self.refresh)
        yield

    def _line(self, path: str, name: Text, put: Callable[[str], Brand], hint: Text | None = None) -> None:
        line = self.lines[path] = Line()
        line.textEdited.connect(lambda text: self._editor.take(put(text), name, path))
        self.add(Labelled(shown(name), line, shown(hint)))

    def _on_address(self) -> None:
        self._editor.put("address", self.address.toPlainText(), ADDRESS)

    def _with_contact(self, part: str, text: str) -> Brand:
        brand = self._editor.brand
        return replace(brand, contact=brand.contact.model_copy(update={part: text}))

    def _with_condition(self, subject: Condition, text: str) -> Brand:
        brand = self._editor.brand
        said = {**brand.conditions, (self.language.currentData(), subject): text}
        return replace(brand, conditions={key: words for key, words in said.items() if words})

    def refresh(self) -> None:
        """Show the current branding."""
        brand, code = self._editor.brand, self.language.currentData()
        own = {key: words for key, words in brand.conditions.items() if key[0] == code}
        said, printed = replace(brand, conditions=own).particulars(code), brand.particulars(code)
        if self.address.toPlainText() != said.address:
            self.address.replace(said.address)
        for path, line in self.lines.items():
            line.setPlaceholderText(attrgetter(path)(printed))
            if line.text() != (text := attrgetter(path)(said)):
                line.setText(text)
