"""The row with the seller's introduction."""

import pytest
from PySide6.QtWidgets import QPushButton

from tests.support.ui.at_offer import open_actions, open_documents, open_row
from wizard.model.inputs.answers import with_answer
from wizard.model.values.text import Text

pytestmark = pytest.mark.slow


def add_a_vm(person):
    project = person.session.project
    count = project.workload.groups[0].count + 1
    person.session.apply_change(with_answer(project, "workload.groups.0.count", count), Text("VMs"))
    person.wait()


def test_an_outdated_introduction_is_confirmed_or_discarded(person):
    row = open_documents(person).card.texts
    editor = row.introduction
    person.click(person.found(QPushButton, "row-texts"))
    assert "Proxmox-VE-Server" in editor.edit.toPlainText()
    editor.edit.setFocus()
    person.press("Ctrl+A")
    person.press("Del")
    person.write("Wie besprochen.")
    person.wait()
    assert person.session.make_offer().introduction == "Wie besprochen."
    add_a_vm(person)
    assert "Check your introduction" in open_actions(person)
    open_row(person, "texts")
    person.click(editor.confirm_button)
    person.wait()
    assert "Check your introduction" not in open_actions(person)
    add_a_vm(person)
    open_row(person, "texts")
    person.click(editor.discard_button)
    person.wait()
    assert person.session.project.offer.introduction is None
    assert "Proxmox-VE-Server" in editor.edit.toPlainText()
