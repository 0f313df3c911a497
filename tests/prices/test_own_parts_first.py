"""Worked examples of how example parts compete with a seller's own, and of the price level."""

import json
from datetime import timedelta
from decimal import Decimal
from fractions import Fraction

import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER, Deal, vm_groups
from tests.support.prices.own_lists import BUNDLED, project_with, running_cluster, sizer_listing
from tests.support.prices.server_range import write_server_range
from tests.support.renewals import renewal_project
from wizard.choices.configurator.added_parts import added_parts
from wizard.choices.configurator.keeping import keeping_design
from wizard.choices.design.price_gaps import PriceGap, undecided_price_gap
from wizard.cli import main
from wizard.engine.search.example_parts import example_terms
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.answers import with_answers
from wizard.model.parts.new_servers import new_servers
from wizard.model.parts.node_group import replaced_module_count
from wizard.model.values.text import Text
from wizard.persistence.catalogues import catalogue_of, with_price_levels, write_catalogue
from wizard.prices.price_lists.price_list_import import with_prices

OPTIONS = ("epyc-9124", "epyc-9354p", "ram-rdimm-32", "ram-rdimm-64", "ssd-nvme-ri-3.84tb", "hdd-16tb")
RANGE = (*OPTIONS, "sr655-v3")
FLASH_RANGE = ("as-1115cs", "epyc-9354p", "ram-rdimm-64", "ssd-nvme-ri-3.84tb")
THIRTY_VMS = project_with(vm_groups((30, 4, 16, 200)))
EIGHT_VMS = project_with(vm_groups((8, 2, 8, 150)))
MANY_VMS = project_with(vm_groups((120, 4, 16, 200)))
INTEL = {"name": "PowerEdge R750", "cpu": "Xeon Gold 6326", "sockets": 2, "year": 2022, "slots": 32}
AMD = {"name": "PowerEdge R7615", "cpu": "EPYC 9354P", "sockets": 1, "year": 2024, "slots": 12}
INTEL_CLUSTER = project_with(
    vm_groups((62, 4, 32, 120)), existing=running_cluster(INTEL, nodes=3, modules=16, module_gib=64)
)
HALF_FILLED = project_with(vm_groups((29, 4, 8, 120)), existing=running_cluster(AMD, nodes=4, modules=6, module_gib=16))


def sized(project, sizer=SIZER):
    return sizer.size(project, DAY, depth="design")


def factors(parts, level="0.9", project=EIGHT_VMS):
    return dict(example_terms(project, sizer_listing(parts, level).catalogue, SIZER.rulebook, DAY).handicaps)


def makers(assessment):
    return {maker for servers in new_servers(assessment.chosen.configuration) for maker in servers.model.makers}


def billed(assessment):
    return {line.part for line in assessment.chosen.bill}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("own", "name", "expected"),
    [
        ("sr655-v3", "ProLiant DL380 Gen10 Plus", {"HPE"}),
        ("sr655-v3", "PRIMERGY RX2540 M6", {"Lenovo"}),
        ("as-1115cs", "PowerEdge R750", {"Dell"}),
        ("as-1115cs", "PRIMERGY RX2540 M6", {"HPE"}),
    ],
    ids=["the customer's make", "the seller's make", "a model for its make only", "neither has an Intel server"],
)
def test_an_own_amd_server_does_not_replace_an_intel_cluster(own, name, expected):
    project = with_answers(INTEL_CLUSTER, {"existing.servers.0.name": name})
    assessment = sized(project, sizer_listing((own,)))
    assert assessment.chosen.retained_nodes == 3
    assert makers(assessment) == expected


@pytest.mark.parametrize("own", [("ram-rdimm-32",), RANGE], ids=["one module", "range"])
def test_working_modules_are_not_exchanged_for_own_ones(own):
    design = sized(HALF_FILLED, sizer_listing(own)).chosen
    assert replaced_module_count(design.configuration.server_groups()) == 0
    ((heading, rows),) = added_parts(design)
    assert str(heading) == "Added to each existing server"
    assert [(str(row.label), str(row.parts).replace("\xa0", " ")) for row in rows] == [("Memory", "4 × 16 GiB")]


@pytest.mark.slow
def test_working_modules_are_not_exchanged_for_headroom():
    cluster = running_cluster(AMD, nodes=4, modules=12, module_gib=32)
    project = project_with(vm_groups((75, 2, 16, 80)), existing=cluster)
    design = sized(project, sizer_listing(("ssd-nvme-ri-7.68tb", "epyc-9355"))).chosen
    assert replaced_module_count(design.configuration.server_groups()) == 0


