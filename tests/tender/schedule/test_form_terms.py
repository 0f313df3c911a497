"""A bid follows the currency, the tax, the term and the warranty that a form states, and the bidder can overrule it."""

import pytest

from tests.support.tender.schedules import read_form, town_rows, write_form
from tests.support.tender.small_forms import (
    AMOUNT,
    BID,
    HEAD,
    RACKS,
    SHELVES,
    WHOLE_BID,
    assign,
    decide,
    form_of,
    schedule_of,
    write_sheets,
    written,
)
from wizard.offer.items.position_edits import change_terms
from wizard.tender.reading.read import file_sheets
from wizard.tender.schedule import choices
from wizard.tender.schedule.checks import describe_other_currency, schedule_blockers, schedule_tasks
from wizard.tender.schedule.line_texts import line_tasks
from wizard.tender.schedule.reader import read_schedule

ROWS = (f"{RACKS} | | {AMOUNT}", f"{SHELVES} | | {AMOUNT}")
WITH_WARRANTY = change_terms(WHOLE_BID, warranty="3 years, next business day")


def quoted(form):
    return " ".join(map(str, line_tasks(form, "EUR")))


@pytest.mark.parametrize(
    ("lines", "code"),
    [
        (["All prices in CHF.", HEAD, *ROWS], "CHF"),
        (["| | | | | All prices in CHF", f"{HEAD} | Remark", *ROWS], "CHF"),
        (["Currency: | USD", HEAD, *ROWS], "USD"),
        ([HEAD, *ROWS, "| Total CHF | | | =SUM(E2:E3)"], "CHF"),
        ([HEAD, *ROWS, "", "Prices must be quoted in pounds sterling."], "GBP"),
        ([f"{HEAD} | Currency", f"{RACKS} | | | CHF", SHELVES], "CHF"),
        (["Item | Description | Qty | Unit price (EUR) | Total (CHF)", *ROWS], "CHF"),
    ],
)
def test_another_currency_blocks_the_bid_wherever_the_form_states_it(tmp_path, lines, code):
    form = form_of(tmp_path, *lines)
    assert f"asks for {code} according to" in str(describe_other_currency(schedule_of(form)))
    assert written(form) == {}


def test_the_format_of_an_empty_price_cell_states_a_currency(tmp_path):
    form = form_of(tmp_path, HEAD, RACKS, SHELVES, formats={"D2": "[$£-809]#,##0.00"})
    assert "asks for GBP according to the number format" in str(describe_other_currency(schedule_of(form)))


def test_the_dollar_sign_agrees_with_any_dollar(tmp_path):
    (line,) = form_of(tmp_path, "Item | Description | Qty | Unit price ($)", RACKS).lines
    assert [line.other_currency(code) for code in ("CAD", "USD", "EUR")] == [None, None, "USD"]


def test_a_total_in_the_bids_currency_is_written(tmp_path):
    assert written(form_of(tmp_path, HEAD, RACKS, SHELVES, "| Total in EUR"))["E4"] == 3200


@pytest.mark.parametrize("sign", ["RM", "Rs.", "kr", "Kč", "₦"])
def test_an_unknown_currency_sign_is_quoted(tmp_path, sign):
    form = form_of(tmp_path, f"Item | Description | Qty | Unit price ({sign})", RACKS, SHELVES)
    assert f"the unknown currency sign “{sign}”" in quoted(form)


@pytest.mark.parametrize(
    "sheets",
    [
        {"Form": ["All prices must include VAT.", HEAD, *ROWS]},
        {"Form": ["The total price must include VAT.", HEAD, *ROWS]},
        {"Form": [HEAD, *ROWS, "| Total | | | =SUM(E2:E3)", "| All prices must include VAT."]},
        {"Form": [HEAD, *ROWS, "| Total | | | =SUM(E2:E3)", "| Prices incl. VAT"]},
        {"Form": [HEAD, *ROWS, "| Total including VAT | | | =SUM(E2:E3)"]},
        {"Form": ["Item | Description | Qty | Unit price TTC", RACKS, SHELVES]},
        {"Notes": ["Instructions", "Prices must be quoted in euros, including VAT."], "Form": [HEAD, *ROWS]},
    ],
)
def test_a_form_for_gross_prices_stays_empty_until_the_bidder_overrules_it(tmp_path, sheets):
    form = read_form(write_sheets(tmp_path, sheets))
    assert "asks for prices including tax" in str(form.refusals["Form"])
    assert written(form) == {}
    (line,) = (line for line in form.lines if line.is_gross)
    project = choices.mark_misread(BID, line, is_misread=True)
    assert 100 in written(form, project).values()
    assert "you marked it as misread" in " ".join(map(str, schedule_tasks(schedule_of(form, project))))
    assert choices.mark_misread(project, line, is_misread=False) == BID


@pytest.mark.parametrize(
    "sentence",
    [
        "Angebotssumme brutto:",
        "Gewertet wird die Angebotssumme inkl. MwSt.",
        "Alle Preise netto in Euro, zzgl. MwSt.",
        "Die Preise enthalten alle Nebenkosten, aber keine Umsatzsteuer.",
        "Prices include delivery and exclude VAT.",
        "Haftpflichtversicherung über 1 Mio. USD",
        "USt-IdNr. des Bieters:",
    ],
)
def test_the_usual_notes_of_a_net_form_change_nothing(tmp_path, sentence):
    form = read_form(write_form(tmp_path / "form.xlsx", {"Hinweise": [[sentence]], "Preisblatt": town_rows()}))
    assert not form.refusals
    assert not schedule_of(form).has_wrong_currency


