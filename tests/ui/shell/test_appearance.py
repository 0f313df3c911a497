"""Window-wide checks: accessible names, contrast, item models, themes and small screens."""

from __future__ import annotations

from argparse import Namespace
from collections.abc import Callable
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QColor, QFontMetrics
from PySide6.QtTest import QAbstractItemModelTester
from PySide6.QtWidgets import (
    QAbstractButton,
    QApplication,
    QComboBox,
    QLabel,
    QLineEdit,
    QRadioButton,
    QScrollBar,
    QTableView,
    QToolButton,
    QWidget,
)
from pytestqt.qtbot import QtBot

from tests.support.documents import sample
from tests.support.ui import fakes
from tests.support.ui.at_configurator import configurator
from tests.support.ui.at_offer import click_tab, current_offer_page, open_documents
from tests.support.ui.contrast import contrast_ratio
from tests.support.ui.offer_page import items_tab, show_offer_page
from tests.support.ui.person import Person
from tests.support.ui.screenshots import render_screenshots
from tests.support.ui.window_scenes import show_step_views
from wizard.documents.drawings.scene import PALETTE
from wizard.flow.steps import WIZARD_STEPS, StepId
from wizard.model.values.text import Text
from wizard.ui import theme as themes
from wizard.ui.inventory.guest_columns import guest_columns
from wizard.ui.models.rows import RowsModel
from wizard.ui.pages.page import Page
from wizard.ui.shell.rail import wrap_note
from wizard.ui.theme import Theme, ThemeMode, load_colours
from wizard.ui.widgets.base import Card
from wizard.ui.widgets.responsive_columns import ResponsiveColumns
from wizard.ui.widgets.results.device_board import DeviceButton

OpenWindow = Callable[..., Person]
_TEXT_BACKGROUND_PAIRS = [
    ("ink", "paper"),
    ("ink", "surface"),
    ("ink", "raised"),
    ("quiet", "paper"),
    ("quiet", "surface"),
    ("accent", "paper"),
    ("accent", "surface"),
    ("amber", "paper"),
    ("amber", "accent-soft"),
    ("red", "paper"),
    ("red", "accent-soft"),
    ("red", "red-soft"),
    ("on-accent", "accent"),
    ("on-accent", "accent-hover"),
    ("amber", "amber-soft"),
    ("ink", "amber-soft"),
    ("ink", "accent-soft"),
    ("quiet", "accent-soft"),
    ("quiet", "amber-soft"),
    ("accent", "accent-soft"),
    ("faint", "raised"),
    ("ink", "hover"),
    ("quiet", "hover"),
    ("blue", "paper"),
    ("violet", "paper"),
    ("slate", "paper"),
    ("ink", "red-soft"),
    ("ink", "copies"),
]


@pytest.mark.parametrize("mode", [ThemeMode.LIGHT, ThemeMode.DARK])
@pytest.mark.parametrize(("ink", "ground"), _TEXT_BACKGROUND_PAIRS)
def test_text_colours_meet_the_wcag_contrast_ratio(mode: ThemeMode, ink: str, ground: str) -> None:
    colours = load_colours(mode)
    assert contrast_ratio(colours[ink], colours[ground]) >= 4.5


def test_both_themes_define_every_diagram_colour() -> None:
    light = load_colours(ThemeMode.LIGHT)
    dark = load_colours(ThemeMode.DARK)
    assert light.keys() == dark.keys()
    assert PALETTE.keys() <= light.keys()


