"""The buyer's formulas decide how often a price counts, what is an option, and whether a sheet can be filled in."""

from dataclasses import replace
from decimal import Decimal

import pytest

from tests.support.tender.schedules import read_form, write_form
from tests.support.tender.small_forms import (
    AMOUNT,
    BID,
    CONSOLE,
    HEAD,
    RACK_BID,
    RACKS,
    SHELVES,
    form_of,
    schedule_of,
    write_sheets,
    written,
)
from wizard.offer.items.position_edits import add_position, change_terms
from wizard.tender.schedule.choices import can_type_price
from wizard.tender.schedule.tax import describe_other_tax
from wizard.tender.schedule.use import use_schedule
from wizard.tender.schedule.writer import schedule_numbers

ROWS = [f"{RACKS} | | {AMOUNT}", f"{SHELVES} | | {AMOUNT}"]
TOTAL = "| Total | | | =SUM(E2:E3)"
PRICES = {"D2": 100, "D3": 1000}


@pytest.mark.parametrize(
    ("totals", "reason"),
    [
        (["| Total | | | =SUM(E2:E3)+500"], "fixed amount"),
        (["| Total | | | =E2*2.5+E3"], "does not count position 1.1"),
        (["| Total | | | =LOG(E2)"], "cell E4"),
        (["| Evaluated | | | =LOG(E2)"], "cell E4"),
        ([TOTAL, "| Grand total | | | =LOG(E4)"], "cell E5"),
    ],
)
def test_a_total_that_is_not_the_sum_of_the_rows_leaves_the_sheet_to_the_bidder(tmp_path, totals, reason):
    form = form_of(tmp_path, HEAD, *ROWS, *totals)
    assert reason in str(form.refusals["Form"])
    assert written(form) == {}


@pytest.mark.parametrize(
    "lines",
    [
        pytest.param([TOTAL, "| Evaluated | | | =E4+500"], id="fixed amount after the total"),
        pytest.param([TOTAL, "| Rank | | | =LOG(E4)", "| Points | | | =LOG(E4)"], id="points after the total"),
        pytest.param(["| Discount | | | =LOG(E2)", TOTAL], id="discount before the total"),
        pytest.param(["| Total with options | | | =SUM(E2:E3)+500"], id="fixed amount among the options"),
        pytest.param(["| Total including VAT | | | =LOG(E2)"], id="gross total"),
        pytest.param([f"{TOTAL} | =E4*1.18+500"], id="fixed amount in a further column"),
        pytest.param([f"{TOTAL} | =LOG(E4)"], id="unknown formula in a further column"),
        pytest.param(["| Total | | | | =SUM(E2:E3)*1.18"], id="total only in a further column"),
    ],
)
def test_a_formula_that_only_builds_on_the_prices_refuses_nothing(tmp_path, lines):
    form = form_of(tmp_path, f"{HEAD} | Amount with levy", *ROWS, *lines)
    assert written(form).items() >= PRICES.items()


def test_an_amount_that_is_the_price_needs_no_formula_of_its_own(tmp_path):
    form = form_of(tmp_path, "Item | Description | Qty | Total | Amount with levy", f"{RACKS} | | =D2*1.18")
    assert written(form, RACK_BID) == {"D2": 200}


@pytest.mark.parametrize(
    ("row", "price"),
    [
        pytest.param("1 | Rack | 2.5 | | =2.5*D2", 80, id="half a unit"),
        pytest.param("1 | Rack | 2 | | =D2", 200, id="the quantity is not counted"),
        pytest.param("1 | Rack | 2 | | =C2*D2 | =E2*1.5", 100, id="a levy of one half"),
        pytest.param("1 | Rack | 2 | | =C2*D2 | =E2*4", 25, id="four years"),
        pytest.param("1 | Rack | | | =D2", 200, id="no quantity"),
    ],
)
def test_a_price_is_the_amount_divided_by_how_often_the_form_counts_it(tmp_path, row, price):
    form = form_of(tmp_path, f"{HEAD} | Amount due", row)
    assert (200 / form.positions[0].cells[0].factor, form.refusals) == (price, {})


@pytest.mark.parametrize(
    ("formula", "total"),
    [("=D2*12", []), ("=C2*D2*12", []), ("=D2*12", ["| Total | | | =C2*E2*3+C3*D3"])],
    ids=["unit price", "with the quantity", "with a total"],
)
def test_a_formula_between_two_unit_prices_does_not_replace_the_quantity(tmp_path, formula, total):
    """Five seats cost 240 a year each, which is 20 a month."""
    project = add_position(RACK_BID, "Seat", id="seat", per="year", quantity=5, unit_net=240)
    head = "Item | Description | Qty | Monthly unit price | Annual unit price"
    form = form_of(tmp_path, head, f"1 | Seat | 5 | | {formula}", "2 | Desk | 1", *total)
    assert (written(form, project), schedule_of(form, project).total) == ({"D2": 20}, 3600)


OPTIONAL_CONSOLE = f"2.1 | Optional: console | 1 | | {AMOUNT}"
PLAIN_CONSOLE = f"{CONSOLE} | | {AMOUNT}"


