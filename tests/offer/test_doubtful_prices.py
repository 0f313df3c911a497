"""The window has doubtful prices confirmed before a binding offer, and the terminal warns of them."""

from datetime import date, timedelta
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.documents.reading import pdf_text
from wizard import cli
from wizard.documents.pdf.document import pdf
from wizard.flow.offers import make_offer
from wizard.model.values.text import ENGLISH
from wizard.offer.checks.open_points import open_points
from wizard.offer.editing.confirmation import confirm_prices, price_questions
from wizard.offer.editing.grid import enter_in_row, grid_rows
from wizard.offer.items.position_edits import change_position
from wizard.offer.scope.services import with_day_rate
from wizard.persistence.projects import read_project, write_project

AFTER_THE_LIST = date(2027, 2, 15)


def offer_on(deal, day, view="internal"):
    return make_offer(deal.project, deal.sizer.size(deal.project, day, depth="offered"), on=day, view=view)


def confirm(deal, day):
    return deal.apply(confirm_prices(deal.project, offer_on(deal, day), day))


def doubts(deal, day):
    asked = price_questions(offer_on(deal, day))
    return [str(text) for topic in ("day-rate", "costs") if topic in asked for text in asked[topic].details]


def enter(deal, field, day=DAY, share=1):
    """Enter an amount in every row of hardware."""
    for key in [row.key for row in grid_rows(deal.offer) if row.line.goods]:
        rows = grid_rows(deal.offer)
        row = next(row for row in rows if row.key == key)
        deal.apply(enter_in_row(deal.project, row, rows, field, Decimal(int(row.price * share)), day))
    return deal


def binding_deal():
    """Return a deal that can be finalised on the tests' day."""
    deal = deal_of(3, customer__name="Imaginary Ltd", availability__ha=False)
    deal.terms(mode="binding", vendor="Example IT", warranty="3 years, next business day")
    confirm(enter(deal, "unit_net"), DAY)
    assert not list(open_points(deal.offer))
    return deal


def with_services(deal, rate=1250, *, is_own=False):
    return deal.apply(with_day_rate(deal.propose_services().project, Decimal(rate), is_own=is_own))


def assert_asked_once(deal, day):
    before = offer_on(deal, day)
    assert before.sendable, "a script finalises as before"
    assert [point.question for point in open_points(before)] == ["prices"]
    after = offer_on(confirm(deal, day), day)
    assert (list(open_points(after)), price_questions(after)) == ([], {})
    assert (after.total_net, after.costing.cost_net) == (before.total_net, before.costing.cost_net)


def test_the_example_day_rate_is_confirmed_with_its_amount():
    deal = with_services(binding_deal())
    days = sum(position.quantity for position in deal.project.offer.positions)
    assert doubts(deal, DAY) == [f"The services cost {days * 1250:,.2f} EUR at our example day rate of 1,250.00."]
    assert_asked_once(deal, DAY)
    deal.answer({"workload.groups.0.count": 4})
    assert not any(line.has_example_rate for line in deal.offer.lines)


@pytest.mark.parametrize(("rate", "is_own"), [(1250, True), (990, False)])
def test_the_sellers_day_rate_is_not_asked_about(rate, is_own):
    assert doubts(with_services(binding_deal(), rate, is_own=is_own), DAY) == []


def test_subscriptions_that_were_confirmed_before_the_list_ended_are_asked_about_again():
    deal = binding_deal()
    amount = 3 * sum(line.net for line in deal.offer.lines if line.group == "subscriptions")
    assert not list(open_points(offer_on(deal, date(2027, 1, 10))))
    day = date(2027, 1, 11)
    (point,) = open_points(offer_on(confirm(deal, day), day))
    assert (str(point.action), *map(str, point.reasons)) == (
        "Update Proxmox prices",
        f"The subscriptions cost {amount:,.2f} EUR at Proxmox’s list prices, which ended on 10 January 2027.",
    )


def test_the_question_about_accessories_leaves_expired_subscriptions_open():
    deal = deal_of(3, customer__name="Imaginary Ltd", availability__ha=False)
    deal.terms(mode="binding", vendor="Example IT", warranty="3 years, next business day")
    offer = offer_on(confirm(enter(deal, "unit_net"), AFTER_THE_LIST), AFTER_THE_LIST)
    assert (price_questions(offer), offer.sendable) == ({}, False)
    assert [str(point.action) for point in open_points(offer)] == ["Update Proxmox prices"]


def test_a_cost_without_a_last_day_is_asked_about_after_thirty_days():
    deal = enter(binding_deal(), "purchase_net", share=Decimal("0.8"))
    later = DAY + timedelta(days=31)
    assert doubts(deal, later - timedelta(days=1)) == []
    enter(deal, "unit_net", later)  # A new selling price says nothing about the cost.
    (doubt,) = doubts(deal, later)
    assert doubt.endswith("the supplier’s price dates from 22 November 2026 and may no longer hold.")
    assert_asked_once(deal, later)


