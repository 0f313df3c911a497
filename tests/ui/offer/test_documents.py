"""The way from Prices to Documents, and the open points that lead back."""

from datetime import date
from functools import partial

import openpyxl
import pytest
from PySide6.QtCore import QEvent, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLabel, QPushButton, QWidget

from tests.support.ui.at_offer import click_tab, current_offer_page, open_actions, open_documents, open_row
from tests.support.ui.offer_page import edit_cell, items_tab
from tests.support.ui.person import Person
from tests.support.ui.waiting import wait_while
from wizard.flow.steps import StepId, new_project
from wizard.model.values.text import ENGLISH, Text
from wizard.offer.items.position_edits import enter_value
from wizard.prices.catalogue.part_edits import renew_subscription_prices
from wizard.ui.offer.catalogue_change import save_catalogue_change
from wizard.ui.offer.items.grid_model import COLUMN_NUMBERS

pytestmark = pytest.mark.slow


def click(person: Person, name: str) -> None:
    person.click(person.found(QPushButton, name))
    person.wait()


def make_binding(person: Person) -> None:
    person.open_document()
    click(person, "offer.mode-binding")


def is_red(widget: QWidget) -> bool:
    return widget.property("role") == "error" or widget.property("level") == "blocker" or widget.property("invalid")


def test_a_typed_list_and_only_next_end_at_the_bill_in_pdf_and_excel(person: Person) -> None:
    person.session.open(new_project("en"), None)
    person.go(StepId.WORKLOAD)
    for text in ("Servers", "12", "4", "16"):
        person.write(text)
        person.press("Tab")
    person.write("200")
    person.press("Return")
    assert [group.count for group in person.session.project.workload.groups] == [12]
    for _ in StepId:
        person.click(person.window.view.next_button)
        person.wait()
        assert not [widget for widget in person.window.findChildren(QWidget) if widget.isVisible() and is_red(widget)]
    assert person.found(QPushButton, "document-bill").isChecked()
    assert "need an answer" not in person.words(person.window)
    assert person.found(QPushButton, "main-action").text() == "Save PDF and Excel …"
    click(person, "main-action")
    pdf, book = sorted(person.answers.directory.iterdir())
    assert pdf.read_bytes().startswith(b"%PDF")
    assert openpyxl.load_workbook(book).sheetnames[0] == "Bill"
    assert person.session.project.revisions == ()


def test_a_double_click_on_next_and_a_held_enter_never_finalise(person: Person) -> None:
    view = person.window.view
    footer = open_documents(person).footer
    footer._guard.setInterval(600_000)  # A busy machine must not end it early.
    person.click(view.back_button)
    place = view.next_button.mapTo(person.window, view.next_button.rect().center())

    def click_there() -> None:
        QTest.mouseClick(person.window.windowHandle(), Qt.MouseButton.LeftButton, pos=place)
        person.wait()

    click_there()
    click_there()
    person.click(view.back_button)
    view.next_button.setFocus()
    for _ in range(2):
        person.press("Return")
    footer.main_button.setFocus()
    held = QKeyEvent(QEvent.Type.KeyPress, Qt.Key.Key_Return, Qt.KeyboardModifier.NoModifier, "\r", True)
    QApplication.sendEvent(person.focus(), held)
    footer._guard.timeout.emit()
    person.go(StepId.BUDGET)
    person.session.navigation.documents_requested.emit()  # as the tender tool's Next does
    person.wait()
    click_there()
    assert person.answers.initial_folders == []
    footer._guard.timeout.emit()
    person.answers.directory = None
    click_there()
    assert person.answers.initial_folders == [""], "a later click there starts finalising"


def test_a_sale_below_cost_shows_no_cost_in_documents_and_is_settled_in_prices(person: Person) -> None:
    edit_cell(person, 0, "purchase_net", "7777.77")
    edit_cell(person, 0, "unit_net", "1000")
    edit_cell(person, 1, "purchase_net", "777.77 each")  # is refused
    make_binding(person)
    texts = [open_row(person, row) for row in ("advice", "accessories", "prices")]
    texts.append(person.words(person.window))
    for widget in filter(QWidget.isVisible, person.window.findChildren(QWidget)):
        texts += (widget.toolTip(), widget.accessibleName(), widget.accessibleDescription())
    shown = "\n".join(texts)
    for secret in ("777.77", "margin", "purchase price", "below cost"):
        assert [line for line in shown.splitlines() if secret in line.casefold()] == []
    click(person, "open-inputs")
    click(person, "give-up")
    assert "Check the prices" in open_actions(person)
    click(person, "check-prices")
    assert person.focus() is person.line("offer.margin_reason")
    for word in ("First", " order"):
        person.write(word)
        person.wait()
    assert person.session.project.offer.margin_reason == "First order"
    assert "Check the prices" not in open_actions(person)


def test_the_missing_price_is_that_of_the_part_and_not_of_its_server(person: Person) -> None:
    tab = items_tab(person)
    parts = tab.model.top_rows[0].parts
    missing = parts[2]
    for row, part in enumerate(parts):
        if part is not missing:
            edit_cell(person, row, "unit_net", "500")
    tab.grid.focus_row(0)
    person.press("Space")
    assert tab.model.top_rows[0].key not in tab.model.open_keys
    make_binding(person)
    click(person, "enter-prices")
    assert person.focus() is tab.grid
    assert (tab.current_row().key, tab.grid.currentIndex().column()) == (missing.key, COLUMN_NUMBERS["unit_net"])


