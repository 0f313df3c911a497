"""The desk's figures equal those of the opened projects."""

import json
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from pathlib import Path

import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER, deal_of, own_price_sizer
from tests.support.renewals import RENEWAL_DAY, renewal_project
from wizard import api
from wizard.flow.drafts.record import record_design
from wizard.model.inputs.held_subscriptions import anniversary
from wizard.model.inputs.project import Customer
from wizard.model.sales.prices_in_use import describe_catalogue_prices
from wizard.model.values.text import ENGLISH
from wizard.persistence.outcomes import write_outcome
from wizard.persistence.project_folders import ProjectSummary, read_summary
from wizard.persistence.projects import read_project_file, write_project
from wizard.sending.desk import desk_entries, due_renewals
from wizard.sending.known_customers import find_known_customers, with_known_customer
from wizard.sending.revisions import freeze_revision
from wizard.sending.status import with_revision_outcome

CONTRACT = {"id": "own-1", "text": "Monitoring", "group": "other", "quantity": 3, "unit_net": 40, "per": "month"}


def won(project, on):
    offer = api.make_offer(project, SIZER.size(project, on, depth="design"), on=on, view="internal")
    return with_revision_outcome(freeze_revision(project, replace(offer, sendable=True), ENGLISH), "A", "accepted")


def summary_of(project, path):
    write_project(project, path)
    return read_summary(path)


def renewal_of(project, on):
    return api.change_project(api.follow_up(project, on), {"existing.renewal_only": True})


@pytest.fixture(scope="module")
def sale():
    deal = deal_of(6, customer__name="Example Works", offer__positions=[CONTRACT], backup__offsite="hosted")
    return won(deal.terms(discount_percent=Decimal(5)).project, DAY)


@pytest.mark.slow
def test_the_due_dates_are_those_of_the_follow_up_and_the_amount_has_the_contracts(sale, tmp_path):
    due = anniversary(DAY, sale.revisions[0].years)
    late = due + timedelta(days=20)
    for project, on in (
        (sale, DAY),
        (won(renewal_of(sale, late), late), late),
        (won(renewal_project(), RENEWAL_DAY), RENEWAL_DAY),
    ):
        amounts = summary_of(project, tmp_path / "deal.rackwright").due_amounts
        held = api.follow_up(project, on).existing.held.rows
        assert {(amount.due, amount.is_assumed) for amount in amounts} == {(row.due, row.assumed) for row in held}
        assert sum(amount.net or 0 for amount in amounts) == project.revisions[0].per_year_net


@pytest.mark.slow
@pytest.mark.parametrize("days_later", [0, 45])
def test_a_renewal_is_listed_until_another_file_of_the_customer_renews_it(sale, tmp_path, days_later):
    due = anniversary(DAY, sale.revisions[0].years)
    sold = summary_of(sale, tmp_path / "sale.rackwright")
    assert due_renewals([sold], due - timedelta(days=91), 90) == []
    (renewal,) = due_renewals([sold], due - timedelta(days=90), 90)
    assert (renewal.due, renewal.net) == (due, sale.revisions[0].per_year_net)
    draft = summary_of(renewal_of(sale, due), tmp_path / "renewal.rackwright")
    assert draft.renewed_days == {due}
    corrected = replace(draft, renewed_days=frozenset({due + timedelta(days=days_later)}))
    assert due_renewals([corrected, sold], due, 90) == []
    assert due_renewals([replace(corrected, customer=Customer(name="Another")), sold], due, 90) == [renewal]
    next_year = replace(draft, renewed_days=frozenset({anniversary(due, 1)}))
    assert due_renewals([next_year, sold], due, 90) == [renewal]


@pytest.mark.slow
def test_a_decision_changes_nothing_else_and_keeps_the_record_of_a_later_draft(tmp_path):
    deal = deal_of(4).send().answer({"workload.growth_percent_per_year": 20})
    path = tmp_path / "deal.rackwright"
    shown = record_design(deal.project, deal.assessment)
    assert shown is not None
    write_project(deal.project, path, shown=shown)
    before = json.loads(path.read_bytes())
    written = write_outcome(read_summary(path), "A", "accepted")
    assert read_project_file(path) == (with_revision_outcome(deal.project, "A", "accepted"), shown)
    (entry,) = desk_entries([written.summary], date.max)
    assert (entry.tab, entry.sent.total_net) == ("won", deal.project.revisions[0].total_net)
    write_outcome(written.summary, "A", None)
    assert json.loads(path.read_bytes()) == before


def known(name, address=""):
    return ProjectSummary(Path(name), customer=Customer(name=name, address=address))


def test_customers_are_proposed_by_the_start_of_a_word_and_once_for_each_address():
    summaries = [
        known("Birch Clinic", "1 Road"),
        known("birch  clinic", "1 road"),
        known("Birch Clinic", "2 Lane"),
        known("Cliff Ltd"),
        known("Recline"),
    ]
    assert find_known_customers(summaries, "cli") == [summaries[0], *summaries[2:4]]
    assert find_known_customers(summaries, "c") == find_known_customers(summaries, ".*") == []
    assert len(find_known_customers([known(f"Shop {number}") for number in range(9)], "sh")) == 5


def test_a_known_customer_fills_only_empty_fields_and_nothing_of_another_deal():
    earlier = Customer(
        name="Birch", language="de", address="1 Road", contact="Kim", reference="RFQ", delivery_address="Dock"
    )
    project = api.change_project(renewal_project(), {"customer": Customer(name="bi", contact="Alex")})
    assert with_known_customer(project, earlier).customer == Customer(
        name="Birch", language="de", address="1 Road", contact="Alex"
    )


@pytest.mark.parametrize(
    ("on", "title"), [(date(2027, 3, 31), "Example prices"), (date(2027, 4, 1), "Example prices, out of date")]
)
def test_example_prices_grow_old_as_in_an_offer(on, title):
    prices = describe_catalogue_prices(SIZER.catalogue, on, 6)
    assert (str(prices.title), str(prices.details)) == (
        title,
        "Hardware from September 2026, Proxmox from January 2026",
    )


def test_own_prices_are_old_after_their_last_day():
    catalogue = own_price_sizer(1).catalogue
    last_day = DAY.replace(year=2028)
    fresh, old = (
        describe_catalogue_prices(catalogue, last_day, 6),
        describe_catalogue_prices(catalogue, last_day + timedelta(days=1), 6),
    )
    assert (fresh.are_old, "valid until" in str(fresh.details)) == (False, True)
    assert (old.are_old, str(old.title)) == (True, "Your prices, out of date")
