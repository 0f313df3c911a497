"""What a bidder has written into the buyer's list by hand is his answer: it counts, and it stays as he wrote it."""

from __future__ import annotations

import csv
import io
from pathlib import Path

import openpyxl
import pytest
import xlsxwriter

from tests.documents import sample
from wizard.flow.tender.answers import (
    answer_requirements,
    check_exclusion_criteria,
    describe_answer_status,
    set_bidder_answer,
)
from wizard.flow.tender.sheet import fill_requirement_list
from wizard.importers.tender.read import read_requirements
from wizard.model.project import Project
from wizard.model.tender import Answer
from wizard.persistence.languages import language

OFFER = sample.offer()
CERTIFIED = "Der Bieter ist nach ISO 27001 zertifiziert"
"""Nothing that a design proves."""
PROVED = "Mindestens 3 Server"
"""The sample has 4."""


def listed(folder: Path, headings: str, *rows: str) -> Path:
    """Return a list of exclusion criteria with what stands in the bidder's columns."""
    path = folder / "list.csv"
    lines = [f"Nr;Art;Anforderung;{headings}", *(f"{number};A;{row}" for number, row in enumerate(rows, 1))]
    path.write_text("\n".join(lines) + "\n", encoding="utf-8")
    return path


def answered(path: Path, project: Project | None = None) -> tuple[tuple[Answer, ...], list[list[str]]]:
    """Return the answers, and the bidder's cells of the list that goes out."""
    asked = read_requirements(path)
    found = answer_requirements(asked, OFFER, project or OFFER.project)
    content = fill_requirement_list(path, asked, found, language("de")).content
    return found, [row[3:] for row in csv.reader(io.StringIO(content.decode()), delimiter=";")][1:]


@pytest.mark.parametrize(
    ("headings", "cells", "status"),
    [
        ("Erfüllt", "ja", "fulfilled"),
        ("Erfüllt", "Yes", "fulfilled"),
        ("Erfüllt", "✓", "fulfilled"),
        ("Erfüllt", "Ja, Zertifikat liegt bei", "fulfilled"),
        ("Erfüllt", "☒ ja ☐ nein", "fulfilled"),
        ("Erfüllt", "nein", "not"),
        ("Erfüllt", "☐ ja ☒ nein", "not"),
        ("Erfüllt", "teilweise", "partly"),
        ("Erfüllt", "Ja, aber erst 2028", None),
        ("Erfüllt", "ja?", None),
        ("Erfüllt", "siehe Anlage 3", None),
        ("Ja;Nein", "x;", "fulfilled"),
        ("Ja;Nein", ";X", "not"),
        ("Ja;Nein", "FALSE;TRUE", "not"),
        ("Ja;Nein", "x;x", None),
        ("Ja;Nein", "nein;", None),
    ],
)
@pytest.mark.parametrize("asked", [CERTIFIED, PROVED])
def test_an_answer_by_hand_counts_and_stays(
    headings: str, cells: str, status: str | None, asked: str, tmp_path: Path
) -> None:
    (one,), (row,) = answered(listed(tmp_path, headings, f"{asked};{cells}"))
    assert (one.status, one.own, one.blocks) == (status, True, status != "fulfilled")
    assert row == cells.split(";")


def test_an_answer_that_is_no_yes_or_no_is_said_as_it_was_written(tmp_path: Path) -> None:
    found, _ = answered(listed(tmp_path, "Antwort;Bemerkung", f"{CERTIFIED};siehe Anlage 3;", f"{CERTIFIED};;Anlage 4"))
    assert [str(describe_answer_status(one)) for one in found] == ["“siehe Anlage 3”", "neither yes nor no"]


@pytest.mark.parametrize("blank", ["", "-", "ja/nein", "☐ ja ☐ nein", "Bitte auswählen", "<please select>"])
def test_what_the_buyer_left_to_be_filled_in_is_no_answer(blank: str, tmp_path: Path) -> None:
    found, rows = answered(listed(tmp_path, "Erfüllt", f"{CERTIFIED};{blank}", f"{PROVED};{blank}"))
    assert [(one.status, one.own) for one in found] == [(None, False), ("fulfilled", False)]
    assert rows == [[blank], ["erfüllt"]]
    assert [str(text) for text in check_exclusion_criteria(found)] == ["Exclusion criterion 1: not answered"]


def test_a_comment_by_hand_stays_beside_the_answer(tmp_path: Path) -> None:
    rows = (
        f"{PROVED};;siehe Datenblatt",
        f"{CERTIFIED};;Ja, liegt bei",
        f"{PROVED};;nicht lieferbar",
        f"{PROVED};nein;",
    )
    found, filled = answered(listed(tmp_path, "Erfüllt;Bemerkung", *rows, f"{CERTIFIED};;liegt bei"))
    assert [one.status for one in found] == ["fulfilled", "fulfilled", None, "not", None]
    assert filled == [
        ["erfüllt", "siehe Datenblatt"],
        ["erfüllt", "Ja, liegt bei"],
        ["", "nicht lieferbar"],
        ["nein", ""],
        ["", "liegt bei"],
    ]
    unclear = "your answer does not say whether it is met. Start it with yes or no."
    assert [str(text) for text in check_exclusion_criteria(found)] == [
        f"Exclusion criterion 3: {unclear}",
        "Exclusion criterion 4: not met",
        f"Exclusion criterion 5: {unclear}",
    ]


@pytest.mark.parametrize(
    ("headings", "before", "after"),
    [
        ("Erfüllt;Bemerkung", "nein;von Hand", ["erfüllt", "von Hand"]),
        ("Erfüllt;Bemerkung", "Ja, siehe Anlage;von Hand", ["Ja, siehe Anlage", "von Hand"]),
        ("Erfüllt;Bemerkung", "siehe Anlage;von Hand", ["siehe Anlage", "von Hand"]),
        ("Ja;Nein", ";x", ["x", ""]),
        ("Ja;Nein", "x;x", ["x", ""]),
    ],
)
def test_what_the_project_says_goes_before_it(headings: str, before: str, after: list[str], tmp_path: Path) -> None:
    path = listed(tmp_path, headings, f"{CERTIFIED};{before}")
    (asked,) = read_requirements(path).requirements
    (one,), (row,) = answered(path, set_bidder_answer(OFFER.project, asked, status="fulfilled"))
    assert (one.status, one.blocks, row) == ("fulfilled", False, after)


def test_answers_by_hand_in_a_workbook_stay(tmp_path: Path) -> None:
    path = tmp_path / "list.xlsx"
    with xlsxwriter.Workbook(path) as book:
        sheet = book.add_worksheet("Kriterien")
        sheet.write_row(0, 0, ["Nr.", "Art", "Anforderung", "Erfüllt", "Bemerkung"])
        sheet.write_row(1, 0, ["1", "A", PROVED, "nein", "nur 2"])
        sheet.write_row(2, 0, ["2", "A", CERTIFIED, True])
    asked = read_requirements(path)
    found = answer_requirements(asked, OFFER, OFFER.project)
    assert [one.status for one in found] == ["not", "fulfilled"]
    sheet = openpyxl.load_workbook(io.BytesIO(fill_requirement_list(path, asked, found, language("de")).content))[
        "Kriterien"
    ]
    assert [[cell.value for cell in row[3:]] for row in sheet.iter_rows(min_row=2)] == [["nein", "nur 2"], [True, None]]
