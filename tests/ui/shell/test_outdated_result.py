"""Between an edit and its result, the window dims the last figures and shows no others."""

from __future__ import annotations

import re
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from datetime import date
from threading import Event

import pytest
from PySide6.QtCore import QEvent, QObject
from PySide6.QtGui import QColor
from PySide6.QtWidgets import QApplication, QLabel, QWidget

from tests.support.days import DAY
from tests.support.ui.contrast import contrast_ratio
from tests.support.ui.person import Person
from tests.support.ui.waiting import wait_while
from wizard.app import build_services
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.project import Project
from wizard.model.results.assessment import Assessment
from wizard.model.values.text import Text
from wizard.ui.shell import result_announcer
from wizard.ui.shell.rail import StepButton
from wizard.ui.state import sizing as sizing_module
from wizard.ui.theme import ThemeMode, colour
from wizard.ui.widgets.results.dimmer import Dimmer

pytestmark = pytest.mark.slow


def project_of(vms: int) -> Project:
    group = {"name": "servers", "count": vms, "vcpus": 4, "memory": "16 GiB", "disk": "100 GiB"}
    fields = {"title": "VMs", "customer": {"name": "Fictitious Ltd"}, "workload": {"groups": [group]}}
    return Project.model_validate({"format": "rackwright-project/1", **fields})


def is_dimmed(widget: QWidget) -> bool:
    return any(
        dimmer.isVisible() and dimmer.geometry() == parent.rect() and (parent is widget or parent.isAncestorOf(widget))
        for dimmer in widget.window().findChildren(Dimmer)
        if (parent := dimmer.parentWidget())
    )


class HeldSizing:
    """A window with 500 VMs, whose next sizing lasts as long as the test wants."""

    def __init__(self, open_window) -> None:
        self._services = build_services()
        self._released = Event()
        self._released.set()
        self.person: Person = open_window(replace(self._services, today=lambda: DAY, size=self._size))
        self.person.window.resize(1440, 900)
        self.person.session.open(project_of(500), None)
        self.person.wait()

    def _size(self, project: Project, on: date, **options: bool) -> Assessment:
        self._released.wait(60)
        return self._services.size(project, on, **options)

    @contextmanager
    def outdated_by(self, project: Project) -> Iterator[None]:
        """Apply an edit, and deliver its result after the block."""
        session = self.person.session
        self._released.clear()
        try:
            session.apply_change(project, Text("Count"))
            assert wait_while(lambda: not session.sizing.is_outdated)
            self.person.rest()
            yield
        finally:
            self._released.set()
        self.person.wait()


class PaintRecorder(QObject):
    """Records each text that a label is painted with, and whether it is dimmed."""

    def __init__(self, label: QLabel) -> None:
        super().__init__(label)
        self._label = label
        self.painted: set[tuple[str, bool]] = set()
        label.installEventFilter(self)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if event.type() == QEvent.Type.Paint:
            self.painted.add((self._label.text(), is_dimmed(self._label)))
        return False


@pytest.fixture
def sizing(open_window) -> HeldSizing:
    return HeldSizing(open_window)


@pytest.mark.parametrize(
    ("step", "plain", "label_name"),
    [
        (StepId.WORKLOAD, False, "panel-price"),
        (StepId.DESIGN, False, None),
        (StepId.OFFER, False, "offer-total-net"),
        (StepId.WORKLOAD, True, "so-far"),
        (StepId.DESIGN, True, "estimated-price"),
    ],
)
def test_reducing_500_vms_to_300_shows_only_the_dimmed_and_the_final_total(sizing, step, plain, label_name):
    person = sizing.person
    person.session.set_plain(plain=plain)
    person.rest()
    person.go(step)
    label = person.found(QLabel, label_name) if label_name else person.window.view.pages[step].price.value
    old = label.text()
    old_total = person.session.offer_total()
    recorder = PaintRecorder(label)
    with sizing.outdated_by(project_of(300)):
        assert {text for text, _ in recorder.painted} == {old}
        recorder.painted.clear()
        amount = re.search(r"\d+,\d{3}", old)[0]
        labels = person.window.findChildren(QLabel)
        assert all(is_dimmed(other) for other in labels if other.isVisible() and amount in other.text())
        assert not any(amount in button.note for button in person.window.findChildren(StepButton))
        assert person.window.view.status.text() == "Updating …"
    final = label.text()
    assert person.session.offer_total() < old_total
    assert plain or f"{int(person.session.offer_total()) // 1000:,}," in final
    assert (final, False) in recorder.painted
    assert recorder.painted <= {(old, True), (final, True), (final, False)}
    assert not any(dimmer.isVisible() for dimmer in person.window.findChildren(Dimmer))
    assert not person.window.view.status.isVisible()


