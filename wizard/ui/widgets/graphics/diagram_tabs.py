"""Several diagrams of one subject in a shared zoomable view."""

from __future__ import annotations

from PySide6.QtWidgets import QHBoxLayout, QPushButton, QVBoxLayout, QWidget

from wizard.ui.text.i18n import tr
from wizard.ui.widgets.base import create_button, create_label, set_checked_silently
from wizard.ui.widgets.graphics.zoom import ZOOM_STEP, SceneBuilder, ZoomView, zoom_keyboard_help


class DiagramTabs(QWidget):
    """A zoomable view with tab buttons for switching between diagrams, and zoom buttons."""

    def __init__(self, names: dict[str, str]) -> None:
        super().__init__()
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        self._row = QHBoxLayout()
        self._row.setSpacing(4)
        column.addLayout(self._row)
        self.view = ZoomView("")
        self.view.on_view_changed = self._update_zoom_label
        self._zoom_label = create_label("", "caption")
        self._diagrams: dict[str, tuple[str, SceneBuilder, float]] = {}
        self._current_key = ""
        # Created before the zoom buttons so that they come first in the tab order.
        self._tab_buttons = {key: self._add_tab_button(key, name) for key, name in names.items()}
        self._row.addStretch(1)
        self._row.addWidget(self._zoom_label)
        for text, name, tooltip, action in (
            ("−", "zoom-out", tr("Zoom out (−)"), lambda: self.view.zoom_by(1 / ZOOM_STEP)),
            ("+", "zoom-in", tr("Zoom in (+)"), lambda: self.view.zoom_by(ZOOM_STEP)),
            (tr("Fit"), "zoom-fit", tr("Fit to view (0)"), self.view.zoom_to_fit),
        ):
            zoom_button = create_button(text, "flat", name=name, hint=tooltip)
            zoom_button.setAccessibleName(text if text.isalpha() else tooltip)
            zoom_button.clicked.connect(action)
            self._row.addWidget(zoom_button)
        column.addWidget(self.view)
        self.caption = create_label("", "caption", wrap=True)
        self.caption.setAccessibleName(tr("Selection in the diagram"))
        self.view.on_area_selected = self._set_caption
        column.addWidget(self.caption)
        self._set_caption("")

    def show_diagrams(self, diagrams: dict[str, tuple[str, SceneBuilder, float]]) -> None:
        """Set the diagrams by key, each as description, scene builder and minimum width in points."""
        self._diagrams = diagrams
        for key, tab_button in self._tab_buttons.items():
            tab_button.setVisible(key in diagrams)
        self.select_diagram(self._current_key if self._current_key in diagrams else next(iter(diagrams)))

    def _add_tab_button(self, key: str, name: str) -> QPushButton:
        tab_button = create_button(name, "tab", name=f"picture-{key}")
        tab_button.setCheckable(True)
        tab_button.setProperty("key", key)
        tab_button.toggled.connect(self._on_tab_toggled)
        self._row.addWidget(tab_button)
        return tab_button

    def _on_tab_toggled(self) -> None:
        sender = self.sender()
        if sender is not None:
            self.view.zoom_to_fit()
            self.select_diagram(str(sender.property("key")))

    def select_diagram(self, key: str) -> None:
        """Display the diagram with the given key."""
        self._current_key = key
        description, build_scene, min_width = self._diagrams[key]
        for tab_key, tab_button in self._tab_buttons.items():
            set_checked_silently(tab_button, tab_key == key)
        self.view.setAccessibleName(description)
        self.view.show_scene(build_scene, min_width)

    def _update_zoom_label(self) -> None:
        self._zoom_label.setText(tr("{percent} %", percent=round(self.view.zoom * 100)))

    def _set_caption(self, description: str) -> None:
        self.caption.setText(description or zoom_keyboard_help())
