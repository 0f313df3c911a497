"""A buyer's workbook with several sheets, against the design of ``test_wording``."""

from __future__ import annotations

import io
from pathlib import Path

import openpyxl
import pytest
import xlsxwriter

from tests.support.days import DAY
from tests.support.inventory.books import write_workbook
from tests.support.requirement_lists import read_requirements
from tests.support.tender.answers import PROJECT, proofs
from tests.support.tender.verdicts import verdicts
from wizard.cli import main
from wizard.flow.sizing import Sizer, bundled_sizer
from wizard.model.inputs.tender import TenderAnswer
from wizard.model.values.faults import FileFault
from wizard.model.values.text import ENGLISH
from wizard.persistence.projects import read_project, write_project
from wizard.tender.answering.answers import propose_answer, set_bidder_answer
from wizard.tender.answering.confirmation import record_hardware
from wizard.tender.bid.answered_list import fill_requirement_list
from wizard.tender.service import TenderService

pytestmark = pytest.mark.slow

HEADER = ["No.", "Requirement", "Type", "Answer"]
OWN_WORDS = "Lockable bezel"


def write_tender(folder: Path) -> Path:
    """Write two lists with other columns and the same numbers, between sheets that are no lists."""
    with xlsxwriter.Workbook(path := folder / "list.xlsx") as book:
        for name, rows in {
            "Cover": [["Tender 17"], ["Points", '=COUNTIF(Servers!D:D,"Y")+COUNTIF(Software!A:A,"Compliant")']],
            "Instructions": [["No.", "Description"], [1, "Fill in every row."]],
            "Software": [
                ["Compliance", "Class", "Ref", "Criterion"],
                ["", "A", 1, "REST API"],
                ["", "A", 2, OWN_WORDS],
            ],
            "Servers": [HEADER, [1, "At least 3 servers", "A"], [2, OWN_WORDS, "A"], [3, "At least 9 servers", "B"]],
            "Prices": [["Pos", "Description", "Quantity", "Unit price", "Remarks"], [1, "Servers", 4]],
            "Scoring": [HEADER, [1, "At least 3 servers", "A"]],
        }.items():
            sheet = book.add_worksheet(name)
            for number, row in enumerate(rows):
                sheet.write_row(number, 0, row)
        sheet.hide()
        for name, cells, source in (("Servers", "D2:D9", "Y N"), ("Software", "A2:A9", "Compliant Non-compliant")):
            book.get_worksheet_by_name(name).data_validation(cells, {"validate": "list", "source": source.split()})
    return path


def test_every_list_is_filled_in_one_copy(tmp_path: Path) -> None:
    listed = read_requirements(path := write_tender(tmp_path))
    assert listed.unread_sheets == ("Cover", "Instructions", "Prices", "Scoring")
    answers = tuple(propose_answer(requirement, proofs("")) for requirement in listed.all_requirements)
    filled = fill_requirement_list(path, listed, answers, ENGLISH)
    book = openpyxl.load_workbook(io.BytesIO(filled.content))
    assert [book["Software"]["A2"].value, book["Servers"]["D2"].value] == ["Compliant", "Y"]
    assert (len(filled.cells), filled.recalculated) == (2, 1)
    assert book["Cover"]["B2"].value.startswith("=COUNTIF")
    assert [len(book[name].data_validations.dataValidation) for name in ("Software", "Servers")] == [1, 1]


def test_the_same_row_of_two_sheets_has_two_answers(tmp_path: Path) -> None:
    listed = read_requirements(write_tender(tmp_path))
    software, servers = (one for one in listed.all_requirements if one.text == OWN_WORDS)
    project = set_bidder_answer(PROJECT, software, status="not")
    assert verdicts(listed, project)[1::2] == ["not", "open"]
    assert verdicts(listed, set_bidder_answer(project, servers, status="partly"))[1::2] == ["not", "partly"]


def test_an_answer_of_an_earlier_version_stays_on_the_longest_sheet(tmp_path: Path) -> None:
    listed = read_requirements(write_tender(tmp_path))
    project = PROJECT.model_copy(update={"tender": (TenderAnswer(row=3, requirement=OWN_WORDS, status="partly"),)})
    assert verdicts(listed, project)[1::2] == ["open", "partly"]
    assert len(set_bidder_answer(project, listed.all_requirements[3], status="not").tender) == 1


