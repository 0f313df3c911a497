"""A person decides on warnings, enters addresses, records the customer's answer and copies an offer."""

from PySide6.QtWidgets import QPushButton

from tests.ui.at_offer import tab
from tests.ui.person import Person
from tests.ui.waiting import wait_while
from wizard.flow.export.revisions import freeze_revision
from wizard.flow.guided.steps import StepId
from wizard.model.text import ENGLISH
from wizard.ui.tools.branding import BrandingTool


def priced(person: Person) -> None:
    person.wait()
    assert wait_while(lambda: person.session.remedies_worker.busy)
    person.rest()


def click(person: Person, name: str) -> None:
    person.click(person.found(QPushButton, name))
    priced(person)


def test_one_click_offers_a_remedy_and_one_takes_it(person: Person) -> None:
    session = person.session
    click(person, "tab-warnings")
    total = session.offer_total()
    click(person, "option-offsite")
    offer = session.make_offer()
    assert offer.total_net == total < offer.with_options_net
    assert "The customer can select it: item 09.0010." in person.words()
    click(person, "option-offline")
    click(person, "take-offsite")
    assert session.offer_total() == offer.with_options_net
    assert "A fire" not in person.words()
    assert not session.make_offer().sendable
    click(person, "renew-offline")
    assert session.make_offer().sendable


def test_a_reason_sets_a_warning_aside_until_it_is_undone(person: Person) -> None:
    click(person, "tab-warnings")
    click(person, "aside-default.node_failures")
    path = next(one for one in person.paths() if one.startswith("offer.set_aside.default.node_failures"))
    person.fill(path, "Tills ")
    priced(person)
    person.write("work alone")
    priced(person)
    assert [one.reason for one in person.session.make_offer().accepted] == ["Tills work alone"]
    assert "Failover cluster" not in person.words()
    warning = str(person.session.make_offer().accepted[0].finding.text)
    person.go(StepId.RECOMMENDATION)
    assert warning not in person.words()
    person.go(StepId.OFFER)
    person.press("Ctrl+Z")
    priced(person)
    assert "Failover cluster" in person.words()


def test_the_partner_is_asked_once_and_one_offer_may_differ(person: Person) -> None:
    made = person.open_tool(BrandingTool, "Ctrl+Shift+B")
    made.texts.slot_combo.setCurrentIndex(made.texts.slot_combo.findData("software"))
    assert "Proxmox" in made.texts.editor.toPlainText()
    assert not made.editor.dirty
    card = made.vendor_details
    for control, text in ((card.address, "Way 1"), (card.lines["payment"], "14 days"), (card.lines["delivery"], "May")):
        control.setFocus()
        person.write(text)
    person.settle(made)
    person.click(made.use_button)
    person.settle(made)
    made.close()
    person.window.activateWindow()
    person.wait()
    tab(person, "terms")
    assert person.line("offer.payment").placeholderText() == "14 days"
    person.fill("offer.delivery", "June")
    person.go(StepId.CUSTOMER)
    person.field("customer.address").edit.insertPlainText("Lane 2\nNowhere")
    person.wait()
    offer = person.session.make_offer()
    said = offer.particulars
    assert (said.address, said.payment, said.delivery) == ("Way 1", "14 days", "June")
    assert offer.project.customer.address == "Lane 2\nNowhere"


def test_a_declined_offer_is_copied_as_a_variant(person: Person) -> None:
    session = person.session
    session.freeze_revision(freeze_revision(session.project, session.make_offer(), ENGLISH))
    tab(person, "files")
    assert "revision A (sent)" in person.words()
    person.choose("revisions.outcome", "declined")
    person.wait()
    assert "revision A (declined)" in person.words()
    person.press("Ctrl+S")
    number = session.project.offer.number
    person.window.actions_["copy_variant"].trigger()
    person.wait()
    assert (session.path, session.dirty, session.project.revisions) == (None, True, ())
    assert number in person.line("title").text()
