"""Which storage a standard sells, and how topologies with and without switches or an array are compared."""

import pytest

from tests.support.days import DAY
from tests.support.engine.equal_vms import missed, plain_project, size, size_every_topology
from tests.support.features import SIZER, project_data
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.model.parts.topology import Topology

pytestmark = pytest.mark.slow
NO_HA = {"availability": {"ha": False}}


def judged(count, topology, **answers):
    return size_every_topology(plain_project(count, **answers)).judged(Topology(topology)).design


def test_the_customers_san_is_used_without_a_warning_about_snapshots():
    san = {"storage": [{"kind": "fc", "usable": "40 TB", "redundant": True}]}
    design = size(plain_project(60, existing=san)).chosen
    assert (design.topology, design.deviations) == ("cluster-shared", ())
    assert "lvm.chain.snapshots" not in {finding.rule for finding in design.warnings}


def test_the_standards_reserve_is_not_added_to_that_of_the_customers_san():
    san = {"storage": [{"kind": "fc", "usable": "12 TiB", "redundant": True}]}
    assert missed(judged(60, "cluster-shared", existing=san)) == {}


@pytest.mark.parametrize(("standard", "topology"), [("economy", "single-raid"), ("standard", "single-zfs")])
def test_standard_uses_zfs_on_a_single_host(standard, topology):
    assert size(plain_project(20, standard=standard, parts=NO_HA)).chosen.topology == topology


def test_planned_growth_may_use_the_headroom():
    """With 10 % a year, the data of the first day is three quarters of the last."""
    growth = {"growth_percent_per_year": 10}
    kept, waived = (judged(100, "hci-ceph", workload=growth, waived=rules) for rules in ([], ["capacity"]))
    assert kept.storage == waived.storage


def test_a_standby_site_keeps_the_rules_for_storage():
    design = SIZER.size(Project.model_validate(project_data(["standby"])), DAY).chosen
    standby = design.clusters[-1].design
    assert standby.topology == "single-zfs"
    assert standby.storage.needed_bytes <= 0.85 * standby.storage.usable_bytes


def test_performance_for_three_vms_has_three_nodes_and_no_switches():
    cluster = size(plain_project(3, standard="performance")).chosen.configuration.clusters[0]
    assert (cluster.nodes, cluster.switch_sets) == (3, ())


def test_the_ranking_follows_the_currency_of_the_offer():
    project = plain_project(80, array="sas", topology="cluster-shared")
    doubled = with_answers(project, {"offer.currency": {"code": "USD", "rate": "2", "date": DAY}})
    assert size(doubled).chosen.ranking_net == 2 * size(project).chosen.ranking_net
