"""Live formulas: editing an input cell gives the same results as the program does for the changed project.

The file is edited with openpyxl, recalculated by LibreOffice and read back.
"""

import io
from decimal import Decimal
from functools import cache
from itertools import takewhile
from pathlib import Path
from string import ascii_uppercase

import openpyxl
import pytest

from tests.support.days import DAY
from tests.support.documents.office import edit_rows
from tests.support.documents.once import workbook
from tests.support.documents.reading import workbook_cells
from tests.support.documents.totals import TOTAL_CELL_NAMES, offer_totals
from tests.support.documents.workbooks import D, EditedWorkbook, resolve_defined_name, round_to_cents
from tests.support.examples import EXAMPLES, assess_example
from wizard.engine.calculation.formula import compile_formula
from wizard.flow.offers import make_offer
from wizard.model.inputs.project import Project
from wizard.model.results.assessment import Assessment
from wizard.model.sales.offer import Offer, OfferView
from wizard.model.values.text import ENGLISH
from wizard.offer.items import position_edits

CURRENT_COSTS = [
    {"name": "Maintenance", "per_year_net": "4000.00"},
    {"name": "New disks", "once_net": "9000.00", "in_year": 3},
]


@cache
def detailed_project() -> tuple[Project, Assessment]:
    """Return an assessed project with growth, backup, options, two VAT rates, discounts and current costs."""
    project, assessment = assess_example(next(path for path in EXAMPLES if path.stem == "small-company-ha"))
    project = position_edits.change_terms(
        project, vat_percent=D(20), discount_percent=D("2.5"), costs={"today": CURRENT_COSTS, "today_watts": 1500}
    )
    project = position_edits.add_position(project, "Work", unit_net=D("950.00"), quantity=D(3), vat_percent=D(10))
    project = position_edits.add_position(project, "Less work", kind="alternative", base="own-1", unit_net=D("700.00"))
    return position_edits.add_position(project, "More", kind="optional", unit_net=D("55.55"), quantity=D(7)), assessment


def build_offer(project: Project, view: OfferView = "customer") -> Offer:
    return make_offer(project, detailed_project()[1], on=DAY, view=view)


def find_row(book: openpyxl.Workbook, sheet: str, text: str, column: int = 1) -> int:
    return next(row[0].row for row in book[sheet].iter_rows() if row[column - 1].value == text)


def check_offer(edited: EditedWorkbook, expected: Offer) -> None:
    """Check that every total on every sheet matches the expected offer."""
    assert edited.named("Once_net") == expected.once_net
    assert edited.named("Per_year_net") == expected.per_year_net
    assert edited.named("Total_net") == expected.total_net
    assert edited.named("VAT") == expected.vat.vat
    assert edited.named("Total_gross") == expected.vat.gross
    assert edited.label("Summary", f"Total over {expected.years} years, gross") == expected.vat.gross
    assert edited.label("Options", f"Total over {expected.years} years with all optional items, net", "J") == (
        expected.with_options_net
    )
    costs = expected.costs
    assert costs is not None
    year_columns = "BCDEFGHIJ"
    for row in costs.rows:
        for year, amount in enumerate(row.amounts):
            assert edited.label("Cost over the years", str(row.text), year_columns[year]) == amount, (row.key, year)
    if costs.today:
        assert edited.label("Cost over the years", "Total, status quo", year_columns[costs.years]) == costs.today_total


@pytest.mark.slow
def test_a_quantity_changes_bill_summary_options_and_costs(tmp_path: Path) -> None:
    project, _ = detailed_project()
    offer = build_offer(project)
    line = next(line for line in offer.lines if line.counted and line.group == "nodes")
    twice = Decimal(line.quantity) * 2

    def edit(book: openpyxl.Workbook) -> None:
        book["Bill"][f"E{find_row(book, 'Bill', line.position)}"] = int(twice)

    check_offer(
        EditedWorkbook(workbook(offer, ENGLISH), edit, tmp_path),
        build_offer(position_edits.change_position(project, line, quantity=twice)),
    )


