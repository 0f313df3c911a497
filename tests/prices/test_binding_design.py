"""Every type of offer is designed from the vendor's own parts, and from examples only where those do not suffice."""

import re
from datetime import date, timedelta
from decimal import Decimal
from functools import cache
from pathlib import Path

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.engine.layouts import LAYOUTS, project_of
from tests.support.prices.distributor_list import write_distributor_list
from tests.support.property_runs import example_count
from wizard.choices.fixes.remedies import find_remedies
from wizard.cli import main
from wizard.flow.offers import make_offer
from wizard.flow.sizing import Sizer
from wizard.model.inputs.answers import with_answer, with_answers
from wizard.model.parts.catalogue import Price
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import change_position, change_terms
from wizard.persistence.catalogues import bundled_catalogue, read_catalogue
from wizard.persistence.projects import read_project
from wizard.persistence.rulebook import bundled_rulebook
from wizard.prices.catalogue.part_edits import confirm_subscription_prices
from wizard.prices.price_lists.price_list_import import with_prices
from wizard.sending.revisions import freeze_revision

pytestmark = pytest.mark.slow
BUNDLED = bundled_catalogue()
QUOTE = change_terms(read_project(Path("tests/data/deals/small-company-ha.json")), vendor="Haus & Co")
BINDING = change_terms(QUOTE, mode="binding")


def own_price(part, until=DAY + timedelta(days=30)):
    return Price(net=part.price.net, source="list", date=DAY - timedelta(days=9), valid_until=until, confidence="A")


@cache
def sizer_without(*unpriced):
    """Return a sizer with own prices for all hardware but these parts and lists, and a chosen maker's servers."""
    prices = {
        part.id: own_price(part)
        for name, parts in BUNDLED.groups.items()
        for part in parts
        if {name, part.id}.isdisjoint((*unpriced, "subscriptions")) and not getattr(part, "maker_only", False)
    }
    return Sizer(with_prices(BUNDLED, prices, "list"), bundled_rulebook())


def parts_of(project, sizer, on=DAY):
    return [line.part for line in sizer.size(project, on).chosen.bill if not line.is_estimate]


@cache
def cheapest_server():
    return parts_of(QUOTE, sizer_without())[0]


@pytest.mark.parametrize("mode", ["indication", "binding", "tender"])
def test_own_parts_come_first_in_every_type_of_offer(mode):
    sizer = sizer_without(cheapest_server())
    assessment = sizer.size(change_terms(QUOTE, mode=mode), DAY)
    lines = [line for topology in assessment.topologies if topology.design for line in topology.design.bill]
    assert {line.group for line in lines if line.price_indicative and not line.is_estimate} == {"subscriptions"}


def test_an_expired_price_is_avoided_only_if_its_class_has_a_newer_one():
    expired = {cheapest_server(): own_price(BUNDLED.parts[cheapest_server()], DAY - timedelta(days=1))}
    sizer = Sizer(with_prices(sizer_without().catalogue, expired, "list"), bundled_rulebook())
    assert cheapest_server() in parts_of(BINDING, sizer)
    old = sizer.catalogue.parts[cheapest_server()]
    later = DAY + timedelta(days=1)
    price = old.price.model_copy(update={"net": old.price.net + 1, "date": later, "valid_until": later})
    newer = old.model_copy(update={"id": "successor", "class_id": old.id, "price": price})
    catalogue = sizer.catalogue.replaced({"platforms": (*sizer.catalogue.platforms, newer)})
    assert {old.id, newer.id} & set(parts_of(BINDING, Sizer(catalogue, bundled_rulebook()), later)) == {newer.id}


def test_the_bundled_catalogue_gives_the_same_design_in_every_mode():
    sizer = Sizer(BUNDLED, bundled_rulebook())
    assert parts_of(BINDING, sizer) == parts_of(QUOTE, sizer)


@pytest.mark.parametrize(
    ("kinds", "names"),
    [
        (("drives",), r"480 GB SATA SSD with 1 DWPD; 3.84 TB SATA"),
        (("memory", "boot_devices"), r"\d+ GB DDR5 .DIMM module;.*M\.2"),
    ],
)
def test_missing_kinds_are_named_beside_a_design_with_example_parts(kinds, names):
    sizer = sizer_without(*kinds, "tape_drives", "arrays")
    assessment = sizer.size(BINDING, DAY)
    assert tuple(assessment.unpriced_parts) == kinds
    assert re.search(f"equivalent parts: {names}", str(assessment.missing_prices))
    offer = make_offer(BINDING, assessment, on=DAY)
    lacking = {line.part for line in offer.lines if offer.has_example_price(line)}
    groups = {name for name, parts in BUNDLED.groups.items() if any(part.id in lacking for part in parts)}
    assert groups == {*kinds, "subscriptions"}
    assert not offer.sendable


