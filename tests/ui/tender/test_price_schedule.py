"""The Price schedule tab, from the buyer's file to the sent bid."""

from dataclasses import replace
from datetime import date

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QGuiApplication
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QPushButton

from tests.support.days import DAY
from tests.support.documents.reading import pdf_text
from tests.support.tender.bids import sizer_with_firm_prices
from tests.support.tender.schedules import (
    HEADER,
    PROJECT,
    TOWN_POSITIONS,
    block_named,
    row_named,
    stored_values,
    write_form,
    write_town_form,
)
from tests.support.ui import fakes
from tests.support.ui.at_offer import finalise, open_documents
from tests.support.ui.tender_tool import (
    EXAMPLE,
    blockers,
    click_button,
    open_requirement_list,
    short_debounce,  # noqa: F401
    wait_until_idle,
)
from wizard.app import build_services
from wizard.model.inputs.revisions import is_unchanged_since_sent
from wizard.model.values.text import Text
from wizard.offer.items.position_edits import change_position, change_terms
from wizard.persistence.projects import read_project
from wizard.tender.schedule.choices import offer_unit_of
from wizard.tender.service import TenderService

pytestmark = pytest.mark.slow


def open_tool(open_window, project, path, services=None):
    services = replace(services or build_services(), today=lambda: DAY)
    person = open_window(services, fakes.Answers(directory=path.parent / "bid", picking=path))
    person.session.open(project, None)
    person.wait()
    person.press("Ctrl+Shift+T")
    return person, open_requirement_list(person)


def choose(person, page, start):
    next(action for action in page.menu.actions() if action.text().startswith(start)).trigger()
    page.menu.close()
    wait_until_idle(person)


def type_price(person, table, text):
    QTest.keyClick(table, text[0])
    editor = table.indexWidget(table.currentIndex())
    QTest.keyClicks(editor, text[1:])
    QTest.keyClick(editor, Qt.Key.Key_Return)
    person.rest()
    wait_until_idle(person)


def test_a_schedule_is_completed_by_keyboard(open_window, tmp_path):
    person, tool = open_tool(open_window, PROJECT, write_town_form(tmp_path / "form.xlsx"))
    page = tool.schedule
    assert page.isVisible()
    assert not tool.tabs[0].isVisible(), "the file has no requirements"
    assert [line.amount for line in page.totals.lines[1:3]] == ["280.00", "0.20"]
    assert page.table.current.position.name == "3.2"
    type_price(person, page.table, "900")
    assert page.position.lines[-1][:2] == ("Unit price, for cell E11", "900.00")
    page.position.copy_button.click()
    assert QGuiApplication.clipboard().text() == "900.00"

    QTest.keyClick(page.table, Qt.Key.Key_Down)
    QTest.keyClick(page.table, Qt.Key.Key_Return)
    choose(person, page, "The price of one node")
    QTest.keyClick(page.table, Qt.Key.Key_Down)
    QTest.keyClick(page.table, Qt.Key.Key_Space)
    choose(person, page, "Leave empty")
    click_button(person, "choose-position")
    choose(person, page, "3.1")
    assert page.totals.lines[1].amount == "0.00"
    assert "only proposed" in blockers(tool)

    tool.tabs[2].click()
    assert tool.next_button.text() == "Use these prices"
    person.click(tool.next_button)
    wait_until_idle(person)
    assert tool.checklist.isVisible()
    assert "price schedule" not in blockers(tool)
    assert [line.text[:31] for line in tool.checklist.schedule.lines] == [
        "You leave these positions empty",
        "The prices that you entered in ",
        "Fill in yourself: Bieter; Einze",
    ]
    tool.reject()
    person.window.tools.shut_down()


def test_a_separate_schedule_joins_the_list_and_can_be_left_to_the_bidder(open_window, tmp_path):
    buyer_list = tmp_path / "list.csv"
    buyer_list.write_text("Nr;Art;Anforderung;Antwort\n1;A;Mindestens 3 Server;\n", encoding="utf-8")
    person, tool = open_tool(open_window, PROJECT, buyer_list)
    tool.handle_files([write_town_form(tmp_path / "form.xlsx")])
    wait_until_idle(person)
    assert "1 requirement and 10 positions (list.csv, form.xlsx)" in tool.header.lead.text()
    person.click(tool.columns_button)
    tool.schedule_columns.form.assign_column("Einheit", "")
    wait_until_idle(person)
    assert tool.shown.schedule.form.positions[0].unit_words == ""
    tool.schedule_columns.accept()
    click_button(person, "schedule-by-hand")
    assert "price schedule" not in blockers(tool)
    assert [file.title.template for file in tool.bundle.files][:2] == ["Offer", "Price sheet"]
    tool.reject()
    person.window.tools.shut_down()