def test_the_confirmation_keeps_the_estimates_or_takes_off_the_amount_that_it_names(person: Person) -> None:
    edit_cell(person, 0, "unit_net", "3000")
    person.fill("offer.discount_percent", "10")
    make_binding(person)
    total = person.session.offer_total()
    answer = person.found(QPushButton, "confirm-accessories").text()
    click(person, "keep-estimates")
    assert "Confirm what the prices include" not in open_actions(person)
    assert person.session.offer_total() == total
    person.session.undo()
    person.wait()
    click(person, "confirm-accessories")
    assert "Confirm what the prices include" not in open_actions(person)
    assert answer == f"Yes, −{total - person.session.offer_total():,.2f} EUR"


def test_a_former_list_price_follows_the_list_by_the_amount_that_its_button_names(person: Person) -> None:
    session = person.session
    offer = session.make_offer("internal")
    line = next(line for line in offer.lines if line.part.startswith("pve-"))
    session.apply_change(enter_value(session.project, line, "unit_net", line.unit_net, offer.date), Text("Step"))
    amounts = {line.part: line.unit_net + 30}
    renew = partial(renew_subscription_prices, amounts=amounts, valid_until=date.max, on=offer.date, language=ENGLISH)
    save_catalogue_change(session, renew, Text("Step"))
    person.wait()
    make_binding(person)
    total = session.offer_total()
    rise = 30 * line.quantity * offer.years
    assert person.found(QPushButton, "use-list-prices").text() == f"Use the list prices · +{rise:,.2f} EUR"
    click(person, "use-list-prices")
    assert session.offer_total() == total + rise
    assert "the list price is now" not in person.words(person.window)


def test_a_returned_request_is_loaded_as_costs(person: Person) -> None:
    open_documents(person, "request").card.files.options.kind_checkboxes["pdf"].click()
    click(person, "main-action")
    (path,) = person.window.exports.written_files
    book = openpyxl.load_workbook(path, data_only=True)
    total = 0
    for row in range(4, book.active.max_row + 1):
        if quantity := book.active[f"I{row}"].value:
            book.active[f"L{row}"] = 100
            total += 100 * quantity
    book.save(path)
    person.answers.listing = path
    click_tab(person, "prices")
    click(person, "load-prices")
    tools = person.window.tools
    assert wait_while(lambda: getattr(tools.current, "request_page", None) is None or tools.current.busy)
    tools.current.request_page.margin.setText("18")
    person.click(tools.current.use_button)
    assert wait_while(lambda: tools.current is not None)
    person.wait()
    costs = person.session.make_offer("internal").costing.lines
    assert sum(line.cost_net or 0 for line in costs) == total > 0
    assert person.focus() is items_tab(person).grid


def test_tab_reaches_every_control_of_both_tabs_in_the_order_of_their_blocks(person: Person) -> None:
    make_binding(person)
    page = current_offer_page(person)
    documents = page.documents
    prices = items_tab(person)
    for key, blocks in (
        ("documents", (documents.tiles, *documents.card.rows, documents.preview, documents.footer)),
        ("prices", (prices.grid.parentWidget(), prices.totals, prices.margin)),
    ):
        click_tab(person, key)
        visited = []
        while person.focus() not in visited:
            visited.append(person.focus())
            person.press("Tab")
        assert person.focus() is visited[0], "Tab leaves the page and comes round"
        owners = [number for widget in visited for number, block in enumerate(blocks) if block.isAncestorOf(widget)]
        assert owners == sorted(owners)
        buttons = {button for block in blocks for button in block.findChildren(QPushButton)}
        assert {button for button in buttons if button.isVisible() and button.isEnabled()} <= set(visited)


def test_the_slides_are_one_file_and_record_no_revision(person: Person) -> None:
    open_documents(person)
    person.open_document("slides")
    assert person.found(QPushButton, "main-action").text() == "Save PowerPoint …"
    click(person, "main-action")
    assert [path.suffix for path in person.answers.directory.iterdir()] == [".pptx"]
    assert person.session.project.revisions == ()


def test_the_preview_of_the_slides_is_a_list_of_their_titles(person: Person) -> None:
    preview = open_documents(person).preview
    person.open_document("slides")
    assert wait_while(lambda: preview.busy)
    titles = preview.findChildren(QLabel, "slide-title")
    assert titles[0].text() == person.session.project.title
    assert preview.status.text().split() == [str(len(titles)), "slides"]
    assert preview.findChildren(QLabel, "preview-page") == []
    assert not preview.findChild(QPushButton, "preview-larger").isVisible()
    person.open_document("bill")
    assert wait_while(lambda: preview.busy)
    assert preview.findChildren(QLabel, "preview-page")
    assert preview.findChild(QPushButton, "preview-larger").isVisible()


def test_f1_opens_the_page_on_documents(person: Person) -> None:
    open_documents(person)
    person.press("F1")
    assert person.window.guide.page_list.currentItem().text() == "Documents"
    person.window.guide.close()
