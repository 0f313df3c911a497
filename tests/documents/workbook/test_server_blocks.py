"""The bill's sections and server blocks, and the order list, in the workbook and the files for other systems."""

import csv
import io
import json
from collections import Counter
from decimal import Decimal
from functools import cache

import openpyxl
import pytest

from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.documents.bill_schema import bill_validator
from tests.support.documents.formulas import FormulaEvaluator
from tests.support.documents.once import workbook
from tests.support.documents.reading import workbook_cells
from tests.support.documents.totals import TOTAL_CELL_NAMES, check_workbook, offer_totals
from tests.support.documents.workbooks import EditedWorkbook, build_template
from tests.support.examples import EXAMPLES, assess_example
from tests.support.features import SIZER, project_data, project_with
from wizard.documents.data_files.bill_files import bill_csv, bill_json, bill_source
from wizard.documents.data_files.line_layouts import lines_csv
from wizard.documents.offer.commercial.bill import block_title, items_table, section_title
from wizard.documents.workbook.partner_template import fill_template
from wizard.flow.offers import make_offer
from wizard.model.inputs.project import Project
from wizard.model.sales.bill_sections import bill_sections
from wizard.model.values.text import ENGLISH
from wizard.offer.items import position_edits
from wizard.sending.revisions import freeze_revision

D = Decimal
WARNING_CELLS = (
    ("Bill", "E2"),
    ("Order list", "G1"),
    *((name, "A2") for name in ("Summary", "Sizing", "Prerequisites", "Capacity", "Network")),
)


def two_sites():
    return assess_example(next(path for path in EXAMPLES if path.stem == "two-sites"))


def offer_of(project, view="customer"):
    return make_offer(project, two_sites()[1], on=DAY, view=view)


def node_blocks(offer):
    blocks = (block for section in bill_sections(offer) for block in section.blocks)
    return [block for block in blocks if block.server and block.server.role == "compute"]


def memory_of(block):
    return next(line for line in block.lines if line.part.startswith("ram-"))


@cache
def deal():
    """Return two sites with discounts, two VAT rates, spares, a subtotal, and options of one heading at both sites."""
    project = two_sites()[0]
    first, second = node_blocks(offer_of(project))
    project = position_edits.change_position(project, memory_of(first), number="MEM-64", spares=D(3))
    for text, after, fields in (
        ("Cold spare", first.lines[0], {"number": "mem-64", "vat_percent": D(10)}),
        ("So far", first.lines[1], {"kind": "subtotal"}),
        ("Bezel", first.lines[2], {"kind": "optional", "number": "MEM-64", "quantity": D(2)}),
        ("Lock", second.lines[2], {"kind": "optional"}),
    ):
        project = position_edits.add_position(
            project, text, group="nodes", after=after.key, unit_net=D("33.35"), **fields
        )
    switch = next(line for line in offer_of(project).lines if line.group == "network")
    option = {"kind": "optional", "unit_net": D("77.77")}
    project = position_edits.add_position(project, "Fan", group="network", after=switch.key, **option)
    project = position_edits.add_position(project, "Work", unit_net=D("950.00"), quantity=D("2.5"), unit="day")
    for heading, percent in (("nodes", "3.33"), ("network", "7"), ("services", "5")):
        project = position_edits.change_group(project, heading, discount_percent=D(percent))
    return position_edits.change_terms(project, discount_percent=D("1.75"))


class Sheets(FormulaEvaluator):
    def __init__(self, offer):
        super().__init__(workbook(offer, ENGLISH, edition="complete"))

    def row(self, line):
        return int(next(cell[1:] for cell, value in self.held("Bill").items() if value == line.position))

    def totals(self):
        return tuple(self.named(name) for name in TOTAL_CELL_NAMES)

    def warnings(self):
        return {"sizing no longer applies" in self.value(*cell) for cell in WARNING_CELLS}

    def ordered(self):
        """Return the order list's quantities by part number, else by part, else by description."""
        cells = self.held("Order list")
        rows = [cell[1:] for cell, value in cells.items() if cell[0] == "A" and isinstance(value, int)]
        names = [cells.get(f"B{row}") or cells.get(f"D{row}") or cells[f"E{row}"] for row in rows]
        quantities = Counter()
        for name, row in zip(names, rows, strict=True):
            quantities[name] += self.value("Order list", f"F{row}")
        return quantities


