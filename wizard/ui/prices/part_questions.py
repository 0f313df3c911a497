"""The form for the selected row of a price list: a server's roles and bays, and the data that a new part lacks."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial
from typing import Final

from PySide6.QtCore import Signal

from wizard.model.imported.price_list import PartQuestion
from wizard.model.labels.names import short_name
from wizard.model.parts.catalogue import Catalogue
from wizard.prices.parts.articles import product_name, row_key
from wizard.prices.parts.new_parts import sketch_row
from wizard.prices.parts.part_sketches import PartSketch, sketch_of
from wizard.prices.price_lists.review import ReviewedRow
from wizard.ui.prices.part_form import PartForm
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import Card, create_label, not_none
from wizard.ui.widgets.tab_order import set_visual_tab_order

_FIELDS_PER_ROW: Final = 3
_SERVER_FIELDS: Final = ("roles", "bays")


class RowDataCard(Card):
    """Shows one row's form at a time. A form keeps what was typed into it until the list is closed."""

    answered = Signal(str, object)
    """Carries the row's number or description, and the entered values by field."""

    def __init__(self) -> None:
        super().__init__()
        self.setObjectName("part-questions")
        self.setAccessibleName(tr("Technical data"))
        self._name = create_label("", "label", wrap=True)
        self.body.addWidget(self._name)
        self.body.addStretch(1)
        self.form: PartForm | None = None
        self._forms: dict[str, PartForm] = {}
        self._questions: dict[int, PartQuestion] = {}
        self._kinds: Mapping[str, str] = {}
        self._catalogue: Catalogue | None = None
        self.hide()

    def clear(self) -> None:
        """Remove the forms of the previous list."""
        for key in list(self._forms):
            self.remove_form(key)

    def remove_form(self, key: str) -> None:
        """Remove the form of a row that has become another part."""
        if (form := self._forms.pop(key, None)) is None:
            return
        if form is self.form:
            self.form = None
        form.hide()
        form.deleteLater()

    def set_questions(self, questions: Sequence[PartQuestion], catalogue: Catalogue, kinds: Mapping[str, str]) -> None:
        """Set what the rows lack; ``kinds`` has the catalogue lists that the user has chosen for rows."""
        self._questions = {question.row.number: question for question in questions}
        self._catalogue = catalogue
        self._kinds = kinds

    def has_form(self, row: ReviewedRow) -> bool:
        """Return whether a row has data to enter or to change."""
        is_server = row.taken_for is not None and row.taken_for.server is not None
        return is_server or row.row.number in self._questions

    def show_row(self, row: ReviewedRow | None) -> None:
        """Show the form of a row that has one, or else hide the card."""
        form = None
        if row is not None:
            form = self._forms.get(row_key(row.row)) or self._build_form(row)
        if form is self.form:
            self.setVisible(form is not None)
            return
        if self.form is not None:
            self.form.hide()
        self.form = form
        self._name.setText("" if row is None else short_name(product_name(row.row)))
        self.setVisible(form is not None)
        if form is not None:
            form.show()
            set_visual_tab_order(self.window())

    def focus_first_field(self) -> None:
        """Put the focus into the form."""
        if self.form is not None:
            next(iter(self.form.fields.values())).control.setFocus()

    def _build_form(self, row: ReviewedRow) -> PartForm:
        catalogue = not_none(self._catalogue)
        key = row_key(row.row)
        names: tuple[str, ...] = ()
        if (question := self._questions.get(row.row.number)) is not None:
            sketch = not_none(sketch_row(row.row, catalogue, self._kinds.get(key)))
            names = question.fields
        else:
            sketch = sketch_of(not_none(not_none(row.taken_for).server), "platforms")
        if sketch.group == "platforms":
            names = tuple(dict.fromkeys((*_SERVER_FIELDS, *names)))
        form = PartForm(sketch, names, catalogue, _FIELDS_PER_ROW, is_brief=True)
        form.setAccessibleName(" ".join(f"{row.row.part} {row.row.text[:300]}".split()))
        form.edited.connect(partial(self._on_edited, key, sketch))
        self.body.insertWidget(1, form)
        self._forms[key] = form
        return form

    def _on_edited(self, key: str, described: PartSketch) -> None:
        form = self._forms[key]
        sketch, errors = form.read()
        form.show_errors({name: error for name, error in errors.items() if error != tr("a value is required")})
        entered = (name for name in form.controls if name not in errors)
        self.answered.emit(
            key, {name: value for name in entered if (value := sketch.values.get(name)) != described.values.get(name)}
        )
