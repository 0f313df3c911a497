"""A drop-down's popup shows whole entries."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from PySide6.QtWidgets import QPushButton

from tests.support.ui.person import Person
from wizard.flow.steps import StepId
from wizard.ui.widgets.base import ComboBox


@pytest.mark.slow
@pytest.mark.parametrize("step", [StepId.OFFER, StepId.AVAILABILITY])
def test_popup_cuts_no_entry(open_window: Callable[..., Person], step: StepId) -> None:
    person = open_window()
    person.go(step)
    if step is StepId.OFFER:
        person.open_document()
        person.click(person.found(QPushButton, "row-files"))
    if step is StepId.AVAILABILITY:
        person.click(person.found(QPushButton, "more-answers"))
    combos = [combo for combo in person.window.findChildren(ComboBox) if combo.isVisible() and combo.count()]
    assert combos
    for combo in combos:
        for current in (0, combo.count() - 1):
            combo.blockSignals(True)
            combo.setCurrentIndex(current)
            combo.showPopup()
            person.qtbot.wait(10)
            view = combo.view()
            height = view.viewport().height()
            rects = [view.visualRect(combo.model().index(row, 0)) for row in range(combo.count())]
            combo.hidePopup()
            whole = [rect for rect in rects if rect.top() >= 0 and rect.bottom() < height]
            assert len(whole) == min(combo.count(), combo.maxVisibleItems()), combo.accessibleName()
            assert whole == [rect for rect in rects if rect.bottom() >= 0 and rect.top() < height], (
                combo.accessibleName()
            )