def test_a_few_prices_do_not_ban_the_examples_of_their_kind():
    assessment = sized(EIGHT_VMS, sizer_listing(OPTIONS))
    assert assessment.offer_total_net <= sized(EIGHT_VMS).offer_total_net
    for line in assessment.chosen.bill:
        if line.price_indicative and line.part in BUNDLED.parts:
            assert line.unit_net == BUNDLED.parts[line.part].price.net, "no handicap reaches the bill"


@pytest.mark.slow
def test_only_my_parts_avoids_them_and_the_empty_channels_are_stated():
    assessment = sized(with_answers(EIGHT_VMS, {"preferences.only_own_parts": True}), sizer_listing(OPTIONS))
    assert {"epyc-9124", "ram-rdimm-32", "ssd-nvme-ri-3.84tb"} <= billed(assessment)
    assert "memory" in {deviation.rule for deviation in assessment.chosen.deviations}


def test_declining_a_saving_changes_no_design():
    gap = PriceGap(Text("Saving"), Decimal(1), sized(EIGHT_VMS), ("am5-1u",))
    assert gap.declined_in(EIGHT_VMS) == with_answers(EIGHT_VMS, {"offer.declined_parts": ["am5-1u"]})


@pytest.mark.slow
def test_a_seller_who_has_answered_only_my_parts_is_not_asked_about_other_parts():
    project = with_answers(EIGHT_VMS, {"preferences.only_own_parts": True, "offer.declined_parts": ["hdd-4tb"]})
    sizer = sizer_listing(RANGE)
    assessment = sized(project, sizer)
    assert undecided_price_gap(project, assessment, sizer.size, DAY) is None
    never_asked = with_answers(EIGHT_VMS, {"preferences.only_own_parts": True})
    assert undecided_price_gap(never_asked, assessment, sizer.size, DAY) is not None


@pytest.mark.slow
def test_a_few_prices_leave_no_channels_empty_that_an_example_module_would_fill():
    project = project_with(vm_groups((20, 4, 16, 200)))
    pinned = with_answers(project, {"preferences.platform": "sr655-v3"})
    design = sized(pinned, sizer_listing(("ram-rdimm-64",), "0.3")).chosen
    assert design.configuration.clusters[0].groups[0].memory[0].count >= 10


@pytest.mark.parametrize(("level", "factor"), [("0.5", "1.15"), ("1.3", "1.495")])
def test_examples_compete_at_the_price_level_plus_the_margin_but_never_below_their_price(level, factor):
    handicaps = factors(("ram-rdimm-32",), level)
    assert "ram-rdimm-32" not in handicaps
    assert {handicaps[part] for part in ("ram-rdimm-64", "hdd-8tb", "r7715", "sw-s5224f")} == {Fraction(factor)}
    assert "pve-basic-1" not in handicaps


def test_the_level_includes_the_offers_markup():
    price = sizer_listing(("ram-rdimm-32",)).catalogue.parts["ram-rdimm-32"].price
    example = BUNDLED.parts["ram-rdimm-32"].price.net
    at_cost = price.model_copy(update={"net": example, "purchase_net": example})
    catalogue = with_price_levels(with_prices(BUNDLED, {"ram-rdimm-32": at_cost}, "list"))
    project = with_answers(EIGHT_VMS, {"offer.markup_percent": 40})
    handicaps = dict(example_terms(project, catalogue, SIZER.rulebook, DAY).handicaps)
    assert handicaps["ram-rdimm-64"] == Fraction("1.4") * Fraction("1.15")


def test_an_expired_price_counts_ten_times_once_its_class_has_a_newer_one():
    catalogue = sizer_listing(("ram-rdimm-32", "ram-rdimm-64")).catalogue
    module = catalogue.parts["ram-rdimm-32"]
    last_year = DAY - timedelta(days=365)
    expired = module.price.model_copy(update={"date": last_year, "valid_until": last_year})
    earlier = module.model_copy(update={"id": "earlier", "class_id": module.id, "price": expired})
    catalogue = with_prices(catalogue.replaced({"memory": (*catalogue.memory, earlier)}), {"ram-rdimm-64": expired}, "")
    handicaps = dict(example_terms(EIGHT_VMS, catalogue, SIZER.rulebook, DAY).handicaps)
    assert [handicaps.get(part) for part in ("earlier", "ram-rdimm-32", "ram-rdimm-64")] == [10, None, None]


def test_a_kind_without_an_own_price_has_the_median_level_of_the_others():
    levels = {"cpus": Decimal("1.6"), "memory": Decimal("1.2"), "drives": Decimal("0.7"), "licences": Decimal(3)}
    catalogue = sizer_listing(OPTIONS).catalogue.model_copy(update={"price_levels": levels})
    handicaps = dict(example_terms(EIGHT_VMS, catalogue, SIZER.rulebook, DAY).handicaps)
    parts = ("epyc-9454p", "ram-rdimm-96", "hdd-8tb", "sw-s5224f")
    assert [handicaps[part] / Fraction("1.15") for part in parts] == list(map(Fraction, ("1.6", "1.2", "1", "1.2")))


