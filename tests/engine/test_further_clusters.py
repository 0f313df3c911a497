"""Several clusters at one site share its backup and, unless the user separates them, its switches."""

import pytest

from tests.support.deals import deal_of
from wizard.flow.drill import with_drill_results
from wizard.model.values.faults import InputFault


def switches(deal):
    sets = (one for cluster in deal.hardware.clusters for one in cluster.switch_sets if not one.shared)
    return sum(switches.count for one in sets for switches in one.switches)


def test_each_cluster_has_its_own_vms_and_the_site_one_backup():
    design = deal_of(30, "DMZ").design
    assert [(one.cluster, one.role) for one in design.clusters] == [(None, "main"), ("DMZ", "further")]
    assert design.configuration.backup.server_count == 1
    assert design.active_site_count == 1


@pytest.mark.slow
def test_separate_switches_add_a_pair():
    shared = deal_of(120, "SQL cluster")
    separate = deal_of(120, "SQL cluster", clusters__0__own_switches=True)
    assert (switches(shared), switches(separate)) == (2, 4)


@pytest.mark.slow
def test_a_change_by_hand_stays_in_its_cluster():
    deal = deal_of(30, "SQL cluster")
    main, further = deal.design.clusters
    deal.plus("nodes_per_site", further.key)
    nodes = [cluster.nodes for cluster in deal.hardware.clusters]
    assert nodes == [sum(one.count for one in main.nodes), sum(one.count for one in further.nodes) + 1]


@pytest.mark.slow
def test_the_drill_covers_each_cluster():
    deal = deal_of(30, "SQL cluster")
    design = with_drill_results(deal.project, deal.assessment).chosen
    assert {key.partition(":")[0] for scenario in design.failures for key in scenario.devices} >= {"1", "2"}


@pytest.mark.slow
def test_a_standby_site_has_only_one_cluster():
    deal = deal_of(30, "standby")
    standby = next(site.name for site in deal.project.sites if site.role == "standby")
    lab = deal.project.workload.groups[0].model_copy(update={"site": standby, "cluster": "Lab", "count": 1})
    with pytest.raises((InputFault, ValueError), match="standby site has only one"):
        deal.answer({"workload.groups": (*deal.project.workload.groups, lab, lab.model_copy(update={"cluster": None}))})


@pytest.mark.slow
def test_shared_switches_without_enough_ports_are_a_blocker():
    deal = deal_of(120, "SQL cluster")
    main, further = deal.hardware.clusters
    crowded = further.changed(groups=(further.groups[0].changed(count=30),))
    deal.answer({"configuration": deal.hardware.changed(clusters=(main, crowded))})
    assert any("shared switches do not have enough suitable ports" in str(one.text) for one in deal.design.blockers)


def test_the_free_ports_of_a_site_include_those_of_the_backup_server():
    (ports,) = (finding for finding in deal_of(30, "branch").design.findings if "Two existing" in str(finding.text))
    assert "8 × 10 Gbit/s" in str(ports.text)


@pytest.mark.slow
def test_the_uplinks_of_shared_switches_count_once():
    shared = deal_of(100, "DMZ", preferences__new_switches=True)
    assert switches(shared) == 2
    assert shared.design.locations[0].switch_ports[0].count == 2
    (ports,) = (finding for finding in shared.design.findings if "must be free" in str(finding.text))
    assert ": 2 × 25 Gbit/s" in str(ports.text)
