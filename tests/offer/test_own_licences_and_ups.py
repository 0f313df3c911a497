"""Worked examples for the seller's own Microsoft licences and UPS."""

from dataclasses import replace
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.documents.reading import pdf_text
from tests.support.features import SIZER
from tests.support.tender.bids import sizer_with_firm_prices
from wizard.documents.pdf.document import pdf
from wizard.engine.bill.ups import UpsNeed, cheapest_ups
from wizard.engine.licences.cores_to_license import Hosts, LicenceCalculator
from wizard.engine.pipeline.inputs import evaluation_context
from wizard.flow.offers import make_offer
from wizard.model.imported.price_list import PriceRow
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.values.exchange import MissingRateFault
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.offer.revision_labels import with_next_revision
from wizard.prices.currencies import with_rate
from wizard.prices.price_lists.own_licences_and_ups import with_licence_or_ups
from wizard.sending.revisions import freeze_revision

MAPPING = PriceMapping(headings=("Number", "Description", "Cost"), markup_percent=15)


def row_of(number, text, cost):
    return PriceRow(2, number, text, None, None, Decimal(cost), None, None, None, None, maker_number=number)


DATACENTER = row_of("DC-16", "Windows Server 2025 Datacenter 16 Core ROK", 4590)
STANDARD = row_of("ST-16", "Windows Server 2025 Standard 16 Core ROK", 800)
SQL = row_of("SQ-4", "SQL Server 2022 Standard 4 Core", 6000)
UPS = row_of("SRT5K", "APC Smart-UPS SRT 5000VA RM 230V", 3690)


def project_of(count=82, software="windows-server", sites=(None,)):
    group = {"count": count, "vcpus": 2, "memory": "8 GiB", "disk": "50 GiB", "software": [software]}
    groups = [{"name": f"VMs {site}", "site": site, **group} for site in sites]
    data = {"format": "rackwright-project/1", "workload": {"groups": groups}, "offer": {"vendor": "Example Systems"}}
    if len(sites) > 1:
        data["sites"] = [{"name": sites[0]}, {"name": sites[1], "role": "branch", "count": 2}]
    return Project.model_validate(data)


def picked(project, *rows, catalogue=SIZER.catalogue):
    for row in rows:
        catalogue, project, _ = with_licence_or_ups(row, MAPPING, catalogue, project, DAY)
    return catalogue, project


def context_of(catalogue, project):
    return evaluation_context(project, catalogue, SIZER.rulebook, DAY)


def cost_of(catalogue, project, nodes, cores):
    calculator = LicenceCalculator(context_of(catalogue, project))
    return Decimal(calculator.cluster_cents((Hosts(nodes, 1, cores),), nodes - 1)) / 100


def offer_of(catalogue, project, view="customer"):
    assessment = replace(SIZER, catalogue=catalogue).size(project, DAY, depth="offered")
    return make_offer(project, assessment, on=DAY, view=view)


def licence_lines(offer):
    lines = (line for line in offer.lines if line.group == "licences" and line.counted)
    return [(line.part, line.quantity, line.unit_net) for line in lines]


def on_five_nodes(project, cpu="epyc-9355p"):
    return with_answers(project, {"preferences.nodes_per_site": 5, "preferences.cpu": cpu})


@pytest.mark.parametrize(
    ("cores", "owned", "packs"), [(32, 0, 10), (48, 0, 15), (24, 0, 10), (8, 0, 5), (24, 120, 0), (24, 96, 2)]
)
def test_packs_are_rounded_up_for_each_node(cores, owned, packs):
    catalogue, project = picked(project_of(), DATACENTER)
    project = with_answers(project, {"licences.owned.windows_datacenter": owned})
    assert cost_of(catalogue, project, 5, cores) == packs * Decimal("5278.50")


