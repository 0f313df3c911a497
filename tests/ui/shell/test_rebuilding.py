"""Widgets that are not built yet, or deleted already, get no signal."""

import pytest
from PySide6.QtCore import QEvent, QMetaMethod, QObject
from PySide6.QtWidgets import QAbstractButton, QApplication
from shiboken6 import isValid

from tests.support.ui.at_offer import click_tab, open_documents
from tests.support.ui.person import Person
from wizard.flow.steps import WIZARD_STEPS, StepId

pytestmark = pytest.mark.slow
TOOLS = ("prices", "quote", "drill", "capacity", "rules", "branding", "tender", "handover")


def count_receivers(person: Person) -> dict[tuple[int, str], int]:
    """Count the receivers of each signal of the objects that outlast a rebuild of the window."""
    window = person.window
    session = person.session
    lasting = [window.exports, window.files, window.tools, session]
    counts = {}
    for sender in lasting:
        meta = sender.metaObject()
        for method in map(meta.method, range(QObject.staticMetaObject.methodCount(), meta.methodCount())):
            if method.methodType() == QMetaMethod.MethodType.Signal:
                signature = method.methodSignature().data().decode()
                counts[id(sender), signature] = sender.receivers(f"2{signature}")
    return counts


def change_mode(person: Person, kept: list[QObject]) -> None:
    # Python's collector may keep a deleted widget for long, and with it a connection that Qt does not remove.
    kept += person.window.findChildren(QObject)
    person.session.set_plain(plain=not person.session.plain)
    person.wait()
    QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)


def test_no_lasting_signal_stays_connected_to_a_deleted_page_or_tool(person: Person) -> None:
    kept: list[QObject] = []
    change_mode(person, kept)
    before = count_receivers(person)
    for step in WIZARD_STEPS:
        person.window.view.go_to_step(step.id)
        person.wait()
    change_mode(person, kept)
    for step in WIZARD_STEPS:
        person.go(step.id)
    click_tab(person, "running")
    open_documents(person)
    for tool in TOOLS:
        getattr(person.window.tools, f"open_{tool}")()
        opened = person.window.tools.current
        person.qtbot.waitUntil(lambda opened=opened: opened.is_ready, timeout=30_000)
        kept += [opened, *opened.findChildren(QObject)]
        opened.reject()
    change_mode(person, kept)
    assert count_receivers(person) == before


def rebuild_until_replaced(person: Person) -> None:
    """Run a rebuild until the new content is shown; the old pages have yet to be deleted."""
    window = person.window
    old = window.content
    window._start_rebuild()
    while window.content is old:
        window._rebuild_scheduler._run_next_step()


@pytest.mark.parametrize("plain", [False, True])
def test_replaced_pages_get_no_signal_while_they_are_deleted_one_by_one(person: Person, plain: bool) -> None:
    window = person.window
    session = person.session
    open_documents(person)
    session.set_plain(plain=plain)
    person.go(StepId.WORKLOAD)
    person.go(StepId.DESIGN)
    old_view = window.view
    pages = list(old_view.pages.values())
    rebuild_until_replaced(person)
    interruptions = 0
    while window._rebuild_scheduler.busy:
        QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
        if not all(map(isValid, pages)):
            interruptions += 1
            window.files.busy_changed.emit("Writing …")
            window.files.busy_changed.emit("")
            session.project_changed.emit()
            session.assessed.emit()
            session.navigation.documents_requested.emit()
            session.navigation.offer_tab_requested.emit("prices")
            session.navigation.step_requested.emit(StepId.SITES)
            session.navigation.field_requested.emit(StepId.WORKLOAD, "workload.groups")
            session.navigation.alternatives_requested.emit()
        window._rebuild_scheduler._run_next_step()
    person.wait()
    assert interruptions == len(pages)
    assert window.view.step is StepId.DESIGN


def test_a_file_operation_stays_visible_through_a_rebuild(person: Person) -> None:
    open_documents(person)
    person.window.files.busy_changed.emit("Writing …")
    rebuild_until_replaced(person)
    person.wait()
    footer = person.window.view.pages[StepId.OFFER].documents.footer
    assert footer.busy_bar.isVisible()
    assert not footer.main_button.isEnabled()
    person.window.files.busy_changed.emit("")
    assert not footer.busy_bar.isVisible()


def test_a_tool_takes_no_click_until_it_is_built(person: Person) -> None:
    person.window.tools.open_prices()
    tool = person.window.tools.current
    while not hasattr(tool, "bundled_button"):
        tool.scheduler._run_next_step()
    assert not tool.is_ready
    assert [button.text() for button in tool.findChildren(QAbstractButton) if button.isEnabled()] == ["Cancel"]
    person.qtbot.waitUntil(lambda: tool.is_ready, timeout=30_000)
    assert tool.open_button.isEnabled()
    tool.reject()
