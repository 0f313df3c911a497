"""Memory for large hard disks, a branch's ports, and whose utilisation a fleet shows."""

import pytest

from tests.support.deals import Deal
from tests.support.engine import sites
from wizard.cli.summary import _describe_load
from wizard.engine.cluster.shape import StorageKind
from wizard.engine.compute.memory import reserved_memory
from wizard.model.results.loads import resource_loads
from wizard.model.values.scales import GIB
from wizard.model.values.text import Text
from wizard.persistence.rulebook import bundled_rulebook


def with_shop(**existing):
    groups = [sites.servers(30), sites.servers(2, name="Till", vcpus=2, memory="4 GiB", site="Shop")]
    project = sites.project_with_sites({"Main": "data", "Shop": "branch"}, groups, {}, existing=existing)
    return Deal(project).design


def test_an_osd_reserves_8_gib_whatever_its_size():
    rules = bundled_rulebook()
    one, many = (reserved_memory(StorageKind.CEPH, osds, 0, 0).value(rules) for osds in (1, 23))
    assert many - one == 22 * 8 * GIB


def test_a_project_that_overrides_the_rule_per_terabyte_opens_with_a_note():
    project = sites.project_with_sites(
        {"Main": "data"}, [sites.servers(3)], {}, rules={"host.osd_memory_per_tb": "2 GiB"}
    )
    (note,) = (note for note in Deal(project).assessment.rules_changed if note.key == "host.osd_memory_per_tb")
    assert "no longer exists" in str(note.text)


@pytest.mark.slow
def test_the_stated_switch_speed_reaches_the_main_site_but_no_branch():
    unknown = with_shop()
    stated = with_shop(switch_gbps=25)
    assert stated.per_site[0].design.known_gbps("production") == 25
    assert stated.configuration.clusters[1] == unknown.configuration.clusters[1]
    assert stated.per_site[1].design.known_gbps("production") == 1


@pytest.mark.slow
def test_a_fleets_utilisation_names_its_cluster():
    design = with_shop()
    loads = resource_loads(design)
    assert str(loads["memory"].with_cluster(Text("Memory"))) == "Memory (Main)"
    summary = str(_describe_load(design, has_guests=True))
    assert summary.endswith("(Main)")
    assert f"({loads['cores'].cluster}), memory" in summary
