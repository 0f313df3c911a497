"""From a distributor's list to a sent binding offer, and the decisions on single rows along the way."""

from dataclasses import replace
from decimal import Decimal
from pathlib import Path

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QAbstractButton, QLineEdit, QPushButton

from tests.support.days import DAY
from tests.support.prices.distributor_list import part_number, write_distributor_list
from tests.support.prices.generated_rows import Row, generate_rows, write_rows
from tests.support.prices.generated_rows import part_number as generated_number
from tests.support.prices.makers import mixed_rows, write_list
from tests.support.prices.partner_files import OWN_PARTS, SLOTS, partner_project, write_own_parts, write_whole_quote
from tests.support.ui.at_offer import open_actions, open_documents, open_row
from tests.support.ui.fakes import Answers
from tests.support.ui.offer_page import items_tab, show_offer_page
from tests.support.ui.prices_tool import choose_by_data, open_prices_tool, report_rows, show_all_rows
from tests.support.ui.waiting import wait_while
from wizard.app import build_services
from wizard.flow.sizing import own_sizer
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answer
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH, Text
from wizard.offer.items.position_edits import add_position, change_terms
from wizard.persistence.projects import read_project
from wizard.ui.files.dialogs import UnsavedChoice
from wizard.ui.state.step_status import first_blocked_step
from wizard.ui.text.parsers import MoneyCodec
from wizard.ui.widgets.collapsible import closed_sections_around

pytestmark = pytest.mark.slow
EXAMPLE = change_terms(read_project(Path("tests/data/deals/vmware-replacement.json")), vendor="Haus & Co")


@pytest.fixture
def person(open_window, tmp_path):
    answers = Answers(directory=tmp_path / "offer", saving=tmp_path / "p.rackwright", leaving=UnsavedChoice.DISCARD)
    person = open_window(replace(build_services(), today=lambda: DAY), answers)
    person.window.resize(1400, 950)
    return person


class CountingUser:
    """Counts each click, each choice in a list or file dialog, and each value typed."""

    def __init__(self, person):
        self.person = person
        self.inputs = 0

    def wait(self):
        self.person.wait()
        tools = self.person.window.tools  # A tool may close itself, or open another.
        assert wait_while(lambda: tools.current and (tools.current.busy or getattr(tools.current, "waiting", False)))
        self.person.wait()

    def click(self, name, *, dialog_inputs=0):
        self.inputs += 1 + dialog_inputs
        self.person.click(self.person.found(QAbstractButton, name))
        self.wait()

    def use_prices(self):
        """Read the announced total first, because only then does the click accept other hardware."""
        effect = self.person.window.tools.current.price_list.effect
        assert wait_while(lambda: effect.is_pending)
        self.click("use-prices")

    def type(self, name, text):
        self.inputs += 2  # a click into the field, and the value
        QTest.keyClicks(self.person.found(QLineEdit, name), text)
        self.wait()


def load_prices(person, project, path):
    person.answers.listing = path
    person.session.open(project, None)
    user = CountingUser(person)
    user.wait()
    user.click(f"step-{StepId.OFFER}")
    user.click("load-prices", dialog_inputs=1)
    return user


def current_row(tab):
    return tab.model.shown_rows()[tab.grid.currentIndex().row()]


