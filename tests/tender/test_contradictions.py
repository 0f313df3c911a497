"""A bid says yes only where the design agrees or the bidder explains, and names what the buyer's file still lacks."""

from io import BytesIO

import openpyxl
import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER, deal_of
from tests.support.importers.books import write_workbook
from wizard.documents.workbook.document import price_sheet
from wizard.model.values.text import ENGLISH
from wizard.tender.answers import answer_as_shown, change_bidder_answer, check_answers, describe_unread_parts
from wizard.tender.service import TenderService

SERVICE = TenderService(SIZER.size)


def answered_with_yes(tmp_path, text):
    rows = [["Ref", "Requirement", "Priority", "Compliant (Yes/No)", "Supplier response"], ["1", text, "Desirable"]]
    sheets = {"Lot 1": rows, "Price schedule": [["Item", "Unit price"], ["Cluster node", ""]]}
    listed = SERVICE.open_list(write_workbook(tmp_path / "buyer.xlsx", sheets)).requirement_list
    project = deal_of(30).project
    draft = SERVICE.draft_answers(project, listed, DAY)
    return answer_as_shown(project, draft.proposed[0], draft.hardware, is_met=True), draft, listed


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
    explained = change_bidder_answer(project, draft.proposed[0].requirement, comment="With the customer’s NAS")
    assert list(check_answers(SERVICE.refresh_answers(explained, draft))) == []


def test_a_figure_that_only_shares_a_word_is_not_attached(tmp_path):
    project, draft, listed = answered_with_yes(tmp_path, "Incremental, deduplicated and encrypted backups")
    [answer] = SERVICE.refresh_answers(project, draft)
    assert (answer.status, answer.comment, answer.is_contradicted) == ("fulfilled", None, False)
    columns, sheets = map(str, describe_unread_parts(listed))
    assert "Supplier response" in columns
    assert "Price schedule" in sheets


def test_the_price_sheet_is_one_sheet_whose_formulas_need_no_other():
    book = openpyxl.load_workbook(BytesIO(price_sheet(deal_of(30).offer, ENGLISH)))
    assert book.sheetnames == ["Bill"]
    assert not any("!" in str(cell.value) for row in book.active.iter_rows() for cell in row if cell.data_type == "f")