@pytest.mark.slow
@pytest.mark.parametrize("below", ["Item", "the last item"])
def test_an_inserted_row_counts_with_the_offers_discount_and_tax_rate(below: str, tmp_path: Path) -> None:
    project, _ = detailed_project()
    offer = build_offer(project)
    work = next(line for line in offer.lines if line.own and line.kind == "normal")

    content = workbook(offer, ENGLISH)
    written = openpyxl.load_workbook(io.BytesIO(content))
    row = find_row(written, "Bill", "Item") + 1 if below == "Item" else find_row(written, "Bill", "Total")

    def edit(book: openpyxl.Workbook) -> None:
        bill = book["Bill"]
        for column, value in {"C": "Freight", "E": 2, "I": 2300, "J": f"=E{row}*I{row}"}.items():
            bill[f"{column}{row}"] = value
        bill[f"E{find_row(book, 'Bill', work.position)}"] = 4
        bill[f"I{find_row(book, 'Bill', work.position)}"] = 900

    edited = EditedWorkbook(edit_rows(content, "Bill", [f"insert {row}"], tmp_path), edit, tmp_path)
    project = position_edits.change_position(project, work, quantity=D(4), unit_net=D(900))
    expected = build_offer(position_edits.add_position(project, "Freight", unit_net=D(2300), quantity=D(2)))
    assert tuple(edited.named(name) for name in TOTAL_CELL_NAMES) == offer_totals(expected)
    assert edited.label("Summary", "One-off, net") == expected.once_net
    assert "lacks the rows" in edited.values["Order list"]["I2"]
    assert "lacks the rows" not in edited.before["Order list"].get("I2", "")


@pytest.mark.slow
def test_prices_per_server_and_subtotals_follow_deleted_and_inserted_rows(tmp_path: Path) -> None:
    project, _ = detailed_project()
    project = position_edits.add_position(project, "Cabling", unit_net=D(300))
    project = position_edits.add_position(project, "Labelling", unit_net=D(40))
    project = position_edits.add_position(project, "All work", kind="subtotal")
    offer = build_offer(project, "internal")
    content = workbook(offer, ENGLISH)
    sheet = openpyxl.load_workbook(io.BytesIO(content), data_only=True)["Bill"]
    rows = {row: dict(zip(ascii_uppercase, values, strict=False)) for row, values in enumerate(sheet.values, start=1)}
    total = next(row for row, cells in rows.items() if cells["A"] == "Total")
    titles = [row for row in range(1, total) if rows[row]["X"] == "sum" and rows[row]["A"] is None]
    subtotal = next(row for row, cells in rows.items() if cells["C"] == "All work")
    steps = []
    sums = {}
    prices = {}
    # From the bottom, so that each step leaves the rows of the next one in place.
    for title in reversed(titles):
        items = list(takewhile(lambda row: rows[row]["X"] == "offered", range(title + 1, len(rows))))
        first = items[0]
        last = items[-1]
        deleted = sorted({first, last}, reverse=True)
        steps += [f"insert {last + 1}", f"enter J{last + 1} 600"]
        steps += [f"delete {row}" for row in deleted]
        steps += [f"insert {first}", f"enter J{first} 60"]
        kept = [rows[row] for row in items if row not in deleted]
        name = rows[title]["C"]
        if rows[title]["J"] is not None:
            sums[name] = sum(D(str(cells["J"] or 0)) for cells in kept) + 660
        if last + 1 == subtotal:
            sums["All work"] = sums[name]
        if rows[title]["I"] is not None:
            parts = sum(D(str(cells["J"] or 0)) for cells in kept if cells["R"] is not None)
            prices[name] = round_to_cents((parts + 660) / rows[title]["E"])
    values = workbook_cells(edit_rows(content, "Bill", steps, tmp_path))
    errors = [(title, cell) for title, cells in values.items() for cell in cells if str(cells[cell]).startswith("#")]
    assert errors == []
    bill = values["Bill"]
    row_of = {value: cell[1:] for cell, value in bill.items() if cell.startswith("C")}
    assert "All work" in sums
    assert prices
    costing = values["Internal costing"]
    quantities = {value: costing.get(f"C{cell[1:]}") for cell, value in costing.items() if cell.startswith("B")}
    assert (quantities["Work"], quantities["Cabling"], quantities["Labelling"]) == (0, 1, 0)
    assert {name: round_to_cents(bill[f"J{row_of[name]}"]) for name in sums} == sums
    assert {name: round_to_cents(bill[f"I{row_of[name]}"]) for name in prices} == prices


@pytest.mark.slow
def test_offer_discount_changes_all_dependent_totals(tmp_path: Path) -> None:
    project, _ = detailed_project()

    def edit(book: openpyxl.Workbook) -> None:
        for row in book["Bill"].iter_rows():
            if str(row[2].value).startswith('=CONCATENATE("Discount'):
                row[7].value = 7.5

    edited = EditedWorkbook(workbook(build_offer(project), ENGLISH), edit, tmp_path)
    check_offer(edited, build_offer(position_edits.change_terms(project, discount_percent=D("7.5"))))
    assert any(str(value).startswith("Discount of 7.5 %") for value in edited.values["Bill"].values())


