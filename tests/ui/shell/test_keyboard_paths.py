"""Where Tab leads after a page, and what a fold shows when it opens."""

import pytest
from PySide6.QtWidgets import QPushButton

from tests.support.ui.waiting import wait_while
from wizard.choices.budget.budget_answer import BudgetAnswer
from wizard.flow.steps import StepId
from wizard.ui.widgets.fields.form import FormField

pytestmark = pytest.mark.slow


def test_tab_leads_from_each_page_to_its_footer_and_more_opens_in_view(person):
    person.window.resize(1366, 720)
    view = person.window.view
    footer = view.back_button.parentWidget()

    def leave_page_by_tab():
        page = view.stack.currentWidget()
        for _ in range(120):
            if page.isAncestorOf(person.focus()):
                person.press("Tab")
        assert footer.isAncestorOf(person.focus()), (view.step, person.focus())

    for step in StepId:
        person.go(step)
        person.wait()
        leave_page_by_tab()
        if step in (StepId.EXISTING, StepId.SITES, StepId.AVAILABILITY, StepId.BUDGET):
            more = person.found(QPushButton, "more-answers")
            more.setFocus()
            person.press("Space")
            first = next(field for field in more.parentWidget().findChildren(FormField) if field.isVisible())
            for widget in (more, first):
                assert widget.visibleRegion().boundingRect() == widget.rect(), step
    person.open_document()
    person.found(QPushButton, "tab-documents").setFocus()
    leave_page_by_tab()


def test_design_is_named_after_its_heading_and_leaves_no_card_on_other_tabs(person):
    person.go(StepId.DESIGN)
    page = person.window.view.stack.currentWidget()
    assert " node" in page.widget().accessibleName() == page.title.text()
    for name in ("more-hardware", "view-sizing"):
        person.click(person.found(QPushButton, name))
    assert not page.load.isVisible()


def test_budget_columns_that_arrive_later_do_not_push_the_focused_field_out_of_view(person):
    person.window.resize(1366, 720)
    person.go(StepId.BUDGET)
    person.wait()
    pricer = person.window.view.stack.currentWidget().answer.pricer
    assert wait_while(lambda: pricer.busy)
    columns = pricer.prices

    def deliver(answer):
        pricer.prices = answer
        pricer.priced.emit(answer)
        person.rest()

    deliver(BudgetAnswer(is_complete=True))
    more = person.found(QPushButton, "more-answers")
    more.setFocus()
    person.press("Space")
    person.press("Tab")
    field = person.focus()
    deliver(columns)
    assert field.visibleRegion().boundingRect() == field.rect()