def test_a_page_that_is_opened_during_the_sizing_is_dimmed(sizing):
    with sizing.outdated_by(project_of(300)):
        sizing.person.go(StepId.OFFER)
        total = sizing.person.found(QLabel, "offer-total-net")
        assert is_dimmed(total)
        sizing.person.click(sizing.person.window.view.next_button)
        preview = sizing.person.window.view.pages[StepId.OFFER].documents.preview
        assert (preview.status.text(), preview.busy) == ("Updating …", False)
        sizing.person.go(StepId.WORKLOAD)
    sizing.person.go(StepId.OFFER)
    assert not is_dimmed(total)
    assert preview.status.text() != "Updating …"


def test_a_result_within_the_delay_dims_nothing(open_window, monkeypatch):
    monkeypatch.setattr(sizing_module, "_OUTDATED_DELAY_MS", 600_000)
    person = HeldSizing(open_window).person
    person.go(StepId.WORKLOAD)
    recorder = PaintRecorder(person.window.view.panel.price)
    person.session.apply_change(project_of(300), Text("Count"))
    person.wait()
    assert {dimmed for _, dimmed in recorder.painted} == {False}


def test_typing_a_name_dims_nothing_however_long_the_sizing_takes(open_window, monkeypatch):
    monkeypatch.setattr(sizing_module, "_OUTDATED_DELAY_MS", 0)
    person = HeldSizing(open_window).person
    signals = []
    person.session.result_outdated.connect(lambda: signals.append("outdated"))
    person.fill("customer.name", "Example")
    person.wait()
    assert not signals
    person.session.apply_change(project_of(300), Text("Count"))
    person.wait()
    assert signals


def test_opening_another_project_ends_the_dimming(sizing):
    person = sizing.person
    person.go(StepId.WORKLOAD)
    with sizing.outdated_by(project_of(300)):
        person.session.open(project_of(10), None)
        person.rest()
        assert not is_dimmed(person.window.view.panel.topology)
        assert not person.window.view.status.isVisible()


def test_screen_readers_hear_the_start_and_the_end_of_an_update(sizing, monkeypatch):
    heard = []
    monkeypatch.setattr(result_announcer, "announce", lambda text, topic: heard.append(text))
    with sizing.outdated_by(project_of(300)):
        assert heard == ["Updating …"]
    assert " less; " in heard[-1]
    heard.clear()
    with sizing.outdated_by(with_answer(project_of(300), "offer.valid_days", 10)):
        pass
    assert heard == ["Updating …", "The figures are up to date."]


@pytest.mark.parametrize("mode", [ThemeMode.LIGHT, ThemeMode.DARK])
def test_a_dimmed_price_is_paler_but_readable(sizing, theme, mode):
    person = sizing.person
    price = sizing.person.window.view.panel.price

    def contrast() -> float:
        area = price.rect().translated(price.mapTo(person.window, price.rect().topLeft()))
        image = person.window.grab(area).toImage()
        pixels = {image.pixel(x, y) for x in range(image.width()) for y in range(image.height())}
        return max(contrast_ratio(QColor(pixel).name(), colour("paper").name()) for pixel in pixels)

    theme.set_mode(mode)
    try:
        person.go(StepId.WORKLOAD)
        assert wait_while(lambda: theme.busy)
        current = contrast()
        with sizing.outdated_by(project_of(300)):
            assert 4.5 <= contrast() < current / 2
    finally:
        theme.set_mode(ThemeMode.LIGHT)
        wait_while(lambda: theme.busy)
        QApplication.processEvents()
