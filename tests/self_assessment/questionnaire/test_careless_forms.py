"""Whatever a customer adds to the form, it opens, and each answer is either used or listed."""

from datetime import date
from fractions import Fraction
from random import Random

import openpyxl
import pytest

from tests.support.commands import run_command
from tests.support.days import DAY
from tests.support.questionnaires import AMBIGUOUS_LIST, fill_questionnaire, returned_project, with_sheets
from wizard.flow.steps import new_project
from wizard.model.inputs.answers import get_answer
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB, TIB
from wizard.persistence.projects import project_text, read_project
from wizard.project.from_totals import sized_totals
from wizard.project.site_layout import describe_removed_input, main_layout, with_main_layout
from wizard.self_assessment.questionnaire.answers import with_form_answers
from wizard.self_assessment.questionnaire.blank import write_questionnaire
from wizard.self_assessment.questionnaire.form import form_questions
from wizard.self_assessment.questionnaire.open_answers import open_notes, other_notes
from wizard.self_assessment.questionnaire.returned import ReturnedForm
from wizard.sending.pseudonyms import pseudonymise_project

VMS = [["dc01", 2, 8, 100, "Linux"], ["fs01", 4, 16, 200, "Linux"], ["erp", 8, 64, 300], ["web", 2, 4, 60]]
CONTACTS = [["Name", "Phone"], ["Reception", "100"], ["IT desk", "200"]]


def answered(answers):
    """Return the project of a form without a list. A choice is given by its ID."""
    cells = dict.fromkeys(form_questions(), "")
    for question, answer in answers.items():
        cells[question] = form_questions()[question].lettered_options(ENGLISH).get(answer, answer)
    form = ReturnedForm(None, "en", "EUR", cells, {}, has_list=False, further_sheets={})
    return with_form_answers(new_project().with_workload_date(DAY), form)


def questions(project):
    return "\n".join(f"{note.question} {note.note}" for note in open_notes(project))


def returned(folder, answers, vms=(), **sheets):
    return returned_project(fill_questionnaire(folder / "form.xlsx", answers, vms, edit=with_sheets(**sheets)))


def test_every_yellow_cell_takes_text_and_a_choice_has_its_list(tmp_path):
    write_questionnaire(tmp_path / "form.xlsx", ENGLISH, None, "EUR")
    sheet, vm_list, _ = openpyxl.load_workbook(tmp_path / "form.xlsx").worksheets
    fields = [cell for row in sheet.iter_rows() for cell in row if cell.fill.fgColor.rgb == "FFFFFDF0"]
    assert len(fields) == len(form_questions())
    assert {(cell.protection.locked, cell.number_format, cell.value) for cell in fields} == {(False, "@", None)}
    with_list = {str(validation.sqref) for validation in sheet.data_validations.dataValidation}
    choices = [cell for cell in fields if form_questions()[sheet.cell(cell.row, 7).value].options]
    assert with_list == {cell.coordinate for cell in choices}
    assert {cell.number_format for cell in vm_list[5]} == {"@"}
    assert any("Enable Editing" in str(cell.value) for cell in sheet["B"])


@pytest.mark.slow
@pytest.mark.parametrize(
    "sites",
    [
        {"layout": "standby", "site-line": "1000", "site-data-loss": "day"},
        {"layout": "standby"},
        {"layout": "rooms", "site-line": "10000"},
        {"branches": "3", "branch-guests": "2"},
    ],
)
def test_the_internet_speed_is_no_link_between_sites(sites):
    answers = {"guests": "20", "disk": "5", **sites}
    slow = answered(answers | {"line": "40"})
    assert slow.model_copy(update={"customer_answers": None}) == answered(answers).model_copy(
        update={"customer_answers": None}
    )
    assert "“b) 40 Mbit/s”; not used" in " ".join(str(note.note) for note in other_notes(slow))


