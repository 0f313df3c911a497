"""Widgets that are not built yet, or deleted already, get no signal."""

import pytest
from PySide6.QtCore import QEvent, QMetaMethod, QObject
from PySide6.QtWidgets import QAbstractButton, QApplication

from tests.support.ui.at_offer import click_tab, open_documents
from tests.support.ui.person import Person
from wizard.flow.steps import WIZARD_STEPS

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
