"""Choosing a design standard, waiving its rules and keeping a house standard."""

from dataclasses import replace

import pytest
from PySide6.QtWidgets import QAbstractButton, QCheckBox, QPushButton

from tests.support.days import DAY
from tests.support.engine.equal_vms import plain_project, size
from tests.support.ui.at_configurator import open_detail
from wizard.app import build_services
from wizard.flow.steps import StepId
from wizard.project.house_standard import read_house_standard
from wizard.ui.pages.start import StartPage

pytestmark = pytest.mark.slow


@pytest.fixture
def person(open_window):
    return open_window(replace(build_services(), today=lambda: DAY))


def show(person, project):
    person.session.open(project, None)
    person.go(StepId.DESIGN)
    person.wait()


def test_a_rule_is_waived_in_the_tool_and_named_on_the_budget_step(person):
    show(person, plain_project(60, topology="hci-ceph"))
    person.open_rules()
    box = person.found(QCheckBox, "keep-subscription")
    box.setFocus()
    person.press("Space")
    person.press("Esc")
    person.wait()
    assert person.session.project.preferences.waived == ("subscription",)
    person.go(StepId.DESIGN)
    open_detail(person, "sizing")
    assert (
        "The design has Basic subscriptions, a lower support level; we recommend Standard subscriptions."
        in person.words()
    )
    person.go(StepId.BUDGET)
    person.click(person.found(QAbstractButton, "changed-rules"))
    person.press("Ctrl+Z")
    person.wait()
    assert person.found(QCheckBox, "keep-subscription").isChecked()


def test_a_relaxed_design_stands_beside_the_standard_one(person):
    price = size(plain_project(60)).chosen.price.total_net
    show(person, plain_project(60, budget=price - 1))
    tab = person.found(QPushButton, "design-standard")
    assert tab.isChecked()
    assert tab.accessibleName().endswith(", reduced")
    verdict = person.found(QPushButton, "budget-verdict")
    assert verdict.text().startswith(("Fits the budget: ", "Fits the budget, with "))
    assert f"Without the budget, it would cost {price:,.0f}" in verdict.accessibleDescription()


def test_new_projects_copy_the_house_standard(person, open_window):
    rules = {"standard.memory_fill_today.performance": 0.7}
    parts = {"rules": {**rules, "zfs.fill_limit": 0.7}}
    person.session.open(plain_project(5, standard="performance", waived=["ports"], parts=parts), None)
    person.open_rules()
    person.click(person.found(QPushButton, "save-house-standard"))
    person.press("Esc")
    person = open_window(replace(build_services(), today=lambda: DAY))
    person.window.show_start()
    person.click(person.window.findChild(StartPage).main_button)
    project = person.session.project
    assert not project.workload.groups
    assert (project.preferences.standard, project.preferences.waived, project.rules) == (
        "performance",
        ("ports",),
        rules,
    )

    person.session.open(plain_project(5), None)
    person.open_rules()
    person.click(person.found(QPushButton, "use-house-standard"))
    person.wait()
    assert person.session.project.rules == rules
    person.click(person.found(QPushButton, "forget-house-standard"))
    assert person.session.project.rules == rules
    assert person.found(QPushButton, "save-house-standard").isVisible()


def test_an_unusable_house_standard_is_ignored():
    assert read_house_standard("{") is None
    assert read_house_standard('{"rules": {"standard.retired": 1}}').rules == {}
