"""The offer's form under Documents: its rows, the seller's line and the folder that it proposes."""

from pathlib import Path

import pytest
from PySide6.QtCore import QStandardPaths
from PySide6.QtWidgets import QLabel, QPushButton

from tests.support.ui.at_offer import current_offer_page, enter_company, open_documents
from tests.support.ui.person import Person
from wizard.offer.items.position_edits import change_terms
from wizard.ui.files.dialogs import Dialogs
from wizard.ui.widgets.fields.form import FormField

pytestmark = pytest.mark.slow


def seller_fields(person: Person) -> list[str]:
    row = current_offer_page(person).documents.card.seller
    return [field.path for field in row.form.findChildren(FormField) if field.isVisible()]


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
    assert row.summary.text() == "What is your company’s name?"
    enter_company(person, person.found(QPushButton, "seller-branding"), "Example IT")
    row = open_documents(person).card.seller  # A new branding rebuilds the window.
    assert row.summary.text() == f"Example IT · {person.session.make_offer().number}"
    assert person.session.project.offer.vendor == ""


def test_details_that_a_project_stores_stay_in_use_and_can_be_edited(person: Person) -> None:
    person.session.open(change_terms(person.session.project, vendor="", tax_number="DE123456789"), None)
    row = open_documents(person).card.seller
    person.click(row.form.button)
    assert seller_fields(person) == ["offer.tax_number", "offer.number"]
    person.fill("offer.tax_number", "DE987654321")
    person.wait()
    assert person.session.make_offer().particulars.tax_number == "DE987654321"
    person.fill("offer.tax_number", "")
    person.wait()
    assert seller_fields(person) == ["offer.tax_number", "offer.number"], "an emptied field stays"
    person.press("Escape")
    person.click(row.form.button)
    assert seller_fields(person) == ["offer.number"]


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
