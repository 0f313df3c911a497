"""Ports per topology, bonds, the rebuild target, evacuation, and the links between sites."""

from collections import Counter
from fractions import Fraction

import pytest

from tests.support.days import DAY
from tests.support.engine.designs import design_for, design_from_catalogue, design_without_standard
from tests.support.engine.handful import catalogue_without_onboard_ports, minimal_catalogue
from tests.support.engine.projects import assess_topologies, group, make_context, make_project
from wizard.engine.cluster.shape import StorageKind
from wizard.engine.part_search.search_cache import SearchCache
from wizard.engine.part_search.tie_breaker import cheapest_tie_breaker
from wizard.engine.storage.arrays import attach_external_storage
from wizard.engine.topologies import TOPOLOGY_SPECS
from wizard.model.parts.catalogue import Ports
from wizard.model.parts.topology import Topology
from wizard.model.values.judgement import Verdict
from wizard.model.values.units import TIB, ceil_exact

SPECS_BY_TOPOLOGY = {spec.id: spec for spec in TOPOLOGY_SPECS}
SITES = [{"name": "A"}, {"name": "B"}, {"name": "C", "role": "witness"}]


def existing_storage(kind):
    return {"quorum_host": True, "storage": [{"kind": kind, "usable": "60 TiB", "redundant": True}]}


def assess_project(catalogue, rules, **parts):
    return assess_topologies(make_project(**parts), catalogue, rules, DAY)


@pytest.mark.parametrize(
    ("topology", "parts", "nodes", "ethernet", "fibre"),
    [
        ("single-disk", {}, 1, 2, 0),
        ("single-raid", {}, 1, 2, 0),
        ("single-zfs", {}, 1, 2, 0),
        ("single-external", {"existing": existing_storage("nfs")}, 1, 4, 0),
        ("single-external", {"existing": existing_storage("iscsi")}, 1, 4, 0),
        ("single-external", {"existing": existing_storage("fc")}, 1, 2, 2),
        ("single-external", {"existing": existing_storage("ceph")}, 1, 4, 0),
        ("two-node-replicated", {}, 2, 4, 0),
        ("two-node-shared", {"existing": existing_storage("nfs")}, 2, 5, 0),
        ("two-node-shared", {"existing": existing_storage("fc")}, 2, 3, 2),
        ("cluster-shared", {"existing": existing_storage("cifs")}, 3, 5, 0),
        ("cluster-shared", {"existing": existing_storage("sas")}, 4, 3, 2),
        ("cluster-replicated", {"availability": {"ha": True, "rpo_minutes": 15}}, 3, 5, 0),
        ("hci-ceph", {}, 3, 5, 0),
        ("hci-ceph", {}, 8, 5, 0),
        ("hci-ceph-mesh", {}, 3, 5, 0),
        ("hci-ceph-mesh", {}, 4, 6, 0),
        ("hci-ceph-mesh", {}, 5, 7, 0),
        ("stretch-ceph", {"sites": SITES}, 4, 5, 0),
        ("stretch-ceph", {"sites": SITES}, 10, 5, 0),
    ],
)
def test_ports_per_node(topology, parts, nodes, ethernet, fibre):
    """Production 2, Corosync 1, storage or Ceph 2, a mesh N - 1 (Proxmox VE manual, network requirements)."""
    context = make_context(make_project(**parts))
    shape = next(option for option in SPECS_BY_TOPOLOGY[Topology(topology)].shapes(context) if option.nodes == nodes)
    if shape.storage is StorageKind.EXTERNAL:
        (shape,) = attach_external_storage([shape], (), context)
    assert sum(need.links for need in shape.networks if need.medium == "ethernet") == ethernet
    assert sum(need.links for need in shape.networks if need.medium != "ethernet") == fibre


def test_ports_of_a_tie_breaker():
    machine = cheapest_tie_breaker(SearchCache(make_context(make_project(sites=SITES))))
    assert sum(ports.count for ports in machine.machine.connections) == 3


@pytest.mark.slow
def test_block_storage_is_never_bonded(catalogue, rules):
    for kind in ("iscsi", "fc", "sas"):
        assessment = assess_project(catalogue, rules, existing=existing_storage(kind))
        network = next(
            network
            for network in assessment.judged(Topology.CLUSTER_SHARED).design.networks
            if network.name == "storage"
        )
        assert "not bonded" in str(network.redundancy)
        assert "separate switches" in str(network.redundancy)


