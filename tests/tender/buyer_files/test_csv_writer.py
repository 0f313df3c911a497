"""Answers written into a buyer's CSV file."""

import pytest

from wizard.tender.buyer_files.csv_writer import fill_csv


@pytest.mark.parametrize(
    ("cells", "expected"),
    [
        ({(1, 2): "C", (1, 3): "D"}, b"a;b;C;D\r\nx\r\n"),
        ({(1, 3): "D", (1, 5): "F"}, b"a;b;;D;;F\r\nx\r\n"),
        ({(1, 1): "B", (1, 2): "C", (2, 1): "Y", (2, 2): "Z"}, b"a;B;C\r\nx;Y;Z\r\n"),
    ],
)
def test_answers_appended_to_a_short_row_land_in_their_columns(cells, expected):
    assert fill_csv(b"a;b\r\nx\r\n", ";", cells).content == expected


def test_an_empty_last_field_is_filled_before_an_appended_one():
    assert fill_csv(b"a;\n", ";", {(1, 1): "B", (1, 2): "C"}).content == b"a;B;C\n"


@pytest.mark.parametrize("encoding", ["utf-16-be", "utf-16-le", "utf-8"])
def test_byte_order_and_its_mark_are_kept(encoding):
    filled = fill_csv("\ufeffa;ä\r\n".encode(encoding), ";", {(1, 0): "A", (1, 2): "ö"})
    assert filled.content == "\ufeffA;ä;ö\r\n".encode(encoding)


@pytest.mark.parametrize("encoding", ["cp1250", "cp1252", "utf-8", "utf-16-le", "utf-16-be"])
def test_the_buyers_own_text_comes_back_unchanged(encoding):
    original = "Requirement;Answer\r\nSíť 25 GbE;".encode(encoding, "ignore")
    assert fill_csv(original, ";", {(2, 1): "erfüllt"}).content == original + "erfüllt".encode(encoding)


@pytest.mark.parametrize(("encoding", "answer"), [("ascii", "≥ 2".encode()), ("cp1252", b"? 2")])
def test_an_answer_loses_only_the_characters_that_the_encoding_lacks(encoding, answer):
    original = "Größe;".encode(encoding, "ignore")
    assert fill_csv(original, ";", {(1, 1): "≥ 2"}).content == original + answer
