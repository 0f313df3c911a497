"""SQL Server Enterprise gets one priced saving: the other method, or per host with a storage system."""

from dataclasses import replace

import pytest

from tests.support.deals import Deal
from tests.support.engine.projects import group, make_project
from wizard.choices.results.design_limits import describe_limits
from wizard.documents.offer.commercial.price import licence_notes
from wizard.documents.offer.document import offer_source
from wizard.engine.pipeline.saving_hints import hinted_project, saving_hints
from wizard.engine.pipeline.sql_saving import SQL_KEY
from wizard.model.parts.topology import Topology
from wizard.model.values.text import ENGLISH

APPLICATIONS = group(count=30)
STATED_AVAILABILITY = {"ha": True, "rpo_minutes": 0}


def databases(**fields):
    return group(**{"name": "SQL", "count": 20, "vcpus": 8, "software": ["sql-server-enterprise"], **fields})


def deal_with(*groups, **parts):
    return Deal(make_project(workload={"groups": list(groups)}, availability=STATED_AVAILABILITY, **parts))


def sql_hint(deal, rules):
    return next((hint for hint in saving_hints(deal.pricer, rules) if hint.key == SQL_KEY), None)


def test_per_host_states_both_amounts_and_the_ratio(rules):
    deal = deal_with(databases())
    hint = sql_hint(deal, rules)
    before = deal.design.comparison_net
    after = deal_with(databases(), licences={"sql_enterprise": "per-host"}).design.comparison_net
    assert str(hint.title).startswith(
        f"Licensing SQL Server Enterprise per host saves {before - after:,.0f} EUR. "
        f"Hardware and licences then cost {after:,.0f} instead of {before:,.0f} EUR."
    )
    assert str(hint.title).endswith("This assumes 4 vCPUs per core for the databases.")


@pytest.mark.slow
def test_a_separate_cluster_is_tried_with_a_storage_system(rules):
    deal = deal_with(APPLICATIONS, databases(cluster="SQL"), clusters=[{"name": "SQL", "own_switches": True}])
    hint = sql_hint(deal, rules)
    (cluster,) = hint.project.clusters
    assert cluster.own_switches
    assert cluster.preferences.topology is Topology.CLUSTER_SHARED
    assert hint.project.licences.sql_enterprise == "per-host"
    assert "entry-level model, and if it fails, all VMs of its cluster stop" in str(hint.title)
    assert f"by {abs(hint.total_net - deal.total):,.0f} EUR" in str(hint.title)
    assert hinted_project(SQL_KEY, deal.pricer, rules) == hint.project
    assert sql_hint(Deal(hint.project), rules) is None


@pytest.mark.slow
def test_a_chosen_topology_stays(rules):
    clusters = [{"name": "SQL", "preferences": {"topology": "hci-ceph"}}]
    deal = deal_with(APPLICATIONS, databases(cluster="SQL"), clusters=clusters)
    assert sql_hint(deal, rules).project.clusters == deal.project.clusters


@pytest.mark.slow
def test_with_a_core_for_each_vcpu_per_vm_is_cheaper(rules):
    busy = databases(vcpus_per_core=1)
    assert sql_hint(deal_with(busy), rules) is None
    hint = sql_hint(deal_with(busy, licences={"sql_enterprise": "per-host"}), rules)
    assert hint.project.licences.sql_enterprise == "per-vm"
    assert "per core" not in str(hint.title)


@pytest.mark.parametrize(
    ("vms", "licences"),
    [(APPLICATIONS, {}), (databases(software=["sql-server-standard"]), {}), (databases(), {"sql_moves": "yes"})],
)
def test_nothing_is_sized_without_enterprise_licences_to_buy(vms, licences, rules):
    def refuse_sizing(*_arguments, **_options):
        pytest.fail("a further design was sized")

    pricer = replace(deal_with(vms, licences=licences).pricer, size=refuse_sizing)
    assert list(saving_hints(pricer, rules)) == []


@pytest.mark.parametrize(
    ("method", "purpose"),
    [
        ("per-vm", "Lets the licences move with the VMs"),
        ("per-host", "Allows any number of SQL Server VMs on the licensed nodes"),
    ],
)
def test_the_purpose_of_software_assurance_follows_the_method(method, purpose):
    design = deal_with(databases(), licences={"sql_enterprise": method}).design
    assert str(design.separate_licences[-1].because) == purpose


@pytest.mark.slow
def test_the_taken_saving_keeps_its_drawback_and_asks_for_no_existing_storage():
    clusters = [{"name": "SQL", "preferences": {"topology": "cluster-shared"}}]
    licences = {"sql_enterprise": "per-host"}
    deal = deal_with(group(count=150), databases(cluster="SQL"), clusters=clusters, licences=licences)
    assert "Cluster SQL: All VMs depend on one storage system." in map(str, describe_limits(deal.offer))
    assert not any(location.storage_ports for location in deal.design.locations)
    notes = " ".join(licence_notes(offer_source(deal.offer, ENGLISH)))
    assert notes.endswith("SQL Server Enterprise is licensed per host.")
