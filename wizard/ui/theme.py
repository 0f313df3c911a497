"""Colours, fonts and the style sheet. No other module defines a colour or font size.

The style sheet is set on the sections of each window, not on the application: Qt restyles all widgets under a sheet at
once, and a section is small enough for that.
"""

from __future__ import annotations

import json
import re
from enum import StrEnum
from functools import lru_cache
from typing import Final

from PySide6.QtCore import QObject, Qt
from PySide6.QtGui import QColor, QFont, QFontDatabase, QIcon, QPalette, QPixmap
from PySide6.QtWidgets import QApplication, QWidget
from shiboken6 import isValid

from wizard.assets import AssetKind, asset_folder
from wizard.ui.runtime.scheduler import StepScheduler, WorkSteps

BASE_PIXELS: Final = 13
TITLE_PIXELS: Final = 22
HEADING_PIXELS: Final = 15
SCROLL_BAR_WIDTH: Final = 10
"""Width of a scroll bar [px]."""
_ICON_SIZE: Final = 'width="16" height="16"'
_ICON_COLOUR: Final = "#77828F"
_TOKEN = re.compile(r"@([a-z-]+)")


class ThemeMode(StrEnum):
    """The colour scheme: the system's, light or dark."""

    SYSTEM = "system"
    LIGHT = "light"
    DARK = "dark"


_colours: dict[str, str] = {}
_current_sheet = [""]


def colour(role: str) -> QColor:
    """Return the colour of a role in the current theme."""
    return QColor(_colours[role])


def load_colours(mode: ThemeMode) -> dict[str, str]:
    """Return the colours of the light or the dark theme, by role."""
    text = (asset_folder(AssetKind.RESOURCES) / "styles" / f"{mode}.json").read_text(encoding="utf-8")
    colours: dict[str, str] = json.loads(text)
    return colours


def load_fonts(app: QApplication) -> None:
    """Register the bundled fonts and make Inter the application font."""
    for path in sorted((asset_folder(AssetKind.RESOURCES) / "fonts").glob("*.ttf")):
        QFontDatabase.addApplicationFont(str(path))
    app.setFont(font(BASE_PIXELS))


@lru_cache(maxsize=64)
def font(pixels: int, weight: QFont.Weight = QFont.Weight.Normal, *, tabular: bool = False) -> QFont:
    """Return Inter in a size and weight. ``tabular`` gives digits and hyphens equal widths; not for text."""
    inter = QFont("Inter")
    inter.setPixelSize(pixels)
    inter.setWeight(weight)
    inter.setHintingPreference(QFont.HintingPreference.PreferNoHinting)
    if tabular:
        inter.setFeature(QFont.Tag("tnum"), 1)
    return inter


def icon(name: str) -> QIcon:
    """Load an icon from ``resources/icons``."""
    return QIcon(str(asset_folder(AssetKind.RESOURCES) / "icons" / f"{name}.svg"))


def monochrome_icon(name: str) -> QIcon:
    """Load a single-colour button icon, tinted for the current theme's normal and disabled states."""
    svg = (asset_folder(AssetKind.RESOURCES) / "icons" / f"{name}.svg").read_text(encoding="utf-8")
    result = QIcon()
    for mode, role in ((QIcon.Mode.Normal, "ink"), (QIcon.Mode.Disabled, "line")):
        large = svg.replace(_ICON_SIZE, 'width="64" height="64"').replace(_ICON_COLOUR, _colours[role])
        pixmap = QPixmap()
        pixmap.loadFromData(large.encode())
        result.addPixmap(pixmap, mode)
    return result


def apply_style_sheet(widget: QWidget) -> None:
    """Apply the theme to a widget and its children; call this after adding it to its parent."""
    widget.setStyleSheet(_current_sheet[0])


