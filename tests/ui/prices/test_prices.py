"""The prices and parts tool: previewing a supplier's price list before saving, and editing parts in cells."""

from __future__ import annotations

import threading
from dataclasses import replace
from datetime import date
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest
import xlsxwriter
from PySide6.QtCore import QMimeData, QPoint, Qt, QUrl
from PySide6.QtGui import QDropEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLineEdit, QPushButton

from tests.support.documents import sample
from tests.support.ui import fakes
from tests.support.ui.person import Person
from tests.support.ui.prices_tool import (
    OpenWindow,
    choose_by_data,
    edit_part_cell,
    move_to_index,
    open_columns,
    open_prices_tool,
    part_cell_text,
    report_rows,
    show_all_rows,
)
from wizard import app
from wizard.flow.steps import StepId
from wizard.persistence import files
from wizard.persistence.catalogues import bundled_catalogue, read_catalogue
from wizard.persistence.languages import language
from wizard.persistence.projects import read_project
from wizard.persistence.settings import read_settings
from wizard.prices.catalogue.service import CatalogueService
from wizard.ui.files.dialogs import UnsavedChoice
from wizard.ui.text import i18n
from wizard.ui.widgets.base import ComboBox
from wizard.ui.widgets.tables.table_view import CellPainter

PART_ID = "epyc-4245p"
PRICE_LIST_CSV = """Musterdistribution GmbH;;;;;;
Artikelnummer;Bezeichnung;Listenpreis;Rabatt %;EK netto;Währung;gültig bis
epyc-4245p;CPU;"1.034,50";20;;EUR;31.12.2026
4711;Modul;"1.000,00";10;"850,00";EUR;31.12.2026
am5-1u;Server;;;;EUR;31.12.2026
epyc-4245p;CPU;"1.034,50";20;;EUR;31.12.2026
boot-m2-480gb;M.2;"99,90 XYZ";;;;31.12.2026
ssd-sata-ri-0.96tb;SSD;abc;;;EUR;31.12.2026
"""


@pytest.fixture
def listing(tmp_path: Path) -> Path:
    path = tmp_path / "Preisliste Herbst <&>.csv"
    path.write_bytes(PRICE_LIST_CSV.encode("cp1252"))
    return path


def map_column(person: Person, heading: str, meaning: str) -> None:
    """Choose a column's meaning with the arrow keys, passing over meanings assigned to other columns."""
    combo = person.found(ComboBox, f"meaning-{heading}")
    move_to_index(combo, combo.findText(meaning))


# --- a price list -----------------------------------------------------------------------------------------------------


@pytest.mark.slow
def test_a_price_list_cannot_be_used_until_its_doubts_are_settled(open_window: OpenWindow, listing: Path) -> None:
    listing.write_text(
        f"All prices in USD\nPart,Description,Price incl. VAT (EUR)\n{PART_ID},CPU,240\n", encoding="utf-8"
    )
    person = open_window(answers=fakes.Answers(listing=listing))
    tool = open_prices_tool(person)
    person.click(person.found(QPushButton, "choose-list"))
    person.settle(tool)
    for term, answer in (("currency", "EUR"), ("tax_percent", "20")):
        assert not tool.price_list.use_button.isEnabled()
        tool.price_list.form.questions.edits[term].setFocus()
        person.write(answer)
        person.settle(tool)
    person.click(tool.price_list.use_button)
    person.settle(tool)
    catalogue = read_catalogue(Path(read_settings().catalogue))
    assert (catalogue.currency, catalogue.parts[PART_ID].price.purchase_net) == ("EUR", 200)


