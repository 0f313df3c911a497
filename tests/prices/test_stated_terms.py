"""The currency, the tax and the last day that a price list or a quote states."""

from datetime import date, timedelta

import openpyxl
import pytest

from tests.support.days import DAY
from tests.support.prices.partner_files import read_quote
from wizard.cli import main
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.values.faults import FileFault
from wizard.persistence.catalogues import bundled_catalogue, read_catalogue
from wizard.prices.price_lists.price_list_import import import_price_list
from wizard.prices.reading.server_quote import open_quote, read_quote_table

PART = "epyc-4245p"
POUNDS = "[$£-809]#,##0.00"


def write_list(folder, title="", heading="Purchase price", cell="240", footer=""):
    path = folder / "list.csv"
    path.write_text(f"{title}\nPart;Description;{heading}\n{PART};Processor;{cell}\n{footer}\n", encoding="utf-8")
    return path


def write_formatted(folder, sheets, number_format):
    """Write a workbook in whose last sheet the last column has a number format."""
    book = openpyxl.Workbook()
    book.remove(book.active)
    for rows in sheets:
        sheet = book.create_sheet()
        for row in rows:
            sheet.append(row)
    for row in sheet.rows:
        row[-1].number_format = number_format
    book.save(folder / "file.xlsx")
    return folder / "file.xlsx"


def imported(path, saved=(), **answers):
    return import_price_list(path, bundled_catalogue(), DAY, saved, PriceMapping(**answers))


def price_in(path, **answers):
    return imported(path, **answers).catalogue.parts[PART].price


@pytest.mark.parametrize(
    ("place", "currency"),
    [
        ({}, "EUR"),
        ({"title": "All prices in USD"}, "USD"),
        ({"title": "Currency:;CHF"}, "CHF"),
        ({"footer": "Alle Preise in CHF;zzgl. MwSt."}, "CHF"),
        ({"title": "Prices in GBP, based on 1.30 USD"}, "GBP"),
        ({"title": "Prices follow the USD exchange rate"}, "EUR"),
        ({"title": "Prices in CAD", "heading": "Price ($)"}, "CAD"),
        ({"title": "Prices in CAD", "cell": "$240"}, "CAD"),
        ({"title": "Prices include delivery, excl. VAT"}, "EUR"),
    ],
)
def test_the_text_around_a_list_states_its_currency(tmp_path, place, currency):
    assert imported(write_list(tmp_path, **place)).catalogue.currency == currency


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("number_format", "currency"),
    [(POUNDS, "GBP"), ("#,##0.00\\ _$", "EUR"), ('_("$"* #,##0.00_)', "USD"), ('0.00\\ "CHF"', "CHF")],
)
def test_the_number_format_states_the_currency(tmp_path, number_format, currency):
    path = write_formatted(tmp_path, [[("Part", "Price"), (PART, 240)]], number_format)
    assert imported(path).catalogue.currency == currency


@pytest.mark.slow
def test_an_amount_that_is_stored_as_text_has_the_currency_of_its_format(tmp_path):
    path = write_formatted(tmp_path, [[("Part", "Price"), (PART, "240.00")]], POUNDS)
    assert imported(path).catalogue.currency == "GBP"


@pytest.mark.slow
def test_the_format_of_an_unused_column_states_nothing(tmp_path):
    path = write_formatted(tmp_path, [[("Part", "Price", "Deposit"), (PART, 240, 5)]], POUNDS)
    assert imported(path).catalogue.currency == "EUR"


@pytest.mark.slow
def test_a_sign_for_several_currencies_is_a_doubt(tmp_path):
    with pytest.raises(FileFault, match="kr according to the number format"):
        imported(write_formatted(tmp_path, [[("Part", "Price"), (PART, 2400)]], "0.00 [$kr-414]"))


@pytest.mark.slow
def test_the_sheets_that_are_read_together_must_agree(tmp_path):
    sheets = [[("Prices in USD",), ("Part", "Price"), (PART, 240)], [("Part", "Price"), ("am5-1u", 900)]]
    with pytest.raises(FileFault, match=r"USD according to the text .* GBP according to the number format"):
        imported(write_formatted(tmp_path, sheets, POUNDS))


def test_a_remembered_currency_does_not_win_over_a_new_title(tmp_path):
    catalogue = imported(write_list(tmp_path, "Prices in USD")).catalogue
    assert import_price_list(write_list(tmp_path), catalogue, DAY).mapping.currency == "USD"
    path = write_list(tmp_path, "Prices in GBP")
    with pytest.raises(FileFault, match=r"USD according to this supplier’s last list.*--currency"):
        import_price_list(path, catalogue, DAY)
    assert import_price_list(path, catalogue, DAY, mapping=PriceMapping(currency="GBP")).mapping.currency == "GBP"


