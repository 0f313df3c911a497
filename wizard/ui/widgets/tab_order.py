"""Sets a page's tab order to follow its visual layout instead of the order of widget creation."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import pairwise

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLayout, QScrollArea, QWidget

from wizard.ui.widgets.base import held, there


def put_in_order(page: QWidget) -> None:
    """Make Tab follow the page's layout, visiting each field before its glossary button."""
    for before, after in pairwise((page, *_stops(page))):
        QWidget.setTabOrder(before, after)


def _stops(part: QWidget) -> Iterator[QWidget]:
    """Yield the tab stops within a widget."""
    if part.focusPolicy() & Qt.FocusPolicy.TabFocus:
        yield part
    layout = part.layout()
    if isinstance(part, QScrollArea) and part.widget() is not None:
        yield from _stops(there(part.widget()))
    elif layout is not None:
        found = list(_in_layout(layout))
        # A widget with a focus proxy is a form field: its control comes before its glossary button.
        answers = part.focusProxy() is not None
        yield from sorted(found, key=lambda stop: answers and stop.property("role") == "term")


def _in_layout(layout: QLayout) -> Iterator[QWidget]:
    for number in range(layout.count()):
        widget, inner = held(there(layout.itemAt(number)))
        if widget is not None:
            yield from _stops(widget)
        elif inner is not None:
            yield from _in_layout(inner)
