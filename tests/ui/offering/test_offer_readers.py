"""A person chooses the reader of an offer and the chapters for that reader."""

from PySide6.QtWidgets import QPushButton

from tests.ui.at_offer import tab
from tests.ui.person import Person
from wizard.documents.offer.editions import USUAL_CHAPTERS
from wizard.flow.ordering import USUAL
from wizard.flow.readers import chosen, chosen_columns
from wizard.ui.offering.files import FilesTab


def test_the_choice_is_remembered_for_each_reader_and_a_bid_stays_complete(person: Person) -> None:
    tab(person, "files")
    files = person.window.findChild(FilesTab)
    assert files is not None
    person.click(person.found(QPushButton, "files-chapters"))
    files.chapters["cabling"].setFocus()
    person.press("Space")
    assert chosen(USUAL, "binding") == ("short", USUAL_CHAPTERS["short"] | {"cabling"})
    files.edition.setFocus()
    person.press("Down")
    assert chosen(USUAL, "binding") == ("purchasing", USUAL_CHAPTERS["purchasing"])
    assert chosen(USUAL, "tender")[0] == "complete"
    person.press("Up")
    assert files.chapters["cabling"].isChecked()
    person.click(files.usual_button)
    assert not files.chapters["cabling"].isChecked()
    files.columns.setFocus()
    person.press("Down")
    assert chosen_columns(USUAL) == "dolibarr"
