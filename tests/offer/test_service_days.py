"""The days of the proposed services, worked out from the rulebook, and what becomes of the seller's edits."""

from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.offers.tiny_deals import (
    DAY_RATE,
    OFFICE,
    RUNNING,
    SHOPS,
    SIZER,
    TILLS,
    VMS,
    changed,
    days_of,
    entered,
    offer_of,
    tiny_project,
    with_services,
)
from wizard.model.inputs.answers import with_answers
from wizard.model.values.text import ENGLISH
from wizard.offer.design_total import services_total
from wizard.offer.editing.service_choice import name_missing_services, service_choice
from wizard.offer.items.position_edits import add_position, add_service, change_terms
from wizard.offer.scope.services import (
    DAY_RATE_CURRENCY_SETTING,
    DAY_RATE_SETTING,
    example_rate_lines,
    propose_services,
    usual_day_rate,
    with_day_rate,
    with_service,
)

UPS = {"ups": True}
MIGRATION = "service.migration"
TRAINING = "service.training"

# A cluster takes 1 day, half a day for each node, and 1 day each for shared storage and for its switches.
NEW_CLUSTER = 1 + 3 * 0.5 + 1
SINGLE_SERVER = 1 + 0.5
BACKUP = 1
BACKUP_COPY = 0.5


@pytest.mark.parametrize(
    ("name", "sections", "days"),
    [
        ("server", {}, SINGLE_SERVER),
        ("provider", {}, SINGLE_SERVER + BACKUP),
        ("server", {"backup": {"product": "Example Backup"}}, SINGLE_SERVER + BACKUP),
        ("cluster", {}, NEW_CLUSTER + BACKUP),
        ("array", {}, NEW_CLUSTER + BACKUP),
        ("switches", {}, NEW_CLUSTER + 1 + BACKUP),
        ("cluster", {"backup": {"tape": True, "s3": True}}, NEW_CLUSTER + BACKUP + 2 * BACKUP_COPY),
        ("branches", {"preferences": UPS}, NEW_CLUSTER + BACKUP + 3 * SINGLE_SERVER + 4 * 0.5),
        ("standby", {}, NEW_CLUSTER + SINGLE_SERVER + 3 + BACKUP + BACKUP_COPY),  # 3 days for the replication
        ("rooms", {}, 1 + 4 * 0.5 + 1 + 1 + 3 + BACKUP + BACKUP_COPY),  # 3 days for the second room
        ("vmware", {}, NEW_CLUSTER + BACKUP),
        ("conversion", {}, NEW_CLUSTER),
        ("two more nodes", {}, 1 + 2 * 0.5),
        ("two more nodes", {"backup": {"product": "Example Backup"}}, 1 + 2 * 0.5),
        ("running with branches", {}, 3 * SINGLE_SERVER),
    ],
    ids=str,
)
def test_days_of_installation(name, sections, days):
    assert days_of(tiny_project(name, **sections))["installation"] == days


def test_all_days_of_a_new_cluster():
    databases = {**VMS, "name": "SQL", "count": 3, "software": ["windows-server", "sql-server-standard"]}
    containers = {
        **VMS,
        "name": "Web",
        "count": 41,
        "kind": "container",
        "vcpus": 1,
        "memory": "1 GiB",
        "disk": "5 GiB",
    }
    days = days_of(tiny_project(workload={"groups": [VMS, databases, containers]}))
    # Migration: 1 day + (6 × 1.5 + 3 × 4 + 41 × 0.5) hours = 6.19 days.
    # Design: 1 + 50 × 0.01 days, and a tenth of all 15 days.
    assert days == {"design": 3, "installation": 4.5, "migration": 6, "acceptance": 1, "training": 2}


@pytest.mark.parametrize(("vms", "days"), [(3, 1.5), (4, 2), (6, 2), (7, 2.5)])
def test_days_are_rounded_to_the_nearest_half(vms, days):
    # The migrations take 1.56, 1.75, 2.13 and 2.31 days.
    assert days_of(tiny_project("server", workload={"groups": [{**VMS, "count": vms}]}))["migration"] == days