def test_answers_in_the_file_are_recorded_with_their_sheet(tmp_path: Path) -> None:
    rows = [HEADER, [1, OWN_WORDS, "A", "yes"]]
    listed = read_requirements(write_workbook(tmp_path / "list.xlsx", {"One": rows, "Two": rows}))
    project = record_hardware(PROJECT, "0" * 16, listed.all_requirements)
    assert [answer.sheet for answer in project.tender] == ["One", "Two"]


def test_the_name_and_own_title_of_a_sheet_head_its_rows(tmp_path: Path) -> None:
    rows = [["Example Council"], HEADER, [1, "At least 512 GB RAM", "A"]]
    sheets = {"Sheet1": rows, "2_Backup server": rows, "Firewall": rows, "Annex 4": [["Video recorder"], *rows]}
    sheets |= {"Servers": [["Final version"], *rows], "Hardware": [["Management server"], *rows]}
    listed = read_requirements(write_workbook(tmp_path / "list.xlsx", sheets))
    assert verdicts(listed) == ["fulfilled", "missed", "asked", "asked", "fulfilled", "asked"]


def test_a_mapping_applies_to_the_sheets_that_have_its_heading_or_name(tmp_path: Path) -> None:
    sheets = {"One": [HEADER, [1, "a", "A"]], "Two": [["Wish", "Answer"], ["b"]], "Three": [HEADER, [1, "c", "A"]]}
    path = write_workbook(tmp_path / "list.xlsx", sheets)
    listed = read_requirements(path, {"text": "Wish", "Three/text": ""})
    assert ([one.name for one in listed.all_requirements], listed.unread_sheets) == (["One/1", "Two/2"], ("Three",))
    for key, message in (("Four/text", "has no sheet"), ("One/txet", "choose from")):
        with pytest.raises(FileFault, match=message):
            read_requirements(path, {key: "Wish"})


def test_a_mapping_is_saved_for_sheets_with_the_same_headings_but_leaving_one_out_is_not(tmp_path: Path) -> None:
    rows = [["Wish", "Answer", "No."], ["a", "", 1]]
    path = write_workbook(tmp_path / "list.xlsx", {"One": rows, "Two": rows})
    service = TenderService(bundled_sizer().size)
    opened = service.map_columns(service.open_list(path), 0, {"text": "Wish"})
    assert len(opened.requirement_list.sheets) == 2
    assert service.map_columns(opened, 1, {"text": ""}).requirement_list.unread_sheets == ("Two",)
    assert len(service.open_list(path).requirement_list.sheets) == 2


def test_the_command_asks_for_the_class_column_before_it_sizes(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    path = write_workbook(tmp_path / "list.xlsx", {"Servers": [HEADER[:2], [1, "At least 6 servers"]]})
    write_project(PROJECT, file := tmp_path / "p.json")
    printed = []
    size = Sizer.size

    def size_after_reading(*arguments, **options):
        printed.append(capsys.readouterr().err)
        return size(*arguments, **options)

    monkeypatch.setattr(Sizer, "size", size_after_reading)
    assert main(["tender", str(file), "--requirements", str(path), "--out", str(tmp_path), "--on", str(DAY)]) == 2
    assert "--map class=HEADING" in printed[0]
    assert "--map class=HEADING" not in "".join((*printed[1:], capsys.readouterr().err))


def test_the_command_checks_and_writes_every_sheet(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    rows = [HEADER, [1, OWN_WORDS, "A", "yes"]]
    sheets = {"Servers": rows, "Storage": rows, "Software": [HEADER[:3], [1, "REST API", "A"], [2, OWN_WORDS, "A"]]}
    path = write_workbook(tmp_path / "list.xlsx", sheets)
    write_project(PROJECT, file := tmp_path / "p.json")
    command = ["tender", str(file), "--requirements", str(path), "--out", str(tmp_path), "--on", str(DAY), "--draft"]
    assert main([*command, "--confirm", "1"]) == 2
    assert "choose from Servers/1, Storage/1" in capsys.readouterr().err
    assert main([*command, "--confirm", "Storage/1"]) == 2
    assert "Exclusion criterion Software/2: not answered" in capsys.readouterr().err
    assert [answer.sheet for answer in read_project(file).tender] == ["Storage"]
    _, answer_sheet = sorted((tmp_path / "draft").glob("*_0[34]_*.xlsx"))
    answered = [row[1:3] for row in openpyxl.load_workbook(answer_sheet).active.values][-2:]
    assert [(text, status or "") for text, status in answered] == [("REST API", "fulfilled"), (OWN_WORDS, "")]
