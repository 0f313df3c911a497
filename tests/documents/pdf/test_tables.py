"""Where tables on paper are broken, and that what they carry over has room."""

from decimal import Decimal

import pytest

from wizard.documents.blocks import Column, Row, Table
from wizard.documents.page_theme import TEXT_WIDTH, PageTheme
from wizard.documents.pdf.rows import RowsFlowable
from wizard.documents.pdf.tables import LinkResolver, build_table, column_widths
from wizard.documents.pdf.tags import StructElement
from wizard.model.text import ENGLISH

LOOK = PageTheme()


def made(rows: int) -> RowsFlowable:
    columns = (Column("Part", weight=2), Column("Net", "money"))
    each = (Row((f"part {n}", Decimal(900)), carry_amounts=(Decimal(900),)) for n in range(rows))
    block = Table(columns, tuple(each), carry_labels=("Carried over",), carry_column=1)
    return build_table(block, ENGLISH, LOOK, StructElement("Table"), LinkResolver())


@pytest.mark.parametrize("rows", [20, 37])
def test_few_rows_do_not_stand_alone_on_the_last_page(rows: int) -> None:
    whole = made(rows)
    high = sum(row.height for row in whole.visible_rows)
    for missing in range(1, int(high)):
        parts = whole.split(TEXT_WIDTH, high - missing)
        if parts:
            first, rest = parts
            assert isinstance(rest, RowsFlowable)
            assert len(rest.rows) >= 3
            left = high - missing - first.wrap(TEXT_WIDTH, high)[1]
            assert left < rest.rows[0].height or rest.split(TEXT_WIDTH, left) == [], "heads twice on a page"
            assert first.wrap(TEXT_WIDTH, high)[1] <= high - missing + 0.01


def test_a_short_table_is_not_broken() -> None:
    short = made(4)
    assert short.split(TEXT_WIDTH, sum(row.height for row in short.visible_rows) - 1) == []


def test_what_is_carried_over_stays_on_one_line() -> None:
    """No cell is as wide as the sum of all: a hundred lines of 900.00."""
    long = made(100)
    first, _ = long.split(TEXT_WIDTH, 400)
    assert isinstance(first, RowsFlowable)
    assert first.rows[-1].height <= first.rows[0].height + 0.01
    block = Table((Column("Part"), Column("Net", "money")), (Row(("a", Decimal(1)), carry_amounts=(Decimal(10**9),)),))
    plain, carrying = (
        column_widths(each, ENGLISH, TEXT_WIDTH, LOOK)[1]
        for each in (block, Table(block.columns, block.rows, carry_labels=("x",), carry_column=1))
    )
    assert carrying > plain


def test_sums_stand_out_by_a_line_above_and_the_total_by_its_ground() -> None:
    block = Table(
        (Column("Part"), Column("Net", "money")),
        tuple(Row((role, Decimal(1)), role) for role in ("body", "subtotal", "total")),
    )
    rows = build_table(block, ENGLISH, LOOK, StructElement("Table"), LinkResolver()).rows
    assert [row.fill is not None for row in rows] == [False, False, True]
    assert [[rule.side for rule in row.rules] for row in rows] == [["below"], ["below", "above"], ["below", "above"]]