@pytest.mark.slow
def test_each_kind_of_block_storage_gets_its_own_ports(catalogue, rules):
    """Fibre Channel has its adapter, SAS another, and the iSCSI paths are on two cards."""
    for kind, card in (("fc", "FC"), ("sas", "SAS")):
        design = (
            assess_project(catalogue, rules, existing=existing_storage(kind)).judged(Topology.CLUSTER_SHARED).design
        )
        adapters = {adapter.id: adapter for adapter in catalogue.adapters}
        bought = {adapters[line.part].ports.connector for line in design.bill if line.part in adapters}
        assert bought & {"FC", "SAS"} == {card}
    design = assess_project(catalogue, rules, existing=existing_storage("iscsi")).judged(Topology.CLUSTER_SHARED).design
    on_node = [run for run in design.cabling if run.start.device == "node-1"]
    paths = {run.start.card for run in on_node if run.network == "storage"}
    assert len(paths) == 2


@pytest.mark.slow
def test_iscsi_uses_switches_if_nodes_exceed_array_ports(catalogue, rules):
    """Two nodes connect directly; three have one path over each of two switches, which reach both controllers."""
    assessment = assess_project(
        catalogue, rules, existing=existing_storage("iscsi"), preferences={"max_nodes_per_site": 4}
    )
    two_node = assessment.judged(Topology.TWO_NODE_SHARED).design
    assert {run.end.device for run in two_node.cabling if run.network == "storage"} == {"array"}
    design = assessment.judged(Topology.CLUSTER_SHARED).design
    for node in range(1, design.nodes[0].count + 1):
        ends = [
            run.end.device for run in design.cabling if run.network == "storage" and run.start.device == f"node-{node}"
        ]
        assert len(set(ends)) == 2
        assert all(end.startswith("sw-") for end in ends)
    to_array = [(run.start.device, run.end.path) for run in design.cabling if run.end.device == "array"]
    assert len(to_array) == len(set(to_array)) == 4
    with_switches = assess_project(catalogue, rules, existing={**existing_storage("iscsi"), "switch_gbps": 10})
    assert all(
        run.end.device == "lan"
        for run in with_switches.judged(Topology.CLUSTER_SHARED).design.cabling
        if run.network == "storage"
    )


def test_new_switches_have_uplinks_to_the_existing_network(catalogue, rules):
    """Each switch with guest traffic has a billed uplink; a stretch cluster's switches reach the other site."""
    ceph = assess_project(catalogue_without_onboard_ports(), rules).judged(Topology.HCI_CEPH).design
    uplinks = Counter(run.start.device for run in ceph.cabling if run.network == "uplink")
    guest_switches = {run.end.device for run in ceph.cabling if run.network == "production"}
    assert uplinks == dict.fromkeys(guest_switches, 1)
    stretch = assess_project(catalogue, rules, sites=SITES, availability={"survive_site_loss": True})
    stretch = stretch.judged(Topology.STRETCH_CEPH).design
    inter_site = [run for run in stretch.cabling if run.end.device == "site"]
    assert {run.start.device for run in inter_site} == {
        run.end.device for run in stretch.cabling if run.network == "ceph"
    }
    assert Counter((run.site, run.gbps) for run in inter_site) == {("A", 25): 2, ("B", 25): 2}
    texts = [str(finding.text) for finding in stretch.findings if finding.rule == "network.uplinks_per_switch"]
    assert sum("other site" in text for text in texts) == 1
    lan = [run for run in stretch.cabling if run.end.device == "lan" and run.site == "A"]
    free_ports_text = next(text for text in texts if text.startswith("A, B, each: These ports must be free"))
    # Each site has two nodes and two switches to manage.
    assert f"{sum(run.gbps == 1 for run in lan) + 4} × 1 Gbit/s RJ45 (including 4 for" in free_ports_text


@pytest.mark.slow
def test_switches_without_mlag_use_active_backup_bonds(rules):
    catalogue = catalogue_without_onboard_ports()  # Onboard ports would put the VM network on the customer's switches.
    without_mlag = [switch.model_copy(update={"mlag": False}) for switch in catalogue.switches]
    for switches, bond_mode in ((catalogue.switches, "LACP bond"), (tuple(without_mlag), "active-backup")):
        assessment = assess_project(catalogue.model_copy(update={"switches": switches}), rules)
        design = assessment.judged(Topology.HCI_CEPH).design
        assert all(
            bond_mode in str(network.redundancy)
            for network in design.networks
            if network.name in ("ceph", "production")
        )
        mlag_findings = [finding for finding in design.findings if "does not support MLAG" in str(finding.text)]
        assert bool(mlag_findings) == (bond_mode == "active-backup")


