"""A user who configures hardware."""

from dataclasses import replace

import pytest

from tests.support.days import DAY
from tests.support.ui.at_configurator import open_rows
from tests.support.ui.fakes import Answers
from wizard.app import build_services
from wizard.flow.steps import StepId
from wizard.ui.pages.design import RecommendationPage


@pytest.fixture
def person(open_window, tmp_path):
    person = open_window(replace(build_services(), today=lambda: DAY), Answers(directory=tmp_path / "offer"))
    person.window.resize(1440, 900)
    return person


def show(person, project):
    person.session.open(project, None)
    person.go(StepId.DESIGN)
    person.wait()
    return person.window.findChild(RecommendationPage)


def show_rows(person, project):
    show(person, project)
    return open_rows(person)
