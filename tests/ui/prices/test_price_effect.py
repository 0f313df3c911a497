"""The dialog states what new prices will do to the open offer, and the click does just that."""

import random
import re
from decimal import Decimal

import pytest
from PySide6.QtTest import QTest

from tests.support.changing_prices import BUNDLED
from tests.support.deals import deal_of
from tests.support.ui.prices_tool import open_prices_tool
from tests.support.ui.waiting import wait_while
from wizard import app
from wizard.flow.drafts.record import has_recorded_hardware
from wizard.model.inputs.answers import with_answers
from wizard.model.parts.catalogue import Subscription
from wizard.model.values.text import Text
from wizard.persistence.settings import read_settings
from wizard.ui.offer.subscription_form import SubscriptionForm

pytestmark = pytest.mark.slow


@pytest.fixture
def seller(open_window):
    return open_window(app.build_services())


def open_deal(person, vms=30, budget_percent=None):
    project = deal_of(vms).project
    person.session.open(project, None)
    person.wait()
    if budget_percent is not None:
        budget = round(person.session.offer_total() * budget_percent / 100)
        person.session.open(with_answers(project, {"budget.net": budget}), None)
        person.wait()


def hardware_prices(percent_of):
    hardware = (part for part in BUNDLED.parts.values() if not isinstance(part, Subscription))
    return [f"{part.id};{part.price.net * percent_of(part) / 100:.2f}" for part in hardware]


def load_list(person, folder, rows, heading="SKU;Selling price"):
    path = folder / "list.csv"
    path.write_text("\n".join((heading, *rows)), encoding="utf-8")
    tool = open_prices_tool(person)
    tool.handle_files([path])
    person.settle(tool)
    return tool


def statement(label):
    assert wait_while(lambda: label.is_pending)
    return label.accessibleDescription() or label.text()


def use_prices(person, tool):
    person.click(tool.price_list.use_button)
    person.settle(tool)
    person.wait()


def stated_total(text):
    return Decimal(re.search(r"→ ([\d,]+) EUR", text)[1].replace(",", ""))


def is_total(person, text):
    return abs(stated_total(text) - person.session.offer_total()) < 1


@pytest.mark.thinned(first=2)
@pytest.mark.parametrize(("seed", "budget_percent"), [(seed, budget) for seed in range(10) for budget in (None, 85)])
def test_the_stated_total_comes_true(seller, tmp_path, seed, budget_percent):
    dice = random.Random(seed)
    open_deal(seller, dice.choice((8, 30, 60)), budget_percent)
    spread = (3, 60, 25)[seed % 3]
    rows = hardware_prices(lambda _: 110 + dice.randint(-spread, spread))
    share = 0.6 if seed % 3 == 2 else 1
    tool = load_list(seller, tmp_path, [row for row in rows if dice.random() < share])
    shown = seller.session.memory.stored.shown
    text = statement(tool.price_list.effect)
    use_prices(seller, tool)
    assert is_total(seller, text)
    assert ("with the same hardware" in text) is has_recorded_hardware(seller.session.assessment, shown)
    budget = seller.session.project.budget.net
    assert ("over the budget" in text) is (budget is not None and seller.session.offer_total() > budget)
    assert seller.session.memory.question is None


def load_dearer_parts(person, folder):
    open_deal(person)
    billed = {line.part for line in person.session.assessment.chosen.bill}
    return load_list(person, folder, hardware_prices(lambda part: 250 if part.id in billed else 100))


def test_the_click_accepts_other_hardware_and_undo_asks_about_it(seller, tmp_path):
    tool = load_dearer_parts(seller, tmp_path)
    text = statement(tool.price_list.effect)
    assert text.endswith("with other hardware")
    seller.click(tool.price_list.rows_button)
    seller.click(tool.price_list.changes_button)
    assert tool.price_list.changes_label.isVisible()
    use_prices(seller, tool)
    assert is_total(seller, text)
    assert seller.session.memory.question is None
    seller.session.undo()
    seller.wait()
    assert seller.session.memory.question is not None


def test_a_click_before_the_statement_accepts_no_hardware(seller, tmp_path):
    tool = load_dearer_parts(seller, tmp_path)
    statement(tool.price_list.effect)
    tool.price_list.report.table.records.reset_checks(check_best=True)
    assert tool.price_list.effect.after.text() == "…"
    tool.price_list.use_button.click()
    seller.settle(tool)
    seller.wait()
    assert seller.session.memory.question is not None


def test_a_missing_markup_is_named_even_without_an_offer(seller, tmp_path):
    page = load_list(seller, tmp_path, ["epyc-4245p;250"], "SKU;Purchase price").price_list
    assert page.form.markup_hint.text() == "A customer offer needs a markup"
    QTest.keyClicks(page.form.markup.control, "15")
    assert wait_while(lambda: page.waiting)
    assert not page.form.markup_hint.isVisible()


def test_a_margin_in_the_offer_replaces_the_markup(seller, tmp_path):
    open_deal(seller)
    seller.session.apply_change(with_answers(seller.session.project, {"offer.margin_percent": 20}), Text("Margin"))
    tool = load_list(seller, tmp_path, hardware_prices(lambda _: 90), "SKU;Purchase price")
    text = statement(tool.price_list.effect)
    use_prices(seller, tool)
    assert is_total(seller, text)


def test_the_renewal_of_the_subscriptions_states_its_total(seller):
    open_deal(seller, budget_percent=85)
    before = seller.session.offer_total()
    tool = open_prices_tool(seller)
    seller.click(tool.parts.terms.renew_button)
    form = tool.findChild(SubscriptionForm)
    for field in form.amounts.values():
        field.setText(str(Decimal(field.text().replace(",", "")) + 20))
    text = statement(form.effect)
    form.save_button.click()
    seller.settle(tool)
    seller.wait()
    assert is_total(seller, text)
    assert seller.session.offer_total() > before


def test_doubts_come_first_also_in_a_currency_without_a_rate(seller, tmp_path):
    rows = ["X-1;Office chair;90", "epyc-4245p;CPU;300", "am5-1u;Server;on request", "M-1;DDR5 RDIMM 32GB ECC;30000000"]
    page = load_list(seller, tmp_path, rows, "SKU;Description;Selling price JPY").price_list
    assert not page.form.markup.isVisible()
    rows = {row.row.part: row for row in page.report.table.records.all_records()}
    assert list(rows)[-2:] == ["am5-1u", "X-1"]
    assert rows["X-1"].doubt is None
    assert rows["M-1"].doubt is not None
    assert rows["M-1"].price_so_far is None, "without a rate, it has no amount in the list's currency"


def test_cancel_returns_to_the_parts_and_saves_nothing(seller, tmp_path):
    tool = load_list(seller, tmp_path, ["epyc-4245p;250"])
    assert not tool.undo_button.isVisible()
    seller.click(tool.close_button)
    assert tool.parts.isVisible()
    assert tool.undo_button.isVisible()
    assert read_settings().catalogue is None
