"""A saving under Alternatives can be taken with one click."""

import pytest
from PySide6.QtWidgets import QPushButton

from tests.support.engine.projects import group, make_project
from tests.support.ui.at_configurator import open_detail
from tests.support.ui.fakes import Answers
from tests.support.ui.waiting import wait_while
from wizard.app import build_services
from wizard.flow.steps import StepId

pytestmark = pytest.mark.slow


def test_the_sql_saving_is_taken_and_undone(open_window):
    databases = group(name="SQL", count=20, vcpus=8, software=["sql-server-enterprise"])
    project = make_project(workload={"groups": [databases]}, availability={"ha": True, "rpo_minutes": 0})
    person = open_window(build_services(), Answers())
    person.session.open(project, None)
    person.go(StepId.DESIGN)
    person.wait()
    before = person.session.assessment.chosen.comparison_net
    open_detail(person, "alternatives")
    assert wait_while(lambda: "per host saves" not in person.words())
    promised = person.words()

    person.found(QPushButton, "fix-licences.sql_enterprise").click()
    person.wait()
    after = person.session.assessment.chosen.comparison_net
    assert person.session.project.licences.sql_enterprise == "per-host"
    assert f"per host saves {before - after:,.0f}" in promised

    person.session.undo()
    assert person.session.project.licences.sql_enterprise == "per-vm"