def test_switches_are_joined_at_the_speed_of_the_nodes_or_faster():
    """10 Gbit/s copper is the cheaper cable, but would be slower than the nodes' links."""
    parts = minimal_catalogue()
    copper = Ports(count=8, gbps=10, connector="RJ45")
    with_copper = tuple(switch.model_copy(update={"ports": (*switch.ports, copper)}) for switch in parts.switches)
    design = design_from_catalogue(
        parts.model_copy(update={"switches": with_copper}), Topology.HCI_CEPH, make_project()
    )
    speeds = [run.gbps for run in design.cabling if run.network == "peer"]
    assert speeds
    assert min(speeds) >= 25


@pytest.mark.slow
def test_corosync_has_a_port_of_its_own_and_a_second_link(catalogue, rules):
    for judged in assess_project(catalogue, rules, existing=existing_storage("nfs")).topologies:
        if judged.design is not None and judged.design.nodes[0].count > 1:
            corosync = next(network for network in judged.design.networks if network.name == "corosync")
            assert corosync.dedicated
            assert corosync.links == 1
            assert "the VM network takes over" in str(corosync.redundancy)
            assert any("LACP rate to fast" in str(finding.text) for finding in judged.design.findings)


LARGE = {"workload": {"groups": [group(count=100, disk="1 TiB")], "years": 0}}


def ceph_speed(design):
    return next(network.gbps for network in design.networks if network.name == "ceph")


@pytest.mark.slow
def test_a_rebuild_in_time_takes_faster_ports_or_more_nodes(catalogue, rules):
    nvme = {"drive_kind": "nvme"}
    baseline = assess_project(catalogue, rules, **LARGE, preferences=nvme).judged(Topology.HCI_CEPH).design
    for hours in (8, 2, 1):
        judged = assess_project(catalogue, rules, **LARGE, preferences=nvme | {"rebuild_hours": hours}).judged(
            Topology.HCI_CEPH
        )
        design = judged.design
        assert design.traffic.rebuild_minutes <= hours * 60
        assert design.price.total_net >= baseline.price.total_net or design.node_count > baseline.node_count
    assert ceph_speed(design) == 100 or design.nodes[0].count > baseline.nodes[0].count
    if ceph_speed(design) > 25:
        because = str(next(network.speed_reason for network in design.networks if network.name == "ceph"))
        assert "within 1 h" in because


@pytest.mark.slow
def test_rebuild_target_alone_can_require_faster_ports(catalogue, rules):
    parts = {**LARGE, "preferences": {"rebuild_hours": 2, "max_nodes_per_site": 4}}
    judged = assess_project(catalogue, rules, **parts).judged(Topology.HCI_CEPH)
    assert ceph_speed(judged.design) == 100
    assert judged.design.traffic.rebuild_minutes <= 120


@pytest.mark.slow
def test_unreachable_rebuild_target_is_explained(catalogue, rules):
    for hours, phrase in ((0.1, "0.17 h"), (0.2, "Gbit/s")):
        parts = {**LARGE, "preferences": {"rebuild_hours": hours, "max_nodes_per_site": 5}}
        judged = assess_project(catalogue, rules, **parts).judged(Topology.HCI_CEPH)
        assert judged.verdict is Verdict.EXCLUDED
        assert phrase in str(judged.reasons[0].text)
    three_nodes = {"preferences": {"rebuild_hours": 24, "max_nodes_per_site": 3}}
    judged = assess_project(catalogue, rules, **three_nodes).judged(Topology.HCI_CEPH)
    assert "no other node" in str(judged.reasons[0].text)


def test_rebuild_time_matches_published_example(rules):
    """4 nodes, 8 TB on the lost one, 25 Gbit/s, four NVMe each: 46 + 10 minutes (Ceph sizing practice)."""
    links = 3 * rules("ceph.recovery_link_share") * rules("ceph.recovery_client_share") * 25 * 10**9 / 8
    drives = 3 * 4 * rules("ceph.recovery_rate_nvme")
    minutes = (rules("ceph.recovery_out_s") + 8 * 10**12 / min(links, drives)) / 60
    assert 50 < minutes < 58


