"""The reader of a supplier's file proposes, and the user decides: sheet, columns, and what each row is."""

import pytest

from tests.support.days import DAY
from tests.support.inventory.books import write_workbook
from tests.support.prices.partner_files import WHOLE_QUOTE, read_quote, write_own_parts
from wizard.model.parts.price_mapping import PriceMapping
from wizard.model.values.faults import FileFault
from wizard.persistence.catalogues import bundled_catalogue
from wizard.prices.parts.part_sketches import PART_MODELS
from wizard.prices.price_lists.price_list_import import apply_price_list, import_price_list, read_relevant_prices
from wizard.prices.price_lists.review import with_row_as_new_part, with_row_assigned
from wizard.prices.quotes.supplier_quote import recognise_block
from wizard.prices.reading.price_list import open_price_list
from wizard.prices.reading.server_quote import open_quote, read_quote_table

NAME, COUNT, PRICE, CONTENTS = WHOLE_QUOTE[0]
ROWS = [["Q-1", NAME, COUNT, PRICE], *([f"Q-1-{n}", text, COUNT * each, ""] for n, (each, text) in enumerate(CONTENTS))]
SUMMARY = [["Item", "Qty", "List Price", "Unit Price", "Subtotal"], [NAME, COUNT, 2 * PRICE, PRICE, COUNT * PRICE]]


def figures(quotes):
    return [(quote.name, quote.count, quote.unit_net, len(quote.contents)) for quote in quotes]


@pytest.mark.sweep
@pytest.mark.parametrize(
    "headings",
    [
        ["Artikelnummer", "Beschreibung", "Menge", "Einzelpreis"],
        ["Product", "Description", "Quantity", "Unit price"],
        ["Part number", "Description", "Quantity", "Reseller Unit Price"],
        ["Code", "Leistung", "Anzahl", "Ihr Netto Preis je Einheit"],
    ],
)
def test_the_columns_of_a_quote_are_proposed_from_their_cells(tmp_path, headings):
    path = write_workbook(tmp_path / "quote.xlsx", {"Summary": SUMMARY, "Details": [headings, *ROWS]})
    assert figures(read_quote(path)) == [(NAME, COUNT, PRICE, len(CONTENTS))]


def test_a_chosen_sheet_and_columns_are_remembered_for_the_layout(tmp_path):
    headings = ["Part number", "Description", "Wie viele", "Taler"]
    dearer = [[*ROWS[0][:3], PRICE + 1], *ROWS[1:]]
    path = write_workbook(tmp_path / "quote.xlsx", {"A": [headings, *dearer], "B": [headings, *ROWS]})
    with pytest.raises(FileFault, match="check the sheet and the columns"):
        read_quote(path)
    proposed = open_quote(path, sheet="B").proposed
    saved = proposed.model_copy(update={"columns": proposed.columns | {"quantity": "Wie viele", "purchase": "Taler"}})
    assert figures(read_quote_table(open_quote(path, [saved]))) == [(NAME, COUNT, PRICE, len(CONTENTS))]


def test_a_server_whose_row_lists_its_accessories_is_added_up_from_priced_parts(tmp_path):
    def server(name, count):
        parts = [("AMD EPYC 9354P 32C", 1, 2000), ("64GB DDR5-4800 ECC RDIMM", 6, 1000), ("12TB SAS 3.5in HDD", 4, 300)]
        rows = [(f"{name} 2U server, 12x 3.5in, rails, iDRAC9", 1, 3000), *parts]
        return [["X", text, count * each, price] for text, each, price in rows]

    rows = [["Part number", "Description", "Quantity", "Unit price"], *server("One", 3), *server("Two", 1)]
    quotes = read_quote(write_workbook(tmp_path / "quote.xlsx", {"Quote": rows}))
    assert [(quote.count, quote.unit_net) for quote in quotes] == [(3, 12_200), (1, 12_200)]
    chassis = recognise_block(quotes[1], bundled_catalogue()).chassis.values
    assert "rails" in chassis["includes"]
    assert sum(bay["count"] for bay in chassis["bays"]) == 12


def test_a_server_without_a_readable_quantity_is_named(tmp_path):
    rows = [["Part number", "Description", "Quantity", "Unit price"], ["Q-1", NAME, "n/a", PRICE], *ROWS[1:]]
    [quote] = read_quote(write_workbook(tmp_path / "quote.xlsx", {"Quote": rows}))
    assert "has no readable quantity" in str(quote.notes[0])


def decide(tmp_path, text, price, decision):
    catalogue = bundled_catalogue()
    table = open_price_list(write_own_parts(tmp_path / "list.csv", [("Z-1", text, price)]))
    [row] = read_relevant_prices(table, table.proposed, catalogue).rows
    return apply_price_list(catalogue, read_relevant_prices(table, decision(table.proposed, row), catalogue), DAY)


def test_an_assignment_against_the_reader_holds_for_the_next_list(tmp_path):
    text = "DDR5 32GB PC 5600 Exempla ECC reg. 2Rx8"
    module = bundled_catalogue().parts["ram-rdimm-32"]
    catalogue, report = decide(tmp_path, text, 700, lambda mapping, row: with_row_assigned(mapping, row, module))
    assert (report.taken, report.problems) == (1, ())
    later = import_price_list(
        write_own_parts(tmp_path / "later.csv", [("Z-1", text, 710)]),
        catalogue,
        DAY,
        mapping=PriceMapping(supplier="list"),
    )
    assert later.catalogue.parts[later.report.prices[0].id].price.purchase_net == 710


@pytest.mark.parametrize("group", PART_MODELS)
def test_any_row_can_become_any_kind_of_part(tmp_path, group):
    _, report = decide(tmp_path, "Widget deluxe", 50, lambda mapping, row: with_row_as_new_part(mapping, row, group))
    assert report.unmatched == ()
    assert report.taken == 1 or report.questions[0].fields


def test_a_row_becomes_the_chosen_part_once_its_data_is_entered(tmp_path):
    def as_warranty(mapping, row):
        mapping = with_row_as_new_part(mapping, row, "accessories")
        return mapping.model_copy(update={"part_data": {"Z-1": {"kind": "warranty"}}})

    catalogue, _ = decide(tmp_path, "Care pack gold", 290, as_warranty)
    assert [(part.number, part.kind, part.price.net) for part in catalogue.accessories] == [("Z-1", "warranty", 290)]


def test_a_part_that_has_left_a_complete_list_is_not_proposed_until_it_is_back(tmp_path):
    both = [("N-1", "I350-T4 4x 1GbE RJ45 PCIe network card", 130), ("K-1", "HBA 9500-16i", 470)]

    def imported(catalogue, rows, **mapping):
        path = write_own_parts(tmp_path / "list.csv", rows)
        return import_price_list(path, catalogue, DAY, (), PriceMapping(supplier="list", **mapping), accept=True)

    def on_sale(result):
        return {part.number for part in result.catalogue.on_sale.parts.values()} & {"N-1", "K-1"}

    first = imported(bundled_catalogue(), both)
    assert first.report.missing is None
    partial = imported(first.catalogue, both[:1])
    assert "9500-16i" in str(partial.report.missing)
    assert on_sale(partial) == {"N-1", "K-1"}
    complete = imported(partial.catalogue, both[:1], is_complete=True)
    assert on_sale(complete) == {"N-1"}
    assert on_sale(imported(complete.catalogue, both)) == {"N-1", "K-1"}