@pytest.mark.slow
def test_a_price_list_is_previewed_before_anything_is_saved(open_window: OpenWindow, listing: Path) -> None:
    person = open_window(answers=fakes.Answers(listing=listing))
    tool = open_prices_tool(person)
    person.click(person.found(QPushButton, "choose-list"))
    person.settle(tool)
    show_all_rows(person, tool)
    open_columns(person, tool)
    assert person.found(ComboBox, "meaning-Artikelnummer").currentText() == "Part number"
    assert f"its heading. {PART_ID}, 4711" in person.found(ComboBox, "meaning-Artikelnummer").accessibleDescription()
    assert report_rows(tool) == [
        (PART_ID, "Conflict"),
        ("am5-1u", "Price missing"),
        (PART_ID, "Duplicate row"),
        ("boot-m2-480gb", "Unknown currency"),
        ("ssd-sata-ri-0.96tb", "Unreadable"),
        ("4711", "Unknown part"),
    ]
    assert tool.price_list.headline.text() == "1 of 6 prices was recognised"
    choose_by_data(tool.price_list.report.kind_combo, "unknown-part")
    assert report_rows(tool) == [("4711", "Unknown part")]
    choose_by_data(tool.price_list.report.kind_combo, "")
    tool.price_list.report.search.setFocus()
    person.write("xyz")
    assert report_rows(tool) == [("boot-m2-480gb", "Unknown currency")]
    assert read_settings().catalogue is None
    assert read_settings().price_lists == ()
    assert tool.editor.catalogue == bundled_catalogue()


@pytest.mark.slow
def test_imported_prices_apply_immediately_and_can_be_reverted(open_window: OpenWindow, listing: Path) -> None:
    services = app.build_services()
    person = open_window(services, fakes.Answers(listing=listing))
    project = read_project(Path("tests/data/deals/branch-shop.json"))
    person.session.open(project, None)
    person.wait()
    assert person.session.assessment is not None
    assert person.session.assessment.catalogue_indicative
    billed_parts = {line.part for line in person.session.assessment.best.design.bill}  # type: ignore[union-attr]
    cpu = next(iter(billed_parts & {part.id for part in bundled_catalogue().cpus}))
    listing.write_text(f"SKU;Netto\n{cpu};101,00\n", encoding="utf-8")
    tool = open_prices_tool(person)
    tool.handle_files([listing])
    person.settle(tool)
    person.click(person.found(QPushButton, "use-prices"))
    person.settle(tool)
    person.wait()
    after = person.session.assessment
    assert after is not None
    assert not after.catalogue_indicative
    line = next(line for line in after.best.design.bill if line.part == cpu)  # type: ignore[union-attr]
    assert line.unit_net == Decimal("101.00")
    assert line.price_source == listing.name
    catalogue_path = CatalogueService().default_path
    assert read_settings().catalogue == str(catalogue_path)
    assert read_catalogue(catalogue_path).parts[cpu].price.net == Decimal("101.00")
    assert read_settings().price_lists[0].columns == {"part": "SKU", "purchase": "Netto"}
    person.click(person.found(QPushButton, "use-bundled"))
    person.settle(tool)
    person.wait()
    assert read_settings().catalogue is None
    assert person.session.assessment.catalogue_indicative  # type: ignore[union-attr]
    assert catalogue_path.exists()


@pytest.mark.slow
def test_column_mapping_aliases_and_markup_are_saved_and_reused(open_window: OpenWindow, listing: Path) -> None:
    person = open_window()
    tool = open_prices_tool(person)
    tool.handle_files([listing])
    person.settle(tool)
    form = tool.price_list.form
    show_all_rows(person, tool)
    open_columns(person, tool)
    map_column(person, "Listenpreis", "Ignored")
    person.settle(tool)
    assert (PART_ID, "Price missing") in report_rows(tool), "without the column of the list price there is no price"
    map_column(person, "Listenpreis", "List price")
    assert "as you specified" in person.found(ComboBox, "meaning-Listenpreis").accessibleDescription()
    form.markup.control.setFocus()
    person.write("12.5x")
    assert "not a number" in form.markup.message
    assert form.mapping.markup_percent is None, "the valid start of an invalid entry does not count"
    person.press("Backspace")
    person.settle(tool)
    report = tool.price_list.report
    report.table.selectRow(report_rows(tool).index(("4711", "Unknown part")))
    choose_by_data(report.assignment.group_combo, "memory")
    choose_by_data(report.assignment.part_combo, "ram-udimm-48")
    person.click(report.assignment.button)
    person.settle(tool)
    assert ("4711", "Conflict") in report_rows(tool)
    person.click(tool.price_list.use_button)
    person.settle(tool)
    catalogue = read_catalogue(CatalogueService().default_path)
    price = catalogue.parts["ram-udimm-48"].price
    assert (price.list_net, price.purchase_net, price.net) == (Decimal("1000.00"), Decimal("850.00"), Decimal("956.25"))
    (mapping,) = catalogue.price_lists
    assert mapping.aliases == {"4711": "ram-udimm-48"}
    assert mapping.markup_percent == Decimal("12.5")
    tool.handle_files([listing])
    person.settle(tool)
    assert ("4711", "Conflict") in report_rows(tool), "the second list of this supplier needs no words"
    open_columns(person, tool)
    assert "same as last time" in person.found(ComboBox, "meaning-Listenpreis").accessibleDescription()


