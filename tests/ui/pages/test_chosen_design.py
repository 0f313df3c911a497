"""Panel, result pages and drill show the chosen design: an extension, a backup server alone or fixed hardware."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

import pytest

from tests.support.days import DAY
from tests.support.engine.chosen_designs import BLOCKED, project_of
from tests.support.ui.at_configurator import blocker_texts, configurator, open_detail, open_rows
from tests.support.ui.person import Person
from tests.support.ui.waiting import wait_while
from wizard.app import build_services
from wizard.flow.steps import StepId
from wizard.ui.configurator.hardware import HardwareCard
from wizard.ui.drill.tool import DrillTool
from wizard.ui.runtime.worker import Worker

pytestmark = pytest.mark.slow
Show = Callable[[str], Person]


@pytest.fixture
def show(open_window: Callable[..., Person]) -> Show:
    person = open_window(replace(build_services(), today=lambda: DAY))

    def show_case(case: str) -> Person:
        person.session.open(project_of(case), None)
        person.go(StepId.DESIGN)
        person.wait()
        return person

    return show_case


def visible_figures(person: Person) -> set[str]:
    """Go to a step that has the panel, and return the panel's figures."""
    person.go(StepId.SITES)
    return {key for key, figure in person.window.view.panel.figures.items() if figure.isVisible()}


def test_an_array_has_sas_drives_and_ceph_has_ethernet_speeds(show: Show) -> None:
    person = show("array")
    fields = open_rows(person).findChild(HardwareCard).fields
    assert fields["drive_kind"].combo.brief_text == "SAS SSD"
    fields = open_rows(show("fixed")).findChild(HardwareCard).fields
    speeds = fields["storage_gbps"].combo
    assert [speeds.itemText(row).split()[1] for row in range(speeds.count())] == ["1", "10", "25", "100"]


def test_extension_has_the_figures_and_diagrams_of_a_new_design(show: Show) -> None:
    person = show("server-check")
    page = open_rows(person)
    assert all(widget.isVisible() for widget in (page.load, page.picture.board))
    assert visible_figures(person) >= {"cores", "memory", "storage"}


def test_unknown_figures_are_not_shown_as_zero(show: Show) -> None:
    person = show("backup-only")
    page = configurator(person)
    assert not page.load.isVisible()
    assert visible_figures(person) == {"price"}
    person = show("unspecified-storage")
    open_rows(person)
    assert "Storage not specified" in page.picture.board.accessibleDescription()
    assert [key for key, button in page.load.buttons.items() if button.isVisible()] == ["cores", "memory"]
    assert "storage" in visible_figures(person)
    assert person.figure("storage") == "not specified"


def test_blockers_come_first_until_they_are_resolved(show: Show) -> None:
    for case in (*BLOCKED, "fixed"):
        person = show(case)
        is_blocked = case in BLOCKED
        blockers = [f"✕ {finding.text}" for finding in person.session.assessment.chosen.blockers]
        # The details of a priced fix follow on further lines.
        assert sorted(text.splitlines()[0] for text in blocker_texts(person)) == sorted(blockers)
        first = configurator(person).notices.rows[0]
        assert (first.isVisible() and first.property("level") == "blocker") == is_blocked
        assert configurator(person).lead.text() == str(person.session.assessment.chosen.explanation)
        open_detail(person, "alternatives")
        assert len(blocker_texts(person)) == len(blockers)
        assert "price" in visible_figures(person)
        panel = person.window.view.panel
        assert panel.findings[0].isHidden() != is_blocked
        assert ("cannot be ordered" in panel.price_notes.text()) == is_blocked


@pytest.mark.parametrize("case", ["array", "fixed-unequal", "backup-only", "no-drives", "no-cables"])
def test_drill_simulates_the_chosen_design(show: Show, case: str) -> None:
    person = show(case)
    person.press("Ctrl+Shift+D")
    tool = person.window.tools.current
    design = person.session.assessment.chosen
    assert isinstance(tool, DrillTool)
    person.wait()
    assert wait_while(lambda: tool.busy)
    assert tool.failure_view.isVisible() == design.has_nodes
    assert ("not a promise" in person.words(tool)) == bool(design.blockers)
    if design.has_nodes:
        assert tool.failure.memory_left_bytes == design.compute.memory_available_bytes


def words_of_chosen_column(person: Person) -> str:
    """Wait for all columns of the result, since the others describe their own designs."""
    page = person.window.view.stack.currentWidget()
    assert wait_while(lambda: any(worker.busy for worker in person.window.findChildren(Worker)))
    person.wait()
    grid = page.columns.layout()
    cells = (grid.itemAtPosition(row, page.columns.framed + 1) for row in range(grid.rowCount()))
    return "\n".join(person.words(cell.widget()) for cell in cells if cell is not None)


def test_plain_result_describes_the_chosen_design(show: Show) -> None:
    for case, statement in (
        ("server-check", "Work stops for"),
        ("backup-only", "Your existing servers stay as they are"),
        ("nothing", "Recovery depends on your existing backup"),
        ("little-memory", "cannot be promised"),
    ):
        person = show(case)
        person.session.set_plain(plain=True)
        person.wait()
        assert statement in person.words()
        assert ("Work stops for" in words_of_chosen_column(person)) == (case == "server-check")
        person.session.set_plain(plain=False)
        person.wait()
