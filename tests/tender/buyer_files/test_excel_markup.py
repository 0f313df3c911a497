"""Workbooks as Excel saves them are read rightly, and come back whole or not at all."""

import io
import random
from decimal import Decimal

import openpyxl
import pytest

from tests.support.documents.excel_markup import (
    excel_workbook,
    list_from_other_sheet,
    packed,
    parts_of,
    text_cell,
    with_markup,
)
from tests.support.tender.schedules import HEADER, read_form, town_rows, write_form
from wizard.documents.in_place import editor
from wizard.documents.in_place.sheet_xml import cell_name
from wizard.inventory.read_inventory import import_files
from wizard.model.inputs.tender import Answer
from wizard.model.values.faults import FileFault
from wizard.model.values.text import ENGLISH
from wizard.prices.reading.price_list import open_price_list
from wizard.tender.bid.answered_list import fill_requirement_list
from wizard.tender.buyer_files.calculator import Calculator, CellId
from wizard.tender.buyer_files.formula_tree import UnknownFormulaError
from wizard.tender.buyer_files.workbook_writer import SheetNumbers, fill_workbook
from wizard.tender.reading.read import file_sheets, open_requirements
from wizard.tender.schedule.cells import read_cells

EMPTY_RESULT = '<sheetData><row r="1"><c r="A1"/><c r="B1" t="str"><f>IF(A1="","",A1*2)</f><v/></c></row></sheetData>'
TEXTS = ("Yes", "=1+1", 'a < b & "c"', " two\r\nlines ", "Prüfung ✓")


def values_of(content, *, data_only=True):
    sheet = openpyxl.load_workbook(io.BytesIO(content), data_only=data_only).worksheets[0]
    return {(cell.row, cell.column - 1): cell.value for row in sheet for cell in row if cell.value is not None}


@pytest.mark.parametrize(("results", "expected"), [({(1, 1): Decimal(14)}, {(1, 1): 14}), ({}, {})])
def test_an_empty_result_is_replaced_or_removed(results, expected):
    numbers = {"Form": SheetNumbers({(1, 0): Decimal(7)}, results)}
    assert values_of(fill_workbook(excel_workbook({"Form": EMPTY_RESULT}), {}, numbers).content) == {
        (1, 0): 7,
        **expected,
    }


def _element(dice, name, attributes="", content=""):
    """Return an element; an empty one in either spelling."""
    if content or dice.random() < 0.5:
        return f"<{name}{attributes}>{content}</{name}>"
    return f"<{name}{attributes}{dice.choice(('', ' '))}/>"


def _random_rows(dice):
    """Return the XML of up to five rows, with the values of their cells and the positions of their formulas."""
    rows = []
    values = {}
    formulas = set()
    for row in sorted(dice.sample(range(1, 7), dice.randint(0, 5))):
        cells = []
        for column in sorted(dice.sample(range(5), dice.randint(0, 4))):
            name = f' r="{cell_name(row, column)}"'
            kind = dice.choice(("empty", "no value", "number", "formula"))
            if kind == "number":
                values[row, column] = dice.randint(1, 99)
                cells.append(_element(dice, "c", name, f"<v>{values[row, column]}</v>"))
            elif kind == "formula":
                formulas.add((row, column))
                values[row, column] = "=SUM(H1:H9)"
                result = dice.choice(("", "<v>0</v>", _element(dice, "v")))
                cells.append(_element(dice, "c", f'{name} t="str"', f"<f>SUM(H1:H9)</f>{result}"))
            else:
                cells.append(_element(dice, "c", name, _element(dice, "v") if kind == "no value" else ""))
        rows.append(_element(dice, "row", f' r="{row}"', "".join(cells)))
    return _element(dice, "sheetData", "", "".join(rows)), values, formulas


@pytest.mark.parametrize("seed", range(4))
def test_random_cells_are_read_back_and_no_other_changes(seed):
    dice = random.Random(seed)
    for _ in range(15):
        xml, before, formulas = _random_rows(dice)
        positions = {(dice.randint(1, 8), dice.choice((0, 1, 2, 3, 4, 7, 7))) for _ in range(6)} - formulas
        written = {position: dice.choice((*TEXTS, Decimal("12.5"), Decimal(-3))) for position in sorted(positions)}
        texts = {position: value for position, value in written.items() if isinstance(value, str)}
        numbers = {position: value for position, value in written.items() if position not in texts}
        results = {position: dice.choice(("", Decimal(7))) for position in sorted(formulas)}
        filled = fill_workbook(excel_workbook({"A": xml}), {"A": texts}, {"A": SheetNumbers(numbers, results)})
        assert values_of(filled.content, data_only=False) == before | written, xml


@pytest.mark.parametrize(("old", "new"), [(b"</c>", b""), (b"Yes", b"No"), (b'<c r="C1"/>', b"")])
def test_a_sheet_that_does_not_read_back_is_not_saved(monkeypatch, old, new):
    apply_edits = editor.apply_edits
    monkeypatch.setattr(editor, "apply_edits", lambda *arguments: apply_edits(*arguments).replace(old, new, 1))
    book = excel_workbook({"Form": '<sheetData><row r="1"><c r="A1"/><c r="C1"/></row></sheetData>'})
    with pytest.raises(FileFault, match="nothing was saved"):
        fill_workbook(book, {"Form": {(1, 0): "Yes"}})


