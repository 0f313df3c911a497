"""Exports of every known tool with arbitrary cell values are imported, queried or rejected without a crash."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from tests.support.property_runs import EXAMPLES_OVERRIDE, example_count
from wizard.inventory.formats import all_formats, detect_format, identify_sheets
from wizard.inventory.formats.rvtools import _FIELDS_BY_SHEET as SHEETS
from wizard.inventory.reading import merging
from wizard.inventory.reading.columns.detected_columns import parse_count
from wizard.inventory.reading.known_exports import ToolProfile
from wizard.model.values.faults import FileFault
from wizard.tables.columns.headings import GUEST_HEADINGS, HOST_HEADINGS
from wizard.tables.files.tables import Cell, ImportSource, RawTable, build_table

CELLS: st.SearchStrategy[Cell] = st.one_of(
    st.sampled_from(
        ["", "-", "poweredOn", "Running", "True", "vm 1", "vCLS-1", "Summe", "8 GB", "1.5 TB", "1.024", "1,5", "1e400"]
    ),
    st.sampled_from(
        ["1,37439E+11", "C: 60 GB, D: 1 TB", "4/8", "2 x 500 GB", "0", "-1", "9" * 400, "NaN", "²", "٣", "\0"]
    ),
    st.floats(),
    st.booleans(),
    st.text(max_size=8),
)


def tool_profiles() -> list[ToolProfile]:
    """Return the profiles of all formats that are defined by their column headings."""
    profiles = []
    for inventory_format in all_formats():
        closure_values = [cell.cell_contents for cell in getattr(inventory_format.match, "__closure__", None) or ()]
        layouts = [value for values in closure_values if isinstance(values, tuple) for value in values]
        profiles += [layout for layout in layouts if isinstance(layout, ToolProfile)]
    return profiles


HEADINGS = [
    *([*tool.signature, *(aliases[0] for aliases in tool.columns.values())] for tool in tool_profiles()),
    [aliases[0] for aliases in GUEST_HEADINGS.values()],
    ["Vendor", *(aliases[0] for aliases in HOST_HEADINGS.values())],
    *([names[0] for names in fields.values()] for fields in SHEETS.values()),
]


@st.composite
def arbitrary_sheets(draw: st.DrawFn) -> dict[str, RawTable]:
    tables = {}
    for name in draw(st.lists(st.sampled_from([*SHEETS, "Sheet1"]), min_size=1, max_size=3, unique=True)):
        fields = SHEETS.get(name)
        headings = [names[0] for names in fields.values()] if fields else draw(st.sampled_from(HEADINGS))
        row = st.lists(CELLS, max_size=len(headings) + 1)
        rows = [list[Cell](headings), *draw(st.lists(row, max_size=5))]
        tables[name] = build_table(name, enumerate(rows, 1))
    return tables


def test_tool_profiles_are_discovered() -> None:
    assert len(tool_profiles()) > 5


@pytest.mark.slow
@settings(max_examples=example_count(150), derandomize=EXAMPLES_OVERRIDE is None, deadline=None)
@given(found=arbitrary_sheets())
def test_that_an_export_with_any_cells_is_read_or_refused(found: dict[str, RawTable]) -> None:
    source = ImportSource("any.xlsx", found, tuple(found), "")
    for variant in (source, replace(source, tables=identify_sheets(found))):
        detected, _ = detect_format(variant)
        if detected is not None:
            with suppress(FileFault):
                merging.merge_parts([detected.read(variant)])


def test_parse_count_rejects_non_finite_and_fractional_values() -> None:
    assert [parse_count(cell) for cell in (float("inf"), float("-inf"), float("nan"), 4.0, 4.5)] == [None] * 3 + [
        4,
        None,
    ]
