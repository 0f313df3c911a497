"""The business case is proposed from the hosts, and reaches the files only once it is confirmed."""

import io
import random
from dataclasses import replace
from datetime import date
from decimal import Decimal

import pytest
from openpyxl import load_workbook

from tests.support.days import DAY
from tests.support.documents.reading import workbook_cells
from tests.support.documents.workbooks import EditedWorkbook, resolve_defined_name
from tests.support.features import FEATURES, SIZER, project_with
from wizard.documents.offer.comparisons.business_case import case_summary_blocks, case_table, is_printed
from wizard.documents.offer.document import offer_document, offer_source
from wizard.documents.package_price import apply_package_price
from wizard.documents.wording.formatting import Formatter
from wizard.documents.workbook.cost_inputs import OFFER_INPUT_LABELS, case_input_labels
from wizard.documents.workbook.document import workbook
from wizard.flow.offers import make_offer
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.offer_terms import RunningCosts
from wizard.model.values.text import ENGLISH
from wizard.offer.business_case.comparison import compare_with_staying
from wizard.offer.business_case.inputs import month_date
from wizard.offer.business_case.yearly_costs import calculate_yearly_costs
from wizard.offer.defaults import running_defaults
from wizard.offer.scope.services import estimate_service_days, propose_services
from wizard.sending.revisions import freeze_revision

HOSTS = {
    "name": "PowerEdge R740",
    "count": 2,
    "cpu": "Xeon Silver 4110",
    "sockets": 2,
    "cores": 16,
    "memory": "256 GiB",
}
BASE = project_with()
WINDOWS = project_with("licences")
CONTRACT = "VMware renewal"
MICROSOFT = "Microsoft licences"
HARDWARE = "New hardware"
NO_SURPLUS = {"licensed_cores": 48}
"""The VMs need all of these cores, so the renewal counts in full."""


def offer_with(hypervisor="vmware", hosts=(HOSTS,), terms=None, base=BASE, on=DAY, **costs):
    changes = {"existing.servers": hosts, "existing.hypervisor": hypervisor, "offer.costs": {"confirmed": True} | costs}
    project = with_answers(base, changes | (terms or {}))
    return make_offer(project, SIZER.size(base, DAY, depth="offered"), on=on)


def values(offer, *names):
    return [offer.costs.inputs[name].value for name in names]


def lines(offer):
    """Return what each line saves."""
    return {
        str(moving.text): stay.total - moving.total
        for stay, moving in zip(offer.costs.today, offer.costs.rows, strict=True)
        if is_printed(stay, moving)
    }


def printed(offer, edition="offer"):
    return str(offer_document(offer, ENGLISH, edition=edition).blocks)


def test_the_figures_are_proposed_from_the_hosts():
    offer = offer_with()
    assert values(offer, "cores", "renewal", "refresh_month") == [64, 64 * 170, 12]
    assert list(lines(offer)) == [HARDWARE, "Backup fees", "Proxmox VE", "Migration", CONTRACT]
    assert str(offer.costs.case.exclusions[-1]) == "Both sides leave out energy and the support of today’s hardware."
    assert values(offer_with(hosts=[HOSTS | {"year": 2022}]), "refresh_month") == [36]
    assert values(offer_with(vmware_edition="vcf", licensed_cores=72), "renewal") == [72 * 315]


def test_the_worked_example():
    sold = {"hardware_once": 168_000, "servers_once": 168_000, "subscriptions_year": 2200, "services_once": 0}
    offer = offer_with()
    offered = offer.costs.inputs | {name: replace(offer.costs.inputs[name], value=net) for name, net in sold.items()}
    in_month_12 = month_date(DAY, 12)
    costs = RunningCosts(
        renewal_net=48_000, contract_until=in_month_12, refresh_on=in_month_12, migration_net=25_000, **NO_SURPLUS
    )
    case = compare_with_staying(replace(offer, groups=()), costs, running_defaults(), offered)
    assert list(lines(replace(offer, costs=case)).values()) == [-24_000, -11_000, -25_000, 192_000]
    assert (case.today_total, case.total, case.case.break_even_renewal) == (336_000, 204_000, 15_000)
    assert case.case.saving == 132_000