def test_an_own_part_wins_within_the_margin():
    drive = next(part for part in billed(sized(EIGHT_VMS)) if part.startswith("ssd-sata-ri-0.96"))
    assert drive in billed(sized(EIGHT_VMS, sizer_listing((drive,), "1.5")))


def test_an_example_server_counts_three_times_beside_a_listed_one():
    assert factors(("sr655-v3",), "1.2")["am5-1u"] == Fraction("3.6")
    pinned = with_answers(EIGHT_VMS, {"preferences.platform": "sr655-v3"})
    assert factors(OPTIONS, project=pinned)["am5-1u"] == Fraction("1.15")


def test_only_my_parts_counts_the_examples_ten_times_in_each_kind_with_an_own_price():
    handicaps = factors(RANGE, project=with_answers(EIGHT_VMS, {"preferences.only_own_parts": True}))
    assert [handicaps[part] for part in ("am5-1u", "ram-rdimm-96", "sw-s5224f")] == [10, 10, Fraction("1.15")]


def test_a_price_that_was_kept_from_an_offer_gives_its_part_no_advantage():
    catalogue = sizer_listing(OPTIONS).catalogue
    kept = catalogue.parts["ram-rdimm-32"].price.model_copy(update={"example_net": Decimal(5900)})
    catalogue = with_prices(catalogue, {"r7715": kept}, "list")
    terms = example_terms(EIGHT_VMS, catalogue, SIZER.rulebook, DAY)
    assert dict(terms.handicaps)["r7715"] == dict(terms.handicaps)["sr655-v3"] == Fraction("1.15")
    assert not terms.limited_servers


def test_a_missing_boot_kit_does_not_rule_out_the_sellers_server():
    own = ("r7715", "dl380-g12", "epyc-9355", "xeon-6517p", "ram-rdimm-32", "ssd-nvme-ri-3.84tb", "boot-m2-480gb")
    assessment = sized(with_answers(THIRTY_VMS, {"preferences.vendor": "Dell"}), sizer_listing(own))
    assert {"r7715", "boot-mirror-480gb"} <= billed(assessment)
    assert "boot_devices" in assessment.unpriced_parts


@pytest.mark.slow
def test_the_only_switch_of_a_list_is_not_bought_where_a_small_one_will_do():
    sites = [{"name": name, "role": role} for name, role in (("A", "data"), ("B", "data"), ("C", "witness"))]
    project = with_answers(EIGHT_VMS, {"sites": sites, "availability.survive_site_loss": True})
    usual = sized(project)
    assert usual.chosen.configuration.clusters[0].switch_sets
    assert "sw-s5224f" not in billed(usual)
    assert "sw-s5224f" not in billed(sized(project, sizer_listing((*RANGE, "sw-s5224f"))))


@pytest.mark.slow
def test_an_own_server_that_is_too_small_does_not_distort_the_design():
    usual = sized(MANY_VMS).offer_total_net
    assert sized(MANY_VMS, sizer_listing(("r360",))).offer_total_net <= usual * Decimal("1.03")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("own", "answers", "expected"),
    [
        ("dl20-g11", {}, set()),
        ("r360", {"preferences.cpu_vendor": "Intel"}, {"Dell"}),
        ("sr250-v3", {"preferences.cpu_vendor": "Intel"}, {"Lenovo"}),
        ("sr250-v3", {"preferences.vendor": "HPE"}, {"HPE"}),
        ("as-2015a", {"preferences.cpu_vendor": "Intel"}, {"HPE"}),
    ],
    ids=["no pin", "Dell", "Lenovo", "another is named", "only another takes the processors"],
)
def test_an_example_server_is_generic_or_from_one_of_the_sellers_manufacturers(own, answers, expected):
    design = sized(with_answers(MANY_VMS, answers), sizer_listing((own,))).chosen
    assert set(design.configuration.clusters[0].groups[0].chassis.part.makers) == expected


def nodes_and_backup(own, **answers):
    """Return the parts of the nodes, and the backup's server and kind of drive."""
    design = sized(with_answers(THIRTY_VMS, answers), sizer_listing(own)).chosen
    server = design.configuration.backup.servers
    nodes = {line.part for line in design.bill if line.group == "nodes"}
    return nodes, server.chassis.part, server.pools[0].drives[0].part.kind


def test_a_list_without_a_backup_server_gets_an_example_with_hard_disks_and_keeps_its_nodes():
    nodes, server, drive_kind = nodes_and_backup(FLASH_RANGE)
    assert (server.id, drive_kind) == ("backup-2u-8lff", "hdd")
    assert {"as-1115cs", "ssd-nvme-ri-3.84tb"} <= nodes
    only_own_nodes, server, _ = nodes_and_backup(FLASH_RANGE, **{"preferences.only_own_parts": True})
    assert set(FLASH_RANGE) <= only_own_nodes
    assert server.id == "as-1115cs"


