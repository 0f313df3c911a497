"""Each block of the bid is proposed for the position that names it, or else goes with its server."""

import pytest

from tests.support.deals import deal_of
from tests.support.tender.small_forms import BID, HEAD, WHOLE_BID, assign, contents, form_of
from wizard.model.inputs.answers import with_answers
from wizard.offer.items.position_edits import add_position
from wizard.tender.schedule.proposal import heading_for

DESIGN = with_answers(WHOLE_BID, {"offer.positions": []})
UNRELATED = "9 | Desk | 1"


def proposed(tmp_path, project, *texts):
    """Return the blocks that are proposed for some lump sums, beside a position that names nothing."""
    rows = (f"{number} | {text}" for number, text in enumerate(texts, 1))
    return [" ".join(keys) for keys in contents(form_of(tmp_path, HEAD, *rows, UNRELATED), project)[:-1]]


@pytest.mark.parametrize(
    ("text", "blocks"),
    [
        ("Server", "nodes"),
        ("Server with switches and UPS", "nodes switches cables ups"),
        ("Server mit Subskription Virtualisierung und USV", "nodes ups pve"),
        ("Server licence", "pve"),
        ("Windows Server licence", ""),
        ("Backup server licence", "pbs"),
        ("Hypervisor support", "pve"),
        ("Server hardware support", "nodes switches cables backup-server ups"),
        ("Server warranty and support", ""),
        ("Server installation and support", ""),
        ("Backup server", "backup-server"),
        ("Cloud backup", ""),
        ("Switch for the backup server", "switches cables"),
        ("UPS for the servers", "ups"),
        ("Witness server", ""),
        ("Software", "pve pbs"),
        ("Hardware", "nodes switches cables backup-server ups"),
        ("Network hardware", "switches cables"),
    ],
)
def test_a_positions_words_name_its_blocks(tmp_path, text, blocks):
    assert proposed(tmp_path, DESIGN, text) == [blocks]


@pytest.mark.parametrize(
    ("texts", "blocks"),
    [
        (["Server with switches", "Switch"], ["nodes", "switches cables"]),
        (["Server | 2", "Server | 3"], ["", "nodes"]),
        (["Server | 3", "Server | 3"], ["", ""]),
        (["Server | 3", "Server | 3", "Hardware"], ["", "", "switches cables backup-server ups"]),
        (["Server | 2"], ["nodes"]),
        (["Hardware", "More hardware"], ["", ""]),
        (["Server hardware", "UPS"], ["nodes switches cables backup-server", "ups"]),
        (["Optional: server | 3", "Server | 3"], ["", "nodes"]),
        (["Optional: hardware", "UPS"], ["", "ups"]),
        (["Hypervisor subscription, year 1 | 3", "Hypervisor subscription, year 2 | 3"], ["pve", "pve"]),
        (["Hypervisor subscription, year 1 | 3", "Hypervisor subscription, year 2 | 4"], ["", ""]),
        (["Hypervisor subscription, year 1 | 3", "Hypervisor subscription, 3 years | 3"], ["", "pve"]),
        (["Server, year 1 | 3", "Server, year 2 | 3"], ["", ""]),
    ],
)
def test_a_block_is_proposed_only_if_one_position_fits_best(tmp_path, texts, blocks):
    assert proposed(tmp_path, DESIGN, *texts) == blocks


def test_the_only_position_gets_the_whole_bid_but_no_option(tmp_path):
    project = add_position(DESIGN, "Sofa", kind="optional", quantity=1, unit_net=500)
    (keys,) = contents(form_of(tmp_path, HEAD, "1 | Solution | 1"), project)
    assert keys == ["nodes", "switches", "cables", "backup-server", "ups", "pve", "pbs"]


def test_cables_follow_the_switches_to_where_the_bidder_has_put_those(tmp_path):
    form = form_of(tmp_path, HEAD, "1 | Server | 3", UNRELATED)
    assert contents(form, assign(form, DESIGN, "switches", "9")) == [["nodes"], ["switches", "cables"]]


def test_an_item_goes_to_its_own_text_before_its_topic_and_its_class(tmp_path):
    assert proposed(tmp_path, BID, "Commissioning", "Installation") == ["", "setup"]
    assert proposed(tmp_path, BID, "Services", "Windows installation") == ["hotline", "setup"]


def test_an_accessory_goes_with_its_server(tmp_path):
    deal = deal_of(4)
    chassis = next(line for line in deal.offer.lines if line.group == "backup")
    project = add_position(
        deal.project, "Rails", group="backup", id="rails", quantity=1, unit_net=80, after=chassis.key, accessory="rails"
    )
    assert proposed(tmp_path, project, "Server", "Backup server") == ["nodes cables", "backup-server rails"]


def test_each_sites_servers_go_to_the_position_that_names_the_site(tmp_path):
    project = deal_of(4, "branch", backup__wanted=False).project
    at_shop, at_works = proposed(tmp_path, project, "Server for the shop | 2", "Server for the works | 1")
    assert (at_shop.split()[0], at_works.split()[0]) == ("nodes@Shop", "nodes@Works")


@pytest.mark.parametrize(
    ("text", "heading"),
    [("Training", "training"), ("Migration", "services"), ("Warranty", "support"), ("Desk", "other")],
)
def test_an_added_item_gets_the_heading_for_its_words(text, heading):
    assert heading_for(text) == heading