def test_hardware_that_is_due_cancels_out():
    due = offer_with(hosts=[HOSTS | {"year": 2018}])
    assert lines(due)[HARDWARE] == 0
    assert due.costs.today[0].total == due.once_net


def test_hosts_count_in_each_identical_branch():
    offer = offer_with(hosts=[HOSTS | {"site": "Kiosk"}], base=project_with("branches"), renewal_net=9000)
    assert values(offer, "cores") == [192]


def test_a_renewal_quote_replaces_the_estimate_and_confirms_the_costs():
    row = offer_with(confirmed=None, renewal_net=12_000, contract_until="2027-04-30", **NO_SURPLUS).costs.today[-1]
    assert (row.total, row.basis) == (54_000, "quoted")


@pytest.mark.parametrize(("day", "due_in", "renewed"), [(1, 13, 53), (31, 13, 53)])
def test_the_calendar_month_of_the_offer_is_the_first(day, due_in, renewed):
    dates = {"contract_until": "2027-06-30", "refresh_on": "2027-12-31"}
    offer = offer_with(on=date(2026, 12, day), renewal_net=24_000, refresh_net=70_000, **dates, **NO_SURPLUS)
    hardware, *_, renewal = offer.costs.today
    assert f"you buy hardware for 70,000 in {due_in} months" in str(hardware.note)
    assert str(renewal.note) == f"{renewed} months at 24,000 a year, from July 2027"
    assert renewal.total == 2000 * renewed


def test_a_price_for_staying_leaves_a_guessed_date_an_assumption():
    costs = offer_with(hosts=(), renewal_net=24_000, refresh_net=70_000).costs
    assert str(costs.case.assumed_purchase) == "We assume that new hardware is due in October 2029 anyway."
    assert str(costs.today[0].note).startswith("If you stay, we assume that you buy hardware for 70,000 in 36 months.")


@pytest.mark.parametrize("price", [None, 70_000])
def test_a_purchase_after_the_period_has_its_date_and_says_why_it_counts(price):
    costs = offer_with(renewal_net=24_000, refresh_net=price, refresh_on="2032-05-22").costs
    assert "May 2032" in str(costs.case.assumed_purchase)
    note = str(costs.today[0].note)
    assert all(words in note for words in ("67 months", "60 more of its 84", "then still lasts 24 months"))


def test_a_migration_that_outlasts_the_contract_pays_a_years_renewal():
    in_time, late = (offer_with(renewal_net=9000, parallel_months=months) for months in (12, 13))
    assert late.costs.total - in_time.costs.total == 9000
    assert late.costs.today_total == in_time.costs.today_total


@pytest.mark.parametrize("hypervisor", ["hyper-v", "proxmox", "other", None])
def test_other_platforms_are_compared_only_by_entered_amounts(hypervisor):
    assert offer_with(hypervisor).costs.case is None
    assert any("no business case" in str(remark.text) for remark in offer_with(hypervisor).remarks)
    offer = offer_with(hypervisor, backup_net=4000)
    assert CONTRACT not in lines(offer)
    assert (lines(offer)["Proxmox VE"] == 0) == (hypervisor == "proxmox")


@pytest.mark.parametrize(("year", "staying"), [(2018, 84_000), (2022, 48_000), (2026, 24_000)])
def test_a_price_for_staying_changes_only_stay(year, staying):
    """The hosts are due now, after 36 of the hardware's 84 months, and after the 60 that are compared."""
    assumed, entered = (offer_with(hosts=[HOSTS | {"year": year}], refresh_net=net) for net in (None, 84_000))
    assert entered.costs.rows[0].total == entered.once_net
    assert entered.costs.total == assumed.costs.total
    assert entered.costs.today[0].total == staying


