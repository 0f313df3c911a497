"""The Overview of the Design step: the picture, the reason, the last edit and the number of controls."""

import pytest
from PySide6.QtWidgets import QAbstractButton, QComboBox, QLineEdit, QPushButton

from tests.support.deals import deal_of
from tests.support.documents.scenes import labels_of
from tests.support.engine.equal_vms import plain_project
from tests.support.offers.configurator import example
from tests.support.ui.at_configurator import open_rows, wait_for_prices
from tests.support.ui.journey import person, show  # noqa: F401 - a fixture
from tests.support.ui.waiting import wait_while
from wizard.choices.configurator.rows import HARDWARE_ROWS
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answer
from wizard.model.values.text import Text
from wizard.ui.configurator.notices import NoticeRow

pytestmark = pytest.mark.slow


def test_a_device_says_what_happens_if_it_fails(person):  # noqa: F811
    page = show(person, example("branch-office"))
    board = page.picture.board
    board.setFocus()
    while person.focus().objectName() != "node-1":
        person.press("Right")
    person.press("Space")
    assert wait_while(lambda: page.picture.worker.busy)
    assert page.picture.answer.text().startswith("If Node 1 fails, ")
    assert "restart on the other nodes" in page.picture.answer.text()
    assert "has failed" in labels_of(board.scene)
    person.press("Space")
    assert page.picture.answer.text().startswith("Click a device")
    assert not any(button.isChecked() for button in board.buttons)


def test_the_missing_copy_is_added_in_the_picture(person):  # noqa: F811
    page = show(person, plain_project(25))
    total = person.session.offer_total()
    person.click(next(button for button in page.picture.board.buttons if not button.isCheckable()))
    assert wait_while(lambda: person.session.offer_total() == total)
    person.wait()
    assert "No off-site copy" not in labels_of(page.picture.board.scene)


def test_the_reason_stays_and_only_an_edit_on_this_step_is_reported(person):  # noqa: F811
    page = show(person, example())
    reason = page.lead.text()
    assert "Ceph" in reason
    person.go(StepId.WORKLOAD)
    person.session.apply_change(with_answer(person.session.project, "workload.years", 4), Text("Planning period"))
    person.wait()
    person.go(StepId.DESIGN)
    person.wait()
    assert not page.last_action.isVisible()
    person.click(person.found(QPushButton, "plus-memory_per_node"))
    person.wait()
    assert page.last_action.undo_button.isVisible()
    assert "Ceph" in page.lead.text()


def test_the_overview_has_at_most_30_controls_and_every_row_is_one_click_away(person):  # noqa: F811
    page = show(person, example())
    wait_for_prices(person)
    controls = [
        control
        for kind in (QAbstractButton, QComboBox, QLineEdit)
        for control in page.findChildren(kind)
        if control.isVisible() and not page.picture.board.isAncestorOf(control)
    ]
    assert len(controls) <= 30
    open_rows(person)
    assert [row.key for row in HARDWARE_ROWS if not page.hardware.labels[row.key].isVisible()] == ["gpu"]


def test_next_stays_in_one_place(person):  # noqa: F811
    show(person, example())
    button = person.window.view.next_button
    places = set()
    for step in (StepId.WORKLOAD, StepId.EXISTING, StepId.SITES, StepId.DESIGN):
        person.go(step)
        places.add(button.mapTo(person.window, button.rect().center()).toTuple())
    assert len(places) == 1


def test_notices_neither_cut_the_picture_nor_hide_the_budget(person):  # noqa: F811
    deal = deal_of(40, "rooms")
    person.window.resize(1366, 768)
    page = show(person, with_answer(deal.project, "budget.net", deal.total - 100))
    unedited = person.session.project
    for _ in range(2):
        person.click(person.found(QPushButton, "plus-nodes_per_site"))
        person.wait_for_design()
    wait_for_prices(person)
    assert person.session.sizing.project_before_edits is unedited
    assert page.picture.board.verticalScrollBar().maximum() == 0
    assert page.verticalScrollBar().maximum() == 0
    assert sum(row.isVisible() for row in page.notices.rows) <= 1
    excess = person.session.offer_total() - person.session.project.budget.net
    assert page.price_head.budget.accessibleName() == f"{excess:,.0f} over the budget"
    assert "budget" not in person.step(StepId.BUDGET).note
    person.click(page.price_head.budget)
    assert person.window.view.step is StepId.BUDGET


def test_blockers_are_always_shown_and_warnings_are_one_click_away(person):  # noqa: F811
    page = show(person, example(topology="hci-ceph-mesh", nodes_per_site=4, memory_per_node="64 GiB"))
    design = person.session.assessment.chosen

    def shown():
        return {row.finding for row in page.notices.rows if row.isVisible()} - {None}

    assert design.blockers
    assert design.warnings
    assert shown() == set(design.blockers)
    person.click(page.notices.more_button)
    assert shown() == {*design.blockers, *design.warnings}
    person.click(page.views.buttons["sizing"])
    assert shown() == set(design.blockers)


def test_the_price_opens_the_items(person):  # noqa: F811
    page = show(person, plain_project(12))
    person.session.navigation.offer_tab = "documents"
    person.click(page.price)
    assert (person.window.view.step, person.session.navigation.offer_tab) == (StepId.OFFER, "prices")


def test_a_notice_shows_no_empty_buttons_before_its_first_result(person):  # noqa: F811
    row = NoticeRow(person.session)
    person.qtbot.addWidget(row)
    assert [button for button in row.findChildren(QPushButton) if button.isVisibleTo(row)] == []