@pytest.mark.slow
def test_a_discount_on_a_line_changes_its_price_and_all_sums(tmp_path: Path) -> None:
    project, _ = detailed_project()
    line = next(line for line in build_offer(project).lines if line.own and line.kind == "normal")

    def edit(book: openpyxl.Workbook) -> None:
        book["Bill"][f"H{find_row(book, 'Bill', line.position)}"] = 12.5

    check_offer(
        EditedWorkbook(workbook(build_offer(project), ENGLISH), edit, tmp_path),
        build_offer(position_edits.change_position(project, line, discount_percent=D("12.5"))),
    )


@pytest.mark.slow
@pytest.mark.parametrize("rate", [13, 10])
def test_a_rate_of_vat_changes_every_position_that_has_it(rate: int, tmp_path: Path) -> None:
    project, _ = detailed_project()
    offer = build_offer(project)
    default_rate = offer.vat_lines[-1].percent

    def edit(book: openpyxl.Workbook) -> None:
        sheet, cell = resolve_defined_name(book, f"VAT_rate_{len(offer.vat_lines)}")
        assert book[sheet][cell].value == float(default_rate or 0)
        book[sheet][cell] = rate

    edited = EditedWorkbook(workbook(offer, ENGLISH), edit, tmp_path)
    expected = build_offer(position_edits.change_terms(project, vat_percent=D(rate)))
    assert edited.named("Total_net") == expected.total_net
    assert edited.named("VAT") == expected.vat.vat
    assert edited.named("Total_gross") == expected.vat.gross
    assert f"VAT {rate} % ({expected.vat.country})" in edited.values["Bill"].values()


@pytest.mark.slow
def test_energy_price_rise_and_service_life_change_the_costs(tmp_path: Path) -> None:
    project, _ = detailed_project()

    def edit(book: openpyxl.Workbook) -> None:
        for name, value in (
            ("price", 0.41),
            ("pue", 1.2),
            ("rise", 3),
            ("life", 3),
            ("today", 2000),
        ):
            sheet, cell = resolve_defined_name(book, f"Costs_{name}")
            book[sheet][cell] = value

    initial = position_edits.change_terms(project, costs={"life_years": 4, "today": CURRENT_COSTS, "today_watts": 1500})
    new_costs = {
        "kwh_price": "0.41",
        "pue": "1.2",
        "rise_percent": 3,
        "life_years": 3,
        "today": CURRENT_COSTS,
        "today_watts": 2000,
    }
    edited = EditedWorkbook(workbook(build_offer(initial), ENGLISH, edition="complete"), edit, tmp_path)
    expected = build_offer(position_edits.change_terms(project, costs=new_costs))
    check_offer(edited, expected)
    energy = next(calculation for calculation in expected.costs.calculations if calculation.key == "costs.energy")  # type: ignore[union-attr]
    assert edited.named("Calc_costs_energy") == energy.result


@pytest.mark.slow
def test_years_change_totals_and_their_labels(tmp_path: Path) -> None:
    project, _ = detailed_project()
    offer = build_offer(project)

    def edit(book: openpyxl.Workbook) -> None:
        sheet, cell = resolve_defined_name(book, "Years")
        book[sheet][cell] = 5

    edited = EditedWorkbook(workbook(offer, ENGLISH), edit, tmp_path)
    net = offer.once_net + 5 * offer.per_year_net
    assert edited.label("Summary", "Total over 5 years, net") == net
    assert not any(
        "over 3 years" in str(value)
        for sheet in ("Summary", "Bill", "Options")
        for value in edited.values[sheet].values()
    )


@pytest.mark.slow
def test_growth_and_guests_change_demand_capacity_and_backup(tmp_path: Path) -> None:
    project, assessment = detailed_project()
    offer = build_offer(project)
    design = offer.design

    def edit(book: openpyxl.Workbook) -> None:
        sheet, cell = resolve_defined_name(book, "Growth_per_year")
        book[sheet][cell] = 0.25

    edited = EditedWorkbook(workbook(offer, ENGLISH, edition="complete"), edit, tmp_path)
    disk = next(calculation for calculation in assessment.calculations if calculation.key == "demand.disk_bytes")
    disk_needed = compile_formula(disk.formula).evaluate({**disk.inputs, "growth": D("0.25")})
    assert edited.named("Needed_bytes") == disk_needed
    stored = next(
        calculation for calculation in design.calculations if calculation.key == "backup.stored.typical_bytes"
    )
    assert edited.named("Backup_typical_bytes") == compile_formula(stored.formula).evaluate(
        {**stored.inputs, "data": disk_needed}
    )
    assert edited.named("Calc_backup_stored_typical_bytes") == edited.named("Backup_typical_bytes")
    parts = [c for c in assessment.calculations if c.key in ("demand.memory_bytes", "demand.memory_overhead_bytes")]
    needed = sum(compile_formula(part.formula).evaluate({**part.inputs, "growth": D("0.25")}) for part in parts)
    shown = edited.label("Capacity", "Memory (GiB)")
    assert shown == round_to_cents(needed / 2**30)


