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

from wizard.assets import Assets, folder
from wizard.ui.runtime.scheduler import Steps, Turns

BASE_PIXELS: Final = 13
TITLE_PIXELS: Final = 22
HEADING_PIXELS: Final = 15
SCROLL_BAR: Final = 10
"""Width of a scroll bar [px]."""
_ICON_SIZE: Final = 'width="16" height="16"'
_ICON_COLOUR: Final = "#77828F"
_TOKEN = re.compile(r"@([a-z-]+)")


class Mode(StrEnum):
    """The colour scheme: the system's, light or dark."""

    SYSTEM = "system"
    LIGHT = "light"
    DARK = "dark"


_colours: dict[str, str] = {}
_sheet = [""]


def colour(role: str) -> QColor:
    """Return the colour of a role in the current theme."""
    return QColor(_colours[role])


def load_colours(mode: Mode) -> dict[str, str]:
    """Return the colours of the light or the dark theme, by role."""
    text = (folder(Assets.RESOURCES) / "styles" / f"{mode}.json").read_text(encoding="utf-8")
    colours: dict[str, str] = json.loads(text)
    return colours


def load_fonts(app: QApplication) -> None:
    """Register the bundled fonts and make Inter the application font."""
    for path in sorted((folder(Assets.RESOURCES) / "fonts").glob("*.ttf")):
        QFontDatabase.addApplicationFont(str(path))
    app.setFont(font(BASE_PIXELS))


@lru_cache(maxsize=64)
def font(pixels: int, weight: QFont.Weight = QFont.Weight.Normal, *, tabular: bool = False) -> QFont:
    """Return Inter in a size and weight. ``tabular`` gives digits and hyphens equal widths; not for text."""
    chosen = QFont("Inter")
    chosen.setPixelSize(pixels)
    chosen.setWeight(weight)
    chosen.setHintingPreference(QFont.HintingPreference.PreferNoHinting)
    if tabular:
        chosen.setFeature(QFont.Tag("tnum"), 1)
    return chosen


def icon(name: str) -> QIcon:
    """Load an icon from ``resources/icons``."""
    return QIcon(str(folder(Assets.RESOURCES) / "icons" / f"{name}.svg"))


def line_icon(name: str) -> QIcon:
    """Load a single-colour button icon, tinted for the current theme's normal and disabled states."""
    drawing = (folder(Assets.RESOURCES) / "icons" / f"{name}.svg").read_text(encoding="utf-8")
    made = QIcon()
    for mode, shown in ((QIcon.Mode.Normal, "ink"), (QIcon.Mode.Disabled, "line")):
        large = drawing.replace(_ICON_SIZE, 'width="64" height="64"').replace(_ICON_COLOUR, _colours[shown])
        pixmap = QPixmap()
        pixmap.loadFromData(large.encode())
        made.addPixmap(pixmap, mode)
    return made


def dress(part: QWidget) -> None:
    """Apply the theme to a widget and its children; call this after adding it to its parent."""
    part.setStyleSheet(_sheet[0])


class Theme(QObject):
    """Applies a theme to the application and follows the system's colour scheme."""

    def __init__(self, app: QApplication, mode: Mode = Mode.SYSTEM) -> None:
        super().__init__(app)
        self._app = app
        self.mode = mode
        self._turns = Turns(self)
        app.setStyle("Fusion")
        app.styleHints().colorSchemeChanged.connect(self._on_system_changed)
        self._apply()

    @property
    def busy(self) -> bool:
        """Whether some widgets still have the previous colours."""
        return self._turns.busy

    @property
    def shown(self) -> Mode:
        """The mode in effect: light or dark."""
        if self.mode is not Mode.SYSTEM:
            return self.mode
        dark = self._app.styleHints().colorScheme() is Qt.ColorScheme.Dark
        return Mode.DARK if dark else Mode.LIGHT

    def choose(self, mode: Mode) -> None:
        """Switch to light, dark or the system's scheme."""
        self.mode = mode
        self._apply()

    def _on_system_changed(self) -> None:
        if self.mode is Mode.SYSTEM:
            self._apply()

    def _apply(self) -> None:
        shown = self.shown
        _colours.clear()
        _colours.update(load_colours(shown))
        _sheet[0] = _style_sheet(shown)
        self._app.setPalette(_palette())
        self._turns.run(_dress_anew())


def _dress_anew() -> Steps:
    """Restyle all widgets, the visible ones first; they repaint together once all are done."""
    parts = [part for part in QApplication.allWidgets() if part.styleSheet()]
    seen = [part for part in parts if part.isVisible()]
    # Not the windows themselves: Qt would paint their content twice.
    inner = [part for window in {part.window() for part in seen} for part in _parts(window)]
    # Disable layouts: colours do not affect sizes, yet each restyled widget would trigger a relayout.
    around = {around for part in parts if (around := part.parentWidget()) is not None}
    layouts = [layout for one in around if (layout := one.layout()) is not None]
    for part in inner:
        part.setUpdatesEnabled(False)
    for layout in layouts:
        layout.setEnabled(False)
    try:
        yield from _dress_each(seen)
    finally:
        for layout in filter(isValid, layouts):
            layout.setEnabled(True)
        for part in filter(isValid, inner):
            part.setUpdatesEnabled(True)
    # The repaint takes up this event-loop iteration.
    yield
    yield from _dress_each(parts)


def _parts(window: QWidget) -> list[QWidget]:
    """Return a window's direct child widgets."""
    return [part for part in window.children() if isinstance(part, QWidget) and not part.isWindow()]


def _dress_each(parts: list[QWidget]) -> Steps:
    for part in parts:
        if isValid(part) and part.styleSheet() != _sheet[0]:
            dress(part)
            yield


def _style_sheet(shown: Mode) -> str:
    resources = folder(Assets.RESOURCES)
    names = _colours | {"icons": (resources / "icons").as_posix(), "mode": shown.value, "scroll-bar": f"{SCROLL_BAR}px"}
    template = (resources / "styles" / "rackwright.qss").read_text(encoding="utf-8")
    return _TOKEN.sub(lambda match: names.get(match[1], match[0]), template)


def _palette() -> QPalette:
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