@pytest.mark.parametrize(
    ("name", "sections", "services"),
    [
        ("running", {}, ""),
        ("more memory", {}, "installation"),
        ("two more nodes", {}, "design installation acceptance"),
        ("running", {"backup": {"wanted": True}}, "design installation acceptance"),
        ("running", {"preferences": UPS}, "design installation acceptance"),
        ("conversion", {}, "design installation migration acceptance"),
        ("running with branches", {}, "design installation migration acceptance training"),
    ],
    ids=str,
)
def test_a_running_cluster_gets_only_the_services_that_its_change_needs(name, sections, services):
    assert list(days_of(tiny_project(name, **sections))) == services.split()


def test_only_the_vms_of_new_sites_are_migrated_and_only_those_sites_are_tested():
    days = days_of(tiny_project("running with branches"))
    assert (days["migration"], days["acceptance"]) == (2, 1)
    days = days_of(tiny_project("branches"))
    assert (days["migration"], days["acceptance"]) == (3.5, 1.5)


def test_equal_branches_are_tested_once_under_any_name_and_other_sites_one_by_one():
    groups = [VMS, TILLS, {**TILLS, "name": "Kiosk tills", "site": "Kiosk"}]
    kiosk = {**SHOPS, "name": "Kiosk", "count": 1}
    assert days_of(tiny_project(sites=[OFFICE, SHOPS, kiosk], workload={"groups": groups}))["acceptance"] == 1.5
    data_sites = [OFFICE, {"name": "Shop"}, {"name": "Kiosk"}]
    assert days_of(tiny_project(sites=data_sites, workload={"groups": groups}))["acceptance"] == 2


def sold(project):
    """Return the days and the rate of each custom item."""
    return {line.key: (line.quantity, line.unit_net) for line in offer_of(project).lines if line.own}


def with_vms(project, count):
    return with_answers(project, {"workload.groups.0.count": count})


def test_proposed_days_follow_the_design_and_typed_ones_stay():
    project = with_vms(with_services(add_position(tiny_project("server"), "Freight", unit_net=90)), 16)
    assert sold(project)[MIGRATION] == (4, DAY_RATE)
    # The seller types the number that was proposed for six VMs.
    typed = entered(project, MIGRATION, quantity=2)
    assert sold(typed)[MIGRATION] == sold(with_vms(typed, 11))[MIGRATION] == (2, DAY_RATE)
    assert sold(with_vms(entered(project, MIGRATION, unit_net=800), 11))[MIGRATION] == (3, 800)


def test_a_service_that_is_no_longer_needed_goes_unless_it_was_edited():
    project = entered(with_services(tiny_project()), TRAINING, quantity=3)
    running = with_answers(project, {"existing": RUNNING})
    assert sold(running) == {TRAINING: (3, DAY_RATE)}
    proposal = propose_services(running, {}, DAY_RATE, ENGLISH)
    assert [position.id for position in proposal.project.offer.positions] == [TRAINING]
    assert proposal.kept_edits == ("Administrator training",)


def test_a_second_proposal_changes_what_the_seller_has_not():
    project = changed(with_services(tiny_project("server")), "service.design", text="Planning")
    project = entered(entered(project, MIGRATION, quantity=7), TRAINING, unit_net=900)
    project = changed(project, "service.acceptance", unit_net=None, purchase_net=600, markup_percent=25)
    days = {"design": Decimal(3), "migration": Decimal(4), "acceptance": Decimal(1), "training": Decimal(2)}
    positions = propose_services(project, days, Decimal(1100), ENGLISH).project.offer.positions
    assert {position.id: (position.quantity, position.unit_net) for position in positions} == {
        "service.design": (3, 1100),
        MIGRATION: (7, 1100),
        "service.acceptance": (1, None),
        TRAINING: (2, 900),
    }
    assert positions[0].text == "Planning"


@pytest.mark.parametrize("price", [{"purchase_net": 600, "markup_percent": 25}, {"list_net": 750}], ids=str)
def test_a_standard_service_that_was_added_by_hand_keeps_its_price_and_is_not_sold_twice(price):
    project = add_service(tiny_project("server"), "migration", ENGLISH, quantity=9, **price)
    project = add_service(project, "support", ENGLISH, quantity=12, unit_net=50)
    project = propose_services(project, {"migration": Decimal(2)}, DAY_RATE, ENGLISH).project
    assert sold(project) == {"own-1": (9, 750), "own-2": (12, 50)}