def test_three_nodes_do_not_rebuild(catalogue, rules):
    judged = assess_project(catalogue, rules, preferences={"max_nodes_per_site": 3}).judged(Topology.HCI_CEPH)
    assert judged.design.traffic.rebuild_minutes is None
    assert "not rebuilt" in str(judged.design.traffic.text)
    assert any(
        finding.role == "limit" and "reduced redundancy" in str(finding.text) for finding in judged.design.findings
    )


def test_evacuation_counts_only_live_migratable_vms(catalogue, rules):
    groups = [group(count=6), group(count=3, kind="container"), group(count=3, migratable=False)]
    assessment = assess_project(catalogue, rules, workload={"groups": groups, "years": 0})
    for judged in assessment.topologies:
        if judged.design is not None:
            nodes = judged.design.nodes[0].count
            assert judged.design.traffic.evacuation_bytes == ceil_exact(Fraction(6 * 16 * 2**30, nodes))


@pytest.mark.parametrize(("gbps", "words"), [(None, None), (1, "is not enough"), (25, None)])
def test_inter_site_link_load_and_findings(catalogue, rules, gbps, words):
    links = [{"between": ["A", "B"], "rtt_ms": 1, "gbps": gbps}]
    workload = {"groups": [group(count=40, iops=300)], "years": 0}
    # A link below Ceph's minimum is sized only if the stretch topology is pinned.
    assessment = assess_project(
        catalogue,
        rules,
        sites=SITES,
        site_links=links,
        workload=workload,
        availability={"survive_site_loss": True},
        preferences={"topology": "stretch-ceph"},
    )
    design = assessment.judged(Topology.STRETCH_CEPH).design
    texts = [str(finding.text) for finding in design.findings if finding.rule == "network.ceph_gbps_minimum"]
    assert (words is None and not texts) or any(words in text for text in texts)
    # 12,000 operations of 16 KiB: each write crosses to the other site twice, and every second read crosses once.
    share = make_context(make_project(workload=workload)).demand.write_share
    across = 12000 * (2 * share + (1 - share) / 2)
    assert design.traffic.site_load_gbps == pytest.approx(float(across * 16384 * 8 / 10**9))


@pytest.mark.slow
def test_figures_of_traffic_are_explained(catalogue, rules):
    assessment = assess_project(catalogue, rules, **LARGE, existing=existing_storage("nfs"))
    for judged in assessment.topologies:
        if judged.design is not None and judged.design.traffic is not None:
            results = {calculation.key: calculation.result for calculation in judged.design.calculations}
            record = judged.design.traffic
            for name in record.__dataclass_fields__:
                value = getattr(record, name)
                if isinstance(value, int | Fraction):
                    assert results[f"traffic.{name}"] == value, name


def test_a_lone_node_has_no_traffic(catalogue, rules):
    assessment = assess_project(catalogue, rules, availability={"ha": False})
    assert assessment.judged(Topology.SINGLE_ZFS).design.traffic is None