def test_a_bid_with_missing_prices_is_drafted_but_cannot_be_sent():
    bid = change_terms(QUOTE, mode="tender")
    offer = make_offer(bid, sizer_without("drives").size(bid, DAY), on=DAY)
    assert offer.indicative
    assert not offer.sendable


def test_a_kind_is_named_if_none_of_its_priced_parts_is_suitable():
    sizer = sizer_without(*(part.id for part in BUNDLED.memory if part.id != "ram-ddr4-udimm-16"))
    assert tuple(sizer.size(BINDING, DAY).unpriced_parts) == ("memory",)


def test_hard_disks_alone_are_not_enough_for_fast_storage():
    sizer = sizer_without(*(part.id for part in BUNDLED.drives if part.kind != "hdd"))
    assert tuple(sizer.size(BINDING, DAY).unpriced_parts) == ("drives",)


def test_the_backup_server_is_not_dropped_for_lack_of_a_price():
    sizer = sizer_without(*(part.id for part in BUNDLED.platforms if "backup" in part.roles))
    assessment = sizer.size(BINDING, DAY)
    assert assessment.chosen.backup is not None
    assert assessment.chosen.configuration.backup.servers.chassis.part.price.is_own


def sizer_pricing_only(design, *further):
    parts = [*(line.part for line in design.bill if line.part in BUNDLED.parts), *further]
    prices = {part: own_price(BUNDLED.parts[part]) for part in parts}
    return Sizer(with_prices(BUNDLED, prices, "list"), bundled_rulebook())


@pytest.mark.thinned
@pytest.mark.parametrize("seed", range(example_count(2)))
@pytest.mark.parametrize("layout", LAYOUTS)
def test_pricing_exactly_the_items_of_a_quote_keeps_its_hardware(layout, seed):
    project = project_of(layout, seed)
    quoted = Sizer(BUNDLED, bundled_rulebook()).size(project, DAY, depth="offered").chosen
    # A list without any large drive lifts the standard's limit on small ones.
    sizer = sizer_pricing_only(quoted, "ssd-sata-ri-7.68tb")
    binding = sizer.size(change_terms(project, mode="binding"), DAY, depth="offered").chosen
    assert quoted.backup is not None
    items = [line for line in quoted.bill if not line.supported_array]  # own prices end that estimate
    assert [line.part for line in binding.bill] == [line.part for line in items]
    assert [missed.text for missed in binding.deviations] == [missed.text for missed in quoted.deviations]
    # With a copy, the datastore is as large as on the server without it, whose parts the quote does not have.
    for before, after in zip(items, binding.bill, strict=True):
        is_datastore = before.group == "backup" and before.part.startswith("hdd")
        assert after.quantity <= before.quantity if is_datastore else after.quantity == before.quantity
    assert not binding.blockers


def test_removable_disks_without_a_price_are_named():
    sizer = sizer_without(*(part.id for part in BUNDLED.drives if part.kind == "hdd"))
    assessment = sizer.size(with_answer(BINDING, "backup.removable", True), DAY)
    assert "hard disk" in str(assessment.missing_prices)


@pytest.mark.parametrize(
    ("changes", "is_removed", "named"),
    [
        ({}, lambda part: getattr(part, "product", "") == "pbs", "no backup server model"),
        (
            {"availability.ha": False},
            lambda part: part.id.startswith("nic-10g") and part.id.endswith("-t"),
            "10GBASE-T",
        ),
        ({"backup.tape": True}, lambda part: part in BUNDLED.tape_media, "matching cartridges"),
        ({"backup.removable": True}, lambda part: getattr(part, "kind", "") == "hdd", "hard disks"),
        ({"backup.offsite": "hosted"}, lambda part: part in BUNDLED.hosted_backups, "hosted backup storage"),
    ],
)
def test_a_request_that_the_catalogue_cannot_build_blocks_sending(changes, is_removed, named):
    lists = {name: tuple(part for part in parts if not is_removed(part)) for name, parts in BUNDLED.groups.items()}
    project = with_answers(project_of("single"), {"backup": None, "preferences.standard": "economy", **changes})
    offer = make_offer(project, Sizer(BUNDLED.replaced(lists), bundled_rulebook()).size(project, DAY), on=DAY)
    with pytest.raises(InputFault, match=named):
        freeze_revision(project, offer, ENGLISH)