def with_one_more_server(project, block):
    """Return the offer in which every part of a block is sold for one more server."""
    for line in (line for line in block.lines if line.per_server):
        project = position_edits.change_position(project, line, quantity=line.quantity + line.per_server)
    return offer_of(project)


@pytest.mark.slow
def test_bill_has_the_sections_and_blocks_of_the_pdf():
    offer = offer_of(two_sites()[0])
    source = bill_source(offer, ENGLISH)
    sheets = Sheets(offer)
    cells = workbook_cells(workbook(offer, ENGLISH))["Bill"]
    assert [cells["A4"], cells["C5"]] == ["01  Vienna", "Node"]
    for section in bill_sections(offer):
        assert cells[f"A{sheets.row(section.lines[0]) - 2}"] == section_title(source, section)
        for block in section.blocks:
            row = sheets.row(block.lines[0]) - 1
            assert block.server or sheets.value("Bill", f"C{row}") == block_title(source, block)
            assert sheets.value("Bill", f"E{row}") == (block.server and block.server.count)
            assert sheets.value("Bill", f"I{row}") == block.net_per_server
            once = sum(line.net for line in block.lines if line.per == "once")
            assert (sheets.value("Bill", f"J{row}") or 0) == once
            shares = [cells.get(f"R{sheets.row(line)}") for line in block.lines]
            assert shares == [line.per_server for line in block.lines]


@pytest.mark.slow
def test_no_sheet_has_price_marks():
    offer = offer_of(two_sites()[0])
    assert offer.estimated
    texts = [str(value) for sheet in workbook_cells(workbook(offer, ENGLISH)).values() for value in sheet.values()]
    assert [text for text in texts if "†" in text or "‡" in text] == []
    assert sum("not confirmed by a supplier" in text for text in texts) == 2  # on Summary and Bill


def test_discounts_subtotals_and_options_of_a_heading_at_two_sites():
    offer = offer_of(deal())
    assert len({line.section for line in offer.lines if line.kind == "optional" and line.group == "nodes"}) == 2
    check_workbook(offer)


def test_number_of_servers_changes_its_block_all_totals_and_warns():
    offer = offer_of(deal())
    sheets = Sheets(offer)
    (other, block) = node_blocks(offer)
    row = sheets.row(block.lines[0]) - 1
    before = sheets.ordered()
    assert sheets.warnings() == {False}
    sheets.set("Bill", f"E{row}", 3)
    assert sheets.totals() == offer_totals(with_one_more_server(deal(), block)) != offer_totals(offer)
    assert sheets.value("Bill", f"J{row}") == 3 * block.net_per_server
    assert sheets.value("Bill", f"I{row}") == block.net_per_server
    assert sheets.value("Bill", f"E{sheets.row(other.lines[0])}") == other.lines[0].quantity
    assert sheets.ordered()["MEM-64"] == before["MEM-64"] + memory_of(block).per_server
    assert sheets.warnings() == {True}


@pytest.mark.parametrize(("column", "typed"), [("E", 24), ("R", 12)])
def test_typed_quantity_changes_totals_and_price_per_server_and_warns(column, typed):
    offer = offer_of(deal())
    sheets = Sheets(offer)
    block = node_blocks(offer)[1]
    memory = memory_of(block)
    sheets.set("Bill", f"{column}{sheets.row(memory)}", typed)
    assert sheets.totals() == offer_totals(offer_of(position_edits.change_position(deal(), memory, quantity=D(24))))
    price = block.net_per_server + (12 - memory.per_server) * memory.unit_net
    assert sheets.value("Bill", f"I{sheets.row(block.lines[0]) - 1}") == price
    assert sheets.warnings() == {True}


def test_removing_a_switch_warns():
    offer = offer_of(deal())
    sheets = Sheets(offer)
    switch = next(line for line in offer.lines if line.group == "network")
    sheets.set("Bill", f"E{sheets.row(switch)}", 0)
    assert sheets.warnings() == {True}


