"""The offer page with the real commercial model: editing items in cells, PDF preview, cancelled export."""

from __future__ import annotations

import time
from collections.abc import Callable
from dataclasses import replace
from decimal import Decimal
from pathlib import Path

import pypdfium2
import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLabel, QPushButton, QWidget

from tests.support.days import DAY
from tests.support.features import SIZER, project_with
from tests.support.ui import fakes
from tests.support.ui.at_offer import current_offer_page, open_documents
from tests.support.ui.offer_page import (
    add_item,
    cell_text,
    choose_action,
    edit_cell,
    item_cells,
    items_tab,
    select_item,
    total_text,
)
from tests.support.ui.offer_totals import assert_totals_match_json
from tests.support.ui.person import Person
from wizard.checkpoint import checkpoint
from wizard.documents.offer.commercial.bill import items_table
from wizard.documents.offer.document import offer_source
from wizard.documents.wording.formatting import Formatter
from wizard.flow.export_options import Order
from wizard.flow.offers import make_offer
from wizard.flow.steps import StepId
from wizard.model.sales.offer import Offer
from wizard.model.values.text import ENGLISH, Language
from wizard.offer.editing.grid_headings import HeadingRow
from wizard.ui.offer.items.grid_model import COLUMN_NUMBERS, GRID_COLUMNS

OpenWindow = Callable[..., Person]


def parse_amount(text: str) -> Decimal:
    return Decimal(text.replace(",", "").split("\xa0")[0])


SUBSCRIPTION = -1
"""The row of an item whose quantity can be typed."""


@pytest.mark.slow
def test_quantity_text_price_and_discount_are_edited_in_their_cells(person: Person) -> None:
    before = parse_amount(total_text(person))
    unit_price = parse_amount(cell_text(person, SUBSCRIPTION, "unit_net"))
    quantity = int(cell_text(person, SUBSCRIPTION, "quantity"))
    assessment = person.session.assessment
    edit_cell(person, SUBSCRIPTION, "quantity", str(quantity + 1))
    assert cell_text(person, SUBSCRIPTION, "quantity") == str(quantity + 1)
    assert parse_amount(total_text(person)) > before + unit_price  # for several years
    edit_cell(person, 0, "selling_discount_percent", "10 %")
    assert cell_text(person, 0, "selling_discount_percent") == "10\xa0%"
    edit_cell(person, 0, "text", "Server <b>& =cmd</b> 😀")
    assert cell_text(person, 0, "text").startswith("Server <b>& =cmd</b> 😀")
    # The recommendation is unchanged.
    assert person.session.assessment is not None
    assert assessment is not None
    assert person.session.assessment.best is not None
    assert assessment.best is not None
    assert person.session.assessment.best.id is assessment.best.id
    assert person.session.assessment.best.design.nodes == assessment.best.design.nodes
    for _ in range(3):
        person.press("Ctrl+Z")
    person.wait()
    assert parse_amount(total_text(person)) == before
    assert person.session.project.offer.edits == ()


@pytest.mark.slow
def test_the_headline_total_and_section_subtotals_match_the_bill(person: Person) -> None:
    before = total_text(person)
    edit_cell(person, 0, "selling_discount_percent", "10")
    assert total_text(person) != before
    assert parse_amount(person.price()) == round(Decimal(assert_totals_match_json(person)["total_net"]))


@pytest.mark.slow
def test_a_new_item_is_scrolled_into_view_and_focused(person: Person) -> None:
    person.window.resize(1366, 768)
    person.rest()
    assert current_offer_page(person).verticalScrollBar().value() == 0
    select_item(person, 0)
    add_item(person, "installation")
    view = items_tab(person).grid
    person.qtbot.waitUntil(lambda: not view.visibleRegion().isEmpty())
    rect = view.visualRect(view.currentIndex())
    assert view.currentIndex().data() == "Installation and commissioning"
    assert person.session.project.offer.positions[-1].text == "Installation und Inbetriebnahme"
    assert view.viewport().visibleRegion().contains(rect.center())
    assert person.focus() is view