def test_the_currency_in_the_rows_wins_with_a_note(tmp_path):
    catalogue, report, _ = imported(write_list(tmp_path, "Prices in USD", cell="240 GBP"))
    assert catalogue.currency == "GBP"
    assert "and not USD" in str(report.notes[-1])


@pytest.mark.parametrize(
    "place",
    [
        {"heading": "Price incl. VAT"},
        {"heading": "Preis brutto"},
        {"title": "Gross price list"},
        {"footer": "Alle Preise inkl. 20 % MwSt."},
    ],
)
def test_each_gross_list_is_asked_about(tmp_path, place):
    path = write_list(tmp_path, **place)
    catalogue, _, mapping = imported(path, tax_percent=20)
    assert catalogue.parts[PART].price.purchase_net == 200
    assert price_in(path, tax_percent=0).purchase_net == 240
    with pytest.raises(FileFault, match="--included-tax"):
        imported(path, [mapping])


def test_the_tax_is_taken_off_the_gross_column_alone(tmp_path):
    path = write_list(tmp_path, heading="Net price;RRP incl. VAT", cell="180;300")
    price = price_in(path, tax_percent=20, columns={"list": "RRP incl. VAT"})
    assert (price.purchase_net, price.list_net) == (180, 250)


@pytest.mark.parametrize(
    ("title", "last_day"),
    [
        ("All prices in USD, valid until 2099-01-10", date(2099, 1, 10)),
        ("These prices expired on 30 November 2020", date(2020, 11, 30)),
        ("Gültig vom 01.01.2020 bis 31.03.2099", date(2099, 3, 31)),
        ("Valid from 2020-01-01 to 2099-03-31", date(2099, 3, 31)),
        ("Preise bis zum 31.03.2099 gültig", date(2099, 3, 31)),
        ("Price list of 2020-01-01, valid for 14 days", date(2020, 1, 15)),
        ("Prices are valid for 14 days", DAY + timedelta(days=14)),
        ("Valid from 2020-01-01", None),
        ("Preise ab 01.01.2020 gültig", None),
        ("Price list 2020-01-01 valid until further notice", None),
    ],
)
def test_the_title_of_a_list_states_its_last_day(tmp_path, title, last_day):
    price = price_in(write_list(tmp_path, title))
    assert (None if price.end_assumed else price.valid_until) == last_day


def test_a_rows_own_last_day_wins_over_the_title(tmp_path):
    path = write_list(tmp_path, "Valid until 2099-01-10", "Price;Valid until", "240;2099-02-01")
    assert price_in(path).valid_until == date(2099, 2, 1)


def test_a_title_is_read_above_headings_that_are_hardly_known(tmp_path):
    path = tmp_path / "quote.csv"
    path.write_text("All prices in USD\nDescription,Qty,Price incl. VAT\nSetup,2,1200\n", encoding="utf-8")
    (quote,) = read_quote(path)
    assert (quote.unit_net, quote.currency) == (1200, "USD")
    assert "tax_percent" in {doubt.term for doubt in quote.doubts}


def test_the_terminal_names_each_doubt_and_its_flag(tmp_path, capsys):
    path = write_list(tmp_path, "Prices in USD, valid until 02/01/2099", "Price incl. VAT (EUR)")
    out = tmp_path / "catalogue.json"
    command = ["prices", str(path), "--out", str(out), "--on", DAY.isoformat()]
    answers = {"--currency": "EUR", "--included-tax": "20", "--valid-until": "2099-02-01"}
    assert main(command) == 2
    for line, flag in zip(capsys.readouterr().err.splitlines(), answers, strict=True):
        assert flag in line
    assert not out.exists()
    assert main([*command, *(f"{flag}={value}" for flag, value in answers.items())]) == 0
    price = read_catalogue(out).parts[PART].price
    assert (price.purchase_net, price.valid_until) == (200, date(2099, 2, 1))


@pytest.mark.slow
def test_a_quote_takes_its_currency_from_the_number_format_and_not_from_equal_headings(tmp_path):
    path = write_formatted(tmp_path, [[("Description", "Qty", "Unit price"), ("Setup", 2, 1000)]], POUNDS)
    (quote,) = read_quote(path)
    assert (quote.currency, quote.doubts) == ("GBP", ())
    saved = open_quote(path).proposed.model_copy(update={"currency": "USD"})
    (quote,) = read_quote_table(open_quote(path, [saved]))
    assert (quote.currency, quote.doubts) == ("GBP", ())
