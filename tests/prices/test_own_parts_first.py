"""Worked examples of the four rules by which a seller's own parts come first, and of the price level."""

import json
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
from wizard.choices.design.design_notices import design_notices
from wizard.choices.design.design_prices import FurtherPrices
from wizard.choices.design.price_gaps import PriceGap, undecided_price_gap
from wizard.cli import main
from wizard.engine.search.example_parts import part_preference
from wizard.engine.search.needed_examples import needed_examples
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.answers import with_answers
from wizard.model.parts.node_group import replaced_module_count
from wizard.model.values.text import Text
from wizard.model.values.units import GIB
from wizard.persistence.catalogues import catalogue_of, write_catalogue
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


def preference(parts, level="0.9", project=EIGHT_VMS):
    return part_preference(project, sizer_listing(parts, level).catalogue, SIZER.rulebook, DAY)


def billed(assessment):
    return {line.part for line in assessment.chosen.bill}


@pytest.mark.slow
def test_an_own_amd_server_does_not_replace_an_intel_cluster():
    assessment = sized(INTEL_CLUSTER, sizer_listing(("sr655-v3",)))
    assert (assessment.chosen.retained_nodes, assessment.chosen.node_count) == (3, 4)
    assert assessment.offer_total_net == sized(INTEL_CLUSTER).offer_total_net
    assert str(assessment.unused_server) == (
        "Your ThinkSystem SR655 V3 is not used as a node, because the added nodes must match the existing servers."
    )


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
def test_only_my_parts_bans_them_and_the_empty_channels_are_stated():
    assessment = sized(with_answers(EIGHT_VMS, {"preferences.only_own_parts": True}), sizer_listing(OPTIONS))
    assert {"epyc-9124", "ram-rdimm-32", "ssd-nvme-ri-3.84tb"} <= billed(assessment)
    assert "memory" in {deviation.rule for deviation in assessment.chosen.deviations}


@pytest.mark.parametrize(("own", "is_set"), [(OPTIONS, True), (RANGE, False)], ids=["a few prices", "range"])
def test_declining_a_saving_also_ends_the_competition_of_examples(own, is_set):
    gap = PriceGap(Text("Saving"), Decimal(1), sized(EIGHT_VMS), ("am5-1u",))
    project = gap.with_only_own_parts(EIGHT_VMS, sizer_listing(own).catalogue)
    assert (project.offer.declined_parts, project.preferences.only_own_parts) == (("am5-1u",), is_set)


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
    last_resorts, handicaps, _ = preference(("ram-rdimm-32",), level)
    assert not last_resorts
    others = [module.id for module in BUNDLED.memory if module.id != "ram-rdimm-32"]
    assert dict(handicaps) == dict.fromkeys(others, Fraction(factor))


def test_an_own_part_wins_within_the_margin():
    drive = next(part for part in billed(sized(EIGHT_VMS)) if part.startswith("ssd-sata-ri-0.96"))
    assert drive in billed(sized(EIGHT_VMS, sizer_listing((drive,), "1.5")))


def test_own_servers_and_a_whole_range_come_first():
    assert preference(("sr655-v3",)).last_resorts == {server.id for server in BUNDLED.platforms} - {"sr655-v3"}
    assert {"r7715", "epyc-9454p", "ram-rdimm-96", "hdd-8tb", "sw-s5224f"} <= preference(RANGE).last_resorts


def test_an_example_that_no_own_part_can_replace_has_no_surcharge():
    assert preference(RANGE).last_resorts.isdisjoint(part.id for part in BUNDLED.quorum_hosts)
    assert set(dict(preference(("hdd-16tb",)).handicaps)) < {part.id for part in BUNDLED.drives if part.kind == "hdd"}
    without_node = preference((*OPTIONS, "r7615-12lff")).last_resorts
    assert without_node == {server.id for server in BUNDLED.platforms if not server.is_node} - {"r7615-12lff"}


def test_a_needed_example_brings_only_those_of_its_role_that_exceed_the_own_parts():
    unpriced = {module.id for module in BUNDLED.memory} - {"ram-rdimm-64"}
    examples = sizer_listing(("ram-rdimm-64",)).catalogue.memory
    needed = needed_examples(examples, unpriced, used={"ram-rdimm-96"})
    assert needed == {part.id for part in BUNDLED.memory if part.id.startswith("ram-rdimm") and part.size > 64 * GIB}


