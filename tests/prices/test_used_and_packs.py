"""A price list's used stock, packs and slipped digits never reach an offer in silence."""

from decimal import Decimal

import openpyxl
import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of
from wizard.flow.sizing import Sizer
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.values.text import ENGLISH
from wizard.persistence.catalogues import bundled_catalogue
from wizard.persistence.rulebook import bundled_rulebook
from wizard.prices.price_lists.price_list_import import (
    apply_price_list,
    import_price_list,
    read_relevant_prices,
)
from wizard.prices.price_lists.report import price_report_lines
from wizard.prices.price_lists.review import review_rows, with_confirmed_rows
from wizard.prices.reading.price_list import open_price_list

MODULE = "64 GB DDR5-5600 ECC RDIMM"
DRIVE = "Samsung PM893 1.92TB SATA SSD"
HEADER = ["MPN", "Description", "Purchase price"]
MARKUP = PriceMapping(supplier="list", markup_percent=Decimal(15))


@pytest.fixture
def write(tmp_path):
    def write(*rows, **sheets):
        book = openpyxl.Workbook()
        book.remove(book.active)
        for name, lines in (sheets or {"Prices": rows}).items():
            sheet = book.create_sheet(name)
            for line in lines:
                sheet.append(line)
        book.save(tmp_path / "list.xlsx")
        return tmp_path / "list.xlsx"

    return write


def accepted(path, catalogue=None):
    return import_price_list(path, catalogue or bundled_catalogue(), DAY, mapping=MARKUP, accept=True)


def costs(imported):
    return {price.part: imported.catalogue.parts[price.id].price.purchase_net for price in imported.report.prices}


def printed(imported):
    return "\n".join(price_report_lines(imported.report, ENGLISH))


def with_all_ticked(path, catalogue):
    table = open_price_list(path, catalogue.price_lists, MARKUP)
    prices = read_relevant_prices(table, table.proposed, catalogue, DAY)
    rows = review_rows(prices, apply_price_list(catalogue, prices, DAY)[1], catalogue)
    mapping = with_confirmed_rows(table.proposed, [row for row in rows if row.needs_confirmation])
    return apply_price_list(catalogue, read_relevant_prices(table, mapping, catalogue, DAY), DAY)[0]


@pytest.mark.parametrize(
    ("heading", "new", "used"),
    [
        ("Condition", "New", "Refurbished"),
        ("Condition", "Factory sealed", "B"),
        ("Zustand", "Neu", "wie neu"),
        ("Status", "active", "Demo"),
        ("Remark", "can be used in any server; RMA through us", "pulled from a leased server"),
        ("Bemerkung", "nicht gebraucht", "Gebrauchtware"),
        ("Refurbished", "no", "yes"),
        ("", "", "ex-demo"),
    ],
)
def test_a_cell_marks_its_row_as_used(write, heading, new, used):
    imported = accepted(write([*HEADER, heading], ["M-1", MODULE, 1900, new], ["M-1", MODULE, 900, used]))
    assert costs(imported) == {"M-1": 1900}
    assert "not new: " in printed(imported)


@pytest.mark.parametrize(
    "sheets",
    [
        {"Memory": [HEADER, ["M-1", MODULE, 1900]], "Refurbished": [HEADER, ["D-1", DRIVE, 390]]},
        {"A": [HEADER, ["M-1", MODULE, 1900]], "B": [["Gebrauchte Teile"], HEADER, ["D-1", DRIVE, 390]]},
        {"A": [HEADER, ["M-1", MODULE, 1900]], "B": [[*HEADER, "Zustand"], ["D-1", DRIVE, 390, "B-Ware"]]},
        {"New and used": [HEADER, ["Demo stock"], ["D-1", DRIVE, 390], ["Memory"], ["M-1", MODULE, 1900]]},
        {"A": [HEADER, ["M-1", MODULE, 1900], ["Used"], ["Cables"], ["C", "DAC", 9], ["SSDs"], ["D-1", DRIVE, 390]]},
        {"Used": [[*HEADER, "Condition"], ["M-1", MODULE, 1900, "new"], ["D-1", DRIVE, 390]]},
        {"A": [HEADER, ["M-1", MODULE, 1900], ["D-1", f"{DRIVE} (refurbished)", 390]]},
        {"A": [HEADER, ["D-1", f"{DRIVE} *", 390], ["M-1", MODULE, 1900], ["* previously owned, 90 days warranty"]]},
        {"A": [HEADER, ["M-1", MODULE, 1900], ["D-1-REF", DRIVE, 390]]},
    ],
)
def test_a_sheet_a_section_or_a_description_marks_its_rows(write, sheets):
    imported = accepted(write(**sheets))
    assert costs(imported) == {"M-1": 1900}
    assert [proposal.is_best for proposal in imported.report.proposals if proposal.row.used_mark] == [False]