@pytest.mark.slow
def test_spares_services_and_discounts_have_the_headings_of_the_pdf():
    offer = offer_of(deal())
    titles = [row.cells[0] or row.cells[1] for row in items_table(bill_source(offer, ENGLISH)).rows]
    sheets = Sheets(offer)
    spare = next(line for line in offer.lines if line.is_spare)
    assert titles[titles.index(spare.position) - 1].startswith("Spare parts")
    assert sheets.value("Bill", f"C{sheets.row(spare) - 1}") == "Spare parts"
    work = next(line for line in offer.lines if line.group == "services")
    assert titles[titles.index(work.position) - 2] == "For all locations"
    assert sheets.value("Bill", f"A{sheets.row(work) - 2}") == "For all locations"
    assert sheets.value("Bill", f"C{sheets.row(work) + 2}") == "Sum of the items"
    assert "Sum of the items" in titles


@pytest.mark.slow
def test_the_order_list_has_a_row_for_each_site_with_maker_currency_and_term():
    offer = offer_of(two_sites()[0])
    book = openpyxl.load_workbook(io.BytesIO(workbook(offer, ENGLISH)), data_only=True)
    titles, *values = book["Order list"].iter_rows(min_row=3, values_only=True)
    rows = [dict(zip(titles, row, strict=True)) for row in values]
    memory = memory_of(node_blocks(offer)[0])
    modules = [row for row in rows if row["Part"] == memory.part]
    assert [(row["Delivery site"], row["Quantity"]) for row in modules] == [("Vienna", 20), ("Graz", 20)]
    # The nodes have a manufacturer, which fits its own modules. The backup server is a class.
    (maker,) = offer.design.configuration.clusters[0].groups[0].chassis.part.makers
    assert (modules[0]["Manufacturer"], modules[0]["Suggested part number"] or "") == (maker, "")
    assert any(row["Manufacturer"] == "Seagate" and row["Suggested part number"] for row in rows)
    assert modules[0]["Currency"] == "EUR"
    assert {row["Term in years"] for row in rows if row["Unit"] == "each/year"} == {offer.years}


@pytest.mark.slow
def test_an_option_adds_up_with_its_discount():
    sheets = Sheets(offer_of(deal()))
    row = next(cell[1:] for cell, value in sheets.held("Options").items() if value == "Bezel")
    amount, change, discount = (sheets.value("Options", f"{column}{row}") for column in "JMN")
    assert amount + discount == change < amount


def test_spares_and_services_do_not_warn():
    offer = offer_of(deal())
    sheets = Sheets(offer)
    for line in (line for line in offer.lines if line.counted and (line.is_spare or line.own)):
        sheets.set("Bill", f"E{sheets.row(line)}", 7)
    assert sheets.totals() != offer_totals(offer)
    assert sheets.warnings() == {False}


def test_option_in_a_block_follows_the_number_of_servers():
    offer = offer_of(deal())
    sheets = Sheets(offer)
    sheets.set("Bill", f"E{sheets.row(node_blocks(offer)[0].lines[0]) - 1}", 5)
    row = next(cell[1:] for cell, value in sheets.held("Options").items() if value == "Bezel")
    assert sheets.value("Options", f"E{row}") == 5


def test_order_list_sums_parts_spares_and_own_positions_but_no_options():
    offer = offer_of(deal())
    ordered = Sheets(offer).ordered()
    expected = Counter()
    for line in (line for line in offer.lines if line.counted and line.part and not line.is_estimate):
        expected[line.article.number or line.part] += line.quantity
    expected.update({"MEM-64": 1, "Work": D("2.5")})
    assert expected["MEM-64"] == 20 + 20 + 3 + 1
    estimates = [name for name in ordered if "(estimate)" in name]
    assert estimates == list(ordered)[-len(estimates) :]
    assert {name: quantity for name, quantity in ordered.items() if name not in estimates} == expected


