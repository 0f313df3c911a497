"""What an offer promises beyond its items: tax, validity, services, support and the warnings that it states."""

from dataclasses import replace
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import Deal, deal_of, vm_groups
from tests.support.prices.small_bills import name_of, offer_line, offer_with
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.seller_text import SellerText
from wizard.model.results.bill import ESTIMATE_PREFIX, Article
from wizard.model.results.findings import CONVERSION_WORK_KEY, TAPE_CABLE_KEY, Finding
from wizard.model.results.site_facts import Guests
from wizard.model.sales.offer import AcceptedWarning
from wizard.model.sales.offer_facts import offer_facts, sells_migration
from wizard.model.sales.running_costs import weakest_basis
from wizard.model.sales.self_assessment import DesignChoice, LowestPrice, PriceEstimate, SelfAssessment
from wizard.model.sales.survey_answers import has_own_ups
from wizard.model.sales.vm_counts import vm_counts
from wizard.model.sales.work_scope import ScopeText
from wizard.model.values.judgement import Level


def answered(offer, answers):
    return replace(offer, project=with_answers(offer.project, answers))


def service(text, **fields):
    return offer_line(text, **{"group": "services", "own": True, "key": "own"} | fields)


def migration(**fields):
    return service("Moving", services=("migration",), **fields)


@pytest.mark.parametrize(
    ("answers", "fields", "vat", "states_tax"),
    [
        ({"customer.country": "DE"}, {}, 0, True),
        ({"customer.country": "DE"}, {"is_tax_open": True}, 19, False),
        ({"customer.country": "US"}, {}, 0, False),
        ({"customer.country": "US", "offer.vat_percent": 0}, {}, 0, True),
        ({"customer.country": "US"}, {"reverse_charge": True}, 0, True),
        ({"customer.country": "US"}, {}, 19, True),
    ],
)
def test_a_local_tax_is_stated_only_once_the_seller_has_entered_it(answers, fields, vat, states_tax):
    offer = answered(offer_with(**fields), answers)
    assert replace(offer, vat=replace(offer.vat, vat=Decimal(vat))).states_tax == states_tax


def test_a_bid_states_a_last_day_only_if_the_bidder_has_entered_one():
    offer = offer_with(valid_until=DAY)
    bid = replace(offer, mode="tender")
    assert (offer.stated_validity, bid.stated_validity) == (DAY, None)
    assert answered(bid, {"offer.binding_until": DAY}).stated_validity == DAY


def finding(key, **fields):
    return Finding(Level.WARNING, key.partition("/")[0], name_of(key), "", key=key, **fields)


CONVERSION = finding(CONVERSION_WORK_KEY)
CABLE = finding(TAPE_CABLE_KEY)
FOR_SELLER = finding("price.margin", seller_only=True)
RISK = finding("cluster.racks")
TAPE_DRIVE = offer_line("tape", article=Article(includes=("sas-cable",)))


@pytest.mark.parametrize(
    ("line", "fields", "settled"),
    [
        (offer_line("rail"), {}, None),
        (offer_line("rail"), {"view": "customer"}, FOR_SELLER),
        (offer_line("rail"), {"accepted": (AcceptedWarning(RISK, "One rack"),)}, RISK),
        (migration(), {}, CONVERSION),
        (migration(kind="optional"), {}, None),
        (service("Travel expenses"), {}, None),
        (TAPE_DRIVE, {}, CABLE),
        (replace(TAPE_DRIVE, kind="optional"), {}, None),
    ],
)
def test_a_finding_is_stated_unless_something_that_is_sold_or_agreed_settles_it(line, fields, settled):
    findings = (CONVERSION, CABLE, FOR_SELLER, RISK)
    offer = offer_with(offer_line("chassis"), line, **fields)
    offer = replace(offer, sized=replace(offer.sized, findings=findings))
    assert list(offer.findings) == [other for other in findings if other != settled]


