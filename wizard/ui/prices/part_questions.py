"""One table that asks for what the sizing needs of new parts, and their rows do not state."""

from __future__ import annotations

from collections.abc import Container, Mapping, Sequence
from functools import partial
from typing import Final, NamedTuple

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QGridLayout, QWidget

from wizard.model.imported.price_list import PartQuestion
from wizard.model.parts.catalogue import Catalogue
from wizard.prices.parts.articles import row_key
from wizard.prices.parts.new_parts import sketch_row
from wizard.prices.parts.part_sketches import PartSketch
from wizard.ui.prices.part_form import PartForm
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import Card, clear_layout, create_button, create_label, create_separator
from wizard.ui.widgets.tab_order import set_visual_tab_order

_ROWS_AT_ONCE: Final = 10
_FIELDS_PER_ROW: Final = 3


class AskedPart(NamedTuple):
    """A question with the part that its row describes."""

    question: PartQuestion
    sketch: PartSketch


def asked_parts(questions: Sequence[PartQuestion], catalogue: Catalogue, kinds: Mapping[str, str]) -> list[AskedPart]:
    """Pair each question with its part; slow for a long list."""
    sketches = (
        (question, sketch_row(question.row, catalogue, kinds.get(row_key(question.row)))) for question in questions
    )
    return [AskedPart(question, sketch) for question, sketch in sketches if sketch is not None]


class PartQuestionsTable(Card):
    """A row per part. Rows are only ever added for a list, so that none moves while it is being filled in."""

    answered = Signal(str, object)
    """Carries the row's number or description, and the entered values by field."""

    def __init__(self) -> None:
        super().__init__(
            tr("Missing technical data"),
            tr("A part is imported once its fields are filled in. Skip what you do not sell."),
        )
        self.setObjectName("part-questions")
        self.forms: dict[str, PartForm] = {}
        self._row_widgets: dict[str, tuple[QWidget, ...]] = {}
        self._waiting: Sequence[AskedPart] = ()
        self._catalogue: Catalogue | None = None
        self._grid = QGridLayout()
        self._grid.setHorizontalSpacing(20)
        self._grid.setColumnStretch(0, 1)
        self._grid.setColumnStretch(1, 2)
        self.body.addLayout(self._grid)
        self._more_button = create_button("", "link", name="more-questions")
        self._more_button.clicked.connect(lambda: self._add_rows(_ROWS_AT_ONCE))
        self.body.addWidget(self._more_button, 0, Qt.AlignmentFlag.AlignLeft)
        self.hide()

    def clear(self) -> None:
        """Remove the rows of the previous list."""
        self.forms = {}
        self._row_widgets = {}
        clear_layout(self._grid)
        self.hide()

    def remove_question(self, key: str) -> None:
        """Remove the form of a row that has become another kind of part."""
        self.forms.pop(key, None)
        for widget in self._row_widgets.pop(key, ()):
            widget.hide()

    def show_questions(self, asked: Sequence[AskedPart], catalogue: Catalogue, chosen: Container[str]) -> None:
        """Show the first questions and those of the ``chosen`` rows, and offer the others."""
        self._catalogue = catalogue
        self._waiting = [part for part in asked if row_key(part.question.row) not in self.forms]
        # The user waits for the form of a row that they have just made a new part.
        self._waiting = sorted(self._waiting, key=lambda part: row_key(part.question.row) not in chosen)
        waiting_chosen = sum(row_key(part.question.row) in chosen for part in self._waiting)
        self._add_rows(max(waiting_chosen, _ROWS_AT_ONCE - len(self.forms)))

    def _add_rows(self, count: int) -> None:
        assert self._catalogue is not None
        for question, sketch in self._waiting[:count]:
            key = row_key(question.row)
            line = self._grid.rowCount()
            form = self.forms[key] = PartForm(sketch, question.fields, self._catalogue, _FIELDS_PER_ROW, is_brief=True)
            form.edited.connect(partial(self._on_edited, key, sketch))
            name = " ".join(f"{question.row.part} {question.row.text[:300]}".split())
            form.setAccessibleName(name)
            separator = create_separator()
            label = create_label(name, "small", wrap=True)
            self._row_widgets[key] = (separator, label, form)
            self._grid.addWidget(separator, line, 0, 1, 2)
            self._grid.addWidget(label, line + 1, 0)
            self._grid.addWidget(form, line + 1, 1)
        self._waiting = self._waiting[count:]
        self._more_button.setText(tr("Show more ({n:number})", n=len(self._waiting)))
        self._more_button.setAccessibleName(self._more_button.text())
        self._more_button.setVisible(bool(self._waiting))
        self.setVisible(bool(self.forms))
        set_visual_tab_order(self.window())

    def _on_edited(self, key: str, described: PartSketch) -> None:
        form = self.forms[key]
        sketch, errors = form.read()
        form.show_errors({name: error for name, error in errors.items() if error != tr("a value is required")})
        entered = (name for name in form.controls if name not in errors)
        self.answered.emit(
            key, {name: value for name in entered if (value := sketch.values.get(name)) != described.values.get(name)}
        )
