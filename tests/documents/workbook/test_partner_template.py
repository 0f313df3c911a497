"""A partner's workbook template: named cells and the table are filled, and everything else is preserved."""

import io
import zipfile
from pathlib import Path

import openpyxl
import pytest
from openpyxl.utils.datetime import MAC_EPOCH
from openpyxl.workbook.defined_name import DefinedName

from tests.support.documents import sample
from tests.support.documents.excel_markup import excel_workbook, list_from_other_sheet, packed, parts_of, with_markup
from tests.support.documents.office import recalculate_workbook
from tests.support.documents.reading import workbook_cells
from tests.support.documents.workbooks import WorkbookEdit, build_template
from wizard.documents.offer.document import offer_source
from wizard.documents.workbook.partner_template import fill_template
from wizard.flow.export_options import Order
from wizard.flow.quoting import write_order
from wizard.model.values.faults import FileFault
from wizard.model.values.text import ENGLISH
from wizard.persistence.languages import language


def fill_and_load(content: bytes, name: str = "Musterwerk GmbH") -> openpyxl.Workbook:
    output = fill_template(content, offer_source(sample.offer(name), ENGLISH))
    return openpyxl.load_workbook(io.BytesIO(output))


def test_names_and_table_are_filled() -> None:
    offer = sample.offer()
    book = fill_and_load(build_template(), "Musterwerk GmbH")
    sheet = book["Quote"]
    lines = [line for line in offer.lines if line.priced]
    assert sheet["B3"].value == "Musterwerk GmbH"
    assert sheet["B4"].value == float(offer.total_net)
    assert sheet["B6"].value.date() == offer.date
    assert sheet.tables["Bill"].ref == f"A9:F{9 + len(lines)}"
    for row, line in enumerate(lines, start=10):
        assert sheet.cell(row, 1).value == line.position
        assert sheet.cell(row, 5).value == float(line.net)
        # The partner's extra column is filled down with its formula and format.
        assert sheet.cell(row, 6).value == f"=C{row}*D{row}-E{row}"
        assert sheet.cell(row, 5).number_format == "0.00"


def test_no_item_of_an_earlier_offer_stays_below_the_new_ones() -> None:
    items = sum(line.priced for line in sample.offer().lines)
    last_row = 9 + items + 2

    def fill_with_longer_offer(book: openpyxl.Workbook) -> None:
        book["Quote"].tables["Bill"].ref = f"A9:F{last_row}"
        for row in range(10, last_row + 1):
            book["Quote"].cell(row, 2, "Earlier item")
            book["Quote"].cell(row, 5, 999)

    sheet = fill_and_load(build_template(fill_with_longer_offer))["Quote"]
    left_over = [cell.value for row in sheet[f"A{last_row - 1}:F{last_row}"] for cell in row]
    assert set(left_over) == {None}


def test_other_content_is_preserved() -> None:
    before = openpyxl.load_workbook(io.BytesIO(build_template()))
    after = fill_and_load(build_template())
    for sheet in before:
        filled_sheet = after[sheet.title]
        for row in sheet.iter_rows():
            for cell in row:
                filled_cell = filled_sheet[cell.coordinate]
                assert filled_cell._style == cell._style or filled_cell.number_format == cell.number_format
                if cell.coordinate not in ("B3", "B4", "B6") and (sheet.title != "Quote" or cell.row < 10):
                    assert filled_cell.value == cell.value, cell.coordinate
        assert str(filled_sheet.merged_cells) == str(sheet.merged_cells)
        assert filled_sheet.freeze_panes == sheet.freeze_panes
        assert filled_sheet.protection.sheet == sheet.protection.sheet
        assert len(filled_sheet._charts) == len(sheet._charts)
        assert len(filled_sheet.data_validations.dataValidation) == len(sheet.data_validations.dataValidation)
        assert len(filled_sheet.conditional_formatting) == len(sheet.conditional_formatting)
    assert set(before.defined_names) == set(after.defined_names)
    assert after["Quote"]["B4"].number_format == '#,##0.00" EUR"'
    assert after["Quote"]["A1"].font.size == 20


