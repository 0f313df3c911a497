"""Which rows of a buyer's form are positions, and what each price cell is multiplied by."""

import pytest

from tests.support.tender.schedules import HEADER, TOWN_POSITIONS, read_form, town_rows, write_form, write_town_form
from wizard.tender.buyer_files.formula_tree import MAX_NESTING
from wizard.tender.reading.schedule_columns import MAX_ROWS
from wizard.tender.schedule.checks import refusal_tasks


def factors(form):
    return {position.name: [(price.cell.name, price.factor) for price in position.cells] for position in form.positions}


def form_of(tmp_path, rows, **options):
    return read_form(write_form(tmp_path / "form.xlsx", {"Form": rows}, **options))


def test_the_buyers_total_decides_what_is_an_option(tmp_path):
    form = read_form(write_town_form(tmp_path / "form.xlsx"))
    assert [position.name for position in form.positions if position.is_option] == ["4.1", "4.2"]
    assert factors(form)["1.1"] == [("E4", 3)]
    assert factors(form)["2.1"] == [("E8", 60)]
    assert (len(form.positions), form.remaining, form.refusals) == (10, ("Bieter",), {})


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("formula", "factor"),
    [
        ("=C{r}*E{r}*5", 15),
        ('=IF(E{r}="","",C{r}*E{r})', 3),
        ("=PRODUCT(C{r},E{r})", 3),
        ("=IF(E{r}>0,ROUND(+$C{r}*E{r},0),0)", 3),
        ("=SUM(E{r}*C{r})", 3),
    ],
)
def test_the_formula_gives_the_factor(tmp_path, formula, factor):
    assert factors(form_of(tmp_path, town_rows(formula=formula)))["1.1"] == [("E4", factor)]


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("formula", "reason"),
    [
        ("=VLOOKUP(A{r},A1:C3,2)*E{r}", "the formula in cell F4 uses the function VLOOKUP"),
        ("=IF(E{r}>1000,E{r}*0.9,E{r})*C{r}", "the formula in cell F4 depends on how high a price is"),
        ("=E{r}*E{r}", "multiplies two prices"),
        ("=E{r}+F{r}", "refers to itself"),
        ('=INDIRECT("E"&ROW())', "the formula in cell F4"),
        ("=E{r}*9^9^9^9", "is more than a sum"),
        ("=E{r}*1E999999999", "is more than a sum"),
        ("=" + "(" * (MAX_NESTING + 1) + "E{r}" + ")" * (MAX_NESTING + 1), "nested more than 64 levels"),
        ("=C{r}*E{r}+100", "includes a fixed amount"),
    ],
    ids=lambda value: value[:30],
)
def test_a_sheet_with_another_formula_stays_empty_and_says_why(tmp_path, formula, reason):
    form = form_of(tmp_path, town_rows(formula=formula))
    (task,) = map(str, refusal_tasks(form))
    assert not form.is_fillable
    assert reason in task
    assert "Its positions are 1.1, 1.2" in task


def test_nesting_at_the_limit_is_read(tmp_path):
    formula = "=" + "SUM(" * MAX_NESTING + "E{r}*C{r}" + ")" * MAX_NESTING
    assert factors(form_of(tmp_path, town_rows(formula=formula)))["1.1"] == [("E4", 3)]


@pytest.mark.slow
@pytest.mark.parametrize(("rows", "is_read"), [(MAX_ROWS, True), (MAX_ROWS + 1, False)])
def test_the_limit_on_rows(tmp_path, rows, is_read):
    form = form_of(tmp_path, [HEADER, *([number, f"Posten {number}", 2, "Stück"] for number in range(rows))])
    assert len(form.positions) == (rows if is_read else 0)
    assert is_read or "more than 2,000 rows" in str(form.refusals["Form"])


def test_headings_over_two_rows_and_a_yearly_total_that_counts_the_years(tmp_path):
    rows = [
        ["No.", "Description", "Qty", "One-off", None, "Per year", None],
        [None, None, None, "Unit price", "Total", "Unit price", "Total"],
        [1, "Servers", 3, None, "=C{r}*D{r}", None, "=C{r}*F{r}"],
        [None, "Sum", None, None, "=SUM(E3:E3)", None, "=SUM(G3:G3)"],
        [None, "Total over four years", None, None, "=E4+4*G4"],
        [None, "Amount payable", None, None, "=E5*1.2"],
    ]
    (position,) = form_of(tmp_path, rows).positions
    assert [(price.cell.name, price.period, price.factor) for price in position.cells] == [
        ("D3", "once", 3),
        ("F3", "year", 12),
    ]


def test_repeated_headings_titles_and_notes_without_formulas(tmp_path):
    rows = [
        HEADER,
        ["1", "Hardware"],
        ["1.1", "Server", "3 Stück"],
        ["1.2", "Kleinmaterial"],
        [None, "Zwischensumme"],
        HEADER,
        ["2.1", "Installation", "pauschal"],
        ["2.2", "Option: Schulung", 2, "Tage"],
        [None, "Gesamtsumme netto"],
        [None, "Die Preise gelten frei Haus."],
    ]
    form = form_of(tmp_path, rows)
    assert factors(form) == {"1.1": [("E3", 3)], "1.2": [("E4", 1)], "2.1": [("E7", 1)], "2.2": [("E8", 2)]}
    assert [position.is_option for position in form.positions] == [False, False, False, True]
    totals = {cell.name: formula for cell, formula in form.calculation.implied.items() if "SUM" in formula}
    assert totals == {"F5": "=SUM(F3,F4)", "F9": "=SUM(F3,F4,F7)"}


@pytest.mark.sweep
@pytest.mark.parametrize(("value", "reason"), [(0, None), (1500, "cell E4 already holds a price")])
def test_a_zero_is_a_placeholder_but_a_price_is_never_overwritten(tmp_path, value, reason):
    rows = town_rows()
    rows[3][4] = value
    refusal = form_of(tmp_path, rows).refusals.get("Form")
    assert (refusal and str(refusal)) == reason


def test_locked_and_gross_forms_are_named(tmp_path):
    assert str(form_of(tmp_path, town_rows(), unlocked="H").refusals["Form"]) == "its price cells are locked"
    gross = form_of(tmp_path, [["Pos.", "Leistung", "Menge", "Preis brutto"], ["1", "Server", 3]])
    assert "including tax" in str(gross.refusals["Form"])


def test_unknown_headings_can_be_named(tmp_path):
    path = write_form(
        tmp_path / "form.xlsx", {"Form": [["N°", "Désignation", "Qté", "Prix"], *(row[:3] for row in TOWN_POSITIONS)]}
    )
    assert not read_form(path).sheets
    columns = {"Form/description": "Désignation", "Form/quantity": "Qté", "Form/unit_price": "Prix", "position": "N°"}
    assert factors(read_form(path, columns))["1.2"] == [("D3", 2)]
