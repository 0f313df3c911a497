"""The live panel: changes are shown briefly, and every figure has an explanation."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import date
from math import ceil
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLabel, QPushButton, QWidget

from tests.support.deals import deal_of
from tests.support.documents import sample
from tests.support.engine.two_pools import summed_figures, two_pool_project
from tests.support.paths import DEALS
from tests.support.ui import fakes
from tests.support.ui.at_configurator import configurator
from tests.support.ui.person import Person, has_pending_steps
from wizard.app import build_services
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answers
from wizard.model.results.assessment import Assessment
from wizard.model.results.loads import Load, resource_loads
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB
from wizard.persistence.projects import read_project
from wizard.ui.widgets.results.explanation import CalculationView, ExplanationPopup
from wizard.ui.widgets.results.figure_button import FigureButton
from wizard.ui.widgets.results.load_bar import format_load, load_unit

OpenWindow = Callable[..., Person]
EXAMPLE = DEALS / "vmware-replacement.json"


def visible_popup(person: Person) -> ExplanationPopup | None:
    return next((popup for popup in person.window.findChildren(ExplanationPopup) if popup.isVisible()), None)


def visible_figures(person: Person) -> dict[str, FigureButton]:
    return {key: figure for key, figure in person.window.view.panel.figures.items() if figure.isVisible()}


def popup_text(person: Person) -> str:
    popup = visible_popup(person)
    assert popup is not None
    return person.words(popup)


def open_sample_project(open_window: OpenWindow) -> Person:
    person = open_window()
    person.session.open(sample.project(), None)
    person.wait()
    return person


def open_with_real_engine(open_window: OpenWindow, path: Path = EXAMPLE, **preferences: object) -> Person:
    person = open_window(replace(build_services(), today=lambda: date(2026, 11, 22)))
    changes = {f"preferences.{name}": value for name, value in preferences.items()}
    person.session.open(with_answers(read_project(path), changes), None)
    person.wait()
    return person


def current_assessment(person: Person) -> Assessment:
    assert person.session.assessment is not None
    return person.session.assessment


@pytest.mark.slow
def test_each_pool_has_its_own_figure(open_window: OpenWindow) -> None:
    person = open_with_real_engine(open_window)
    person.session.open(two_pool_project(), None)
    person.wait()
    panel = person.window.view.panel
    storage = current_assessment(person).best.design.storage
    assert not panel.figures["storage"].isVisible()
    text = " ".join(person.words(panel).split())
    assert not [figure for figure in summed_figures(storage, ENGLISH) if figure in text]
    for pool, name in zip(storage.pools, ("Flash", "Hard disks"), strict=True):
        figure = panel.figures[f"storage-{pool.medium}"]
        value = format_load(Load(pool.needed_bytes, pool.usable_bytes), "storage", ENGLISH)
        assert figure.name.text() == name
        assert value in text
        person.click(figure)
        assert "is usable." in popup_text(person)
        assert ENGLISH.size(storage.usable_bytes) not in " ".join(popup_text(person).split())
        person.click(figure)


@pytest.mark.slow
@pytest.mark.parametrize("key", ["cores", "memory", "storage"])
def test_every_figure_opens_its_explanation(open_window: OpenWindow, key: str) -> None:
    person = open_with_real_engine(open_window)
    figure = person.window.view.panel.figures[key]
    person.click(figure)
    text = popup_text(person)
    assert f"{figure.name.text()}: {figure.value.text()}" in text
    assert visible_popup(person).findChildren(CalculationView)
    person.click(figure)
    assert visible_popup(person) is None


@pytest.mark.slow
def test_each_figure_matches_the_design(open_window: OpenWindow) -> None:
    figures = visible_figures(open_sample_project(open_window))
    texts = {
        key: f"{figure.value.text()} | {figure.remark.text()}".replace("\u00a0", " ") for key, figure in figures.items()
    }
    assert texts == {
        "cores": "84 of 96 | 88 %",
        "memory": "1,100 of 1,488 GiB | 74 %",
        "storage": "25.4 of 32.7 TiB | 78 %",
        "price": "155,837 EUR | ",
    }


@pytest.mark.slow
def test_an_explanation_shows_formula_inputs_and_rule_sources(open_window: OpenWindow) -> None:
    person = open_with_real_engine(open_window)
    person.click(person.window.view.panel.figures["cores"])
    text = popup_text(person)
    design = person.session.assessment.best.design  # type: ignore[union-attr]
    calculation = next(entry for entry in design.calculations if entry.key == "compute.reserved_threads")
    assert "OSDs per node" in text.split("\n")
    assert "osd_threads" not in text
    assert f"{calculation.inputs['osds']}\xa0drives" in text.split("\n")
    for rule in calculation.rules:
        assert current_assessment(person).rule_sources[rule] in text
    for button in visible_popup(person).findChildren(QPushButton, "formula"):
        button.setFocus()
        person.press("Space")
    text = popup_text(person)
    assert "= host + osds × osd_threads + monitor + manager" in text
    assert "osds = OSDs per node" in text
    assert ", ".join(calculation.rules) in text


@pytest.mark.slow
def test_an_explanation_opens_by_keyboard_and_escape_restores_focus(open_window: OpenWindow) -> None:
    person = open_sample_project(open_window)
    figures = list(visible_figures(person).values())
    figures[0].setFocus(Qt.FocusReason.TabFocusReason)
    person.press("Down")
    assert person.focus() is figures[1]
    person.press("Up")
    assert person.focus() is figures[0]
    for key in ("Return", "Space"):
        person.press(key)
        popup = visible_popup(person)
        assert popup is not None
        assert popup.isAncestorOf(person.focus())
        person.press("Esc")
        assert visible_popup(person) is None
        assert person.focus() is figures[0]


@pytest.mark.slow
def test_the_popup_can_be_closed_or_switched_while_it_is_built(open_window: OpenWindow) -> None:
    person = open_with_real_engine(open_window)
    figures = person.window.view.panel.figures
    QTest.mouseClick(figures["storage"], Qt.MouseButton.LeftButton)
    assert has_pending_steps(person.window)
    QTest.keyClick(person.focus(), Qt.Key.Key_Escape)
    assert visible_popup(person) is None
    assert person.focus() is figures["storage"]
    for key in ("storage", "cores"):
        QTest.mouseClick(figures[key], Qt.MouseButton.LeftButton)
        QApplication.processEvents()
    person.rest()
    popup = visible_popup(person)
    assert popup is not None
    assert popup.updatesEnabled()
    text = popup_text(person)
    assert "OSDs per node" in text
    assert figures["storage"].name.text() not in text.split("\n")[0]
    content = popup.findChild(QWidget, "why-inner")
    assert popup.height() >= min(content.heightForWidth(content.width()), 400), "as high as its words"


@pytest.mark.slow
def test_the_close_button_and_an_outside_click_close_the_popup(open_window: OpenWindow) -> None:
    person = open_sample_project(open_window)
    cores = person.window.view.panel.figures["cores"]
    person.click(cores)
    person.click(person.found(QPushButton, "close-why"))
    assert visible_popup(person) is None
    assert person.focus() is cores
    person.click(cores)
    person.click(person.step(StepId.SITES))
    assert visible_popup(person) is None
    assert person.window.view.step is StepId.SITES


@pytest.mark.slow
def test_the_popup_fits_inside_a_small_window(open_window: OpenWindow) -> None:
    person = open_sample_project(open_window)
    person.window.resize(1100, 560)
    QApplication.processEvents()
    person.click(person.window.view.panel.figures["cores"])
    popup = visible_popup(person)
    assert popup is not None
    assert popup.parentWidget() is not None
    assert popup.parentWidget().rect().contains(popup.geometry())


@pytest.mark.slow
def test_the_last_edit_alone_is_shown_with_its_difference(open_window: OpenWindow) -> None:
    person = open_with_real_engine(open_window, standard="economy")
    panel = person.window.view.panel
    assert [figure.change.text() for figure in panel.figures.values()] == [""] * len(panel.figures)
    before = current_assessment(person)
    person.go(StepId.WORKLOAD)
    # Two keystrokes count as one change: both are compared with the original result.
    person.fill("workload.growth_percent_per_year", "6")
    person.wait()
    person.write("0")
    person.wait()
    after = current_assessment(person)
    assert before.best is not None
    assert after.best is not None
    assert before.best.design is not None
    assert after.best.design is not None
    difference = after.best.design.price.total_net - before.best.design.price.total_net
    assert panel.figures["price"].change.text() == f"+{difference:,.0f} EUR"
    assert f"+{difference:,.0f}" in panel.figures["price"].accessibleName()
    person.fill("workload.years", "2")
    person.wait()
    difference = current_assessment(person).offer_total_net - after.offer_total_net
    assert panel.figures["price"].change.text() == f"\N{MINUS SIGN}{-difference:,.0f} EUR"
    person.session.undo()
    person.wait()
    assert not panel.figures["price"].change.text()


@pytest.mark.slow
def test_opening_another_project_shows_no_differences(open_window: OpenWindow) -> None:
    person = open_with_real_engine(open_window)
    person.session.open(read_project(EXAMPLE.with_name("two-sites.json")), None)
    person.wait()
    assert [figure.change.text() for figure in person.window.view.panel.figures.values() if figure.change.text()] == []


@pytest.mark.slow
def test_the_more_findings_button_opens_all_findings(open_window: OpenWindow) -> None:
    person = open_with_real_engine(
        open_window, topology="hci-ceph-mesh", nodes_per_site=4, vm_gbps=1, memory_per_node="64 GiB", drives_per_node=1
    )
    more_button = person.found(QPushButton, "more-findings")
    assert more_button.text().split()[0].isdigit()
    more_button.setFocus()
    QTest.keyClick(more_button, Qt.Key.Key_Space)
    assert person.window.view.step is StepId.DESIGN
    person.rest()
    assert configurator(person).notices.more_button.isChecked()


@pytest.mark.slow
def test_names_in_an_explanation_are_shown_as_plain_text(open_window: OpenWindow) -> None:
    person = open_window(fakes.services())
    person.session.open(sample.project("<b>Müller</b>"), None)
    person.wait()
    for figure in visible_figures(person).values():
        if figure.key == "price":  # it opens the items
            continue
        person.click(figure)
        popup = visible_popup(person)
        assert popup is not None
        assert all(label.textFormat() is Qt.TextFormat.PlainText for label in popup.findChildren(QLabel))
        person.press("Esc")
    assert len(person.window.view.panel.findChildren(FigureButton)) == len(person.window.view.panel.figures)


@pytest.mark.slow
def test_a_fleet_shows_and_explains_the_fullest_site_instead_of_the_sum(open_window):
    person = open_with_real_engine(open_window, EXAMPLE.with_name("fleet.json"))
    design = current_assessment(person).chosen
    figure = person.window.view.panel.figures["memory"]
    memory = resource_loads(design)["memory"]
    assert memory.there < design.compute.memory_available_bytes
    assert f"{ceil(memory.needed / 2**30):,} of {memory.there // 2**30:,} GiB" in " ".join(person.words(figure).split())
    person.click(figure)
    text = " ".join(popup_text(person).split())
    assert ENGLISH.size(memory.there) in text
    assert ENGLISH.size(design.compute.memory_available_bytes) not in text


@pytest.mark.slow
def test_each_load_of_a_fleet_names_its_cluster(open_window: OpenWindow) -> None:
    person = open_window(build_services())
    person.session.open(deal_of(10, "branches").project, None)
    person.go(StepId.WORKLOAD)
    person.wait()
    sites = person.session.assessment.chosen.active_sites
    fullest = max(sites, key=lambda site: site.design.storage.needed_bytes / site.design.storage.usable_bytes)
    assert visible_figures(person)["storage"].name.text() == f"Storage ({fullest.site})"


def test_memory_that_lacks_one_byte_is_rounded_as_in_the_sizing() -> None:
    format_memory = load_unit("memory", ENGLISH)
    assert [format_memory(108 * GIB - short) for short in (1, GIB // 100)] == ["108 GiB", "107 GiB"]


def test_the_memory_needed_is_rounded_up_as_in_the_sizing() -> None:
    assert format_load(Load(87 * GIB // 2, 108 * GIB), "memory", ENGLISH) == "44 of 108 GiB"
