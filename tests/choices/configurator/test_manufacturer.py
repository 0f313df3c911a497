"""One manufacturer applies to every new server, and what is quoted or priced stays with a remark."""

from decimal import Decimal
from types import SimpleNamespace

import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER, deal_of, deal_with_replicating_branches, machines
from tests.support.prices.partner_files import WHOLE_QUOTE
from wizard.choices.configurator.manufacturer import price_any_manufacturer, price_manufacturers
from wizard.choices.design.conflicts import find_conflicts
from wizard.choices.redesign import describe_given_up_prices
from wizard.engine.evaluation.manufacturer import OTHER_MANUFACTURER_KEY
from wizard.engine.search.recommendation import describe_missing_model
from wizard.flow.steps import new_project
from wizard.model.inputs.answers import with_answers
from wizard.model.labels.pin_table import main_nodes
from wizard.model.parts.new_servers import new_servers
from wizard.model.values.faults import InputFault
from wizard.offer.editing.grid import enter_in_row, grid_rows
from wizard.project.manufacturer import (
    has_only_example_servers,
    with_fitting_manufacturer,
    with_usual_manufacturer,
)

CATALOGUE = SIZER.catalogue


def is_all_from(deal, maker):
    return all(servers.model.is_made_by(maker) for servers in new_servers(deal.hardware))


def remarks(deal):
    return [str(finding.text) for finding in deal.design.findings if finding.key == OTHER_MANUFACTURER_KEY]


def test_a_manufacturer_alone_describes_no_hardware():
    project = with_usual_manufacturer(new_project(), "Dell", CATALOGUE)
    assert project.preferences.vendor == "Dell"
    with pytest.raises(InputFault, match="no VMs"):
        SIZER.size(project, DAY)
    backup_only = with_answers(project, {"preferences.backup_platform": "r760xd2"})
    assert not SIZER.size(backup_only, DAY, depth="design").chosen.has_nodes


def test_servers_priced_as_a_whole_stay_until_they_are_released():
    deal = deal_of(20, preferences__vendor="Lenovo").type_server_price(20_000)
    nodes = deal.hardware.clusters[0].groups
    assert describe_given_up_prices(deal.price_manufacturer("Dell")) is None
    assert deal.choose_manufacturer("Dell").hardware.clusters[0].groups == nodes
    assert deal.hardware.backup.servers.chassis.part.is_made_by("Dell")
    assert remarks(deal) == ["The nodes remain from Lenovo instead of Dell."]
    release = deal.buttons()["size-again"]
    assert str(describe_given_up_prices(release)) == "This gives up your prices for the nodes as a whole."
    assert deal.apply(release.project).total == release.total_net
    assert is_all_from(deal, "Dell")
    assert not remarks(deal)
    assert not deal.project.fixed_parts


@pytest.mark.slow
def test_the_choice_covers_every_site_and_releases_what_contradicts_it():
    deal = deal_with_replicating_branches().answer({"budget.net": None})
    with_any = deal.total
    deal.answer({"sites.1.preferences": {"vendor": "HPE"}, "sites.0.preferences": {"platform": "dl380-g12"}})
    assert is_all_from(deal.choose_manufacturer("Dell"), "Dell")
    assert deal.project.configuration is None
    assert not deal.project.pinned
    assert deal.choose_manufacturer(None).total == with_any


@pytest.mark.slow
def test_quoted_nodes_stay_and_are_named(tmp_path):
    deal = deal_of(30).use_quote(tmp_path, WHOLE_QUOTE[:1])
    nodes = deal.hardware.clusters[0].groups
    assert deal.choose_manufacturer("Dell").hardware.clusters[0].groups == nodes
    (remark,) = remarks(deal)
    assert remark.startswith("The quoted nodes remain")
    assert is_all_from(deal.include("size-again"), "Dell")


@pytest.mark.slow
def test_a_model_chosen_by_hand_keeps_the_manufacturer_of_the_other_servers():
    deal = deal_of(20, preferences__vendor="Dell")
    deal.apply(deal.editor().set("platform", "dl380-g12").project)
    assert deal.project.preferences.vendor == "Dell"
    assert remarks(deal) == ["The nodes remain from HPE instead of Dell."]
    assert "This cannot keep your choice of ProLiant" in str(deal.price_manufacturer("Lenovo").describe_side_changes())
    deal.choose_manufacturer("Lenovo").fix_backup()
    assert remarks(deal.choose_manufacturer("Dell")) == ["The backup server remains from Lenovo instead of Dell."]
    assert main_nodes(deal.choose_manufacturer("HPE").hardware.clusters[0]).chassis_id == "dl380-g12"


