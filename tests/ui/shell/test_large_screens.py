"""The steps use a large screen, and put their question first."""

import pytest
from PySide6.QtCore import QPoint
from PySide6.QtWidgets import QComboBox

from tests.support.deals import deal_of, deal_with_replicating_branches, vm_groups
from tests.support.ui.waiting import wait_while
from wizard.flow.steps import StepId

pytestmark = pytest.mark.slow


def show(person, project, step, width, height):
    person.session.open(project, None)
    person.window.resize(width, height)
    person.window.show_project(step)
    person.wait()
    return person.window.view.pages[step]


def test_a_long_list_takes_the_free_height_and_a_short_one_stays_short(person):
    def heights(rows):
        project = deal_of(workload__groups=vm_groups(*((1, 2, 4, 50 + row) for row in range(rows)))).project
        return [show(person, project, StepId.WORKLOAD, 1920, height).table.height() for height in (768, 1440)]

    laptop, large = heights(40)
    assert large > 2 * laptop
    assert len(set(heights(3))) == 1


def test_every_step_begins_at_the_same_place_on_a_wide_screen(person):
    project = deal_of(10).project
    pages = [show(person, project, step, 2560, 1440) for step in (StepId.SITES, StepId.DESIGN, StepId.OFFER)]
    (left,) = {page.mapTo(person.window, QPoint()).x() for page in pages}
    assert left > person.window.view.rail.width() + 200
    assert max(page.width() for page in pages) <= 1680


@pytest.mark.parametrize(("size", "shows_all"), [((1366, 768), False), ((1920, 1080), True)])
def test_design_always_shows_the_model_and_all_rows_where_they_fit(person, size, shows_all):
    page = show(person, deal_of(30).project, StepId.DESIGN, *size)
    assert page.hardware.fields["platform"].isVisible()
    assert page.hardware.fields["topology"].isVisible() == shows_all
    wait_while(lambda: page.pricer.busy, 60_000)
    person.wait()
    assert page.upgrades.isVisible()


def test_the_cluster_is_chosen_under_sizing_too(person):
    page = show(person, deal_with_replicating_branches().project, StepId.DESIGN, 1366, 768)
    page.views.open_view("sizing")
    person.wait()
    before = person.words(page.views.cards["sizing"].pools[0])
    choice = person.found(QComboBox, "sized-site")
    choice.setCurrentIndex(1)
    choice.activated.emit(1)
    person.wait()
    assert person.words(page.views.cards["sizing"].pools[0]) != before
    assert page.hardware.site_combo.currentIndex() == 1
