"""A returned questionnaire gives the self-assessment's project, and quotes every doubtful answer."""

import zipfile
from decimal import Decimal
from pathlib import Path

import openpyxl
import pytest

from tests.support.commands import run_command
from tests.support.days import DAY
from tests.support.questionnaires import fill_questionnaire, returned_project
from wizard.flow.steps import new_project
from wizard.model.inputs.answers import with_answer, with_answers
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB, TIB
from wizard.offer.customer_view import customer_project
from wizard.persistence.projects import project_text, read_project, write_project
from wizard.project.from_totals import WorkloadTotals, sized_totals, with_totals
from wizard.project.site_layout import main_layout, with_main_layout
from wizard.self_assessment.questionnaire.form import form_questions
from wizard.self_assessment.questionnaire.open_answers import open_notes, other_notes, with_doubts_checked
from wizard.self_assessment.questionnaire.readings import read_amount, read_choice, read_count, read_size
from wizard.sending.pseudonyms import pseudonymise_project

FIXTURE = Path("tests/data/questionnaires/format-1.xlsx")
VMS = [["dc01", 2, 8, 80, "Windows Server 2022"], ["file01", 4, 16, 2000, "Linux"], ["sql01", 8, 64, 600, "Linux"]]
CARELESS = {
    "company": "=Example Joinery Ltd",
    "guests": "About 12",
    "staff": "a",
    "layout": "B",
    "site-line": "1000",
    "growth": "10-15 %",
    "backups": "backup-hosted",
    "budget": "40-50k",
    "when": "half",
    "remarks": "We would like to keep our tape drive.",
}


def notes(found):
    return [f"{note.question} {note.note}" for note in found]


@pytest.fixture(scope="module")
def careless(tmp_path_factory):
    return returned_project(fill_questionnaire(tmp_path_factory.mktemp("form") / "form.xlsx", CARELESS))


@pytest.mark.sweep
@pytest.mark.parametrize("layout", ["single", "rooms", "standby"])
def test_careful_answers_are_those_of_the_self_assessment(tmp_path, layout):
    answers = {"guests": 12, "disk": 4, "layout": layout, "failure": "lossless", "growth": "slow", "budget": 90_000}
    project = returned_project(fill_questionnaire(tmp_path / "form.xlsx", answers))
    counted = with_totals(new_project().with_workload_date(DAY), WorkloadTotals(12, disk=4 * TIB), ENGLISH)
    clicks = {
        "availability.ha": True,
        "availability.rpo_minutes": 0,
        "workload.growth_percent_per_year": 10,
        "budget.net": Decimal(90_000),
    }
    expected = with_answers(with_main_layout(counted, layout, ENGLISH), clicks)
    assert project.model_copy(update={"customer_answers": None}) == expected
    assert (project.customer_answers.count, project.customer_answers.doubts) == (6, ())


def test_each_doubt_is_quoted_with_what_was_assumed(careless):
    assert (careless.customer.name, main_layout(careless), careless.budget.net) == (
        "=Example Joinery Ltd",
        "rooms",
        None,
    )
    assert notes(open_notes(careless)) == [
        "How fast is the link between the two sites? 1,000 Mbit/s, "
        "which does not suit two sites that take over by themselves; the design cannot meet both answers",
        "How many virtual servers are there? “About 12”; read as 12",
        "What is your budget? “40-50k”; not understood, so we assume: no limit",
        "How fast are your IT needs growing? “10-15 %”; not understood, so we assume: hardly, or not at all",
        "What if a server fails? unknown; assumed: as the design standard proposes",
        "How large are the VMs? sizes assumed for 12 VMs",
    ]
    others = "\n".join(notes(other_notes(careless)))
    for words in ("within six months", "keep our tape drive", "“a”; not used", "To a provider”; not used"):
        assert words in others