@pytest.mark.slow
def test_every_control_has_a_name_and_can_be_reached(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.open(sample.project(), None)
    person.wait()
    for step in WIZARD_STEPS:
        person.go(step.id)
        person.wait()
        for _ in show_step_views(person.window):
            for kind in (QAbstractButton, QLineEdit, QComboBox, QTableView):
                for control in person.window.findChildren(kind):
                    if not control.isVisible() or _is_qt_internal(control):
                        continue
                    assert control.accessibleName(), (step.id, control)
                    if control.objectName().startswith(("minus-", "plus-")):
                        continue  # the field between them is the Tab stop, and the arrow keys step
                    if isinstance(control, QRadioButton) and control.group() and not control.isChecked():
                        continue  # the checked one is the Tab stop, and the arrow keys choose
                    if isinstance(control, DeviceButton):
                        continue  # the picture is the Tab stop, and the arrow keys select a device
                    assert control.focusPolicy() & Qt.FocusPolicy.TabFocus, (step.id, control.accessibleName())


def _is_qt_internal(control: QWidget) -> bool:
    """Return whether Qt created the control as part of another one."""
    return control.objectName().startswith("qt_") or isinstance(control.parent(), QTableView | QScrollBar)


@pytest.mark.slow
def test_tab_reaches_the_whole_page_and_comes_back(open_window: OpenWindow) -> None:
    person = open_window()
    person.go(StepId.BUDGET)
    visited: list[QWidget] = []
    while person.focus() not in visited:
        visited.append(person.focus())
        person.press("Tab")
    names = {widget.accessibleName() for widget in visited}
    assert "subscriptions" in {widget.objectName() for widget in visited}
    assert {"Budget, net", "Next", "Save", "File"} <= names


@pytest.mark.slow
def test_text_is_not_clipped_on_a_small_screen(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.open(sample.project(), None)
    for code in ("en", "de"):
        person.session.set_language(code)
        person.rest()
        person.window.resize(1366, 768)
        for step in WIZARD_STEPS:
            person.go(step.id)
            person.wait()
            for label in person.window.findChildren(QLabel):
                if label.isVisible() and not label.wordWrap() and label is not person.window.top_bar.title:
                    needed = label.fontMetrics().horizontalAdvance(label.text().split("\n")[0])
                    assert needed <= label.width() + 1, (code, step.id, label.text())
            for button in person.window.findChildren(QAbstractButton):
                if button.isVisible() and button.text():
                    assert button.sizeHint().width() <= button.width() + 1, (code, step.id, button.text())


@pytest.mark.slow
def test_navigation_buttons_align_with_the_page_edges(open_window: OpenWindow) -> None:
    person = open_window()
    person.window.resize(1920, 1080)
    for plain in (True, False):
        person.session.set_plain(plain=plain)
        person.rest()
        for step in (StepId.BUDGET, StepId.WORKLOAD):
            person.go(step)
            view = person.window.view
            cards = [card for card in view.stack.currentWidget().findChildren(Card) if card.isVisible()]
            lefts, rights = zip(*map(_horizontal_extent, cards), strict=True)
            if plain:  # The questions have no Back. In expert mode, Next stands below the panel.
                assert max(rights) == _horizontal_extent(view.next_button)[1], step
            else:
                assert min(lefts) == _horizontal_extent(view.back_button)[0], step


def _horizontal_extent(widget: QWidget) -> tuple[int, int]:
    left = widget.mapToGlobal(widget.rect().topLeft()).x()
    return left, left + widget.width()


@pytest.mark.slow
def test_a_page_does_not_shift_when_it_becomes_scrollable(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.set_plain(plain=True)
    person.rest()
    person.go(StepId.EXISTING)
    page = person.window.view.stack.currentWidget()
    assert isinstance(page, Page)
    extents = set()
    for height, scrolls in ((700, True), (3000, False)):
        person.window.resize(1920, height)
        person.rest()
        assert page.verticalScrollBar().isEnabled() is scrolls
        extents.add(_horizontal_extent(page.widget()))
    assert len(extents) == 1


@pytest.mark.slow
def test_the_configurator_stacks_its_columns_in_a_narrow_window(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.open(sample.project(), None)
    person.session.set_language("de")
    person.rest()
    person.go(StepId.DESIGN)
    person.wait()
    page = configurator(person)
    for width, is_stacked in ((1440, False), (900, True)):
        person.window.resize(width, 700)
        person.rest()
        assert page.widget().width() <= page.viewport().width()
        assert (_horizontal_extent(page.picture)[0] == _horizontal_extent(page.hardware)[0]) is is_stacked
        for combo in filter(QComboBox.isVisible, page.hardware.findChildren(QComboBox)):
            is_whole = combo.fontMetrics().horizontalAdvance(combo.currentText()) <= combo.width() - 36
            assert is_whole or combo.currentText() in combo.toolTip()


@pytest.mark.slow
def test_the_grid_has_room_for_twelve_rows_and_the_preview_is_readable(open_window: OpenWindow) -> None:
    person = open_window()
    show_offer_page(person, sample.project())
    widths = {}
    for width in (1366, 1920):
        person.window.resize(width, 768 - 32)  # less a title bar
        click_tab(person, "prices")
        grid = items_tab(person).grid
        assert grid.viewport().height() >= 12 * grid.rowHeight(grid.model().rowCount() - 1)
        assert (grid.horizontalScrollBar().maximum(), current_offer_page(person).verticalScrollBar().maximum()) == (
            0,
            0,
        )
        widths[width] = open_documents(person).preview.width()
    assert 550 <= widths[1366] < widths[1920]


def test_hidden_widgets_take_no_column(qtbot: QtBot) -> None:
    columns = ResponsiveColumns(3, 100, fill=True)
    qtbot.addWidget(columns)
    widgets = [QLabel(name) for name in "abc"]
    for widget in widgets:
        columns.add(widget)
    columns.resize(400, 100)
    columns.show()
    widgets[0].hide()
    widgets[1].hide()
    columns.arrange_widgets()
    qtbot.waitUntil(lambda: widgets[2].width() == 400)


def test_a_long_note_wraps_onto_a_second_line(open_window: OpenWindow) -> None:
    metrics = QFontMetrics(themes.font(12))
    assert wrap_note("Hyperkonvergentes Ceph, Full Mesh", metrics, 164) == [
        "Hyperkonvergentes Ceph,",
        "Full Mesh",
    ]
    assert wrap_note("1 Standort", metrics, 164) == ["1 Standort"]
    assert wrap_note("", metrics, 164) == []
    assert wrap_note("x" * 200, metrics, 164) == ["x" * 200]


@pytest.mark.slow
@pytest.mark.parametrize("width", [1150, 1366])
def test_the_project_title_fits_in_the_top_bar(open_window: OpenWindow, width: int) -> None:
    person = open_window()
    person.session.open(sample.project(), None)
    person.session.set_language("de")
    person.rest()
    person.window.resize(width, 700)
    person.rest()
    top_bar = person.window.top_bar
    assert top_bar.title.fontMetrics().horizontalAdvance(top_bar.title.text()) <= top_bar.title.width()
    undo = next(button for button in top_bar.findChildren(QToolButton) if button.accessibleName() == "Rückgängig")
    assert undo.isVisible()
    assert not undo.icon().isNull()
    assert undo.toolTip().startswith("Rückgängig")


@pytest.mark.slow
def test_elided_names_appear_in_full_in_tooltips(open_window: OpenWindow) -> None:
    person = open_window()
    name = "A company of a rather long name & sons"
    person.session.open(sample.project(name), None)
    person.wait()
    assert name in person.window.top_bar.title.toolTip()
    person.go(StepId.AVAILABILITY)
    person.choose_backup("backup-product")
    person.fill("backup.product", name)
    assert name in person.step(StepId.AVAILABILITY).toolTip()
    assert name in person.step(StepId.AVAILABILITY).accessibleName()


@pytest.mark.slow
def test_user_supplied_names_are_shown_as_plain_text(open_window: OpenWindow) -> None:
    name = "<b>Müller</b> & =cmd|'x' \u05e9\u05dc\u05d5\u05dd \U0001f600 " + "long " * 60
    person = open_window()
    person.session.open(sample.project(name), None)
    person.fill("customer.contact", "<i>Eva</i>")
    person.wait()
    for step in WIZARD_STEPS:
        person.go(step.id)
        person.wait()
        assert not person.window.grab().isNull()
        for label in person.window.findChildren(QLabel):
            if name[:10] in label.text():
                assert label.textFormat() is Qt.TextFormat.PlainText
    person.go(StepId.AVAILABILITY)
    person.choose_backup("backup-product")
    person.fill("backup.product", "<b>Veeam</b>")
    assert "<b>" not in person.step(StepId.AVAILABILITY).toolTip().replace("&lt;b&gt;", "")
    assert person.window.width() <= 1440


@pytest.mark.slow
def test_the_theme_can_be_switched(open_window: OpenWindow, theme: Theme) -> None:
    person = open_window()
    menu = person.window.top_bar.mode_button.menu()
    next(action for action in menu.actions() if action.text() == "Dark theme").trigger()
    try:
        assert themes.colour("paper") == QColor(load_colours(ThemeMode.DARK)["paper"])
        # The theme is applied in steps; nothing is painted until the whole window has the new colours.
        assert not person.window.content.updatesEnabled()
        person.click(person.step(StepId.SITES))
        person.qtbot.waitUntil(lambda: not theme.busy)
        assert person.window.content.updatesEnabled()
        assert person.window.view.step is StepId.SITES
        sheets = [widget.styleSheet() for widget in person.window.findChildren(QWidget) if widget.styleSheet()]
        assert all(load_colours(ThemeMode.DARK)["paper"] in sheet and "@" not in sheet for sheet in sheets)
        assert person.session.services.preferences.get("theme") == "dark"
        theme.set_mode(ThemeMode.SYSTEM)
        assert theme.effective_mode in (ThemeMode.LIGHT, ThemeMode.DARK)
    finally:
        theme.set_mode(ThemeMode.LIGHT)


@pytest.mark.slow
def test_every_control_is_styled_by_the_theme(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.open(sample.project(), None)
    kinds = (QLabel, QAbstractButton, QLineEdit, QComboBox, QTableView, QScrollBar)
    for plain in (False, True):
        person.session.set_plain(plain=plain)
        person.wait()
        for step in WIZARD_STEPS:
            person.go(step.id)
            person.wait()
            controls = [
                control for kind in kinds for control in person.window.findChildren(kind) if control.isVisible()
            ]
            # The line edit of an editable combo box is painted with the combo box.
            controls = [control for control in controls if not isinstance(control.parent(), QComboBox)]
            unstyled = [control for control in controls if not control.testAttribute(Qt.WidgetAttribute.WA_StyleSheet)]
            assert not unstyled, (step.id, unstyled)


@pytest.mark.slow
def test_the_table_model_passes_the_qt_model_tester(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.open(sample.project(), None)
    model = RowsModel(person.session, "workload.groups", guest_columns())
    tester = QAbstractItemModelTester(model, QAbstractItemModelTester.FailureReportingMode.Fatal)
    model.refresh()
    model.replace_rows(model.rows[:2], Text("rows"))
    model.refresh()
    assert model.rowCount() == 2
    tester.deleteLater()
    model.deleteLater()


@pytest.mark.slow
def test_the_panel_is_hidden_in_a_narrow_window(open_window: OpenWindow) -> None:
    person = open_window()
    person.window.resize(900, 600)
    QApplication.processEvents()
    assert not person.window.view.panel.isVisible()
    person.window.resize(1300, 700)
    QApplication.processEvents()
    assert person.window.view.panel.isVisible()


@pytest.mark.slow
def test_every_step_can_be_rendered(qapp: QApplication, theme: Theme, tmp_path: Path) -> None:
    options = Namespace(languages=["de"], modes=["light"], sizes=["1366x768"], steps=["1", "6"], full=True)
    render_screenshots(qapp, theme, fakes.services(), sample.project(), tmp_path, options)
    views = ("all-rows", "sizing", "alternatives", "pinned")
    assert {path.name.removesuffix("-de-light-1366x768.png") for path in tmp_path.glob("*.png")} == {
        "1-workload",
        "1-workload-unfolded",
        "6-design",
        *(f"6-design-{view}" for view in views),
    }