class Theme(QObject):
    """Applies a theme to the application and follows the system's colour scheme."""

    def __init__(self, app: QApplication, mode: ThemeMode = ThemeMode.SYSTEM) -> None:
        super().__init__(app)
        self._app = app
        self.mode = mode
        self._scheduler = StepScheduler(self)
        app.setStyle("Fusion")
        app.styleHints().colorSchemeChanged.connect(self._on_system_changed)
        self._apply()

    @property
    def busy(self) -> bool:
        """Whether some widgets still have the previous colours."""
        return self._scheduler.busy

    @property
    def effective_mode(self) -> ThemeMode:
        """The mode in effect: light or dark."""
        if self.mode is not ThemeMode.SYSTEM:
            return self.mode
        dark = self._app.styleHints().colorScheme() is Qt.ColorScheme.Dark
        return ThemeMode.DARK if dark else ThemeMode.LIGHT

    def set_mode(self, mode: ThemeMode) -> None:
        """Switch to light, dark or the system's scheme."""
        self.mode = mode
        self._apply()

    def _on_system_changed(self) -> None:
        if self.mode is ThemeMode.SYSTEM:
            self._apply()

    def _apply(self) -> None:
        mode = self.effective_mode
        _colours.clear()
        _colours.update(load_colours(mode))
        _current_sheet[0] = _build_style_sheet(mode)
        self._app.setPalette(_build_palette())
        self._scheduler.run(_restyle_all())


def _restyle_all() -> WorkSteps:
    """Restyle all widgets, the visible ones first; they repaint together once all are done."""
    styled = [widget for widget in QApplication.allWidgets() if widget.styleSheet()]
    visible = [widget for widget in styled if widget.isVisible()]
    # Not the windows themselves: Qt would paint their content twice.
    inner = [child for window in {widget.window() for widget in visible} for child in _direct_children(window)]
    # Disable layouts: colours do not affect sizes, yet each restyled widget would trigger a relayout.
    parents = {parents for widget in styled if (parents := widget.parentWidget()) is not None}
    layouts = [layout for parent in parents if (layout := parent.layout()) is not None]
    for widget in inner:
        widget.setUpdatesEnabled(False)
    for layout in layouts:
        layout.setEnabled(False)
    try:
        yield from _restyle_each(visible)
    finally:
        for layout in filter(isValid, layouts):
            layout.setEnabled(True)
        for widget in filter(isValid, inner):
            widget.setUpdatesEnabled(True)
    # The repaint takes up this event-loop iteration.
    yield
    yield from _restyle_each(styled)


def _direct_children(window: QWidget) -> list[QWidget]:
    """Return a window's direct child widgets."""
    return [child for child in window.children() if isinstance(child, QWidget) and not child.isWindow()]


def _restyle_each(widgets: list[QWidget]) -> WorkSteps:
    for widget in widgets:
        if isValid(widget) and widget.styleSheet() != _current_sheet[0]:
            apply_style_sheet(widget)
            yield


def _build_style_sheet(mode: ThemeMode) -> str:
    resources = asset_folder(AssetKind.RESOURCES)
    tokens = _colours | {
        "icons": (resources / "icons").as_posix(),
        "mode": mode.value,
        "scroll-bar": f"{SCROLL_BAR_WIDTH}px",
    }
    template = (resources / "styles" / "rackwright.qss").read_text(encoding="utf-8")
    return _TOKEN.sub(lambda match: tokens.get(match[1], match[0]), template)


def _build_palette() -> QPalette:
    palette = QPalette()
    roles = {
        QPalette.ColorRole.Window: "surface",
        QPalette.ColorRole.WindowText: "ink",
        QPalette.ColorRole.Base: "paper",
        QPalette.ColorRole.AlternateBase: "surface",
        QPalette.ColorRole.Text: "ink",
        QPalette.ColorRole.PlaceholderText: "faint",
        QPalette.ColorRole.Button: "raised",
        QPalette.ColorRole.ButtonText: "ink",
        QPalette.ColorRole.BrightText: "red",
        QPalette.ColorRole.Highlight: "accent",
        QPalette.ColorRole.HighlightedText: "on-accent",
        QPalette.ColorRole.ToolTipBase: "ink",
        QPalette.ColorRole.ToolTipText: "paper",
        QPalette.ColorRole.Link: "accent",
        QPalette.ColorRole.Accent: "accent",
    }
    for role, name in roles.items():
        palette.setColor(role, colour(name))
    for role in (QPalette.ColorRole.Text, QPalette.ColorRole.WindowText, QPalette.ColorRole.ButtonText):
        palette.setColor(QPalette.ColorGroup.Disabled, role, colour("faint"))
    return palette
