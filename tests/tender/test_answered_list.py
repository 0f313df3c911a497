"""Answers in the buyer's format (yes or no, drop-down choices, crosses), with readable comments."""

from __future__ import annotations

import csv
import io
from pathlib import Path

import openpyxl
import pytest
import xlsxwriter

from tests.support.documents import sample
from tests.support.requirement_lists import read_requirements
from wizard.documents.proofs.collect import collect_proofs
from wizard.model.values.text import ENGLISH
from wizard.persistence.languages import language
from wizard.tender.answering.answers import propose_answer
from wizard.tender.bid.answered_list import fill_requirement_list

PROOFS = collect_proofs(sample.offer())
REQUIREMENT = "Mindestens 3 Server"


def fill_with_proposals(path: Path, code: str = "de") -> bytes:
    """Return the content of the list, filled with the answers that the design proves."""
    requirement_list = read_requirements(path)
    answers = tuple(propose_answer(requirement, PROOFS) for requirement in requirement_list.requirements)
    return fill_requirement_list(path, requirement_list, answers, language(code) if code != "en" else ENGLISH).content


@pytest.mark.parametrize(
    ("headings", "cells"),
    [
        ("Erfüllt (ja/nein);Bemerkung", ["ja", "Server für virtuelle Maschinen: 4"]),
        ("Ja/Nein;Erläuterung", ["Ja", "Server für virtuelle Maschinen: 4"]),
        ("Erfüllt? [J/N];Angebotener Wert", ["J", "4"]),
        ("Erfüllungsgrad;Wert", ["erfüllt", "4"]),
        ("Ja;Nein", ["x", ""]),
        ("Nein;Teilweise;Ja;Bemerkung", ["", "", "x", "Server für virtuelle Maschinen: 4"]),
    ],
)
def test_each_column_gets_what_its_heading_asks_for(headings: str, cells: list[str], tmp_path: Path) -> None:
    path = tmp_path / "list.csv"
    path.write_text(f"Nr;Art;Anforderung;{headings}\n1;A;{REQUIREMENT}{';' * len(cells)}\n", encoding="utf-8")
    rows = list(csv.reader(io.StringIO(fill_with_proposals(path).decode()), delimiter=";"))
    assert rows[1][3:] == cells


def test_comment_states_each_figure_once(tmp_path: Path) -> None:
    path = tmp_path / "list.csv"
    requirement = "Jeder Server hat mindestens 32 Kerne und 512 GB Arbeitsspeicher."
    path.write_text(f"Nr;Art;Anforderung;Antwort;Bemerkung\n1;A;{requirement};;\n", encoding="utf-8")
    comment = "Physische Prozessorkerne je Server: 32; Arbeitsspeicher je Server: 512 GiB"
    (row,) = list(csv.reader(io.StringIO(fill_with_proposals(path).decode()), delimiter=";"))[1:]
    assert row[3:] == ["erfüllt", comment]


def test_title_rows_do_not_shift_the_answers(tmp_path: Path) -> None:
    path = tmp_path / "list.csv"
    path.write_text(
        f"Stadtwerke Nirgendwo, Kriterien\n\nNr;Art;Anforderung;Antwort\n1;A;{REQUIREMENT};\n", encoding="utf-8"
    )
    assert fill_with_proposals(path).decode().splitlines()[3] == f"1;A;{REQUIREMENT};erfüllt"


def test_requested_figure_is_written_into_a_free_text_answer(tmp_path: Path) -> None:
    path = tmp_path / "list.csv"
    path.write_text("Nr;Art;Anforderung;Antwort\n1;B;Anzahl der Prozessorkerne insgesamt;\n", encoding="utf-8")
    assert fill_with_proposals(path).decode().splitlines()[1].endswith(";128")


def test_empty_leading_columns_do_not_shift_the_answers(tmp_path: Path) -> None:
    path = tmp_path / "list.xlsx"
    with xlsxwriter.Workbook(path) as book:
        sheet = book.add_worksheet("Kriterien")
        sheet.write_row(2, 2, ["Nr.", "Art", "Anforderung", "Erfüllt", "Bemerkung"])
        sheet.write_row(3, 2, ["1", "A", REQUIREMENT])
    sheet = openpyxl.load_workbook(io.BytesIO(fill_with_proposals(path)))["Kriterien"]
    assert [cell.value for cell in sheet[4][2:]] == [
        "1",
        "A",
        REQUIREMENT,
        "erfüllt",
        "Server für virtuelle Maschinen: 4",
    ]


@pytest.mark.slow
@pytest.mark.parametrize("source", [["Voll erfüllt", "Nicht erfüllt"], "=Listen!$B$2:$B$3", "=Antworten"])
def test_drop_down_choices_are_used_from_any_source(source: object, tmp_path: Path) -> None:
    path = tmp_path / "list.xlsx"
    with xlsxwriter.Workbook(path) as book:
        sheet = book.add_worksheet("Kriterien")
        sheet.write_row(0, 0, ["Nr.", "Art", "Anforderung", "Erfüllt"])
        sheet.write_row(1, 0, ["1", "A", REQUIREMENT])
        sheet.data_validation(1, 3, 9, 3, {"validate": "list", "source": source})
        book.add_worksheet("Listen").write_column(1, 1, ["Voll erfüllt", "Nicht erfüllt"])
        book.define_name("Antworten", "=Listen!$B$2:$B$3")
    assert openpyxl.load_workbook(io.BytesIO(fill_with_proposals(path)))["Kriterien"]["D2"].value == "Voll erfüllt"
