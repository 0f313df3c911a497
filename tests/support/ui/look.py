"""Visual checks of every page: clipped text, pages wider than the window, and untranslated text."""

from __future__ import annotations

from collections.abc import Iterator

from PySide6.QtCore import Qt
from PySide6.QtGui import QFont, QFontMetrics
from PySide6.QtWidgets import (
    QAbstractButton,
    QApplication,
    QComboBox,
    QLabel,
    QLineEdit,
    QScrollArea,
    QTableView,
    QWidget,
)

from tests.support.documents import sample
from tests.support.ui import fakes
from tests.support.ui.person import wait_for_pending_steps
from tests.support.ui.screenshots import wait_for_assessment
from tests.support.ui.tool_scenes import show_tool_states
from tests.support.ui.window_scenes import show_overlays, show_step_views
from wizard.flow.steps import shown_steps
from wizard.persistence.languages import language
from wizard.ui import theme
from wizard.ui.shell.rail import StepButton
from wizard.ui.shell.window import MainWindow
from wizard.ui.theme import Theme, ThemeMode, load_fonts
from wizard.ui.widgets.graphics.tile import TileButton


def find_visual_defects(window: MainWindow, width: int, height: int) -> list[str]:
    """Return the visual defects of all pages, in both modes and both languages."""
    app = QApplication.instance()
    assert isinstance(app, QApplication)
    window.resize(width, height)
    window.session.open(sample.project(), None)
    defects: list[str] = []
    for code in ("en", "de"):
        window.session.set_language(code)
        wait_for_pending_steps(window)
        for plain in (False, True):
            window.session.set_plain(plain=plain)
            wait_for_pending_steps(window)
            for number, step in enumerate(shown_steps(plain=plain)):
                window.view.go_to_position(number)
                for view in show_step_views(window):
                    wait_for_assessment(app, window)
                    location = f"{code} {'plain' if plain else 'expert'} {step.id} {view}"
                    defects += [f"{location}: {fault}" for fault in visible_defects(window, code)]
        window.show_start()
        wait_for_assessment(app, window)
        defects += [f"{code} start: {fault}" for fault in visible_defects(window, code)]
        window.show_project()
        for name, _ in show_tool_states(window):
            defects += [f"{code} {name}: {fault}" for fault in visible_defects(window, code)]
        for name, _ in show_overlays(window):
            defects += [f"{code} {name}: {fault}" for fault in visible_defects(window, code)]
    return defects


def visible_defects(window: MainWindow, code: str) -> Iterator[str]:
    english_texts = _translatable_texts() if code == "de" else set()
    for widget in window.findChildren(QWidget):
        if not widget.isVisible():
            continue
        if isinstance(widget, QScrollArea) and _has_unreachable_content(widget):
            yield f"{widget.accessibleName()} is {widget.widget().width()} wide, and has {widget.viewport().width()}"
        if isinstance(widget, QTableView):
            yield from (f"cut: title {title} of {widget.accessibleName()}" for title in _clipped_headers(widget))
            yield from (f"cut: figure {text} of {widget.accessibleName()}" for text in _clipped_numbers(widget))
        if _is_clipped(widget, window):
            yield f"cut: {_widget_texts(widget)}"
        yield from (f"English: {text}" for text in _widget_texts(widget) if text in english_texts)


def _has_unreachable_content(area: QScrollArea) -> bool:
    """Return whether the content is wider than a viewport that cannot scroll horizontally."""
    no_scrollbar = area.horizontalScrollBarPolicy() is Qt.ScrollBarPolicy.ScrollBarAlwaysOff
    return no_scrollbar and area.widget().width() > area.viewport().width()


