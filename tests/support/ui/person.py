"""A simulated user who types, clicks, presses keys and reads the window."""

from __future__ import annotations

import re
from typing import cast

from PySide6.QtCore import QEvent, QPoint, Qt
from PySide6.QtGui import QAction, QKeyEvent, QKeySequence, QTextDocumentFragment
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QAbstractButton, QApplication, QComboBox, QLabel, QLineEdit, QMenu, QWidget
from pytestqt.qtbot import QtBot
from shiboken6 import isValid

from tests.support.ui.fakes import Answers
from tests.support.ui.waiting import finish_layouts, wait_while
from wizard.flow.steps import StepId, shown_step
from wizard.project.witness import WITNESS_HOSTS
from wizard.ui.branding.tool import BrandingTool
from wizard.ui.current_setup.bases import SizingBases
from wizard.ui.current_setup.witness import WitnessField
from wizard.ui.prices.tool import PricesTool
from wizard.ui.rules.standard import RuleWaivers
from wizard.ui.rules.table import RulesCard
from wizard.ui.rules.tool import RulesTool
from wizard.ui.runtime.scheduler import StepScheduler
from wizard.ui.shell.rail import StepButton
from wizard.ui.shell.window import MainWindow
from wizard.ui.state.pricer import BackgroundPricer
from wizard.ui.widgets.collapsible import LinkedSection, closed_sections_around
from wizard.ui.widgets.fields.form import FormField
from wizard.ui.widgets.fields.project_fields import FoldedSection
from wizard.ui.widgets.fields.segments import SegmentField
from wizard.ui.widgets.priced_list import PricedList
from wizard.ui.widgets.results.figure_button import FigureButton
from wizard.ui.widgets.tables.table import RowsTable

_PRICING_TIMEOUT_MS = 180_000


def _busy_schedulers(window: QWidget) -> list[StepScheduler]:
    return [scheduler for scheduler in window.findChildren(StepScheduler) if scheduler.busy]


def has_pending_steps(window: QWidget) -> bool:
    """Return whether any of the window's step schedulers is still building or updating widgets."""
    return bool(_busy_schedulers(window))


def wait_for_pending_steps(window: QWidget) -> bool:
    """Wait until the window is fully built and updated; return False on timeout."""
    schedulers: list[StepScheduler] = []

    def is_busy() -> bool:
        # Searching the window is slow, so search again only when the known schedulers have finished.
        if not any(isValid(scheduler) and scheduler.busy for scheduler in schedulers):
            schedulers[:] = _busy_schedulers(window)
        return bool(schedulers)

    return wait_while(is_busy)


def displayed_text(widget: QLabel | QAbstractButton) -> str:
    """Return the text as displayed, without markup such as link targets."""
    is_rich = isinstance(widget, QLabel) and widget.textFormat() is Qt.TextFormat.RichText
    return QTextDocumentFragment.fromHtml(widget.text()).toPlainText() if is_rich else widget.text()


