"""What Design and ``size`` say about the example prices in a design from a seller's list."""

import shlex
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER, Deal, vm_groups
from tests.support.prices.own_lists import project_with, running_cluster, sizer_listing
from wizard.choices.configurator.keeping import keeping_design
from wizard.choices.design.example_line import example_lines
from wizard.cli import main
from wizard.model.inputs.answers import with_answers
from wizard.persistence.catalogues import write_catalogue
from wizard.persistence.projects import write_project

RANGE = ("sr655-v3", "epyc-9124", "epyc-9354p", "ram-rdimm-32", "ram-rdimm-64", "ssd-nvme-ri-3.84tb", "hdd-16tb")
EIGHT_VMS = project_with(vm_groups((8, 2, 8, 150)))


def line_of(deal):
    *_, line = example_lines(deal.pricer, deal.sizer)
    return line


def plain(text):
    return str(text).replace("\xa0", " ")


def node_model(design):
    return design.configuration.clusters[0].groups[-1].chassis.part.id


@pytest.mark.parametrize("own", [(), ("pve-basic-1",)], ids=["no list", "only subscriptions"])
def test_there_is_no_line_without_own_prices_for_hardware(own):
    assert not line_of(Deal(EIGHT_VMS, sizer_listing(own) if own else SIZER))


def test_the_line_counts_each_part_once_and_adds_up_its_positions():
    deal = Deal(EIGHT_VMS, sizer_listing(("hdd-16tb",)))
    lines = [line for line in deal.design.bill if line.price_indicative and line.group != "subscriptions"]
    count = len({line.part for line in lines})
    assert count < len(lines), "the nodes and the backup server share a part"
    first = next(example_lines(deal.pricer, deal.sizer))
    total = round(sum(line.net for line in lines))
    assert plain(first.examples) == f"{count} parts, worth {total:,} EUR, have example prices."


@pytest.mark.slow
def test_the_sellers_server_has_a_price_and_is_used_after_the_click():
    deal = Deal(EIGHT_VMS, sizer_listing(RANGE))
    assert node_model(deal.design) != "sr655-v3"
    server = line_of(deal).server
    used = Deal(server.change.project, deal.sizer)
    assert node_model(used.design) == "sr655-v3"
    assert plain(server.text) == f"Your ThinkSystem SR655 V3 would cost {round(used.total - deal.total):,} EUR more."
    assert line_of(used).server is None


@pytest.mark.slow
def test_the_cheapest_of_several_own_servers_is_named():
    deal = Deal(EIGHT_VMS, sizer_listing(("sr665-v3", "sr635-v3", "sr650-v4")))
    totals = [
        Deal(with_answers(EIGHT_VMS, {"preferences.platform": server}), deal.sizer).total
        for server in ("sr665-v3", "sr635-v3", "sr650-v4")
    ]
    assert line_of(deal).server.change.total_net == min(totals) < max(totals)


@pytest.mark.slow
def test_kept_and_fixed_hardware_can_change_to_the_sellers_server():
    sizer = sizer_listing(RANGE)
    kept = Deal(keeping_design(EIGHT_VMS, SIZER.size(EIGHT_VMS, DAY)), sizer)
    assert node_model(line_of(kept).server.change.design) == "sr655-v3"
    fixed = Deal(EIGHT_VMS, sizer).plus("nodes_per_site")
    change = line_of(fixed).server.change
    assert (node_model(change.design), change.design.node_count) == ("sr655-v3", fixed.design.node_count)


@pytest.mark.slow
def test_a_server_that_is_too_small_has_no_price():
    line = line_of(Deal(project_with(vm_groups((4, 8, 256, 200))), sizer_listing(("r360",))))
    assert line.server == (line.server.text, None)
    assert plain(line.server.text) == "Your PowerEdge R360 cannot meet these requirements."