def test_german_headers_are_recognised() -> None:
    def set_german_headers(book: openpyxl.Workbook) -> None:
        for column, header in enumerate(
            ("Position", "Bezeichnung", "Menge", "Einzelpreis", "Netto", "Prüfung"), start=1
        ):
            book["Quote"].cell(9, column, header)

    output = fill_template(build_template(set_german_headers), offer_source(sample.offer(), language("de")))
    sheet = openpyxl.load_workbook(io.BytesIO(output))["Quote"]
    assert sheet["A10"].value == sample.offer().lines[0].position
    assert sheet["D10"].value == float(sample.offer().lines[0].unit_net)


def test_headers_of_older_templates_are_recognised() -> None:
    def set_legacy_header(book: openpyxl.Workbook) -> None:
        book["Quote"].cell(9, 2, "Weil")

    output = fill_template(build_template(set_legacy_header), offer_source(sample.offer(), ENGLISH))
    sheet = openpyxl.load_workbook(io.BytesIO(output))["Quote"]
    first = sample.offer().lines[0]
    assert (sheet["A10"].value, sheet["B10"].value) == (first.position, str(first.because))


@pytest.mark.sweep
@pytest.mark.parametrize("key", sample.HOSTILE)
def test_a_hostile_name_stays_a_text(key: str) -> None:
    cell = fill_and_load(build_template(), sample.HOSTILE[key])["Quote"]["B3"]
    assert cell.data_type in ("s", "inlineStr")


def test_the_customer_gets_nothing_internal() -> None:
    output = fill_template(build_template(), offer_source(sample.offer(), ENGLISH))
    with zipfile.ZipFile(io.BytesIO(output)) as package:
        assert b"SecretDistributor" not in b"".join(package.read(part) for part in package.namelist())


def add_cell_below_table(book: openpyxl.Workbook) -> None:
    book["Quote"]["A13"] = "Signature"


def remove_names_and_table(book: openpyxl.Workbook) -> None:
    book.defined_names.clear()
    del book["Quote"].tables["Bill"]


def point_name_at_heading(book: openpyxl.Workbook) -> None:
    book.defined_names["Customer"] = DefinedName("Customer", attr_text="Quote!$F$9")


def point_name_at_range(book: openpyxl.Workbook) -> None:
    book.defined_names["Customer"] = DefinedName("Customer", attr_text="Quote!$B$3:$B$4")


@pytest.mark.parametrize(
    ("change", "said"),
    [
        (add_cell_below_table, "has room for 3 items"),
        (remove_names_and_table, "neither a cell with a known name"),
        (point_name_at_range, "Customer does not"),
        (point_name_at_heading, "Customer refers to a heading"),
    ],
)
def test_unfillable_template_is_reported(change: WorkbookEdit, said: str) -> None:
    with pytest.raises(FileFault, match=said):
        fill_and_load(build_template(change))


def fill(content: bytes) -> bytes:
    return fill_template(content, offer_source(sample.offer(), ENGLISH))


def test_parts_and_extensions_that_libraries_do_not_know_stay() -> None:
    further = dict.fromkeys(
        ("xl/vbaProject.bin", "xl/pivotTables/pivotTable1.xml", "docMetadata/LabelInfo.xml"), "<x/>"
    )
    extension = list_from_other_sheet("G4", "Terms!$A$1:$A$2")
    before = parts_of(
        with_markup(packed(parts_of(build_template()) | further), "</worksheet>", f"{extension}</worksheet>")
    )
    after = parts_of(fill(packed(before)))
    assert list(after) == list(before)
    assert {name for name in before if after[name] != before[name]} == {
        "xl/worksheets/sheet1.xml",
        "xl/tables/table1.xml",
    }
    assert extension.encode() in after["xl/worksheets/sheet1.xml"]


def test_a_template_with_macros_keeps_its_suffix(tmp_path: Path) -> None:
    template = tmp_path / "Costing.XLSM"
    template.write_bytes(build_template())
    paths = write_order(sample.offer(), tmp_path / "out", ENGLISH, Order(kinds=("csv",), template=template))
    assert sorted(path.suffix for path in paths) == [".csv", ".xlsm"]


def with_total_row(item_rows: int) -> bytes:
    def change(book: openpyxl.Workbook) -> None:
        table = book["Quote"].tables["Bill"]
        table.ref = f"A9:F{10 + item_rows}"
        table.totalsRowCount = 1
        book["Quote"].cell(10 + item_rows, 5, "=SUBTOTAL(109,Bill[Net])")

    return build_template(change)