def test_the_example_parts_of_such_a_backup_server_are_marked_and_block_a_binding_offer():
    offer = Deal(THIRTY_VMS, sizer_listing(FLASH_RANGE)).terms(mode="binding").offer
    lines = [line for line in offer.lines if line.part in ("backup-2u-8lff", "epyc-4245p") or "hdd" in line.part]
    assert [offer.has_example_price(line) for line in lines] == [True] * 3
    assert not offer.sendable


@pytest.mark.slow
def test_the_estimated_data_of_such_a_backup_server_is_named():
    project = with_answers(project_with(vm_groups((30, 4, 16, 4000))), {"preferences.vendor": "Supermicro"})
    sizer = sizer_listing(FLASH_RANGE)
    proposed = sized(project, sizer)
    kept = sized(keeping_design(project, proposed), sizer)
    assert proposed.chosen.configuration.backup.servers.chassis.part.id == "asg-2015s"
    assert set(kept.chosen.findings) <= set(proposed.chosen.findings)


def test_an_own_backup_server_without_own_hard_disks_gets_example_ones():
    project = project_with(vm_groups((20, 4, 12, 2000)))
    server = sized(project, sizer_listing((*FLASH_RANGE, "backup-2u-12lff"))).chosen.configuration.backup.servers
    assert (server.chassis.part.id, server.pools[0].drives[0].part.kind) == ("backup-2u-12lff", "hdd")


def test_chosen_hardware_stays_when_a_list_is_loaded():
    before = sized(EIGHT_VMS)
    after = sized(keeping_design(EIGHT_VMS, before), sizer_listing(RANGE))
    assert billed(after) == billed(before)


@pytest.mark.slow
def test_a_competing_example_blocks_a_binding_offer():
    deal = Deal(EIGHT_VMS, sizer_listing(OPTIONS)).terms(mode="binding", vendor="Haus & Co")
    assert "memory" in deal.assessment.unpriced_parts
    assert not deal.offer.sendable


def test_the_price_level_is_stored_renewed_and_derived_if_missing(tmp_path):
    path = tmp_path / "own.json"
    catalogue = sizer_listing(("ram-rdimm-32",), "1.2").catalogue
    price = catalogue.parts["ram-rdimm-32"].price
    doubled = with_prices(catalogue, {"ram-rdimm-32": price.model_copy(update={"net": 2 * price.net})}, "list")
    write_catalogue(doubled, path)
    stored = json.loads(path.read_text(encoding="utf-8"))
    assert stored.pop("price_levels") == {"memory": "2.40"}
    path.write_text(json.dumps(stored), encoding="utf-8")
    assert catalogue_of(path).price_levels == {"memory": Decimal("2.4")}
    assert sizer_listing(("ram-rdimm-32",), "1.2", "CHF").catalogue.price_levels == {"memory": Decimal("1.2")}


def test_example_parts_that_were_accepted_are_open_to_every_standard():
    gap = PriceGap(Text("Saving"), Decimal(1), sized(EIGHT_VMS), ("sw-s5224f",))
    accepted = gap.applied_to(EIGHT_VMS)
    assert "sw-s5224f" not in factors(RANGE, project=accepted)
    only_own = with_answers(accepted, {"preferences.only_own_parts": True})
    assert factors((*RANGE, "sw-25g-48"), project=only_own)["sw-s5224f"] == 10


def test_an_offer_does_not_call_the_sellers_subscription_price_a_list_price():
    usual = Deal(EIGHT_VMS).offer
    assert "Subscriptions are at" in str(usual.example_price_note)
    subscription = next(line.part for line in usual.lines if line.part.startswith("pve-"))
    offer = Deal(EIGHT_VMS, sizer_listing((subscription,), "1.16")).offer
    assert "Some subscriptions are at" in str(offer.example_price_note)


def test_an_added_node_is_the_sellers_server_even_if_a_card_must_take_its_ocp_slot(tmp_path):
    catalogue = tmp_path / "catalogue.json"
    options = ["--bundled-catalogue", "--accept", "--markup", "18", "--on", str(DAY), "--out", str(catalogue)]
    assert main(["prices", str(write_server_range(tmp_path / "prices.csv")), *options]) == 0
    design = Deal(renewal_project(), bundled_sizer(catalogue)).design
    (added,) = (group for group in design.configuration.clusters[0].groups if not group.owned)
    assert added.chassis.part.number == "EX-DL325"
    assert [(cards.count, cards.part.slots) for cards in added.cards] == [(2, ("pcie",)), (1, ("ocp",))]
    assert design.blockers == ()
