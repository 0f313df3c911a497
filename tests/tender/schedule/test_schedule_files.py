"""The buyer's filled file, and the command that writes it."""

import io
import zipfile
from decimal import Decimal

import openpyxl
import pytest

from tests.support.commands import run_command
from tests.support.days import DAY
from tests.support.documents.office import recalculate_workbook
from tests.support.tender.bids import PROJECT as DEAL
from tests.support.tender.bids import sizer_with_firm_prices
from tests.support.tender.foreign_forms import foreign_columns, write_foreign_form
from tests.support.tender.schedules import (
    HEADER,
    PROJECT,
    TOWN_POSITIONS,
    filled_content,
    priced,
    read_form,
    stored_values,
    town_rows,
    write_form,
    write_town_form,
)
from wizard.offer.items.position_edits import change_terms
from wizard.persistence.projects import read_project, write_project

LIST = [["Nr.", "Anforderung", "Art", "Erfüllt"], [1, "Mindestens 3 Server", "A"]]


def test_only_prices_and_stored_results_change(tmp_path):
    cover = [["Angebotssumme", "=Preisblatt!F14"], ["Wertung", "=LOG(1+Preisblatt!F12)"]]
    path = write_form(tmp_path / "form.xlsx", {"Deckblatt": cover, "Preisblatt": town_rows()}, unlocked="E")
    schedule = priced(read_form(path))
    content = filled_content(schedule)
    before = openpyxl.load_workbook(path)["Preisblatt"]
    after = openpyxl.load_workbook(io.BytesIO(content))["Preisblatt"]
    changed = [
        cell.coordinate for row in after.iter_rows() for cell in row if cell.value != before[cell.coordinate].value
    ]
    assert changed == [f"E{row}" for row in range(4, 11)]
    assert (after["E9"].value, after["E9"].protection.locked, after.protection.sheet) == (93.33, False, True)
    shown = stored_values(content)
    assert Decimal(str(shown["Preisblatt"]["F12"].value)) == schedule.total
    assert shown["Deckblatt"]["B1"].value == shown["Preisblatt"]["F14"].value == round(float(schedule.total) * 1.19, 2)
    assert shown["Deckblatt"]["B2"].value is None, "a result that only a spreadsheet can calculate is not left stale"
    with zipfile.ZipFile(path) as original, zipfile.ZipFile(io.BytesIO(content)) as filled:
        assert original.read("xl/styles.xml") == filled.read("xl/styles.xml")


@pytest.mark.slow
def test_libreoffice_calculates_the_same_total(tmp_path):
    rows = town_rows(formula='=IF(E{r}="","",ROUND(C{r}*E{r},0))')
    schedule = priced(read_form(write_form(tmp_path / "form.xlsx", {"Preisblatt": rows})))
    without_results = io.BytesIO()
    openpyxl.load_workbook(io.BytesIO(filled_content(schedule))).save(without_results)
    sheet = stored_values(recalculate_workbook(without_results.getvalue(), tmp_path))["Preisblatt"]
    assert Decimal(str(sheet["F12"].value)) == schedule.total == schedule.offer.total_net - 280


def test_a_form_without_formulas_gets_its_amounts_and_the_total_of_a_complete_lot(tmp_path):
    lots = {
        "Los 1": [HEADER, *TOWN_POSITIONS[:4], [None, "Summe Los 1"]],
        "Los 2": [HEADER, *TOWN_POSITIONS[4:], [None, "Summe Los 2"]],
    }
    schedule = priced(read_form(write_form(tmp_path / "form.xlsx", lots)))
    book = stored_values(filled_content(schedule))
    assert [cell.value for cell in book["Los 2"]["F"][1:]] == [5550, 5599.8, 4800, None, None], (
        "no total while a row is open"
    )
    assert Decimal(str(book["Los 1"]["F6"].value)) + Decimal("15949.80") == schedule.total


def test_a_csv_form_gets_plain_numbers(tmp_path):
    path = tmp_path / "form.csv"
    path.write_text(
        "Item,Description,Qty,Unit,Unit price,Total\n1,Backup software,60,months,,\n2,Hardware,1,lot,,\n",
        encoding="utf-8",
    )
    assert (
        filled_content(priced(read_form(path))).decode().splitlines()[1] == "1,Backup software,60,months,93.33,5599.80"
    )


def tender(tmp_path, *arguments):
    return run_command("tender", tmp_path / "bid.rackwright", "--out", tmp_path / "out", "--on", DAY, *arguments)


def names_in(folder):
    return sorted(path.name.split("_", 2)[2] for path in folder.iterdir())


