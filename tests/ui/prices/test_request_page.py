"""A returned request is shown with its amounts, and changes the offer only by what it shows."""

import threading
from datetime import timedelta
from decimal import Decimal

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLabel, QPushButton

from tests.support.deals import deal_of
from tests.support.prices.partner_files import write_whole_quote
from tests.support.prices.returned_requests import SupplierFile
from tests.support.ui.look import visible_defects
from tests.support.ui.tool_scenes import wait_for_tool
from tests.support.ui.waiting import wait_while
from wizard.prices.requests.request_outcome import RequestPricer

pytestmark = pytest.mark.slow


def open_request(person, deal, folder):
    person.session.open(deal.project, None)
    person.wait()
    file = SupplierFile(person.session.make_offer(), folder, price="333.33")
    file.change("Cable", price="on request").change("Memory", remark="<b>only today</b>")
    person.window.tools.open_quote(file.add("<i>Freight</i>", 1, 280).write())
    tool = person.window.tools.current
    wait_for_tool(tool)
    return tool


def shown(tool, key):
    wait_for_tool(tool)
    (label,) = filter(QLabel.isVisible, tool.findChildren(QLabel, f"request-{key}"))
    return Decimal(label.text().replace(",", "").replace("−", "-"))


@pytest.mark.parametrize(
    "create_deal",
    [
        lambda: deal_of(30),
        lambda: deal_of(30).propose_services().terms(discount_percent=Decimal("3.5")),
        lambda: deal_of(30).type_server_price(24_000).send(),
        lambda: deal_of(30, budget__net="60000"),
    ],
    ids=["ordinary", "discount", "sent", "budget"],
)
def test_the_new_total_is_the_total_after_the_click_and_one_undo_takes_it_back(person, tmp_path, create_deal):
    tool = open_request(person, create_deal(), tmp_path)
    before = person.session.project
    assert shown(tool, "so-far") == person.session.offer_total()
    person.write("18.5")
    total = shown(tool, "total")
    cost = shown(tool, "cost")
    assert shown(tool, "so-far") + shown(tool, "change") == total
    person.press("Return")
    assert person.session.project is before
    person.press("Space")
    assert wait_while(lambda: person.window.tools.current is not None)
    person.wait()
    assert person.session.offer_total() == total
    assert person.session.make_offer("internal").costing.cost_net == cost
    assert person.session.project.offer.margin_percent == Decimal("18.5")
    person.session.undo()
    assert person.session.project == before


def test_the_typed_last_day_limits_the_offer(person, tmp_path):
    tool = open_request(person, deal_of(30).terms(margin_percent=15), tmp_path)
    field = tool.request_page.last_day
    field.setText("soon")
    person.click(tool.use_button)
    assert field.hasFocus()
    last_day = person.session.services.today() + timedelta(days=5)
    field.setText(last_day.isoformat())
    wait_for_tool(tool)
    person.click(tool.use_button)
    assert wait_while(lambda: person.window.tools.current is not None)
    person.wait()
    assert person.session.make_offer().valid_until == last_day


@pytest.mark.parametrize("margin", ["", "100", "much"])
def test_the_button_asks_for_a_valid_margin_and_cancel_changes_nothing(person, tmp_path, margin):
    tool = open_request(person, deal_of(30), tmp_path)
    before = person.session.project
    person.write(margin)
    person.click(tool.use_button)
    wait_for_tool(tool)
    assert "margin" in tool.message.text()
    assert person.focus() is tool.request_page.margin
    person.press("Escape")
    assert person.window.tools.current is None
    assert person.session.project is before


def test_the_keyboard_reaches_each_row_and_a_role_is_priced_in_the_background(person, tmp_path, monkeypatch):
    threads = set()
    outcome = RequestPricer.outcome

    def record_thread(pricer, choices):
        threads.add(threading.current_thread())
        return outcome(pricer, choices)

    monkeypatch.setattr(RequestPricer, "outcome", record_thread)
    tool = open_request(person, deal_of(30).terms(margin_percent=20), tmp_path)
    page = tool.request_page
    links = page.findChildren(QPushButton, "request-details")
    (role,) = page.table.roles.values()
    tool.open_button.setFocus()
    for control in (*links, role, page.last_day, page.margin, tool.use_button):
        person.press("Tab")
        assert person.focus() is control
        assert control.accessibleName()
    assert "only today" in links[0].accessibleDescription()
    assert "× Processor" not in person.words(tool)
    links[0].setFocus()
    person.press("Space")
    assert "× Processor" in person.words(tool)
    total = shown(tool, "total")
    role.setFocus()
    person.press("Down")
    assert (shown(tool, "not-offered"), shown(tool, "total")) == (-280, total - 350)
    assert threads
    assert threading.main_thread() not in threads


def test_the_page_quotes_the_supplier_as_plain_text_and_names_our_estimate(person, tmp_path):
    deal = deal_of(30).terms(margin_percent=20)
    estimate = sum(line.net for line in deal.offer.lines if line.is_estimate)
    tool = open_request(person, deal, tmp_path)
    for words in ("<b>only today</b>", "<i>Freight</i>", "“on request”", "≈", f"{estimate:,.2f} that we estimated"):
        assert words in person.words(tool)
    assert {label.textFormat() for label in tool.request_page.findChildren(QLabel)} == {Qt.TextFormat.PlainText}


def test_shift_tab_scrolls_to_the_last_row(person, tmp_path):
    tool = open_request(person, deal_of(30), tmp_path)
    for link in tool.findChildren(QPushButton, "request-details"):
        link.click()
    wait_for_tool(tool)
    (role,) = tool.request_page.table.roles.values()
    assert role.visibleRegion().isEmpty()
    tool.request_page.last_day.setFocus()
    person.press("Shift+Tab")
    assert person.focus() is role
    assert not role.visibleRegion().isEmpty()


def test_another_quote_takes_the_place_of_the_page(person, tmp_path):
    tool = open_request(person, deal_of(30), tmp_path)
    assert not tool.topology.isVisible()
    tool.load_file(write_whole_quote(tmp_path / "quote.csv"))
    wait_for_tool(tool)
    assert tool.topology.isVisible()
    assert tool.use_button.text() == "Use this quote"
    assert "New total" not in person.words(tool)


@pytest.mark.parametrize("code", ["en", "de"])
@pytest.mark.parametrize("width", [984, 1240])
def test_no_text_is_clipped_or_untranslated(person, tmp_path, code, width):
    person.session.set_language(code)
    person.wait()
    tool = open_request(person, deal_of(30).terms(margin_percent=20), tmp_path)
    tool.resize(width, 660)
    wait_for_tool(tool)
    assert tool.width() == width
    assert list(visible_defects(person.window, code)) == []