def test_a_doubt_stays_after_saving_and_closes_with_an_answer(careless, tmp_path):
    write_project(careless, tmp_path / "deal.rackwright")
    reopened = read_project(tmp_path / "deal.rackwright")
    assert open_notes(reopened) == open_notes(careless)
    answered = with_answer(reopened, "workload.growth_percent_per_year", 15)
    assert "growing" not in "".join(notes(open_notes(answered)))
    assert "How fast are your IT needs growing? “10-15 %”" in notes(other_notes(answered))
    assert "About 12" not in "".join(notes(open_notes(with_doubts_checked(reopened))))


def test_quoted_words_reach_no_offer_and_no_pseudonymised_copy(careless):
    for copy in (customer_project(careless), pseudonymise_project(careless)[0]):
        assert "tape drive" not in project_text(copy)
        assert "About 12" not in project_text(copy)


def test_a_german_list_wins_over_the_count_and_gets_branches(tmp_path):
    answers = {"guests": 5, "branches": 3, "branch-guests": "je 2", "failure": "Automatic restart, no data loss"}
    project = returned_project(fill_questionnaire(tmp_path / "form.xlsx", answers, VMS, "de"))
    assert (sized_totals(project).guests, sized_totals(project).memory) == (3, 88 * GIB)
    assert (project.customer.language, project.sites[-1].count, project.availability.rpo_minutes) == ("de", 3, 0)
    assert notes(open_notes(project))[:4] == [
        "How many virtual servers are there? “5”, but the list has 3; the list is used",
        "How many virtual servers run in each branch? “je 2”; read as 2",
        "How large are the VMs in the branches? not asked; "
        "assumed: 2 vCPUs, 8 GiB of memory and 80 GiB of disk, like the smallest VM",
        "What if a server fails in a branch? not asked; assumed: No automatic restart",
    ]


@pytest.mark.slow
def test_renamed_sheets_moved_rows_and_changed_ids(tmp_path):
    def edit(book):
        questions = book.worksheets[0]
        for sheet, name in zip(book.worksheets, ("Questions (fr)", "Liste", "Choix"), strict=True):
            sheet.title = name
        for cell in questions["G"]:
            cell.value = {"years": None, "when": "colour"}.get(cell.value, cell.value)
        questions.insert_rows(12, 2)

    answers = {"staff": "b) jusqu'à 100 salariés", "when": "blue"}
    project = returned_project(fill_questionnaire(tmp_path / "form.xlsx", answers, edit=edit))
    text = "\n".join(notes(open_notes(project)))
    assert "not read: How long do you plan to use the new servers? · When does it need to be up and running?" in text
    assert "read as up to 100 staff" in text
    assert "colour “blue”; not understood, and not used" in text


@pytest.mark.slow
def test_an_empty_form_opens_empty_and_impossible_numbers_are_quoted(tmp_path):
    assert "no VMs could be read" in notes(open_notes(returned_project(fill_questionnaire(tmp_path / "a.xlsx", {}))))[0]
    project = returned_project(fill_questionnaire(tmp_path / "b.xlsx", {"guests": 10**12, "disk": 4, "branches": 2}))
    assert not project.workload.groups
    assert {doubt.question for doubt in project.customer_answers.doubts} == {"guests", "disk", "branches"}


