"""A bid says yes only where the design agrees or the bidder explains, and names what the buyer's file still lacks."""

from dataclasses import replace
from datetime import date
from io import BytesIO

import openpyxl
import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER, deal_of
from tests.support.inventory.books import write_workbook
from wizard.documents.offer.commercial.server_contents import printed_contents
from wizard.documents.offer.document import offer_document
from wizard.documents.proofs.collect import collect_proofs
from wizard.documents.workbook.document import price_sheet
from wizard.flow.offers import make_offer
from wizard.model.inputs.tender import ManualEntry, Requirement
from wizard.model.values.text import ENGLISH
from wizard.offer.checks.bid_terms import check_binding_date
from wizard.offer.items.position_edits import change_terms
from wizard.persistence.languages import language
from wizard.tender.answering.answers import (
    change_bidder_answer,
    check_answers,
    confirm_answers,
    copy_shown_figures,
    describe_unread_parts,
)
from wizard.tender.answering.citing import with_status
from wizard.tender.bid.tasks import limit_tasks, price_tasks
from wizard.tender.parsing.rows import parse_requirement_row
from wizard.tender.service import TenderService

SERVICE = TenderService(SIZER.size)


def answered_with_yes(tmp_path, text, **answers):
    rows = [["Ref", "Requirement", "Priority", "Compliant (Yes/No)", "Supplier response"], ["1", text, "Desirable"]]
    sheets = {"Lot 1": rows, "Contacts": [["Role", "Name"], ["Account manager", ""]]}
    listed = SERVICE.open_list(write_workbook(tmp_path / "buyer.xlsx", sheets)).requirement_list
    project = deal_of(30, **{"offer__warranty": "3 years", **answers}).project
    draft = SERVICE.draft_answers(project, listed, DAY)
    return with_status(project, draft.proposed[0], draft.hardware, "fulfilled"), draft, listed


def checklist_of(offer):
    return [task.line for task in (*limit_tasks(offer, ENGLISH), *price_tasks(offer, ENGLISH))]


@pytest.mark.slow
@pytest.mark.parametrize(
    "text",
    [
        "At least 300 TB usable backup capacity",
        "Software subscription and vendor support for 5 years",
        "Retention of at least 30 daily backups",
    ],
)
def test_a_yes_against_the_design_blocks_until_it_is_explained(tmp_path, text):
    project, draft, _ = answered_with_yes(tmp_path, text)
    [blocker] = check_answers(SERVICE.refresh_answers(project, draft))
    assert "you answered yes, but the design has" in str(blocker)
    assert project.tender[0].figures == ()
    project = copy_shown_figures(project, draft.proposed[0])
    assert list(check_answers(SERVICE.refresh_answers(project, draft))) == [blocker]
    explained = change_bidder_answer(project, draft.proposed[0].requirement, comment="With the customer’s NAS")
    assert list(check_answers(SERVICE.refresh_answers(explained, draft))) == []


@pytest.mark.slow
def test_a_figure_that_only_shares_a_word_is_not_attached(tmp_path):
    project, draft, listed = answered_with_yes(tmp_path, "Incremental, deduplicated and encrypted backups")
    [answer] = SERVICE.refresh_answers(project, draft)
    assert (answer.status, answer.comment, answer.is_contradicted) == ("fulfilled", None, False)
    columns, sheets = map(str, describe_unread_parts(listed))
    assert "Supplier response" in columns
    assert "Contacts" in sheets


def test_the_price_sheet_is_one_sheet_whose_formulas_need_no_other():
    book = openpyxl.load_workbook(BytesIO(price_sheet(deal_of(30).offer, ENGLISH)))
    assert book.sheetnames == ["Bill"]
    assert not any("!" in str(cell.value) for row in book.active.iter_rows() for cell in row if cell.data_type == "f")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "short", "enough"),
    [
        ("Manufacturer support and updates for 60 months", {}, {"budget__subscription_years": 5}),
        ("Hardware support by the maker for five years", {}, {"offer__warranty": "5 years"}),
        ("60 months of warranty from the maker", {}, {"offer__warranty": "5 years"}),
        ("Backups of the archive are kept for 60 days", {}, {"backup__keep": {"daily": 7, "monthly": 6}}),
        (
            "Retention of at least 14 daily and 12 monthly backups",
            {"backup__keep": {"daily": 14}},
            {"backup__keep": {"daily": 14, "monthly": 12}},
        ),
    ],
)
def test_a_shorter_period_contradicts_a_yes(tmp_path, text, short, enough):
    for answers in (short, enough):
        project, draft, _ = answered_with_yes(tmp_path, text, **answers)
        assert SERVICE.refresh_answers(project, draft)[0].is_contradicted == (answers is short)