@pytest.mark.parametrize(
    ("entry", "line", "more"),
    [
        ("backup_net", "Current backup software", Decimal(1000) * 57 / 12),
        ("host_support_net", "Support for old hosts", Decimal(1000) * 33 / 12),
        ("today_watts", "Energy", Decimal("1.5") * 8760 * Decimal("0.28") * 33 / 12),
    ],
)
def test_an_entered_amount_adds_its_subject(entry, line, more):
    """The hosts are due after 36 months, and both systems run for 3."""
    low, high = (offer_with(hosts=[HOSTS | {"year": 2022}], parallel_months=3, **{entry: n}) for n in (1000, 2000))
    assert lines(high)[line] - lines(low)[line] == pytest.approx(more, abs=Decimal("0.05"))
    assert len(lines(high)) == 6


def test_entered_rows_replace_the_estimates():
    offer = offer_with(
        today=[{"name": "VMware", "per_year_net": 9000}, {"name": "Hosts", "once_net": 21_000, "in_year": 2}]
    )
    assert (CONTRACT in lines(offer), lines(offer)["VMware"]) == (False, 36_000)
    assert [row.total for row in offer.costs.today if row.key == "hardware"] == [18_000], "bought a year later"
    assert lines(offer)["Backup fees"] == 0
    assert lines(offer_with(today=[{"name": "VMware and Veeam", "per_year_net": 9000}]))["Backup fees"] < 0


@pytest.mark.slow
def test_licences_that_do_not_move_never_raise_the_saving():
    moving, bought = (
        offer_with(base=with_answers(WINDOWS, {"licences.windows_moves": answer, "existing.servers": [HOSTS]}))
        for answer in ("yes", "no")
    )
    assert lines(bought)[MICROSOFT] < lines(moving).get(MICROSOFT, 0) <= 0


def test_licences_in_the_offer_count_after_its_discount():
    base = with_answers(WINDOWS, {"licences.windows_moves": "no", "licences.in_offer": True})
    offer = offer_with(base=base, terms={"offer.discount_percent": 10})
    payments = {"once": 1, "year": offer.costs.years}
    list_price = sum(line.net * payments[line.per] for line in offer.lines if line.group == "licences")
    [moving] = [row.total for row in offer.costs.rows if row.key == "microsoft"]
    assert moving == list_price * Decimal("0.9") > 0


def test_planning_amounts_are_converted_or_missing():
    offer = offer_with(terms={"offer.currency": {"code": "SEK", "rate": "11", "date": DAY}})
    assert values(offer, "renewal") == [64 * 170 * 11]
    from_dollars = replace(offer, assessment=replace(offer.assessment, catalogue_currency="USD"))
    inputs = calculate_yearly_costs(from_dollars, offer.project.offer.costs, running_defaults()).inputs
    assert {inputs[name].basis for name in ("renewal", "migration")} == {"missing"}


def test_the_printed_lines_add_up():
    *rows, total = case_table(offer_with(backup_net=Decimal("999.99")).costs, Formatter(ENGLISH, "EUR")).rows
    for side in (-2, -1):
        assert sum(row.cells[side] or 0 for row in rows) == total.cells[side]


def test_typing_the_estimate_changes_no_amount():
    hosts = [HOSTS | {"count": 6, "year": 2022}]
    assert lines(offer_with(hosts=hosts)) == lines(offer_with(hosts=hosts, renewal_net=192 * 170))


@pytest.mark.parametrize(
    ("year", "costs", "expected"),
    [
        (2018, {"renewal_net": 54_000}, "New hardware is due anyway. Against renewing VMware, you save about"),
        (2018, {"contract_net": 54_000}, "New hardware is due anyway. Against renewing VMware, you save about"),
        (2018, {"contract_net": 100}, "New hardware is due anyway. Moving pays if your renewal exceeds about"),
        (2018, {}, "New hardware is due anyway. Moving pays if your renewal exceeds about"),
        (2022, {"renewal_net": 54_000}, "We assume that new hardware is due in October 2029 anyway. Against"),
    ],
)
def test_page_one_names_a_saving_only_from_an_entered_amount(year, costs, expected):
    offer = offer_with(hosts=[HOSTS | {"year": year}], **costs)
    [sentence] = case_summary_blocks(offer_source(offer, ENGLISH))
    assert sentence.text.startswith(expected)