@pytest.mark.parametrize("further", [{}, {"backups": "backup-both"}, {"backups": "backup-hosted", "branches": "2"}])
def test_the_internet_speed_limits_a_copy_from_one_site(further):
    assert answered({"guests": "5", "line": "40", **further}).backup.offsite_mbps == 40


def test_a_second_site_that_is_added_later_does_not_get_the_internet_speed():
    single = answered({"guests": "5", "line": "40"})
    standby = with_main_layout(single, "standby", ENGLISH)
    assert get_answer(standby, "backup.offsite_mbps") is None
    assert "40 Mbit/s was cleared" in str(describe_removed_input(single, standby))
    with_provider = answered({"guests": "5", "line": "40", "backups": "backup-both"})
    assert with_main_layout(with_provider, "standby", ENGLISH).backup.offsite_mbps == 40


def test_answers_about_a_second_site_ask_for_the_layout_until_it_is_chosen():
    project = answered({"guests": "20", "distance": "near", "site-line": "10 Gbit", "site-data-loss": "n/a"})
    assert main_layout(project) == "single"
    assert "a second site (“a) in the same town”, “10 Gbit”), but has not chosen two; we plan one" in questions(project)
    assert "second site (" not in questions(with_main_layout(project, "rooms", ENGLISH))


@pytest.mark.parametrize(
    ("answers", "disk", "words"),
    [
        ({"disk": "4000"}, 4000 * GIB, "“4000” is implausible in TB, so we read it in GB and use 3.91 TB"),
        ({"disk": "about 4000"}, 4000 * GIB, "“about 4000” is implausible in TB"),
        ({"when": "2027-04-01"}, 1200 * GIB, "“2027-04-01”; not understood, and not used"),
        ({"help": "next day"}, 1200 * GIB, "so we assume: as the design standard proposes"),
        ({"disk": "800 gigs", "growth": "?"}, 800 * GIB, "“?”"),
        ({"disk": "4000 TB"}, 4000 * TIB, "“4000 TB” is unusual; we use"),
        ({"disk": "500"}, 500 * TIB, "“500” is unusual; we use 500 TB"),
        ({"disk": "2027-05-02"}, 1200 * GIB, "a date; the customer probably typed “2-5” or “2.5”; it is not used"),
        ({"budget": "40"}, 1200 * GIB, "What is your budget? “40” is unusual; we use 40"),
        ({"branch-guests": "3"}, 1200 * GIB, "in each branch (“3”), but no branches; we plan none"),
    ],
)
def test_an_implausible_answer_is_an_open_question_that_names_the_value(answers, disk, words):
    project = answered({"guests": "12", **answers})
    assert sized_totals(project).disk == disk
    assert words in questions(project).replace("\u00a0", " ")


@pytest.mark.parametrize(
    ("question", "typed", "path", "value", "words"),
    [
        ("line", 50.0, "backup.offsite_mbps", 50, "50 Mbit/s"),
        ("line", "ca. 0,5 Gbit/s", "backup.offsite_mbps", 500, "500 Mbit/s"),
        ("years", "4", "budget.subscription_years", 4, "4 years"),
        ("years", "6 Jahre", "workload.years", 6, "6 years"),
        ("years", "48 months", "workload.years", 4, "4 years"),
        ("years", "42 months", "workload.years", 4, "4 years"),
        ("years", "6", "budget.subscription_years", 5, "6 years"),
        ("growth", "15", "workload.growth_percent_per_year", 15, "15 % a year"),
        ("retention", "10 years", "backup.keep.monthly", 120, "10 years"),
        ("retention", "7 Monate", "backup.keep.monthly", 7, "7 months"),
        ("retention", "3 weeks", "backup.keep.daily", 21, "21 days"),
        ("network", "40 Gbit", "existing.switch_gbps", 40, "40 Gbit/s"),
        ("help", "4 hours", "preferences.subscription", "standard", "within a few hours"),
        ("help", "1 h", "preferences.subscription", "premium", "as soon as possible"),
        ("distance", "40 km", "site_links.0.rtt_ms", 3, "up to 100 kilometres"),
        ("distance", "300 m", "site_links.0.rtt_ms", 1, "in the same town"),
        ("site-line", "500", "site_links.0.gbps", Fraction(1, 2), "500 Mbit/s"),
        ("site-data-loss", "2 hours", "availability.site_rpo_minutes", 120, "2 h"),
    ],
)
def test_a_typed_figure_counts_and_is_quoted(question, typed, path, value, words):
    layout = "standby" if path.startswith(("site", "availability")) else "single"
    project = answered({"guests": "5", "layout": layout, question: typed})
    assert get_answer(project, path) == value
    assert f"; read as {words}" in questions(project).replace("\u00a0", " ")