@pytest.mark.slow
def test_prices_of_parts_are_named_before_they_are_given_up():
    deal = deal_of(20, preferences__vendor="Lenovo")
    chassis = grid_rows(deal.offer)[0].parts[0]
    deal.apply(enter_in_row(deal.project, chassis, grid_rows(deal.offer), "unit_net", Decimal(4000), DAY))
    before = deal.total
    assert (
        str(describe_given_up_prices(deal.price_manufacturer("Dell")))
        == "This gives up your prices for the nodes’ chassis."
    )
    assert deal.choose_manufacturer("Dell").choose_manufacturer("Lenovo").total == before


@pytest.mark.slow
def test_sent_servers_of_the_chosen_manufacturer_stay():
    deal = deal_of(20, preferences__vendor="Lenovo")
    deal.plus("memory_per_node")
    hardware = deal.hardware
    deal.answer({"configuration": None, "automatic": None, "kept_for": None, "preferences.vendor": None})
    deal.keep_as(hardware).send()
    sent = deal.project.revisions
    assert machines(deal.choose_manufacturer("Lenovo").hardware) == machines(hardware)
    assert deal.project.revisions == sent


@pytest.mark.slow
def test_a_manufacturer_without_a_fitting_model_gives_no_design_and_says_why():
    deal = deal_of(20, preferences__cpu_vendor="Intel", preferences__standard="performance")
    *_, prices = price_manufacturers(deal.pricer, ["Lenovo", "Supermicro"], CATALOGUE)
    assert [maker for maker, entry in prices.items() if entry.lacks_model] == ["Supermicro"]
    with_any = deal.total
    deal.answer({"preferences.vendor": "Supermicro"})
    assert deal.design is None
    reason = "The catalogue has no Supermicro server with processors from Intel for these requirements."
    assert str(deal.assessment.recommendation) == reason
    first = next(find_conflicts(deal.pricer))
    assert (str(first.title), first.total_net) == ("Any manufacturer", with_any)
    project, assessment = with_fitting_manufacturer(deal.project, deal.assessment, SIZER.size, DAY)
    assert (project.preferences.vendor, assessment.offer_total_net) == (None, with_any)


@pytest.mark.slow
def test_only_a_high_surcharge_is_offered_as_a_saving():
    deal = deal_of(20, preferences__vendor="Dell")
    with_any = deal.price_manufacturer(None).total_net
    surcharge = float(deal.total / with_any - 1)
    deal.answer({"rules": {"choice.manufacturer_surcharge": round(surcharge + 0.01, 2)}})
    assert price_any_manufacturer(deal.pricer, CATALOGUE) is None
    deal.answer({"rules": {"choice.manufacturer_surcharge": round(surcharge - 0.01, 2)}})
    saving = price_any_manufacturer(deal.pricer, CATALOGUE)
    assert saving.total_net == with_any
    assert f"costs {round(100 * surcharge)}" in str(saving.details)


def test_the_usual_manufacturer_never_displaces_the_partners_own_servers():
    def listed(platform):
        price = platform.price.model_copy(update={"indicative": platform.id != "dl380-g12", "confidence": "A"})
        return platform.model_copy(update={"price": price})

    own = CATALOGUE.model_copy(update={"platforms": tuple(map(listed, CATALOGUE.platforms)), "indicative": False})
    assert [has_only_example_servers(maker, own) for maker in ("HPE", "Dell")] == [False, True]
    taken = [with_usual_manufacturer(new_project(), maker, own).preferences.vendor for maker in ("HPE", "Dell", "Gone")]
    assert taken == ["HPE", None, None]


@pytest.mark.parametrize(
    ("gpu", "processors", "ending"),
    [
        (None, None, "server for these requirements."),
        ("a card", None, "server for these graphics cards."),
        ("a card", "AMD", "server with processors from AMD for these graphics cards."),
    ],
)
def test_a_missing_model_is_explained_by_what_narrows_the_choice(gpu, processors, ending):
    pins = SimpleNamespace(vendor="HPE", cpu_vendor=processors)
    answers = SimpleNamespace(groups=[SimpleNamespace(gpu=gpu)], pins=pins)
    assert str(describe_missing_model(answers)) == f"The catalogue has no HPE {ending}"


@pytest.mark.slow
def test_the_witness_is_no_server_of_the_manufacturer():
    deal = deal_of(20, preferences__vendor="Dell", preferences__nodes_per_site=4)
    texts = [str(finding.text) for finding in deal.design.findings]
    assert "The witness server only provides a vote. It is a small generic machine, not one from Dell." in texts
