"""The picture of the first launch. It is stored as shapes, so that it needs no sizing and follows the theme."""

from __future__ import annotations

import json
from typing import Any, Final

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QPainter, QPaintEvent
from PySide6.QtWidgets import QPushButton, QSizePolicy

from wizard.assets import AssetKind, asset_folder
from wizard.documents.drawings.scene import Label, Line, Rect, Scene
from wizard.ui.runtime.exception_guard import guard_exceptions
from wizard.ui.text import i18n
from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import draw_background
from wizard.ui.widgets.graphics.drawing import draw_scene

PICTURE_FILE: Final = "start_picture.json"
_SHAPES: Final[dict[str, Any]] = {shape.__name__: shape for shape in (Rect, Line, Label)}
_MARGIN: Final = 6
_MIN_WIDTH: Final = 320
_USUAL_WIDTH: Final = 690
_MAX_SCALE: Final = 1.0


class ExamplePicture(QPushButton):
    """A click opens the example that it shows."""

    def __init__(self) -> None:
        super().__init__()
        stored = json.loads((asset_folder(AssetKind.RESOURCES) / PICTURE_FILE).read_bytes())
        width, height, shapes = stored["scenes"][i18n.current_language().code]
        self._scene = Scene(width, height, tuple(_SHAPES[kind](*values) for kind, *values in shapes))
        self.example: str = stored["example"]
        self.caption = tr("An example with {n:VM|VMs}", n=stored["vms"])
        self.setObjectName("start-picture")
        self.setAccessibleName(self.caption)
        self.setToolTip(tr("Open this example"))
        self.setAutoDefault(False)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Expanding)

    def sizeHint(self) -> QSize:
        return self._size_for(_USUAL_WIDTH)

    def minimumSizeHint(self) -> QSize:
        return self._size_for(_MIN_WIDTH)

    def _size_for(self, width: int) -> QSize:
        return QSize(width, round(width * self._scene.height / self._scene.width))

    @guard_exceptions
    def paintEvent(self, event: QPaintEvent) -> None:
        """Draw the scene in the middle, as large as fits."""
        scene = self._scene
        painter = QPainter(self)
        draw_background(painter, self, None)
        scale = min(
            (self.width() - 2 * _MARGIN) / scene.width, (self.height() - 2 * _MARGIN) / scene.height, _MAX_SCALE
        )
        painter.translate((self.width() - scale * scene.width) / 2, (self.height() - scale * scene.height) / 2)
        painter.scale(scale, scale)
        draw_scene(painter, scene)
        painter.end()
