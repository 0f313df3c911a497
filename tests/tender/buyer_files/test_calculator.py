"""The usual formulas of a price schedule."""

from fractions import Fraction

import openpyxl
import pytest
from openpyxl.worksheet.table import Table, TableColumn

from tests.support.tender.schedules import HEADER, filled_content, priced, read_form, stored_values, write_form
from wizard.tender.buyer_files.calculator import Amount, Calculator, CellId
from wizard.tender.buyer_files.formula_tree import UnknownFormulaError
from wizard.tender.reading.read import file_sheets
from wizard.tender.schedule.cells import read_cells

SHEET = "Buyer's lot"
ROWS = [
    ["Item [#]", "Qty", "Unit price", "Total"],
    ["Server", 3, 100, "=Prices[[#This Row],[Qty]]*Prices[[#This Row],[Unit price]]"],
    ["Switch", 2, 10, "=[@Qty]*[@[Unit price]]"],
    ["Training", 4, None, '=IF(C4="","",B4*C4)'],
    ["Total", None, None, "=SUM(Prices[Total])"],
]
RESULTS = {
    "=Prices[[#Totals],[Total]]": 320,
    "=SUM(Prices[[Qty]:[Unit price]])": 119,
    "=SUM(Prices[#Totals])": 320,
    "=COUNTA(Prices[Item '['#']])": 3,
    "=COUNTA(Prices[[#Headers],[#Data],[Qty]])": 4,
    "=COUNTA(Prices[#All])": 17,
    '=IF(B2=3,"Prices[Qty]")': "Prices[Qty]",
    "=IF(B2=4,1)": False,
    "=IFERROR(B2*C2,7)": 300,
    "=IFERROR(B2/C4,7)": 7,
    "=IFERROR(A2*C2,7)": 7,
    "=IFERROR(IF(ISNUMBER(1/0),1,2),7)": 2,
    "=COUNT(A1:D4)": 7,
    "=COUNTA(C2:D4)": 5,
    "=COUNTBLANK(C2:D4)": 2,
    "=MIN(A2:C4)": 2,
    "=MAX(B2:B4,1)": 4,
    "=MAX(C4)": 0,
    "=SUMPRODUCT(B2:B4*C2:C4)": 320,
    "=SUMPRODUCT(B:B,C:C)": 320,
    "=SUMPRODUCT(ROUND(Prices[Qty]*Prices[Unit price]/7,0))": 46,
    '=SUMPRODUCT(--(A2:A4="Switch"),B2:B4)': 2,
    '=SUMPRODUCT((C2:C9="")*1)': 6,
    "=IFERROR(SUMPRODUCT(B1:B4*C1:C4),7)": 7,
    "=SUBTOTAL(109,D2:D4)": 300,
    "=SUBTOTAL(9,D2:D4)": 320,
    "=SUBTOTAL(103,A2:A4)": 2,
}


def write_table(path, formulas, *, filtered=None):
    """Write a table whose row 3 is hidden, with some formulas below it in column F."""
    book = openpyxl.load_workbook(write_form(path, {SHEET: ROWS}))
    sheet = book[SHEET]
    columns = [TableColumn(id=number, name=name) for number, name in enumerate(ROWS[0], 1)]
    sheet.add_table(Table(displayName="Prices", ref="A1:D5", totalsRowCount=1, tableColumns=columns))
    sheet.row_dimensions[3].hidden = True
    if filtered:
        sheet.auto_filter.ref = filtered
        sheet.auto_filter.add_filter_column(0, ["Server"])
    for row, formula in enumerate(formulas, 10):
        sheet.cell(row, 6, formula)
    book.save(path)
    return read_cells(path, file_sheets(path))


def cell(row, column):
    return CellId(SHEET.casefold(), row, column)


def result(cells, row=10, prices=None):
    value = Calculator(cells.book, prices or {}, {}, frozenset(cells.book.formulas)).value(cell(row, 5))
    return value.constant if isinstance(value, Amount) and not value.multiples else value


def test_the_usual_formulas_are_calculated(tmp_path):
    cells = write_table(tmp_path / "form.xlsx", RESULTS)
    assert {formula: result(cells, row) for row, formula in enumerate(RESULTS, 10)} == RESULTS


def test_a_table_reference_depends_only_on_its_own_cells(tmp_path):
    cells = write_table(tmp_path / "form.xlsx", ["=SUM(Prices[Qty])"])
    assert cells.dependents([cell(2, 2)]) == {cell(2, 3), cell(5, 3)}
    assert not cells.reads_any(cell(3, 3), [cell(2, 2)])


@pytest.mark.parametrize(
    ("formula", "reason"),
    [
        ("=IFERROR(VLOOKUP(A2,A2:C4,3),0)", "uses the function VLOOKUP"),
        ("=IFERROR(B2/C2,0)", "divides by a price"),
        ('=IFERROR("1,5"*C2,0)', "calculates with a text"),
        ("=IFERROR(SUM(Prices[Tax]),0)", "cannot be followed"),
        ("=MIN(C2,500)", "depends on how high a price is"),
        ("=MAX(C2:C3)", "depends on how high a price is"),
    ],
)
def test_a_result_that_is_not_certain_is_refused(tmp_path, formula, reason):
    cells = write_table(tmp_path / "form.xlsx", [formula])
    with pytest.raises(UnknownFormulaError, match=reason):
        result(cells, prices={cell(2, 2): Amount(Fraction(0), {cell(2, 2): Fraction(1)})})


def test_a_subtotal_skips_a_filtered_row_and_refuses_one_that_may_be_filtered(tmp_path):
    assert result(write_table(tmp_path / "inside.xlsx", ["=SUBTOTAL(9,D2:D4)"], filtered="A1:D4")) == 300
    with pytest.raises(UnknownFormulaError, match="hidden row 3"):
        result(write_table(tmp_path / "outside.xlsx", ["=SUBTOTAL(9,D2:D4)"], filtered="A20:D24"))


@pytest.mark.parametrize(
    ("amount", "total"),
    [
        ("=IFERROR(C{r}*E{r},0)", "=SUM(F2:F3)"),
        ("=MAX(0,C{r}*E{r})", '=IF(COUNT(E2:E3)=2,SUM(F2:F3),"incomplete")'),
        ("=IF(E{r}>0,C{r}*E{r})", "=SUMPRODUCT(C2:C3*E2:E3)"),
    ],
)
def test_a_form_with_usual_formulas_is_fillable(tmp_path, amount, total):
    rows = [HEADER, ["1", "Server", 3, "Stück", None, amount], ["2", "Switch", 2, "Stück", None, amount]]
    form = read_form(write_form(tmp_path / "form.xlsx", {"Form": [*rows, [None, "Summe", None, None, None, total]]}))
    assert not form.refusals
    assert [(position.cells[0].factor, position.is_option) for position in form.positions] == [(3, False), (2, False)]


@pytest.mark.slow
def test_a_stored_count_is_that_of_the_saved_cells(tmp_path):
    rows = [
        [*HEADER, None, "=COUNT(F2:F4)", "=COUNT(E2:E4)"],
        ["1", "Server", 3, "Stück"],
        ["2", "Schulung", 2, "Tag"],
        ["3", "Dokumentation", 1, "Stück", 0],
    ]
    sheet = stored_values(filled_content(priced(read_form(write_form(tmp_path / "form.xlsx", {"Form": rows})))))["Form"]
    counts = [sum(sheet[f"{column}{row}"].value is not None for row in (2, 3, 4)) for column in "FE"]
    assert [sheet["H1"].value, sheet["I1"].value] == counts == [1, 2]
