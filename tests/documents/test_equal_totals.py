"""All formats have the same totals: PDF text, workbook (cached and recalculated), CSV and JSON.

Set ``RACKWRIGHT_EXAMPLES=10000`` to test that many random bills; the default is a small number.
"""

from __future__ import annotations

import csv
import io
import json
import re
from decimal import Decimal
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.support.documents import sample
from tests.support.documents.bills import (
    assessment_with_bill,
    offer_from_bill,
    offer_terms,
    project_with_terms,
    sized_lines,
)
from tests.support.documents.formulas import FormulaEvaluator
from tests.support.documents.office import recalculate_workbook
from tests.support.documents.reading import pdf_text, workbook_cells
from tests.support.documents.totals import (
    FEW_EXAMPLES,
    SETTINGS,
    TOTAL_CELL_NAMES,
    check_workbook,
    offer_totals,
    offer_with_all_kinds,
)
from wizard.documents import fonts
from wizard.documents.blocks import Document, Row
from wizard.documents.data_files.bill_files import bill_csv, bill_json
from wizard.documents.data_files.line_layouts import bundled_layouts, lines_csv
from wizard.documents.offer.commercial.bill_overview import overview_table
from wizard.documents.offer.commercial.price import parts_chapter, price_box
from wizard.documents.offer.source import DocumentSource
from wizard.documents.package_price import apply_package_price
from wizard.documents.pdf.document import render_pdf
from wizard.documents.wording.formatting import Formatter
from wizard.documents.workbook.document import workbook
from wizard.flow.offers import make_offer
from wizard.model.inputs.offer_terms import OfferTerms
from wizard.model.results.bill import BillLine
from wizard.model.sales.offer import Offer
from wizard.model.values.text import ENGLISH
from wizard.offer.items import position_edits
from wizard.persistence.languages import language


def price_document(offer: Offer) -> Document:
    source = DocumentSource(apply_package_price(offer), Formatter(ENGLISH, offer.currency), fonts.measure_label)
    blocks = (overview_table(source), price_box(source, with_parts=True), *parts_chapter(source))
    return Document("t", "a", "s", "f", "{page} {pages}", offer.date, ENGLISH, blocks)


def expected_summary_texts(offer: Offer) -> list[str]:
    """Return the amounts that the price box must contain."""
    amounts = [offer.total_net]
    if offer.per_year_net:
        amounts += (offer.once_net, offer.per_year_net)
    if offer.states_tax:
        amounts += (offer.vat.gross, *(line.vat for line in offer.vat_lines))
    return [f"{ENGLISH.money(amount)} EUR" for amount in amounts]


def check_blocks(offer: Offer) -> None:
    """Check that both columns of amounts add up, in the overview and in the parts."""
    overview, _, _, parts, *_ = price_document(offer).blocks
    if apply_package_price(offer).packaged:
        return
    for table, first_column, role in ((overview, 2, "body"), (parts, 4, "body"), (parts, 4, "subgroup")):
        for column, expected in enumerate((offer.once_net, offer.per_year_net), first_column):
            rows = [row for row in table.rows if row.role == role or is_discount(row)]
            cells = [cell for row in rows for cell in row.cells[column : column + 1]]
            assert sum(cell for cell in cells if isinstance(cell, Decimal)) == expected


def is_discount(row: Row) -> bool:
    return row.role == "body" and any("Discount" in str(cell) for cell in row.cells[:2])


def check_csv(offer: Offer) -> None:
    rows = list(csv.reader(io.StringIO(bill_csv(offer, ENGLISH).decode("utf-8-sig"))))
    assert len({len(row) for row in rows}) == 1
    sums = {row[0]: Decimal(row[12]) for row in rows if row[0] in ("once_net", "per_year_net", "total_net", "gross")}
    assert (sums["once_net"], sums["per_year_net"], sums["total_net"], sums["gross"]) == (
        offer.once_net,
        offer.per_year_net,
        offer.total_net,
        offer.vat.gross,
    )
    counted = [row for row in rows if row[14] == "1"]
    for per, expected in (("once", offer.once_net), ("year", offer.per_year_net)):
        assert sum((Decimal(row[12]) for row in counted if row[8] == per), Decimal(0)) == expected
    for row in rows[1:]:
        if row[6] and row[11]:
            assert Decimal(row[12]) == (Decimal(row[6]) * Decimal(row[11])).quantize(Decimal("0.01"), "ROUND_HALF_UP")


def check_json(offer: Offer) -> None:
    data = json.loads(bill_json(offer, ENGLISH))
    actual = (data["once_net"], data["per_year_net"], data["total_net"], data["total_vat"], data["total_gross"])
    assert actual == tuple(f"{amount:.2f}" for amount in offer_totals(offer))
    assert (
        sum(Decimal(group["once_net"]) for group in data["groups"])
        - sum(Decimal(discount["once_net"]) for discount in data["discounts"])
        == offer.once_net
    )