def test_a_plain_form_adds_nothing_to_the_checklist(tmp_path):
    assert quoted(read_form(write_form(tmp_path / "form.xlsx", {"Preisblatt": town_rows()}))) == ""


def test_a_line_that_is_not_understood_is_quoted_beside_the_terms_in_use(tmp_path):
    form = form_of(tmp_path, "Prices are to be what the council finally pays.", HEAD, RACKS, SHELVES)
    assert quoted(form) == (
        "Rackwright fills in net prices in EUR. Compare that with the buyer’s words: "
        "“Prices are to be what the council finally pays.”"
    )


def test_only_the_prices_of_a_requirement_list_concern_the_form(tmp_path):
    requirements = ["1 | Bruttokapazität", "2 | 5 years warranty", "3 | All prices in CHF"]
    path = write_sheets(tmp_path, {"List": requirements, "Form": [HEAD, RACKS]})
    assert [line.currencies for line in read_schedule(path, file_sheets(path), {}, ["List"]).lines] == [("CHF",)]


@pytest.mark.parametrize(
    ("sentence", "asked"),
    [
        ("Price schedule for five years", [60]),
        ("Vertragslaufzeit: 48 Monate", [48]),
        ("The contract runs for 3 years.", []),
        ("Prices are valid for 12 months.", []),
        ("Turnover of the last 5 years", []),
        ("Delivery within 2 months", []),
    ],
)
def test_a_term_above_the_table_is_proposed(tmp_path, sentence, asked):
    form = form_of(tmp_path, sentence, HEAD, "1 | Hotline | 1", RACKS)
    hotline, racks = schedule_of(form).rows
    assert ([difference.asked for difference in hotline.differences], racks.state) == (asked, "priced")
    assert written(form, decide(form, BID, choices.enter_term, "1", 36))["D3"] == 3600


@pytest.mark.parametrize(
    ("lines", "asked"),
    [
        (["1 | Cluster node with 5 years on-site warranty | 3"], 60),
        (["1 | Knoten inkl. fünfjähriger Garantie | 3"], 60),
        (["1 | Server, Gewährleistung, 48 Monate | 3"], 48),
        (["1 | Server mit 60 Monaten Vor-Ort-Service | 3"], 60),
        (["| Hardware with 5 years warranty", "1 | Cluster node | 3"], 60),
        (["1 | Hardware, 5 years warranty", "1.1 | Compute", "1.1.1 | Cluster node | 3"], 60),
        (["1 | Cluster node | 3", "| including 5 years warranty"], 60),
        (["1 | Cluster node | 3", "2 | Warranty, 5 years | 1"], 60),
        (["1 | Cluster node with 3 years warranty | 3"], None),
        (["1 | Cluster node with 2 years warranty and 5 years of spare parts | 3"], None),
        (["| Hardware with 5 years warranty", "1 | Cluster node with 3 years warranty | 3", RACKS], None),
        (["1 | Cluster node | 3", "2 | Optional: warranty for 5 years | 1"], None),
    ],
)
def test_a_longer_warranty_blocks_the_bid(tmp_path, lines, asked):
    form = form_of(tmp_path, HEAD, *lines, "9 | Console | 1")
    blockers = [str(text) for text in schedule_blockers(schedule_of(form, WITH_WARRANTY)) if "warranty of" in str(text)]
    assert len(blockers) == bool(asked)
    assert all(f"a warranty of {asked} months, and your bid has 36 months" in text for text in blockers)
    assert not any(row.short_warranty for row in schedule_of(form, change_terms(WHOLE_BID, warranty="5 years")).rows)


def test_a_bid_without_a_warranty_does_not_meet_one(tmp_path):
    row = schedule_of(form_of(tmp_path, HEAD, "1 | Node with 1 year warranty | 3", RACKS), WHOLE_BID).rows[0]
    assert "your bid states none" in str(row.short_warranty.text)


def test_the_period_of_a_warranty_does_not_hide_the_term_beside_it(tmp_path):
    form = form_of(tmp_path, HEAD, "1 | Node with 3 years warranty and 5 years subscription | 3", RACKS)
    project = assign(form, assign(form, WITH_WARRANTY, "nodes", "1"), "pve", "1")
    assert [difference.asked for difference in schedule_of(form, project).rows[0].differences] == [60]


def test_a_tax_to_be_worked_into_the_prices_and_a_maintenance_period_are_read(tmp_path):
    tax = "Die Umsatzsteuer ist in die Einheitspreise einzurechnen."
    maintenance = "All hardware shall be covered by on-site maintenance for five (5) years."
    term = "Die Vertragslaufzeit reicht vom 01.04.2027 bis zum 31.03.2032."
    form = form_of(tmp_path, tax, maintenance, term, HEAD, *ROWS)
    assert [(line.is_gross, line.warranty_months) for line in form.lines] == [(True, None), (False, 60), (False, None)]