def _is_clipped(widget: QWidget, window: MainWindow) -> bool:
    if isinstance(widget, QLabel):
        if widget is window.top_bar.title or widget.objectName() == "row-line" or not widget.text():  # Both are elided.
            return False
        if widget.wordWrap():
            return widget.heightForWidth(widget.width()) > widget.height() + 2
        needed = max(widget.fontMetrics().horizontalAdvance(line) for line in widget.text().split("\n"))
        return needed > widget.width() + 1
    if isinstance(widget, QComboBox) and widget.isEnabled():
        # A long part name may be clipped; a short option may not.
        needed = widget.fontMetrics().horizontalAdvance(widget.currentText())
        return needed > widget.width() - _COMBO_ARROW_PIXELS and len(widget.currentText()) < _LONG_OPTION_CHARS
    if isinstance(widget, QAbstractButton) and widget.text() and not isinstance(widget, TileButton | StepButton):
        return widget.sizeHint().width() > widget.width() + 1
    return False


def _clipped_headers(table: QTableView) -> Iterator[str]:
    """Yield the column headers that are wider than their columns."""
    header = table.horizontalHeader()
    font = header.font()
    font.setPixelSize(_TITLE_PIXELS)
    font.setWeight(QFont.Weight.Medium)
    metrics = QFontMetrics(font)
    for column in range(header.count()) if header.isVisible() else ():
        title = str(table.model().headerData(column, _HORIZONTAL))
        needed = max(metrics.horizontalAdvance(line) for line in title.split("\n"))
        if not table.isColumnHidden(column) and needed + _TITLE_PADDING > header.sectionSize(column):
            yield title


def _clipped_numbers(table: QTableView) -> Iterator[str]:
    """Yield cells in the first rows whose numbers are wider than the column; a clipped number misleads."""
    metrics = QFontMetrics(theme.font(theme.BASE_PIXELS, tabular=True))
    model = table.model()
    for column in range(model.columnCount()):
        alignment = model.headerData(column, _HORIZONTAL, Qt.ItemDataRole.TextAlignmentRole)
        if table.isColumnHidden(column) or not alignment & Qt.AlignmentFlag.AlignRight:
            continue
        for row in range(min(model.rowCount(), _CHECKED_ROWS)):
            index = model.index(row, column)
            # Non-numeric words, such as units, may wrap to the next line.
            numbers = [word for word in str(index.data() or "").split() if any(char.isdigit() for char in word)]
            needed = max(map(metrics.horizontalAdvance, numbers), default=0)
            if needed + _CELL_PADDING > table.columnWidth(column):
                yield str(index.data())


def _widget_texts(widget: QWidget) -> list[str]:
    if isinstance(widget, QLabel | QAbstractButton):
        return [widget.text(), widget.toolTip(), widget.accessibleName()]
    if isinstance(widget, QLineEdit):
        return [widget.placeholderText(), widget.accessibleName()]
    if isinstance(widget, QComboBox):
        return [widget.itemText(row) for row in range(widget.count())]
    if isinstance(widget, QTableView):
        model = widget.model()
        return [str(model.headerData(column, _HORIZONTAL)) for column in range(model.columnCount())]
    return []


def _translatable_texts() -> set[str]:
    """Return the English messages that differ in German; names and numbers are the same in both."""
    messages = language("de").messages
    german = set(messages.values())
    return (
        {english for english, translation in messages.items() if english != translation and "{" not in english}
        - german
        - _UNTRANSLATED_TEXTS
    )


_COMBO_ARROW_PIXELS = 36
_LONG_OPTION_CHARS = 40
_TITLE_PADDING = 18
_TITLE_PIXELS = 12
"""Values from the style sheet, which the header does not expose."""
_CELL_PADDING = 21
_CHECKED_ROWS = 40
_HORIZONTAL = Qt.Orientation.Horizontal
_UNTRANSLATED_TEXTS = {"Vienna", "VMware replacement", "English"}
"""Text from the example project, and the language's own name."""


def main(width: int, height: int) -> int:
    """Open a new window and print its visual defects."""
    app = QApplication([])
    load_fonts(app)
    window = MainWindow(fakes.services(), Theme(app, ThemeMode.LIGHT), fakes.Answers())
    window.show()
    defects = find_visual_defects(window, width, height)
    print("\n".join(defects))
    window.session.shut_down()
    window.files.shut_down()
    return 1 if defects else 0