@pytest.mark.slow
def test_the_part_number_column_must_be_mapped_first(open_window: OpenWindow, tmp_path: Path) -> None:
    path = tmp_path / "list.csv"
    path.write_text("Their,Much\nepyc-4245p,100\n", encoding="utf-8")
    person = open_window()
    tool = open_prices_tool(person)
    tool.handle_files([path])
    person.settle(tool)
    assert tool.price_list.error_notice.isVisible()
    assert not tool.price_list.use_button.isEnabled()
    map_column(person, "Their", "Part number")
    person.settle(tool)
    map_column(person, "Much", "Selling price, net")
    person.settle(tool)
    assert report_rows(tool) == [(PART_ID, "Imported")]
    assert tool.price_list.use_button.isEnabled()


@pytest.mark.slow
def test_a_dropped_list_is_read(open_window: OpenWindow, listing: Path) -> None:
    person = open_window()
    tool = open_prices_tool(person)
    data = QMimeData()
    data.setUrls([QUrl.fromLocalFile(str(listing))])
    buttons = Qt.MouseButton.LeftButton
    modifiers = Qt.KeyboardModifier.NoModifier
    tool.dropEvent(QDropEvent(QPoint(9, 9).toPointF(), Qt.DropAction.CopyAction, data, buttons, modifiers))
    person.settle(tool)
    assert len(report_rows(tool)) == 6


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "content", "words"),
    [
        ("broken.xlsx", b"PK\x03\x04 no zip at all", "broken.xlsx: "),
        ("old.xls", b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + b"\0" * 600, "old.xls: "),
        ("empty.csv", b"", "contains no rows"),
        ("noise.csv", bytes(range(256)) * 40, "noise.csv: "),
    ],
)
def test_a_malformed_file_reports_an_error_and_keeps_the_preview(
    open_window: OpenWindow, listing: Path, tmp_path: Path, name: str, content: bytes, words: str
) -> None:
    person = open_window()
    tool = open_prices_tool(person)
    tool.handle_files([listing])
    person.settle(tool)
    before = report_rows(tool)
    path = tmp_path / name
    path.write_bytes(content)
    tool.handle_files([path])
    person.settle(tool)
    ((title, lines),) = person.answers.shown_faults
    assert title == "The price list cannot be read."
    assert words in lines[0]
    assert report_rows(tool) == before
    tool.handle_files([tmp_path / "gone.csv"])
    person.settle(tool)
    assert len(person.answers.shown_faults) == 2


@pytest.mark.slow
def test_the_read_error_is_shown_in_the_ui_language(open_window: OpenWindow, tmp_path: Path) -> None:
    path = tmp_path / "leer.csv"
    path.write_bytes(b"")
    i18n.set_language(language("de"))
    person = open_window()
    tool = open_prices_tool(person)
    tool.handle_files([path])
    person.settle(tool)
    ((_, lines),) = person.answers.shown_faults
    assert lines == ("leer.csv: enthält keine Zeilen",)


