"""Quoted servers replace the main cluster's nodes and nothing else."""

import pytest

from tests.support.deals import deal_of
from tests.support.prices.partner_files import WHOLE_QUOTE
from wizard.model.inputs.design_parts import DesignPart
from wizard.model.parts.configuration import storage_family
from wizard.model.parts.topology import Topology
from wizard.model.values.faults import InputFault

NAME, _, PRICE, CONTENTS = WHOLE_QUOTE[0]


def nodes(count=3, processor="AMD EPYC 9454P 2.75GHz, 48C/96T (290W)"):
    return [(NAME, count, PRICE, (CONTENTS[0], (1, processor), *CONTENTS[2:]))]


@pytest.mark.slow
def test_a_quote_that_is_short_of_cores_keeps_ceph_and_blocks(tmp_path):
    deal = deal_of(45).use_quote(tmp_path, nodes(processor="AMD EPYC 9355P 3.55GHz, 32C/64T (280W)"))
    assert storage_family(deal.design.topology) == "ceph"
    assert ["cores" in str(blocker.text) for blocker in deal.design.blockers] == [True]
    assert not deal.offer.sendable

    (other,) = (button for button in deal.buttons().values() if "alternative" in str(button.title))
    assert "up to 15 minutes of data may be lost" in str(other.details)
    expected = deal.total + other.difference_net
    deal.apply(other.project)
    assert (deal.design.topology, deal.total, deal.design.blockers) == (Topology.CLUSTER_REPLICATED, expected, ())


def test_a_quote_leaves_switches_backup_and_other_clusters_alone(tmp_path):
    deal = deal_of(60, "DMZ").plus("nodes_per_site", "DMZ")
    before = deal.parts()
    after = deal.use_quote(tmp_path, nodes()).parts()
    assert [part for part in before if before[part] != after[part]] == [
        DesignPart("servers", deal.project.main_cluster)
    ]


def test_a_quote_keeps_the_storage_system_although_its_servers_have_drives(tmp_path):
    deal = deal_of(30, preferences__topology="cluster-shared")
    array = deal.hardware.clusters[0].array
    assert deal.use_quote(tmp_path, nodes()).hardware.clusters[0].array == array


def test_too_few_servers_for_the_topology_are_refused_with_a_proposal(tmp_path):
    with pytest.raises(InputFault, match=r"not possible with 2 servers of this kind.*Two nodes"):
        deal_of(30).use_quote(tmp_path, nodes(count=2))


def test_switches_that_are_planned_again_are_those_that_the_quote_got(tmp_path):
    deal = deal_of(30, existing__storage=[{"kind": "iscsi", "usable": "20 TiB", "redundant": True}])
    parts = deal.use_quote(tmp_path, nodes()).parts()
    assert deal.release("switches").parts() == parts


def test_servers_get_cards_for_switches_that_the_user_chose(tmp_path):
    deal = deal_of(30, preferences__topology="hci-ceph", preferences__vm_gbps=10, preferences__storage_gbps=10)
    switches = deal.hardware.clusters[0].switch_sets
    deal.answer({"configuration": deal.hardware, "automatic": ("servers", "backup")}).use_quote(tmp_path, nodes())
    assert (deal.hardware.clusters[0].switch_sets, deal.design.blockers) == (switches, ())
