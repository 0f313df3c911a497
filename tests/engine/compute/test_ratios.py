"""How many vCPUs share a core: for all, for one group, and on cores that do less."""

import pytest

from tests.engine.conftest import group, make_context, make_project
from tests.engine.designs import design
from wizard.model.units import GIB

WEB = group(name="web", count=30, vcpus=4, memory="8 GiB", disk="60 GiB")


def needed(*groups, **more):
    found = design("hci-ceph", {"workload": {"groups": list(groups), "years": 0, **more}}).compute
    return found.cores_needed, found.cores_needed_after_failure


@pytest.mark.parametrize(
    ("own", "cores"),
    [
        (1, 16 + 30),  # 16 cores, and 120 vCPUs of which four share one
        (2, 8 + 30),
        (4, 4 + 30),
        (None, 34),
    ],
)
def test_a_group_has_its_own_ratio(own, cores):
    database = group(name="database", count=1, vcpus=16, vcpus_per_core=own)
    assert needed(database, WEB, vcpus_per_core=4) == (cores, cores)


def test_growth_and_ha_count_a_group_at_its_ratio():
    database = group(name="database", count=2, vcpus=8, vcpus_per_core=1, ha=False)
    # Twice as much after a year: 32 cores and 240 vCPUs; only the latter are restarted
    found = design("hci-ceph", {"workload": {"groups": [database, WEB], "years": 1, "growth_percent_per_year": 100}})
    assert (found.compute.cores_needed, found.compute.cores_needed_after_failure) == (32 + 60, 60)


def test_a_guest_with_cores_of_its_own_fits_on_one_node():
    """24 vCPUs with a core each are more than 20 cores give; a quarter of the cores would do for all."""
    database = group(name="database", count=1, vcpus=24, memory="8 GiB", vcpus_per_core=1)
    context = make_context(make_project(workload={"groups": [database], "years": 0}))
    assert context.demand.largest_weighted_vcpus == 24 * context.demand.vcpus_per_core
    node = design("hci-ceph", {"workload": {"groups": [database], "years": 0}}).nodes[0]
    assert node.cores >= 24
    assert node.memory_bytes >= 8 * GIB


def test_cores_that_do_less_count_less():
    """64 cores of 0.69 are 44.16; of 64 threads the host keeps 2 and 1 for each of Ceph's daemons and drives."""
    found = design("hci-ceph", {"preferences": {"cpu": "xeon-6710e"}})
    figures = {one.key: one for one in found.calculations}
    threads = 64 - figures["compute.reserved_threads"].result
    assert figures["compute.guest_cores_per_node"].result == int(threads * 0.69)
