"""The offer says which of the customer's server data Rackwright has looked up."""

from datetime import date

import pytest

from wizard.api import bundled_sizer, change_project, make_offer, read_project
from wizard.documents.offer.document import offer_source
from wizard.documents.offer.pages.bill_document import bill_blocks
from wizard.model.values.text import ENGLISH

DAY = date(2026, 11, 22)


@pytest.mark.slow
def test_a_looked_up_value_is_listed_as_an_assumption():
    project = read_project("templates/examples/server-check.json")
    project = change_project(project, {"existing.servers.0.free_memory_slots": None})
    offer = make_offer(project, bundled_sizer().size(project, DAY), on=DAY)
    chapter = str(list(bill_blocks(offer_source(offer, ENGLISH, edition="bill"), None)))
    assert "Assumed for PowerEdge R750, based on its model or processor" in chapter
    assert "free memory slots" in chapter