def test_a_sheet_in_another_encoding_is_not_saved_with_wrong_letters():
    declaration = '<?xml version="1.0" encoding="ISO-8859-1"?><worksheet '
    book = with_markup(excel_workbook({"Form": "<sheetData/>"}), "<worksheet ", declaration)
    with pytest.raises(FileFault, match="nothing was saved"):
        fill_workbook(book, {"Form": {(1, 0): "erfüllt"}})


def test_the_stated_range_grows_with_the_cells():
    book = excel_workbook({"Form": '<dimension ref="B2"/><sheetData><row r="2"><c r="B2"/></row></sheetData>'})
    filled = fill_workbook(book, {"Form": {(4, 0): "Yes"}}).content
    assert b'<dimension ref="A2:B4"/>' in parts_of(filled)["xl/worksheets/sheet1.xml"]


@pytest.mark.parametrize(
    ("password", "refused"), [("", ["A3: is locked"]), (' hashValue="AA=="', ["A2: is locked", "A3: is locked"])]
)
def test_a_range_that_is_open_without_a_password_is_filled(password, refused):
    ranges = f'<protectedRanges><protectedRange sqref="C1 A1:A2" name="Prices"{password}/></protectedRanges>'
    book = excel_workbook({"Form": f'<sheetData/><sheetProtection sheet="1"/>{ranges}'})
    assert list(map(str, fill_workbook(book, {"Form": {(2, 0): "Yes", (3, 0): "Yes"}}).refused)) == refused


@pytest.mark.slow
@pytest.mark.filterwarnings("ignore:Data Validation extension is not supported")
@pytest.mark.parametrize("source", ["'Buyer''s lists'!$A$1:$A$2", "'Buyer''s lists'!$A:$A"])
def test_an_answer_follows_a_list_on_another_sheet(tmp_path, source):
    rows = [["No.", "Requirement", "Answer"], [1, "The cluster must have three nodes."]]
    path = write_form(tmp_path / "list.xlsx", {"List": rows, "Buyer's lists": [["Yes"], ["No"]]})
    extension = list_from_other_sheet("C2:C9", source)
    path.write_bytes(with_markup(path.read_bytes(), "</worksheet>", f"{extension}</worksheet>"))
    listed = open_requirements(path)[1]
    answer = Answer(listed.all_requirements[0], "fulfilled")
    assert values_of(fill_requirement_list(path, listed, (answer,), ENGLISH).content)[2, 2] == "Yes"


@pytest.mark.slow
def test_a_factor_in_the_first_row_of_a_sheet_is_a_number(tmp_path):
    rows = town_rows(formula="=PRODUCT(C{r},E{r},Parameters!$B$1)")
    form = read_form(write_form(tmp_path / "form.xlsx", {"Form": rows, "Parameters": [["Sites", 2]]}))
    assert form.positions[0].cells[0].factor == 6


@pytest.mark.slow
def test_dates_and_times_are_numbers_and_what_excel_would_not_give_is_refused(tmp_path):
    stored = '<c r="A2" t="d"><v>2027-01-31</v></c><c r="B2" t="d"><v>2027-01-01T12:00:00</v></c>'
    stored += '<c r="C2" t="e"><v>#N/A</v></c>'
    formulas = ("A2-B2", "SUM(A2:C2)", "Beside*2")
    cells = "".join(f'<c r="{cell_name(3, n)}"><f>{formula}</f></c>' for n, formula in enumerate(formulas))
    rows = "".join(f'<row r="{n}">{xml}</row>' for n, xml in enumerate((text_cell("A1", "End"), stored, cells), 1))
    xml = f"<sheetData>{rows}</sheetData>"
    path = tmp_path / "form.xlsx"
    path.write_bytes(excel_workbook({"Form": xml}, names={"Beside": "Form!$A1"}))
    calculator = Calculator(read_cells(path, file_sheets(path)).book, {}, {}, frozenset())
    assert calculator.value(CellId("form", 3, 0)).constant == 29.5
    with pytest.raises(UnknownFormulaError, match="cell C2, which shows an error"):
        calculator.value(CellId("form", 3, 1))
    with pytest.raises(UnknownFormulaError, match="a name or a file that cannot be followed"):
        calculator.value(CellId("form", 3, 2))


@pytest.mark.slow
def test_a_workbook_with_a_query_opens_in_every_importer(tmp_path):
    def with_query(name, rows):
        path = write_form(tmp_path / name, {"Sheet": rows})
        book = openpyxl.load_workbook(path)
        book.active["H2"] = 46_391
        book.active["H2"].number_format = "dd.mm.yyyy"  # A date makes the careful reader take the file.
        book.save(path)
        query = {"customXml/item1.xml": '<?xml version="1.0" encoding="utf-16"?><DataMashup/>'.encode("utf-16")}
        path.write_bytes(packed(parts_of(path.read_bytes()) | query))
        return path

    vms = with_query("vms.xlsx", [["VM", "vCPUs", "RAM GB", "Disk GB"], ["erp", 4, 16, 200]])
    assert import_files([vms]) is not None
    prices = with_query("prices.xlsx", [["Part number", "Description", "Purchase price"], ["X-1", "Cable", 9]])
    assert "purchase" in open_price_list(prices).proposed.columns
    requirements = with_query("list.xlsx", [["No.", "Requirement", "Answer"], [1, "At least three nodes."]])
    assert len(open_requirements(requirements)[1].all_requirements) == 1
    assert len(read_form(with_query("form.xlsx", [HEADER, ["1", "Server", 3, "Stück"]])).positions) == 1