def check_layout(offer: Offer) -> None:
    rows = csv.DictReader(io.StringIO(lines_csv(offer, ENGLISH, bundled_layouts()["odoo"].read_bytes()).decode()))
    nets = (Decimal(row["Order Lines/Quantity"]) * Decimal(row["Order Lines/Unit Price"]) for row in rows)
    assert sum(net.quantize(Decimal("0.01"), "ROUND_HALF_UP") for net in nets) == offer.total_net


@pytest.mark.slow
@SETTINGS
@given(lines=sized_lines(), said=offer_terms(), package=st.booleans())
def test_every_file_has_the_same_totals(lines: tuple[BillLine, ...], said: OfferTerms, package: bool) -> None:
    offer = offer_from_bill(lines, said.model_copy(update={"package_price": package}))
    check_layout(offer)
    check_blocks(offer)
    check_csv(offer)
    check_json(offer)
    check_workbook(offer)


@pytest.mark.slow
@FEW_EXAMPLES
@given(lines=sized_lines(), said=offer_terms())
def test_pdf_prints_the_totals(lines: tuple[BillLine, ...], said: OfferTerms) -> None:
    offer = offer_from_bill(lines, said)
    text = pdf_text(render_pdf(price_document(offer)))
    assert all(part in text for part in expected_summary_texts(offer))


@pytest.mark.slow
@FEW_EXAMPLES
@given(lines=sized_lines(), offer=offer_terms(), data=st.data())
def test_editing_a_quantity_or_discount_updates_every_total(lines, offer, data) -> None:  # type: ignore[no-untyped-def]
    project = project_with_terms(offer.model_copy(update={"show_discounts": True}))
    assessment = assessment_with_bill(lines)
    original = make_offer(project, assessment, on=sample.DAY)
    content = workbook(original, ENGLISH)
    bill = workbook_cells(content)["Bill"]
    line = data.draw(
        st.sampled_from([line for line in original.lines if line.counted and line.kind == "normal"] or [None])
    )
    if line is None:
        return
    row = next(re.sub(r"\D", "", address) for address, value in bill.items() if value == line.position)
    quantity = data.draw(st.integers(1, 999))
    evaluator = FormulaEvaluator(content)
    evaluator.set("Bill", f"E{row}", quantity)
    changed = position_edits.change_position(project, line, quantity=Decimal(quantity))
    assert tuple(evaluator.named(name) for name in TOTAL_CELL_NAMES) == offer_totals(
        make_offer(changed, assessment, on=sample.DAY)
    )
    if line.own:
        evaluator.set("Bill", f"H{row}", 12.5)
        changed = position_edits.change_position(changed, line, discount_percent=Decimal("12.5"))
        assert tuple(evaluator.named(name) for name in TOTAL_CELL_NAMES) == offer_totals(
            make_offer(changed, assessment, on=sample.DAY)
        )


@pytest.mark.slow
def test_libreoffice_computes_a_bill_of_all_kinds(tmp_path: Path) -> None:
    offer = offer_with_all_kinds()
    after = workbook_cells(recalculate_workbook(workbook(offer, ENGLISH), tmp_path))
    before = workbook_cells(workbook(offer, ENGLISH))
    formulas = workbook_cells(workbook(offer, ENGLISH), values=False)
    formula_count = 0
    for sheet in ("Bill", "Options", "Summary"):
        for address, formula in formulas[sheet].items():
            if isinstance(formula, str) and formula.startswith("="):
                actual = after[sheet].get(address, 0)
                expected = before[sheet][address]
                formula_count += 1
                if isinstance(expected, str):
                    assert actual == expected, (sheet, address, formula)
                    continue
                assert round(Decimal(str(actual)), 2) == round(Decimal(str(expected)), 2), (sheet, address, formula)
    assert formula_count > 40


def test_subtotals_separate_recurring_and_one_off_amounts() -> None:
    project = position_edits.add_position(sample.project(), "Once", unit_net=Decimal(5))
    project = position_edits.add_position(project, "Yearly", unit_net=Decimal(7), per="year")
    project = position_edits.add_position(project, "Sum once", kind="subtotal")
    project = position_edits.add_position(project, "Sum yearly", kind="subtotal", per="year")
    offer = make_offer(project, sample.assessment(sample.design()), on=sample.DAY)
    assert [line.net for line in offer.lines if line.kind == "subtotal"] == [Decimal(5), Decimal(7)]
    check_workbook(offer)


def test_csv_text_is_escaped_against_formula_injection() -> None:
    project = position_edits.add_position(sample.project(), "=HYPERLINK(1)", note="@SUM(A1)", unit_net=Decimal(1))
    offer = make_offer(project, sample.assessment(sample.design()), on=sample.DAY)
    rows = list(csv.reader(io.StringIO(bill_csv(offer, language("de")).decode("utf-8-sig")), delimiter=";"))
    custom_row = next(row for row in rows if row[1] == offer.lines[-1].position)
    assert custom_row[4:6] == ["'=HYPERLINK(1)", "'@SUM(A1)"]
    assert custom_row[11] == "1,00"