class Person:
    """A simulated user who drives the window through widgets and keys only."""

    def __init__(self, qtbot: QtBot, window: MainWindow) -> None:
        self.qtbot = qtbot
        self.window = window
        self.session = window.session
        self.answers = cast("Answers", window.dialogs)

    # --- actions ---

    def press(self, keys: str) -> None:
        """Send a key sequence to the focused widget."""
        QTest.keySequence(self.focus(), QKeySequence(keys))
        self.rest()

    def write(self, text: str) -> None:
        """Type text into the focused widget."""
        for letter in text:
            if letter.isascii():
                QTest.keyClick(self.focus(), letter)
            else:
                # QTest supports only ASCII keys and aborts on others.
                for kind in (QEvent.Type.KeyPress, QEvent.Type.KeyRelease):
                    event = QKeyEvent(kind, 0, Qt.KeyboardModifier.NoModifier, letter)
                    QApplication.sendEvent(self.focus(), event)
        self.rest()

    def write_fields(self, *texts: str) -> None:
        """Type each text, and press Tab after it."""
        for text in texts:
            self.write(text)
            self.press("Tab")

    def click(self, widget: QWidget) -> None:
        """Click the centre of a visible widget."""
        assert widget.isVisible(), widget
        assert widget.isEnabled(), widget
        self.qtbot.mouseClick(widget, Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier, widget.rect().center())
        self.rest()

    def go(self, step: StepId) -> None:
        """Click a step of the rail."""
        shown = shown_step(step, plain=self.session.plain).id
        self.click(self.found(StepButton, f"step-{shown}"))
        assert self.window.view.step is shown

    def choose_backup(self, key: str) -> None:
        """Choose an entry of the Backup list, or click a segment below it."""
        targets = self.found(QComboBox, "backup-target")
        index = targets.findData(key)
        if index < 0:
            self.click(self.found(QAbstractButton, f"choose-{key}"))
        else:
            targets.setCurrentIndex(index)
            targets.activated.emit(index)
        self.wait()

    def open_site_details(self) -> None:
        """Go to the Sites step and expand its tables."""
        self.go(StepId.SITES)
        self.click(self.found(QAbstractButton, "more-answers"))

    def fill(self, path: str, text: str) -> None:
        """Replace a field's text by typing."""
        line = self.line(path)
        line.setFocus()
        self.press("Ctrl+A")
        self.press("Del")
        self.write(text)

    def choose(self, path: str, words: str) -> None:
        """Select a drop-down entry with the keyboard, or click a segment."""
        if isinstance(field := self.field(path), SegmentField):
            self.click(next(button for button in field.buttons.values() if words.startswith(button.text())))
            return
        combo = self.field(path).findChild(QComboBox)
        assert combo is not None
        combo.setFocus()
        rows = [combo.itemText(row) for row in range(combo.count())]
        if isinstance(combo, PricedList):
            QTest.keyClick(combo, Qt.Key.Key_Down)
            combo.view().setCurrentIndex(combo.model().index(rows.index(words), 0))
            QTest.keyClick(combo.view(), Qt.Key.Key_Return)
            self.wait()
            return
        offset = rows.index(words) - combo.currentIndex()
        for _ in range(abs(offset)):
            if combo.currentText() != words:  # a list may skip entries that are not possible
                QTest.keyClick(combo, Qt.Key.Key_Down if offset > 0 else Qt.Key.Key_Up)
        self.rest()

    def answer_proposal(self, subject: str, answer: str) -> None:
        """Choose an answer under “What moves”."""
        answers = self.found(QComboBox, f"answer-{subject}")
        answers.setCurrentIndex(answers.findData(answer))
        answers.activated.emit(answers.currentIndex())
        self.wait()

    def cell(self, path: str, row: int, column: int, text: str) -> None:
        """Type into a cell of a table, as in a spreadsheet."""
        view = self.table(path).view
        if view.isColumnHidden(column):
            self.click(self.found(QAbstractButton, "more-columns"))
        index = view.model().index(row, column)
        view.scrollTo(index)
        centre = view.visualRect(index).center()
        # Clicking the current cell opens its editor after a delay, and F2 is ignored until then.
        if view.currentIndex() != index:
            self.qtbot.mouseClick(view.viewport(), Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier, centre)
        view.setFocus()
        QTest.keyClick(view, Qt.Key.Key_F2)
        self.press("Ctrl+A")
        self.press("Del")
        self.write(text)
        self.press("Return")

    def use_table_menu(self, table: RowsTable, text: str) -> None:
        """Choose an entry of a table's context menu."""
        table.view.setFocus()
        self.press("Shift+F10")
        [menu] = [menu for menu in table.findChildren(QMenu) if menu.isVisible()]
        menu.setActiveAction(next(action for action in menu.actions() if action.text() == text))
        QTest.keyClick(menu, Qt.Key.Key_Return)
        self.rest()

    def open_rules(self) -> RulesTool:
        """Open the planning rules."""
        return self.open_tool(RulesTool, "Ctrl+Shift+R")

    def select_row(self, path: str, row: int) -> None:
        """Click the first cell of a row."""
        view = self.table(path).view
        centre: QPoint = view.visualRect(view.model().index(row, 0)).center()
        self.qtbot.mouseClick(view.viewport(), Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier, centre)

    def rest(self) -> None:
        """Wait until the visible widgets are fully built and have their final places."""
        assert wait_for_pending_steps(self.window)
        active = QApplication.activeWindow()
        if active is None or not active.isVisible():
            # The offscreen platform does not restore focus after a popup or dialog closes.
            self.window.activateWindow()
        assert wait_for_pending_steps(self.window)  # a result may have arrived meanwhile
        finish_layouts()

    def wait(self) -> None:
        """Wait until the design and all visible prices are there, and no file is being read or written."""
        self.wait_for_design()
        pricers = [pricer for pricer in self.window.findChildren(BackgroundPricer) if pricer.busy]
        if pricers:
            assert wait_while(lambda: any(isValid(pricer) and pricer.busy for pricer in pricers), _PRICING_TIMEOUT_MS)
            self.wait()  # A price may show a further view, or release a click that has waited for it.

    def wait_for_design(self) -> None:
        """Wait only for the sizing and the files, for a test of what happens while prices are still to come."""
        assert wait_while(lambda: self.session.busy or self.session.sizing.awaits_verdict or self.window.files.busy)
        self.rest()

    def open_tool[Tool: (BrandingTool, PricesTool, RulesTool)](self, kind: type[Tool], keys: str) -> Tool:
        """Open a tool by its shortcut and wait until it has loaded."""
        self.window.activateWindow()
        self.qtbot.waitUntil(self.window.isActiveWindow)
        self.window.setFocus()
        self.press(keys)
        tool = self.window.tools.current
        assert isinstance(tool, kind)
        self.settle(tool)
        return tool

    def settle(self, tool: BrandingTool | PricesTool | RulesTool) -> None:
        """Wait until a tool has finished loading, rendering and saving."""
        assert wait_while(lambda: tool.busy or getattr(tool, "waiting", False))
        self.rest()

    # --- queries ---

    def focus(self) -> QWidget:
        """Return the focused widget."""
        return QApplication.focusWidget() or self.window

    def found[Widget: QWidget](self, kind: type[Widget], name: str) -> Widget:
        """Return the visible widget with the given object name."""
        return self._only_visible(self.window.findChildren(kind, name), name)

    def _only_visible[Widget: QWidget](self, widgets: list[Widget], name: str) -> Widget:
        """Return the one visible widget, first opening the step's folded questions if it is among them."""
        if not any(widget.isVisible() for widget in widgets):
            for section in (section for widget in widgets for section in closed_sections_around(widget) or ()):
                if isinstance(section, FoldedSection):
                    self.click(section.button)
                elif isinstance(section, LinkedSection):
                    section.button.setChecked(True)
                    self.rest()
        visible = [widget for widget in widgets if widget.isVisible()]
        assert len(visible) == 1, (name, visible)
        return visible[0]

    def example(self, name: str) -> QAbstractButton:
        """Open the examples of the start page, and return the tile of one."""
        self.choose_task("start-examples")
        return self.found(QAbstractButton, f"template-{name}")

    def choose_task(self, name: str) -> None:
        """Begin a task on the start page. The desk has most of them in a menu."""
        page = self.window.start_page
        if buttons := [button for button in page.findChildren(QAbstractButton, name) if button.isVisible()]:
            self.click(buttons[0])
        else:
            page.findChild(QAction, name).trigger()
            self.rest()

    def open_document(self, document: str = "offer") -> None:
        """Go to Documents, and select a document."""
        if not self.window.content.shows_documents:
            self.go(StepId.OFFER)
            self.click(self.found(QAbstractButton, "tab-documents"))
        entry = self.window.findChild(QAction, f"document-{document}")
        if entry is None:
            self.click(self.found(QAbstractButton, f"document-{document}"))
        else:
            assert entry.isEnabled()
            entry.trigger()
        self.wait()

    def save_document(self, document: str = "offer") -> None:
        """Save a document without finalising it."""
        self.open_document(document)
        self.press("Ctrl+E")
        self.wait()

    def field(self, path: str) -> FormField:
        """Return the form field for a project path; for the customer's details, first go to where they are."""
        is_shown = any(field.isVisible() for field in self.window.findChildren(FormField, path))
        if path.split(".")[0] in ("title", "customer") and not is_shown and not self.session.plain:
            self.open_document()
        return self.found(FormField, path)

    def line(self, path: str) -> QLineEdit:
        """Return the line edit of a form field."""
        line = self.field(path).findChild(QLineEdit)
        assert line is not None
        return line

    def table(self, path: str) -> RowsTable:
        """Return the visible table for a project path."""
        return self._only_visible([table for table in self.window.findChildren(RowsTable) if table.path == path], path)

    def figure(self, key: str) -> str:
        """Return the text of a figure in the panel."""
        return self.window.view.panel.figures[key].value.text()

    def price(self) -> str:
        """Return the visible total: in the panel, or on the configurator."""
        return self.found(FigureButton, "figure-price").value.text()

    def step(self, step: StepId) -> StepButton:
        """Return a step's button in the rail."""
        return next(button for button in self.window.view.rail.buttons if button.step.id is step)

    def paths(self) -> set[str]:
        """Return the project paths that the page edits through form fields, table columns and rule lists."""
        page = self.window.tools.current or self.window.view.stack.currentWidget()
        field_paths = {re.sub(r"\.\d+\.", ".", field.path) for field in page.findChildren(FormField)}
        if page.findChildren(WitnessField):
            field_paths.update(WITNESS_HOSTS)
        for table in page.findChildren(RowsTable):
            field_paths |= {f"{table.path}.{field}" for column in table.model.columns for field in column.fields}
        return field_paths | {
            rules.path for kind in (RulesCard, RuleWaivers, SizingBases) for rules in page.findChildren(kind)
        }

    def words(self, inside: QWidget | None = None) -> str:
        """Return the text of all visible labels on the page."""
        labels = (inside or self.window.view.stack.currentWidget()).findChildren(QLabel)
        return "\n".join(displayed_text(label) for label in labels if label.isVisible())
