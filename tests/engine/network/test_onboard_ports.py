"""A server's onboard ports are used before a card is bought, and every document says so."""

from collections import Counter
from dataclasses import replace
from functools import cache

import pytest

from tests.support.deals import SIZER, Deal
from tests.support.documents.blocks import with_plain_spaces
from tests.support.documents.example_documents import document_texts
from tests.support.engine.projects import make_project
from wizard.documents.offer.commercial.bill_overview import overview_table
from wizard.documents.offer.document import offer_document
from wizard.documents.offer.pages.sizing import ports_table
from wizard.documents.offer.source import DocumentSource
from wizard.documents.wording.formatting import Formatter
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.parts.catalogue import Ports
from wizard.model.parts.port_types import onboard_links
from wizard.model.results.cabling import ONBOARD_CARD
from wizard.model.results.ports import node_ports
from wizard.model.values.judgement import Level
from wizard.model.values.text import ENGLISH
from wizard.prices.parts.part_sketches import sketch_of

SERVER = "sp6-1u-10n"
OTHER_SERVER = "tower-entry-1s"
OFFICE = {"groups": [{"name": "Office", "count": 4, "vcpus": 2, "memory": "8 GiB", "disk": "100 GiB"}]}


@cache
def sizer_with(count, gbps=1, connector="RJ45"):
    """Return a sizer in which only one server has onboard ports."""
    ports = (Ports(count=count, gbps=gbps, connector=connector),) if count else ()
    platforms = tuple(
        platform.model_copy(update={"onboard_ports": ports if platform.id == SERVER else ()})
        for platform in SIZER.catalogue.platforms
    )
    return replace(SIZER, catalogue=SIZER.catalogue.replaced({"platforms": platforms}))


def deal_with(sizer, **preferences):
    preferences = {"platform": SERVER, **preferences}
    data = {"workload": OFFICE, "preferences": preferences, "existing": {"switch_gbps": 1}}
    deal = Deal(make_project(**data), sizer)
    assert_buildable(deal)
    return deal


def assert_buildable(deal):
    assert not [finding for finding in deal.design.findings if finding.level is Level.BLOCKER]
    ends = [run.start for run in deal.design.cabling if run.start.device.startswith("node-") and run.network != "bmc"]
    assert all(end.port for end in ends)
    assert len(set(ends)) == len(ends)


def card_speeds(deal):
    return sorted(card.ports.gbps for card in deal.hardware.clusters[0].groups[0].adapters)


def onboard_networks(deal):
    return {run.network for run in deal.design.cabling if run.start.card == ONBOARD_CARD}


@pytest.mark.parametrize(
    ("port", "link", "fits"),
    [
        ((10, "RJ45"), (1, "RJ45"), True),
        ((25, "SFP28"), (10, "SFP+"), True),
        ((1, "RJ45"), (10, "RJ45"), False),
        ((10, "RJ45"), (10, "SFP+"), False),
    ],
)
def test_a_port_needs_the_speed_and_the_connector_of_its_link(port, link, fits):
    assert bool(onboard_links((port,), Counter([link]))) == fits


@pytest.mark.slow
def test_no_card_is_bought_for_ports_that_the_board_has():
    without = deal_with(sizer_with(0))
    deal = deal_with(sizer_with(4))
    assert 1 in card_speeds(without)
    assert 1 not in card_speeds(deal)
    assert deal.total < without.total
    assert onboard_networks(deal) == {"production", "corosync"}


