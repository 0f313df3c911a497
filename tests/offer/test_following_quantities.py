"""A custom item's quantity follows the design, and every file states the same number."""

import json
from decimal import Decimal
from math import ceil
from random import Random

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.documents.reading import pdf_text, workbook_cells
from tests.support.offers.sending import offer_of
from wizard.documents.data_files.bill_files import bill_json
from wizard.documents.pdf import pdf
from wizard.documents.workbook import workbook
from wizard.flow.offers import make_offer
from wizard.model.results.assessment import ASSESSMENT_ADAPTER
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import change_position
from wizard.persistence.languages import language


def item(name, basis, pack=1, each=1, **terms):
    rule = {"basis": basis, "pack": pack, "each": each}
    return {"id": name, "text": name, "group": "other", "services": [], "unit_net": 100, "follows": rule} | terms


def line_of(offer, name):
    return next(line for line in offer.lines if line.key == name)


def flat(content):
    return " ".join(pdf_text(content).split())


@pytest.mark.parametrize(("vms", "quantity"), [(9, 1), (10, 1), (11, 2), (82, 9)])
def test_every_started_pack_counts(vms, quantity):
    deal = deal_of(vms, offer__positions=[item("Backup", "vm", pack=10, per="year")])
    without = deal_of(vms)
    assert line_of(deal.offer, "Backup").quantity == quantity
    assert deal.offer.total_net - without.offer.total_net == quantity * 100 * deal.offer.years
    assert deal.assessment.offer_total_net == deal.offer.total_net


def test_cores_are_rounded_up_for_each_node():
    pins = {"preferences__nodes_per_site": 3, "preferences__sockets": 1, "preferences__cpu": "epyc-9255"}
    deal = deal_of(20, offer__positions=[item("Licence", "core", pack=16)], **pins)
    (nodes,) = (nodes for nodes in deal.design.nodes if nodes.role == "compute")
    assert (nodes.count, nodes.cores) == (3, 24)
    assert line_of(deal.offer, "Licence").quantity == 6, "72 cores would fit into five packs"


def test_a_typed_quantity_is_fixed():
    deal = deal_of(25, offer__positions=[item("Backup", "vm", pack=10)])
    deal.apply(change_position(deal.project, line_of(deal.offer, "Backup"), quantity=Decimal(7)))
    deal.answer({"workload.groups.0.count": 60})
    line = line_of(deal.offer, "Backup")
    assert (line.quantity, line.quantity_rule) == (7, None)


@pytest.mark.slow
def test_the_files_print_the_rule_beside_a_note():
    offer = deal_of(25, offer__positions=[item("Backup", "vm", pack=10, note="Foundation edition")]).offer
    assert "1 per 10 VMs · Foundation edition" in flat(pdf(offer, ENGLISH))
    assert "1 je 10 VMs" in flat(pdf(offer, language("de"), edition="bill"))
    assert "1 per 10 VMs" in str(workbook_cells(workbook(offer, ENGLISH))["Bill"])


@pytest.mark.slow
def test_no_file_prints_an_item_that_counts_nothing():
    servers = [{"count": 3, "cores": 32, "memory": "512 GiB", "drives": [{"count": 4, "size": "3.84 TB"}]}]
    positions = [item("Mounting", "new-node"), item("Monitoring", "node")]
    deal = deal_of(8, offer__positions=positions, existing={"servers": servers, "keep_nodes": True})
    offer = make_offer(deal.project, deal.assessment, on=DAY)
    assert [line_of(offer, name).quantity for name in ("Mounting", "Monitoring")] == [0, 3]
    files = (flat(pdf(offer, ENGLISH)), str(workbook_cells(workbook(offer, ENGLISH))), bill_json(offer, ENGLISH))
    for content in map(str, files):
        assert "Monitoring" in content
        assert "Mounting" not in content


@pytest.mark.slow
def test_a_sent_revision_keeps_its_quantity_and_the_next_one_names_the_change():
    deal = deal_of(82, offer__positions=[item("Backup", "vm", pack=10, unit_net=1242, per="year")]).send()
    sent = deal.project.revisions[0]
    deal.answer({"workload.groups.0.count": 112})
    assert deal.project.revisions[0] == sent
    assert [position.quantity for position in sent.positions if position.key == "Backup"] == [9]
    offer = offer_of(deal.project)
    assert line_of(offer, "Backup").quantity == 12
    assert 11_178 in [change.net for change in offer.changes]


RULES = {"node": (1, 1), "new-node": (1, 2), "socket": (2, 1), "core": (16, 1), "vm": (10, 1), "site": (1, 2)}


def independent_counts(deal):
    """Count from the machines in the design's JSON, and from the typed VMs."""
    chosen = json.loads(ASSESSMENT_ADAPTER.dump_json(deal.assessment))["chosen"]
    nodes = [nodes for nodes in chosen["nodes"] if nodes["role"] == "compute"]
    copies = {site.name: site.count for site in deal.project.sites}
    vms = sum(group.count * copies.get(group.site, 1) for group in deal.project.workload.groups)
    return {
        "node": sum(group["count"] for group in nodes),
        "new-node": 2 * sum(group["count"] for group in nodes if not group["owned"]),
        "socket": ceil(sum(group["count"] * group["sockets"] for group in nodes) / 2),
        "core": sum(group["count"] * ceil(group["cores"] / 16) for group in nodes),
        "vm": ceil(vms / 10),
        "site": 2 * sum(copies.get(site, 1) for site in {group["site"] for group in nodes}),
    }


def change_sites(deal, random):
    groups = [group for group in deal.project.workload.groups if group.site != "Shop"]
    layout = random.choice(("one", "standby", "branches"))
    sites = [{"name": "Main"}]
    if layout == "standby":
        sites.append({"name": "Spare", "role": "standby"})
    if layout == "branches":
        sites.append({"name": "Shop", "role": "branch", "count": random.randint(2, 4), "ha": False})
        groups.append({"name": "Till", "count": 2, "vcpus": 2, "memory": "8 GiB", "disk": "100 GiB", "site": "Shop"})
    deal.answer({"sites": sites, "workload.groups": groups})


@pytest.mark.slow
@pytest.mark.thinned(first=4)
@pytest.mark.parametrize("seed", range(30))
def test_each_quantity_equals_an_independent_count_after_any_changes(seed):
    random = Random(seed)
    positions = [item(basis, basis, pack, each) for basis, (pack, each) in RULES.items()]
    deal = deal_of(random.randint(6, 40), offer__positions=positions)
    actions = [
        lambda: deal.answer({"workload.groups.0.count": random.randint(5, 90)}),
        lambda: change_sites(deal, random),
        lambda: deal.plus("nodes_per_site", "Main" if deal.project.sites else None),
        deal.send,
    ]
    random.shuffle(actions)
    for action in actions:
        action()
        assert {basis: line_of(deal.offer, basis).quantity for basis in RULES} == independent_counts(deal)
        assert deal.assessment.offer_total_net == deal.offer.total_net