def test_a_service_that_a_tender_asks_for_has_at_least_its_days():
    def with_training(project, least_days):
        return with_service(project, "training", Decimal(2), DAY_RATE, ENGLISH, Decimal(least_days))

    project = tiny_project("server")
    assert sold(with_training(project, 1)) == {TRAINING: (2, DAY_RATE)}
    assert sold(with_training(project, 5)) == {TRAINING: (5, DAY_RATE)}
    optional = changed(with_services(project), TRAINING, kind="optional", quantity=4, unit_net=900)
    assert sold(with_training(optional, 3))[TRAINING] == (4, 900)
    assert offer_of(with_training(optional, 3)).total_net == offer_of(optional).total_net + 4 * 900
    for price in ({"purchase_net": 600, "markup_percent": 25}, {"list_net": 750}):
        derived = changed(optional, TRAINING, unit_net=None, **price)
        assert sold(with_training(derived, 3))[TRAINING] == (4, 750)


def test_a_service_without_an_estimate_gets_the_day_rate():
    project = with_service(tiny_project("running"), "training", Decimal(0), DAY_RATE, ENGLISH, Decimal(3))
    assert sold(project) == {TRAINING: (3, DAY_RATE)}


@pytest.mark.parametrize(
    ("settings", "rate"),
    [
        ({}, 2500),
        ({DAY_RATE_SETTING: "a lot"}, 2500),
        ({DAY_RATE_SETTING: "900"}, 1800),
        ({DAY_RATE_SETTING: "900", DAY_RATE_CURRENCY_SETTING: "USD"}, 900),
        ({DAY_RATE_SETTING: "900", DAY_RATE_CURRENCY_SETTING: "JPY"}, 0),
    ],
    ids=str,
)
def test_the_day_rate_is_the_saved_one_in_the_currency_of_the_offer(settings, rate):
    offer = offer_of(change_terms(tiny_project("server"), currency={"code": "USD", "rate": 2, "date": DAY}))
    assert usual_day_rate(offer, SIZER.rulebook, settings.get) == rate


def test_the_example_day_rate_is_the_sellers_once_it_is_typed_or_confirmed():
    def example_keys(project):
        return {line.key for line in example_rate_lines(offer_of(project))}

    rate = Decimal(1250)
    project = with_services(add_position(tiny_project("server"), "Freight", unit_net=90), rate)
    assert example_keys(with_services(project, rate)) - example_keys(entered(project, TRAINING, unit_net=900)) == {
        TRAINING
    }
    confirmed = with_day_rate(project, rate, is_own=True)
    assert not example_keys(with_services(confirmed, rate))
    without_training = change_terms(confirmed, positions=confirmed.offer.positions[:-1])
    assert not example_keys(with_service(without_training, "training", Decimal(2), rate, ENGLISH))


def choice_for(project):
    return service_choice(project, with_services(project), offer_of(project).design, DAY)


def test_the_choice_beside_the_budget_adds_and_removes_only_the_proposed_services():
    project = add_position(
        change_terms(tiny_project("server"), discount_percent=10), "Rack", group="other", unit_net=500
    )
    choice = choice_for(project)
    # 2 + 1.5 + 2 + 1 + 2 days, less the discount
    assert (choice.is_included, choice.has_migration, choice.net) == (False, True, 7650)
    assert str(choice.describe("EUR", None)).replace("\xa0", " ").startswith("8.5 days at 1,000 EUR, with")
    assert choice.toggled.budget.counts_services
    assert offer_of(choice.toggled).total_net == offer_of(project).total_net + 7650
    assert choice_for(choice.toggled).edited_texts == []
    edited = changed(entered(choice.toggled, MIGRATION, quantity=4), TRAINING, text="Workshop")
    included = choice_for(edited)
    assert (included.is_included, included.net) == (True, 7650 + 1800)
    assert included.edited_texts == ["VM migration", "Workshop"]
    assert included.toggled.offer.positions == project.offer.positions


def test_the_total_names_the_work_that_it_lacks():
    def missing(project):
        text = name_missing_services(project, choice_for(project))
        return text and str(text)

    project = tiny_project("server")
    assert missing(project) == "installation and migration"
    assert missing(tiny_project("more memory")) == "installation"
    assert missing(tiny_project("running")) is None
    assert missing(add_position(project, "Our work", unit_net=900)) is None


def test_a_budget_counts_the_proposed_services_that_are_sold():
    project = with_services(add_position(tiny_project("server"), "Freight", unit_net=90))
    project = changed(project, TRAINING, kind="optional")
    assert services_total(project, DAY, offer_of(project).design) == 6500
