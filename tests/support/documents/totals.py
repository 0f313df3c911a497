"""Compare the totals of an offer with those of its files."""

from __future__ import annotations

import io
import os
from decimal import Decimal

from hypothesis import HealthCheck, settings
from openpyxl.utils.cell import coordinate_to_tuple
from python_calamine import CalamineWorkbook

from tests.support.documents import sample
from tests.support.documents.bills import project_with_terms
from tests.support.documents.formulas import FormulaEvaluator
from wizard.documents.workbook.document import workbook
from wizard.flow.offers import make_offer
from wizard.model.sales.offer import Offer
from wizard.model.values.text import ENGLISH
from wizard.offer.items import position_edits

EXAMPLE_COUNT = int(os.environ.get("RACKWRIGHT_EXAMPLES", "12"))
SETTINGS = settings(
    max_examples=EXAMPLE_COUNT,
    derandomize="RACKWRIGHT_EXAMPLES" not in os.environ,
    deadline=None,
    suppress_health_check=[HealthCheck.too_slow, HealthCheck.data_too_large],
)
FEW_EXAMPLES = settings(SETTINGS, max_examples=max(EXAMPLE_COUNT // 50, 4))
TOTAL_CELL_NAMES = ("Once_net", "Per_year_net", "Total_net", "VAT", "Total_gross")


def offer_totals(offer: Offer) -> tuple[Decimal, ...]:
    return offer.once_net, offer.per_year_net, offer.total_net, offer.vat.vat, offer.vat.gross


def check_workbook(offer: Offer) -> None:
    content = workbook(offer, ENGLISH)
    evaluator = FormulaEvaluator(content)
    assert tuple(evaluator.named(name) for name in TOTAL_CELL_NAMES) == offer_totals(offer)
    book = CalamineWorkbook.from_filelike(io.BytesIO(content))
    for sheet in {"Bill", "Options", "Order list", "Summary"} & set(book.sheet_names):
        stored = book.get_sheet_by_name(sheet, load_merged_cells=False).to_python(skip_empty_area=False)
        for address, formula in evaluator.held(sheet).items():
            if isinstance(formula, str) and formula.startswith("="):
                row, column = coordinate_to_tuple(address)
                value = stored[row - 1][column - 1]
                value = value if isinstance(value, str) else Decimal(repr(value))
                assert evaluator.value(sheet, address) == value, (sheet, address, formula)


def offer_with_all_kinds() -> Offer:
    """Return an offer with every position kind, two VAT rates and every type of discount."""
    project = project_with_terms(sample.project().offer)
    for number, kind in enumerate(("normal", "optional", "alternative", "on-demand", "lump-sum", "text", "subtotal")):
        project = position_edits.add_position(
            project,
            f"Position {number}",
            kind=kind,
            quantity=Decimal("2.25"),
            unit_net=Decimal("333.35"),
            unit="day",
            base="own-1",
            vat_percent=Decimal(10) if number % 2 else None,
            discount_percent=Decimal("12.5") if number != 1 else None,
            per="year" if number == 4 else "once",
        )
    project = position_edits.change_group(project, "nodes", discount_percent=Decimal("3.33"))
    project = position_edits.change_terms(project, discount_percent=Decimal("1.75"))
    return make_offer(project, sample.assessment(sample.design()), on=sample.DAY)