def test_without_hosts_the_break_even_renewal_needs_no_estimate():
    unknown, entered = (offer_with(hosts=(), renewal_net=net).costs for net in (None, 9000))
    assert unknown.inputs["renewal"].basis == "missing"
    assert unknown.case.break_even_renewal == entered.case.break_even_renewal > 0


def test_a_dearer_move_is_told_to_the_seller_and_not_on_page_one():
    offer = offer_with(renewal_net=100)
    assert not list(case_summary_blocks(offer_source(offer, ENGLISH)))
    assert any("more than staying" in str(remark.text) for remark in offer.remarks)


def offered_part(offer):
    keys = {"hardware", "fees", "support", "subscriptions", "services", "licences"}
    if offer.project.licences.in_offer:
        keys.add("microsoft")
    return sum(row.total for row in offer.costs.rows if row.key in keys)


@pytest.mark.parametrize("seed", range(6))
def test_both_views_start_with_the_offer_and_a_higher_price_saves_no_more(seed):
    choose = random.Random(seed).choice
    hosts = [HOSTS | {"year": choose([2018, 2021, 2024])}]
    entries = ("renewal_net", "backup_net", "host_support_net", "refresh_net")
    costs = {name: choose([None, 3000, 40_000]) for name in entries}
    assessment = SIZER.size(BASE, DAY, depth="offered")
    project = offer_with(hosts=hosts, **costs).project
    days = estimate_service_days(project, assessment.chosen.configuration, SIZER.rulebook)
    project = propose_services(project, days, Decimal(1250), ENGLISH).project
    savings = []
    for discount in (choose([5, 20]), 0):
        priced = with_answers(project, {"offer.discount_percent": discount})
        totals = set()
        for view in ("internal", "customer"):
            offer = make_offer(priced, assessment, on=DAY, view=view)
            exported = calculate_yearly_costs(offer, priced.offer.costs, running_defaults())
            totals |= {(side.total, side.today_total) for side in (offer.costs, exported)}
        assert len(totals) == 1
        assert offered_part(offer) == offer.once_net + 5 * offer.per_year_net
        savings.append(offer.costs.case.saving)
    assert savings[1] <= savings[0]


def test_a_package_price_keeps_the_totals_and_hides_the_headings():
    offer = offer_with(terms={"offer.package_price": True})
    costs = apply_package_price(offer).costs
    assert (costs.total, costs.today_total) == (offer.costs.total, offer.costs.today_total)
    assert [row.text for row in costs.rows] == [row.text for row in costs.today]
    assert not any(one.headings or one.is_sold for one in costs.inputs.values())
    assert "credit that share" not in printed(offer)


@pytest.mark.slow
def test_an_unconfirmed_case_is_in_no_file():
    settings = {"confirmed": False, "renewal_net": 12_345}
    offer = offer_with(**settings)
    offer = replace(
        offer,
        costs=calculate_yearly_costs(offer, RunningCosts(**settings), running_defaults(), with_proposal=True),
    )
    assert offer.costs.proposal.case is not None
    assert offer.project.offer.costs == RunningCosts()
    text = printed(offer, "complete") + str(workbook_cells(workbook(offer, ENGLISH)))
    assert not any(word in text for word in ("Staying", "Status quo", CONTRACT))


@pytest.mark.slow
def test_a_sent_revision_keeps_its_case():
    offer = offer_with()
    sent = make_offer(freeze_revision(offer.project, offer, ENGLISH), offer.assessment, on=DAY.replace(year=2028))
    assert (sent.draft, sent.costs) == (False, offer.costs)


