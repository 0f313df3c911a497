"""What travels with an offer holds nothing that the seller has not seen."""

import io
import re

import openpyxl
import pikepdf
import pytest

from tests.support.days import DAY
from tests.support.features import SIZER, project_with
from tests.support.offers.secrets import extract_all_texts
from wizard.documents.offer.editions import DEFAULT_CHAPTERS
from wizard.flow.export_options import Order
from wizard.flow.offers import make_offer
from wizard.flow.quoting import order_contents
from wizard.model.inputs.answers import with_answers
from wizard.model.values.text import ENGLISH

pytestmark = pytest.mark.slow
AMOUNTS = {"budget.net": 900_000, "offer.show_budget": True, "offer.costs.renewal_net": 54_321}


def files_of(features, **order):
    project = with_answers(project_with(*features), AMOUNTS)
    offer = make_offer(project, SIZER.size(project, DAY, depth="offered"), on=DAY)
    return offer, order_contents(offer, ENGLISH, Order(**order))


@pytest.mark.parametrize("feature", ["licences", "branches"])
def test_the_annex_has_no_amount_even_with_its_calculations(feature):
    offer, files = files_of([feature], edition="annex", chapters=DEFAULT_CHAPTERS["annex"] | {"calculations", "design"})
    for name, content in files.items():
        text = " ".join(extract_all_texts(name, content))
        assert "Calculations" in text
        assert not re.search(r"\bEUR\b", text)
        assert ENGLISH.money(offer.total_net) not in text
    assert not pikepdf.open(io.BytesIO(next(iter(files.values())))).attachments


def test_a_chapter_about_prices_brings_the_amounts_back():
    _, files = files_of([], edition="annex", kinds=("xlsx",), chapters=frozenset({"running"}))
    assert "Total_net" in openpyxl.load_workbook(io.BytesIO(*files.values())).defined_names


def test_each_hidden_sheet_has_a_named_cell_and_is_named_on_the_first():
    _, files = files_of(["branches"], kinds=("xlsx",))
    book = openpyxl.load_workbook(io.BytesIO(*files.values()))
    hidden = [sheet.title for sheet in book if sheet.sheet_state != "visible"]
    with_names = {sheet for name in book.defined_names.values() for sheet, _ in name.destinations}
    assert set(hidden) <= with_names
    assert f"hidden sheets: {', '.join(hidden)}." in str(list(book.worksheets[0].values))
