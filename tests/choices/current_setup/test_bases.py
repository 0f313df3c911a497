"""Sizing as allocated and as used, from the import to the design."""

import random
from fractions import Fraction

import pytest

from tests.support.days import DAY
from tests.support.estates import OLD_CPU, example_estate, hosts, inventory_of, vm
from tests.support.features import SIZER
from tests.support.inventory.imported_projects import draft_project
from tests.support.property_runs import example_count
from wizard.choices.current_setup.choices import (
    memory_saving,
    smaller_vms,
    unpriced_bases,
    with_basis,
    with_usage_answers,
)
from wizard.choices.exploration import with_exploration
from wizard.inventory.importing import add_import, store_inventory
from wizard.inventory.regrouping import with_choices, with_vm_choices
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project, Site
from wizard.model.inputs.stored_inventory import ImportChoices
from wizard.model.inputs.workload import GuestGroup
from wizard.model.results.estate import project_estate
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB, TIB

RULES = SIZER.rulebook


def example(server=None):
    return draft_project(example_estate(server), ImportChoices(powered_off="disks-only"))


def cores(project):
    return [option.cores for option in unpriced_bases(project, ENGLISH)]


def words(text):
    return text.render(ENGLISH).replace("\xa0", " ")


def test_the_worked_example():
    options = unpriced_bases(example(), ENGLISH)
    figures = [(one.cores, one.memory_bytes / GIB, round(one.disk_bytes / TIB, 2), one.risk) for one in options]
    assert figures == [(91, 1312, 25.92, "low"), (61, 1312, 14.97, "medium")]
    # One sample allows 6 vCPUs per core. 8 × 87.2 points at 17 %, × 1.1 × 2, are 260.9 points: 22 cores of 12.38.
    assert words(options[1].cores_reason).endswith("the load alone needs 22")


@pytest.mark.parametrize(
    ("server", "expected"),
    [
        (hosts(60), [91, 75]),  # 76.8 busy cores × 2 × 6 / 12.38
        (hosts(60, statistic="p95", days=30), [91, 49]),  # × 1.3
        (hosts(60, statistic="peak", days=29), [91, 75]),
        (hosts(60, statistic="average", days=30), [91, 75]),
        (hosts(60, cpu="Unknown 3000"), [154, 154]),  # core for core, which exceeds the allocation
    ],
)
def test_statistic_and_processor_decide_the_cores(server, expected):
    assert cores(example(server)) == expected


def test_a_vm_that_is_left_out_takes_its_share_of_the_load_along():
    project = draft_project(inventory_of([vm(f"app{n}", 32) for n in range(10)], hosts(50, cpu="Unknown")))
    assert cores(project) == [128, 128]
    assert cores(with_vm_choices(project, {f"app{n}" for n in range(5)}, ENGLISH, excluded=True)) == [64, 64]


@pytest.mark.parametrize(
    ("statistic", "percent", "expected"), [("peak", 25, 42), ("peak", 90, 104), ("snapshot", 5, 104)]
)
def test_summed_peaks_give_way_only_to_a_lower_peak_of_the_hosts(statistic, percent, expected):
    guests = [vm(f"app{n}", 16, cpu_percent=50, statistic="peak", measured_days=30) for n in range(10)]
    assert (
        cores(draft_project(inventory_of(guests, hosts(percent, cpu="?", statistic=statistic, days=30))))[1] == expected
    )


@pytest.mark.slow
def test_typed_hosts_size_the_vms_of_their_own_site():
    group = GuestGroup(count=20, vcpus=4, memory=4 * GIB, disk=GIB)
    answers = {
        "sites": (Site(name="Works"), Site(name="Shop", role="branch", count=2)),
        "workload.groups": (group, group.model_copy(update={"site": "Shop"})),
        "existing.servers": (hosts(25, 1, "Unknown").model_copy(update={"site": "Shop"}),),
    }
    project = with_basis(with_answers(Project(format="rackwright-project/1"), answers), ENGLISH, "measured")
    needed = {
        one.site: one.design.compute.cores_needed for one in SIZER.size(project, DAY, depth="offered").chosen.clusters
    }
    assert needed == {"Works": 20, "Shop": 16}


def test_memory_shrinks_only_on_request_and_never_for_databases():
    project = with_basis(example(), ENGLISH, "measured")
    assert project.workload.shrink_memory is False
    assert smaller_vms(project) == {"app0": 6 * GIB, "app1": 8 * GIB, "app2": 11 * GIB}
    assert memory_saving(project) == (3, 23 * GIB)
    shrunk = with_usage_answers(project, ENGLISH, shrink_memory=True)
    assert unpriced_bases(shrunk, ENGLISH)[1].memory_bytes == (1312 - 23) * GIB
    excepted = with_vm_choices(shrunk, {"app0"}, ENGLISH, keeps_memory=True)
    assert unpriced_bases(excepted, ENGLISH)[1].memory_bytes == (1312 - 13) * GIB