@pytest.mark.slow
def test_the_order_list_has_a_unit_price_unless_the_summed_items_differ_in_price():
    offer = offer_of(deal())
    sheets = Sheets(offer)
    cells = sheets.held("Order list")
    rows = {value: cell[1:] for cell, value in cells.items()}
    assert cells["L3"] == "Unit price"
    assert sheets.value("Order list", f"L{rows['Work']}") == 950
    subscription = next(line for line in offer.lines if line.per == "year")
    assert sheets.value("Order list", f"L{rows[subscription.part]}") == subscription.unit_net
    # The cold spare has the memory's part number, but another price.
    memory_row = next(cell[1:] for cell, value in cells.items() if value == "MEM-64")
    assert f"L{memory_row}" not in cells


@pytest.mark.slow
def test_package_price_has_an_order_list_without_prices_or_inputs():
    offer = offer_of(position_edits.change_terms(deal(), package_price=True))
    check_workbook(offer)
    assert Sheets(offer).ordered() == Sheets(offer_of(deal())).ordered()
    book = openpyxl.load_workbook(io.BytesIO(workbook(offer, ENGLISH)))
    assert {cell.value for row in book["Order list"]["H4:I99"] for cell in row} == {None}
    assert {cell.value for row in book["Order list"]["L4:L99"] for cell in row} == {None}
    titles = [row for row in book["Bill"].iter_rows() if row[2].value == "2 nodes"]
    assert titles
    assert {(row[4].value, row[8].value) for row in titles} == {(None, None)}


@pytest.mark.slow
def test_only_inputs_are_unlocked():
    book = openpyxl.load_workbook(io.BytesIO(workbook(offer_of(two_sites()[0]), ENGLISH)))
    assert book["Bill"].protection.sheet
    assert not book["Order list"].protection.sheet
    assert all(cell.protection.locked for row in book["Sizing"].iter_rows() for cell in row)
    assert [book["Bill"][cell].protection.locked for cell in ("E5", "E6", "R6", "I5")] == [False, False, False, True]


@pytest.mark.slow
@pytest.mark.parametrize(
    "features",
    [("branches", "licences"), ("rooms", "running short"), ("standby", "site pins"), ("off-site", "configured")],
    ids=" + ".join,
)
def test_formulas_hold_with_other_features_and_after_sending(features):
    project = position_edits.change_group(project_with(*features), "nodes", discount_percent=D(4))
    assessment = SIZER.size(project, DAY)
    offer = make_offer(project, assessment, on=DAY, view="internal")
    check_workbook(offer)
    _, first, second, *_ = (line for line in offer.lines if line.quoted)
    project = position_edits.remove_position(freeze_revision(project, offer, ENGLISH), first)
    project = position_edits.change_position(project, second, kind="lump-sum")
    revised = make_offer(project, assessment, on=DAY)
    assert any(line.dropped for line in revised.lines)
    check_workbook(revised)
    sold = sum(line.quantity for line in revised.lines if line.counted and line.group != "kept")
    cells = workbook_cells(workbook(revised, ENGLISH))["Order list"]
    assert sum(value for cell, value in cells.items() if cell[0] == "F" and cell != "F3") == sold


@pytest.mark.slow
def test_libreoffice_follows_the_number_of_servers(tmp_path):
    offer = offer_of(deal(), "internal")
    block = node_blocks(offer)[1]
    row = Sheets(offer).row(block.lines[0]) - 1
    edited = EditedWorkbook(workbook(offer, ENGLISH), lambda book: book["Bill"].cell(row, 5, 3), tmp_path)
    expected = with_one_more_server(deal(), block)
    assert tuple(edited.named(name) for name in TOTAL_CELL_NAMES) == offer_totals(expected)
    assert edited.label("Summary", "One-off, net") == expected.once_net
    undiscounted = sum(line.net for line in expected.lines if line.counted and line.per == "once")
    assert edited.label("Order list", "Total before discounts on sums", "H") == undiscounted
    assert all("no longer applies" in edited.values[sheet][cell] for sheet, cell in WARNING_CELLS)


