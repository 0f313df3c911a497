"""The window keeps a draft's hardware, or asks above all steps."""

import json

import pytest
from PySide6.QtWidgets import QPushButton

from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.drafts import nodes_of, save_draft, with_dearer_processor, with_other_own_processors
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answers
from wizard.model.values.text import Text
from wizard.persistence.catalogues import write_catalogue
from wizard.persistence.projects import read_project_file
from wizard.persistence.settings import update_settings
from wizard.ui.configurator.earlier_design import EarlierDesignDialog

pytestmark = pytest.mark.slow


@pytest.fixture
def deal():
    return deal_of(24)


def use_catalogue(person, catalogue, folder):
    write_catalogue(catalogue, folder / "catalogue.json")
    person.session.services.preferences.get("catalogue")  # waits for the window's own write of the settings
    update_settings(lambda settings: settings.model_copy(update={"catalogue": str(folder / "catalogue.json")}))
    person.session.services.own_files.catalogue.forget()
    person.session.catalogue_saved.emit("")
    person.wait()


def reopen(person, deal, catalogue, folder):
    use_catalogue(person, catalogue, folder)
    person.window.files.load_project(save_draft(deal, folder / "draft.rackwright"))
    person.wait()


def is_asked(person):
    notice = person.window.content.hardware_question
    return notice is not None and notice.isVisible()


def edit(person, answers):
    person.session.apply_change(with_answers(person.session.project, answers), Text("Step"))


@pytest.mark.parametrize("name", ["keep-earlier-design", "use-new-design"])
def test_either_answer_is_one_undo_step(person, deal, tmp_path, name):
    reopen(person, deal, with_other_own_processors(deal), tmp_path)
    new_total = person.session.memory.question.new.assessment.offer_total_net
    assert person.session.offer_total() == deal.total != new_total
    assert f"{new_total:,.0f} EUR" in person.window.content.hardware_question.label.text()
    assert f"{deal.total:,.0f} EUR" in person.window.content.hardware_question.label.text()
    assert not person.session.dirty
    person.click(person.found(QPushButton, name))
    person.wait()
    expected = deal.total if name == "keep-earlier-design" else new_total
    assert (person.session.offer_total(), is_asked(person), person.session.dirty) == (expected, False, True)
    person.session.undo()
    person.wait()
    assert (person.session.offer_total(), is_asked(person), person.session.dirty) == (deal.total, True, False)


def test_saving_and_finalising_do_not_answer_but_an_edit_does(person, deal, tmp_path):
    reopen(person, deal, with_other_own_processors(deal), tmp_path)
    assert person.window.files.save()
    person.wait()
    person.window.exports.send()
    assert person.window.dialogs.shown_faults[-1][0] == "The offer cannot be finalised yet."
    assert (is_asked(person), read_project_file(tmp_path / "draft.rackwright").shown.total_net) == (True, deal.total)
    edit(person, {"workload.groups.0.count": 25})
    person.wait()
    assert not is_asked(person)


def test_a_discount_leaves_the_question_open_and_an_export_names_it(person, deal, tmp_path):
    reopen(person, deal, with_other_own_processors(deal), tmp_path)
    for answers in ({"offer.margin_percent": 10}, {"offer.margin_percent": None}, {"customer.country": "DE"}):
        edit(person, answers)
        person.wait()
        assert (is_asked(person), nodes_of(person.session.assessment.chosen)) == (True, nodes_of(deal.design))
    notices = []
    person.session.notice.connect(notices.append)
    person.session.documents.change_selected_order(kinds=("json",))
    person.window.exports.export()
    person.wait()
    assert json.loads(next(tmp_path.glob("out/*.json")).read_bytes())["total_net"] == str(deal.total)
    assert notices[-1].startswith("The choice of hardware is still open. This draft keeps its hardware")


def test_both_designs_stand_side_by_side(person, deal, tmp_path):
    reopen(person, deal, with_other_own_processors(deal), tmp_path)
    person.click(person.found(QPushButton, "compare-earlier-design"))
    dialog = person.window.findChild(EarlierDesignDialog)
    words = person.words(dialog)
    assert all(
        f"{total:,.0f}" in words
        for total in (deal.total, person.session.memory.question.new.assessment.offer_total_net)
    )
    dialog.reject()


def test_parts_that_were_kept_in_silence_give_way_to_a_first_price_list(person, deal, tmp_path):
    reopen(person, deal, with_dearer_processor(deal, 500), tmp_path)
    assert (person.session.offer_total(), is_asked(person)) == (deal.total + deal.design.node_count * 500, False)
    assert not person.session.dirty
    assert person.window.files.save()
    assert read_project_file(tmp_path / "draft.rackwright").project.configuration is None
    use_catalogue(person, with_other_own_processors(deal), tmp_path)
    assert is_asked(person)


def test_a_title_typed_before_the_first_result_keeps_the_hardware(person, deal, tmp_path):
    use_catalogue(person, with_dearer_processor(deal, 500), tmp_path)
    project, shown = read_project_file(save_draft(deal, tmp_path / "draft.rackwright"))
    person.session.open(project, None, shown=shown)
    edit(person, {"title": "Platform"})
    person.wait()
    assert person.session.offer_total() == deal.total + deal.design.node_count * 500


def test_a_typed_budget_cuts_parts_that_were_only_kept(person, deal, tmp_path):
    reopen(person, deal, with_dearer_processor(deal, 500), tmp_path)
    budget = int(deal.total) * 9 // 10
    person.go(StepId.BUDGET)
    person.fill("budget.net", str(budget))
    person.wait()
    assert person.session.offer_total() <= budget


def test_saving_before_the_result_records_it(person, deal, tmp_path):
    person.session.open(deal.project, None, saved=False)
    assert person.window.files.save()
    shown = read_project_file(person.session.path).shown
    assert (shown.total_net, shown.date) == (deal.total, DAY)


def test_hardware_that_was_kept_on_request_outlasts_a_vm_less_and_a_sufficient_budget(person, deal, tmp_path):
    reopen(person, deal, with_other_own_processors(deal), tmp_path)
    person.click(person.found(QPushButton, "keep-earlier-design"))
    person.wait()
    edit(person, {"workload.groups.0.count": 23})
    person.go(StepId.BUDGET)
    person.fill("budget.net", "9000000")
    person.wait()
    assert nodes_of(person.session.assessment.chosen) == nodes_of(deal.design)


def test_the_self_assessment_asks_in_everyday_words_above_its_result(person, deal, tmp_path):
    reopen(person, deal, with_other_own_processors(deal), tmp_path)
    person.go(StepId.OFFER)
    person.session.set_plain(plain=True)
    person.wait()
    assert person.window.content.hardware_question.label.text().startswith("Your earlier servers")
    assert not person.window.view.next_button.isVisible()