def test_used_space_as_the_disk_size_still_gets_its_reserve():
    options = unpriced_bases(with_choices(example(), ENGLISH, storage="used"), ENGLISH)
    assert [round(option.disk_bytes / TIB, 2) for option in options] == [11.51, 14.97]


def test_imported_iops_stay_with_their_vm_and_edits_survive_regrouping():
    project = draft_project(inventory_of([vm("a", iops=40_000), vm("b", iops=10), vm("c")]))
    assert [group.iops for group in project.workload.groups] == [40_000, 10, None]
    project = with_answers(project, {"workload.groups.1.iops": 77, "workload.groups.2.disk_used": 200 * GIB})
    groups = with_choices(with_choices(project, ENGLISH), ENGLISH).workload.groups
    assert [(group.iops, group.disk_used // GIB) for group in groups] == [(40_000, 131), (77, 131), (None, 200)]


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(example_count(12)))
def test_as_used_keeps_the_floors_and_carries_the_measured_load(seed):
    rng = random.Random(seed)
    guests = [vm(f"app{n}", rng.choice((2, 4, 8, 24)), 8, 100, rng.randint(1, 100)) for n in range(rng.randint(20, 60))]
    server = hosts(rng.randint(1, 90), 2, rng.choice((OLD_CPU, "AMD EPYC 7313 16-Core", "EPYC 9375F")))
    project = with_basis(draft_project(inventory_of(guests, server)), ENGLISH, "measured")
    pins = {
        "existing.servers": (),
        "preferences.standard": "economy",
        "preferences.cpu": rng.choice((None, "epyc-8534p")),
    }
    design = SIZER.size(with_answers(project, pins), DAY, depth="offered").chosen
    (nodes,) = design.configuration.clusters[0].groups
    vcpus = sum(guest.vcpus for guest in guests)
    left = (nodes.count - 1) * nodes.cores
    busy = 64 * server.load.cpu_percent / 100
    assert not design.blockers
    assert left * 8 >= vcpus
    assert nodes.threads >= max(guest.vcpus for guest in guests)
    assert left * RULES.core_points(nodes.cpu_name) >= min(2 * busy, vcpus) * RULES.core_points(server.cpu)
    assert design.compute.memory_needed_bytes >= sum(guest.memory_bytes for guest in guests)
    assert design.storage.needed_bytes >= sum(min(one.disk_bytes, one.used_bytes * Fraction(13, 10)) for one in guests)


@pytest.mark.slow
def test_the_verdict_names_what_decides_it():
    def verdict(project):
        existing = SIZER.size(project, DAY, depth="offered").existing
        return f"{words(existing.answer)}. {words(existing.because)}"

    assert "because 14 powered-off VMs count as running" in verdict(draft_project(example_estate()))
    assert "the storage grows by 9.43 TiB" in verdict(example())
    assert "today’s storage is kept" in verdict(with_basis(example(), ENGLISH, "measured"))
    # 75 new cores would do, but the 96 old ones that survive a failure are half as fast.
    assert "The measured CPU load" in verdict(with_basis(example(hosts(60)), ENGLISH, "measured"))


@pytest.mark.slow
def test_the_exploration_prices_both_bases():
    project = example()
    assessment = SIZER.size(project, DAY, depth="offered")
    project = with_answers(project, {"existing.servers": ()})
    allocated, used = with_exploration(project, SIZER.size(project, DAY, depth="offered"), SIZER).exploration.bases
    assert allocated.figures.total_net == assessment.chosen.price.total_net
    assert (
        used.figures.total_net
        == SIZER.size(with_basis(project, ENGLISH, "measured"), DAY, depth="offered").chosen.price.total_net
    )
    assert used.figures.total_net < allocated.figures.total_net


def test_a_later_export_with_another_load_adds_no_hosts():
    project = example()
    later = inventory_of([vm("new")], hosts(30))
    existing = add_import(project, later, store_inventory(later, project.inventory), ENGLISH).existing
    assert ([server.count for server in existing.servers], len(existing.datastores)) == ([4], 1)


def test_the_vms_of_a_new_branch_do_not_run_on_todays_hosts():
    project = example()
    till = GuestGroup(vcpus=4, memory=GIB, disk=GIB, site="Shop")
    sites = (Site(name="Works"), Site(name="Shop", role="branch", count=6))
    project = with_answers(project, {"sites": sites, "workload.groups": (*project.workload.groups, till)})
    assert project_estate(project).vcpus == 362
    assert cores(project) == [91 + 6, 61 + 6]
