"""Every import shows the terms that it will use, beside the supplier's own words."""

from datetime import date, timedelta

import pytest

from tests.support.days import DAY
from wizard.cli import main
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.values.faults import FileFault
from wizard.persistence.catalogues import bundled_catalogue
from wizard.prices.price_lists.price_list_import import import_price_list
from wizard.prices.reading.server_quote import open_quote, read_quote_table

PART = "epyc-4245p"


def write_list(folder, title="", heading="Price", cells=("240",), footer=""):
    path = folder / "list.csv"
    rows = "".join(f"{PART};AMD EPYC 4245P 6C;{cell}\n" for cell in cells)
    path.write_text(f"{title}\nPart;Description;{heading}\n{rows}{footer}\n", encoding="utf-8")
    return path


def imported(path, **answers):
    return import_price_list(path, bundled_catalogue(), DAY, (), PriceMapping(**answers))


def price_in(path):
    return imported(path).catalogue.parts[PART].price


@pytest.mark.parametrize(
    "place",
    [
        {"heading": "EK inkl. MwSt."},
        {"heading": "Preis inkl. 19 % MwSt."},
        {"title": "inkl. MwSt. zzgl. Versandkosten"},
        {"title": "zzgl. Versand, inkl. MwSt."},
        {"footer": "VAT included, shipping not included"},
    ],
)
def test_usual_wordings_for_gross_prices_are_asked_about(tmp_path, place):
    with pytest.raises(FileFault, match="--included-tax"):
        imported(write_list(tmp_path, **place))


@pytest.mark.parametrize(
    "title", ["inkl. Versand zzgl. MwSt.", "Prices do not include VAT", "VAT is not included", "keine MwSt. enthalten"]
)
def test_usual_wordings_for_net_prices_are_understood(tmp_path, title):
    terms = imported(write_list(tmp_path, title)).report.terms
    assert [line.unread for line in terms.lines] == [()]


@pytest.mark.parametrize(
    ("title", "currency"),
    [
        ("All prices are in Sterling, excluding VAT", "GBP"),
        ("Preise in Schweizer Franken", "CHF"),
        ("Prices in Canadian dollars", "CAD"),
        ("Price list of Sterling Computers", "EUR"),
    ],
)
def test_a_currency_is_known_by_its_name(tmp_path, title, currency):
    assert imported(write_list(tmp_path, title)).catalogue.currency == currency


@pytest.mark.parametrize(
    ("title", "last_day"),
    [
        ("Preise gelten bis 15.01.2099", date(2099, 1, 15)),
        ("Valid until 15th January 2099", date(2099, 1, 15)),
        ("Date: 2020-01-04\nPrices are valid for 2 weeks", date(2020, 1, 18)),
        ("Stand 31.01.2020\nDie Preise gelten einen Monat", date(2020, 2, 29)),
        ("Delivery from 2020-04-01\nDate: 2020-01-04\nvalid for 14 days", date(2020, 1, 18)),
        ("Your enquiry of 2019-12-01\n2020-01-04\nvalid for 14 days", date(2020, 1, 18)),
        ("Warranty valid for 90 days", None),
        ("Warranty valid for 90 days, prices valid for 7 days", DAY + timedelta(days=7)),
        ("Es gelten unsere AGB vom 01.01.2020", None),
    ],
)
def test_usual_wordings_for_the_last_day_are_read(tmp_path, title, last_day):
    price = price_in(write_list(tmp_path, title))
    assert (None if price.end_assumed else price.valid_until) == last_day


@pytest.mark.parametrize("cell", ["25 January 2027", "Jan 25, 2027", "46412"])
def test_a_column_of_last_days_may_have_month_names_or_serial_numbers(tmp_path, cell):
    path = write_list(tmp_path, heading="Price;Valid until", cells=(f"240;{cell}",))
    assert price_in(path).valid_until == date(2027, 1, 25)


def test_a_period_from_one_of_several_dates_is_asked_about(tmp_path):
    with pytest.raises(FileFault, match="--valid-until"):
        imported(write_list(tmp_path, "Edition 2020-01-01\nPrinted 2020-01-04\nvalid for 14 days"))


def test_the_terminal_prints_assumed_terms_and_warns_of_what_it_did_not_understand(tmp_path, capsys):
    path = write_list(tmp_path, "Example Trading\nWe invoice in yen", footer="Offer ends at Easter")
    assert main(["prices", str(path), "--out", str(tmp_path / "catalogue.json"), "--on", DAY.isoformat()]) == 0
    printed = capsys.readouterr()
    currency, tax, last_day, *words = printed.out.splitlines()[2:9]
    assert (currency, tax) == ("Currency: EUR, assumed", "Tax in the prices: none (net prices), assumed")
    assert last_day.endswith("30 days, assumed")
    assert words[1:] == ["  “Offer ends at Easter”", "  “We invoice in yen”", "  “Example Trading”"]
    first, second = printed.err.splitlines()
    assert "--valid-until" in first
    assert "yen" in second
    assert "--currency" in second


def test_an_entered_term_needs_no_warning(tmp_path):
    terms = imported(write_list(tmp_path, "We invoice in yen"), currency="JPY").report.terms
    assert [line.unread for line in terms.lines] == [()]


