"""Monthly items and the leasing rate, in the offer and in its files."""

import json
import random
from decimal import Decimal
from io import BytesIO

import pytest
from openpyxl import load_workbook

from tests.support.days import DAY
from tests.support.deals import Deal, deal_of
from tests.support.documents.office import recalculate_workbook
from tests.support.documents.passages import customer_files
from tests.support.documents.reading import pdf_pages
from wizard.documents.data_files.bill_files import bill_json
from wizard.flow.offers import make_offer
from wizard.flow.quoting import Paper, file_content
from wizard.model.inputs.offer_terms import OfferCurrency
from wizard.model.inputs.project import Project
from wizard.model.sales.leasing import lease_of
from wizard.model.values.money import to_cents
from wizard.model.values.text import ENGLISH
from wizard.offer.currency import change_currency
from wizard.offer.editing.target_price import with_target_price
from wizard.offer.editing.usual_terms import leasing_setting, with_usual_leasing
from wizard.offer.embedded_project import project_to_embed
from wizard.persistence.projects import project_text
from wizard.tables.columns.billing import billing_of

MONITORING = {"id": "monitoring", "text": "Managed monitoring 24x7", "group": "support", "per": "month", "services": []}
MONITORING |= {"purchase_net": "39.00", "markup_percent": 22, "follows": {"basis": "node"}}
PROTECTION = {"id": "utp", "text": "Firewall protection, 1 year", "group": "other", "per": "year", "services": []}
PROTECTION |= {"purchase_net": "1480.00", "markup_percent": 22}
LEASING = {"offer.leasing_factor_percent": "3.05", "offer.leasing_months": 36}


def managed(**answers):
    vms = [{"name": "30 VMs", "count": 30, "vcpus": 4, "memory": "16 GiB", "disk": "150 GiB"}]
    deal = deal_of(30).answer({"workload.groups": vms, "backup.offsite": "hosted"})
    return deal.answer({"offer.positions": [MONITORING, PROTECTION], **LEASING, **answers})


def monitoring(offer):
    return next(line for line in offer.lines if line.key == "monitoring")


def notes(offer):
    return " ".join(str(remark.text) for remark in offer.remarks)


@pytest.mark.parametrize(
    ("discount", "expected"),
    [
        (None, ("88969.00", "6948.48", "142.74", "109814.44", "2713.55", "3292.59")),
        (5, ("84520.55", "6601.06", "135.60", "104323.73", "2577.88", "3127.97")),
    ],
)
def test_the_worked_example_in_the_offer_and_the_json(discount, expected):
    offer = managed(**{"offer.discount_percent": discount}).offer
    lease = lease_of(offer)
    amounts = (offer.once_net, offer.per_year_net, offer.per_month_net, offer.total_net)
    assert (*amounts, lease.rate_net, lease.monthly_net) == tuple(map(Decimal, expected))
    bill = json.loads(bill_json(offer, ENGLISH))
    stated = [bill[name] for name in ("once_net", "per_year_net", "per_month_net", "total_net")]
    assert (*stated, bill["leasing"]["rate_net"], bill["leasing"]["monthly_net"]) == expected
    line = monitoring(offer)
    assert (line.count, line.quantity, line.per, line.net * offer.years) == (3, 36, "year", Decimal("5138.64"))


@pytest.mark.slow
def test_the_documents_state_the_month_and_the_leasing_rate(tmp_path):
    deal = managed(**{"offer.discount_percent": 5})
    paragraph = "3,127.97 EUR a month with leasing, net: 2,577.88 EUR for the one-off amount over 36 months"
    offer = make_offer(deal.project, deal.assessment, on=DAY)

    def pages(edition):
        content = file_content(offer, "pdf", ENGLISH, paper=Paper(edition=edition))
        return [" ".join(page.split()) for page in pdf_pages(content)]

    offer_pages = pages("offer")
    slides = " ".join(passage.text for passage in customer_files(offer, ENGLISH)["slides"])
    for text in (offer_pages[0], pages("bill")[0], slides):
        assert paragraph in text
    assert "includes 135.60 EUR a month" in offer_pages[0]
    assert "3 47.58/month 1,712.88" in " ".join(offer_pages)
    workbook = recalculate_workbook(file_content(offer, "xlsx", ENGLISH), tmp_path)
    book = load_workbook(BytesIO(workbook), data_only=True)
    cells = [cell for row in book["Bill"].iter_rows(values_only=True) for cell in row if cell is not None]
    assert {6601.06, 104323.73} <= {round(cell, 2) for cell in cells if isinstance(cell, float)}
    assert any(paragraph in str(cell).replace("\xa0", " ") for cell in cells)


def test_a_monthly_item_for_each_node_follows_the_design():
    deal = managed().plus("nodes_per_site")
    assert (monitoring(deal.offer).count, deal.offer.per_month_net) == (4, Decimal("190.32"))


