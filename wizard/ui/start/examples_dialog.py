"""The example projects, one tile for each."""

from __future__ import annotations

from functools import partial
from typing import Final

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QDialog, QGridLayout, QVBoxLayout, QWidget

from wizard.documents.drawings.pictogram import pictogram_scene
from wizard.project.examples import PROJECT_TEMPLATES, ProjectTemplate
from wizard.ui.text.i18n import localise, tr
from wizard.ui.theme import apply_style_sheet
from wizard.ui.widgets.base import create_button, create_label
from wizard.ui.widgets.graphics.tile import TileButton

_COLUMNS: Final = 5
_WIDTH: Final = 1060


class ExamplesDialog(QDialog):
    """Closes with the choice of an example."""

    chosen = Signal(object)

    def __init__(self, parent: QWidget) -> None:
        super().__init__(parent)
        apply_style_sheet(self)
        self.setAttribute(Qt.WidgetAttribute.WA_DeleteOnClose)
        self.setWindowTitle(tr("Examples"))
        grid = QGridLayout()
        grid.setSpacing(6)
        for number, template in enumerate(PROJECT_TEMPLATES):
            tile = TileButton(
                localise(template.title),
                localise(template.description),
                name=f"template-{template.id}",
                picture=pictogram_scene(template.nodes_per_site, template.extra_device),
            )
            tile.clicked.connect(partial(self._choose, template))
            row, column = divmod(number, _COLUMNS)
            grid.addWidget(tile, row, column)
            grid.setColumnStretch(column, 1)
        close = create_button(tr("Close"), name="close-examples")
        close.clicked.connect(self.reject)
        body = QVBoxLayout(self)
        body.setSpacing(12)
        hint = tr("An example opens at its design. Replace its figures with your own.")
        body.addWidget(create_label(hint, "lead", wrap=True))
        body.addLayout(grid)
        body.addWidget(close, 0, Qt.AlignmentFlag.AlignRight)
        self.resize(min(_WIDTH, parent.window().width()), 0)

    def _choose(self, template: ProjectTemplate) -> None:
        self.accept()
        self.chosen.emit(template)
