"""A row of headings starts a new table in a supplier's file."""

import pytest

from tests.support.inventory.books import write_workbook
from tests.support.prices.partner_files import read_quote
from tests.support.prices.price_lists import read_price_list
from wizard.model.values.text import ENGLISH

QUOTE = """Part number,Description,Quantity,Unit price,Total
Q0,Exempla N1 Server,3,30000,90000
Q1,AMD EPYC 9454P 48C/96T,3,,
Q2,64GB RDIMM 5600MT/s,36,,
,Net total,,,90000

"""
LIST = "Part number,Description,List price,Purchase price\nEX-1,Rack server,3000,2000\n\n"


def write(folder, text):
    path = folder / "supplier.csv"
    path.write_text(text, encoding="utf-8")
    return path


@pytest.mark.parametrize(
    "table",
    [
        "Service,Units,Price each,Amount\nSupport,4,3200,12800\nNet total,,,12800",
        "Service,Units,Price each,Amount\nSupport,4,3200,12800\nNet total,,,102800",
        "Menge,Einzelpreis,Bezeichnung\n4,3200,Support\n,Nettosumme,102800",
        "Part number,Description,Quantity,Unit price,Total\nS1,Support,4,3200,12800\n,Net total,,,12800",
    ],
)
def test_a_further_table_of_a_quote_has_its_own_columns(tmp_path, table):
    server, support, *_ = read_quote(write(tmp_path, QUOTE + table))
    assert (server.count, server.unit_net, len(server.contents), server.quote_net) == (3, 30_000, 2, 102_800)
    assert (support.name, support.count, support.unit_net) == ("Support", 4, 3200)


def test_a_table_of_options_is_outside_the_total(tmp_path):
    server, support = read_quote(write(tmp_path, QUOTE + "Options,Qty,Price\nSupport,4,3200\nNet total,,12800"))
    assert (server.quote_net, support.count, support.unit_net, support.is_optional) == (90_000, 4, 3200, True)


def test_a_column_that_is_not_read_is_named(tmp_path):
    server, _ = read_quote(write(tmp_path, QUOTE + "Service,Days,Price\nInstallation,4,900"))
    assert "In the table from row 7, these columns are not read: Days." in [
        note.render(ENGLISH) for note in server.notes
    ]


def test_a_further_table_of_a_price_list_has_its_own_columns(tmp_path):
    text = LIST + "SKU,Cost,MSRP,Name,EAN13\nEX-2,400,500,Memory,4006381333931\n"
    text += "Part number,Description,List price,Purchase price\nEX-3,Drive,90,70\n"
    rows = read_price_list(write(tmp_path, text)).rows
    found = [(row.part, row.text, row.list_net, row.purchase_net) for row in rows]
    assert found == [("EX-1", "Rack server", 3000, 2000), ("EX-2", "Memory", 500, 400), ("EX-3", "Drive", 90, 70)]
    assert rows[1].ean == "4006381333931"


@pytest.mark.parametrize("heading", ["Price (USD)", "Price incl. VAT"])
def test_a_table_with_other_terms_is_left_out_with_a_note(tmp_path, heading):
    prices = read_price_list(write(tmp_path, f"{LIST}SKU,Description,{heading}\nEX-2,Memory,400\n"))
    assert [row.part for row in prices.rows] == ["EX-1"]
    assert any("from row 4 is not read" in note.render(ENGLISH) for note in prices.notes)


def test_a_row_without_a_price_is_no_row_of_headings(tmp_path):
    text = "SKU;Name;Unit;Price\nEX-1;Server;Stück;2000\nCABLE;Kabel;Stück;Preis auf Anfrage\nEX-2;Memory;Stück;400\n"
    rows = read_price_list(write(tmp_path, text)).rows
    assert [(row.part, row.purchase_net) for row in rows] == [("EX-1", 2000), ("CABLE", None), ("EX-2", 400)]


@pytest.mark.parametrize(
    ("line", "is_noted"),
    [
        ("All prices in USD", False),
        ("Prices incl. VAT", False),
        ("Valid until 2027-01-20", True),
        ("Call us on weekdays", False),
    ],
)
def test_terms_on_a_sheet_of_their_own_are_named(tmp_path, line, is_noted):
    prices = [("Part number", "Description", "Purchase price"), ("EX-1", "Rack server", 2000)]
    path = write_workbook(tmp_path / "list.xlsx", {"Prices": prices, "Terms": [(line,)]})
    (shown,) = read_price_list(path).terms.lines
    assert (shown.text, shown.sheet) == (line, "Terms")
    assert bool(shown.unread) == is_noted
