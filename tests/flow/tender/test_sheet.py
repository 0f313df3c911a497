"""Answers in the buyer's own words: yes and no, words of a list, crosses; comments as a person writes them."""

from __future__ import annotations

import csv
import io
from pathlib import Path

import openpyxl
import pytest
import xlsxwriter

from tests.documents import sample
from wizard.documents.tender_proofs import collect_proofs
from wizard.flow.tender.answers import propose_answer
from wizard.flow.tender.bundle import check_other_sheets
from wizard.flow.tender.sheet import fill_requirement_list
from wizard.importers.tender.read import read_requirements
from wizard.model.text import ENGLISH
from wizard.persistence.languages import language

PROVED = collect_proofs(sample.offer())
ASKED = "Mindestens 3 Server"


def filled(path: Path, code: str = "de") -> bytes:
    """Return the list with the answers that the design proves."""
    listed = read_requirements(path)
    found = tuple(propose_answer(one, PROVED) for one in listed.requirements)
    return fill_requirement_list(path, listed, found, language(code) if code != "en" else ENGLISH).content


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
    path.write_text(f"Nr;Art;Anforderung;{headings}\n1;A;{ASKED}{';' * len(cells)}\n", encoding="utf-8")
    rows = list(csv.reader(io.StringIO(filled(path).decode()), delimiter=";"))
    assert rows[1][3:] == cells


def test_an_explanation_says_each_figure_once(tmp_path: Path) -> None:
    path = tmp_path / "list.csv"
    asked = "Jeder Server hat mindestens 32 Kerne und 512 GB Arbeitsspeicher."
    path.write_text(f"Nr;Art;Anforderung;Antwort;Bemerkung\n1;A;{asked};;\n", encoding="utf-8")
    words = "Physische Prozessorkerne je Server: 32; Arbeitsspeicher je Server: 512 GiB"
    (row,) = list(csv.reader(io.StringIO(filled(path).decode()), delimiter=";"))[1:]
    assert row[3:] == ["erfüllt", words]


def test_a_title_above_the_table_moves_no_answer(tmp_path: Path) -> None:
    path = tmp_path / "list.csv"
    path.write_text(f"Stadtwerke Nirgendwo, Kriterien\n\nNr;Art;Anforderung;Antwort\n1;A;{ASKED};\n", encoding="utf-8")
    assert filled(path).decode().splitlines()[3] == f"1;A;{ASKED};erfüllt"


def test_a_figure_that_is_asked_for_stands_in_a_free_answer(tmp_path: Path) -> None:
    path = tmp_path / "list.csv"
    path.write_text("Nr;Art;Anforderung;Antwort\n1;B;Anzahl der Prozessorkerne insgesamt;\n", encoding="utf-8")
    assert filled(path).decode().splitlines()[1].endswith(";128")


def test_a_list_beside_an_empty_column_is_answered_in_its_own_cells(tmp_path: Path) -> None:
    path = tmp_path / "list.xlsx"
    with xlsxwriter.Workbook(path) as book:
        sheet = book.add_worksheet("Kriterien")
        sheet.write_row(2, 2, ["Nr.", "Art", "Anforderung", "Erfüllt", "Bemerkung"])
        sheet.write_row(3, 2, ["1", "A", ASKED])
    sheet = openpyxl.load_workbook(io.BytesIO(filled(path)))["Kriterien"]
    assert [cell.value for cell in sheet[4][2:]] == ["1", "A", ASKED, "erfüllt", "Server für virtuelle Maschinen: 4"]


@pytest.mark.parametrize("source", [["Voll erfüllt", "Nicht erfüllt"], "=Listen!$B$2:$B$3", "=Antworten"])
def test_a_list_of_choices_gets_its_own_words_wherever_they_stand(source: object, tmp_path: Path) -> None:
    path = tmp_path / "list.xlsx"
    with xlsxwriter.Workbook(path) as book:
        sheet = book.add_worksheet("Kriterien")
        sheet.write_row(0, 0, ["Nr.", "Art", "Anforderung", "Erfüllt"])
        sheet.write_row(1, 0, ["1", "A", ASKED])
        sheet.data_validation(1, 3, 9, 3, {"validate": "list", "source": source})
        book.add_worksheet("Listen").write_column(1, 1, ["Voll erfüllt", "Nicht erfüllt"])
        book.define_name("Antworten", "=Listen!$B$2:$B$3")
    assert openpyxl.load_workbook(io.BytesIO(filled(path)))["Kriterien"]["D2"].value == "Voll erfüllt"


def test_requirements_on_another_sheet_stand_against_the_bid(tmp_path: Path) -> None:
    path = tmp_path / "list.xlsx"
    with xlsxwriter.Workbook(path) as book:
        for name, rows in (("Server", ["Drei A", "Vier B"]), ("Netz", ["Zwei A"]), ("Farbe", ["Rot B"])):
            sheet = book.add_worksheet(name)
            sheet.write_row(0, 0, ["Anforderung", "Art", "Antwort"])
            for number, row in enumerate(rows, 1):
                sheet.write_row(number, 0, row.split())
    said = [str(text) for text in check_other_sheets(read_requirements(path))]
    assert said == ["Not answered with this list: 1 requirement on sheet Netz"]