@pytest.mark.parametrize(
    ("dates", "kinds"),
    [
        ({"price_date": None}, ["undated-cost"]),
        ({"price_date": date(2026, 9, 1)}, ["doubtful-price"]),
        ({"price_date": date(2026, 9, 1), "valid_until": date(2027, 6, 1)}, []),
    ],
)
def test_only_an_old_cost_without_a_last_day_needs_confirming(dates, kinds):
    deal = with_services(binding_deal(), 990)
    service = next(line for line in deal.offer.lines if line.own)
    offer = deal.apply(change_position(deal.project, service, purchase_net=Decimal(700), **dates)).offer
    assert [remark.kind for remark in offer.remarks if remark.key == service.key] == kinds
    assert bool(list(open_points(offer))) == (kinds == ["doubtful-price"])


@pytest.mark.slow
def test_the_terminal_finalises_only_once_the_prices_are_confirmed(tmp_path, capsys):
    deal = with_services(enter(binding_deal(), "purchase_net", share=Decimal("0.8")))
    expected = doubts(deal, AFTER_THE_LIST)
    write_project(deal.project, tmp_path / "deal.rackwright")
    command = ["quote", str(tmp_path / "deal.rackwright"), "--send", "--out", str(tmp_path / "out")]
    command += ["--on", str(AFTER_THE_LIST), "--formats", "csv"]
    assert cli.main(command) == 2
    warnings = " ".join(capsys.readouterr().err.split())
    assert len(expected) == 2
    assert all(" ".join(doubt.split()) in warnings for doubt in expected)
    assert "add --accept prices" in warnings
    assert "rackwright prices --set pve-" in warnings
    assert not (tmp_path / "out").exists()
    assert cli.main([*command, "--accept", "link"]) == 2
    assert cli.main([*command, "--accept", "prices"]) == 2
    assert "prices --confirm-subscriptions" in " ".join(capsys.readouterr().err.split())
    catalogue = str(tmp_path / "catalogue.json")
    assert cli.main(["prices", "--confirm-subscriptions", "--out", catalogue, "--on", str(AFTER_THE_LIST)]) == 0
    assert cli.main([*command, "--accept", "prices", "--catalogue", catalogue]) == 0
    (sent,) = read_project(tmp_path / "deal.rackwright").revisions
    assert (sent.total_net, sent.configuration) == (deal.total, deal.hardware)


@pytest.mark.slow
def test_a_bid_waits_for_the_same_confirmation(tmp_path, capsys):
    write_project(with_services(deal_of(8)).project, tmp_path / "deal.rackwright")
    (tmp_path / "list.txt").write_text("- At least 2 servers\n", encoding="utf-8")
    command = ["tender", str(tmp_path / "deal.rackwright"), "--requirements", str(tmp_path / "list.txt")]
    command += ["--out", str(tmp_path), "--on", str(AFTER_THE_LIST)]
    for flags, is_asked in (([], True), (["--accept", "prices"], False)):
        cli.main([*command, *flags])
        checklist = next(tmp_path.glob("*hecklist.txt")).read_text(encoding="utf-8")
        assert "[!] The subscriptions cost" in checklist, "only the update of Proxmox's prices settles this"
        assert ("[!] The services cost" in checklist) == is_asked
        assert ("--accept prices" in capsys.readouterr().err) == is_asked


@pytest.mark.slow
def test_the_terminals_hint_names_a_subscription_that_is_still_to_be_renewed(tmp_path, capsys):
    write_project(deal_of(8).project, tmp_path / "deal.rackwright")
    on = ["--on", str(AFTER_THE_LIST)]
    assert cli.main(["prices", "--set", "pve-basic-1.net=390", "--out", str(tmp_path / "own.json"), "--use", *on]) == 0
    assert cli.main(["quote", str(tmp_path / "deal.rackwright"), "--formats", "csv", "--out", str(tmp_path), *on]) == 0
    assert "--set pbs-basic.net=AMOUNT" in " ".join(capsys.readouterr().err.split())


@pytest.mark.slow
@pytest.mark.parametrize(
    ("mode", "has_own_prices", "sentence"),
    [
        ("indication", False, "Services are at an indicative day rate."),
        ("indication", True, "Services marked * are at an indicative day rate."),
        ("binding", True, None),
    ],
)
def test_a_budgetary_quote_marks_the_example_day_rate(mode, has_own_prices, sentence):
    deal = with_services(binding_deal() if has_own_prices else deal_of(3)).terms(mode=mode)
    text = " ".join(pdf_text(pdf(offer_on(deal, DAY, "customer"), ENGLISH, edition="complete")).split())
    assert (sentence in text) if sentence else ("indicative" not in text)
    assert ("VM migration *" in text) == (mode == "indication" and has_own_prices)