def test_a_sent_bid_restores_its_filled_form(open_window, tmp_path):
    sizer = sizer_with_firm_prices()
    services = replace(build_services(), size=sizer.size, tender=TenderService(sizer.size))
    project = change_terms(read_project(EXAMPLE), vendor="Bieter GmbH", binding_until=date(2027, 2, 28))
    path = write_form(
        tmp_path / "form.xlsx", {"Form": [HEADER, ["1", "Gesamtleistung", 997, "pauschal", None, "=C2*E2"]]}
    )
    person, tool = open_tool(open_window, project, path, services)
    click_button(person, "buyers-quantity")
    person.click(tool.next_button)
    wait_until_idle(person)
    total = tool.shown.schedule.total
    person.click(tool.next_button)
    person.wait()
    open_documents(person)
    finalise(person)
    (revision,) = person.session.project.revisions
    (sent,) = (tmp_path / "bid").glob("*/upload/*form.xlsx")
    assert stored_values(sent.read_bytes())["Form"]["F2"].value == float(total)
    assert total != revision.total_net
    assert "Wegen der gerundeten Einzelpreise" in " ".join(
        pdf_text(next(sent.parent.glob("*.pdf")).read_bytes()).split()
    )
    restored = services.export_revision(person.session.path, revision, tmp_path / "again")
    assert next(file for file in restored if file.name == sent.name).read_bytes() == sent.read_bytes()
    person.window.tools.shut_down()


def test_finalising_after_a_price_change_starts_no_revision(open_window, tmp_path):
    sizer = sizer_with_firm_prices()
    services = replace(build_services(), size=sizer.size, tender=TenderService(sizer.size))
    project = change_terms(read_project(EXAMPLE), vendor="Bieter GmbH", binding_until=date(2027, 2, 28))
    rows = [HEADER, ["1", "Gesamtleistung", 1, "pauschal"], ["2", "Option: weiterer Server", 1, "Stück"]]
    person, tool = open_tool(open_window, project, write_form(tmp_path / "form.xlsx", {"Form": rows}), services)
    session = person.session
    schedule = tool.shown.schedule
    tool.schedule._editor.apply(offer_unit_of, row_named(schedule, "2"), block_named(schedule, "nodes"))
    wait_until_idle(person)
    before = row_named(tool.shown.schedule, "2").prices[0].price
    person.click(tool.next_button)
    wait_until_idle(person)
    person.click(tool.next_button)
    person.wait()
    chassis = schedule.offer.lines[0]
    session.apply_change(change_position(session.project, chassis, unit_net=chassis.unit_net + 100), Text("Step"))
    person.wait()
    open_documents(person)
    finalise(person)
    assert is_unchanged_since_sent(session.project)
    (option,) = (item for item in session.project.revisions[0].positions if item.key.startswith("schedule-"))
    assert option.unit_net == before + 100
    person.window.tools.shut_down()


def test_a_summary_is_marked_and_a_term_entered(open_window, tmp_path):
    summary = [["Ref", "Description", "Total price"], ["A", "Lot 1"]]
    sheets = {"Summary": summary, "Form": [HEADER, ["1", "Subskription Virtualisierung", 3, "Stück"]]}
    person, tool = open_tool(open_window, PROJECT, write_form(tmp_path / "form.xlsx", sheets))
    page = tool.schedule
    click_button(person, "mark-summary")
    assert [row.position.name for row in page.schedule.rows] == ["1"]
    click_button(person, "enter-term")
    choose(person, page, "3 years")
    assert page.schedule.rows[0].state == "differs"
    click_button(person, "no-summary")
    assert len(page.schedule.rows) == 2
    person.window.tools.shut_down()


def test_misread_lines_are_set_aside_and_a_position_becomes_an_option(open_window, tmp_path):
    rows = [["Last year’s prices included VAT."], ["Those prices were in CHF."], HEADER, *TOWN_POSITIONS]
    person, tool = open_tool(open_window, PROJECT, write_form(tmp_path / "form.xlsx", {"Form": rows}))
    page = tool.schedule
    assert "“Last year’s prices included VAT” asks for prices including tax" in page.notice.text()
    page.refused_lines.findChild(QPushButton, "misread-line").click()
    person.rest()
    wait_until_idle(person)
    assert "asks for CHF" in page.strip.label.text()
    click_button(person, "misread-currency")
    assert page.schedule.prices
    assert [quote.is_misread for quote in page.lines.quoted] == [True, True]

    assert page.table.current.position.name == "3.2"
    QTest.keyClick(page.table, Qt.Key.Key_Return)
    choose(person, page, "This position is an option")
    assert (page.table.current.position.name, page.table.current.position.is_option) == ("3.2", True)
    person.window.tools.shut_down()
