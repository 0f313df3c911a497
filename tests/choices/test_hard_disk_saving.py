"""Hard disks for a file server whose medium is open: the saving hint, the budget's option and the minimum."""

import pytest

from tests.support.deals import Deal
from wizard.choices.alternatives.budget_range import cheapest_title, find_range
from wizard.choices.budget.budget_ways import find_budget_ways
from wizard.cli.flag_hints import describe_cheapest
from wizard.engine.pipeline.hard_disk_saving import MEDIUM_KEY, hard_disk_changes
from wizard.engine.pipeline.saving_hints import saving_hints
from wizard.flow.outcome import describe_gap
from wizard.model.inputs.project import Project
from wizard.persistence.rulebook import bundled_rulebook

RULES = bundled_rulebook()


def with_file_server(budget=None, **file_server):
    groups = [
        {"name": "VMs", "count": 7, "vcpus": 4, "memory": "12 GiB", "disk": "150 GiB"},
        {"name": "File server", "vcpus": 4, "memory": "16 GiB", "disk": "8 TiB", **file_server},
    ]
    answers = {"availability": {"rpo_minutes": 15}, "existing": {"switch_gbps": 10}, "budget": {"net": budget}}
    return Project.model_validate({"format": "rackwright-project/1", "workload": {"groups": groups}, **answers})


def media(project):
    return [group.storage for group in project.workload.groups]


@pytest.mark.parametrize(
    "file_server",
    [{"storage": "flash"}, {"storage": "disk"}, {"disk": "1 TiB"}, {"disk": "12 TiB"}, {"iops": 20_000}],
    ids=str,
)
def test_nothing_is_sized_without_a_large_vm_that_is_on_flash_by_assumption(file_server):
    assert list(hard_disk_changes(with_file_server(**file_server), RULES)) == []


@pytest.mark.slow
@pytest.mark.parametrize("budget", [None, 48_000])
def test_the_saving_of_the_hint_comes_true(budget):
    deal = Deal(with_file_server(budget))
    (hint,) = (hint for hint in saving_hints(deal.pricer, RULES) if hint.key == MEDIUM_KEY)
    assert deal.total - Deal(with_file_server(budget, storage="disk")).total == -hint.difference_net > 0
    assert media(deal.project) == [None, None]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("budget", "title"), [(48_000, "Large VMs on hard disks"), (34_000, "Hard disks and further savings")]
)
def test_hard_disks_are_the_first_option_and_keep_the_availability(budget, title):
    deal = Deal(with_file_server(budget))
    first, *others = (way.change for way in find_budget_ways(deal.pricer))
    assert str(first.title) == title
    assert media(first.project) == [None, "disk"]
    assert first.project.availability == deal.project.availability
    assert Deal(deal.edited(first.project)).total == first.total_net <= budget
    assert all(media(other.project) == [None, None] for other in others)
    on_flash = Deal(with_file_server(budget, storage="flash"))
    usual = [way.change.total_net for way in find_budget_ways(on_flash.pricer)]
    assert [other.total_net for other in others] == usual[:2]


@pytest.mark.slow
@pytest.mark.parametrize("medium", [None, "flash"])
def test_a_minimum_says_so_if_it_only_holds_for_flash(medium):
    deal = Deal(with_file_server(48_000, storage=medium))
    cheapest = find_range(deal.pricer).cheapest_net
    claims = (
        cheapest_title(deal.assessment),
        describe_gap(deal.assessment, cheapest),
        describe_cheapest(deal.pricer, cheapest),
    )
    assert {"flash storage" in str(claim) for claim in claims} == {medium is None}