@pytest.mark.slow
def test_an_amd_server_is_not_offered_for_an_intel_cluster():
    model = {"name": "PowerEdge R750", "cpu": "Xeon Gold 6326", "sockets": 2, "year": 2022, "slots": 32}
    cluster = running_cluster(model, nodes=3, modules=16, module_gib=64)
    line = line_of(Deal(project_with(vm_groups((62, 4, 32, 120)), existing=cluster), sizer_listing(("sr655-v3",))))
    assert plain(line.server.text).endswith("because the added nodes must match the existing servers.")
    assert line.server.change is None


@pytest.mark.slow
@pytest.mark.parametrize(
    ("own", "answers", "reason"),
    [
        (("sr655-v3",), {"preferences.vendor": "Dell"}, "the project specifies Dell as the manufacturer"),
        (("sr655-v3",), {"preferences.platform": "r7715"}, "the project specifies another server"),
        (("sr655-v3",), {"preferences.cpu_vendor": "Intel"}, "the project specifies processors for another socket"),
        (("sr655-v3", "r7615-12lff"), {"preferences.vendor": "Dell"}, "servers from Dell only as backup servers"),
        (("backup-2u-8lff",), {}, "your catalogue has own prices only for backup servers"),
    ],
)
def test_a_requirement_that_rules_out_the_sellers_server_is_named(own, answers, reason):
    assert reason in plain(line_of(Deal(with_answers(EIGHT_VMS, answers), sizer_listing(own))).server.text)


@pytest.mark.slow
def test_an_unused_backup_server_has_a_price():
    deal = Deal(EIGHT_VMS, sizer_listing(("r7615-12lff",)))
    server = line_of(deal).server
    assert plain(server.text).startswith("As the backup server, your PowerEdge R7615")
    assert server.change.design.configuration.backup.servers.chassis.part.id == "r7615-12lff"


@pytest.mark.slow
def test_only_my_parts_and_the_way_back_have_opposite_prices():
    deal = Deal(EIGHT_VMS, sizer_listing(RANGE))
    only_own = line_of(deal).only_own
    assert only_own.difference_net > 0
    back = line_of(Deal(only_own.project, deal.sizer))
    assert back.only_own is None
    assert (back.with_examples.difference_net, back.with_examples.project) == (-only_own.difference_net, EIGHT_VMS)


@pytest.mark.slow
def test_a_large_saving_with_example_servers_is_offered_only_above_the_budget():
    deal = Deal(project_with(vm_groups((20, 4, 8, 200))), sizer_listing(("as-1115cs", "epyc-9354p")))
    assert node_model(deal.design) == "as-1115cs"
    assert line_of(deal).with_examples is None
    deal.answer({"budget.net": 1000})
    assert line_of(deal).with_examples.total_net <= deal.total * Decimal("0.97")


@pytest.mark.slow
def test_a_server_that_would_miss_the_standard_is_named_with_that_drawback():
    line = line_of(Deal(project_with(vm_groups((60, 2, 6, 100))), sizer_listing(("r360",))))
    assert plain(line.server.text).endswith(", and would miss the design standard.")


@pytest.mark.slow
def test_the_flags_that_size_prints_give_the_prices_that_it_prints(tmp_path, capsys):
    deal = Deal(EIGHT_VMS, sizer_listing(RANGE))
    line = line_of(deal)
    write_catalogue(deal.sizer.catalogue, tmp_path / "own.json")
    write_project(EIGHT_VMS, tmp_path / "deal.rackwright")
    command = ["size", str(tmp_path / "deal.rackwright"), "--brief", "--catalogue", str(tmp_path / "own.json")]

    def summary(flags=""):
        assert main([*command, "--on", str(DAY), *shlex.split(flags)]) == 0
        return " ".join(capsys.readouterr().out.split())

    printed = summary()
    only_own = f"Only my parts: +{round(line.only_own.difference_net):,} EUR."
    assert f"Your list: {plain(line.server.text)} {plain(line.examples)} {only_own}" in printed
    options = (
        ("Use your server", "--set preferences.platform=sr655-v3", line.server.change),
        ("Only my parts", "--set preferences.only_own_parts=true", line.only_own),
    )
    for title, flags, change in options:
        assert f"{title}: {flags}" in printed
        assert f"Price: {round(change.total_net):,} EUR net" in summary(flags)