@pytest.mark.parametrize(("text", "asks"), [("60 months warranty", False), ("At least 512 GB RAM", True)])
def test_only_hardware_raises_the_question_of_the_machine(text, asks):
    row = parse_requirement_row(Requirement(2, "1", text, "exclusion", beside=("Services and terms",)))
    assert row.asks_machine == asks


@pytest.mark.slow
def test_only_the_checklist_has_reservations_and_no_file_a_default_date():
    deal = deal_of(6, preferences__drives_per_node=8).terms(mode="tender")
    offer = make_offer(deal.project, deal.assessment, on=DAY)
    offer = replace(offer, changes_since="A", changed_answers=(offer.revision_label,), sendable=True)
    sheet = openpyxl.load_workbook(BytesIO(price_sheet(offer, ENGLISH))).active
    documents = [offer_document(offer, ENGLISH, edition=edition).blocks for edition in ("offer", "annex")]
    printed = repr((documents, list(sheet.values))).replace("\\xa0", " ")
    checklist = " ".join(map(str, checklist_of(offer)))
    for reservation in ("Training", "we recommend at most", "Changes since"):
        assert reservation in checklist
        assert reservation not in printed
    assert f"{offer.valid_until.day} {offer.valid_until:%B}" not in printed
    assert "binding as the tender documents require" in printed
    assert any(check_binding_date(offer))
    assert not any(check_binding_date(deal.terms(binding_until=date(2027, 3, 31)).offer))


def test_a_suppliers_shorter_service_moves_to_the_checklist():
    offer = deal_of(6, offer__warranty="5 years on site", offer__mode="tender").offer
    contents = ("1 × BMC licence, 3 years", "1 × 36 months on-site service")
    line = offer.lines[0]
    line = replace(line, article=replace(line.article, contents=contents))
    offer = replace(offer, groups=(replace(offer.groups[0], lines=(line,)),))
    assert printed_contents(line, offer) == [contents[0]]
    assert any("on-site service" in str(text) for text in checklist_of(offer))


@pytest.mark.slow
def test_a_copied_figure_follows_the_design_and_is_confirmed_again(tmp_path):
    project, draft, listed = answered_with_yes(tmp_path, "Warranty from the maker")
    [row] = listed.requirements
    project = change_bidder_answer(copy_shown_figures(project, draft.proposed[0]), row, comment="By the maker.")
    [answer] = SERVICE.refresh_answers(project, draft)
    assert str(answer.comment) == f"By the maker. {answer.hint}"
    assert not answer.is_unconfirmed
    project = change_terms(project, warranty="2 years")
    changed = SERVICE.draft_answers(project, listed, DAY)
    [answer] = SERVICE.refresh_answers(project, changed)
    assert changed.hardware == draft.hardware
    assert answer.is_unconfirmed
    assert "24" in str(answer.comment)
    project = confirm_answers(project, [row], changed.hardware, changed.proofs)
    assert not SERVICE.refresh_answers(project, changed)[0].is_unconfirmed


@pytest.mark.slow
def test_a_copied_figure_in_a_filled_list_is_no_explanation(tmp_path):
    project, draft, _ = answered_with_yes(tmp_path, "At least 300 TB usable backup capacity")
    [shown] = draft.proposed
    comment = shown.hint.render(language(project.customer.language))
    row = replace(shown.requirement, written=ManualEntry({"comment": comment}, frozenset(), "fulfilled", open=False))
    filled = replace(draft, proposed=(replace(shown, requirement=row),))
    assert SERVICE.refresh_answers(copy_shown_figures(project, shown), filled)[0].is_contradicted


def test_the_checklist_has_limits_and_response_times():
    offer = deal_of(30, preferences__topology="hci-ceph", preferences__nodes_per_site=3).offer
    checklist = " ".join(map(str, checklist_of(offer)))
    assert "reduced redundancy" in checklist
    assert "Proxmox support responds within" in checklist


def test_each_product_has_its_own_subscription_level():
    offer = deal_of(60, backup__offsite="one-way").offer
    [proof] = (proof for proof in collect_proofs(offer) if proof.key == "subscription/basic")
    assert str(proof.value).startswith("Proxmox VE Standard; ")
    assert "Proxmox Backup Server Basic for 1" in str(proof.value)
    assert "standard" not in proof.kinds
