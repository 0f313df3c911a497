"""The workbook: formula totals match the offer to the cent, and user input never becomes a formula."""

import io
import re
import zipfile
from dataclasses import replace
from decimal import Decimal
from pathlib import Path

import openpyxl
import pytest

from tests.support.days import DAY
from tests.support.documents import sample
from tests.support.documents.office import recalculate_workbook
from tests.support.documents.once import workbook
from tests.support.documents.reading import workbook_cells
from tests.support.examples import EXAMPLES, assess_example
from tests.support.offers.single_part import SELLING_PRICE_ASSESSMENT, binding_project_with
from wizard.documents.workbook.document import workbook as uncached_workbook
from wizard.flow.offers import make_offer
from wizard.model.sales.offer import Offer
from wizard.model.values.text import ENGLISH, Text
from wizard.persistence.languages import language


def summary_amounts(content: bytes) -> dict[str, Decimal]:
    """Return the amounts on the summary sheet by label; the last one wins if a label repeats."""
    summary = workbook_cells(content)["Summary"]
    return {
        str(value): Decimal(str(summary[f"B{address[1:]}"])).quantize(Decimal("0.01"))
        for address, value in summary.items()
        if address.startswith("A") and isinstance(summary.get(f"B{address[1:]}"), int | float)
    }


def expected_sums(offer: Offer) -> dict[str, Decimal]:
    return {
        "One-off, net": offer.once_net,
        "Per year, net": offer.per_year_net,
        "Total over 3 years, net": offer.total_net,
        "VAT": offer.vat.vat,
        "Total over 3 years, gross": offer.vat.gross,
        "Budget, net": Decimal("150000.00"),
        "Budget minus total, net": Decimal("150000.00") - offer.total_net,
    }


def test_cached_values_match_the_offer() -> None:
    assert summary_amounts(workbook(sample.offer(), ENGLISH)) == expected_sums(sample.offer())


@pytest.mark.slow
def test_libreoffice_computes_the_same_to_the_cent(tmp_path: Path) -> None:
    content = workbook(sample.offer(), ENGLISH)
    recomputed = recalculate_workbook(content, tmp_path)
    assert summary_amounts(recomputed) == expected_sums(sample.offer())
    before = workbook_cells(content)
    after = workbook_cells(recomputed)
    formulas = workbook_cells(content, values=False)
    for sheet, texts in formulas.items():
        for address, formula in texts.items():
            if str(formula).startswith("=") and sheet in ("Summary", "Bill"):
                assert after[sheet][address] == pytest.approx(before[sheet][address], abs=0.001), (sheet, address)


def test_the_sums_are_formulas() -> None:
    formulas = workbook_cells(workbook(sample.offer(), ENGLISH), values=False)
    bill = [value for value in formulas["Bill"].values() if isinstance(value, str) and value.startswith("=")]
    lines = sum(len(group.lines) for group in sample.offer().groups)
    assert sum("ROUND" in formula and "*" in formula and "/100" not in formula for formula in bill) == lines
    assert (
        formulas["Summary"][next(a for a, v in formulas["Summary"].items() if v == "VAT").replace("A", "B")] == "=VAT"
    )


def test_bill_columns_match_their_headers() -> None:
    """The bill has 10 servers at 120.00 less 25 %, a two-day option, yearly support and an estimated switch."""
    terms = binding_project_with(
        show_discounts=True,
        edits=({"key": "nodes/srv-2u", "list_net": "120.00", "discount_percent": "25"},),
        positions=(
            {"id": "a", "text": "Work", "kind": "optional", "quantity": 2, "unit": "day", "unit_net": "900.00"},
            {"id": "b", "text": "Care", "group": "support", "per": "year", "unit_net": "50.00", "vat_percent": 7},
        ),
    )
    best = SELLING_PRICE_ASSESSMENT.best
    switch = replace(sample.bill()[5], price_estimated=True)
    bill = replace(best.design, bill=(replace(best.design.bill[0], because=Text("two fail")), switch))
    topologies = tuple(
        replace(topology, design=bill) if topology.id is best.id else topology
        for topology in SELLING_PRICE_ASSESSMENT.topologies
    )
    offer = make_offer(terms, replace(SELLING_PRICE_ASSESSMENT, topologies=topologies), on=sample.DAY)
    book = openpyxl.load_workbook(io.BytesIO(workbook(offer, ENGLISH)), data_only=True)
    rows = [[cell.value or None for cell in row] for row in book["Bill"].iter_rows(min_row=3, max_col=14)]
    assert rows[0] == [
        "Item",
        "Kind",
        "Description",
        "Part",
        "Quantity",
        "Unit",
        "Before discount",
        "Discount %",
        "Unit price",
        "One-off, net",
        "Per year, net",
        "VAT %",
        "Reason",
        "Mark",
    ]
    assert [row for row in rows if re.fullmatch(r"\d\d\.\d{4}", str(row[0]))] == [
        [
            "01.0010",
            None,
            "2U server, 24 × NVMe, 1 socket · two fail",
            "srv-2u",
            10,
            "each",
            120,
            25,
            90,
            900,
            None,
            20,
            "two fail",
            None,
        ],
        [
            "02.0010",
            None,
            "25 Gbit/s switch, 48 + 8 ports · two switches, so that one may fail",
            "sw-25g-48",
            2,
            "each",
            7980,
            None,
            7980,
            15960,
            None,
            20,
            "two switches, so that one may fail",
            None,
        ],
        ["03.0010", "Option", "Work", None, 2, "day", 900, None, 900, None, None, None, None, None],
        ["04.0010", None, "Care", None, 1, "each/year", 50, None, 50, None, 50, 7, None, None],
    ]


