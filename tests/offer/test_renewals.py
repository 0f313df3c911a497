"""The renewal of existing subscriptions, beside an extension and alone."""

from dataclasses import replace
from datetime import date, timedelta

import pytest

from tests.support.documents.reading import pdf_pages, workbook_cells
from tests.support.renewals import BACKUP_KEY, NODE_KEYS, RENEWAL_DAY, renewal_project
from wizard import api
from wizard.flow.export_options import Order
from wizard.flow.quoting import file_content, order_contents
from wizard.model.inputs.held_subscriptions import anniversary
from wizard.model.values.faults import InputFault
from wizard.project.renewals import with_renewals_decided
from wizard.sending.preparing import build_full_offer
from wizard.sending.revisions import freeze_revision

SIZER = api.bundled_sizer()
ENGLISH = api.language("en")


def offer_of(project, on=RENEWAL_DAY, **options):
    return api.make_offer(project, SIZER.size(project, on, depth="design"), on=on, **options)


def renewals(offer):
    lines = (line for line in offer.lines if line.renewal is not None)
    return [(line.part, line.quantity, " ".join(str(line.because).split())) for line in lines]


def alone(*rows):
    return renewal_project(*rows, renewal_only=True)


def words(text):
    return " ".join(text.split())


def test_an_extension_renews_the_kept_nodes_for_its_term():
    offer = offer_of(renewal_project())
    assert offer.total_net == 54_393 + 3 * 550 * 3
    assert renewals(offer) == [("pve-standard-1", 3, "1 March 2027 to 28 February 2030")]
    assert [row.product for row in offer.sized.not_renewed] == ["pbs"]


def test_subscriptions_that_are_not_renewed_stand_under_the_exclusions():
    offer = offer_of(renewal_project(NODE_KEYS | {"renew": False}, BACKUP_KEY))
    pages = words(" ".join(pdf_pages(file_content(offer, "pdf", ENGLISH))))
    assert "The renewal of 4 existing subscriptions" in pages


def test_a_renewal_has_no_topology_and_as_a_bid_no_order_form():
    with pytest.raises(InputFault, match="no topology"):
        offer_of(alone(), topology="hci-ceph")
    bid = offer_of(api.change_project(alone(), {"offer.mode": "tender"}))
    (page,) = pdf_pages(file_content(bid, "pdf", ENGLISH))
    assert "1,650.00" in page
    assert "sign and return" not in words(page)


def test_the_renewal_alone_runs_for_one_year_and_needs_no_vms():
    project = api.change_project(alone(), {"workload.groups": (), "existing.servers": ()})
    offer = offer_of(project)
    assert (offer.total_net, offer.years, len(offer.lines)) == (1650, 1, 1)
    assert offer_of(api.change_project(project, {"budget.subscription_years": 3})).total_net == 4950


@pytest.mark.parametrize(("days", "is_renewed"), [(-400, True), (90, True), (91, False)])
def test_a_row_is_renewed_if_it_is_overdue_or_due_within_ninety_days(days, is_renewed):
    mail = {**BACKUP_KEY, "due": RENEWAL_DAY + timedelta(days=days)}
    assert len(renewals(offer_of(alone(NODE_KEYS, mail)))) == 1 + is_renewed


def test_a_stored_decision_does_not_change_with_the_day():
    project = with_renewals_decided(alone(), RENEWAL_DAY)
    later = date(2027, 8, 1)
    assert with_renewals_decided(project, later) is project
    assert (len(renewals(offer_of(project, later))), len(renewals(offer_of(alone(), later)))) == (1, 2)


def test_if_nothing_is_due_the_renewal_alone_takes_the_earliest_rows():
    assert [part for part, *_ in renewals(offer_of(alone(), date(2026, 3, 1)))] == ["pve-standard-1"]


def test_an_overdue_row_has_no_period_and_an_assumed_date_is_named():
    rows = {**NODE_KEYS, "due": "2026-12-01"}, {**NODE_KEYS, "assumed": True}, {**NODE_KEYS, "count": 1}
    assert renewals(offer_of(alone(*rows))) == [
        ("pve-standard-1", 3, "Due since 1 December 2026. Proxmox decides when the new period starts."),
        ("pve-standard-1", 4, "1 March 2027 to 29 February 2028. We assume this due date."),
    ]
    assert "Due since" not in renewals(offer_of(alone({**NODE_KEYS, "due": RENEWAL_DAY})))[0][2]