def test_a_pinned_part_and_a_price_entered_in_the_offer_are_kept():
    sizer = sizer_without(cheapest_server())
    assert cheapest_server() in parts_of(with_answer(BINDING, "preferences.platform", cheapest_server()), sizer)
    line = make_offer(QUOTE, sizer_without().size(QUOTE, DAY), on=DAY).lines[0]
    assert cheapest_server() in parts_of(change_position(BINDING, line, unit_net=Decimal(1999)), sizer)


def test_stored_and_sent_hardware_is_kept_when_its_prices_expire():
    sizer = sizer_without()
    later = DAY + timedelta(days=90)
    assessment = sizer.size(QUOTE, DAY)
    stored = BINDING.model_copy(update={"configuration": assessment.chosen.configuration})
    sent = freeze_revision(QUOTE, make_offer(QUOTE, assessment, on=DAY, view="internal"), ENGLISH)
    for project in (stored, change_terms(sent, mode="binding")):
        assert parts_of(project, sizer, later) == parts_of(QUOTE, sizer)


def test_the_remedies_of_a_budgetary_quote_may_use_example_prices():
    def remedies(sizer):
        solution = sizer.size(QUOTE, DAY).recommended
        return [(trial.remedy.key, trial.remedy.once_net) for trial in find_remedies(QUOTE, solution, sizer.size, DAY)]

    assert remedies(sizer_without("tape_drives")) == remedies(sizer_without()) != []


def test_one_confirmation_covers_all_subscriptions_and_renews_expired_prices():
    for day in (DAY, date(2027, 6, 1)):
        catalogue = confirm_subscription_prices(BUNDLED, day, ENGLISH)
        assert {part.id for part in catalogue.parts.values() if part.price.is_firm(day)} == {
            part.id for part in BUNDLED.subscriptions
        }
        assert [part.cents for part in catalogue.subscriptions] == [part.cents for part in BUNDLED.subscriptions]


@pytest.mark.parametrize("flags", [[], ["--confirm-subscriptions"]])
def test_the_prices_command_confirms_subscriptions_only_on_request(tmp_path, flags):
    path = write_distributor_list(tmp_path / "list.csv")
    out = tmp_path / "own.json"
    assert main(["prices", str(path), "--accept", "--out", str(out), *flags]) == 0
    assert {part.price.indicative for part in read_catalogue(out).subscriptions} == {not flags}


def outline(design):
    return design.topology, design.node_count, design.backup is None, design.known_gbps("production")


@pytest.mark.parametrize("vms", [8, 30, 100])
@pytest.mark.parametrize("lacking", ["nic-10g", "nic-25g", "cable-dac-10g", "cable-"])
def test_a_missing_card_or_cable_changes_no_topology(vms, lacking):
    missing = {part for part in BUNDLED.parts if part.startswith(lacking)}
    deal = deal_of(vms, sizer=sizer_without(*sorted(missing)))
    assert outline(deal.design) == outline(deal_of(vms).design)
    is_on_bill = any(line.part in missing for line in deal.design.bill)
    assert bool(deal.assessment.missing_prices) == is_on_bill


def test_an_own_card_with_one_speed_serves_at_ten():
    others = [card.id for card in BUNDLED.adapters if card.id not in ("nic-25g-2-bcm", "nic-1g-4")]
    deal = deal_of(30, sizer=sizer_without(*others), preferences__only_own_parts=True)
    assert outline(deal.design) == outline(deal_of(30).design)
    assert not deal.assessment.missing_prices
    speeds = {(run.start.card, run.gbps) for run in deal.design.cabling if run.start.device == "node-1"}
    assert len(speeds) == len(dict(speeds))


def test_missing_switches_are_named_where_a_mesh_would_be_too_large():
    deal = deal_of(120, sizer=sizer_without("switches"))
    assert (deal.design.topology, tuple(deal.assessment.unpriced_parts)) == ("hci-ceph", ("switches",))
