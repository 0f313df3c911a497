"""Parsing of headings, numbers and booleans in the formats of different locales and versions."""

from __future__ import annotations

from fractions import Fraction

import pytest

from wizard.tables.columns.cells import FieldSheet, format_row_numbers, normalise_heading, parse_bool
from wizard.tables.columns.numbers import detect_decimal_mark
from wizard.tables.files.csvtext import decode_text, detect_delimiter, parse_csv
from wizard.tables.files.tables import Cell, build_table


def parse_number_column(*cells: Cell) -> list[object]:
    sheet = FieldSheet(
        build_table("t", enumerate([["Memory"], *([cell] for cell in cells)], 1)), {"memory": ("memory",)}, "t"
    )
    return [sheet.number(row, "memory") for row in sheet]


@pytest.mark.parametrize(
    ("cells", "wanted"),
    [
        (["1.234", "16.384", "512"], [1234, 16384, 512]),
        (["1.234,5", "2"], [Fraction("1234.5"), 2]),
        (["1,234.5", "2"], [Fraction("1234.5"), 2]),
        (["1.024", "8192"], [1024, 8192]),
        (["1,234.5", "2,5"], [Fraction("1234.5"), Fraction("2.5")]),
        (["30k", "1.200,-", "1 5"], [30_000, 1200, None]),
        (["0,5", "1.234"], [Fraction("0.5"), 1234]),
        (["1.234.567"], [1234567]),
        (["12,5"], [Fraction("12.5")]),
        (["8\u00a0192", "1’024", "1 000"], [8192, 1024, 1000]),
        ([8192.0, 1024.5, 7], [8192, Fraction("1024.5"), 7]),
        (["n/a", "", "1e9", "0x10", "--5", "٣", True], [None, None, None, None, None, None]),
        ([float("inf"), float("nan")], [None, None]),
    ],
)
def test_number_format_is_detected_per_column(cells: list[Cell], wanted: list[object]) -> None:
    parsed = parse_number_column(*cells)
    assert parsed == wanted[: len(parsed)]


@pytest.mark.parametrize(
    ("cells", "wanted"),
    [
        (["12.50", "30.000"], [Fraction("12.5"), 30_000]),
        (["12,50", "1.200"], [Fraction("12.5"), 1200]),
        (["0.125", "1.250"], [Fraction("0.125"), Fraction("1.25")]),
        (["1.200", "8500"], [1200, 8500]),
    ],
)
def test_thousands_separators_in_prices_are_recognised(cells: list[Cell], wanted: list[object]) -> None:
    sheet = FieldSheet(
        build_table("t", enumerate([["Price"], *([cell] for cell in cells)], 1)), {"price": ("price",)}, "t"
    )
    assert [sheet.money_amount(row, "price") for row in sheet] == wanted
    assert len(sheet.notes) >= 1


def test_ambiguous_decimal_mark_is_flagged_as_uncertain() -> None:
    assert detect_decimal_mark(["1.234"]) == (",", False)
    assert detect_decimal_mark(["1.234", "2.048"]) == (",", True)
    assert detect_decimal_mark(["1.234", "2.048", "8192"]) == (",", False)
    assert detect_decimal_mark(["0,500"]) == (",", True)


@pytest.mark.parametrize(
    ("cell", "wanted"),
    [
        (True, True),
        ("TRUE", True),
        ("Wahr", True),
        ("VRAI", True),
        (1.0, True),
        ("1", True),
        (" yes ", True),
        (False, False),
        ("FALSCH", False),
        ("faux", False),
        (0.0, False),
        ("", False),
        ("maybe", None),
    ],
)
def test_booleans_are_parsed_in_several_languages(cell: Cell, wanted: bool | None) -> None:
    assert parse_bool(cell) is wanted


def test_heading_normalisation_ignores_whitespace_case_and_bom() -> None:
    assert normalise_heading(" \ufeffIn  use\u00a0MB ") == normalise_heading("In Use MB") == "inusemb"
    assert normalise_heading("# Cores") != normalise_heading("Cores")
    assert normalise_heading("Free % ") == "free%"


def test_duplicate_heading_uses_first_column_and_is_reported() -> None:
    rows = [["VM", "Memory", "Memory"], ["a", 1.0, 2.0]]
    sheet = FieldSheet(build_table("vInfo", enumerate(rows, 1)), {"memory": ("memory",)}, "vinfo")
    assert [sheet.number(row, "memory") for row in sheet] == [1]
    assert "appears twice" in str(sheet.notes[0])


def test_missing_cells_of_short_rows_are_none() -> None:
    rows = [["VM", "Memory"], ["a"], ["b", "1.234,5"], ["c"]]
    sheet = FieldSheet(build_table("t", enumerate(rows, 1)), {"memory": ("memory",)}, "t")
    assert [sheet.number(row, "memory") for row in sheet] == [None, Fraction("1234.5"), None]


def test_empty_rows_are_dropped_and_row_numbers_kept() -> None:
    table = build_table("t", enumerate([["", ""], ["VM", ""], ["", ""], ["a", ""], ["", ""]], 1))
    assert table.header == ("VM", "")
    assert table.rows == ((4, ["a", ""]),)


def test_long_lists_of_row_numbers_are_truncated() -> None:
    assert format_row_numbers(range(2, 5)) == "2, 3, 4"
    assert format_row_numbers(range(20)).endswith("11 … (+8)")


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "cp1252"])
def test_csv_encoding_is_detected(encoding: str) -> None:
    assert decode_text("VM,Größe\r\nä,1\r\n".encode(encoding)) == "VM,Größe\r\nä,1\r\n"


@pytest.mark.parametrize("encoding", ["utf-8", "cp1252"])
def test_an_umlaut_in_the_last_row_of_a_long_list_is_read(encoding: str) -> None:
    text = "web01;4;16\n" * 30_000 + "büro;2;8\n"
    assert decode_text(text.encode(encoding)).endswith("büro;2;8\n")


@pytest.mark.parametrize(
    ("text", "wanted"),
    [
        ("VM,CPUs\na,1", ","),
        ("VM;CPUs\na;1,5", ";"),
        ("VM\tCPUs", "\t"),
        ('"a;b;c",x,y\n', ","),
        ("sep=;\nVM;CPUs", ";"),
    ],
)
def test_delimiter_detection_ignores_quoted_text(text: str, wanted: str) -> None:
    assert detect_delimiter(text)[0] == wanted
    assert ["VM"] not in [record for _, record in parse_csv(text.encode())[0]]


def test_that_quoted_line_breaks_stay_in_their_cell() -> None:
    records, notes = parse_csv(b'VM,Hosts\r\na,"one,\r\ntwo"\r\nb,c\r\n')
    assert list(records) == [(1, ["VM", "Hosts"]), (2, ["a", "one,\r\ntwo"]), (3, ["b", "c"])]
    assert not notes


def test_unclosed_quote_is_reported() -> None:
    _, (note,) = parse_csv(b'VM,CPUs\na,1\n"b,2\nc,3\n')
    assert "unmatched quotation marks" in str(note)
