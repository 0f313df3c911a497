"""The example projects are valid, fictitious, and match their names."""

from pathlib import Path

import pytest

from wizard.assets import AssetKind, asset_folder
from wizard.model.inputs.project import Project
from wizard.model.values.units import TIB
from wizard.persistence.projects import project_text, read_project
from wizard.project.examples import PROJECT_TEMPLATES

EXAMPLES = sorted((asset_folder(AssetKind.TEMPLATES) / "examples").glob("*.json"))


def read_example(name: str) -> Project:
    return read_project(asset_folder(AssetKind.TEMPLATES) / "examples" / f"{name}.json")


@pytest.mark.parametrize("path", EXAMPLES, ids=lambda path: path.stem)
def test_example_file_is_in_canonical_form(path: Path) -> None:
    assert project_text(read_project(path)) == path.read_text(encoding="utf-8")


def test_there_is_an_example_for_every_kind_of_customer() -> None:
    assert {path.stem for path in EXAMPLES} == {template.id for template in PROJECT_TEMPLATES}


def test_a_fleet_has_guests_at_every_branch() -> None:
    project = read_example("fleet")
    guest_sites = {group.site for group in project.workload.groups}
    assert guest_sites == {site.name for site in project.sites}
    assert sum(site.role == "branch" for site in project.sites) == 6


def test_vmware_replacement() -> None:
    project = read_example("vmware-replacement")
    assert project.customer.name == "Musterwerk GmbH"
    assert sum(group.count for group in project.workload.groups) == 100
    assert len(project.workload.groups) > 3
    assert project.budget.net == 300_000
    assert (project.existing.hypervisor, project.existing.servers[0].count) == ("vmware", 6)


def test_branch_shop_is_one_node_without_ha() -> None:
    project = read_example("branch-shop")
    assert project.availability is not None
    assert not project.availability.ha
    assert project.preferences.max_nodes_per_site == 1


def test_small_company_ha_is_two_nodes_that_may_lose_15_minutes() -> None:
    project = read_example("small-company-ha")
    assert project.availability is not None
    assert project.availability.rpo_minutes == 15
    assert project.preferences.max_nodes_per_site == 2


def test_san_reuse_has_a_redundant_array() -> None:
    (storage,) = read_example("san-reuse").existing.storage
    assert (storage.kind, storage.usable, storage.redundant) == ("fc", 40 * TIB, True)


def test_two_sites_survive_the_loss_of_one() -> None:
    project = read_example("two-sites")
    assert project.availability is not None
    assert project.availability.survive_site_loss
    assert [(site.name, site.role) for site in project.sites] == [
        ("Vienna", "data"),
        ("Graz", "data"),
        ("Linz", "witness"),
    ]
    assert len(project.site_links) == 3
    assert all(link.rtt_ms is not None and link.gbps is not None for link in project.site_links)
