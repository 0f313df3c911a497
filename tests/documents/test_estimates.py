"""Estimates have no cents."""

from decimal import Decimal

import pytest

from wizard.documents.offer.comparisons.option_comparison import format_value
from wizard.documents.wording.formatting import Formatter
from wizard.model.sales.option_comparison import ComparisonCell, ComparisonRow
from wizard.model.values.text import ENGLISH, Text


@pytest.mark.parametrize(
    ("amount", "shown"), [("1234.49", "1,234"), ("1234.50", "1,235"), ("0.00", "0"), ("0.30", "1"), ("-0.30", "−1")]
)
def test_an_estimate_is_rounded_but_never_to_zero(amount, shown):
    assert str(Text.of("{amount:estimate}", amount=Decimal(amount))) == shown


def test_all_compared_totals_have_cents_or_none():
    cells = tuple(ComparisonCell(Decimal("10.40"), False) for _ in range(2))
    row = ComparisonRow("price", Text.of("Total"), cells)
    shown = [format_value(row, cell, Formatter(ENGLISH, "EUR")) for cell in cells]
    assert ["10.40" in text for text in shown] == [True, True]
    assert "." not in format_value(row, cells[0], Formatter(ENGLISH, "EUR", whole_estimates=True))