@pytest.mark.slow
def test_csv_and_json_name_the_servers_after_the_released_columns():
    offer = offer_of(deal())
    memory = memory_of(node_blocks(offer)[1])
    model = str(memory.server.name)
    header, *rows = csv.reader(io.StringIO(bill_csv(offer, ENGLISH).decode("utf-8-sig")))
    new_columns = ["Section", "Server type", "Server role", "Number of servers", "Quantity per server"]
    assert header[19:] == ["Location", *new_columns]
    assert next(row[19:] for row in rows if row[1] == memory.position) == ["Graz", "02", model, "compute", "2", "10"]
    assert next(row[21:] for row in rows if row[4] == "Work") == [""] * 4
    data = json.loads(bill_json(offer, ENGLISH))
    bill_validator().validate(data)
    items = {item["position"]: item for group in data["groups"] for item in group["positions"]}
    fields = ("section", "server_type", "server_role", "server_count", "per_server")
    assert [items[memory.position][name] for name in fields] == ["02", model, "compute", 2, "10.00"]
    assert [items[line.position]["per_server"] for line in offer.lines if line.is_spare] == [None]


def test_layouts_and_templates_can_use_the_server_fields():
    offer = offer_of(two_sites()[0])
    memory = memory_of(node_blocks(offer)[1])
    model = str(memory.server.name)
    layout = b"a;b;c;d;e;f\n{position};{section};{server_type};{server_role};{server_count};{per_server}"
    assert f"{memory.position};02;{model};compute;2;10" in lines_csv(offer, ENGLISH, layout).decode().splitlines()

    def rename_columns(book):
        for column, heading in enumerate(("Server type", "Number of servers", "Quantity per server"), start=2):
            book["Quote"].cell(9, column, heading)

    filled = openpyxl.load_workbook(
        io.BytesIO(fill_template(build_template(rename_columns), bill_source(offer, ENGLISH)))
    )
    assert (memory.position, model, 2, 10) in filled["Quote"].iter_rows(max_col=4, values_only=True)


@pytest.mark.slow
def test_names_of_servers_and_sites_stay_text():
    text = json.dumps(project_data(["rooms", "running short"]))
    project = Project.model_validate_json(text.replace("Old host", "=1+CANARY").replace("Annex", "@CANARY"))
    offer = make_offer(project, SIZER.size(project, DAY), on=DAY)
    book = openpyxl.load_workbook(io.BytesIO(workbook(offer, ENGLISH)))
    named = [cell for sheet in book for row in sheet.iter_rows() for cell in row if "CANARY" in str(cell.value)]
    assert {cell.data_type for cell in named} == {"s"}
    titles = [value for cell, value in workbook_cells(workbook(offer, ENGLISH))["Bill"].items() if cell[0] == "C"]
    assert any("existing" in title and "=1+CANARY" in title for title in titles)
    for content in (bill_csv(offer, ENGLISH), lines_csv(offer, ENGLISH, b"a,b\n{server_type},{location}")):
        cells = {cell for row in csv.reader(io.StringIO(content.decode("utf-8-sig"))) for cell in row}
        assert {"'=1+CANARY", "'@CANARY"} <= cells
        assert not any(cell.startswith(("=", "@")) for cell in cells)


def test_the_order_list_says_what_goes_into_each_server_and_what_is_spare():
    offer = offer_of(deal())
    book = openpyxl.load_workbook(io.BytesIO(workbook(offer, ENGLISH)), data_only=True)
    rows = list(book["Order list"].iter_rows(min_row=4, values_only=True))
    modules = next(row for row in rows if row[1] == "MEM-64")
    assert modules[4].endswith("Node: 10 each; 1 for other uses; 3 spares, not installed")
    models = {line.part for line in offer.lines if line.is_estimate}
    assert len([row for row in rows if "(estimate)" in (row[4] or "")]) >= len(models) > 1


@pytest.mark.parametrize(("country", "is_shown"), [("DE", True), ("IE", False)])
def test_the_bill_shows_a_gross_total_only_once_the_tax_is_known(country, is_shown):
    offer = deal_of(10, customer__country=country).offer
    assert offer.states_tax == is_shown
    book = openpyxl.load_workbook(io.BytesIO(workbook(offer, ENGLISH)))
    for name in ("VAT", "Total_gross", "Total_net"):
        ((sheet, cell),) = book.defined_names[name].destinations
        is_hidden = book[sheet].row_dimensions[book[sheet][cell].row].hidden
        assert is_hidden == (not is_shown and name != "Total_net")