@pytest.mark.parametrize("seed", range(6))
def test_a_monthly_item_costs_what_twelve_times_its_quantity_cost_per_year(seed):
    dice = random.Random(seed)
    item = {"id": "care", "text": "Care", "group": "support", "purchase_net": Decimal(dice.randint(1, 99_999)) / 100}
    item |= {"markup_percent": dice.randint(1, 40), "selling_discount_percent": dice.choice((None, 3))}
    count = dice.randint(1, 70)
    terms = {"offer.discount_percent": dice.choice((None, "7.5"))}
    terms["offer.groups"] = [{"group": "support", "discount_percent": dice.choice((2, 11))}]
    deals = [
        deal_of(12).answer({**terms, "offer.positions": [item | {"per": per, "quantity": quantity}]})
        for per, quantity in (("month", count), ("year", 12 * count))
    ]
    for deal in deals:
        if seed % 2:
            deal.apply(change_currency(deal.project, OfferCurrency(code="CHF", rate=Decimal("0.93"), date=DAY), "EUR"))
        if seed % 3 == 0:
            deal.apply(with_target_price(deal.project, Decimal(30_000), lambda project: Deal(project).total))
    monthly, yearly = (deal.offer for deal in deals)
    for name in ("once_net", "per_year_net", "total_net", "vat"):
        assert getattr(monthly, name) == getattr(yearly, name)
    assert monthly.costing.margin_net == yearly.costing.margin_net
    assert abs(monthly.per_month_net - to_cents(monthly.shared("year")["support"] / 12)) <= Decimal("0.01")


@pytest.mark.slow
def test_the_largest_monthly_quantity_can_be_sent_and_opened_again():
    item = {"id": "mail", "text": "Mailboxes", "per": "month", "quantity": 1_000_000, "unit_net": "0.01"}
    deal = managed(**{"offer.positions": [item]}).send()
    sent = next(position for position in deal.project.revisions[0].positions if position.key == "mail")
    assert (sent.quantity, sent.net) == (12_000_000, 120_000)
    assert sent in Project.model_validate_json(deal.project.model_dump_json()).revisions[0].positions


@pytest.mark.parametrize(
    ("text", "billing"),
    [
        ("Managed Monitoring 24x7 je Host, monatlich", "month"),
        ("EDR agent, per endpoint/month", "month"),
        ("Hosted backup space, 1 TB for one month", "month"),
        ("Wartungsvertrag jährlich", "year"),
        ("Office-Lizenz (1 Jahr)", "year"),
        ("Backup suite, 10 instances, 1 year", None),
        ("Security appliance with 1 year licence", None),
        ("Licence, 36 months, billed annually", None),
        ("Laser printer, monthly duty cycle 80,000 pages", None),
        ("Threat protection licence 3 years", "once"),
        ("Hotline Service Subscription", None),
        ("Wartungsvertrag Premium", None),
        ("Managed Backup for one host", None),
        ("Hotline Service Subscription, 36 months", "once"),
        ("Managed switch, 24 ports", "once"),
        ("Rack 42U", "once"),
    ],
)
def test_a_rows_words_set_its_billing_or_leave_it_open(text, billing):
    assert billing_of(text) == billing


def test_a_stored_item_keeps_its_billing_and_gets_a_note():
    item = {"id": "old", "text": "Monitoring, monthly", "unit_net": 50, "price_source": "list.csv"}
    offer = deal_of(12).answer({"offer.positions": [item]}).offer
    assert offer.per_month_net == 0
    assert "“Monitoring, monthly” says “monthly”, but is charged once." in notes(offer)


@pytest.mark.parametrize(
    ("factor", "months", "note"),
    [
        ("3.05", None, "until you enter both"),
        ("1.94", 36, "69.84 % of the one-off amount"),
        ("1.95", 36, None),
        ("4.72", 36, None),
        ("4.73", 36, "170.28 % of the one-off amount"),
    ],
)
def test_a_factor_that_does_not_suit_its_term_gets_a_note(factor, months, note):
    offer = deal_of(12).answer({"offer.leasing_factor_percent": factor, "offer.leasing_months": months}).offer
    remarks = notes(offer).replace("\xa0", " ")
    assert note in remarks if note else "leasing" not in remarks


def test_a_lease_that_outlasts_the_offer_names_both_terms():
    lease = lease_of(managed(**{"offer.leasing_factor_percent": "1.95", "offer.leasing_months": 60}).offer)
    sentence = str(lease.describe(str)).replace("\xa0", " ")
    assert "over 60 months, plus a twelfth of the yearly amount, which is offered for 36 months" in sentence


def test_leasing_is_off_by_default_changes_no_total_and_is_in_no_bid():
    deal = deal_of(12)
    total = deal.total
    assert lease_of(deal.offer) is None
    assert deal.answer(LEASING).total == total
    assert "leasing" in project_text(embedded(deal))
    assert lease_of(deal.terms(mode="tender").offer) is None
    assert "leasing" not in project_text(embedded(deal) or deal_of(1).project)


def embedded(deal):
    return project_to_embed(make_offer(deal.project, deal.assessment, on=DAY), is_report=False, is_annex=False)


@pytest.mark.parametrize(("setting", "expected"), [("3.05/36", "3.05/36"), ("", ""), ("x/36", ""), ("0.03/36", "")])
def test_a_new_project_starts_with_valid_remembered_terms(setting, expected):
    assert leasing_setting(with_usual_leasing(deal_of(12).project, setting).offer) == expected
