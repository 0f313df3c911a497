"""A configured server is evaluated like any hardware, and billed once."""

import re
from dataclasses import replace
from decimal import Decimal
from functools import cache
from pathlib import Path

import pytest

from tests.support.days import DAY
from tests.support.prices.configured_servers import SIZER, configured, offer_of, recognise, with_quoted_nodes
from tests.support.prices.server_quotes import CONTENTS, NAME, PRICE, quote
from wizard.documents.proofs.collect import collect_proofs
from wizard.engine.evaluation.evaluate import evaluate
from wizard.engine.pipeline.inputs import evaluation_context
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import Platform
from wizard.model.parts.node_group import with_added
from wizard.model.parts.topology import Topology
from wizard.model.values.faults import InputFault
from wizard.model.values.money import to_cents
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB
from wizard.offer.items.position_edits import change_terms
from wizard.persistence.projects import read_project
from wizard.prices.quotes.configured_server import node_group, sketch_content
from wizard.prices.quotes.supplier_quote import stored_blocks
from wizard.sending.revisions import freeze_revision

pytestmark = pytest.mark.slow


@cache
def project():
    return configured()


def node_lines(offer):
    return [line for line in offer.lines if line.group == "nodes" and not line.is_estimate]


def evaluate_with(**fields):
    (cluster,) = project().configuration.clusters
    cluster = cluster.changed(groups=(cluster.groups[0].changed(**fields),))
    context = evaluation_context(project(), SIZER.catalogue, SIZER.rulebook, DAY)
    return evaluate(project().configuration.changed(clusters=(cluster,)), context)


def test_server_is_one_position_and_the_rest_is_added():
    offer = offer_of(project())
    (line,) = node_lines(offer)
    assert (str(line.text), line.quantity, line.unit_net) == (f"Lenovo {NAME}", 2, to_cents(PRICE * Decimal("1.1")))
    assert line.article.contents == tuple(f"{count} × {text}" for count, text in CONTENTS)
    assert "supplies" in line.article.includes
    assert {"network", "backup", "subscriptions"} <= {line.group for line in offer.lines}
    nodes = offer.design.nodes[0]
    assert (nodes.cpu_text, nodes.cores, nodes.memory_bytes) == ("EPYC 9335", 32, 384 * GIB)
    assert not offer.design.blockers


def test_contents_draw_power_as_if_they_were_billed():
    chassis = project().configuration.clusters[0].groups[0].chassis
    empty = Platform(**{name: getattr(chassis.part, name) for name in Platform.model_fields})
    assert evaluate_with(chassis=chassis.changed(part=empty)).power == evaluate_with().power


def test_parts_beyond_the_contents_are_billed():
    memory = project().configuration.clusters[0].groups[0].memory
    for installed in (memory, (memory[0].changed(owned=True),)):
        bill = evaluate_with(memory=with_added(installed, 6)).bill
        assert [line.quantity for line in bill if line.part == memory[0].part.id] == [12]


def test_server_that_is_too_small_has_blockers():
    assert offer_of(configured(contents=(CONTENTS[0], (1, "16GB DDR5-5600 RDIMM"), *CONTENTS[2:]))).design.blockers


def test_missing_ports_are_bought_separately():
    lines = node_lines(offer_of(configured(contents=(*CONTENTS[:5], *CONTENTS[6:]))))
    assert [line.part.startswith("nic-") for line in lines] == [False, True]


CARDS = {
    1: "4-port 1GBASE-T adapter",
    10: "2-port 10GBASE-T adapter",
    25: "2-port 25GbE SFP28 adapter",
    100: "2-port 100GbE QSFP56 adapter",
}


def link_speeds(cards, topology, **existing):
    contents = (*CONTENTS[:4], *((count, CARDS[gbps]) for gbps, count in cards.items()))
    server = recognise(quote(count=3, contents=contents), SIZER.catalogue)
    base = read_project(Path("tests/data/deals/small-company-ha.json"))
    base = Project.model_validate(base.model_dump(mode="json", exclude_unset=True) | {"existing": existing})
    project = with_quoted_nodes(base, server, SIZER, DAY, topology)
    return {link.network: link.gbps for link in project.configuration.clusters[0].groups[-1].connections}


@pytest.mark.parametrize(
    ("topology", "storage"), [(Topology.HCI_CEPH, "ceph"), (Topology.CLUSTER_REPLICATED, "replication")]
)
@pytest.mark.parametrize(
    ("cards", "speeds"),
    [
        ({25: 1}, (25, 10, 1)),
        ({25: 2}, (25, 25, 1)),
        ({25: 3}, (25, 25, 10)),
        ({25: 2, 1: 1}, (25, 25, 1)),
        ({25: 1, 10: 1}, (25, 10, 1)),
        ({25: 1, 100: 1}, (100, 10, 1)),
    ],
)
def test_storage_and_vms_get_the_fast_ports_before_corosync(topology, storage, cards, speeds):
    assert link_speeds(cards, topology) == dict(zip((storage, "production", "corosync"), speeds, strict=True))


def test_iscsi_and_vms_get_the_fast_ports_before_corosync():
    speeds = link_speeds({25: 2}, Topology.CLUSTER_SHARED, storage=[{"kind": "iscsi", "usable": "40 TiB"}])
    assert speeds == {"storage": 10, "production": 10, "corosync": 1}