@pytest.mark.parametrize(
    ("line", "sold", "optional", "is_unmarked"),
    [
        (migration(), {"migration"}, set(), False),
        (migration(group="other"), {"migration"}, set(), False),
        (migration(kind="optional"), set(), {"migration"}, False),
        (migration(kind="text"), set(), set(), False),
        (service("Migration"), set(), set(), True),
        (service("Migration", services=()), set(), set(), False),
        (service("Migration", kind="optional"), set(), set(), False),
        (service("Migration cable", group="network"), set(), set(), False),
        (service("Course book", group="training"), set(), set(), True),
    ],
)
def test_only_marked_work_in_the_total_is_promised(line, sold, optional, is_unmarked):
    offer = offer_with(service("Setup", services=("installation",)), line)
    facts = offer_facts(offer)
    assert (facts.services, facts.optional_services) == ({"installation", *sold}, optional)
    assert (bool(offer.unmarked_work), sells_migration(offer)) == (is_unmarked, bool(sold))


@pytest.mark.parametrize(
    ("line", "sold", "is_unnamed"),
    [
        (service("Migration workshop"), {"migration"}, False),
        (service("Migration", kind="optional"), set(), False),
        (service("Migration hotline", per="year"), set(), False),
        (service("Professional services"), set(), True),
        (service("Project management"), set(), False),
    ],
)
def test_a_revision_sent_without_marks_keeps_what_its_names_promised(line, sold, is_unnamed):
    offer = offer_with(line, draft=False, has_service_marks=False)
    facts = offer_facts(offer)
    assert (facts.services, facts.has_unnamed_work, offer.unmarked_work) == (sold, is_unnamed, ())


def test_an_unmarked_service_qualifies_only_the_exclusions_of_work():
    findings = (replace(CONVERSION, exclusion=name_of("Conversion")), replace(RISK, exclusion=name_of("Storage")))
    offer = offer_with(service("Travel expenses"))
    offer = replace(offer, sized=replace(offer.sized, findings=findings))
    assert list(map(str, offer.exclusions)) == ["Conversion, unless listed as an item", "Storage"]


@pytest.fixture(scope="module")
def extension():
    """The offer for four servers that already run Proxmox VE with Ceph."""
    return deal_of(4, "running").offer


@pytest.mark.parametrize(
    ("answers", "needs_migration", "reinstalled"),
    [
        ({}, False, 0),
        ({"existing.topology": "hci-ceph-mesh"}, False, 0),
        ({"existing.topology": "cluster-replicated"}, True, 0),
        ({"existing.topology": None, "existing.hypervisor": "vmware"}, True, 4),
    ],
)
def test_vms_on_reused_servers_are_migrated_only_to_another_hypervisor_or_storage(
    extension, answers, needs_migration, reinstalled
):
    facts = offer_facts(answered(extension, answers))
    assert (facts.needs_migration, facts.reinstalled_servers) == (needs_migration, reinstalled)


def test_a_new_branch_beside_reused_servers_needs_a_migration():
    assert offer_facts(deal_of(4, "running", "branch").offer).needs_migration


def test_an_offer_is_only_a_check_if_it_reuses_servers_and_sells_nothing(extension):
    with_items = replace(extension, groups=offer_with(service("Installation")).groups)
    offers = [replace(extension, groups=()), with_items, offer_with()]
    assert [(offer.check_only, offer.packaged) for offer in offers] == [(True, False), (False, False), (False, False)]


def test_hardware_counts_as_specified_only_if_the_seller_fixed_it():
    deal = deal_of(4)
    offers = [deal.offer, deal.keep().offer, deal.plus("memory_per_node").offer]
    assert [offer.is_specified for offer in offers] == [False, False, True]


def test_reused_servers_stay_an_extension_when_a_price_is_entered(extension):
    priced = Deal(extension.project).terms(margin_percent=10).offer
    assert (extension.topology, priced.topology) == ("extension", "extension")
    assert extension.title == extension.extension.title


def test_the_total_of_a_design_with_a_blocker_says_that_it_cannot_be_ordered():
    offer = offer_with()
    blocked = replace(offer.sized, findings=(replace(RISK, level=Level.BLOCKER),))
    assert "cannot be ordered" in str(replace(offer, sized=blocked).caveat)


