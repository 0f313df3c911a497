"""Every position kind in the document, with line, group and offer discounts, against precomputed values."""

from __future__ import annotations

from functools import cache

import pytest

from tests.support.documents.blocks import blocks_by_heading, with_plain_spaces
from tests.support.documents.item_kinds import COSTS, TERMS
from tests.support.offers.single_part import binding_project_with, build_single_part_offer
from wizard.documents.blocks import Block, KeyFigures, PriceBox, Table

TABLES = {
    "bill": [
        ("Nodes", "", "", "", "900.00", ""),
        (
            "01.0010",
            "2U server, 24 × NVMe, 1 socket · 4 nodes: 3 carry the demand, 1 may fail · Mfr. no. EX-1 · "
            "List price 120.00, discount 25 %",
            "10",
            "90.00",
            "900.00",
            "",
        ),
        ("Services", "", "", "", "2100.00", ""),
        ("02.0010", "Work · by night", "2 days", "900.00", "1800.00", ""),
        (
            "02.0020",
            "Remote · Alternative to 02.0010: not included in the total, see below",
            "2 days",
            "800.00",
            "alternative",
            "",
        ),
        ("02.0030", "Course · Option: not included in the total, see below", "1", "500.00", "optional", ""),
        ("02.0040", "Hour · On demand: not included in the total, see below", "1 hour", "150.00", "on demand", ""),
        ("02.0050", "Travel", "1", "300.00", "300.00", ""),
        ("02.0060", "Read this", "", "", "", ""),
        ("02.0070", "Services", "", "", "2100.00", ""),
        ("Support and maintenance", "", "", "", "", "50.00"),
        ("03.0010", "Care · Support: 5 × 9 · 3 years of support · Lead time 2 weeks", "1", "50.00", "", "50.00"),
        ("", "Sum of the items", "", "", "3000.00", "50.00"),
        ("", "Services · Discount of 5 % (VAT 20 %)", "", "", "-105.00", ""),
        ("", "Discount of 10 % (VAT 20 %)", "", "", "-289.50", "-5.00"),
        ("", "Subtotal, net (EUR)", "", "", "2605.50", "45.00"),
    ],
    # An option adds its price less 5 % and 10 %; the alternative is 200.00 cheaper than its base position.
    "options": [
        ("02.0020", "Remote · Alternative to 02.0010", "2 days", "800.00", "1600.00", "-171.00"),
        ("02.0030", "Course · Option · VAT 7 %", "1", "500.00", "500.00", "427.50"),
        ("02.0040", "Hour · On demand", "1 hour", "150.00", "150.00", ""),
    ],
}


@cache
def customer_sections() -> dict[str, list[Block]]:
    return blocks_by_heading(build_single_part_offer(binding_project_with(**TERMS, vat_percent=20), view="customer"))


@pytest.mark.parametrize("anchor", TABLES)
def test_each_position_kind_appears_in_the_right_table(anchor: str) -> None:
    table = next(block for block in customer_sections()[anchor] if isinstance(block, Table))
    expected = TABLES[anchor]
    rows = [
        (row.cells[0], f"{row.cells[1]} · {row.note}", *row.cells[2:]) if row.note else row.cells for row in table.rows
    ]
    assert [tuple(map(with_plain_spaces, cells)) for cells in rows] == expected


def test_the_totals_take_each_discount_and_leave_out_the_options() -> None:
    (box,) = (block for blocks in customer_sections().values() for block in blocks if isinstance(block, PriceBox))
    amounts = [with_plain_spaces(figure.value) for figure in (*box.parts, box.total, *box.taxes)]
    assert amounts == ["2,605.50 EUR", "45.00 EUR", "2,740.50 EUR", "548.10 EUR", "3,288.60 EUR"]
    assert "the net total is 3,168.00 EUR" in with_plain_spaces(customer_sections()["options"][-2].text)


INTERNAL_TABLES = {
    # 2,100 W × 8,760 h × PUE 2 at 0.50 per kWh is 18,396.00; recurring costs rise by 10 % in year 2.
    "running": [
        ("Hardware", "810.00", "0.00", "810.00"),
        ("Services and training", "1795.50", "0.00", "1795.50"),
        ("Support and maintenance", "45.00", "49.50", "94.50"),
        ("Energy", "18396.00", "20235.60", "38631.60"),
        ("Hardware replacement", "0.00", "810.00", "810.00"),
        ("Total", "21046.50", "21095.10", "42141.60"),
    ],
    # Purchase price 100.00 each, selling price 90.00.
    "costing": [
        ("01.0010", "2U server, 24 × NVMe, 1 socket ▼", "10", "120.00", "100", "90.00", "-100.00", "-11.11", "-10.00"),
        ("02.0010", "Work", "2", "None", "None", "900.00", "None", "None", "None"),
        ("02.0020", "Remote", "2", "None", "None", "800.00", "None", "None", "None"),
        ("02.0030", "Course", "1", "None", "None", "500.00", "None", "None", "None"),
        ("02.0040", "Hour", "1", "None", "None", "150.00", "None", "None", "None"),
        ("02.0050", "Travel", "1", "None", "None", "300.00", "None", "None", "None"),
        ("03.0010", "Care", "1", "None", "None", "50.00", "None", "None", "None"),
    ],
}


@cache
def internal_sections() -> dict[str, list[Block]]:
    return blocks_by_heading(
        build_single_part_offer(binding_project_with(**TERMS, costs=COSTS, margin_floor_percent=10))
    )


@pytest.mark.parametrize("anchor", INTERNAL_TABLES)
def test_running_cost_and_margin_tables(anchor: str) -> None:
    table = next(block for block in internal_sections()[anchor] if isinstance(block, Table))
    assert [tuple(map(with_plain_spaces, row.cells)) for row in table.rows] == INTERNAL_TABLES[anchor]


def test_total_margin_is_net_of_discounts() -> None:
    figures = next(block for block in internal_sections()["costing"] if isinstance(block, KeyFigures)).figures
    assert [with_plain_spaces(f"{figure.label}: {figure.value} ({figure.note})") for figure in figures] == [
        "Cost, net: 1,000.00 EUR (Items without a known purchase price: 3)",
        "Revenue, net: 810.00 EUR (after all discounts)",
        "Margin: −190.00 EUR (−23.46 %, minimum 10 %)",
    ]
