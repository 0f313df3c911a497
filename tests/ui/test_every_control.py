"""Operate every drop-down, checkbox and button of every page by keyboard, then export."""

import logging
from collections import Counter

import pytest
from PySide6.QtCore import Qt, QTimer
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QAbstractButton, QApplication, QComboBox, QDialog, QMenu
from shiboken6 import isValid

from tests.support.inventory.imported_projects import draft_project
from tests.support.inventory.small_estate import estate
from tests.support.ui.at_offer import EXAMPLE
from tests.support.ui.waiting import wait_while
from wizard.flow.steps import WIZARD_STEPS, StepId, shown_steps
from wizard.model.inputs.answers import with_answer
from wizard.model.values.text import Text
from wizard.offer.items.position_edits import change_terms
from wizard.persistence.projects import read_project
from wizard.project.answers import remove_sites
from wizard.ui.runtime.worker import Worker

MAX_LIST_ENTRIES = 4
"""Only this many entries are selected in long lists, such as countries and rules."""


class ControlWalker:
    def __init__(self, person, list_entries=MAX_LIST_ENTRIES):
        self.person = person
        self.project = person.session.project
        self.list_entries = list_entries
        self.operated = Counter()

    def page(self, step):
        """Operate the page's controls, depth-first into those that a tab, section or answer reveals."""
        self.person.go(step)
        self.person.wait()
        self.explore(step, set(), self.project)

    def explore(self, step, seen, project):
        new_keys = [key for key in self.controls() if key not in seen]
        seen.update(new_keys)
        # Tabs, the choice of a document and Close hide controls, so they come last.
        for key in sorted(new_keys, key=lambda key: key[1].startswith(("tab-", "document-", "close-"))):
            if (control := self.controls().get(key)) is None:
                continue
            self.operate(control)
            if self.person.window.view.step is not step:
                self.person.go(step)
            # Recurse into a changed project only on form pages: result pages would offer new buttons endlessly.
            if step in {spec.id for spec in WIZARD_STEPS[:-2]} and project is self.project:
                self.explore(step, seen, self.person.session.project)
            self.person.session.apply_change(project, Text("Undo"))
            self.settle()
            if project is self.project:
                self.explore(step, seen, project)

    def controls(self):
        page = self.person.window.view.stack.currentWidget()
        counts = Counter()
        by_key = {}
        for control in (*page.findChildren(QComboBox), *page.findChildren(QAbstractButton)):
            if control.isVisible() and control.isEnabled():
                name = (type(control).__name__, control.objectName(), control.accessibleName())
                counts[name] += 1
                by_key[*name, counts[name]] = control
        return by_key

    def operate(self, control):
        self.operated[isinstance(control, QComboBox)] += 1
        keys = [Qt.Key.Key_Space]
        if isinstance(control, QComboBox):
            keys = [Qt.Key.Key_Home] + [Qt.Key.Key_Down] * min(control.count() - 1, self.list_entries)
        control.setFocus()
        for key in keys:
            if isValid(control):
                QTest.keyClick(control, key)
                self.person.wait_for_design()
        self.settle()
        for dialog in self.person.window.findChildren(QDialog):
            if dialog.isVisible():
                dialog.reject()
        while popup := QApplication.activePopupWidget():
            popup.close()

    def settle(self):
        """Wait for what a control has started. Pricing all choices each time would take many times as long."""
        self.person.wait_for_design()
        workers = self.person.window.findChildren(Worker)
        assert wait_while(lambda: any(isValid(worker) and worker.busy for worker in workers))
        self.person.rest()


def choose_from_menu():
    """Select the first entry of a button's menu, which runs its own event loop."""
    if isinstance(menu := QApplication.activePopupWidget(), QMenu):
        for key in (Qt.Key.Key_Down, Qt.Key.Key_Return):
            QTest.keyClick(menu, key)


def small_example(name):
    """Return an example with at most two sites: further branches add time but no controls."""
    project = change_terms(read_project(EXAMPLE.with_stem(name)), vendor="Example Systems")
    dropped = {site.name for site in project.sites[2:]}
    groups = tuple(group for group in project.workload.groups if group.site not in dropped)
    return remove_sites(with_answer(project, "workload.groups", groups), set(range(2, len(project.sites))))


@pytest.mark.slow
def test_no_control_of_an_import_raises(person):
    person.session.open(draft_project(estate()), None)
    walker = ControlWalker(person)
    walker.page(StepId.WORKLOAD)
    assert person.answers.reports == []
    assert walker.operated[False] > 12


@pytest.mark.slow
@pytest.mark.parametrize(
    ("example", "mode", "steps"),
    [
        ("small-company-ha", "expert", None),
        ("fleet", "plain", None),
        # These add controls only to some steps.
        ("server-check", "expert", (StepId.EXISTING, StepId.DESIGN, StepId.OFFER)),
        ("fleet", "expert", (StepId.SITES, StepId.DESIGN, StepId.OFFER)),
    ],
    ids=["cluster", "self-assessment", "existing servers", "fleet"],
)
def test_no_control_raises(person, caplog, example, mode, steps):
    person.session.open(small_example(example), None)
    person.session.set_plain(plain=mode == "plain")
    person.wait()
    menu_timer = QTimer(person.window, interval=50)
    menu_timer.timeout.connect(choose_from_menu)
    menu_timer.start()
    # The other examples have the same lists, and take several times as long to size after each entry.
    walker = ControlWalker(person, MAX_LIST_ENTRIES if example == "small-company-ha" else 1)
    try:
        for step in steps or [step.id for step in shown_steps(plain=mode == "plain")]:
            walker.page(step)
    finally:
        menu_timer.stop()
    person.session.documents.set_order(kinds=("pdf", "xlsx"))
    if not person.session.plain:
        person.open_document()
    person.press("Ctrl+E")
    person.wait()
    assert person.answers.reports == []
    assert [record for record in caplog.records if record.levelno >= logging.ERROR] == []
    assert person.window.exports.written_files[0].read_bytes().startswith(b"%PDF")
    lists, buttons = (0, 12) if mode == "plain" else (5, 50)
    assert walker.operated[True] >= lists
    assert walker.operated[False] > buttons
