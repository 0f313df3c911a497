"""Edits that change no figure."""

import pytest

from tests.support.offers.configurator import example
from tests.support.offers.revisions import sent  # noqa: F401 - a fixture
from wizard.model.inputs.answers import with_answer
from wizard.project.text_edits import is_text_edit


@pytest.mark.parametrize("path", ["title", "customer.name", "customer.address", "offer.vendor", "offer.contact.phone"])
def test_free_text_changes_no_figure(path):
    assert is_text_edit(example(), with_answer(example(), path, "New"))


@pytest.mark.parametrize(
    ("path", "value"),
    [("customer.country", "CH"), ("offer.mode", "binding"), ("offer.discount_percent", 7), ("backup.product", "Other")],
)
def test_other_answers_can_change_figures(path, value):
    assert not is_text_edit(example(), with_answer(example(), path, value))


@pytest.mark.slow
def test_the_first_edit_of_a_sent_revision_can_change_figures(sent):  # noqa: F811
    draft = with_answer(sent, "title", "New")
    assert not is_text_edit(sent, draft)
    assert is_text_edit(draft, with_answer(draft, "title", "Newer"))
