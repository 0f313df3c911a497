"""A returned questionnaire, and the report of a self-assessment, as the partner opens them."""

from dataclasses import replace

import pytest
from PySide6.QtWidgets import QAbstractButton

from tests.support.commands import run_command
from tests.support.days import DAY
from tests.support.questionnaires import AMBIGUOUS_LIST, fill_questionnaire, with_sheets
from tests.support.ui import fakes
from wizard.app import build_services
from wizard.flow.opening import open_project
from wizard.project.site_layout import STANDBY_RPO_MINUTES
from wizard.self_assessment.questionnaire.open_answers import describe_origin, open_notes
from wizard.ui.files.list_dialog import ImportReviewDialog
from wizard.ui.widgets.fields.form import FormField

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("vms", [(), [["web", 2, 8, 100], ["db", 4, 32, 500]]])
def test_a_returned_form_opens_on_workload_with_its_open_questions(open_window, tmp_path, vms):
    form = fill_questionnaire(tmp_path / "form.xlsx", {"company": "Example Ltd", "guests": 2, "growth": "a lot"}, vms)
    person = open_window(replace(build_services(), today=lambda: DAY), fakes.Answers())
    person.window.files.load_project(form)
    person.qtbot.waitUntil(lambda: bool(person.session.project.workload.groups), timeout=30_000)
    person.wait()
    assert (person.session.path, person.session.plain, person.session.dirty) == (None, False, True)
    assert person.window.view.stack.currentWidget().verticalScrollBar().value() == 0
    words = person.words()
    assert "From the questionnaire of Example Ltd." in words
    assert "“a lot”; not understood, so we assume: hardly, or not at all" in words
    assert "unknown; assumed: Automatic restart" in words or "unknown; assumed: No automatic restart" in words


def test_the_total_fills_in_missing_disks_without_a_dialog(open_window, tmp_path):
    form = fill_questionnaire(tmp_path / "form.xlsx", {"disk": 2}, [["web", 2, 8], ["db", 4, 32]])
    person = open_window(replace(build_services(), today=lambda: DAY), fakes.Answers())
    person.window.files.load_project(form)
    person.qtbot.waitUntil(lambda: bool(person.session.project.workload.groups), timeout=30_000)
    person.wait()
    assert "from this total, we estimate" in person.words()


def test_the_answers_open_if_the_import_of_the_list_is_cancelled(open_window, tmp_path):
    form = fill_questionnaire(tmp_path / "form.xlsx", {"guests": 6}, edit=with_sheets(Plant=AMBIGUOUS_LIST))
    person = open_window(replace(build_services(), today=lambda: DAY), fakes.Answers())
    person.window.files.load_project(form)
    person.qtbot.waitUntil(lambda: person.window.findChild(ImportReviewDialog) is not None, timeout=30_000)
    person.window.findChild(ImportReviewDialog).reject()
    person.wait()
    assert sum(group.count for group in person.session.project.workload.groups) == 6
    assert "only the answers are used: you have cancelled its import" in person.words()


def test_a_standby_site_gets_hourly_backups_and_answer_now_finds_the_field(open_window, tmp_path):
    form = fill_questionnaire(tmp_path / "form.xlsx", {"guests": 12, "layout": "standby", "years": "long"})
    person = open_window(replace(build_services(), today=lambda: DAY), fakes.Answers())
    person.window.files.load_project(form)
    person.qtbot.waitUntil(lambda: bool(person.session.project.workload.groups), timeout=30_000)
    person.wait()
    assert person.session.project.availability.site_rpo_minutes == STANDBY_RPO_MINUTES["hourly"]
    links = person.window.findChildren(QAbstractButton)
    next(link for link in links if link.accessibleName().startswith("Answer: How fast are your IT")).click()
    growth = next(field for field in person.window.findChildren(FormField) if field.path.endswith("percent_per_year"))
    person.qtbot.waitUntil(lambda: growth.isAncestorOf(person.window.focusWidget()))


def test_the_report_of_a_self_assessment_shows_what_nobody_asked(tmp_path):
    form = fill_questionnaire(tmp_path / "form.xlsx", {"guests": 12, "layout": "rooms"})
    run_command("quote", form, "--document", "self-assessment", "--out", tmp_path, "--on", DAY)
    project = open_project(next(tmp_path.glob("*.pdf")))
    assert "self-assessment" in str(describe_origin(project))
    assert [str(note.question) for note in open_notes(project)][:-1] == [
        "How fast are your IT needs growing?",
        "How fast is the link between the two sites?",
        "What if a server fails?",
    ]