@pytest.mark.parametrize(
    ("lines", "is_option"),
    [
        pytest.param([PLAIN_CONSOLE, TOTAL], True, id="left out"),
        pytest.param([PLAIN_CONSOLE, "| Total | | | =SUM(E2:E3)", "| Grand total"], False, id="in an empty total"),
        pytest.param([PLAIN_CONSOLE, TOTAL, "| Discount"], True, id="an empty discount is no total"),
        pytest.param([TOTAL, PLAIN_CONSOLE, "| Grand total | | | =E4+E5"], False, id="in the grand total"),
        pytest.param([TOTAL, PLAIN_CONSOLE, "| Total with options | | | =E4+E5"], True, id="only with options"),
        pytest.param([TOTAL, PLAIN_CONSOLE, "| Total including VAT | | | =(E4+E5)*1.2"], True, id="only gross"),
        pytest.param([PLAIN_CONSOLE, "| Total with options | | | =SUM(E2:E3)"], True, id="not even with options"),
        pytest.param([OPTIONAL_CONSOLE, "| Total | | | =SUM(E2:E4)"], False, id="called optional, but counted"),
        pytest.param([PLAIN_CONSOLE, "| Total | | | =SUM(E2:E3)-E4"], True, id="subtracted"),
        pytest.param(["| Options", PLAIN_CONSOLE], True, id="under options"),
        pytest.param(["| Desks, without options", PLAIN_CONSOLE], False, id="under a title without options"),
    ],
)
def test_an_option_is_what_the_buyers_total_leaves_out(tmp_path, lines, is_option):
    form = form_of(tmp_path, HEAD, *ROWS, *lines)
    assert [position.is_option for position in form.positions] == [False, False, is_option]


def test_the_buyers_rounding_of_a_row_counts_in_the_total(tmp_path):
    """Less 0.2 %, two racks cost 199.60, which the form rounds to 200."""
    form = form_of(tmp_path, f"{HEAD} | Amount with levy", f"{RACKS} | | =ROUND(C2*D2,0) | =E2*1.18")
    project = change_terms(RACK_BID, discount_percent=Decimal("0.2"))
    assert (written(form, project), schedule_of(form, project).total) == ({"D2": Decimal("99.80")}, 200)


def test_a_fixed_amount_in_a_row_is_not_part_of_the_bid(tmp_path):
    assert schedule_of(form_of(tmp_path, HEAD, f"{RACKS} | | =C2*D2+50"), RACK_BID).total == 200


def test_a_refused_sheet_leaves_the_other_one_to_be_filled_in(tmp_path):
    sheets = {"Odd": [HEAD, "1.1 | Shelf | 3 | | =LOG(D2)"], "Plain": [HEAD, RACKS]}
    form = read_form(write_sheets(tmp_path, sheets))
    schedule = schedule_of(form)
    assert form.is_fillable
    assert [(row.position.name, row.state) for row in schedule.rows] == [
        ("Odd/1.1", "by-hand"),
        ("Plain/1.1", "priced"),
    ]
    assert (schedule.total, schedule.waiting_net, schedule.rounding) == (200, 3000, 0)
    assert not can_type_price(BID, replace(schedule.rows[0], blocks=()))
    use = use_schedule(form, schedule.offer, BID.tender_schedule, "blocks", is_blocked=False)
    assert (use.is_filled, use.replaces_price_sheet) == (True, False)


def test_the_stored_results_of_the_formulas_follow_the_prices(tmp_path):
    checks = ['| Check | | | =IF(D3="","open","complete")', "| Points | | | =LOG(E4)"]
    sheets = {"Form": [HEAD, ROWS[0], "1.2 | Desk | 1 | | =D3", TOTAL, *checks], "Cover": ["Sum | =Form!E4"]}
    numbers = schedule_numbers(schedule_of(read_form(write_sheets(tmp_path, sheets))))
    assert numbers["Form"].results == {(2, 4): 200, (3, 4): 0, (4, 4): 200, (5, 4): "open"}
    assert numbers["Cover"].results == {(1, 1): 200}


@pytest.mark.parametrize(
    ("formula", "differs"),
    [
        ("=E4*0.19", False),
        ("=E4*1.19", False),
        ("=E4", False),
        ("=E4*0", False),
        ("=E4*0.19+1", False),
        ("=E4*0.2", True),
    ],
)
def test_a_tax_of_19_percent_may_only_be_rounded(tmp_path, formula, differs):
    form = form_of(tmp_path, HEAD, *ROWS, TOTAL, f"| VAT | | | {formula}")
    schedule = schedule_of(form, change_terms(BID, vat_percent=Decimal(19)))
    assert (describe_other_tax(schedule) is not None) == differs


@pytest.mark.parametrize(
    ("amount", "total"),
    [
        ("=C{r}*D{r}*1.25", "=SUM(E2:E3)"),
        ("=C{r}*D{r}*(1+25%)", ""),
        ("=C{r}*D{r}*$G$1", "=SUM(E2:E3)"),
        ("=4*D{r}/0.8", ""),
        ("", "=SUMPRODUCT(C2:C3,D2:D3)*1.25"),
    ],
)
def test_a_surcharge_never_lowers_a_price_because_the_quantities_fit(tmp_path, amount, total):
    rows = [
        ["Item", "Description", "Qty", "Unit price", "Total with levy", None, None],
        [1, "Rack", 4, None, amount],
        [2, "Shelf", 8, None, amount],
        [None, "Total", None, None, total],
    ]
    if "$G$1" in amount:
        rows.insert(0, [None] * 6 + [1.25])
        rows[-1][-1] = "=SUM(E3:E4)"
    form = read_form(write_form(tmp_path / "form.xlsx", {"Form": rows}))
    assert "by its quantity alone" in str(form.refusals["Form"])
