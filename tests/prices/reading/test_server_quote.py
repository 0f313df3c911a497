"""Reading the quote for a configured server."""

from datetime import date
from unittest.mock import patch

import openpyxl
import pytest

from tests.support.prices.partner_files import read_quote
from tests.support.prices.server_quotes import CONTENTS, NAME, PRICE, quote_rows, write_csv, write_workbook
from wizard.model.values.faults import FileFault, InputFault
from wizard.persistence.catalogues import bundled_catalogue
from wizard.prices.price_lists.price_list_import import import_price_list
from wizard.prices.reading.part_descriptions import describe_part
from wizard.prices.reading.server_quote import format_contents, is_quote, open_quote, parse_contents


def read_server_quote(path):
    return read_quote(path)[0]


def assert_is_the_quote(quote):
    assert (quote.name, quote.number, quote.count, quote.unit_net) == (NAME, "EX-CTO-1", 2, PRICE)
    assert (quote.currency, quote.warranty, quote.is_selling_price) == ("EUR", "5yr", False)
    assert tuple((row.count, row.text) for row in quote.contents) == CONTENTS


@pytest.mark.slow
def test_workbook(tmp_path):
    assert_is_the_quote(read_server_quote(write_workbook(tmp_path / "quote.xlsx")))


@pytest.mark.parametrize(
    ("delimiter", "encoding", "price", "skipped"),
    [(",", "utf-8", "13,457.91", 0), (";", "cp1252", "13.457,91 €", 0), ("\t", "utf-16", "13457.91", 2)],
)
def test_resaved_as_csv(tmp_path, delimiter, encoding, price, skipped):
    path = write_csv(tmp_path / "quote.csv", quote_rows(price)[skipped:], delimiter, encoding)
    assert_is_the_quote(read_server_quote(path))


def test_quantities_per_server_are_not_divided(tmp_path):
    assert_is_the_quote(read_server_quote(write_csv(tmp_path / "quote.csv", quote_rows(factor=1))))


def test_further_priced_rows_are_blocks_of_their_own(tmp_path):
    rows = [*quote_rows()[:-1], ["S1", "Premier support", 2, 900, ""], ["S2", "Months", 120, "", ""]]
    quote, support = read_quote(write_csv(tmp_path / "quote.csv", rows))
    assert_is_the_quote(quote)
    assert (support.name, support.count, support.unit_net) == ("Premier support", 2, 900)


@pytest.mark.parametrize("price", [9000, ""])
def test_price_import_says_where_a_quote_belongs(tmp_path, price):
    rows = quote_rows(price)
    rows[4][1] = "Example X1 rack server"
    path = write_csv(tmp_path / "quote.csv", rows)
    with pytest.raises(FileFault, match="quote for a configured server"):
        import_price_list(path, bundled_catalogue(), date(2026, 11, 22))


def test_price_list_is_no_quote(tmp_path):
    rows = [["Part number", "Description", "Qty", "Price"], *([text[:9], text, 5, 100] for _, text in CONTENTS)]
    assert not is_quote(open_quote(write_csv(tmp_path / "list.csv", rows)))


def test_typed_contents():
    contents = parse_contents("2x 25GbE card [A1]\n4\t1.92TB SSD\n32 GB RDIMM\n10x2.5in chassis")
    assert [(row.count, row.text) for row in contents] == [
        (2, "25GbE card"),
        (4, "1.92TB SSD"),
        (1, "32 GB RDIMM"),
        (1, "10x2.5in chassis"),
    ]
    assert parse_contents(format_contents(contents)) == contents
    with pytest.raises(InputFault, match="enter a quantity"):
        parse_contents("0 x SSD")


PRICED = (
    ("S-1", "PowerEdge R7715 server", 3, 5200),
    ("C-1", "AMD EPYC 9355P 32C", 3, 2900),
    ("C-1 0D1", "Factory Integrated", 3, 0),
    ("M-1", "32GB DDR5-5600 RDIMM", 36, 900),
    ("T-1", "Trusted Platform Module", 3, 0),
    ("R-1", "Rail kit", 3, 100),
)
ONE_SERVER = 5200 + 2900 + 12 * 900 + 100
HEADINGS = ("Product #", "Description", "Qty")


def read_rows(tmp_path, price_headings, rows):
    return read_server_quote(write_csv(tmp_path / "quote.csv", [[*HEADINGS, *price_headings], *rows]))