@pytest.mark.parametrize(
    ("question", "typed"),
    [("retention", "6"), ("growth", "-10 %"), ("growth", "2 % a month"), ("line", "100/40"), ("line", "250 down"),
     ("years", "99"), ("line", "0"), ("line", "16.000"), ("network", "Switch ist von 2012")],
)  # fmt: skip
def test_a_figure_with_several_meanings_or_beyond_a_limit_stays_open(question, typed):
    assert f"“{typed}”; not understood" in questions(answered({"guests": "5", question: typed}))


def test_a_number_of_staff_gives_the_next_size_or_typical_vms():
    assert answered({"staff": "60"}).workload == answered({"staff": "medium"}).workload
    large = answered({"staff": "about 300"})
    assert sized_totals(large).guests == 60
    assert "“about 300”; read as 60 virtual servers" in questions(large)


@pytest.mark.parametrize(("total", "is_asked"), [(12, True), (0.1, True), (0.5, False), (0.7, False)])
def test_a_total_far_from_the_list_is_an_open_question(tmp_path, total, is_asked):
    project = returned(tmp_path, {"disk": total}, VMS)
    assert sized_totals(project).disk == 660 * GIB
    assert ("but the list has 660 GB; the list is used" in questions(project).replace("\u00a0", " ")) == is_asked


def test_the_total_fills_in_the_missing_disks_as_estimates(tmp_path):
    project = returned(tmp_path, {"disk": "9"}, [["nas", 2, 8, 1024], *(row[:3] for row in VMS)])
    assert sized_totals(project).disk == 9 * TIB
    assert project.inventory.count_estimated(project.workload.groups) == 4
    assert "from this total, we estimate 2" in questions(project)


@pytest.mark.parametrize(("answers", "disk"), [({"disk": "9"}, 9 * TIB), ({}, 400 * GIB)])
def test_names_alone_are_typical_vms(tmp_path, answers, disk):
    totals = sized_totals(project := returned(tmp_path, answers, [row[:1] for row in VMS]))
    assert (totals.guests, totals.vcpus, totals.memory, totals.disk) == (4, 16, 32 * GIB, disk)
    assert "How many vCPUs do the VMs have? the list does not say; we assume 4 for each" in questions(project)


def test_rows_without_names_are_numbered(tmp_path):
    assert sized_totals(returned(tmp_path, {}, [["", *row[1:]] for row in VMS])).disk == 660 * GIB


def test_a_bare_name_among_full_rows_counts_and_a_remark_does_not(tmp_path):
    assert sized_totals(returned(tmp_path, {}, [*VMS, ["print01"], ["More will follow next year."]])).guests == 5
    project = returned(tmp_path, {"guests": "12"}, [["see attachment"]])
    assert sized_totals(project).guests == 12
    assert "Does the sheet “VM list” matter? “see attachment”" in questions(project)


