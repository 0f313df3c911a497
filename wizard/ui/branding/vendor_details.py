"""Vendor details entered once for all offers: contact, delivery, payment and warranty."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import partial
from operator import attrgetter

from wizard.model.inputs.brand import Brand, CommercialTermKind
from wizard.model.inputs.offer_terms import OPTIONAL_TERMS
from wizard.model.labels.field_table import FIELDS
from wizard.model.values.text import Text
from wizard.ui.branding.editor import BrandEditor
from wizard.ui.runtime.scheduler import WorkSteps
from wizard.ui.text import i18n
from wizard.ui.text.i18n import localise, tr
from wizard.ui.text.vendor_labels import CONDITION_LABELS, CONTACT_LABELS, TAX_NUMBER_LABEL
from wizard.ui.widgets.base import Card, ComboBox
from wizard.ui.widgets.fields.labelled import LabelledControl
from wizard.ui.widgets.text_edits import LineEdit

_TAX_NAME = FIELDS["offer.tax_name"]
_NUMBER_PREFIX = FIELDS["offer.number_prefix"]


class VendorDetailsCard(Card):
    """Fields for the vendor's details; the conditions are entered per language."""

    def __init__(self, editor: BrandEditor, languages: Mapping[str, str]) -> None:
        super().__init__(tr("Contact and terms"), tr("Applies to every offer, unless its own terms specify otherwise."))
        self._editor = editor
        self.lines: dict[str, LineEdit] = {}
        self.language = ComboBox()
        self.choices: dict[str, ComboBox] = {}
        for code, name in languages.items():
            self.language.addItem(name, code)
        self.language.setCurrentIndex(max(self.language.findData(i18n.current_language().code), 0))

    def build(self) -> WorkSteps:
        """Build the fields, a few per step."""
        self._add_line_field("tax_number", TAX_NUMBER_LABEL, lambda text: replace(self._editor.brand, tax_number=text))
        for part, name in CONTACT_LABELS.items():
            self._add_line_field(f"contact.{part}", name, partial(self._with_contact, part))
        self._add_line_field("tax_name", _TAX_NAME.label, lambda text: replace(self._editor.brand, tax_name=text))
        self._add_line_field(
            "number_prefix", _NUMBER_PREFIX.label, lambda text: replace(self._editor.brand, number_prefix=text)
        )
        yield
        for field in ("paper_size", *OPTIONAL_TERMS):
            self._add_choice(field)
        yield
        self.add(LabelledControl(tr("Language of the terms"), self.language))
        for subject, (name, hint) in CONDITION_LABELS.items():
            self._add_line_field(subject, name, partial(self._with_condition, subject), hint)
        self.language.currentIndexChanged.connect(self.refresh)
        yield

    def _add_line_field(
        self, path: str, name: Text, with_text: Callable[[str], Brand], hint: Text | None = None
    ) -> None:
        line = self.lines[path] = LineEdit()
        line.textEdited.connect(lambda text: self._editor.apply_change(with_text(text), name, path))
        self.add(LabelledControl(localise(name), line, localise(hint)))

    def _add_choice(self, field: str) -> None:
        spec = FIELDS[f"offer.{field}"]
        combo = self.choices[field] = ComboBox()
        combo.addItem(localise(spec.empty), None)
        for value, label in (spec.choices or {}).items():
            combo.addItem(localise(label), value)
        combo.activated.connect(lambda: self._editor.set_field(field, combo.currentData(), spec.label))
        self.add(LabelledControl(localise(spec.label), combo))

    def _with_contact(self, part: str, text: str) -> Brand:
        brand = self._editor.brand
        return replace(brand, contact=brand.contact.model_copy(update={part: text}))

    def _with_condition(self, subject: CommercialTermKind, text: str) -> Brand:
        brand = self._editor.brand
        conditions = {**brand.conditions, (self.language.currentData(), subject): text}
        return replace(brand, conditions={key: wording for key, wording in conditions.items() if wording})

    def refresh(self) -> None:
        """Show the current branding."""
        brand = self._editor.brand
        code = self.language.currentData()
        conditions = {key: wording for key, wording in brand.conditions.items() if key[0] == code}
        entered = replace(brand, conditions=conditions).particulars(code)
        printed = brand.particulars(code)
        for field, combo in self.choices.items():
            combo.setCurrentIndex(max(combo.findData(getattr(brand, field)), 0))
        for path, line in self.lines.items():
            line.setPlaceholderText(attrgetter(path)(printed))
            if line.text() != (text := attrgetter(path)(entered)):
                line.setText(text)