def test_standard_is_stacked_in_own_packs_but_remains_an_estimate_per_vm():
    catalogue, project = picked(project_of(4), STANDARD)
    assert cost_of(catalogue, project, 3, 24) == 3 * 3 * 920
    per_vm = with_answers(project, {"licences.windows": "per-vm"})
    assert cost_of(catalogue, per_vm, 3, 24) == cost_of(SIZER.catalogue, per_vm, 3, 24)


def test_software_assurance_for_an_own_sql_licence_remains_an_estimate():
    catalogue, project = picked(project_of(2, "sql-server-standard"), SQL)
    assert project.licences.windows == "cheapest"
    assert cost_of(catalogue, project, 3, 24) == 2 * 6900 + 4 * 3 * Decimal("942.50")


def test_the_picked_licence_replaces_a_cheaper_one_of_its_edition():
    dearer = row_of("DC-24", "Windows Server 2025 Datacenter 24 Core ROK", 8000)
    assert cost_of(*picked(project_of(), DATACENTER, dearer), 5, 24) == 5 * 9200
    assert cost_of(*picked(project_of(), DATACENTER, dearer, DATACENTER), 5, 32) == 52785


@pytest.mark.parametrize(
    "row", [SQL, replace(UPS, used_mark="refurbished"), row_of("FG-1", "FortiGate 120G firewall", 2140)]
)
def test_an_ordinary_article_changes_nothing(row):
    assert with_licence_or_ups(row, MAPPING, SIZER.catalogue, project_of(), DAY) is None


@pytest.mark.parametrize(("watts", "model"), [(4400, "ups-9px-6000-srt5k"), (4600, "ups-9px-6000")])
def test_the_fewest_units_win_and_then_the_own_ups(watts, model):
    dear = replace(UPS, purchase_net=Decimal(7000))
    need = UpsNeed(typical_watts=2800, maximum_watts=watts, watts=watts, va=watts, minutes=16)
    catalogue, _ = picked(project_of(), dear)
    units = cheapest_ups(need, context_of(catalogue, project_of()))
    assert (units.part.id, units.sharing) == (model, 1)


@pytest.mark.slow
def test_the_offer_has_the_own_licence_and_ups_with_their_costs():
    catalogue, project = picked(on_five_nodes(project_of(120)), DATACENTER, UPS)
    offer = offer_of(catalogue, project)
    assert licence_lines(offer) == [("windows-datacenter-16-dc-16", 10, Decimal("5278.50"))]
    (licence,) = (line for line in offer_of(catalogue, project, "internal").sized.bill if line.group == "licences")
    assert (licence.purchase_net, licence.price_indicative) == (4590, False)
    words = " ".join(pdf_text(pdf(offer, ENGLISH, edition="complete")).split())
    for expected in (DATACENTER.text, "52,785.00", UPS.text, "External battery pack for the UPS"):
        assert expected in words
    assert "Eaton" not in words
    larger = offer_of(catalogue, on_five_nodes(project, "epyc-9455p"))
    assert licence_lines(larger) == [("windows-datacenter-16-dc-16", 15, Decimal("5278.50"))]


