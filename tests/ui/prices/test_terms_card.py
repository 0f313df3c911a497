"""A term that the supplier's words contradict can be corrected beside them."""

import pytest
from PySide6.QtTest import QTest

from tests.support.deals import deal_of
from tests.support.prices.returned_requests import SupplierFile
from tests.support.ui.tool_scenes import wait_for_tool

pytestmark = pytest.mark.slow


def open_file(person, path):
    person.window.tools.open_quote(path)
    tool = person.window.tools.current
    wait_for_tool(tool)
    return tool


def test_a_quote_shows_a_line_that_was_not_understood_and_takes_the_correction(person, tmp_path):
    person.session.open(deal_of(30).project, None)
    person.wait()
    path = tmp_path / "quote.csv"
    path.write_text("Tax is on us\nDescription;Qty;Price\nSetup;2;1200\n", encoding="utf-8")
    tool = open_file(person, path)
    card = tool.terms_card
    assert card.words.toPlainText() == "“Tax is on us”"
    assert card.values["tax_percent"].text() == "net (assumed)"
    assert card.values["tax_percent"].property("level") == "warning"
    assert card.warning.isVisible()
    card.change_button.click()
    assert tool.questions.answers == {}
    QTest.keyClicks(tool.questions.edits["tax_percent"], "20")
    assert tool.rows[0].price.text() == "1,000.00"
    assert not card.warning.isVisible()


def test_a_returned_request_shows_its_text_in_the_same_card(person, tmp_path):
    person.session.open(deal_of(30).project, None)
    person.wait()
    path = SupplierFile(person.session.make_offer(), tmp_path).add("While stocks last", "", "").write()
    card = open_file(person, path).terms_card
    assert card.isVisible()
    assert "While stocks last" in card.words.toPlainText()