@pytest.mark.parametrize("spare_rows", [0, 5])
def test_a_total_row_stays_below_all_items(spare_rows: int) -> None:
    nets = [float(line.net) for line in sample.offer().lines if line.priced]
    rows = len(nets) + spare_rows
    sheet = fill_and_load(with_total_row(rows))["Quote"]
    column = [sheet.cell(row, 5).value for row in range(10, 11 + rows)]
    assert column == [*nets, *[None] * spare_rows, "=SUBTOTAL(109,Bill[Net])"]
    assert sheet.tables["Bill"].ref == f"A9:F{10 + rows}"


def test_a_short_table_with_a_total_row_says_how_many_rows_it_lacks() -> None:
    count = sum(line.priced for line in sample.offer().lines)
    with pytest.raises(FileFault, match="insert 2 more rows above its total row"):
        fill(with_total_row(count - 2))


def test_a_replaced_formula_leaves_its_shared_ones_and_the_order_of_calculation_intact() -> None:
    cells = ('<f t="shared" ref="A1:A2" si="0">B1*2</f><v>0</v>', '<f t="shared" si="0"/><v>0</v>')
    rows = "".join(f'<row r="{row}"><c r="A{row}">{xml}</c></row>' for row, xml in enumerate(cells, 1))
    sheets = {"Form": f"<sheetData>{rows}</sheetData>"}
    order = '<c r="A1" i="1"/><c r="A2"/>'
    parts = parts_of(fill(excel_workbook(sheets, names={"Years": "Form!$A$1"}, calculation_order=order)))
    assert b'<c r="A2"><f>B2*2</f>' in parts["xl/worksheets/sheet1.xml"]
    assert parts["xl/calcChain.xml"].endswith(b'main"><c r="A2" i="1"/></calcChain>')
    both = parts_of(fill(excel_workbook(sheets, names={"Years": "Form!$A$1,Form!$A$2"}, calculation_order=order)))
    assert b"calcChain" not in b"".join((*both.values(), *map(str.encode, both)))


def test_a_name_that_is_no_cell_is_left_alone_and_a_cell_without_a_format_gets_a_readable_date() -> None:
    names = {"VAT": "0.19", "Years": "Form!#REF!", "Contact": "IF(Form!$C$1,Form!$D$1,0)", "Offer_date": "'A, B'!$A$1"}
    book = excel_workbook({"A, B": "<sheetData/>"}, names=names)
    assert workbook_cells(fill(book)) == {"A, B": {"A1": sample.offer().date.isoformat()}}


def test_a_date_follows_the_workbooks_calendar() -> None:
    book = openpyxl.load_workbook(io.BytesIO(build_template()))
    book.epoch = MAC_EPOCH
    book.save(template := io.BytesIO())
    filled = fill_and_load(template.getvalue())
    assert (filled.epoch, filled["Quote"]["B6"].value.date()) == (MAC_EPOCH, sample.offer().date)


@pytest.mark.parametrize("content", [b"", b"no workbook", b"PK\x03\x04 broken"])
def test_invalid_workbook_is_rejected(content: bytes) -> None:
    with pytest.raises(FileFault, match="is not a readable workbook"):
        fill_and_load(content)


@pytest.mark.slow
def test_formulas_of_the_template_are_computed_when_it_is_opened(tmp_path: Path) -> None:
    """The file has no stale cached results and requests a full recalculation."""
    book = openpyxl.load_workbook(io.BytesIO(build_template()))
    book.calculation.fullCalcOnLoad = False
    target = io.BytesIO()
    book.save(target)
    output = fill_template(target.getvalue(), offer_source(sample.offer(), ENGLISH))
    assert openpyxl.load_workbook(io.BytesIO(output)).calculation.fullCalcOnLoad
    values = workbook_cells(output)
    formulas = workbook_cells(output, values=False)
    formula_cells = [
        (sheet, address)
        for sheet, texts in formulas.items()
        for address, text in texts.items()
        if str(text).startswith("=")
    ]
    assert formula_cells
    assert all(address not in values[sheet] for sheet, address in formula_cells)
    after = workbook_cells(recalculate_workbook(output, tmp_path))
    assert all(after[sheet].get(address) is not None for sheet, address in formula_cells)
