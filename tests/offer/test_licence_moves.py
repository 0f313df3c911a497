"""The licences of VMs that run today move with them until the user says otherwise."""

import pytest

from tests.support.deals import Deal
from tests.support.documents.example_documents import document_texts
from tests.support.estates import example_estate
from tests.support.inventory.imported_projects import draft_project
from wizard.choices.current_setup.choices import with_proposals_accepted
from wizard.choices.design.assumption_choices import open_assumptions
from wizard.documents.offer.document import offer_document
from wizard.model.inputs.answers import with_answers
from wizard.model.values.text import ENGLISH


@pytest.fixture(scope="module")
def project():
    return with_proposals_accepted(draft_project(example_estate()), ENGLISH)


def with_licence_answer(project, *, moves):
    answer = "yes" if moves else "no"
    return with_answers(project, {"licences.windows_moves": answer, "licences.sql_moves": answer})


def licence_questions(deal):
    questions = [str(assumption.question) for assumption in open_assumptions(deal.offer)]
    return [question for question in questions if "licen" in question]


def test_an_open_question_prices_only_additional_cores(project):
    deal = Deal(project)
    assert deal.design.licences_to_buy_net < deal.design.licence_cost_net / 10
    windows, sql = licence_questions(deal)
    assert "Windows Server" in windows
    assert "SQL Server" in sql


@pytest.mark.parametrize("moves", [True, False])
def test_the_answer_changes_neither_the_hardware_nor_the_full_cost(project, moves):
    assumed = Deal(project)
    answered = Deal(with_licence_answer(project, moves=moves))
    assert (answered.hardware, answered.design.licence_cost_net) == (assumed.hardware, assumed.design.licence_cost_net)
    expected = assumed.design.licences_to_buy_net if moves else assumed.design.licence_cost_net
    assert answered.design.licences_to_buy_net == expected
    assert not licence_questions(answered)


def test_licences_that_move_get_one_sentence_and_no_price(project):
    assumed = Deal(project)
    answered = Deal(with_licence_answer(project, moves=True))
    full_cost = ENGLISH.money(assumed.design.licence_cost_net)
    before, after = (" ".join(document_texts(offer_document(deal.offer, ENGLISH))) for deal in (assumed, answered))
    assert full_cost in before
    assert "if none" not in after
    assert "licences move with the VMs" in after
