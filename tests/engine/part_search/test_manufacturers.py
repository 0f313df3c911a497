"""Each manufacturer has servers for small sites and for hard disks, which other projects never get."""

import pytest

from tests.support.deals import SIZER, Deal
from tests.support.engine import sites
from wizard.api import change_project
from wizard.engine.compute.memory import exact_memory_set, platform_memory_sets
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import Platform
from wizard.model.parts.configuration import components_of
from wizard.model.parts.node_group import Modules
from wizard.model.values.units import GIB
from wizard.prices.parts.described_parts import sketch_part

SMALL_VMS = {"name": "Small", "count": 3, "vcpus": 2, "memory": "4 GiB", "disk": "60 GiB"}
LARGE_VMS = {"name": "Large", "count": 24, "vcpus": 16, "memory": "96 GiB", "disk": "60 GiB"}
RECORDERS = {"name": "Video", "count": 4, "vcpus": 4, "memory": "16 GiB", "disk": "40 TiB", "storage": "disk"}


def deal_with(groups, *, ha=True, **preferences):
    data = {"workload": {"groups": groups}, "availability": {"ha": ha}, "preferences": preferences}
    return Deal(Project.model_validate({"format": "rackwright-project/1", **data}))


def server_models(hardware):
    parts = (component.part for component in components_of(hardware))
    return [SIZER.catalogue.parts[part.id] for part in parts if isinstance(part, Platform)]


@pytest.mark.slow
@pytest.mark.parametrize("vendor", ["Dell", "HPE", "Lenovo", "Supermicro"])
def test_a_branch_gets_a_small_server_of_the_manufacturer(vendor):
    groups = [sites.servers(10), {**SMALL_VMS, "site": "Shop"}]
    project = sites.project_with_sites({"Main": "data", "Shop": "branch"}, groups, {})
    deal = Deal(change_project(project, {"preferences.vendor": vendor, "availability.ha": False}))
    _, shop = deal.hardware.clusters
    assert shop.groups[0].memory_bytes == 32 * GIB
    assert all(model.is_made_by(vendor) for model in server_models(deal.hardware))


@pytest.mark.slow
def test_recordings_stay_on_hard_disks():
    deal = deal_with([SMALL_VMS, RECORDERS], vendor="Supermicro")
    assert "disk" in {pool.medium for pool in deal.hardware.clusters[0].groups[0].pools}
    assert all(model.is_made_by("Supermicro") for model in server_models(deal.hardware))


@pytest.mark.slow
def test_a_tower_backs_up_only_a_small_cluster():
    small = deal_with([LARGE_VMS], vendor="Dell", nodes_per_site=3).hardware.backup.servers
    large = deal_with([LARGE_VMS], vendor="Dell", nodes_per_site=4).hardware.backup.servers
    assert (small.chassis.part.id, large.chassis.part.id) == ("t360-8lff", "r7615-12lff")
    assert large.pools[0].medium == "disk"


@pytest.mark.slow
@pytest.mark.parametrize("preference", [{"backup_platform": "t360-8lff"}, {"standard": "economy"}])
def test_a_pin_or_the_economy_standard_allows_a_tower_for_a_large_cluster(preference):
    deal = deal_with([LARGE_VMS], vendor="Dell", nodes_per_site=4, **preference)
    assert deal.hardware.backup.servers.chassis.part.form == "tower"


def test_a_small_xeon_server_gets_no_module_above_32_gib():
    server = SIZER.catalogue.parts["r360"]
    sets = platform_memory_sets(server, 1, SIZER.catalogue, SIZER.rulebook)
    assert sorted(option.bytes // GIB for option in sets) == [16, 32, 64, 128]
    assert exact_memory_set(96 * GIB, server, 1, SIZER.catalogue, SIZER.rulebook).module.size == 32 * GIB


def test_a_module_that_is_too_large_blocks_hardware_chosen_by_hand():
    deal = deal_with([SMALL_VMS], ha=False, vendor="Dell")
    (cluster,) = deal.hardware.clusters
    memory = (Modules(part=SIZER.catalogue.parts["ram-udimm-48"], count=2),)
    changed = cluster.changed(groups=(cluster.groups[0].changed(memory=memory),))
    project = deal.project.model_copy(update={"configuration": deal.hardware.changed(clusters=(changed,))})
    (blocker,) = Deal(project).design.blockers
    assert "48 GB DDR5 ECC UDIMM does not fit" in str(blocker.text)


@pytest.mark.slow
@pytest.mark.parametrize("vendor", [None, "Lenovo"])
def test_a_server_that_follows_a_change_by_hand_respects_the_choice_of_manufacturer(vendor):
    deal = deal_with([SMALL_VMS], ha=False, vendor=vendor)
    for _ in range(4):
        deal.plus("memory_per_node")
    (model,) = server_models(deal.hardware.clusters)
    assert model.maximum_memory > 128 * GIB
    assert model.is_made_by(vendor) if vendor else not model.maker_only


def test_an_unknown_server_takes_no_limits_from_the_estimated_ones():
    draft = sketch_part("Barebone server 2U, 2x LGA4677, 8x 2.5in NVMe", SIZER.catalogue)
    assert draft.values["maximum_memory"] == SIZER.catalogue.parts["st650-v3"].maximum_memory