@pytest.mark.slow
def test_an_own_server_that_is_too_small_does_not_distort_the_design_and_is_named(tmp_path, capsys):
    sizer = sizer_listing(("r360",))
    assessment = sized(MANY_VMS, sizer)
    assert assessment.chosen.configuration.clusters == sized(MANY_VMS).chosen.configuration.clusters
    sentence = str(assessment.unused_server)
    assert sentence.startswith("Your PowerEdge R360 is not used as a node, because the ")
    assert next(design_notices(assessment, None, (), FurtherPrices(), None)).text == assessment.unused_server
    write_catalogue(sizer.catalogue, tmp_path / "own.json")
    project = tmp_path / "deal.json"
    project.write_text(MANY_VMS.model_dump_json(exclude_defaults=True), encoding="utf-8")
    assert main(["size", str(project), "--brief", "--catalogue", str(tmp_path / "own.json")]) == 0
    assert sentence in " ".join(capsys.readouterr().out.split())


def nodes_and_backup(own, **answers):
    """Return the parts of the nodes, and the backup's server and kind of drive."""
    design = sized(with_answers(THIRTY_VMS, answers), sizer_listing(own)).chosen
    server = design.configuration.backup.servers
    nodes = {line.part for line in design.bill if line.group == "nodes"}
    return nodes, server.chassis.part, server.pools[0].drives[0].part.kind


def test_a_list_without_a_backup_server_gets_an_example_with_hard_disks_and_keeps_its_nodes():
    nodes, server, drive_kind = nodes_and_backup(FLASH_RANGE)
    assert (server.id, drive_kind) == ("backup-2u-8lff", "hdd")
    assert set(FLASH_RANGE) <= nodes
    only_own_nodes, server, drive_kind = nodes_and_backup(FLASH_RANGE, **{"preferences.only_own_parts": True})
    assert (only_own_nodes, server.id, drive_kind) == (nodes, "as-1115cs", "nvme")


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
    _, server, drive_kind = nodes_and_backup((*FLASH_RANGE, "sr655-v3-12lff"))
    assert (server.id, drive_kind) == ("sr655-v3-12lff", "hdd")


def test_no_server_of_another_manufacturer_fills_the_gap_for_backups():
    examples = preference(FLASH_RANGE).backup_examples
    assert {"backup-2u-8lff", "as-2015cs"} <= examples
    assert examples.isdisjoint({"dl380-g12-12lff", "r7615-12lff"})


def test_no_example_competes_for_the_backup_beside_an_own_server_with_hard_disks():
    assert not preference((*FLASH_RANGE, "sr655-v3-12lff", "hdd-16tb")).backup_examples
    assert "backup-2u-8lff" in preference((*FLASH_RANGE, "hdd-16tb")).backup_examples


def test_an_own_backup_server_holds_the_backups_beside_example_nodes():
    assessment = sized(EIGHT_VMS, sizer_listing(("r7615-12lff",)))
    assert assessment.chosen.configuration.backup.servers.chassis.part.id == "r7615-12lff"
    assert str(assessment.unused_server).endswith("your catalogue has own prices only for backup servers.")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answers", "reason"),
    [
        ({"preferences.vendor": "Dell"}, "the project specifies Dell as the manufacturer"),
        ({"preferences.platform": "r7715"}, "the project specifies another server"),
        ({"preferences.cpu_vendor": "Intel"}, "the project specifies processors for another socket"),
    ],
)
def test_a_pin_that_rules_out_the_own_server_is_named(answers, reason):
    assert reason in str(sized(with_answers(EIGHT_VMS, answers), sizer_listing(("sr655-v3",))).unused_server)


def test_chosen_hardware_stays_when_a_list_is_loaded():
    before = sized(EIGHT_VMS)
    after = sized(keeping_design(EIGHT_VMS, before), sizer_listing(RANGE))
    assert billed(after) == billed(before)
    assert "the design keeps the hardware" in str(after.unused_server)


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
    assert "sw-s5224f" not in preference(RANGE, project=accepted).last_resorts
    only_own = with_answers(accepted, {"preferences.only_own_parts": True})
    assert "sw-s5224f" in preference(RANGE, project=only_own).last_resorts


@pytest.mark.slow
def test_a_manufacturers_server_that_is_no_node_is_named_as_such():
    backup_only = next(server for server in BUNDLED.platforms if not server.is_node and server.is_made_by("Dell"))
    project = with_answers(EIGHT_VMS, {"preferences.vendor": "Dell"})
    assessment = sized(project, sizer_listing(("sr655-v3", backup_only.id)))
    assert "servers from Dell only as backup servers" in str(assessment.unused_server)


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
