"""An edit leaves the VMs of branches out of a standby site until they are ticked."""

from functools import partial

import pytest

from tests.support.deals import deal_of
from tests.support.features import project_data
from wizard.choices.results.options import keep_option, select_option
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.project import Project
from wizard.model.values.text import ENGLISH
from wizard.project.answers import rename_site
from wizard.project.branch_standby import with_branch_defaults, with_branches_covered
from wizard.project.site_layout import with_main_layout, with_site_guest_count, with_site_layout

add_standby = partial(with_main_layout, layout="standby", language=ENGLISH)
tick = partial(with_branches_covered, is_covered=True)


def add_branch(project):
    project = with_site_layout(project, "branches", ENGLISH)
    return with_site_guest_count(project, len(project.sites) - 1, 2, ENGLISH)


def add_group(project):
    groups = project.workload.groups
    return with_answer(project, "workload.groups", (*groups, groups[1].model_copy(update={"name": "Cameras"})))


@pytest.mark.parametrize(
    ("edits", "ticks"),
    [
        ([add_branch], [True, True]),
        ([add_branch, add_standby], [True, False]),
        ([add_standby, add_branch], [True, False]),
        ([add_branch, add_standby, tick, lambda project: rename_site(project, 1, "Cork")], [True, True]),
        ([add_branch, add_standby, tick, add_group], [True, True, False]),
        ([add_branch, add_standby, partial(with_answer, path="workload.groups.1.site", value=None)], [True, True]),
    ],
)
def test_only_vms_that_are_new_beside_a_standby_site_are_left_out(edits, ticks):
    project = Project.model_validate(project_data((), 6))
    for edit in edits:
        project = with_branch_defaults(project, edit(project))
    assert [group.standby for group in project.workload.groups] == ticks


@pytest.mark.slow
def test_the_tick_raises_the_price_and_returns_with_an_option():
    deal = deal_of(6, backup__product="Veeam")
    without = deal.apply(add_standby(add_branch(deal.project))).total
    assert deal.apply(tick(deal.project)).total > without
    deal.apply(with_main_layout(keep_option(deal.project, deal.design, "All"), "single", ENGLISH))
    deal.apply(select_option(deal.project, deal.project.options[0]))
    assert deal.design.standby.unprotected_guests == 0