@pytest.mark.slow
def test_reading_can_be_cancelled_and_the_tool_closed_meanwhile(open_window: OpenWindow, listing: Path) -> None:
    gate = threading.Event()

    class SlowCatalogueService(CatalogueService):
        def open_list(self, path: Path, catalogue: Any, sheet: str = "") -> Any:
            gate.wait(10)
            return super().open_list(path, catalogue, sheet)

    person = open_window(replace(fakes.services(), prices=SlowCatalogueService()))
    tool = open_prices_tool(person)
    tool.handle_files([listing])
    person.qtbot.waitUntil(tool.busy_bar.isVisible)
    person.click(tool.busy_bar.cancel_button)
    assert not tool.busy_bar.isVisible()
    assert tool.parts.isVisible()
    tool.handle_files([listing])
    person.qtbot.waitUntil(tool.busy_bar.isVisible)
    tool.close()
    assert person.window.tools.current is None
    gate.set()
    reopened = open_prices_tool(person)
    reopened.handle_files([listing])
    person.settle(reopened)
    assert len(report_rows(reopened)) == 6


@pytest.mark.slow
def test_cancelling_interrupts_the_import_of_a_long_list(open_window: OpenWindow, tmp_path: Path) -> None:
    path = tmp_path / "long.csv"
    lines = "".join(f"x{n};{n},50\n" for n in range(60_000))
    path.write_text(f"SKU;Net price\n{lines}", encoding="utf-8")
    started = threading.Event()
    cancelled = threading.Event()
    finished = threading.Event()

    class SignallingCatalogueService(CatalogueService):
        def read_list(self, opened: Any, mapping: Any, catalogue: Any, on: Any) -> Any:
            started.set()
            cancelled.wait(20)  # otherwise a fast machine has read the list before the click
            preview = super().read_list(opened, mapping, catalogue, on)
            finished.set()
            return preview

    person = open_window(replace(fakes.services(), prices=SignallingCatalogueService()))
    tool = open_prices_tool(person)
    tool.handle_files([path])
    person.qtbot.waitUntil(started.is_set, timeout=20_000)
    person.click(tool.busy_bar.cancel_button)
    cancelled.set()
    person.window.tools.shut_down()
    assert not finished.is_set()


@pytest.mark.slow
def test_very_long_names_do_not_widen_the_tool(open_window: OpenWindow, tmp_path: Path) -> None:
    path = tmp_path / "list.xlsx"
    with xlsxwriter.Workbook(path) as book:
        sheet = book.add_worksheet()
        sheet.write_row(0, 0, ["<b>Part</b>" + "x" * 10_000, "SKU", "=Price & more 🚀", "Net price"])
        for row in range(1, 400):
            sheet.write_row(row, 0, ["<i>", f"{'n' * 10_000}{row}", "🚀" * 2_000, row])
    person = open_window()
    tool = open_prices_tool(person)
    tool.handle_files([path])
    person.settle(tool)
    assert report_rows(tool) == []
    assert "399 rows match no part" in tool.price_list.other_rows.text()
    show_all_rows(person, tool)
    choose_by_data(tool.price_list.report.kind_combo, "unknown-part")
    assert len(report_rows(tool)) == 399
    assert tool.width() <= person.window.width()


# --- parts ------------------------------------------------------------------------------------------------------------