@pytest.mark.parametrize(
    "place",
    [
        {"cells": ("240;;We invoice in yen",)},
        {"heading": "Price;Remark", "cells": ("240;We invoice in yen",)},
        {"footer": f"Note;We invoice in yen\n{PART};Processor;240"},
        {"footer": "Thank you for your interest. " * 100 + "We invoice in yen"},
        {"footer": "".join(f"Office {number}\n" for number in range(450)) + "We invoice in yen"},
    ],
)
def test_a_line_about_prices_comes_first_wherever_it_stands(tmp_path, place):
    first, *others = imported(write_list(tmp_path, **place)).report.terms.lines
    assert first.text.endswith("We invoice in yen")
    assert len(others) <= 200


def test_a_quote_has_its_text_and_counts_a_period_from_the_import(tmp_path):
    path = tmp_path / "quote.csv"
    path.write_text("Example Trading\nDescription;Qty;Price\nSetup;2;1200\nValid for one week\n", encoding="utf-8")
    (quote,) = read_quote_table(open_quote(path), DAY)
    assert quote.valid_until == DAY + timedelta(days=7)
    assert [line.text for line in quote.stated.lines] == ["Valid for one week", "Example Trading"]


@pytest.mark.parametrize(
    ("heading", "cells", "cost", "reason"),
    [
        ("Min quantity;Price", ("10;220", "1;240"), 240, "smallest order quantity"),
        ("ab Menge;Preis", ("10+;250", "1-9;240"), 240, "smallest order quantity"),
        ("MOQ;Price", ("1 000;250", "1;240"), 240, "smallest order quantity"),
        ("Stock;Price", ("1;220", "10;240"), 240, "dearest"),
        ("Price", ("220", "240"), 240, "dearest"),
        ("MOQ;Price", ("10;220",), 220, "only from 10 pieces"),
    ],
)
def test_a_volume_price_is_not_the_cost_of_one_piece(tmp_path, heading, cells, cost, reason):
    catalogue, report, _ = imported(write_list(tmp_path, heading=heading, cells=cells))
    assert catalogue.parts[PART].price.purchase_net == cost
    (problem,) = report.problems
    assert reason in str(problem.text)


@pytest.mark.parametrize(
    ("heading", "cells", "note"),
    [
        ("Price 10+ (EUR);Price 5-9 (EUR);Price 1-4 (EUR)", "200;220;240", "smallest order quantity"),
        ("Preis ab 10 Stk.;Preis 1 Stk.", "200;240", "smallest order quantity"),
        ("Price 10+;Price <10", "200;240", "smallest order quantity"),
        ("Price 1;Price 2", "200;240", "dearest"),
        ("EK;Preis ab 10", "240;200", "smallest order quantity"),
        ("Price 10+", "240", "only from 10 pieces"),
    ],
)
def test_of_several_price_columns_that_for_one_piece_is_proposed(tmp_path, heading, cells, note):
    catalogue, report, _ = imported(write_list(tmp_path, heading=heading, cells=(cells,)))
    assert catalogue.parts[PART].price.purchase_net == 240
    assert note in str(report.column_notes[0])


def test_prices_for_different_periods_are_no_volume_prices(tmp_path):
    path = write_list(tmp_path, heading="Preis 12 Monate;Preis 36 Monate", cells=("240;700",))
    assert price_in(path).purchase_net == 240


def test_a_chosen_or_saved_volume_column_stays_with_a_warning(tmp_path):
    path = write_list(tmp_path, heading="Price 1-9;Price 10+", cells=("240;200",))
    chosen = imported(path, columns={"purchase": "Price 10+"})
    for catalogue, report, _ in (chosen, import_price_list(path, bundled_catalogue(), DAY, [chosen.mapping])):
        assert catalogue.parts[PART].price.purchase_net == 200
        assert "may hold volume prices" in str(report.column_notes[0])


@pytest.mark.parametrize(
    ("heading", "remark", "is_shown"),
    [
        ("Remark", "only when buying 20 or more", True),
        ("Hinweis", "nur im 12er Tray", True),
        ("Promo", "ab 10 Stück", True),
        ("Remark", "ships in 3 days", False),
        ("Stock", "20 or more", False),
    ],
)
def test_a_remark_on_a_quantity_is_shown_with_its_row(tmp_path, heading, remark, is_shown):
    report = imported(write_list(tmp_path, heading=f"Price;{heading}", cells=(f"240;{remark}",))).report
    assert any(f"{remark}”: this may be a volume" in str(problem.text) for problem in report.problems) == is_shown


@pytest.mark.parametrize(
    ("sentence", "rest", "term"),
    [
        ("Open for acceptance for five working days.", "Warranty valid for 36 months.", "valid_until"),
        ("Preise freibleibend, längstens bis 20.01.27.", "Zahlbar bis 28.02.2027.", "valid_until"),
        ("Nur in dieser Kalenderwoche.", "Lieferung in 3 Tagen.", "valid_until"),
        ("Aktion KW 2/2027.", "Stand 04.01.2027", "valid_until"),
        ("This replaces the list valid until 31 Dec 2026.", "", "valid_until"),
        ("Valid from 1 Jan 2027, the old list was valid until 31 Dec 2026.", "", "valid_until"),
        ("Amounts are Canadian.", "Thank you.", "currency"),
    ],
)
def test_each_sentence_is_judged_by_itself(tmp_path, sentence, rest, term):
    path = write_list(tmp_path, "Price list 5512", "Price ($)", footer=f"{sentence} {rest}")
    catalogue, report, _ = imported(path)
    first, *others = report.terms.lines
    assert (first.text, first.unread) == (sentence, (term,))
    assert not any(line.unread for line in others)
    assert catalogue.parts[PART].price.end_assumed
    assert (report.rows, report.unmatched) == (1, ())
