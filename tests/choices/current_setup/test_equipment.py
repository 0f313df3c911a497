"""Entering or removing equipment leaves the selected card as it is."""

import pytest

from tests.support.deals import Deal
from tests.support.engine import sites
from tests.support.features import project_with
from wizard.choices.current_setup.equipment import SERVERS_PATH, STORAGE_PATH, with_equipment_row, without_equipment_row
from wizard.choices.current_setup.hardware_ways import reusable_clusters, with_way
from wizard.inventory.places import MAIN_PLACE

SERVER = {"count": 3, "cores": 24, "memory": "256 GiB"}
ARRAY = {"kind": "iscsi", "usable": "12 TB"}


def equipped(hypervisor, way):
    existing = {"servers": [SERVER], "storage": [ARRAY], "hypervisor": hypervisor}
    return with_way(sites.project_with_sites({}, [sites.servers(6)], {}, existing=existing), MAIN_PLACE, way)


@pytest.mark.parametrize("hypervisor", ["vmware", "proxmox"])
@pytest.mark.parametrize(("way", "keeps_array"), [("keep", True), ("new-servers", True), ("new", False)])
def test_a_new_row_follows_the_selected_card(hypervisor, way, keeps_array):
    project = with_equipment_row(equipped(hypervisor, way), ARRAY, STORAGE_PATH, 1)
    project = with_equipment_row(project, SERVER, SERVERS_PATH, 1)
    (cluster,) = reusable_clusters(project)
    assert (cluster.way, cluster.ways) == (way, ("keep", "new-servers", "new"))
    assert [array.keep for array in project.existing.storage] == [keeps_array] * 2


def test_removing_the_last_reused_server_does_not_leave_an_offer_for_backup_only():
    project = with_equipment_row(equipped("vmware", "keep"), SERVER, SERVERS_PATH, 1)
    project = without_equipment_row(project, SERVERS_PATH, 0)
    assert project.existing.keep_nodes
    assert not without_equipment_row(project, SERVERS_PATH, 0).existing.keep_nodes


@pytest.mark.slow
def test_all_new_replaces_the_array_of_a_proxmox_cluster():
    assert Deal(equipped("proxmox", "new-servers")).design.uses_owned_storage
    assert not Deal(equipped("proxmox", "new")).design.uses_owned_storage


@pytest.mark.slow
def test_a_delivered_configuration_keeps_its_two_cards():
    project = with_equipment_row(project_with("delivered"), ARRAY, STORAGE_PATH, 0)
    assert reusable_clusters(project)[0].ways == ("keep", "new")
    assert with_way(project, MAIN_PLACE, "new").existing.storage == project.existing.storage