@pytest.mark.slow
def test_an_optional_item_is_excluded_from_the_total(person: Person) -> None:
    before = parse_amount(total_text(person))
    net = parse_amount(cell_text(person, 0, "once_net"))
    net += next(line.net for line in person.session.make_offer().lines if line.is_estimate)  # It goes with its server.
    select_item(person, 0)
    person.click(person.found(QPushButton, "position-details"))
    person.choose(f"offer.position.{items_tab(person).current_row().key}.kind", "optional")
    person.wait()
    assert cell_text(person, 0, "text").casefold().startswith("option")
    assert parse_amount(total_text(person)) == before - net
    choose_action(person, 0, "Reset")
    assert parse_amount(total_text(person)) == before


@pytest.mark.slow
def test_a_rejected_value_stays_in_its_cell_with_the_reason(person: Person) -> None:
    before = cell_text(person, SUBSCRIPTION, "quantity")
    edit_cell(person, SUBSCRIPTION, "quantity", "many")
    notice = person.found(QWidget, "refused")
    assert "“many” is not a number" in notice.accessibleName()
    assert cell_text(person, SUBSCRIPTION, "quantity") == "many"
    edit_cell(person, 0, "selling_discount_percent", "120")
    assert "“120”: at most 100" in notice.accessibleName()
    assert cell_text(person, 0, "selling_discount_percent") == "120"
    # Correcting, discarding or undoing the invalid text each clears it completely.
    edit_cell(person, SUBSCRIPTION, "quantity", "7")
    assert cell_text(person, SUBSCRIPTION, "quantity") == "7"
    person.click(person.found(QPushButton, "give-up"))
    assert not notice.isVisible()
    assert cell_text(person, 0, "selling_discount_percent") == "–"
    edit_cell(person, SUBSCRIPTION, "quantity", "1e9")
    assert cell_text(person, SUBSCRIPTION, "quantity") == "1e9"
    person.press("Ctrl+Z")
    assert cell_text(person, SUBSCRIPTION, "quantity") == "7"
    person.press("Ctrl+Z")
    person.wait()
    assert cell_text(person, SUBSCRIPTION, "quantity") == before


@pytest.mark.slow
def test_services_are_added_and_items_removed(person: Person) -> None:
    rows = len(item_cells(person, "text"))
    add_item(person, "installation")
    assert len(item_cells(person, "text")) == rows + 1
    row = next(n for n in range(rows + 1) if "Installation" in cell_text(person, n, "text"))
    edit_cell(person, row, "quantity", "2")
    edit_cell(person, row, "unit_net", "1,200.00")
    assert cell_text(person, row, "once_net") == "2,400.00"
    choose_action(person, row, "Remove")
    assert len(item_cells(person, "text")) == rows
    person.session.undo()
    person.wait()
    assert cell_text(person, row, "once_net") == "2,400.00"


def wait_for_preview_pages(person: Person) -> list[QLabel]:
    """Wait until the preview pages are rendered and visible, and return them."""
    preview = current_offer_page(person).documents.preview

    def visible_pages() -> list[QLabel]:
        return [label for label in preview.findChildren(QLabel, "preview-page") if label.isVisible()]

    person.qtbot.waitUntil(lambda: not preview.busy and bool(visible_pages()), timeout=30_000)
    return visible_pages()