def test_chip_density_is_not_the_size_of_a_module():
    contents = (CONTENTS[0], (6, "64GB DDR5-5600 ECC RDIMM 2Rx4 (16Gb)"), *CONTENTS[2:])
    (memory,) = node_group(recognise(quote(contents=contents), SIZER.catalogue)).memory
    assert (memory.count, memory.part.size) == (6, 64 * GIB)


@pytest.mark.parametrize("text", ["No BOSS Card", "BOSS blank", "6400MT/s RDIMMs", "Front PERC mechanical parts"])
def test_settings_of_a_configurator_are_only_listed(text):
    assert sketch_content(text, NAME, SIZER.catalogue) is None


def test_stored_and_sent_project_keeps_the_server():
    named = change_terms(project(), vendor="Example Ltd")
    sent = freeze_revision(named, offer_of(named), ENGLISH)
    reopened = Project.model_validate_json(sent.model_dump_json())
    assert reopened.revisions[0].configuration == project().configuration
    assert offer_of(reopened).total_net == offer_of(named).total_net
    assert len(node_lines(offer_of(reopened))) == 1


def test_stored_server_can_be_used_again_and_replaced():
    stored = stored_blocks(project())[0].server
    assert with_quoted_nodes(project(), stored, SIZER, DAY) == project()
    other = replace(stored, quote=replace(stored.quote, name="Other", is_selling_price=True))
    (edit,) = with_quoted_nodes(project(), other, SIZER, DAY).offer.edits
    assert (edit.key, edit.unit_net, edit.purchase_net) == ("nodes/quoted-other", PRICE, None)


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"markup_percent": None}, "Enter a markup"),
        ({"unit_net": None}, "Enter the price"),
        ({"count": 0}, "number of servers"),
        ({"contents": CONTENTS[1:]}, "processor and memory"),
        ({"topology": Topology.HCI_CEPH}, "not possible with 2 servers"),
    ],
)
def test_incomplete_input_is_refused(changes, message):
    with pytest.raises(InputFault, match=message):
        configured(**changes)


def test_unknown_server_asks_for_no_slots_or_lanes():
    contents = (
        (1, '2.5" Chassis with up to 10 SAS/SATA Drives, 1U'),
        (1, "AMD EPYC 9254 2.90GHz, 24C/48T, 128M Cache (200W) DDR5-4800"),
        (1, "AMD EPYC 9254 2.90GHz, 24C/48T (200W), additional"),
        (8, "32GB RDIMM, 5600MT/s, Dual Rank"),
        (1, "C1, No RAID for HDDs/SSDs (Mixed Drive Types Allowed)"),
        (2, "480GB SSD SATA Read Intensive 6Gbps 2.5in Hot-plug"),
        (4, "3.84TB SSD SATA Read Intensive 6Gbps 2.5in Hot-plug"),
    )
    server = recognise(quote(name="PowerEdge R6625", contents=contents), SIZER.catalogue)
    assert server.chassis.errors() == {}
    group = node_group(server)
    assert (group.cpus.count, group.cores, group.memory_bytes) == (2, 48, 256 * GIB)
    assert (group.boot.count, group.pools[0].drive_count, group.controller) == (2, 4, None)


def test_handover_and_bid_describe_the_server():
    offer = offer_of(project())
    files = handover_text_files(build_handover_plan(offer, {}, SIZER), ENGLISH)
    assert any(NAME in text for text in files.values())
    assert not any("quoted-" in text for text in files.values())
    assert any("nvme" in proof.kinds for proof in collect_proofs(offer))


def test_bid_judges_drives_by_their_type_and_not_by_their_name():
    server = recognise(quote(), SIZER.catalogue)
    text = CONTENTS[2][1]
    server = replace(server, parts={**server.parts, text: server.parts[text].with_values({"kind": "sata-ssd"})})
    offer = offer_of(with_quoted_nodes(project(), server, SIZER, DAY))
    assert not any("nvme" in proof.kinds for proof in collect_proofs(offer))


@pytest.mark.parametrize("example", sorted(path.stem for path in Path("templates/examples").glob("*.json")))
def test_any_project_can_take_a_configured_server(example):
    if '"rackwright-project/' in Path(f"tests/data/deals/{example}.json").read_text(encoding="utf-8"):
        offer = offer_of(configured(example, count=4))
        assert sum(line.quantity for line in offer.lines if line.part.startswith("quoted-")) == 4


@pytest.mark.parametrize(("chassis", "free"), [("X1, 1U, 10x 2.5in NVMe", ["6 free bays"]), ("1U chassis", [])])
def test_bays_that_a_quote_does_not_state_are_unknown(chassis, free):
    design = offer_of(configured(name="Example node", contents=(*CONTENTS[:-1], (1, chassis)))).design
    texts = " ".join(str(entry.text) for entry in (*design.findings, *design.deviations))
    assert re.findall(r"\d+ free bays?|bays are full", texts) == free


def test_quoted_25_gbit_cards_ask_no_faster_ports_of_the_customer():
    assert link_speeds({25: 2, 1: 1}, Topology.HCI_CEPH_MESH, switch_gbps=10)["production"] == 10