@pytest.mark.slow
def test_a_part_is_found_edited_undone_and_saved(open_window: OpenWindow) -> None:
    person = open_window()
    tool = open_prices_tool(person)
    tool.parts.search.setFocus()
    person.write("4245p")
    assert tool.parts.model.rowCount() == 1
    edit_part_cell(person, tool, PART_ID, "list_net", "1,000.00")
    edit_part_cell(person, tool, PART_ID, "discount_percent", "20")
    assert part_cell_text(tool, PART_ID, "purchase_net") == "800.00"
    assert part_cell_text(tool, PART_ID, "source") == "entered manually"
    assert part_cell_text(tool, PART_ID, "state") == ""
    edit_part_cell(person, tool, PART_ID, "net", "950")
    person.press("Ctrl+Z")
    assert part_cell_text(tool, PART_ID, "net") == i18n.current_language().money(
        bundled_catalogue().parts[PART_ID].price.net
    )
    person.press("Ctrl+Y")
    assert part_cell_text(tool, PART_ID, "net") == "950.00"
    edit_part_cell(person, tool, PART_ID, "valid_until", "2027-03-31")
    assert person.found(QPushButton, "save-catalogue").isEnabled()
    person.press("Ctrl+S")
    person.settle(tool)
    price = read_catalogue(CatalogueService().default_path).parts[PART_ID].price
    assert (price.net, price.purchase_net, price.valid_until) == (Decimal(950), Decimal(800), date(2027, 3, 31))
    assert not tool.editor.dirty
    assert "These prices and parts are now in use." in person.words(tool)
    person.press("Esc")
    assert person.window.tools.current is None
    assert person.answers.asked == 0


@pytest.mark.slow
def test_an_edit_repaints_only_its_own_row(open_window: OpenWindow) -> None:
    person = open_window(answers=fakes.Answers(leaving=UnsavedChoice.DISCARD))
    tool = open_prices_tool(person)
    changed_ranges: list[tuple[int, int]] = []
    model = tool.parts.model
    model.dataChanged.connect(lambda first, last, *_: changed_ranges.append((first.row(), last.row())))
    row = model.row_of(PART_ID)
    # The first edit turns the bundled catalogue into a custom one, whose other prices stay marked as indicative.
    for text in ("950", "abc", "960"):
        edit_part_cell(person, tool, PART_ID, "net", text)
        assert part_cell_text(tool, PART_ID, "net") == {"950": "950.00", "960": "960.00"}.get(text, text)
    for _ in range(2):
        person.press("Ctrl+Z")
    assert part_cell_text(tool, PART_ID, "net") == i18n.current_language().money(
        bundled_catalogue().parts[PART_ID].price.net
    )
    assert len(changed_ranges) >= 5
    assert set(changed_ranges) == {(row, row)}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("column", "text", "reason"),
    [
        ("net", "abc", "not a number"),
        ("net", "", "a value is required"),
        ("net", "-5", "at least 0"),
        ("discount_percent", "140", "at most 100"),
        ("valid_until", "soon", "is not a valid date"),
        ("valid_until", "2001-01-01", "cannot expire before its start date"),
        ("name", "", "must have a name"),
        ("net", "9" * 40, "too large"),
        ("net", "5000000000", "too high for a price"),
    ],
)
def test_a_rejected_value_stays_in_its_cell_with_the_reason(
    open_window: OpenWindow, column: str, text: str, reason: str
) -> None:
    person = open_window(answers=fakes.Answers(leaving=UnsavedChoice.DISCARD))
    tool = open_prices_tool(person)
    before = tool.editor.catalogue
    edit_part_cell(person, tool, PART_ID, column, text)
    assert part_cell_text(tool, PART_ID, column) == text
    assert reason in tool.parts.messages.text()
    model = tool.parts.model
    index = model.index(model.row_of(PART_ID) or 0, [spec.key for spec in model.columns].index(column))
    assert reason in str(index.data(Qt.ItemDataRole.AccessibleDescriptionRole))
    assert tool.editor.catalogue == before
    person.press("Ctrl+Z")
    assert not tool.parts.messages.isVisible()
    assert part_cell_text(tool, PART_ID, column) != text


@pytest.mark.slow
def test_a_copy_is_added_renamed_and_removed(open_window: OpenWindow) -> None:
    person = open_window(answers=fakes.Answers(leaving=UnsavedChoice.DISCARD))
    tool = open_prices_tool(person)
    tool.parts.show_part(PART_ID)
    assert not tool.parts.remove_button.isEnabled(), "what travels with the program is not removed"
    person.click(tool.parts.copy_button)
    copy_id = f"{PART_ID}-own"
    assert part_cell_text(tool, copy_id, "state").startswith("custom part")
    edit_part_cell(person, tool, copy_id, "name", "x" * 10_000)
    assert part_cell_text(tool, copy_id, "name") == "x" * 10_000
    tool.parts.show_part(copy_id)
    person.click(tool.parts.remove_button)
    assert tool.parts.model.row_of(copy_id) is None
    assert tool.editor.catalogue.parts.keys() == bundled_catalogue().parts.keys()


