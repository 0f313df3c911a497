"""Empty-state placeholders that explain which files can be dropped and how they are used."""

from __future__ import annotations

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QFrame, QLabel, QSizePolicy, QVBoxLayout, QWidget

from wizard.documents.drawings.scene import Scene
from wizard.ui.widgets.base import create_label
from wizard.ui.widgets.graphics.drawing import PIXELS_PER_POINT, Pictogram
from wizard.ui.widgets.graphics.tile import TileButton


class DropHint(QFrame):
    """A dashed frame that fills the available space. The enclosing window handles the drops."""

    def __init__(self, heading: str, description: str, picture: Scene | None = None) -> None:
        super().__init__()
        self.setProperty("role", "invitation")
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Expanding)
        self._column = column = QVBoxLayout(self)
        column.setContentsMargins(28, 24, 28, 24)
        column.setSpacing(6)
        column.addStretch(1)
        if picture is not None:
            pictogram = Pictogram(picture)
            pictogram.setFixedWidth(round(picture.width * PIXELS_PER_POINT))
            column.addWidget(pictogram, 0, Qt.AlignmentFlag.AlignHCenter)
            column.addSpacing(8)
        for text, role in ((heading, "heading"), (description, "quiet")):
            text_label = create_label(text, role, wrap=True)
            text_label.setAlignment(Qt.AlignmentFlag.AlignCenter)
            column.addWidget(text_label)
        column.addStretch(1)

    def add(self, widget: QWidget) -> None:
        """Add a widget below the text."""
        self._column.insertWidget(self._column.count() - 1, widget, 0, Qt.AlignmentFlag.AlignHCenter)


class DropButton(TileButton):
    """A low dashed frame that can also be clicked to choose the files."""

    def __init__(self, heading: str, description: str, name: str) -> None:
        super().__init__(heading, description, name=name, role="tile-drop")
        self._column.setContentsMargins(28, 28, 28, 28)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Fixed)
        for label in self.findChildren(QLabel):
            label.setAlignment(Qt.AlignmentFlag.AlignCenter)
