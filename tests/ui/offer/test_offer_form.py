"""The offer's form under Documents: its rows, the seller's line and the folder that it proposes."""

from pathlib import Path

import pytest
from PySide6.QtCore import QStandardPaths
from PySide6.QtWidgets import QLabel, QPushButton

from tests.support.ui.at_offer import enter_company, open_documents
from tests.support.ui.person import Person
from wizard.offer.items.position_edits import change_terms
from wizard.ui.files.dialogs import Dialogs
from wizard.ui.widgets.fields.form import FormField

pytestmark = pytest.mark.slow
LINKS = ("more-customer", "change-texts", "change-seller", "change-terms", "offer-advice", "more-files")


def open_links(person: Person) -> list[str]:
    return [name for name in LINKS if person.found(QPushButton, name).isChecked()]


def seller_fields(person: Person) -> list[str]:
    row = open_documents(person).card.seller
    return [field.path for field in row.findChildren(FormField) if field.isVisible()]


def test_one_row_is_open_at_a_time(person: Person) -> None:
    open_documents(person)
    for name in LINKS:
        person.click(person.found(QPushButton, name))
        person.wait()
        assert open_links(person) == [name]


def test_a_row_that_needs_attention_does_not_close_the_one_in_use(person: Person) -> None:
    card = open_documents(person).card
    person.fill("customer.number", "4711")
    card.texts.open_unasked(card.texts.fold)
    person.wait()
    assert open_links(person) == ["more-customer"]


@pytest.mark.parametrize("path", ["customer.number", "offer.vendor", "offer.payment"])
def test_a_field_has_its_name_on_the_left(person: Person, path: str) -> None:
    open_documents(person)
    field = person.field(path)
    person.wait()
    (label,) = (label for label in field.findChildren(QLabel) if label.buddy() is not None)
    assert label.mapTo(field, label.rect().topRight()).x() < person.line(path).x()


def test_the_seller_is_one_line_that_opens_the_branding(person: Person) -> None:
    person.session.open(change_terms(person.session.project, vendor=""), None)
    row = open_documents(person).card.seller
    assert (row.link.text(), row.fold.button.isVisible()) == ("Add", False)
    enter_company(person, row.link, "Example IT")
    row = open_documents(person).card.seller  # A new branding rebuilds the window.
    assert (row.summary.text(), row.link.text()) == ("Example IT", "Change")
    assert person.session.project.offer.vendor == ""


def test_details_that_a_project_stores_stay_in_use_and_can_be_edited(person: Person) -> None:
    person.session.open(change_terms(person.session.project, vendor="", tax_number="DE123456789"), None)
    row = open_documents(person).card.seller
    person.click(row.fold.button)
    assert seller_fields(person) == ["offer.tax_number"]
    person.fill("offer.tax_number", "DE987654321")
    person.wait()
    assert person.session.make_offer().particulars.tax_number == "DE987654321"
    person.fill("offer.tax_number", "")
    person.wait()
    assert seller_fields(person) == ["offer.tax_number"], "an emptied field stays while the row is open"
    person.click(row.fold.button)
    assert (row.link.isVisible(), row.fold.button.isVisible()) == (True, False)


def test_all_documents_have_one_kind_of_button(person: Person) -> None:
    buttons = open_documents(person).tiles.buttons.values()
    assert len(buttons) == 6
    assert len({(type(button), button.property("role")) for button in buttons}) == 1


def test_an_export_proposes_the_projects_folder_and_then_the_one_chosen(person: Person, tmp_path: Path) -> None:
    person.session.services.preferences.set("export_folder", str(tmp_path / "other-customer"))
    person.session.mark_saved(tmp_path / "deal.rackwright", "")
    for _ in range(2):
        person.save_document("bill")
        person.wait()
    assert person.answers.initial_folders == [str(tmp_path), str(tmp_path / "out")]


def test_the_first_dialog_starts_in_the_users_documents(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    folders = {QStandardPaths.StandardLocation.DocumentsLocation: str(tmp_path)}
    monkeypatch.setattr(QStandardPaths, "writableLocation", folders.get)
    assert Dialogs()._start_folder() == str(tmp_path)
