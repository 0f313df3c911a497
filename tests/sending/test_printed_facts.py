"""The label of a revision's row holds for all that the row says."""

from tests.support.offers.tiny_deals import offer_of, tiny_project
from wizard.sending.changes.printed_facts import fact_rows


def test_only_the_size_in_the_row_of_the_capacity_names_the_main_site():
    row = fact_rows(offer_of(tiny_project("standby")))["capacity"]
    assert str(row.label) == "Capacity"
    assert "Office" in str(row.cells["value"].text)