def test_a_part_is_marked_unavailable_by_keyboard(open_window: OpenWindow) -> None:
    person = open_window(answers=fakes.Answers(leaving=UnsavedChoice.DISCARD))
    tool = open_prices_tool(person)
    view = tool.parts.view
    model = tool.parts.model
    column = [spec.key for spec in model.columns].index("available")
    view.setFocus()
    view.setCurrentIndex(model.index(model.row_of(PART_ID) or 0, column))
    QTest.keyClick(view, Qt.Key.Key_F2)
    QTest.keyClick(QApplication.focusWidget(), Qt.Key.Key_Down)
    QTest.keyClick(QApplication.focusWidget(), Qt.Key.Key_Return)
    QApplication.processEvents()
    assert not tool.editor.catalogue.parts[PART_ID].available
    assert "not available" in part_cell_text(tool, PART_ID, "state")
    tool.parts.filter_combo.setCurrentIndex(tool.parts.filter_combo.findText("not available"))
    assert tool.parts.model.rowCount() == 1


@pytest.mark.slow
@pytest.mark.parametrize("answer", list(UnsavedChoice))
def test_closing_asks_about_changes(open_window: OpenWindow, answer: UnsavedChoice) -> None:
    person = open_window(answers=fakes.Answers(leaving=answer))
    tool = open_prices_tool(person)
    edit_part_cell(person, tool, PART_ID, "net", "950")
    person.press("Esc")
    person.qtbot.waitUntil(lambda: (person.window.tools.current is None) is (answer is not UnsavedChoice.CANCEL))
    assert person.answers.asked == 1
    assert (person.window.tools.current is None) is (answer is not UnsavedChoice.CANCEL)
    assert CatalogueService().default_path.exists() is (answer is UnsavedChoice.SAVE)
    person.answers.leaving = UnsavedChoice.DISCARD


@pytest.mark.slow
def test_saving_to_a_full_disk_keeps_the_edits(open_window: OpenWindow, monkeypatch: pytest.MonkeyPatch) -> None:
    person = open_window(answers=fakes.Answers(leaving=UnsavedChoice.DISCARD))
    tool = open_prices_tool(person)
    edit_part_cell(person, tool, PART_ID, "net", "950")

    def raise_disk_full(*_: object) -> None:
        raise OSError(28, "No space left on device")

    with monkeypatch.context() as patch:
        patch.setattr(files.os, "fsync", raise_disk_full)
        person.press("Ctrl+S")
        person.settle(tool)
    ((title, lines),) = person.answers.shown_faults
    assert title == "The catalogue cannot be saved."
    assert "No space left on device" in lines[0]
    assert part_cell_text(tool, PART_ID, "net") == "950.00"
    assert tool.editor.dirty
    assert read_settings().catalogue is None


def test_a_corrupt_custom_catalogue_is_reported(open_window: OpenWindow, tmp_path: Path) -> None:
    broken = tmp_path / "own.json"
    broken.write_text("{", encoding="utf-8")
    person = open_window(answers=fakes.Answers(opening=broken))
    tool = open_prices_tool(person)
    person.click(tool.open_button)
    person.settle(tool)
    ((title, _),) = person.answers.shown_faults
    assert title == "The catalogue cannot be read."
    assert tool.editor.catalogue == bundled_catalogue()


@pytest.mark.slow
def test_an_added_part_is_offered_for_pinning(open_window: OpenWindow) -> None:
    person = open_window(app.build_services())
    person.session.open(sample.project(), None)
    person.wait()
    person.go(StepId.DESIGN)
    tool = open_prices_tool(person)
    tool.parts.show_part(PART_ID)
    person.click(tool.parts.copy_button)
    person.press("Ctrl+S")
    person.settle(tool)
    person.press("Esc")
    person.wait()
    parts = person.session.services.offered_parts(person.session.project, "cpu")
    assert any("(copy)" in part.name for part in parts)