def complete_and_send(user):
    """Type the remaining prices, answer what Documents asks, and return the number of inputs until it is sent."""
    person = user.person
    tab = items_tab(person)
    while any(row.needs_price for row in tab.model.top_rows):
        if person.focus() is not tab.grid or not getattr(current_row(tab), "needs_price", False):
            user.click("example-prices")
        user.inputs += 1
        assert user.inputs < 40, "a price that is typed must replace the example"
        row = current_row(tab)
        person.write(f"{row.price + 1}")
        person.press("Return")
        user.wait()
    user.click("tab-documents")
    user.click("offer.mode-binding")
    assert not person.found(QPushButton, "main-action").isEnabled()
    if "Enter the warranty" in open_actions(person):
        user.inputs += 2
        person.fill("offer.warranty", "3 years, next business day")
        user.wait()
    for name in ("decline-cheaper-parts", "confirm-cables", "confirm-accessories", "confirm-subscriptions"):
        buttons = person.window.findChildren(QPushButton, name)
        if any(closed_sections_around(button) is not None for button in buttons):
            user.inputs += not any(button.isVisible() for button in buttons)  # Its form is opened first.
            user.click(name)
    assert open_actions(person) == [], person.words()
    user.click("main-action", dialog_inputs=1)
    (revision,) = person.session.project.revisions
    assert revision.mode == "binding"
    assert "Revision A (sent)" in person.words()
    assert not person.session.make_offer().indicative
    assert list(person.answers.directory.glob("*.pdf"))
    assert person.answers.shown_faults == []
    return user.inputs


def send_binding_offer(person, price_list, rate=None):
    """Return the number of inputs from the open example to its sent binding offer."""
    user = load_prices(person, EXAMPLE, price_list)
    user.type("map-markup_percent", "12")
    user.use_prices()
    if rate is not None:
        user.click("missing-rate")
        user.type("rate-EUR-value", rate)
        for name in ("rate-EUR", "save-catalogue", "close-tool"):
            user.click(name)
    return complete_and_send(user)


def test_typed_prices_are_sent_in_at_most_25_inputs(person):
    person.session.open(partner_project(), None)
    user = CountingUser(person)
    user.click(f"step-{StepId.OFFER}")
    assert complete_and_send(user) <= 25


def test_own_barebones_are_sent_in_at_most_30_inputs(person, tmp_path):
    user = load_prices(person, partner_project(), write_own_parts(tmp_path / "list.csv"))
    user.type("map-markup_percent", "18")
    data = person.window.tools.current.price_list.report.data
    for number, slots in SLOTS.items():
        user.click(f"decide-{number}")
        assert data.form.accessibleName().startswith(number)
        for name, count in slots.items():
            user.inputs += 2
            QTest.keyClicks(data.form.controls[name].edit, str(count))
    user.wait()
    user.use_prices()
    assert person.window.tools.current is None
    assert complete_and_send(user) <= 30
    numbers = {(line.group, line.article.number) for line in person.session.make_offer().lines}
    assert {("nodes", "X-1"), ("network", "L-25")} <= numbers


def test_a_whole_quote_is_sent_in_at_most_16_inputs(person, tmp_path):
    with_switches = with_answer(partner_project(), "preferences.topology", "hci-ceph")
    user = load_prices(person, with_switches, write_whole_quote(tmp_path / "quote.csv"))
    user.wait()
    tool = person.window.tools.current
    assert [row.block.role for row in tool.rows] == ["nodes", "backup", "switches", "cables"]
    assert person.focus() is tool.markup
    user.inputs += 1
    person.write("18")
    user.click("use-quote")
    assert complete_and_send(user) <= 16
    assert person.session.make_offer().design.configuration.backup.servers.chassis.part.name == "Exempla B2 Server"


def test_a_cheaper_design_is_named_before_sending_and_can_be_taken(person, tmp_path):
    tool = open_list(person, write_own_parts(tmp_path / "list.csv", [row for row in OWN_PARTS if row[0] != "S-4"]))
    for number, slots in SLOTS.items():
        tool.price_list.form.set_part_data(number, slots)
    QTest.keyClicks(person.found(QLineEdit, "map-markup_percent"), "18")
    person.settle(tool)
    person.click(tool.price_list.use_button)
    person.settle(tool)
    person.click(tool.close_button)
    show_offer_page(person, with_answer(partner_project(), "preferences.only_own_parts", True))
    total = person.session.offer_total()
    saving = open_documents(person).card.prices.gap_check.gap.saving_net
    assert f"lacks parts that would save about {round(saving):,} EUR" in open_row(person, "prices")
    assert not person.found(QPushButton, "main-action").isEnabled()
    CountingUser(person).click("use-cheaper-parts")
    assert person.session.offer_total() == total - saving


