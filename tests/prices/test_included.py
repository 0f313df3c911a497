"""A server is not charged again for the accessories and the warranty that its row names."""

import pytest

from tests.support.days import DAY
from tests.support.prices.makers import import_rows
from wizard.model.values.text import ENGLISH
from wizard.prices.catalogue.part_edits import edit_part
from wizard.prices.price_lists.report import price_report_lines

SERVER = "1U server, one EPYC 8004/8005, 10x 2.5in"
COMPLETE = "incl. 2x 800W redundant PSU, rail kit, iDRAC9, 3 years on-site warranty"


def import_server(words, catalogue=None, number="EX-1"):
    result = import_rows([("Exempla", number, f"{SERVER}{words}", 2790)], catalogue)
    return result, next(server for server in result.catalogue.platforms if server.number == number)


@pytest.mark.parametrize(
    ("words", "includes", "warranty", "remaining"),
    [
        ("", "", "", "1,250"),
        (f", {COMPLETE}", "supplies rails management", "3 years on-site", None),
        (
            ", inkl. 2x Netzteil, Schienen, iLO, 3 Jahre Vor-Ort-Garantie",
            "supplies rails management",
            "3 Jahre Vor-Ort",
            None,
        ),
        (", mit Netzteil, 36 Monate Vor-Ort-Service", "supplies", "36 Monate Vor-Ort-Service", "350"),
        (", incl. 2x PSU, without rails", "supplies", "", "850"),
        (" with 2x PSU without rails and iDRAC", "supplies", "", "850"),
        (", ohne Schienen, Netzteil, mit iLO", "management", "", "1,000"),
        (", w/o CPU, RAM, 2x PSU", "supplies", "", "850"),
        (", with PSU, no rails, iDRAC9", "supplies management", "", "600"),
        (", with PSU, rails not included, iDRAC9 (optional)", "supplies", "", "850"),
        (", mit Netzteil, Schienen nicht inklusive, 5 Jahre Garantie optional", "supplies", "", "850"),
        (" (without rails), with PSU", "supplies", "", "850"),
        (", with PSU, IPMI licence", "supplies management", "", "600"),
        (", mit Netzteil, IPMI", "supplies", "", "850"),
        (", excl. 3 years warranty", "", "", "1,250"),
        (", 2x 1100W", "supplies", "", "850"),
        (", 1.100 W redundant", "supplies", "", "850"),
        (", 1x 1100W", "", "", "1,250"),
        (", up to 2x 350W", "", "", "1,250"),
        (", ohne Netzteile (2x 1100W)", "", "", "1,250"),
    ],
)
def test_a_row_says_what_its_server_comes_with(words, includes, warranty, remaining):
    result, server = import_server(words)
    assert (server.includes, server.warranty) == (tuple(includes.split()), warranty)
    note = result.report.estimates.render(ENGLISH)
    assert (f"Up to {remaining}.00 EUR per server" if remaining else "need no estimate") in note
    assert note in price_report_lines(result.report, ENGLISH)


def test_each_product_of_a_class_has_its_own_accessories():
    rows = [("Exempla", "EX-1", SERVER, 2000), ("Exempla", "EX-2", f"{SERVER}, {COMPLETE}", 2790)]
    servers = {server.number: server for server in import_rows(rows).catalogue.platforms}
    assert (servers["EX-1"].includes, servers["EX-1"].warranty) == ((), "")
    assert (len(servers["EX-2"].includes), servers["EX-2"].warranty) == (3, "3 years on-site")


def test_entries_by_hand_stay_and_a_row_that_promises_less_is_pointed_out():
    result, server = import_server("")
    catalogue = edit_part(result.catalogue, server.id, "includes", ("rails", "cords"), DAY, ENGLISH)
    catalogue = edit_part(catalogue, server.id, "warranty", "5 years", DAY, ENGLISH)
    result, server = import_server(", incl. PSU, 3 years warranty, without rails", catalogue)
    assert (server.includes, server.warranty) == (("rails", "cords", "supplies"), "5 years")
    (problem,) = result.report.problems
    assert "“Comes with”: rails" in problem.text.render(ENGLISH)
    assert "“3 years”, but the catalogue keeps “5 years”" in problem.text.render(ENGLISH)


def test_accessories_that_the_list_sells_need_no_estimate():
    rows = [("Exempla", "EX-1", SERVER, 2790), ("Exempla", "EX-2", "Sliding rails for 1U server", 80)]
    assert "1,150.00 EUR" in import_rows(rows).report.estimates.render(ENGLISH)


def test_a_list_without_servers_has_no_note():
    assert import_rows([("Micron", "M-1", "64GB DDR5 ECC Reg DIMM", 1900)]).report.estimates is None