@pytest.mark.parametrize("vms", [(), VMS])
def test_a_further_sheet_is_named_and_quoted(tmp_path, vms):
    notes = [["A further 10 TB on our NAS must move too."]]
    project = returned(tmp_path, {"guests": "4"}, vms, Contacts=CONTACTS, Notes=notes, Empty=[])
    assert sized_totals(project).guests == 4
    assert "Does the sheet “Contacts” matter? “Name, Phone / Reception, 100 / IT desk, 200”" in questions(project)
    assert "Does the sheet “Notes” matter? “A further 10 TB" in questions(project)
    assert "Empty" not in questions(project)
    assert "Reception" not in project_text(pseudonymise_project(project)[0])


def test_a_second_list_is_imported_but_a_table_of_shares_replaces_no_count(tmp_path):
    second = [["Name", "vCPU", "RAM (GB)", "Disk (GB)"], ["app01", 4, 8, 100]]
    assert sized_totals(returned(tmp_path, {}, VMS, Plant=second)).guests == 5
    project = returned(tmp_path, {"guests": "12"}, Shares=[["Name", "Size (GB)"], ["Archive", 9000], ["Home", 500]])
    assert sized_totals(project).guests == 12
    assert "“Shares”" in questions(project)


@pytest.mark.slow
def test_the_answers_open_although_the_list_cannot_be_imported(tmp_path):
    form = fill_questionnaire(tmp_path / "form.xlsx", {"guests": "6"}, edit=with_sheets(Plant=AMBIGUOUS_LIST))
    result = run_command("import", form, "--out", tmp_path / "deal.rackwright")
    for project in (returned_project(form), read_project(tmp_path / "deal.rackwright")):
        assert sized_totals(project).guests == 6
        assert "only the answers are used: form.xlsx: " in questions(project)
    assert result.returncode == 0


ENTRIES = ("12", "3", "0", "-4", "2,5", "about 60", "10-15", "4000", "1e9", "40k", "50 Mbit", "10 years", "2 hours",
           "15 %", "b", "yes", "no idea", "=1+1", "see the notes", 7.0, 0.1, date(2027, 3, 2))  # fmt: skip
SHEETS = (CONTACTS, [["We need a second site."]], [["Share", "Size (TB)"], ["Archive", 10]], [[1, 2], [3, 4]],
          [["Host", "CPU", "RAM"], ["esx1", "Xeon", "a lot"]], [["Name", "vCPU", "RAM"]],
          [["VM"], ["a"], ["b"]])  # fmt: skip


@pytest.mark.slow
@pytest.mark.thinned(first=10)
@pytest.mark.parametrize("seed", range(40))
def test_any_form_opens_and_each_answer_is_used_or_listed(tmp_path, seed):
    random = Random(seed)
    answers = {}
    for question in random.sample(list(form_questions().values()), 12):
        is_chosen = question.options and random.random() < 0.5
        answers[question.id] = random.choice(list(question.options) if is_chosen else ENTRIES)
    vms = [[cell if random.random() < 0.7 else None for cell in row] for row in random.choice(([], VMS))]
    sheets = {f"Extra{number}": rows for number, rows in enumerate(random.sample(SHEETS, random.randrange(4)))}
    project = returned(tmp_path, answers, vms, **sheets)
    listed = {doubt.question for doubt in project.customer_answers.doubts}
    text = questions(project) + " ".join(str(note.note) for note in other_notes(project))
    for doubt in project.customer_answers.doubts:
        assert doubt.words in text or doubt.kind in ("date", "conflict")
    assert all(f"“{name}”" in text or "Was the list read" in text for name in sheets)
    unlisted = sorted(answers.keys() - listed - {"remarks"})
    for question in random.sample(unlisted, min(3, len(unlisted))):
        # Only an answer that confirms a default or the list may leave the project as it is.
        confirms = answers[question] in ("single", "0") or (question == "guests" and project.uses_inventory)
        without = returned(tmp_path, {key: value for key, value in answers.items() if key != question}, vms, **sheets)
        same_origin = without.model_copy(update={"customer_answers": project.customer_answers})
        assert confirms or project_text(same_origin) != project_text(project), question