@pytest.mark.slow
def test_each_identical_branch_gets_its_own_packs():
    design = offer_of(*picked(project_of(30, sites=("Main", "Shop")), DATACENTER)).sized
    packs = 0
    for cluster in design.clusters:
        for nodes in cluster.design.active_nodes:
            packs += cluster.count * nodes.count * -(-nodes.cores // 16)
    assert [line.quantity for line in design.bill if line.group == "licences"] == [packs]


@pytest.mark.slow
def test_a_licence_in_another_currency_needs_its_rate():
    catalogue, project = picked(on_five_nodes(project_of()), UPS, replace(DATACENTER, currency="USD"))
    with pytest.raises(MissingRateFault):
        offer_of(catalogue, project)
    offer = offer_of(with_rate(catalogue, "USD", Decimal("0.9"), DAY), project)
    assert licence_lines(offer) == [("windows-datacenter-16-dc-16", 10, Decimal("4750.65"))]


@pytest.mark.slow
def test_a_sent_revision_keeps_its_packs_and_the_next_budgetary_quote_gets_the_own_ones():
    catalogue, project = picked(on_five_nodes(project_of()), DATACENTER)
    sent = freeze_revision(project, offer_of(SIZER.catalogue, project), ENGLISH)
    assert licence_lines(offer_of(catalogue, sent)) == [("windows-datacenter", 80, Decimal("808.49"))]
    following = with_answers(with_next_revision(sent, "same-hardware"), {"title": "Second revision"})
    assert licence_lines(offer_of(catalogue, following)) == [("windows-datacenter-16-dc-16", 10, Decimal("5278.50"))]


@pytest.mark.slow
def test_a_binding_offer_sells_the_own_licence_again_although_a_cheaper_one_is_listed():
    project = with_answers(on_five_nodes(project_of()), {"offer.mode": "binding", "customer.name": "Example Works"})
    catalogue, project = picked(project, DATACENTER, catalogue=sizer_with_firm_prices().catalogue)
    offer = offer_of(catalogue, project)
    following = with_next_revision(freeze_revision(project, offer, ENGLISH), "same-hardware")
    cheaper = catalogue.licences[0].at(Decimal(5000)).model_copy(update={"id": "cheaper", "cores": 32, "number": ""})
    catalogue = catalogue.replaced({"licences": (*catalogue.licences, cheaper)})
    assert licence_lines(offer_of(catalogue, with_answers(following, {"title": "Second"}))) == licence_lines(offer)


@pytest.mark.slow
def test_the_estimate_beside_the_offer_follows_the_selling_price_and_never_shows_the_cost():
    catalogue, project, _ = with_licence_or_ups(DATACENTER, PriceMapping(), SIZER.catalogue, project_of(), DAY)
    project = with_answers(on_five_nodes(project), {"licences.in_offer": False})
    with pytest.raises(InputFault, match="only the purchase price"):
        pdf(offer_of(catalogue, project), ENGLISH)
    offer = offer_of(catalogue, with_answers(project, {"offer.markup_percent": 15}))
    assert (offer.at_cost, offer.sized.licences_to_buy_net) == (False, 52785)
    assert not any(line.purchase_net for line in offer.sized.shown_lines)


@pytest.mark.slow
def test_a_licence_that_was_entered_by_hand_has_its_price_whatever_its_id():
    catalogue, project = picked(on_five_nodes(project_of()), DATACENTER)
    renamed = catalogue.licences[0].model_copy(update={"id": "my-licence", "number": ""})
    offer = offer_of(catalogue.replaced({"licences": (renamed,)}), project)
    assert licence_lines(offer) == [("windows-datacenter-my-licence", 10, Decimal("5278.50"))]


@pytest.mark.slow
def test_a_fleet_can_have_own_packs_per_host_beside_estimated_ones_per_vm():
    catalogue, project = picked(project_of(2, sites=("Main", "Shop")), replace(STANDARD, purchase_net=Decimal(1000)))
    main, shop = project.workload.groups
    groups = (main, shop.model_copy(update={"vcpus": 32}))
    offer = offer_of(catalogue, with_answers(project, {"workload.groups": groups, "licences.windows": "cheapest"}))
    parts = [part for part, _, _ in licence_lines(offer)]
    assert parts == ["windows-standard-16-st-16", "windows-standard", "windows-standard-assurance"]


def test_picking_a_withdrawn_ups_puts_only_that_one_on_sale_again():
    catalogue, project = picked(project_of(), UPS)
    withdrawn = catalogue.replaced({"ups": tuple(ups.model_copy(update={"available": False}) for ups in catalogue.ups)})
    again, _ = picked(project, UPS, catalogue=withdrawn)
    assert [ups.number for ups in again.ups if ups.available] == ["SRT5K"]