def test_a_long_part_name_is_not_elided(open_window: OpenWindow) -> None:
    view = open_prices_tool(open_window()).parts.view
    painter = view.itemDelegate()
    model = view.model()
    assert isinstance(painter, CellPainter)
    name = "RI SATA 3.84TB (PM893/5400 PRO class)"
    (index,) = model.match(model.index(0, 1), Qt.ItemDataRole.DisplayRole, name, 1, Qt.MatchFlag.MatchContains)
    assert painter.shaped_text(index.data(), view.columnWidth(1), numeric=False).text() == index.data()


@pytest.mark.slow
def test_the_window_names_the_estimate_that_remains_after_an_import(open_window: OpenWindow, tmp_path: Path) -> None:
    path = tmp_path / "servers.csv"
    row = "EX-1;1U server, one EPYC 8004/8005, 10x 2.5in, incl. 2x PSU, iDRAC9, without rails;2790"
    path.write_text(f"SKU;Description;Selling price\n{row}\n", encoding="utf-8")
    person = open_window(app.build_services())
    person.session.open(read_project(Path("tests/data/deals/branch-shop.json")), None)
    person.wait()
    person.window.tools.open_price_list(path)
    person.settle(person.window.tools.current)
    person.click(person.found(QPushButton, "use-prices"))
    person.wait()
    note = "Up to 600.00 EUR per server is still estimated for rails and warranty (1 server model)."
    person.qtbot.waitUntil(lambda: note in person.words(person.window))


@pytest.mark.slow
def test_the_dialog_asks_whose_list_it_is_and_an_answered_row_stays(open_window: OpenWindow, tmp_path: Path) -> None:
    path = tmp_path / "north.csv"
    path.write_text(f"SKU;EK\n{PART_ID};200\nepyc-8224p;600\n", encoding="utf-8")
    person = open_window()
    tool = open_prices_tool(person)
    tool.handle_files([path])
    person.settle(tool)
    page = tool.price_list
    person.write("18")
    person.settle(tool)
    person.click(page.use_button)
    person.settle(tool)
    path.write_text(f"SKU;EK\n{PART_ID};210\nepyc-8224p;6\n", encoding="utf-8")
    tool.handle_files([path])
    person.settle(tool)
    assert (page.use_button.isEnabled(), page.form.mapping.markup_percent) == (False, None)
    choose_by_data(page.form.supplier.combo, "north")
    person.settle(tool)
    assert (page.use_button.isEnabled(), page.form.mapping.markup_percent) == (True, 18)
    (row,) = page.decisions.rows
    person.click(row.button)
    assert page.decisions.rows == [row]
    assert page.headline.text() == "2 of 2 prices were recognised"


@pytest.mark.slow
def test_a_second_list_in_another_currency_waits_for_its_rate(open_window: OpenWindow, tmp_path: Path) -> None:
    person = open_window()
    tool = open_prices_tool(person)
    (tmp_path / "north.csv").write_text(f"SKU;EK;Currency\n{PART_ID};200;EUR\n", encoding="utf-8")
    (tmp_path / "pacific.csv").write_text("SKU;EK;Currency\nepyc-8224p;700;USD\n", encoding="utf-8")
    tool.handle_files([tmp_path / "north.csv"])
    person.settle(tool)
    page = tool.price_list
    person.click(page.use_button)
    person.settle(tool)
    tool.handle_files([tmp_path / "pacific.csv"])
    person.settle(tool)
    assert not page.use_button.isEnabled()
    assert tool.width() == 760
    ((row, _),) = page._checked.searchable
    assert row.price_so_far is None, "an amount in euros is none in dollars"
    rate = page.rates.findChild(QLineEdit, "rate-USD-value")
    rate.setFocus()
    person.write("0.85")
    person.press("Return")
    person.settle(tool)
    assert page.use_button.isEnabled()
    assert not rate.isVisible()