@pytest.mark.slow
@pytest.mark.parametrize("key", sample.HOSTILE)
def test_a_hostile_name_stays_a_text(key: str) -> None:
    name = sample.HOSTILE[key]
    content = workbook(sample.offer(name), ENGLISH)
    baseline = workbook_cells(workbook(sample.offer(), ENGLISH), values=False)
    hostile = workbook_cells(content, values=False)
    with zipfile.ZipFile(io.BytesIO(content)) as package:
        count = sum(package.read(part).count(b"<f>") for part in package.namelist() if "worksheets/sheet" in part)
        assert not any("externalLink" in part or "comments" in part for part in package.namelist())
    assert count == sum(
        isinstance(value, str) and value.startswith("=") for sheet in baseline.values() for value in sheet.values()
    )
    shown = {str(value) for value in hostile["Summary"].values()}
    assert key == "control" or any(name[:50] in value for value in shown)


def test_the_same_offer_gives_the_same_bytes() -> None:
    assert uncached_workbook(sample.offer(), language("de")) == workbook(sample.offer(), language("de"))


@pytest.mark.parametrize("code", ["en", "de"])
def test_the_customer_gets_nothing_internal(code: str) -> None:
    def unzipped_bytes(content: bytes) -> bytes:
        with zipfile.ZipFile(io.BytesIO(content)) as package:
            return b"".join(package.read(part) for part in package.namelist())

    assert b"SecretDistributor" not in unzipped_bytes(workbook(sample.offer(), language(code)))
    assert b"SecretDistributor" in unzipped_bytes(workbook(sample.offer(view="internal"), language(code)))
    assert b"4242" not in unzipped_bytes(workbook(sample.offer(), language(code)))


@pytest.mark.slow
@pytest.mark.parametrize("code", ["en", "de"])
def test_every_formula_of_every_sheet_gives_the_stored_value(code: str, tmp_path: Path) -> None:
    example = next(path for path in EXAMPLES if path.stem == "two-sites")
    content = workbook(make_offer(*assess_example(example), on=DAY), language(code))
    formulas = workbook_cells(content, values=False)
    before = workbook_cells(content)
    after = workbook_cells(recalculate_workbook(content, tmp_path))
    formula_count = 0
    for sheet, texts in formulas.items():
        for address, formula in texts.items():
            if str(formula).startswith("="):
                formula_count += 1
                actual = after[sheet].get(address)
                expected = before[sheet][address]
                if not isinstance(expected, str):
                    expected = pytest.approx(expected, rel=1e-9, abs=0.001)
                assert actual == expected, (sheet, address, formula)
    assert formula_count > 100


@pytest.mark.slow
def test_sheets_can_be_filtered_printed_and_not_overwritten() -> None:
    example = next(path for path in EXAMPLES if path.stem == "two-sites")
    book = openpyxl.load_workbook(
        io.BytesIO(workbook(make_offer(*assess_example(example), on=DAY), ENGLISH, edition="complete"))
    )
    for sheet in book:
        assert sheet.page_setup.paperSize == 9
        assert sheet.sheet_properties.pageSetUpPr.fitToPage
        assert sheet.print_area
    for name in ("Capacity", "Network", "Backup", "Calculations"):
        assert book[name].protection.sheet, name
    for name in ("Cabling", "Assumptions", "Price dates"):
        assert book[name].auto_filter.ref, name
        assert book[name].freeze_panes, name
    assert not book["Capacity"][_named_cell_address(book, "Growth_per_year")].protection.locked
    assert {"Raw_bytes", "Usable_bytes", "Needed_bytes", "Cables", "Backup_typical_bytes"} <= set(book.defined_names)
    assert len(book["Capacity"]._charts) == 2
    assert len(book["Backup"]._charts) == 1
    assert book["Price dates"]["C4"].is_date


def _named_cell_address(book: openpyxl.Workbook, name: str) -> str:
    return str(book.defined_names[name].attr_text).split("!")[1].replace("$", "")


@pytest.mark.slow
def test_numbers_follow_the_country() -> None:
    def formats(country: str) -> set[str]:
        book = openpyxl.load_workbook(io.BytesIO(workbook(sample.offer(), language("de", country), edition="complete")))
        return {cell.number_format for row in book["Kapazität"].iter_rows() for cell in row}

    assert "[$-807]#,##0" in formats("CH")
    assert "[$-C07]#,##0" in formats("AT")
    assert "#,##0" in formats("DE")