@pytest.mark.slow
def test_larger_drives_change_raw_nominal_usable_and_the_share_used(tmp_path: Path) -> None:
    project, assessment = assess_example(next(path for path in EXAMPLES if path.stem == "vmware-replacement"))
    offer = make_offer(project, assessment, on=DAY)
    calculations = {calculation.key: calculation for calculation in offer.design.calculations}
    hosts = [size * 2 for size in calculations["storage.raw_bytes"].inputs["hosts"]]

    def edit(book: openpyxl.Workbook) -> None:
        sheet, cell = resolve_defined_name(book, "Calc_storage_raw_bytes")
        row = int(cell[1:]) + 1
        for number, size in enumerate(hosts):
            book[sheet].cell(row, 7 + number).value = size

    edited = EditedWorkbook(workbook(offer, ENGLISH, edition="complete"), edit, tmp_path)
    raw = compile_formula(calculations["storage.raw_bytes"].formula).evaluate({"hosts": hosts})
    nominal = calculations["storage.nominal_bytes"]
    assert edited.named("Raw_bytes") == raw
    assert edited.named("Nominal_bytes") == compile_formula(nominal.formula).evaluate({**nominal.inputs, "raw": raw})
    usable = calculations["storage.usable_bytes"]
    balanced = calculations["storage.balanced"]
    new_balanced = compile_formula(balanced.formula).evaluate({**balanced.inputs, "raw": raw})
    assert edited.named("Usable_bytes") == compile_formula(usable.formula).evaluate(
        {**usable.inputs, "balanced": new_balanced}
    )


@pytest.mark.slow
def test_ports_of_the_network_are_counted_from_its_sheet(tmp_path: Path) -> None:
    project, assessment = assess_example(next(path for path in EXAMPLES if path.stem == "vmware-replacement"))
    offer = make_offer(project, assessment, on=DAY)

    def edit(book: openpyxl.Workbook) -> None:
        book["Network"]["B4"] = book["Network"]["B4"].value + 2

    edited = EditedWorkbook(workbook(offer, ENGLISH, edition="complete"), edit, tmp_path)
    assert edited.named("Ports_per_node") == offer.design.ports_per_node + 2


@pytest.mark.slow
def test_the_vendors_margin_follows_the_bill(tmp_path: Path) -> None:
    project, _ = detailed_project()
    line = next(line for line in build_offer(project).lines if line.own and line.kind == "normal")
    project = position_edits.change_position(project, line, purchase_net=D("600.00"))

    def edit(book: openpyxl.Workbook) -> None:
        book["Bill"][f"E{find_row(book, 'Bill', line.position)}"] = 8

    edited = EditedWorkbook(workbook(build_offer(project, "internal"), ENGLISH), edit, tmp_path)
    costing = build_offer(position_edits.change_position(project, line, quantity=D(8)), "internal").costing
    assert costing is not None
    assert edited.label("Internal costing", "after all discounts", "G") == costing.cost_net
    assert edited.label("Internal costing", "after all discounts", "H") == costing.net
    assert edited.label("Internal costing", "after all discounts", "I") == costing.margin_net


@pytest.mark.slow
def test_no_total_is_a_constant() -> None:
    """Every number on the total and capacity sheets is a formula or an editable input."""
    book = openpyxl.load_workbook(io.BytesIO(workbook(build_offer(detailed_project()[0]), ENGLISH, edition="complete")))
    constants = {
        (sheet, cell.coordinate)
        for sheet in ("Summary", "Capacity", "Backup", "Cost over the years")
        for row in book[sheet].iter_rows()
        for cell in row
        if isinstance(cell.value, int | float) and cell.protection.locked
    }
    years = {("Capacity", cell) for cell in (f"A{n}" for n in range(1, 99))}  # the years of the growth table
    copy_rule = {("Backup", f"{column}{n}") for column in "BC" for n in range(1, 99)}  # copy rule counts are constants
    assert constants - years - copy_rule == set()
