"""Exports of every known tool with anything in their cells: each is read, asked about or refused."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from hypothesis import given, settings
from hypothesis import strategies as st

from tests.examples import ASKED, examples
from wizard.importers.columns.headings import GUEST_HEADINGS
from wizard.importers.files.tables import Cell, ImportSource, RawTable, build_table
from wizard.importers.formats import all_formats, detect_format, identify_sheets
from wizard.importers.formats.rvtools import _FIELDS_BY_SHEET as SHEETS
from wizard.importers.inventory import merging
from wizard.importers.inventory.column_detection import parse_count
from wizard.importers.inventory.known_exports import ToolProfile
from wizard.model.faults import FileFault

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


def tools() -> list[ToolProfile]:
    """Return what is known of the tools whose format is described by their headings."""
    found = []
    for one in all_formats():
        closed = [cell.cell_contents for cell in getattr(one.match, "__closure__", None) or ()]
        found += [value for value in closed if isinstance(value, ToolProfile)]
    return found


HEADINGS = [
    *([*tool.signature, *(words[0] for words in tool.columns.values())] for tool in tools()),
    [words[0] for words in GUEST_HEADINGS.values()],
    *([names[0] for names in fields.values()] for fields in SHEETS.values()),
]


@st.composite
def sheets(draw: st.DrawFn) -> dict[str, RawTable]:
    found = {}
    for name in draw(st.lists(st.sampled_from([*SHEETS, "Sheet1"]), min_size=1, max_size=3, unique=True)):
        known = SHEETS.get(name)
        headings = [names[0] for names in known.values()] if known else draw(st.sampled_from(HEADINGS))
        row = st.lists(CELLS, max_size=len(headings) + 1)
        rows = [list[Cell](headings), *draw(st.lists(row, max_size=5))]
        found[name] = build_table(name, enumerate(rows, 1))
    return found


def test_that_all_tools_are_tried() -> None:
    assert len(tools()) > 5


@settings(max_examples=examples(150), derandomize=ASKED is None, deadline=None)
@given(found=sheets())
def test_that_an_export_with_any_cells_is_read_or_refused(found: dict[str, RawTable]) -> None:
    source = ImportSource("any.xlsx", found, tuple(found), "")
    for each in (source, replace(source, tables=identify_sheets(found))):
        known, _ = detect_format(each)
        if known is not None:
            with suppress(FileFault):
                merging.merge_parts([known.read(each)])


def test_that_what_is_no_number_is_no_count() -> None:
    assert [parse_count(cell) for cell in (float("inf"), float("-inf"), float("nan"), 4.0, 4.5)] == [None] * 3 + [
        4,
        None,
    ]
