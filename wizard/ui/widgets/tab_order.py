"""Sets a page's tab order to follow its visual layout instead of the order of widget creation."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import pairwise

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLayout, QScrollArea, QWidget

from wizard.ui.widgets.base import layout_item_contents, not_none


def set_visual_tab_order(page: QWidget) -> None:
    """Make Tab follow the page's layout, visiting each field before its glossary button."""
    for before, after in pairwise((page, *_tab_stops(page))):
        QWidget.setTabOrder(before, after)


def _tab_stops(widget: QWidget) -> Iterator[QWidget]:
    """Yield the tab stops within a widget."""
    if widget.focusPolicy() & Qt.FocusPolicy.TabFocus:
        yield widget
    layout = widget.layout()
    if isinstance(widget, QScrollArea) and widget.widget() is not None:
        yield from _tab_stops(not_none(widget.widget()))
    elif layout is not None:
        stops = list(_layout_tab_stops(layout))
        # A widget with a focus proxy is a form field: its control comes before its glossary button.
        is_field = widget.focusProxy() is not None
        yield from sorted(stops, key=lambda stop: is_field and stop.property("role") == "term")


def _layout_tab_stops(layout: QLayout) -> Iterator[QWidget]:
    for number in range(layout.count()):
        widget, child_layout = layout_item_contents(not_none(layout.itemAt(number)))
        if widget is not None:
            yield from _tab_stops(widget)
        elif child_layout is not None:
            yield from _layout_tab_stops(child_layout)
