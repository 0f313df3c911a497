"""“Are my servers sufficient?”, at the window and in the terminal, with the real engine."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import pytest
from PySide6.QtWidgets import QPushButton

from tests.importers.inventory.test_cluster import whole
from tests.ui.at_offer import DAY
from tests.ui.pages.test_start import drop
from tests.ui.person import Person
from wizard.app import build_services
from wizard.cli import main
from wizard.flow.guided.steps import StepId
from wizard.flow.project.answers import with_answer
from wizard.flow.project.examples import PROJECT_TEMPLATES
from wizard.model.project import Existing
from wizard.model.text import ENGLISH, Text
from wizard.persistence.projects import read_project
from wizard.ui.widgets.results.explanation import CalculationView, ExplanationPopup

EXAMPLE = next(one.path for one in PROJECT_TEMPLATES if one.id == "server-check")


@pytest.fixture
def owner(open_window: Callable[..., Person]) -> Person:
    person = open_window(replace(build_services(), today=lambda: DAY))
    person.session.open(read_project(EXAMPLE), None)
    person.go(StepId.RECOMMENDATION)
    person.wait()
    return person


def say(owner: Person, path: str, value: object) -> None:
    owner.session.apply_change(with_answer(owner.session.project, path, value), Text("Existing servers"))
    owner.wait()


def test_the_earliest_date_is_marked_and_opens_its_calculation(owner: Person) -> None:
    assert "Are your 3 servers sufficient?" in owner.words()
    (marked,) = [one for one in owner.window.findChildren(QPushButton) if one.isVisible() and one.property("level")]
    assert marked.objectName() == "until-memory-1"
    assert marked.text() in str(owner.session.assessment.existing.answer)
    owner.click(marked)
    assert owner.found(ExplanationPopup, "why").findChildren(CalculationView)
    owner.press("Esc")
    assert owner.focus() is marked


def test_what_is_taken_stands_in_steps_and_panel(owner: Person) -> None:
    panel, ways = owner.window.view.panel, owner.session.assessment.existing.ways
    assert len(ways) > 1
    owner.click(owner.found(QPushButton, "take-new"))
    owner.wait()
    assert "All topologies" in owner.words()
    assert panel.figures["ports"].isVisible()
    for way in ways:
        owner.click(owner.found(QPushButton, f"take-{way.way}"))
        owner.wait()
        assert owner.focus().accessibleName().startswith(f"Selected: {way.title}")
        assert panel.topology.text() == str(way.title)
        assert ENGLISH.money(way.price.total_net) in panel.price.text()
        assert str(way.title) in owner.step(StepId.RECOMMENDATION).accessibleName()
        assert "All topologies" not in owner.words()


def test_a_backup_server_alone_is_no_failure(owner: Person) -> None:
    say(owner, "existing", Existing(keep_nodes=True))
    assert "No topology" not in owner.words(owner.window)
    assert owner.step(StepId.RECOMMENDATION).state == "done"
    assert owner.session.offer_total() == owner.session.assessment.extension.price.total_net > 0
    say(owner, "existing", None)
    assert "Your servers are retained" not in owner.words()


def test_a_self_assessment_names_ranges(owner: Person) -> None:
    way = owner.session.assessment.extension
    owner.session.set_plain(plain=True)
    owner.wait()
    assert str(way.title) in owner.words()
    assert str(way.title) in owner.window.view.estimate_label.text()
    assert ENGLISH.money(way.price.total_net) not in owner.words()


@pytest.mark.parametrize("together", [4, 1])
def test_the_files_of_a_cluster_lead_to_a_verdict(
    open_window: Callable[..., Person], tmp_path: Path, together: int
) -> None:
    person, paths = open_window(replace(build_services(), today=lambda: DAY)), whole(tmp_path)
    person.window.show_start()
    drop(person, *paths[:together])
    for path in paths[together:]:
        drop(person, path)
    assert person.session.project.existing.version == "8.4.1"
    assert person.session.assessment.demand.guests == 16
    assert "sufficient as they are? Yes" in person.words(person.window.view.panel)
    person.go(StepId.RECOMMENDATION)
    assert "Are your 3 servers sufficient?\nYes" in person.words()


def test_the_terminal_answers_the_question(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["size", str(EXAMPLE), "--language", "en"]) == 0
    said = capsys.readouterr().out
    assert said.index("Are your 3 servers sufficient? ") < said.index("Selected: ") < said.index("Buy all new hardware")
    assert "Recommended:" not in said
