"""Checkboxes for the accessories that a machine includes."""

from __future__ import annotations

from PySide6.QtWidgets import QCheckBox, QHBoxLayout, QWidget

from wizard.model.article import ACCESSORIES
from wizard.model.catalogue import Part
from wizard.model.text import Text
from wizard.ui.text.i18n import shown
from wizard.ui.tools.catalogue_editor import CatalogueEditor
from wizard.ui.widgets.base import check, label

_TITLE = Text("Comes with")


class Includes(QWidget):
    """Checkboxes for the selected part's accessories. Always visible, so that the table does not move."""

    def __init__(self, editor: CatalogueEditor) -> None:
        super().__init__()
        self._editor = editor
        self._part: Part | None = None
        row = QHBoxLayout(self)
        row.setContentsMargins(0, 0, 0, 0)
        row.addWidget(label(shown(_TITLE), "label"))
        self.boxes = {one: QCheckBox(shown(words)) for one, words in ACCESSORIES.items()}
        for one, box in self.boxes.items():
            box.setObjectName(f"includes-{one}")
            box.setAccessibleName(f"{shown(_TITLE)}: {box.text()}")
            box.toggled.connect(self._on_tick)
            row.addWidget(box)
        row.addStretch(1)

    def show_part(self, part: Part | None) -> None:
        """Show or refresh the checkboxes for ``part``."""
        self._part = part
        for one, box in self.boxes.items():
            box.setEnabled(part is not None and one in part.needs)
            check(box, part is not None and one in part.includes)

    def _on_tick(self) -> None:
        ticked = tuple(one for one, box in self.boxes.items() if box.isChecked())
        if self._part is not None:
            self._editor.edit(self._part, "includes", _TITLE, "", lambda: ticked)