@pytest.mark.slow
def test_the_command_saves_its_choices_and_prints_each_position(tmp_path):
    write_project(PROJECT, tmp_path / "bid.rackwright")
    form = write_town_form(tmp_path / "form.xlsx")
    choices = ("--assign", "freight=1.1", "--assign", "nodes=4.1", "--price", "3.2=900", "--price", "4.2=none")
    result = tender(tmp_path, "--schedule", form, "--draft", *choices)
    assert (result.returncode, names_in(tmp_path / "out" / "draft")) == (2, ["01_Offer.pdf", "02_form.xlsx"])
    checklist = (tmp_path / "out" / "checklist.txt").read_text(encoding="utf-8-sig")
    assert "3.2 Schulung · Schulung, 2 days (schedule-2) · E11: 900.00 · amount 1,800.00" in checklist
    assert "In no position: 0.00" in checklist
    saved = read_project(tmp_path / "bid.rackwright")
    assert priced(read_form(form), saved).is_complete
    assert "choose from nodes" in tender(tmp_path, "--schedule", form, "--assign", "horse=1.1").stderr
    assert "has no position 7.7" in tender(tmp_path, "--schedule", form, "--price", "7.7=1").stderr


@pytest.mark.slow
def test_a_final_bid_gets_the_schedule_only_after_confirm_prices(tmp_path, monkeypatch):
    monkeypatch.setattr("wizard.flow.sizing.bundled_sizer", lambda _=None: sizer_with_firm_prices())
    write_project(change_terms(DEAL, vendor="Bieter GmbH"), tmp_path / "bid.rackwright")
    form = [HEADER, ["1", "Gesamtleistung", 1, "pauschal", None, "=C2*E2"]]
    path = write_form(tmp_path / "list.xlsx", {"Kriterien": LIST, "Preisblatt": form})
    arguments = ("--requirements", path, "--language", "en")
    upload = tmp_path / "out" / "upload"

    result = tender(tmp_path, *arguments, "--confirm", "all", "--draft")
    assert (result.returncode, names_in(upload)) == (0, ["01_Offer.pdf", "02_Price-sheet.xlsx", "03_list.xlsx"])
    assert "The price schedule in list.xlsx (Preisblatt) is empty" in result.stderr
    assert stored_values(next(upload.glob("*list.xlsx")).read_bytes())["Preisblatt"]["E2"].value is None
    assert stored_values(next((tmp_path / "out" / "draft").iterdir()).read_bytes())["Preisblatt"]["E2"].value

    assert tender(tmp_path, *arguments, "--confirm", "prices").returncode == 0
    assert names_in(upload) == ["01_Offer.pdf", "02_list.xlsx"]
    book = stored_values(next(upload.glob("*list.xlsx")).read_bytes())
    assert (book["Kriterien"]["D2"].value, book["Preisblatt"]["E2"].value > 0) == ("fulfilled", True)


@pytest.mark.slow
def test_the_requirements_are_answered_although_the_schedule_is_not_understood(tmp_path):
    write_project(PROJECT, tmp_path / "bid.rackwright")
    path = write_form(tmp_path / "list.xlsx", {"Kriterien": LIST, "Preisblatt": town_rows(formula="=SQRT(E{r})")})
    result = tender(tmp_path, "--requirements", path, "--draft")
    book = stored_values(next((tmp_path / "out" / "draft").glob("*03_list.xlsx")).read_bytes())
    assert (book["Kriterien"]["D2"].value, book["Preisblatt"]["E4"].value) == ("fulfilled", None)
    assert "uses the function SQRT. Its positions are 1.1" in result.stderr


@pytest.mark.slow
def test_the_command_fills_a_form_in_another_language_once_its_columns_are_named(tmp_path):
    write_project(PROJECT, tmp_path / "bid.rackwright")
    arguments = ("--schedule", write_foreign_form(tmp_path / "form.xlsx", "pl"), "--draft")
    assert "name its columns with --map" in tender(tmp_path, *arguments).stderr
    assert "has no column “Cena”" in tender(tmp_path, *arguments, "--map", "unit_price=Cena").stderr
    columns = (f"--map={field}={heading}" for field, heading in foreign_columns("pl").items())
    tender(tmp_path, *arguments, *columns, "--assign", "nodes=1")
    sheet = stored_values(next((tmp_path / "out" / "draft").glob("*form.xlsx")).read_bytes())["Form"]
    assert sheet["F5"].value == pytest.approx(3 * sheet["E5"].value)


@pytest.mark.slow
def test_the_command_marks_a_misread_line_and_an_option(tmp_path):
    write_project(PROJECT, tmp_path / "bid.rackwright")
    rows = [["Last year’s prices included VAT."], HEADER, *TOWN_POSITIONS]
    arguments = ("--schedule", write_form(tmp_path / "form.xlsx", {"Form": rows}), "--draft")
    assert "add --misread" in tender(tmp_path, *arguments, "--confirm", "prices").stderr
    assert "nothing was read" in tender(tmp_path, *arguments, "--misread", "horse").stderr
    tender(tmp_path, *arguments, "--misread", "last year", "--option", "3.2=yes", "--price", "3.2=900")
    checklist = (tmp_path / "out" / "checklist.txt").read_text(encoding="utf-8-sig")
    assert "you marked it as misread" in checklist
    assert "E10: 900.00 · option, 1,800.00" in checklist
    assert "including tax" in tender(tmp_path, *arguments, "--misread", "none").stderr