@pytest.mark.parametrize("due", [date(2028, 2, 28), date(2028, 2, 29), date(2027, 3, 1), date(2027, 12, 31)])
def test_successive_terms_last_a_whole_year_each(due):
    for _ in range(5):
        following = anniversary(due, 1)
        assert (following - due).days in (365, 366)
        due = following


@pytest.mark.slow
@pytest.mark.parametrize(
    ("answers", "renewed"),
    [
        ({"existing.keep_nodes": False}, []),
        ({"preferences.subscription": "premium"}, [("pbs-basic", 1)]),
        ({"existing.retire": 1}, [("pve-standard-1", 1), ("pbs-basic", 1), ("pve-standard-1", 1)]),
    ],
)
def test_only_keys_that_stay_in_use_are_renewed_earliest_first(answers, renewed):
    rows = (
        {**NODE_KEYS, "count": 2},
        {**NODE_KEYS, "count": 1, "due": "2027-02-01"},
        {**BACKUP_KEY, "due": "2027-02-15"},
    )
    offer = offer_of(api.change_project(renewal_project(*rows), answers))
    assert [(part, count) for part, count, _ in renewals(offer)] == renewed
    assert any("not renewed" in str(finding.text) for finding in offer.sized.findings)


@pytest.mark.slow
def test_a_product_whose_keys_the_customer_has_is_not_sold_again():
    mail = {"product": "pmg", "level": "standard", "count": 1}
    project = renewal_project(NODE_KEYS, BACKUP_KEY, mail)
    offer = offer_of(api.change_project(project, {"mail_gateways": 2, "backup.target": "existing"}))
    sold = {line.part[:3]: line.quantity for line in offer.lines if line.group == "subscriptions" and not line.renewal}
    assert (sold.get("pbs"), sold["pmg"]) == (None, 1)


def test_an_entered_price_stays_with_the_renewal_and_an_ended_list_blocks_a_binding_offer():
    project = api.change_project(alone(), {"offer.mode": "binding"})
    late = offer_of(project, date(2027, 2, 1), view="internal")
    assert not late.sendable
    edit = {"key": late.lines[0].key, "unit_net": "600.00"}
    priced = api.change_project(project, {"offer.edits": [edit], "existing.renewal_only": False})
    prices = {line.renewal is None: line.unit_net for line in offer_of(priced).lines if line.group == "subscriptions"}
    assert prices == {False: 600, True: 550}


@pytest.mark.parametrize(
    ("row", "message"),
    [({**NODE_KEYS, "due": "2037-01-06"}, "subscriptions.0.due"), ({"level": "basic", "count": 1}, "their due dates")],
)
def test_a_renewal_without_a_usable_date_names_the_field(row, message):
    with pytest.raises(InputFault, match=message):
        offer_of(alone(row))


@pytest.mark.slow
@pytest.mark.parametrize("code", ["en", "de"])
def test_the_renewal_is_one_page_and_every_format_has_its_period(code):
    offer = offer_of(alone())
    language = api.language(code)
    (page,) = pdf_pages(file_content(offer, "pdf", language))
    period = words(offer.lines[0].because.render(language))
    assert period in words(page)
    assert "Proxmox Backup Server Basic" in words(page)
    assert not {"VMs", "Ceph", "Backup."} & set(page.split())
    assert len(workbook_cells(file_content(offer, "xlsx", language))) == 3
    for kind in ("csv", "json"):
        assert period in words(file_content(offer, kind, language).decode())
    for order in (Order(edition="annex"), Order(("pptx",), "slides"), Order(("svg",))):
        with pytest.raises(InputFault, match="no design"):
            order_contents(offer, language, order)


@pytest.mark.slow
def test_a_sent_renewal_stays_as_it_was_and_its_next_revision_names_the_added_row():
    sent = freeze_revision(alone(), replace(offer_of(alone(), view="internal"), sendable=True), ENGLISH)
    later = date(2027, 8, 1)
    assert renewals(offer_of(sent, later)) == renewals(offer_of(alone()))
    changed = api.change_project(sent, {"existing.subscriptions.1.renew": True})
    offer = build_full_offer(changed, SIZER.size(changed, RENEWAL_DAY), SIZER.size, on=RENEWAL_DAY)
    assert (offer.revision, offer.total_net) == ("B", 1650 + 1120)
    text = words(" ".join(pdf_pages(file_content(offer, "pdf", ENGLISH))))
    assert "Proxmox Backup Server Basic, due on 15 September 2027" in text