@pytest.mark.parametrize(
    ("headings", "prices", "total"),
    [
        (["Unit price"], lambda n, unit: [unit], []),
        (["Ext. Price (USD)"], lambda n, unit: [n * unit], []),
        (["Unit price"], lambda n, unit: [unit], ["Total", "", 51, sum(row[3] for row in PRICED)]),
        (["Unit price", "Ext. Price"], lambda n, unit: ["tbd" if unit == 900 else unit, n * unit], []),
        (["Price"], lambda n, unit: [unit], ["Subtotal:", "", "", 3 * ONE_SERVER]),
        (["Unit Price", "Total"], lambda n, unit: [f"${unit:,.2f}", f"${n * unit:,.2f}"], ["", "", "", "Total", 57000]),
        (["List Price", "Discount %"], lambda n, unit: [2 * unit, 50], []),
    ],
)
def test_priced_rows_are_added_up(tmp_path, headings, prices, total):
    quote = read_rows(tmp_path, headings, [*([*row[:3], *prices(*row[2:])] for row in PRICED), total])
    assert (quote.name, quote.count, quote.unit_net, quote.notes) == ("PowerEdge R7715 server", 3, ONE_SERVER, ())
    assert [(row.count, row.number) for row in quote.contents] == [(1, "C-1"), (12, "M-1"), (1, "T-1"), (1, "R-1")]


def test_a_total_shows_that_plain_prices_are_those_of_whole_rows(tmp_path):
    rows = [*((*row[:3], row[2] * row[3]) for row in PRICED), ("", "Total", "", 3 * ONE_SERVER)]
    quote = read_rows(tmp_path, ["Price"], rows)
    assert quote.unit_net == ONE_SERVER
    assert "its whole row" in str(quote.notes[0])


def test_options_are_not_added_up_without_the_price_of_their_server(tmp_path):
    quote = read_rows(tmp_path, ["Unit price"], [(*PRICED[0][:3], "#DIV/0!"), *PRICED[1:]])
    assert (quote.unit_net, quote.contents) == (None, ())


@pytest.mark.slow
def test_a_real_error_cell_is_no_price_of_zero_either(tmp_path):
    book = openpyxl.Workbook()
    for row in ((*HEADINGS, "Unit price"), (*PRICED[0][:3], "#DIV/0!"), *PRICED[1:]):
        book.worksheets[0].append(row)
    book.save(tmp_path / "quote.xlsx")
    quote = read_server_quote(tmp_path / "quote.xlsx")
    assert quote.unit_net is None
    assert "spreadsheet error" in str(quote.notes[0])


def test_priced_rows_may_count_per_server_or_be_summed_in_the_servers_row(tmp_path):
    per_server = [(number, text, count // 3, price) for number, text, count, price in PRICED[1:]]
    assert read_rows(tmp_path, ["Unit price"], [PRICED[0], *per_server]).unit_net == ONE_SERVER
    summed = (*PRICED[0][:3], ONE_SERVER - 5200)
    assert read_rows(tmp_path, ["Unit price"], [summed, *PRICED[1:]]).unit_net == ONE_SERVER - 5200


@pytest.mark.parametrize(
    "row",
    [
        ("X", "Installation on site", 1, 800),
        ("X", "Switch, 24x 25G SFP28", 3, 4000),
        ("X", "3.84TB NVMe SSD", 6, "on request"),
        ("X", "3.84TB NVMe SSD", "", 3000),
        ("X", "PowerEdge R6715 server", 3, 4000),
    ],
)
def test_priced_rows_that_are_not_added_are_further_blocks(tmp_path, row):
    quote, other = read_quote(write_csv(tmp_path / "quote.csv", [[*HEADINGS, "Unit price"], *PRICED, row]))
    assert (quote.unit_net, other.name) == (ONE_SERVER, row[1])


@pytest.mark.parametrize(
    "rows",
    [
        [(number, text, 1, price) for number, text, _, price in PRICED],
        [(number, text, stock, price) for (number, text, _, price), stock in zip(PRICED, range(7, 60, 9), strict=True)],
        [*PRICED, ("C-2", "AMD EPYC 9455P 48C", 3, 3900)],
    ],
    ids=["order quantity", "stock", "alternatives"],
)
def test_a_price_list_that_begins_with_a_server_is_no_quote(tmp_path, rows):
    assert not read_rows(tmp_path, ["Unit price"], rows).contents


def test_priced_rows_can_still_be_imported_as_prices(tmp_path):
    path = write_csv(tmp_path / "quote.csv", [[*HEADINGS, "Unit price"], *PRICED])
    assert import_price_list(path, bundled_catalogue(), date(2026, 11, 22)).report.rows == len(PRICED)


def test_each_row_of_a_long_quote_is_described_once(tmp_path):
    options = [("", "Server option", 3, "")] * 60
    with patch("wizard.prices.reading.quotes.rows.describe_part", wraps=describe_part) as described:
        read_rows(tmp_path, ["Unit price"], [PRICED[0], *options])
    assert described.call_count <= 1 + len(options)
