"""Sets a page's tab order to follow its visual layout instead of the order of widget creation."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import pairwise

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLayout, QScrollArea, QWidget

from wizard.ui.widgets.base import not_none
from wizard.ui.widgets.wrapping_row import WrappingRow

_DIRECT_CHILDREN = Qt.FindChildOption.FindDirectChildrenOnly


def set_visual_tab_order(page: QWidget) -> None:
    """Make Tab follow the page's layout, visiting each field before its glossary button."""
    for before, after in pairwise((page, *_tab_stops(page))):
        QWidget.setTabOrder(before, after)


def put_footer_after(page: QWidget, footer: QWidget) -> None:
    """Make Tab go from the last control that a page shows to its footer."""
    shown = [stop for stop in _tab_stops(page) if stop.isVisible()]
    for before, after in pairwise((*shown[-1:], *_tab_stops(footer))):
        QWidget.setTabOrder(before, after)


def focus_next_within(panel: QWidget, *, forward: bool = True) -> None:
    """Move the focus to a panel's next control. It goes round, and enters at the first one."""
    focused = panel.window().focusWidget()
    controls = [stop for stop in _tab_stops(panel) if stop.focusProxy() is None]
    if not forward:
        controls.reverse()
    start = controls.index(focused) + 1 if focused in controls else 0
    for control in (*controls[start:], *controls[:start]):
        if control.isVisible() and control.isEnabled():
            control.setFocus(Qt.FocusReason.TabFocusReason if forward else Qt.FocusReason.BacktabFocusReason)
            return


def pass_focus_to(field: QWidget, control: QWidget) -> None:
    """Let a control take the focus for the field around it."""
    # Qt reorders only widgets with a focus policy. A field that stayed behind would send Tab back to its control.
    field.setFocusPolicy(Qt.FocusPolicy.TabFocus)
    field.setFocusProxy(control)


def _tab_stops(widget: QWidget) -> Iterator[QWidget]:
    """Yield the tab stops within a widget."""
    if widget.focusPolicy() & Qt.FocusPolicy.TabFocus:
        yield widget
    layout = widget.layout()
    if isinstance(widget, QScrollArea) and widget.widget() is not None:
        yield from _tab_stops(not_none(widget.widget()))
    elif isinstance(widget, WrappingRow):
        for child in widget.widgets:
            yield from _tab_stops(child)
    elif layout is not None:
        children = list(widget.findChildren(QWidget, options=_DIRECT_CHILDREN))
        stops = list(_layout_tab_stops(layout, children))
        # A widget with a focus proxy is a form field: its control comes before its glossary button.
        is_field = widget.focusProxy() is not None
        yield from sorted(stops, key=lambda stop: is_field and stop.property("role") == "term")


def _layout_tab_stops(layout: QLayout, widgets: Sequence[QWidget]) -> Iterator[QWidget]:
    """Yield the tab stops of those of the widgets that are in a layout or its inner layouts."""
    # QLayout.itemAt must be avoided: its Python object outlives the item when a widget is deleted, and PySide then
    # returns that object for a new widget at the same address.
    contents: dict[int, QWidget | QLayout] = {layout.indexOf(widget): widget for widget in widgets}
    for inner_layout in layout.findChildren(QLayout, options=_DIRECT_CHILDREN):
        contents[layout.indexOf(inner_layout)] = inner_layout
    for number in range(layout.count()):
        content = contents.get(number)
        if isinstance(content, QWidget):
            yield from _tab_stops(content)
        elif content is not None:
            yield from _layout_tab_stops(content, widgets)
