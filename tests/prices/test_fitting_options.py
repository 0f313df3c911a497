"""A server takes only options that fit, whoever chooses them, and its accessories are billed."""

import random
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.features import project_data, project_with
from tests.support.findings.existing import SLOW_MEMORY_WARNING
from tests.support.prices.makers import (
    ACCESSORIES,
    NEUTRAL,
    OPTIONS,
    SERVERS,
    machines_of,
    misfits,
    mixed_rows,
    mixed_sizer,
    rows_of,
    sizer_for,
)
from tests.support.property_runs import example_count
from wizard.engine.hardware_changes.change import set_value
from wizard.engine.pipeline.inputs import change_context
from wizard.engine.search.missing_parts import describe_requirement
from wizard.engine.search.ranking import unexplained_deviations
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.model.parts.configuration import map_components
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import add_accessory, change_position, change_terms
from wizard.sending.revisions import freeze_revision

pytestmark = pytest.mark.slow
QUOTE = project_with()
BINDING = with_answers(change_terms(QUOTE, mode="binding"), {"preferences.only_own_parts": True})


def one_maker(maker, without=()):
    rows = [*rows_of("Acme", NEUTRAL), *rows_of(maker, [*SERVERS[maker], *OPTIONS, *ACCESSORIES])]
    return [row for row in rows if not any(word in row[2] for word in without)]


def chosen(project, sizer=None):
    return (sizer or mixed_sizer()).size(project, DAY, depth="offered").chosen


def makers_in(machine):
    return {one.part.number.partition("-")[0] for one in machine.components() if one.part.number} - {"Acme"}


def with_configuration(project, configuration):
    return project.model_copy(update={"configuration": configuration})


