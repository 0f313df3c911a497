"""The keyboard goes through a page as the eyes do: from control to control as they stand, not as they were made."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import pairwise

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLayout, QScrollArea, QWidget

from wizard.ui.widgets.base import held, there


def put_in_order(page: QWidget) -> None:
    """Let Tab go through a page as it is laid out, and to what explains a field after the field."""
    for before, after in pairwise((page, *_stops(page))):
        QWidget.setTabOrder(before, after)


def _stops(part: QWidget) -> Iterator[QWidget]:
    """Yield what Tab stops at in a part."""
    if part.focusPolicy() & Qt.FocusPolicy.TabFocus:
        yield part
    layout = part.layout()
    if isinstance(part, QScrollArea) and part.widget() is not None:
        yield from _stops(there(part.widget()))
    elif layout is not None:
        found = list(_in_layout(layout))
        # What has the keyboard of a field is its answer.
        answers = part.focusProxy() is not None
        yield from sorted(found, key=lambda stop: answers and stop.property("role") == "term")


def _in_layout(layout: QLayout) -> Iterator[QWidget]:
    for number in range(layout.count()):
        widget, inner = held(there(layout.itemAt(number)))
        if widget is not None:
            yield from _stops(widget)
        elif inner is not None:
            yield from _in_layout(inner)
