"""The recommendation page with the real engine: variants, zoomable diagrams and what-if pins."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from datetime import date
from threading import Event

import pytest
from PySide6.QtCore import QPoint, QPointF, Qt
from PySide6.QtGui import QHelpEvent, QImage, QWheelEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLabel, QPushButton, QToolTip, QWidget
from wizard.ui.pages.variants import VariantCard

from tests.ui.person import Person
from wizard.app import build_services
from wizard.assets import AssetKind, asset_folder
from wizard.checkpoint import checkpoint
from wizard.flow.guided.steps import StepId
from wizard.flow.results.pins import with_standard
from wizard.model.assessment import Assessment
from wizard.model.project import Project, Workload
from wizard.model.standard import STANDARD_SUMMARIES
from wizard.model.text import Text
from wizard.persistence.projects import read_project
from wizard.ui.pages.recommendation import RecommendationPage
from wizard.ui.state import step_status

pytestmark = pytest.mark.slow


OpenWindow = Callable[..., Person]
EXAMPLES = asset_folder(AssetKind.TEMPLATES) / "examples"
DAY = date(2026, 11, 22)


def open_recommendation(open_window: OpenWindow, name: str = "branch-shop", **overrides: object) -> Person:
    person = open_window(replace(build_services(), today=lambda: DAY, **overrides))  # type: ignore[arg-type]
    person.session.open(read_project(EXAMPLES / f"{name}.json"), None)
    person.go(StepId.RECOMMENDATION)
    person.wait()
    return person


def wait_for_exploration(person: Person) -> None:
    person.qtbot.waitUntil(
        lambda: person.session.assessment is not None and person.session.assessment.exploration is not None,
        timeout=60_000,
    )
    QApplication.processEvents()


def recommendation_page(person: Person) -> RecommendationPage:
    page = person.window.view.stack.currentWidget()
    assert isinstance(page, RecommendationPage)
    return page


def grab_image(person: Person, view: QWidget) -> QImage:
    """Return an image of the view once it has finished rendering."""
    view.grab()
    person.rest()
    return view.grab().toImage()


def test_the_standards_are_sized_in_the_background_and_shown_side_by_side(open_window: OpenWindow) -> None:
    person = open_recommendation(open_window)
    wait_for_exploration(person)
    assessment = person.session.assessment
    assert assessment is not None
    assert assessment.exploration is not None
    recommended = person.found(VariantCard, "variant-recommended")
    assert recommended.price.text() == person.window.view.panel.price.text()
    assert recommended.heading.text() == "Standard"
    others = [option for option in assessment.exploration.standards if option.standard != "standard"]
    assert [option.standard for option in others] == ["economy", "performance"]
    for option in others:
        card = person.found(VariantCard, f"variant-{option.standard}")
        difference = option.figures.total_net - assessment.chosen.price.total_net
        assert card.price.text() == f"{option.figures.total_net:,.2f}\xa0EUR"
        assert card.change.text() == (
            "unchanged" if not difference else f"{'+' if difference > 0 else '−'}{abs(difference):,.2f}\xa0EUR"
        )
        assert str(STANDARD_SUMMARIES[option.standard]) in card.notes_label.text()
    page_text = person.words()
    for relaxation in assessment.exploration.relaxations:
        assert str(relaxation.text) in page_text
    assert recommendation_page(person).sensitivity_card.chart.isVisible()
    # Titles share one line and one inset: the thicker frame of one card does not shift its content.
    cards = [card for card in recommendation_page(person).findChildren(VariantCard) if card.isVisible()]
    assert len(cards) == 3
    positions = [(card.title.x(), card.mapTo(person.window, card.title.pos()).y()) for card in cards]
    assert len(set(positions)) == 1


@pytest.mark.parametrize(("own", "kind"), [("performance", "economy"), ("standard", "performance")])
def test_a_standard_is_applied_at_its_stated_price_and_undone(open_window: OpenWindow, own: str, kind: str) -> None:
    person = open_recommendation(open_window, "small-company-ha")
    person.session.apply_change(with_standard(person.session.project, own), Text("Standard"))
    person.wait()
    wait_for_exploration(person)
    before, card = person.window.view.panel.price.text(), person.found(VariantCard, f"variant-{kind}")
    variant_price = card.price.text()
    assert variant_price != before
    person.click(card.select_button)
    person.wait()
    assert person.window.view.panel.price.text() == variant_price
    assert person.session.project.preferences.standard == kind
    person.press("Ctrl+Z")
    person.wait()
    assert person.window.view.panel.price.text() == before


def test_a_budget_too_small_gets_the_smallest_relaxation(open_window: OpenWindow) -> None:
    person = open_recommendation(open_window)
    assert person.session.assessment is not None
    assert person.session.assessment.best is not None
    assert person.session.assessment.best.design is not None
    price = person.session.assessment.best.design.price.total_net
    person.go(StepId.BUDGET)
    person.fill("budget.net", str(int(price * 9 / 10)))
    person.wait()
    person.go(StepId.RECOMMENDATION)
    wait_for_exploration(person)
    exploration = person.session.assessment.exploration
    assert exploration is not None
    relaxation = exploration.relaxation
    assert relaxation is not None
    assert f"{relaxation.text}: this makes a design possible, at " in person.words()


def test_the_exploration_is_cancelled_and_restarted(open_window: OpenWindow) -> None:
    hold, trials = Event(), []

    def explore(project: Project, assessment: Assessment, on_progress: Callable[[], None] = lambda: None) -> Assessment:
        for number in range(500):
            checkpoint()
            on_progress()
            trials.append(number)
            hold.wait(0.01)
        return assessment

    person = open_recommendation(open_window, explore=explore)
    person.qtbot.waitUntil(lambda: len(trials) > 3, timeout=10_000)
    assert "Evaluating alternatives" in person.words()
    stop = person.found(QPushButton, "explore-stop")
    stop.setFocus()
    QTest.keyClick(stop, Qt.Key.Key_Space)
    QApplication.processEvents()
    person.qtbot.wait(60)
    count = len(trials)
    person.qtbot.wait(100)
    assert len(trials) == count, "it goes on although it was cancelled"
    assert "Alternatives were not evaluated." in person.words()
    person.click(person.found(QPushButton, "explore-again"))
    person.qtbot.waitUntil(lambda: len(trials) > count, timeout=10_000)
    person.go(StepId.BUDGET)
    person.qtbot.wait(60)
    count = len(trials)
    person.qtbot.wait(100)
    assert len(trials) == count, "it goes on although nobody looks"
    assert not person.answers.reports


def test_diagrams_zoom_by_keys_wheel_and_buttons(open_window: OpenWindow) -> None:
    person = open_recommendation(open_window)
    view = recommendation_page(person).diagrams.view
    view.setFocus()
    person.write("++")
    assert view.zoom == pytest.approx(1.5625)
    assert "156 %" in person.words()
    person.press("Left")
    person.write("-")
    assert view.zoom == pytest.approx(1.25)
    person.write("0")
    assert view.zoom == 1
    middle = QPointF(view.rect().center())
    wheel_event = QWheelEvent(
        middle,
        view.mapToGlobal(middle),
        QPoint(0, 0),
        QPoint(0, 120),
        Qt.MouseButton.NoButton,
        Qt.KeyboardModifier.ControlModifier,
        Qt.ScrollPhase.NoScrollPhase,
        False,
    )
    QApplication.sendEvent(view, wheel_event)
    assert view.zoom == pytest.approx(1.25)
    person.click(person.found(QPushButton, "zoom-fit"))
    assert view.zoom == 1
    QTest.mouseDClick(view, Qt.MouseButton.LeftButton)
    assert view.zoom > 2
    before = grab_image(person, view)
    QTest.mousePress(view, Qt.MouseButton.LeftButton, pos=view.rect().center())
    QTest.mouseMove(view, view.rect().center() + QPoint(40, 20))
    QTest.mouseRelease(view, Qt.MouseButton.LeftButton)
    assert grab_image(person, view) != before


def test_the_focused_or_hovered_diagram_area_is_described(open_window: OpenWindow) -> None:
    person = open_recommendation(open_window, "vmware-replacement")
    diagrams = recommendation_page(person).diagrams
    view = diagrams.view
    view.setFocus()
    assert view.scene is not None
    assert "Node 1 to Node" in view.accessibleName()
    person.press("Right")
    first = diagrams.caption.text()
    assert first in [area.description for area in view.scene.areas]
    assert first in view.accessibleDescription()
    person.press("Down")
    assert "Gbit/s" in diagrams.caption.text() != first
    node = next(area for area in view.scene.areas if area.description.startswith("Node 1,"))
    points = [
        QPoint(x, y)
        for x in range(0, view.width(), 6)
        for y in range(0, view.height(), 6)
        if view.area_at(QPointF(x, y)) is node
    ]
    QTest.mouseClick(view, Qt.MouseButton.LeftButton, pos=points[0])
    assert diagrams.caption.text() == node.description
    assert "rack unit" in node.description
    tooltip_event = QHelpEvent(QHelpEvent.Type.ToolTip, points[0], view.mapToGlobal(points[0]))
    QApplication.sendEvent(view, tooltip_event)
    assert QToolTip.text().startswith("Node 1,")
    QToolTip.hideText()
    person.write("++++")
    before = grab_image(person, view)
    person.press("Shift+Right")
    assert grab_image(person, view) != before


def test_the_rack_diagram_states_its_rack_units(open_window: OpenWindow) -> None:
    person = open_recommendation(open_window, "vmware-replacement")
    person.click(person.found(QPushButton, "picture-rack"))
    assessment = person.session.assessment
    assert assessment is not None
    assert assessment.best is not None
    assert assessment.best.design is not None
    units = assessment.best.design.power.rack_units
    description = recommendation_page(person).diagrams.view.accessibleName()
    assert f"{units} rack units" in description.replace("\xa0", " ")


def test_a_pin_changes_the_design_and_undo_reverts_it(open_window: OpenWindow) -> None:
    person = open_recommendation(open_window, "vmware-replacement")
    before = person.window.view.panel.price.text()
    person.fill("preferences.nodes_per_site", "6")
    person.wait()
    assert person.figure("nodes") == "6"
    assert person.window.view.panel.price.text() != before
    person.click(person.found(QPushButton, "whatif-undo"))
    person.wait()
    assert person.window.view.panel.price.text() == before
    person.choose("preferences.topology", "Hyper-converged Ceph, full mesh")
    person.wait()
    assert person.window.view.panel.topology.text() == "Hyper-converged Ceph, full mesh"
    person.click(person.found(QPushButton, "whatif-release"))
    person.wait()
    assert person.session.project.preferences.topology is None
    assert person.window.view.panel.price.text() == before


@pytest.mark.slow
def test_pinned_hardware_without_vms_has_a_result(open_window: OpenWindow) -> None:
    person = open_recommendation(open_window, "vmware-replacement")
    person.choose("preferences.topology", "Hyper-converged Ceph")
    person.fill("preferences.memory_per_node", "256")
    person.choose("preferences.vendor", "Lenovo")
    person.session.apply_change(person.session.project.model_copy(update={"workload": Workload()}), Text("VMs"))
    person.wait()
    nodes = person.session.assessment.chosen.configuration.clusters[0].groups[0]
    assert (nodes.memory_bytes, nodes.chassis.part.vendor) == (256 * 2**30, "Lenovo")
    assert step_status.first_blocked_step(person.session) is None
    assert person.figure("nodes") == "3"


def test_an_infeasible_pin_shows_the_reason(open_window: OpenWindow) -> None:
    person = open_recommendation(open_window, "vmware-replacement")
    person.choose("preferences.topology", "Hyper-converged Ceph, full mesh")
    person.fill("preferences.nodes_per_site", "40")
    person.wait()
    labels = recommendation_page(person).whatif.findChildren(QLabel)
    text = "\n".join(label.text() for label in labels if label.isVisible())
    assert "This cannot be built" in text
    assert "40 nodes; this topology meets the requirements with 3 to" in text
    person.click(person.found(QPushButton, "whatif-undo"))
    person.wait()
    assert person.window.view.panel.topology.text() == "Hyper-converged Ceph, full mesh"
