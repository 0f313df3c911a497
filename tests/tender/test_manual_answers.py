"""Answers that the bidder entered manually in the buyer's list are used and left unchanged."""

from __future__ import annotations

import csv
import io
from pathlib import Path

import openpyxl
import pytest
import xlsxwriter

from tests.support.documents import sample
from tests.support.requirement_lists import read_requirements
from wizard.model.inputs.project import Project
from wizard.model.inputs.tender import Answer
from wizard.persistence.languages import language
from wizard.tender.answering.answers import (
    answer_requirements,
    check_exclusion_criteria,
    describe_answer_status,
    set_bidder_answer,
)
from wizard.tender.bid.answered_list import fill_requirement_list

OFFER = sample.offer()
CERTIFICATION_REQUIREMENT = "Der Bieter ist nach ISO 27001 zertifiziert"
"""A requirement that no design can prove."""
SERVER_REQUIREMENT = "Mindestens 3 Server"
"""A requirement that the sample design meets with its 4 servers."""


def write_criteria_list(folder: Path, headings: str, *rows: str) -> Path:
    """Write a list of exclusion criteria with the given bidder cells, and return its path."""
    path = folder / "list.csv"
    lines = [f"Nr;Art;Anforderung;{headings}", *(f"{number};A;{row}" for number, row in enumerate(rows, 1))]
    path.write_text("\n".join(lines) + "\n", encoding="utf-8")
    return path


def answer_and_fill(path: Path, project: Project | None = None) -> tuple[tuple[Answer, ...], list[list[str]]]:
    """Return the answers and the bidder's cells in the completed list."""
    requirement_list = read_requirements(path)
    answers = answer_requirements(requirement_list, OFFER, project or OFFER.project)
    content = fill_requirement_list(path, requirement_list, answers, language("de")).content
    return answers, [row[3:] for row in csv.reader(io.StringIO(content.decode()), delimiter=";")][1:]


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
@pytest.mark.parametrize("asked", [CERTIFICATION_REQUIREMENT, SERVER_REQUIREMENT])
def test_manual_answer_is_used_and_preserved(
    headings: str, cells: str, status: str | None, asked: str, tmp_path: Path
) -> None:
    (answer,), (row,) = answer_and_fill(write_criteria_list(tmp_path, headings, f"{asked};{cells}"))
    assert (answer.status, answer.own, answer.blocks) == (status, True, status != "fulfilled")
    assert row == cells.split(";")


def test_answer_that_is_neither_yes_nor_no_is_quoted_verbatim(tmp_path: Path) -> None:
    answers, _ = answer_and_fill(
        write_criteria_list(
            tmp_path,
            "Antwort;Bemerkung",
            f"{CERTIFICATION_REQUIREMENT};siehe Anlage 3;",
            f"{CERTIFICATION_REQUIREMENT};;Anlage 4",
        )
    )
    assert [str(describe_answer_status(answer)) for answer in answers] == ["“siehe Anlage 3”", "neither yes nor no"]


@pytest.mark.parametrize("blank", ["", "-", "ja/nein", "☐ ja ☐ nein", "Bitte auswählen", "<please select>"])
def test_buyers_placeholder_does_not_count_as_an_answer(blank: str, tmp_path: Path) -> None:
    answers, rows = answer_and_fill(
        write_criteria_list(
            tmp_path, "Erfüllt", f"{CERTIFICATION_REQUIREMENT};{blank}", f"{SERVER_REQUIREMENT};{blank}"
        )
    )
    assert [(answer.status, answer.own) for answer in answers] == [(None, False), ("fulfilled", False)]
    assert rows == [[blank], ["erfüllt"]]
    assert [str(text) for text in check_exclusion_criteria(answers)] == ["Exclusion criterion 1: not answered"]


def test_manual_comment_is_preserved_next_to_the_answer(tmp_path: Path) -> None:
    rows = (
        f"{SERVER_REQUIREMENT};;siehe Datenblatt",
        f"{CERTIFICATION_REQUIREMENT};;Ja, liegt bei",
        f"{SERVER_REQUIREMENT};;nicht lieferbar",
        f"{SERVER_REQUIREMENT};nein;",
    )
    answers, filled = answer_and_fill(
        write_criteria_list(tmp_path, "Erfüllt;Bemerkung", *rows, f"{CERTIFICATION_REQUIREMENT};;liegt bei")
    )
    assert [answer.status for answer in answers] == ["fulfilled", "fulfilled", None, "not", None]
    assert filled == [
        ["erfüllt", "siehe Datenblatt"],
        ["erfüllt", "Ja, liegt bei"],
        ["", "nicht lieferbar"],
        ["nein", ""],
        ["", "liegt bei"],
    ]
    unclear = "your answer does not say whether it is met. Start it with yes or no."
    assert [str(text) for text in check_exclusion_criteria(answers)] == [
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
def test_answer_in_the_project_overrides_the_one_in_the_list(
    headings: str, before: str, after: list[str], tmp_path: Path
) -> None:
    path = write_criteria_list(tmp_path, headings, f"{CERTIFICATION_REQUIREMENT};{before}")
    (requirement,) = read_requirements(path).requirements
    (answer,), (row,) = answer_and_fill(path, set_bidder_answer(OFFER.project, requirement, status="fulfilled"))
    assert (answer.status, answer.blocks, row) == ("fulfilled", False, after)


def test_manual_answers_in_a_workbook_are_preserved(tmp_path: Path) -> None:
    path = tmp_path / "list.xlsx"
    with xlsxwriter.Workbook(path) as book:
        sheet = book.add_worksheet("Kriterien")
        sheet.write_row(0, 0, ["Nr.", "Art", "Anforderung", "Erfüllt", "Bemerkung"])
        sheet.write_row(1, 0, ["1", "A", SERVER_REQUIREMENT, "nein", "nur 2"])
        sheet.write_row(2, 0, ["2", "A", CERTIFICATION_REQUIREMENT, True])
    requirement_list = read_requirements(path)
    answers = answer_requirements(requirement_list, OFFER, OFFER.project)
    assert [answer.status for answer in answers] == ["not", "fulfilled"]
    sheet = openpyxl.load_workbook(
        io.BytesIO(fill_requirement_list(path, requirement_list, answers, language("de")).content)
    )["Kriterien"]
    assert [[cell.value for cell in row[3:]] for row in sheet.iter_rows(min_row=2)] == [["nein", "nur 2"], [True, None]]
