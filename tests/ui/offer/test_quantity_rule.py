"""A custom item's details let its quantity follow the design."""

import pytest
from PySide6.QtWidgets import QPushButton

from tests.support.deals import deal_of
from tests.support.ui.offer_page import items_tab
from wizard.model.inputs.answers import with_answer
from wizard.model.values.text import Text
from wizard.ui.offer.items.grid_model import COLUMN_NUMBERS

pytestmark = pytest.mark.slow
RULE = "offer.position.backup.follows"


def test_a_rule_is_entered_follows_the_vms_and_can_be_fixed(person):
    article = {"id": "backup", "text": "Backup software", "group": "other", "services": [], "unit_net": 100}
    person.session.open(deal_of(82, offer__positions=[article]).project, None)
    person.wait()
    tab = items_tab(person)

    def row():
        return next(number for number, shown in enumerate(tab.model.shown_rows()) if shown.key == "backup")

    def cell(column):
        return tab.model.index(row(), COLUMN_NUMBERS[column]).data()

    tab.grid.setCurrentIndex(tab.model.index(row(), COLUMN_NUMBERS["text"]))
    person.click(person.found(QPushButton, "position-details"))
    person.choose(f"{RULE}.basis", "VMs")
    person.fill(f"{RULE}.pack", "10")
    person.wait()
    assert (cell("quantity"), cell("text")) == ("9", "Backup software · 1 per 10 VMs")
    assert "9 for 82 VMs. Follows the design." in person.words(tab.details)

    person.fill(f"{RULE}.pack", "0")
    assert f"{RULE}.pack" in person.session.rejected_inputs
    person.fill(f"{RULE}.pack", "10")
    person.session.apply_change(with_answer(person.session.project, "workload.groups.0.count", 112), Text("VMs"))
    person.wait()
    assert cell("quantity") == "12"

    person.field(f"{RULE}.basis").combo.setFocus()
    person.press("Home")
    person.wait()
    (position,) = person.session.project.offer.positions
    assert (position.follows, position.quantity) == (None, 12)