def test_containers_are_not_counted_as_vms():
    machines, containers = vm_groups((4, 4, 12, 150), (3, 1, 1, 10))
    guests = offer_facts(deal_of(workload__groups=[machines, containers | {"kind": "container"}]).offer).guests
    assert guests == Guests(4, 3)


def test_a_sellers_own_scope_of_work_is_printed_only_in_its_language():
    scope = ScopeText(name_of("Standard"), SellerText(text="Eigener Text", language="de"))
    assert [str(scope.wording(language)) for language in ("de", "en")] == ["Eigener Text", "Standard"]


def test_an_offer_without_a_vm_table_counts_the_vms_of_its_project():
    running, powered_off = vm_groups((4, 4, 12, 150), (3, 2, 4, 50))
    offer = answered(offer_with(work_scope=None), {"workload.groups": [running, powered_off | {"disks_only": True}]})
    assert vm_counts(offer) == (4, 3, 0)


@pytest.fixture(scope="module")
def with_array():
    return deal_of(4, preferences__topology="cluster-shared").offer


@pytest.mark.parametrize(
    ("array_fields", "other", "lacks_support"),
    [
        ({}, service("Installation"), True),
        ({}, service("Array care", group="support"), False),
        ({}, service("Array care", group="support", kind="optional"), True),
        ({}, offer_line(f"{ESTIMATE_PREFIX}other-array", group="support"), True),
        ({"support": "Next business day"}, service("Installation"), False),
        ({"article": Article(warranty="3 years")}, service("Installation"), False),
    ],
)
def test_a_storage_system_needs_a_support_of_its_own(with_array, array_fields, other, lacks_support):
    model = with_array.design.configuration.clusters[0].array.chassis.part.id
    offer = replace(with_array, groups=offer_with(offer_line(model, **array_fields), other).groups)
    assert bool(offer.arrays_without_support) == lacks_support


def test_a_sum_is_only_as_certain_as_its_weakest_amount():
    bases = [["quoted"], ["quoted", "estimated"], ["estimated", "missing"]]
    assert list(map(weakest_basis, bases)) == ["quoted", "estimated", "missing"]


@pytest.mark.parametrize(
    ("answers", "has_ups"), [({}, False), ({"existing.ups": True}, True), ({"survey": {"keep": "switch,ups"}}, True)]
)
def test_a_ups_that_either_questionnaire_names_is_the_customers(answers, has_ups):
    assert has_own_ups(answered(offer_with(), answers).project) == has_ups


def choice(title, total, lowest=None):
    """Return a choice of the self-assessment for a budget of 30,000."""

    def estimate(net):
        return PriceEstimate(Decimal(net), "EUR", Decimal(30_000))

    reduced = lowest and LowestPrice(estimate=estimate(lowest), trade_offs=name_of("smaller drives"))
    return DesignChoice(title, name_of(title), None, estimate(total), (), (), lowest=reduced)


@pytest.mark.parametrize(
    ("selected", "others", "fitting"),
    [
        (choice("Three", 42_000), [choice("One", 10_000), choice("Two", 25_000)], ["“Two” fits your budget."]),
        (
            choice("Three", 42_000),
            [choice("One", 31_000, 9000), choice("Two", 35_000, 29_000)],
            ["“Two” fits your budget with trade-offs."],
        ),
        (choice("Three", 42_000, 29_000), [choice("Two", 35_000, 29_000)], []),
        (choice("Three", 42_000), [choice("Two", 35_000, 31_000)], []),
    ],
)
def test_a_short_budget_names_its_gap_and_the_best_choice_that_fits(selected, others, fitting):
    result = SelfAssessment(selected, (*others, selected))
    assert str(result.shortfall) == "Your choice is about 12,000 EUR over your budget."
    advice = list(map(str, result.budget_advice))
    assert [sentence for sentence in advice if "fits" in sentence] == fitting
    has_lowest = selected.lowest is not None
    assert ("29,000" in " ".join(advice), bool(selected.price_notes)) == (has_lowest, has_lowest)


def test_a_choice_within_the_budget_has_no_shortfall():
    assert SelfAssessment(choice("One", 30_000), ()).shortfall is None
