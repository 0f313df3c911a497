"""The “Are my servers sufficient?” verdict in the window and on the command line, with the real engine."""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path

import pytest
from PySide6.QtWidgets import QPushButton

from tests.support.days import DAY
from tests.support.inventory.cluster_files import write_cluster_files
from tests.support.ui.at_configurator import configurator, open_detail
from tests.support.ui.dropping import drop_files
from tests.support.ui.person import Person
from wizard.app import build_services
from wizard.cli import main
from wizard.flow.steps import StepId
from wizard.model.inputs.project import Existing
from wizard.model.values.text import ENGLISH, Text
from wizard.persistence.projects import read_project
from wizard.project.answers import with_answer
from wizard.project.examples import PROJECT_TEMPLATES
from wizard.ui.widgets.results.explanation import CalculationView, ExplanationPopup

EXAMPLE = next(template.path for template in PROJECT_TEMPLATES if template.id == "server-check")


@pytest.fixture
def owner(open_window: Callable[..., Person]) -> Person:
    person = open_window(replace(build_services(), today=lambda: DAY))
    person.session.open(read_project(EXAMPLE), None)
    person.go(StepId.DESIGN)
    person.wait()
    return person


def set_answer(owner: Person, path: str, value: object) -> None:
    owner.session.apply_change(with_answer(owner.session.project, path, value), Text("Existing servers"))
    owner.wait()


@pytest.mark.slow
def test_the_earliest_date_is_marked_and_opens_its_calculation(owner: Person) -> None:
    open_detail(owner, "servers")
    assert "Are your 3 servers sufficient?" in owner.words()
    (marked,) = [
        button for button in owner.window.findChildren(QPushButton) if button.isVisible() and button.property("level")
    ]
    assert marked.objectName() == "until-memory-1"
    assert marked.text() in str(owner.session.assessment.existing.answer)
    owner.click(marked)
    open_detail(owner, "alternatives")  # its result arrives later, and refreshes the view
    configurator(owner).views.outdated.emit()
    owner.rest()
    assert owner.found(ExplanationPopup, "why").findChildren(CalculationView)
    owner.press("Esc")
    assert owner.focus() is marked


@pytest.mark.slow
def test_the_selected_extension_is_shown_in_the_steps_and_the_price(owner: Person) -> None:
    options = owner.session.assessment.existing.ways
    assert len(options) > 1
    open_detail(owner, "servers")
    for option in options:
        owner.click(owner.found(QPushButton, f"take-{option.way}"))
        owner.wait()
        assert owner.focus().accessibleName().startswith(f"Selected: {option.title}")
        assert owner.price() == f"{option.price.total_net:,.0f}\xa0EUR"
        assert str(option.title) in owner.step(StepId.DESIGN).accessibleName()


@pytest.mark.slow
def test_a_backup_server_alone_is_no_failure(owner: Person) -> None:
    set_answer(owner, "existing", Existing(keep_nodes=True))
    assert "No topology" not in owner.words(owner.window)
    assert owner.step(StepId.DESIGN).state == "done"
    assert owner.session.offer_total() == owner.session.assessment.extension.price.total_net > 0
    set_answer(owner, "existing", None)
    assert "Your servers are retained" not in owner.words()


@pytest.mark.slow
def test_servers_that_are_replaced_get_no_verdict_among_the_alternatives(owner: Person) -> None:
    set_answer(owner, "existing.keep_nodes", None)
    open_detail(owner, "alternatives")
    assert "sufficient?" not in owner.words()


@pytest.mark.slow
def test_a_self_assessment_shows_no_exact_price(owner: Person) -> None:
    extension = owner.session.assessment.extension
    owner.session.set_plain(plain=True)
    owner.wait()
    assert str(extension.title) in owner.words()
    assert str(extension.title) in owner.window.view.estimate_label.text()
    assert ENGLISH.money(extension.price.total_net) not in owner.words()


@pytest.mark.slow
@pytest.mark.parametrize("together", [4, 1])
def test_the_files_of_a_cluster_lead_to_a_verdict(
    open_window: Callable[..., Person], tmp_path: Path, together: int
) -> None:
    person = open_window(replace(build_services(), today=lambda: DAY))
    paths = write_cluster_files(tmp_path)
    person.window.show_start()
    drop_files(person, *paths[:together])
    for path in paths[together:]:
        drop_files(person, path)
    assert person.session.project.existing.version == "8.4.1"
    assert person.session.assessment.demand.guests == 16
    person.go(StepId.EXISTING)
    assert re.search("servers have enough .*, so we keep them", person.words())
    person.go(StepId.DESIGN)
    open_detail(person, "servers")
    assert "Are your 3 servers sufficient?\nYes" in person.words()


@pytest.mark.slow
def test_the_cli_prints_the_verdict_first(capsys: pytest.CaptureFixture[str]) -> None:
    assert main(["size", str(EXAMPLE), "--language", "en"]) == 0
    output = capsys.readouterr().out
    assert output.index("We keep your 3 servers") < output.index("Selected: ") < output.index("Buy all new hardware")
    assert "Recommended:" not in output