def test_a_binding_offer_is_sent_in_at_most_25_inputs(person, tmp_path):
    assert send_binding_offer(person, write_distributor_list(tmp_path / "list.csv")) <= 25


@pytest.mark.parametrize(("currency", "rate"), [("EUR", None), ("USD", "1.17")])
def test_a_list_of_three_makers_is_sent_in_24_inputs_and_six_for_a_rate(person, tmp_path, currency, rate):
    inputs = send_binding_offer(person, write_list(tmp_path / "list.csv", mixed_rows(), currency), rate)
    assert inputs <= 24 + 6 * bool(rate)
    assert person.session.project.revisions[0].currency == currency
    subscription = next(line for line in person.session.make_offer().lines if "pve-standard" in line.part)
    sockets = int(subscription.part[-1])
    assert subscription.unit_net == 550 * sockets * Decimal(rate or 1)


def test_the_rate_is_asked_for_where_the_result_would_be_and_a_new_budget_is_in_dollars(person, tmp_path):
    tool = open_list(person, write_list(tmp_path / "list.csv", mixed_rows(), "USD"))
    assert "makes USD the currency of the catalogue" in tool.price_list.remarks.text()
    person.click(tool.price_list.use_button)
    person.settle(tool)
    person.click(tool.close_button)
    person.session.open(with_answer(EXAMPLE, "budget.net", None), None)
    user = CountingUser(person)
    user.click(f"step-{StepId.OFFER}")
    assert "An exchange rate (1 EUR = … USD) is needed for" in person.words()
    assert first_blocked_step(person.session) is None
    user.click("missing-rate")
    user.type("rate-EUR-value", "117")
    user.click("rate-EUR")
    assert "1 EUR = 117 USD is implausible" in person.words(person.window.tools.current)
    person.found(QLineEdit, "rate-EUR-value").setText("1.17")
    user.click("rate-EUR")
    user.click("save-catalogue")
    user.click("close-tool")
    assert "converted at 1 EUR = 1.17 USD" in person.words()
    person.session.apply_change(with_answer(person.session.project, "budget.net", Decimal(200_000)), Text("Budget"))
    assert person.session.project.budget.currency == "USD"


def test_amounts_entered_before_the_first_list_in_dollars_are_converted(person, tmp_path):
    person.session.open(add_position(EXAMPLE, "Delivery", unit_net=100), None)
    user = CountingUser(person)
    tool = open_list(person, write_list(tmp_path / "list.csv", mixed_rows(), "USD"))
    person.click(tool.price_list.use_button)
    user.wait()
    assert person.session.sizing.lacks_rate
    assert person.session.project.offer.positions[-1].unit_net == 100
    user.click("close-tool")
    user.click(f"step-{StepId.OFFER}")
    user.click("missing-rate")
    user.type("rate-EUR-value", "1.17")
    user.click("rate-EUR")
    user.click("save-catalogue")
    user.click("close-tool")
    assert person.session.project.offer.positions[-1].unit_net == 117
    assert "were converted to USD at 1 EUR = 1.17 USD" in person.window.view.status.text()
    assert MoneyCodec().parse("$1,200", ENGLISH) == 1200
    with pytest.raises(InputFault, match="without “€”"):
        MoneyCodec().parse("€500", ENGLISH)


def open_list(person, path):
    tool = open_prices_tool(person)
    tool.handle_files([path])
    person.settle(tool)
    show_all_rows(person, tool)
    return tool


def select_row(tool, number):
    table = tool.price_list.report.table
    table.selectRow([part for part, _ in report_rows(tool)].index(number))
    return table