def test_cheaper_options_of_other_makers_are_not_used():
    others = [(*row[:3], row[3] // 2) for maker in ("HPE", "Lenovo") for row in rows_of(maker, OPTIONS)]
    design = chosen(BINDING, sizer_for([*one_maker("Dell"), *others]))
    assert [makers_in(machine) for machine in machines_of(design.configuration)] == [{"Dell"}, {"Dell"}]
    assert not design.blockers


def test_the_search_finds_the_cheapest_maker():
    project = with_answers(BINDING, {"backup.wanted": False, "preferences.topology": "hci-ceph"})
    totals = {maker: chosen(with_answers(project, {"preferences.vendor": maker}), mixed_sizer(3)) for maker in SERVERS}
    best = min((len(unexplained_deviations(design)), design.comparison_net) for design in totals.values() if design)
    free = chosen(project, mixed_sizer(3))
    assert (len(unexplained_deviations(free)), free.comparison_net) == best


def test_cheaper_ocp_cards_fill_only_the_ocp_slots():
    nodes = chosen(BINDING, sizer_for(one_maker("HPE"))).configuration.clusters[0].groups[0]
    slots = [cards.part.slots for cards in nodes.cards for _ in range(cards.count)]
    assert slots.count(("ocp",)) == nodes.sockets < len(slots)


def test_a_slow_module_is_used_only_without_a_fast_one_and_with_a_warning():
    slow = [("HPE", "HPE-99", "64GB DDR5-4800 2Rx4 RDIMM", 900)]
    for without, speed in (((), 6400), (("DDR5-6400",), 4800)):
        design = chosen(BINDING, sizer_for([*one_maker("HPE", without), *slow]))
        assert design.configuration.clusters[0].groups[0].memory[0].part.mts == speed
        warned = " ".join(str(one.text) for one in design.findings if one.key == "choice.parts_checked/memory-speed")
        assert (warned == SLOW_MEMORY_WARNING) == (speed == 4800)


@pytest.mark.parametrize(
    ("without", "named"),
    [
        ("DAC", ": 25 Gbit/s DAC cable, 3 m."),
        ("RDIMM", "GB DDR5 RDIMM module for ProLiant Compute DL380 Gen12 8SFF"),
        ("PCIe", "PCIe card with "),
    ],
)
def test_a_missing_part_is_named_exactly(without, named):
    project = with_answers(BINDING, {"preferences.topology": "hci-ceph", "preferences.storage_gbps": 25})
    assessment = sizer_for([*one_maker("HPE", [without]), *rows_of("Cisco", OPTIONS)]).size(project, DAY)
    assert named in str(assessment.missing_prices)
    assert not make_offer(project, assessment, on=DAY).sendable


def test_stored_hardware_with_another_makers_option_is_blocked_not_changed():
    hardware = chosen(with_answers(BINDING, {"preferences.vendor": "Dell"})).configuration
    module = hardware.clusters[0].groups[0].memory[0].part
    foreign = next(one for one in mixed_sizer().catalogue.products[module.class_id] if one.server_maker == "HPE")
    swapped = map_components(
        hardware, lambda one: one.changed(part=foreign.specification) if one.part == module else one
    )
    design = chosen(with_configuration(BINDING, swapped))
    assert design.configuration == swapped
    assert "is an option for servers from HPE" in str(design.blockers[0].text)


def test_another_server_gets_its_own_options():
    sizer = mixed_sizer()
    hardware = chosen(with_answers(BINDING, {"preferences.vendor": "Dell"})).configuration
    context = change_context(BINDING, sizer.catalogue, sizer.rulebook, DAY)
    for model, maker in (("dl380-g12", "HPE"), ("sr650-v4", "Lenovo")):
        hardware = set_value(hardware, 0, "platform", model, context).configuration
        assert makers_in(hardware.clusters[0].groups[0]) == {maker}
    hardware = set_value(hardware, 0, "backup_platform", "dl380-g12", context).configuration
    assert makers_in(hardware.backup.servers) == {"HPE"}
    assert not list(misfits(hardware))
    assert not chosen(with_configuration(BINDING, hardware)).blockers


def test_another_makers_drive_brings_that_makers_server():
    sizer = mixed_sizer()
    hardware = chosen(with_answers(BINDING, {"preferences.vendor": "Dell"})).configuration
    drive = next(one for one in sizer.catalogue.products["ssd-nvme-ri-7.68tb"] if one.server_maker == "Lenovo")
    changed = set_value(hardware, 0, "drive", drive.id, change_context(BINDING, sizer.catalogue, sizer.rulebook, DAY))
    assert changed.values["drive"] == drive.id
    assert changed.configuration.clusters[0].groups[0].chassis.part.is_made_by("Lenovo")
    assert "platform" in changed.required


def test_a_pinned_class_means_the_servers_own_product():
    pins = {"preferences.vendor": "Dell", "preferences.cpu": "epyc-9355", "preferences.drive": "ssd-nvme-ri-1.92tb"}
    design = chosen(with_answers(BINDING, pins))
    nodes = design.configuration.clusters[0].groups[0]
    assert (nodes.cpus.part.class_id, nodes.pools[0].drives[0].part.class_id) == ("epyc-9355", "ssd-nvme-ri-1.92tb")
    assert makers_in(nodes) == {"Dell"}
    assert not [finding for finding in design.findings if "pinned" in str(finding.text)]


@pytest.mark.parametrize("kept_by", ["configuration", "revision"])
def test_hardware_of_a_quote_gets_the_products_of_a_later_list(kept_by):
    pins = {"platform": "r7715", "cpu": "epyc-9355", "drive": "ssd-nvme-ri-3.84tb", "memory_per_node": "384 GiB"}
    project = with_answers(QUOTE, {"backup.wanted": False} | {f"preferences.{name}": pins[name] for name in pins})
    assessment = bundled_sizer().size(project, DAY)
    if kept_by == "revision":
        project = freeze_revision(project, make_offer(project, assessment, on=DAY), ENGLISH)
    else:
        project = with_configuration(project, assessment.chosen.configuration)
    design = chosen(change_terms(project, mode="binding"))
    before, after = (one.configuration.clusters[0].groups[0] for one in (assessment.chosen, design))
    assert (after.count, after.cores, after.memory_bytes) == (before.count, before.cores, before.memory_bytes)
    assert [one.part.number[:4] for one in (after.chassis, after.cpus, *after.memory, after.boot)] == ["Dell"] * 4
    assert "rails" in {line.article.provides for line in design.bill}


def accessories(offer, group="nodes"):
    lines = [line for line in offer.lines if line.group == group and line.article.provides]
    return {line.article.provides: (line.quantity / line.server.count, str(line.text)) for line in lines}


def offer_of(project, sizer):
    return make_offer(project, sizer.size(project, DAY), on=DAY)


def test_accessories_and_warranty_are_billed_with_each_server():
    sizer = sizer_for(one_maker("HPE"))
    project = with_answers(
        BINDING, {"preferences.drives_per_node": 8, "preferences.sockets": 2, "preferences.cpu": "xeon-6530p"}
    )
    offer = offer_of(project, sizer)
    assert accessories(offer) == {
        "supplies": (2, "HPE 1800W Titanium power supply kit"),
        "rails": (1, "HPE Rail kit"),
        "drive-cage": (1, "HPE 8SFF U.3 drive cage kit"),
        "warranty": (1, "HPE 3 year next business day server warranty"),
    }
    assert accessories(offer, "backup")["supplies"] == (2, "HPE 800W Titanium power supply kit")
    server = next(line for line in offer.lines if line.part == "dl380-g12")
    assert server.article.lacks == ("cords", "heat-sinks", "management")
    assert "3 year" in server.article.warranty
    rails = next(line for line in offer.lines if line.article.provides == "rails")
    reduced = offer_of(change_position(project, rails, quantity=Decimal(1)), sizer)
    assert "rails" in next(line for line in reduced.lines if line.part == "dl380-g12").article.lacks


def test_an_accessory_that_was_added_by_hand_is_not_billed_twice_unnoticed():
    before = offer_of(BINDING, sizer_for(one_maker("HPE", ["Rail"])))
    project = add_accessory(BINDING, next(line for line in before.lines if line.part == "dl380-g12"), "rails", ENGLISH)
    remarks = offer_of(project, sizer_for(one_maker("HPE"))).remarks
    assert sum("already has this accessory" in str(remark.text) for remark in remarks) == 1


def test_a_server_that_is_built_to_order_asks_for_its_drive_cage():
    offer = offer_of(BINDING, sizer_for(one_maker("HPE", ["cage"])))
    assert any("drive cage" in str(remark.text) for remark in offer.remarks if remark.level == "blocker")


def test_a_quote_estimates_only_what_the_list_does_not_sell():
    design = chosen(with_answers(QUOTE, {"preferences.vendor": "Dell", "preferences.platform": "r7715"}))
    estimate = next(line for line in design.bill if line.part == "estimate-for-r7715")
    assert str(estimate.text) == "BMC licence (estimate)"


@pytest.mark.parametrize("maker", ["Dell", "HPE"])
def test_existing_servers_are_upgraded_with_their_makers_options(maker):
    data = project_data(["running short"])
    data["existing"]["servers"][0] |= {"name": f"{maker} host", "memory_modules": 4}
    data["existing"]["way"] = "parts"
    design = chosen(change_terms(Project.model_validate(data), mode="binding"))
    assert makers_in(design.configuration.clusters[0].groups[0]) == {maker}
    assert not design.blockers


FEATURES = [
    "rooms",
    "branch",
    "standby",
    "running short",
    "vmware",
    "pin",
    "site pins",
    "licences",
    "off-site",
    "budget",
]


@pytest.mark.thinned(first=6)
@pytest.mark.parametrize("seed", range(example_count(12)))
def test_no_server_has_a_part_that_does_not_fit(seed):
    rng = random.Random(seed)
    names = [FEATURES[seed % len(FEATURES)], *rng.sample(FEATURES[5:], 1)]
    project = Project.model_validate(project_data(names, rng.choice([8, 30, 70])))
    project = change_terms(project, mode=rng.choice(["binding", "binding", "indication"]))
    assessment = sizer_for(mixed_rows(seed)).size(project, DAY)
    ways = assessment.existing.ways if assessment.existing else ()
    designs = [design for one in (*assessment.topologies, *ways) if (design := one.design)]
    assert designs
    for design in designs:
        assert not list(misfits(design.configuration))
        assert not [one for one in design.blockers if one.rule == "choice.parts_fit"]


def test_a_card_for_two_speeds_is_named_as_such():
    def describe(vm_gbps):
        pins = {"topology": "hci-ceph-mesh", "storage_gbps": 25, "vm_gbps": vm_gbps}
        configuration = chosen(with_answers(QUOTE, {"preferences": pins}), bundled_sizer()).configuration
        cards = configuration.clusters[0].groups[0].adapters
        return " ".join(str(describe_requirement(card, configuration, names_server=False)) for card in cards)

    assert "(each port at its own speed)" in describe(10)
    assert "own speed" not in describe(25)
