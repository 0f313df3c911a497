"""Handling warnings, entering addresses, recording the customer's decision and copying an offer."""

from dataclasses import replace
from decimal import Decimal

import pytest
from PySide6.QtWidgets import QAbstractButton, QCheckBox

from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.ui.at_offer import open_actions, open_documents, use_branding, wait_for_remedies
from tests.support.ui.person import Person
from wizard.app import build_services
from wizard.flow.steps import StepId
from wizard.model.results.findings import SIZED_AS_USED_KEYS
from wizard.model.values.text import ENGLISH, Text
from wizard.project.answers import with_answer
from wizard.sending.revisions import freeze_revision
from wizard.ui.branding.tool import BrandingTool
from wizard.ui.offer.documents import terms
from wizard.ui.offer.documents.warnings import listed_warnings

pytestmark = pytest.mark.slow


def click_button(person: Person, name: str) -> None:
    person.click(person.found(QAbstractButton, name))
    wait_for_remedies(person)


def test_a_remedy_is_offered_as_an_option_or_applied_in_one_click(person: Person) -> None:
    session = person.session
    open_documents(person)
    click_button(person, "row-advice")
    total = session.offer_total()
    assert "Include" not in person.words()
    click_button(person, "option-offsite")
    offer = session.make_offer()
    assert offer.total_net == total < offer.with_options_net
    option = next(line for line in offer.lines if line.kind == "optional")
    tick = person.found(QCheckBox, "option-offsite")
    assert f"The customer can select it: item {option.position}." in tick.accessibleDescription()
    assert "Added: " in tick.parentWidget().toolTip()
    click_button(person, "option-offline")
    click_button(person, "take-offsite")
    assert session.offer_total() == offer.with_options_net
    assert "A fire" not in person.words()
    assert not session.make_offer().sendable
    click_button(person, "renew-offline")
    assert session.make_offer().sendable


def test_a_tick_waits_for_its_price_and_keeps_the_edit_before_it(person: Person) -> None:
    session = person.session
    open_documents(person)
    click_button(person, "row-advice")
    tick = person.found(QCheckBox, "option-offsite")
    session.apply_change(with_answer(session.project, "customer.name", "Sample Works"), Text("Customer"))
    assert tick.accessibleName().endswith("…")
    tick.click()
    wait_for_remedies(person)
    assert (tick.isChecked(), session.project.customer.name) == (True, "Sample Works")
    assert any(line.kind == "optional" for line in session.make_offer().lines)
    click_button(person, "option-offsite")
    assert not any(line.kind == "optional" for line in session.make_offer().lines)


def test_a_warranty_that_changes_the_total_shows_the_amount(open_window, monkeypatch) -> None:
    monkeypatch.setattr(
        terms, "price_warranty", lambda pricer: iter([Decimal(900 if pricer.project.offer.warranty else 0)])
    )
    person = open_window(replace(build_services(), today=lambda: DAY))
    person.session.open(deal_of(6).project, None)
    person.wait()
    open_documents(person)
    wait_for_remedies(person)
    assert "changes the total" not in person.words()
    person.fill("offer.warranty", "5 years, 4 hours on site")
    wait_for_remedies(person)
    assert "changes the total by +900.00" in person.words()


def test_the_warnings_on_sizing_as_used_stay_in_the_offer_but_not_in_advice() -> None:
    offer = deal_of(20, "as used").offer
    assert {finding.key for finding in offer.findings} >= set(SIZED_AS_USED_KEYS)
    assert {finding.key for finding in listed_warnings(offer)}.isdisjoint(SIZED_AS_USED_KEYS)


def test_a_fix_has_the_title_of_its_price_and_can_be_included_after_sending(person: Person) -> None:
    session = person.session
    deal = deal_of(50)
    session.open(deal.send().project, None)
    person.go(StepId.OFFER)
    person.wait()
    open_documents(person)
    click_button(person, "row-advice")
    assert "4 nodes instead of 3" in person.words()

    session.apply_change(deal.plus("memory_per_node").project, Text("Memory"))
    wait_for_remedies(person)
    assert "A fourth node, with switches" in person.words()
    assert "4 nodes instead of 3" not in person.words()

    session.undo()
    wait_for_remedies(person)
    click_button(person, "take-healing")
    assert session.assessment.chosen.node_count == 4


def test_a_reason_dismisses_a_warning_until_it_is_undone(person: Person) -> None:
    person.session.apply_change(with_answer(person.session.project, "backup.wanted", False), Text("Backup"))
    open_documents(person)
    click_button(person, "row-advice")
    (key,) = [finding.key for finding in person.session.make_offer().findings if finding.level == "warning"]
    click_button(person, "aside-recovery.backup_interval_minutes")
    path = next(field_path for field_path in person.paths() if field_path.startswith(f"offer.set_aside.{key}"))
    person.fill(path, "Tills ")
    wait_for_remedies(person)
    person.write("work alone")
    wait_for_remedies(person)
    assert [accepted.reason for accepted in person.session.make_offer().accepted] == ["Tills work alone"]
    warning = str(person.session.make_offer().accepted[0].finding.text)
    person.go(StepId.DESIGN)
    assert warning not in person.words()
    person.go(StepId.OFFER)
    person.press("Ctrl+Z")
    wait_for_remedies(person)
    assert not person.session.make_offer().accepted


def test_vendor_details_are_defaults_that_an_offer_can_override(person: Person) -> None:
    tool = person.open_tool(BrandingTool, "Ctrl+Shift+B")
    assert not tool.editor.dirty
    card = tool.vendor_details
    for control, text in (
        (tool.appearance.address, "Way 1"),
        (card.lines["payment"], "14 days"),
        (card.lines["delivery"], "May"),
    ):
        control.setFocus()
        person.write(text)
    use_branding(person, tool)
    open_documents(person)
    assert person.line("offer.payment").placeholderText() == "14 days"
    person.fill("offer.delivery", "June")
    person.go(StepId.OFFER)
    person.field("customer.address").edit.insertPlainText("Lane 2\nNowhere")
    person.wait()
    offer = person.session.make_offer()
    particulars = offer.particulars
    assert (particulars.address, particulars.payment, particulars.delivery) == ("Way 1", "14 days", "June")
    assert offer.project.customer.address == "Lane 2\nNowhere"


def test_a_declined_offer_is_copied_as_a_new_offer(person: Person) -> None:
    session = person.session
    session.freeze_revision(freeze_revision(session.project, session.make_offer(), ENGLISH))
    open_documents(person)
    status = open_documents(person).card.revisions.history.revisions.model().index(0, 2)
    assert status.data().startswith("sent")
    person.choose("revisions.outcome", "declined")
    person.wait()
    assert open_documents(person).card.revisions.history.revisions.model().index(0, 2).data().startswith("declined")
    person.press("Ctrl+S")
    number = session.project.offer.number
    person.window.actions_["copy_new"].trigger()
    person.wait()
    assert (session.path, session.dirty, session.project.revisions) == (None, True, ())
    assert session.project.offer.number != number


def test_finalising_waits_for_the_answer_on_a_slow_link(person: Person) -> None:
    person.session.open(deal_of(12, backup__offsite="hosted", backup__offsite_mbps=3).project, None)
    person.go(StepId.OFFER)
    person.wait()
    assert "Decide on the slow link" in open_actions(person)
    assert "the link provides only 3 Mbit/s" in person.words()
    click_button(person, "upgrade-link")
    assert "Decide on the slow link" not in open_actions(person)