@pytest.mark.slow
def test_an_older_stored_result_prints_its_own_comparison():
    offer = offer_with(confirmed=False)
    rows = tuple(replace(row, payments=()) for row in offer.costs.rows)
    offer = replace(offer, costs=replace(offer.costs, rows=rows, today=rows[:1], inputs={}))
    assert "Extra cost over 5 years" in printed(offer, "complete")
    assert "Total, status quo" in str(workbook_cells(workbook(offer, ENGLISH, edition="complete")))


@pytest.mark.slow
def test_the_workbook_recalculates_the_case(tmp_path):
    def edit(book):
        edits = {"renewal": 70_000, "contract_months": 2, "refresh_month": 14, "backup": 900, "rise": 3, "life": 3}
        for name, value in edits.items():
            sheet, cell = resolve_defined_name(book, f"Costs_{name}")
            book[sheet][cell] = value

    common = {"base": project_with("licences"), "contract_net": 5000}
    edited = EditedWorkbook(workbook(offer_with(**common, renewal_net=9000, backup_net=1), ENGLISH), edit, tmp_path)
    dates = {"contract_until": "2026-12-31", "refresh_on": "2027-12-01"}
    case = offer_with(**common, **dates, renewal_net=70_000, backup_net=900, rise_percent=3, life_years=3).costs.case
    assert edited.named("Costs_saving") == case.saving


@pytest.mark.slow
def test_unused_names_refer_to_an_empty_cell():
    book = load_workbook(io.BytesIO(workbook(offer_with(), ENGLISH, edition="complete")))
    for name in ("Costs_stay_hardware", "Costs_host_support", "Costs_today", "Calc_costs_today_remaining"):
        sheet, cell = resolve_defined_name(book, name)
        assert book[sheet][cell].value is None


@pytest.mark.slow
@pytest.mark.parametrize("feature", FEATURES)
def test_each_feature_has_a_consistent_case(feature):
    project = project_with(feature)
    project = with_answers(project, {"offer.costs": {"renewal_net": 9000, "backup_net": 900, "today_watts": 900}})
    offer = make_offer(project, SIZER.size(project, DAY, depth="offered"), on=DAY)
    costs = offer.costs
    assert [row.text for row in costs.rows] == [row.text for row in costs.today]
    assert abs(costs.case.staying[-1] - costs.case.moving[-1] - costs.case.saving) < Decimal("0.2")
    unlabelled = costs.inputs.keys() - {"months", *OFFER_INPUT_LABELS, *case_input_labels(costs)}
    assert all(costs.inputs[name].headings for name in unlabelled)
    assert abs(offered_part(offer) - offer.once_net - 5 * offer.per_year_net) < Decimal("0.1")


@pytest.mark.parametrize(
    ("licensed_share", "host_share", "costs", "reduced_years"),
    [
        (1, 1, {}, 0),
        (2, 2, {"refresh_on": month_date(DAY, 24)}, 3),
        (2, 2, {"refresh_on": month_date(DAY, 60)}, 0),
        (2, 2, {"refresh_net": 0}, 0),
        (2, 1, {"refresh_on": month_date(DAY, 24)}, 4),
        (2, 1, {"refresh_net": 0}, 4),
    ],
)
def test_cores_that_staying_would_not_need_are_no_saving(licensed_share, host_share, costs, reduced_years):
    needed = 3 * 17  # Two hosts run the VMs, and a third is the failover reserve.
    hosts = [HOSTS | {"count": 3 * host_share, "cores": 17, "sockets": 1, "cpu": None}]
    offer = offer_with(hosts=hosts, licensed_cores=licensed_share * needed, renewal_net=9000, **costs)
    assert lines(offer)[CONTRACT] == 4 * 9000 - reduced_years * 4500
    notes = " ".join(str(note) for note in offer.costs.assumptions)
    assert ("we assume that the renewal falls in proportion" in notes) == bool(reduced_years)