def test_rows_with_the_same_number_on_two_sheets_are_both_reviewed(write):
    table = open_price_list(write(A=[HEADER, ["M-1", MODULE, 1900]], B=[HEADER, ["D-1", DRIVE, 800]]))
    catalogue = bundled_catalogue()
    prices = read_relevant_prices(table, table.proposed, catalogue, DAY)
    rows = review_rows(prices, apply_price_list(catalogue, prices, DAY)[1], catalogue)
    assert [(row.row.number, row.row.part) for row in rows] == [(2, "M-1"), (2, "D-1")]


@pytest.mark.slow
def test_a_ticked_used_part_is_one_of_its_own_and_the_offer_says_so(write):
    new = accepted(write(HEADER, ["M-1", MODULE, 1900])).catalogue
    path = write([*HEADER, "Condition"], ["M-1", MODULE, 700, "Grade B"])
    assert costs(accepted(path, new)) == {}
    catalogue = with_all_ticked(path, new)
    own = {part.full_name: part.price.purchase_net for part in catalogue.memory if part.number.startswith("M-1")}
    assert own == {MODULE: 1900, f"{MODULE} (used, Grade B)": 700}
    lines = deal_of(60, sizer=Sizer(catalogue, bundled_rulebook())).offer.lines
    assert any("(used, Grade B)" in str(line.text) for line in lines)


def test_importing_a_list_again_withdraws_the_used_parts_that_it_once_sold_as_new(write):
    header = [*HEADER, "Condition"]
    earlier = accepted(write(header, ["M-1", MODULE, 700, "New"], ["D-1", DRIVE, 800, "New"])).catalogue
    imported = accepted(write(header, ["M-1", MODULE, 700, "Used"], ["D-1", DRIVE, 800, "New"]), earlier)
    numbered = {part.number: part.available for part in imported.catalogue.parts.values()}
    assert (numbered["M-1"], numbered["D-1"]) == (False, True)
    assert "so they are withdrawn" in printed(imported)


@pytest.mark.parametrize(
    ("headings", "cells", "cost"),
    [
        (["Pack size", "Price per pack"], [2, 3800], 1900),
        (["Pack size", "Price per pack"], ["2.0", 3800], 1900),
        (["VPE", "Preis je VPE"], ["4 Stück", 7600], 1900),
        (["Pack size", "Unit price"], [10, 1900], 1900),
        (["Pack size", "Price"], [1, 1900], 1900),
        (["Pack size", "Price"], [2, 3800], None),
        (["Pack size", "Price per pack"], ["", 3800], None),
        (["Unit", "Price"], ["Pair", 3800], None),
        (["Remark", "Price"], ["price is for 2 modules", 3800], None),
        (["Remark", "Price"], ["2er-Pack", 3800], None),
    ],
)
def test_the_price_of_a_pack_is_divided_or_queried(write, headings, cells, cost):
    imported = accepted(write(["MPN", "Description", *headings], ["M-1", MODULE, *cells]))
    assert costs(imported).get("M-1") == cost
    assert ("the price of several pieces" in printed(imported)) == (cost is None)


@pytest.mark.parametrize(("cost", "doubt"), [(2699, ""), (2700, "3 times"), (301, ""), (300, "only 33")])
def test_a_price_is_a_doubt_from_three_times_or_a_third_of_the_price_so_far(write, cost, doubt):
    earlier = accepted(write(HEADER, ["M-1", MODULE, 900])).catalogue
    imported = accepted(write(HEADER, ["M-1", MODULE, cost]), earlier)
    assert costs(imported) == {"M-1": cost}
    assert [str(problem.text)[: len(doubt)] for problem in imported.report.problems] == ([doubt] if doubt else [])


def test_a_slipped_digit_in_a_first_list_is_left_out(write):
    imported = accepted(write(HEADER, ["D-480", "PM893 480 GB SATA SSD 2.5in", 2400]))
    assert costs(imported) == {}
    assert "2,400.00 is implausible for a part that costs 260.00" in printed(imported)


def test_the_report_names_the_columns_that_are_not_read(write):
    path = write([*HEADER, "Condition", "Weight", "Delivery"], ["M-1", MODULE, 1900, "New", 0.1, "ex works"])
    assert "Columns that are not read: Weight, Delivery\n" in printed(accepted(path))


def test_a_sentence_below_the_rows_can_mark_them_all(write):
    path = write(HEADER, ["M-1", MODULE, 900], ["Sämtliche Artikel dieser Liste wurden geprüft und sind gebraucht."])
    assert costs(accepted(path)) == {}


def test_a_remark_that_is_not_understood_is_quoted_with_its_row(write):
    imported = accepted(write([*HEADER, "Remark"], ["M-1", MODULE, 1900, "was shown at a trade fair"]))
    assert "the supplier remarks: “was shown at a trade fair” (imported)" in printed(imported)