@pytest.mark.slow
def test_rebuild_bytes_equal_the_data_of_one_node(catalogue, rules):
    design = (
        assess_project(catalogue, rules, **LARGE, preferences={"max_nodes_per_site": 4})
        .judged(Topology.HCI_CEPH)
        .design
    )
    nodes = design.nodes[0].count
    assert design.traffic.rebuild_bytes == (None if nodes == 3 else 100 * TIB * 3 // nodes)


def test_inter_site_link_limits_the_write_rate(catalogue, rules):
    """Two of four copies go to the other site, so 1 Gbit/s carries at most 62.5 MB/s of writes."""

    def write_limit(gbps):
        links = [{"between": ["A", "B"], "rtt_ms": 1, "gbps": gbps}]
        assessment = assess_project(
            catalogue,
            rules,
            sites=SITES,
            site_links=links,
            availability={"survive_site_loss": True},
            preferences={"topology": "stretch-ceph"},
        )
        return assessment.judged(Topology.STRETCH_CEPH).design.traffic.write_limit_bytes_per_second

    assert write_limit(1) == 10**9 // 8 // 2
    # Bandwidth beyond the ports to the link is unused: two switches with one port each.
    assert write_limit(1000) == write_limit(400) > 10 * write_limit(1)
    assert write_limit(1000) == 2 * 25 * write_limit(1)


def test_many_nvme_osds_per_node_need_faster_ports_unless_a_standard_sets_the_speed():
    """Up to four NVMe OSDs are served by 25 Gbit/s; a fifth takes 100, and the rule can be changed for a project."""
    pins = {"max_nodes_per_site": 4, "nodes_per_site": 4, "drive": "ssd-nvme-ri-3.84tb"}
    speeds = {}
    for tebibytes in (4, 40):
        parts = {"workload": {"groups": [group(count=tebibytes, disk="1 TiB")], "years": 0}, "preferences": pins}
        for changed in ({}, {"network.ceph_nvme_per_25g": 24}):
            design = design_without_standard("hci-ceph", {**parts, "rules": changed})
            drives = next(entry.count for entry in design.nodes[0].drives if entry.use == "osd")
            speeds[drives > 4, bool(changed)] = ceph_speed(design)
    assert speeds == {(False, False): 25, (False, True): 25, (True, False): 100, (True, True): 25}
    assert ceph_speed(design_for("hci-ceph", parts)) == 25


@pytest.mark.slow
def test_link_below_ceph_minimum_excludes_a_stretch_cluster(catalogue, rules):
    """The documented 10 Gbit/s is enough; below it two clusters are offered, and the reason has both figures."""
    for gbps, excluded in ((9.9, True), (10, False)):
        links = [{"between": ["A", "B"], "rtt_ms": 1, "gbps": gbps}]
        assessment = assess_project(
            catalogue,
            rules,
            sites=SITES,
            site_links=links,
            availability={"survive_site_loss": True},
            backup={"wanted": True},
        )
        judged = assessment.judged(Topology.STRETCH_CEPH)
        assert (judged.verdict is Verdict.EXCLUDED) == excluded
        reasons = [str(reason.text) for reason in judged.reasons if reason.rule == "network.ceph_gbps_minimum"]
        assert bool(reasons) == excluded
        assert all("9.9 Gbit/s" in text and "10 Gbit/s" in text for text in reasons)
        assert excluded == (assessment.recommended is Topology.FLEET)


@pytest.mark.slow
def test_evacuation_without_spare_capacity_is_reported(catalogue, rules):
    for failures in (0, 1):
        assessment = assess_project(catalogue, rules, availability={"ha": True, "node_failures": failures})
        texts = [str(finding.text) for finding in assessment.judged(Topology.HCI_CEPH).design.findings]
        evacuation = next(text for text in texts if "Evacuating a node" in text)
        assert ("may have to be stopped" in evacuation) == (failures == 0)


@pytest.mark.slow
def test_an_existing_ceph_cluster_is_reached_over_uplinks_not_controllers(catalogue, rules):
    existing = {"quorum_host": True, "storage": [{"kind": "ceph", "usable": "60 TiB"}]}
    design = assess_project(catalogue, rules, existing=existing).judged(Topology.CLUSTER_SHARED).design
    to_pool = [run for run in design.cabling if run.end.device == "pool"]
    assert Counter(run.start.device for run in to_pool) == {
        run.end.device: 1 for run in design.cabling if run.network == "storage" and run.start.device == "node-1"
    }
    text = next(str(finding.text) for finding in design.findings if "existing Ceph cluster" in str(finding.text))
    assert f"{sum(run.gbps for run in to_pool)} Gbit/s in total" in text


def test_guests_are_kept_off_the_tie_breaker(catalogue, rules):
    design = assess_project(catalogue, rules, sites=SITES, availability={"survive_site_loss": True})
    design = design.judged(Topology.STRETCH_CEPH).design
    nodes = sum(entry.count for entry in design.nodes if entry.role == "compute")
    assert any(f"affinity rule for the {nodes} nodes" in str(finding.text) for finding in design.findings)


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["ceph", "nfs", "iscsi"])
def test_insufficient_storage_uplinks_are_reported(catalogue, rules, kind):
    """Operations of 16 KiB are compared with the planned share of the storage ports' bandwidth."""
    existing = {"quorum_host": True, "storage": [{"kind": kind, "usable": "90 TiB", "redundant": True}]}

    def reported_and_overloaded(iops):
        workload = {"groups": [group(count=100, iops=iops)], "years": 0}
        design = (
            assess_project(catalogue, rules, existing=existing, workload=workload)
            .judged(Topology.CLUSTER_SHARED)
            .design
        )
        ports = sum(run.gbps for run in design.cabling if run.end.device in ("array", "pool"))
        needed = 100 * iops * 16384 * 8 / 10**9 / float(rules("network.link_share"))
        return any("storage system ports" in str(finding.text) for finding in design.findings), needed > ports

    assert reported_and_overloaded(10) == (False, False)
    assert reported_and_overloaded(9000) == (True, True)
