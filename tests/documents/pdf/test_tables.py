"""Page breaks in PDF tables."""

from decimal import Decimal

import pytest

from tests.support.documents.tables import THEME, build_parts_table
from wizard.documents.blocks import Column, Row, Table
from wizard.documents.page_theme import TEXT_WIDTH
from wizard.documents.pdf.rows import RowsFlowable
from wizard.documents.pdf.tables import LinkResolver, build_table
from wizard.documents.pdf.tags import StructElement
from wizard.model.values.text import ENGLISH


@pytest.mark.parametrize("rows", [20, 37])
def test_last_page_has_at_least_three_rows(rows: int) -> None:
    whole = build_parts_table(rows)
    height = sum(row.height for row in whole.visible_rows)
    for missing in range(1, int(height)):
        parts = whole.split(TEXT_WIDTH, height - missing)
        if parts:
            first, rest = parts
            assert isinstance(rest, RowsFlowable)
            assert len(rest.rows) >= 3
            remaining = height - missing - first.wrap(TEXT_WIDTH, height)[1]
            assert remaining < rest.rows[0].height or rest.split(TEXT_WIDTH, remaining) == [], "heads twice on a page"
            assert first.wrap(TEXT_WIDTH, height)[1] <= height - missing + 0.01


def test_no_item_is_parted_from_all_others_of_its_group() -> None:
    group = (Row(("Network",), "subgroup"), *(Row((f"Cable {number}",)) for number in range(5)))
    block = Table((Column("Part"),), group * 4)
    whole = build_table(block, ENGLISH, THEME, StructElement("Table"), LinkResolver())
    splits = filter(None, (whole.split(TEXT_WIDTH, height) for height in range(0, 600, 5)))
    # A page ends between groups, or after a title and two or three of its five items.
    assert {len(first.rows) % len(group) for first, _ in splits} == {0, 3, 4}


def test_short_table_is_not_split() -> None:
    short = build_parts_table(4)
    assert short.split(TEXT_WIDTH, sum(row.height for row in short.visible_rows) - 1) == []


def test_sum_rows_have_a_top_rule() -> None:
    block = Table(
        (Column("Part"), Column("Net", "money")),
        tuple(Row((role, Decimal(1)), role) for role in ("body", "subtotal", "total")),
    )
    rows = build_table(block, ENGLISH, THEME, StructElement("Table"), LinkResolver()).rows
    assert [[rule.side for rule in row.rules] for row in rows] == [["below"], ["above"], ["above"]]
