"""Guidance that is visible on every page: the price, work in progress and the next step."""

from __future__ import annotations

import threading
from collections.abc import Callable
from datetime import date
from pathlib import Path

import pytest
from PySide6.QtWidgets import QLabel, QPushButton

from tests.support.documents import sample
from tests.support.ui import fakes
from tests.support.ui.at_configurator import configurator, wait_for_prices
from tests.support.ui.person import Person
from wizard.flow.steps import StepId
from wizard.model.inputs.project import Budget, Project
from wizard.model.results.assessment import Assessment
from wizard.ui.pages.offer import OfferPage

pytestmark = pytest.mark.slow


OpenWindow = Callable[..., Person]


def open_offer_page(open_window: OpenWindow) -> Person:
    person = open_window()
    person.window.resize(1400, 800)
    person.session.open(sample.project(), None)
    person.wait()
    person.go(StepId.OFFER)
    return person


def test_the_total_is_visible_on_every_offer_tab(open_window: OpenWindow) -> None:
    person = open_offer_page(open_window)
    page = person.window.view.pages[StepId.OFFER]
    assert isinstance(page, OfferPage)
    for tab in page.tab_buttons.values():
        if tab.isVisible():
            person.click(tab)
        assert person.price() == "155,837\xa0EUR"
        assert not page.price_head.total.visibleRegion().isEmpty()


def test_exactly_one_price_is_visible(open_window: OpenWindow) -> None:
    person = open_offer_page(open_window)
    person.go(StepId.AVAILABILITY)
    assert person.window.view.panel.isVisible()
    assert not [label for label in person.window.findChildren(QLabel, "offer-total") if label.isVisible()]
    person.go(StepId.DESIGN)
    assert configurator(person).price.isVisible()
    assert not person.window.view.panel.isVisible()
    assert not person.window.view.total_label.isVisible()
    person.go(StepId.AVAILABILITY)
    person.window.resize(1000, 700)
    person.rest()
    assert not person.window.view.panel.isVisible()
    assert "155,837\xa0EUR" in person.found(QLabel, "offer-total").text()


def test_no_prompt_for_guests_while_the_first_result_is_pending(open_window: OpenWindow) -> None:
    release = threading.Event()

    def slow_size(project: Project, on: date, **options: bool) -> Assessment:
        release.wait(20)
        return fakes.size(project, on)

    person = open_window(fakes.services(slow_size))
    person.window.resize(1400, 800)
    person.session.open(sample.project(), None)
    for step in (StepId.WORKLOAD, StepId.DESIGN, StepId.OFFER):
        person.go(step)
        text = person.words() + person.words(person.window.view.panel)
        assert "Nothing" not in text, step
        assert "nter VMs" not in text, step
        assert step is StepId.WORKLOAD or "Calculating" in text, step
    release.set()
    person.wait()
    assert "Calculating" not in person.words()


def test_the_plain_questions_end_with_two_ways_to_an_offer(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.set_plain(plain=True)
    person.session.open(sample.project(), None)
    person.wait()
    person.go(StepId.OFFER)
    assert person.found(QPushButton, "report").isEnabled()
    person.press("Ctrl+M")
    person.qtbot.waitUntil(lambda: not person.session.plain and not person.window.view.scheduler.busy)
    person.rest()
    person.go(StepId.OFFER)
    assert isinstance(person.window.view.stack.currentWidget(), OfferPage)
    assert person.session.project.workload == sample.project().workload


def test_an_expert_tile_switches_to_expert_mode(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.set_plain(plain=True)
    person.rest()
    person.window.show_start()
    person.rest()
    person.click(person.found(QPushButton, "template-empty"))
    person.qtbot.waitUntil(lambda: not person.window.at_start)
    assert not person.session.plain


def test_one_click_adds_the_second_site(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.open(sample.project().model_copy(update={"sites": (), "site_links": ()}), None)
    person.open_site_details()
    person.click(person.table("sites").add_button)
    assert [site.name for site in person.session.project.sites] == ["Standort 1", "Standort 2"]
    person.press("Esc")
    person.click(person.table("sites").add_button)
    assert [site.name for site in person.session.project.sites] == ["Standort 1", "Standort 2", "Standort 3"]
    person.press("Esc")
    person.session.undo()
    person.session.undo()
    assert person.session.project.sites == ()


def test_an_import_from_the_start_page_switches_to_expert_mode(open_window: OpenWindow, tmp_path: Path) -> None:
    person = open_window(answers=fakes.Answers(importing=[tmp_path / "vinfo.xlsx"]))
    person.session.set_plain(plain=True)
    person.rest()
    person.window.show_start()
    person.rest()
    person.click(person.found(QPushButton, "start-import"))
    person.qtbot.waitUntil(lambda: not person.window.at_start)
    person.wait()
    assert person.session.project.workload.groups
    assert not person.session.plain


def test_the_configurator_does_not_move_when_further_prices_arrive(open_window: OpenWindow) -> None:
    release = threading.Event()

    def size(project: Project, on: date, **options: bool) -> Assessment:
        if project.preferences.standard == "performance":
            release.wait(20)
        return fakes.size(project, on)

    person = open_window(fakes.services(size))
    person.window.resize(1400, 800)
    person.session.open(sample.project().model_copy(update={"budget": Budget()}), None)
    person.wait_for_design()
    person.go(StepId.DESIGN)
    page = configurator(person)
    tab = person.found(QPushButton, "design-performance")
    person.rest()
    before = page.columns.geometry(), page.views.row.pos()
    assert tab.text() == "Performance …"
    release.set()
    wait_for_prices(person)
    assert tab.accessibleName() == "Performance, 155,837, same hardware"
    assert (page.columns.geometry(), page.views.row.pos()) == before


def test_plain_mode_explains_how_to_count_virtual_servers(open_window: OpenWindow) -> None:
    person = open_window()
    person.session.set_plain(plain=True)
    person.rest()
    person.go(StepId.WORKLOAD)
    assert "Count each virtual server, not the machines" in person.words()