def test_only_ticked_rows_are_imported(person, tmp_path):
    tool = open_list(person, write_distributor_list(tmp_path / "list.csv"))
    assert {outcome for _, outcome in report_rows(tool)} == {"Proposed", "Unknown part"}
    assert tool.price_list.headline.text() == "19 of 49 prices were recognised"
    table = select_row(tool, part_number("9454P"))
    assert [table.currentIndex().siblingAtColumn(n).data() for n in (2, 3)] == ["AMD EPYC 9454P 48C tray", "3,107.29"]
    box = table.visualRect(table.currentIndex().siblingAtColumn(0))
    QTest.mouseClick(table.viewport(), Qt.MouseButton.LeftButton, pos=QPoint(box.left() + 10, box.center().y()))
    QTest.keyClick(select_row(tool, part_number("RDIMM 64GB")), Qt.Key.Key_Space)
    QTest.keyClicks(person.found(QLineEdit, "map-markup_percent"), "10")
    person.settle(tool)
    assert table.viewport().height() >= 8 * table.rowHeight(0)
    assert tool.price_list.verticalScrollBar().maximum() == 0
    person.click(tool.price_list.use_button)
    person.settle(tool)
    parts = own_sizer().catalogue.parts
    assert parts["epyc-9454p"].price.indicative
    assert (parts["ram-rdimm-64"].number, parts["ram-rdimm-64"].price.net) == (part_number("Modul"), Decimal("1970.51"))
    (mapping,) = own_sizer().catalogue.price_lists
    assert len(mapping.aliases) + len(mapping.accepted) == 17


def test_a_contradiction_is_named_and_a_queried_row_can_be_confirmed(person, tmp_path):
    path = tmp_path / "list.csv"
    path.write_text("SKU;Bezeichnung;Netto\nepyc-8224p;CPU;0,01\nX-1;DDR5 RDIMM 32GB ECC;700\n", encoding="utf-8")
    tool = open_list(person, path)
    assignment = tool.price_list.report.assignment
    select_row(tool, "X-1")
    assert assignment.group_combo.currentData() == "memory"
    choose_by_data(assignment.part_combo, "ram-rdimm-64")
    assert "capacity in GB: 32 in the row, 64 for the part" in assignment.message.text()
    assert assignment.button.text() == "Assign anyway"
    person.click(person.found(QPushButton, "check-proposals"))
    assert not tool.price_list.use_button.isEnabled()
    QTest.keyClick(select_row(tool, "epyc-8224p"), Qt.Key.Key_Space)
    person.click(tool.price_list.use_button)
    person.settle(tool)
    assert own_sizer().catalogue.parts["ram-rdimm-32"].price.indicative
    assert own_sizer().catalogue.parts["epyc-8224p"].price.net == Decimal("0.01")


def test_a_server_is_changed_in_its_row_from_the_keyboard(person, tmp_path):
    rows = [row for row in generate_rows("distributor", 0) if row.group != "platforms"]
    rows.append(Row("Lenovo", "ThinkSystem SR645 V3 Server, 1U, 10x 2.5in SAS/SATA", 5900, "", {}))
    tool = open_list(person, write_rows(tmp_path / "list.csv", rows))
    report = tool.price_list.report
    number = generated_number(len(rows) - 1)
    assert not report.data.isVisible()
    QTest.keyClick(select_row(tool, number), Qt.Key.Key_F2)
    QTest.keyClick(report.data.form.controls["roles"].boxes["backup"], Qt.Key.Key_Space)
    person.settle(tool)
    assert str(report.table.current_row().taken_for.text) == "Node, 10 SAS/SATA bays"
    assert report.data.isVisible()
    select_row(tool, generated_number(0))
    assert not report.data.isVisible()
    person.click(tool.price_list.use_button)
    person.settle(tool)
    assert [server.roles for server in own_sizer().catalogue.platforms if server.number == number] == [("compute",)]
    assert tool.parts.filter_combo.currentText() == "Your parts"