@pytest.mark.slow
def test_the_documents_name_the_onboard_ports():
    deal = deal_with(sizer_with(4))
    (nodes,) = node_ports(deal.design)
    assert {str(ports.cards) for ports in nodes.networks if ports.network == "production"} == {"onboard"}
    source = DocumentSource(deal.offer, Formatter(ENGLISH, "EUR"), lambda *_: 0.0)
    notes = [row.note for row in overview_table(source).rows]
    assert "Ports: 2 × 25 Gbit/s and 4 × 1 Gbit/s" in map(with_plain_spaces, notes)
    cells = [with_plain_spaces(row.cells[1]) for row in ports_table(source, deal.design).rows]
    assert cells[:2] == ["2 × 1 Gbit/s RJ45, onboard", "1 × 1 Gbit/s RJ45, onboard"]
    offer = "\n".join(document_texts(offer_document(deal.offer, ENGLISH)))
    assert "Node 1, onboard port 1" in offer
    files = handover_text_files(build_handover_plan(deal.offer, deal.project.handover, deal.sizer), ENGLISH)
    handover = "\n".join(map(str, files.values()))
    assert "nic0, onboard port 1" in handover
    assert "#corosync: onboard port 3" in handover
    assert "card 0" not in handover + offer


@pytest.mark.slow
def test_links_that_must_be_on_two_cards_stay_there():
    deal = deal_with(sizer_with(4), two_cards=True, platform=SERVER, topology="two-node-replicated")
    cards = {
        run.start.card for run in deal.design.cabling if (run.network, run.start.device) == ("production", "node-1")
    }
    assert len(cards - {ONBOARD_CARD}) == 2


@pytest.mark.slow
def test_the_cards_follow_a_change_of_the_server():
    deal = deal_with(sizer_with(4))
    deal.apply(deal.editor().set("platform", OTHER_SERVER).project)
    assert_buildable(deal)
    assert 1 in card_speeds(deal)
    assert not onboard_networks(deal)
    deal.apply(deal.editor().set("platform", SERVER).project)
    assert_buildable(deal)
    assert 1 not in card_speeds(deal)


@pytest.mark.slow
def test_fixed_hardware_keeps_its_card_when_the_catalogue_gains_the_ports():
    before = deal_with(sizer_with(0)).plus("nodes_per_site")
    after = Deal(before.project, sizer_with(4))
    assert after.hardware == before.hardware
    assert after.total == before.total
    assert after.design.cabling == before.design.cabling


@pytest.mark.slow
@pytest.mark.parametrize(("switch_gbps", "gbps"), [(None, 1), (1, 1), (10, 10)])
def test_a_backup_server_gets_a_card_only_if_its_links_are_faster_than_the_board(switch_gbps, gbps):
    answers = {"preferences": {"vendor": "HPE"}, "availability": {"ha": False}, "backup": {}}
    deal = Deal(make_project(workload=OFFICE, existing={"switch_gbps": switch_gbps}, **answers))
    server = deal.hardware.backup.servers
    assert server.onboard_ports
    assert bool(server.adapters) == (gbps > 1)
    links = [(run.gbps, run.start.card == ONBOARD_CARD) for run in deal.design.cabling if run.network == "backup"]
    assert links == [(gbps, gbps == 1)] * 2


def test_a_server_without_onboard_ports_can_be_edited():
    assert not sketch_of(sizer_with(0).catalogue.parts[SERVER], "platforms").errors()


@pytest.mark.slow
@pytest.mark.parametrize(("disk", "is_slow"), [("100 GiB", False), ("3 TiB", True)])
def test_a_restore_of_more_than_a_day_through_onboard_ports_is_named(disk, is_slow):
    workload = {"groups": [OFFICE["groups"][0] | {"disk": disk}]}
    preferences = {"vendor": "Supermicro", "standard": "economy"}  # The other standards buy a faster network.
    answers = {"preferences": preferences, "availability": {"ha": False}, "backup": {}}
    deal = Deal(make_project(workload=workload, existing={"switch_gbps": 1}, **answers))
    assert not deal.hardware.backup.servers.cards
    assert (deal.design.backup.restore_all_minutes > 24 * 60) == is_slow
    assert ("backup.link_share/onboard-ports" in {finding.key for finding in deal.design.findings}) == is_slow
