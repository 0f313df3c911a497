"""Choosing the edition of an offer and the chapters of that edition."""

import pytest
from PySide6.QtWidgets import QPushButton

from tests.support.ui.at_offer import open_review
from tests.support.ui.person import Person
from wizard.documents.offer.editions import DEFAULT_CHAPTERS
from wizard.flow.document_defaults import resolve_column_layout, resolve_edition
from wizard.flow.export_options import DEFAULT_ORDER
from wizard.ui.offer.review.files import FilesCard


@pytest.mark.slow
def test_chapters_are_saved_per_document_and_a_bid_has_none_of_them(person: Person) -> None:
    open_review(person)
    files = person.window.findChild(FilesCard)
    assert files is not None
    person.click(person.found(QPushButton, "files-chapters"))
    files.chapter_checkboxes["cabling"].setFocus()
    person.press("Space")
    assert resolve_edition(DEFAULT_ORDER, "binding") == ("offer", DEFAULT_CHAPTERS["offer"] | {"cabling"})
    assert resolve_edition(DEFAULT_ORDER, "tender") == ("offer", DEFAULT_CHAPTERS["offer"])
    files.edition_combo.setFocus()
    person.press("Down")
    assert resolve_edition(person.session.order, "binding") == ("annex", DEFAULT_CHAPTERS["annex"])
    person.press("Up")
    assert files.chapter_checkboxes["cabling"].isChecked()
    person.click(files.reset_chapters_button)
    assert not files.chapter_checkboxes["cabling"].isChecked()
    person.click(person.found(QPushButton, "files-more"))
    files.csv_layout_combo.setFocus()
    person.press("Down")
    assert resolve_column_layout(DEFAULT_ORDER) == "dolibarr"


@pytest.mark.slow
def test_the_bill_without_prices_offers_only_its_formats(person: Person) -> None:
    open_review(person)
    files = person.window.findChild(FilesCard)
    assert not files.no_prices_checkbox.isVisible()
    files.kind_checkboxes["json"].click()
    files.edition_combo.setFocus()
    person.press("Up")
    assert (person.session.order.edition, files.chapters_section.isVisible()) == ("bill", False)
    files.no_prices_checkbox.click()
    assert (person.session.order.edition, person.session.order.kinds) == ("request", ("pdf", "xlsx"))
    assert not files.kind_checkboxes["json"].isEnabled()