@pytest.mark.slow
def test_the_preview_matches_the_pdf_and_follows_edits(person: Person) -> None:
    open_documents(person)
    pages = wait_for_preview_pages(person)
    person.click(person.found(QPushButton, "save-draft"))
    person.wait()
    document = pypdfium2.PdfDocument(next((person.answers.directory or Path()).glob("*.pdf")))
    count = len(document)
    document.close()
    assert len(pages) == count
    # The export stored the offer number, so the pages are drawn again.
    preview = open_documents(person).preview
    person.qtbot.waitUntil(lambda: preview.status.text() == f"{count} pages", timeout=30_000)
    pages = wait_for_preview_pages(person)
    before = pages[0].pixmap().toImage()
    width = pages[0].width()
    # An edit renders the preview again.
    person.fill("offer.vendor", "Muster Systemhaus GmbH")
    person.qtbot.waitUntil(lambda: wait_for_preview_pages(person)[0].pixmap().toImage() != before, timeout=30_000)
    person.click(person.found(QPushButton, "preview-larger"))
    person.qtbot.waitUntil(lambda: wait_for_preview_pages(person)[0].width() > width, timeout=30_000)


@pytest.mark.slow
def test_an_export_shows_its_progress_and_can_be_cancelled(open_window: OpenWindow, tmp_path: Path) -> None:
    steps_done: list[int] = []

    def slow_write(
        offer: Offer, directory: Path, language: Language, order: Order, progress: Callable[[int], None]
    ) -> tuple[Path, ...]:
        for step in range(1000):
            checkpoint()
            progress(min(step, 99))
            steps_done.append(step)
            time.sleep(0.02)
        raise AssertionError("it was not cancelled")

    services = replace(fakes.services(), write_order=slow_write)
    person = open_window(services, fakes.Answers(directory=tmp_path))
    person.session.open(fakes.sample.project(), None)
    person.go(StepId.OFFER)
    person.wait()
    open_documents(person)
    person.click(person.found(QPushButton, "save-draft"))
    progress = current_offer_page(person).documents.footer.busy_bar.progress
    person.qtbot.waitUntil(lambda: progress.value() >= 4, timeout=10_000)
    cancel = person.found(QPushButton, "cancel-work")
    assert person.window.focusWidget() is cancel, "the keyboard can end what it began"
    person.go(StepId.BUDGET)
    assert person.found(QPushButton, "cancel-work") is not cancel, "the other steps show it below the window"
    person.go(StepId.OFFER)
    assert person.found(QPushButton, "cancel-work") is cancel
    cancel.setFocus()
    QTest.keyClick(cancel, Qt.Key.Key_Space)
    person.wait()
    assert not person.answers.reports
    assert not person.answers.shown_faults
    assert person.window.view.status.text().startswith("Cancelled.")
    assert person.window.focusWidget() is person.found(QPushButton, "save-draft")
    assert not progress.isVisible()
    assert len(steps_done) < 1000
    assert person.window.exports.written_files is None
    assert list(tmp_path.iterdir()) == [] or all(path.name == "settings" for path in tmp_path.iterdir())


@pytest.mark.slow
def test_a_long_amount_widens_its_column(person: Person) -> None:
    edit_cell(person, 0, "unit_net", "987654321.10")
    grid = items_tab(person).grid
    for key in ("unit_net", "once_net"):
        needed = grid.fontMetrics().horizontalAdvance(cell_text(person, 0, key)) + 16
        assert needed <= grid.columnWidth(COLUMN_NUMBERS[key])
    assert needed > GRID_COLUMNS[COLUMN_NUMBERS["once_net"]].width


@pytest.mark.slow
def test_the_grid_has_the_locations_and_the_order_of_the_documents(person: Person) -> None:
    project = project_with("branch")
    offer = make_offer(project, SIZER.size(project, DAY), on=DAY, view="internal")
    grid = items_tab(person).grid
    grid.show_offer(offer, Formatter(ENGLISH, "EUR"))
    table = items_table(offer_source(offer, ENGLISH))
    printed = [row.cells[0] for row in table.rows if row.cells[0] and not row.is_heading]
    assert [index.data() for index in item_cells(person, "position")] == printed
    titles = [row.title for row in grid.model().shown_rows() if isinstance(row, HeadingRow) and row.kind == "location"]
    assert titles[0] == "01  Works"
    assert set(titles) <= {row.cells[0] for row in table.rows if row.is_heading}