@pytest.mark.parametrize(
    ("read", "cell", "expected"),
    [
        (read_count, 12.0, (12, True)),
        (read_count, "ca. 12 VMs", (12, False)),
        (read_count, "10-15", (None, False)),
        (read_count, "10 or 15", (None, False)),
        (read_count, 2.5, (None, False)),
        (read_size, "4,5", (9 * TIB // 2, True)),
        (read_size, "about 500 GB", (500 * GIB, False)),
        (read_size, "4 to 6 TB", (None, False)),
        (lambda cell: read_amount(cell, "EUR"), "40k", (40_000, False)),
        (lambda cell: read_amount(cell, "EUR"), "40.000 €", (40_000, True)),
        (lambda cell: read_amount(cell, "EUR"), "40,000 USD", (None, False)),
        (lambda cell: read_amount(cell, "EUR"), "40 Tausend", (40_000, False)),
        (lambda cell: read_amount(cell, "EUR"), "40 T€", (40_000, False)),
        (lambda cell: read_amount(cell, "EUR"), "60.000 brutto", (None, False)),
        (lambda cell: read_choice(cell, form_questions()["layout"], {}), "Ein Standort", ("single", True)),
        (lambda cell: read_choice(cell, form_questions()["layout"], {}), "c) I think", ("standby", False)),
        (lambda cell: read_choice(cell, form_questions()["layout"], {}), "a second room", (None, False)),
    ],
)
def test_a_field_is_read_or_left_open(read, cell, expected):
    assert tuple(read(cell)) == expected


def test_a_figure_or_a_yes_finds_its_option_and_a_doubtful_list_is_named(tmp_path):
    answers = {"layout": "rooms", "years": "5", "growth": 0.1, "site-line": "1 Gbit", "network": "Ja"}
    vms = [*VMS, ["app01", 4, "16 MB", 100, "Linux"]]
    project = returned_project(fill_questionnaire(tmp_path / "form.xlsx", answers, vms))
    assert (project.workload.years, project.workload.growth_percent_per_year) == (5, 10)
    assert (project.site_links[0].gbps, project.existing.switch_gbps) == (1, 10)
    found = notes(open_notes(project))
    assert found[0] == "Was the list read correctly? 1 point to check in the list below"
    assert "does not suit two sites" in found[1]


def test_a_growth_between_the_options_is_taken_and_quoted(tmp_path):
    project = returned_project(
        fill_questionnaire(tmp_path / "form.xlsx", {"guests": 5, "growth": "ca. 12,5 % im Jahr"})
    )
    assert project.workload.growth_percent_per_year == 12.5
    assert "“ca. 12,5 % im Jahr”; read as 12.5 % a year" in notes(open_notes(project))[0].replace("\u00a0", " ")


def test_a_form_of_format_1_still_opens():
    project = returned_project(FIXTURE)
    assert (project.customer.name, sized_totals(project).guests, main_layout(project)) == (
        "Example Foods Ltd",
        3,
        "standby",
    )
    assert (project.customer_answers.count, project.budget.net, project.backup.keep.monthly) == (19, 250_000, 3)
    doubted = [doubt.question for doubt in project.customer_answers.doubts]
    assert doubted == ["backups", "line", "branch-size", "branch-failure"]


@pytest.mark.slow
def test_the_commands_write_a_plain_form_and_take_it_back(tmp_path):
    blank = tmp_path / "blank.xlsx"
    assert run_command("questionnaire", "--out", blank, "--language", "de").returncode == 0
    with zipfile.ZipFile(blank) as package:
        assert not any(b"<f>" in package.read(name) or "vba" in name for name in package.namelist())
    assert [sheet.sheet_state for sheet in openpyxl.load_workbook(blank)] == ["visible", "visible", "hidden"]

    form = fill_questionnaire(tmp_path / "form.xlsx", {"growth": "soon", "layout": "standby"})
    export = tmp_path / "vms.csv"
    export.write_text("Name,vCPU,RAM (GB),Disk (GB)\nweb,2,8,100\ndb,4,32,500\n", encoding="utf-8")
    result = run_command("import", form, export, "--out", tmp_path / "deal.rackwright")
    project = read_project(tmp_path / "deal.rackwright")
    assert (sized_totals(project).guests, main_layout(project)) == (2, "standby")
    assert "“soon”; not understood, so we assume: hardly, or not at all" in result.stdout
    assert run_command("import", form, "--json").returncode == 0

    counted = fill_questionnaire(tmp_path / "counted.xlsx", {"guests": 5})
    before = counted.read_bytes()
    assert run_command("quote", counted, "--out", tmp_path / "quote", "--on", DAY).returncode == 0
    assert "is a questionnaire, not a project" in run_command("handover", counted, "--out", tmp_path / "x").stderr
    assert counted.read_bytes() == before
