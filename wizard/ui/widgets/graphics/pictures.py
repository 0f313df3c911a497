"""Several diagrams of one subject in a shared zoomable view."""

from __future__ import annotations

from PySide6.QtWidgets import QHBoxLayout, QPushButton, QVBoxLayout, QWidget

from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import button, check, label
from wizard.ui.widgets.graphics.zoom import STEP, Make, ZoomView, hint


class Pictures(QWidget):
    """A zoomable view with tab buttons for switching between diagrams, and zoom buttons."""

    def __init__(self, names: dict[str, str]) -> None:
        super().__init__()
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        self._row = QHBoxLayout()
        self._row.setSpacing(4)
        column.addLayout(self._row)
        self.view = ZoomView("")
        self.view.changed = self._show_zoom
        self._percent = label("", "caption")
        self._makes: dict[str, tuple[str, Make, float]] = {}
        self._current = ""
        # Created before the zoom buttons so that they come first in the tab order.
        self._buttons = {key: self._tab(key, name) for key, name in names.items()}
        self._row.addStretch(1)
        self._row.addWidget(self._percent)
        for text, name, words, action in (
            ("−", "zoom-out", tr("Zoom out (−)"), lambda: self.view.scale_by(1 / STEP)),
            ("+", "zoom-in", tr("Zoom in (+)"), lambda: self.view.scale_by(STEP)),
            (tr("Fit"), "zoom-fit", tr("Fit to view (0)"), self.view.fit),
        ):
            made = button(text, "flat", name=name, hint=words)
            made.setAccessibleName(text if text.isalpha() else words)
            made.clicked.connect(action)
            self._row.addWidget(made)
        column.addWidget(self.view)
        self.words = label("", "caption", wrap=True)
        self.words.setAccessibleName(tr("Selection in the diagram"))
        self.view.pointed = self._say
        column.addWidget(self.words)
        self._say("")

    def show_pictures(self, pictures: dict[str, tuple[str, Make, float]]) -> None:
        """Set the diagrams by key, each as description, scene builder and minimum width in points."""
        self._makes = pictures
        for key, made in self._buttons.items():
            made.setVisible(key in pictures)
        self.show_picture(self._current if self._current in pictures else next(iter(pictures)))

    def _tab(self, key: str, name: str) -> QPushButton:
        made = button(name, "tab", name=f"picture-{key}")
        made.setCheckable(True)
        made.setProperty("key", key)
        made.toggled.connect(self._on_tab)
        self._row.addWidget(made)
        return made

    def _on_tab(self) -> None:
        sender = self.sender()
        if sender is not None:
            self.view.fit()
            self.show_picture(str(sender.property("key")))

    def show_picture(self, key: str) -> None:
        """Display the diagram with the given key."""
        self._current = key
        words, make, width = self._makes[key]
        for other, made in self._buttons.items():
            check(made, other == key)
        self.view.setAccessibleName(words)
        self.view.show_scene(make, width)

    def _show_zoom(self) -> None:
        self._percent.setText(tr("{percent} %", percent=round(self.view.zoom * 100)))

    def _say(self, words: str) -> None:
        self.words.setText(words or hint())
