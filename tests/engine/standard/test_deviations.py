"""What a standard cannot get is a named deviation, never "nothing fits"."""

import pytest

from tests.support.engine.equal_vms import missed, plain_project, size
from tests.support.sentences import sentence_templates, uncovered_templates
from wizard.engine.evaluation import deviations
from wizard.persistence.catalogues import bundled_catalogue, catalogue_of, write_catalogue
from wizard.tables.files import limits

pytestmark = pytest.mark.slow

PINNED = [
    (
        100,
        {"subscription": "basic"},
        "subscription",
        "has Basic subscriptions, a lower support level; we recommend Standard",
    ),
    (200, {"drive_kind": "sata-ssd"}, "drives", "we recommend NVMe drives"),
    (120, {"drives_per_node": 12}, "drives bays", "A node has 12 drives for Ceph; we recommend 4 to 10."),
    (120, {"switch": "sw-crs518"}, "switches", "we recommend data-centre switches"),
    (
        80,
        {"topology": "cluster-shared", "array": "nfs"},
        "array switches",
        "has 10 Gbit/s ports",
    ),
    (40, {"topology": "hci-ceph-mesh", "new_switches": True}, "nodes", "since the design needs new ones anyway"),
    (
        70,
        {"drive": "ssd-nvme-ri-1.92tb", "drives_per_node": 8},
        "bays",
        "of 1.9 TB; we recommend at most 6, or larger ones.",
    ),
    (
        20,
        {"platform": "dl380-g12", "drive": "ssd-sata-ri-3.84tb", "drives_per_node": 8},
        "bays",
        "A server has 0 free bays for further drives; we recommend 2.",
    ),
    (170, {"platform": "dl145-g11"}, "servers array", "data centre servers that are usual above 3"),
    (5, {"platform": "st650-v3"}, "servers", "servers that are usual in a cluster."),
    (
        28,
        {"drive": "ssd-sata-ri-1.92tb", "drives_per_node": 4, "nodes_per_site": 3},
        "capacity",
        "Storage utilisation reaches 99",
    ),
    (120, {"cpu": "xeon-6710e"}, "processors", "has efficiency cores; we recommend full cores."),
    (120, {"cpu": "epyc-8635p"}, "processors", "runs at 1.6 GHz; we recommend 2."),
    (90, {"topology": "hci-ceph-mesh"}, "nodes", "direct cables; for this workload"),
    (40, {"topology": "hci-ceph-mesh", "nodes_per_site": 4}, "nodes", "for more than 3, we recommend switches."),
    (120, {"topology": "hci-ceph", "nodes_per_site": 3}, "nodes", "The cluster has 3 nodes; we recommend 4 or more."),
    (240, {"topology": "hci-ceph", "nodes_per_site": 4}, "nodes", "A node runs up to 80 VMs; we recommend at most 75."),
    (120, {"vm_gbps": 1}, "ports restore", "runs at only 1 Gbit/s; this workload needs 10."),
    (
        120,
        {"storage_gbps": 10, "topology": "hci-ceph"},
        "ports switches",
        "10 Gbit/s; we recommend 25.",
    ),
]


@pytest.mark.parametrize(("count", "pins", "rules", "words"), PINNED)
def test_a_pin_wins_and_only_the_rules_that_it_prevents_are_missed(count, pins, rules, words):
    """The catalogue has no data-centre switch with 10 Gbit/s ports."""
    design = size(plain_project(count, **pins)).chosen
    assert not design.blockers
    assert missed(design) == dict.fromkeys(rules.split())
    assert words in " ".join(str(deviation.text) for deviation in design.deviations)


def stored_economy_design(count, standard, **pins):
    hardware = size(plain_project(count, standard="economy", **pins)).chosen.configuration
    return size(plain_project(count, standard=standard, parts={"configuration": hardware})).chosen


def test_stored_hardware_is_judged_by_the_standard_and_keeps_its_subscriptions():
    design = stored_economy_design(500, "standard")
    assert not design.blockers
    assert {"subscription", "drives", "restore", "switches", "headroom", "ports"} <= set(missed(design))
    assert not stored_economy_design(500, "economy").deviations


def test_a_thin_catalogue_yields_only_the_deviations_that_it_causes():
    full = bundled_catalogue()
    thin = full.model_copy(
        update={
            "drives": tuple(drive for drive in full.drives if drive.kind != "nvme"),
            "switches": tuple(switch for switch in full.switches if switch.grade != "data-centre"),
        }
    )
    design = size(plain_project(200), thin).chosen
    assert design.topology == "hci-ceph"  # a mesh or an entry-level array would miss a more important rule
    assert missed(design) == {"drives": None, "switches": None}


def test_a_waiver_lowers_the_price_and_is_named():
    kept, waived = (size(plain_project(200, waived=rules)).chosen for rules in ([], ["drives", "subscription"]))
    assert missed(waived) == {"drives": "waived", "subscription": "waived"}
    assert waived.price.total_net < kept.price.total_net


def test_a_waiver_does_not_excuse_less_than_economy():
    assert missed(size(plain_project(30, waived=["ports"], vm_gbps=1)).chosen) == {"ports": None}


def test_every_deviation_has_a_case():
    designs = [size(plain_project(count, **pins)).chosen for count, pins, *_ in PINNED]
    designs += [stored_economy_design(count, "standard") for count in (90, 150, 500)]
    designs.append(stored_economy_design(90, "standard", topology="cluster-shared"))
    designs.append(stored_economy_design(5, "performance", platform="sp5-2u-24n"))
    designs.append(size(plain_project(5, topology="single-raid", parts={"availability": {"ha": False}})).chosen)
    far_sites = {
        "sites": [{"name": "East"}, {"name": "West"}],
        "site_links": [{"between": ["East", "West"], "rtt_ms": 18, "gbps": 25}],
        "availability": {"survive_site_loss": True},
    }
    designs.append(size(plain_project(60, waived=["restore"], parts=far_sites)).chosen)
    busy = plain_project(4, vm={"iops": 3000}, standard="performance", drive="ssd-nvme-ri-0.96tb")
    texts = [str(deviation.text) for design in (*designs, size(busy).chosen) for deviation in design.deviations]
    assert uncovered_templates((*sentence_templates(deviations), *sentence_templates(limits)), texts) == []


def test_an_earlier_copy_of_the_catalogue_still_has_data_centre_switches_and_edge_servers(tmp_path):
    full = bundled_catalogue()
    ungraded = tuple(switch.model_copy(update={"grade": None}) for switch in full.switches)
    plain = tuple(platform.model_copy(update={"edge": False}) for platform in full.platforms)
    write_catalogue(
        full.replaced({"switches": ungraded, "platforms": plain}, server_data_version=0), tmp_path / "own.json"
    )
    assert "grade" not in (tmp_path / "own.json").read_text(encoding="utf-8").replace("upgrade", "")
    own = catalogue_of(tmp_path / "own.json")
    assert (own.switches, own.platforms) == (full.switches, full.platforms)
