"""The backup card in the window: selections that wait for input, the list's prices, and Details."""

from dataclasses import replace

import pytest
from PySide6.QtWidgets import QAbstractButton

from tests.support.days import DAY
from tests.support.deals import deal_of, deal_with_partial_standby
from tests.support.ui.waiting import wait_while
from wizard.app import build_services
from wizard.flow.steps import StepId, new_project
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Keep

pytestmark = pytest.mark.slow


def open_card(open_window, project, language="en"):
    person = open_window(replace(build_services(), today=lambda: DAY))
    person.session.set_language(language)
    person.session.open(project, None)
    person.wait()
    person.go(StepId.AVAILABILITY)
    return person, person.window.view.stack.currentWidget().backups


def shown_rows(card):
    return [name for name, row in card.rows.items() if row.isVisible()]


@pytest.mark.parametrize("is_fixed", [False, True])
def test_a_product_applies_with_its_name_at_the_price_in_the_list(open_window, is_fixed):
    deal = deal_of(6, "off-site")
    person, card = open_card(open_window, deal.fix_backup().project if is_fixed else deal.project)
    session = person.session
    before = session.project
    total = session.offer_total()
    assert not card.list_pricer.busy
    assert not card.list_pricer.prices
    card.targets.showPopup()
    assert wait_while(lambda: "no-backup" not in card.list_pricer.prices)
    entry = card.targets.itemText(card.targets.findData("backup-product"))
    card.targets.hidePopup()
    person.window.activateWindow()
    person.rest()
    person.choose_backup("backup-product")
    assert session.project is before
    assert "Enter the product’s name" in person.words()
    person.write("Veeam 12")
    person.wait()
    assert session.project.backup_product == "Veeam 12"
    assert entry.endswith(f"\N{MINUS SIGN}{total - session.offer_total():,.0f}")
    assert shown_rows(card) == ["backup", "product"]
    person.fill("backup.product", "Other")
    person.choose_backup("no-backup")
    assert not session.project.backup_product
    assert shown_rows(card) == ["backup"]


def test_undoing_a_product_shows_the_backup_again(open_window):
    person, card = open_card(open_window, deal_of(6).project)
    person.choose_backup("backup-product")
    person.write("Veeam")
    person.session.undo()
    person.wait()
    assert shown_rows(card) == ["backup", "retention", "offsite", "offline"]


def test_custom_changes_nothing_and_stays_while_a_preset_is_typed(open_window):
    person, _ = open_card(open_window, deal_of(6).project)
    before = person.session.project
    person.choose_backup("retention-custom")
    assert person.session.project is before
    person.fill("backup.keep.monthly", "6")
    person.wait()
    person.write("0")
    assert person.session.project.backup.keep.monthly == 60
    person.fill("backup.keep.yearly", "many")
    person.choose_backup("retention-year")
    assert person.session.project.backup.keep == Keep(daily=7, weekly=4, monthly=12)
    assert not person.session.rejected_inputs
    assert person.found(QAbstractButton, "choose-retention-year").isChecked()


def test_without_vms_a_capacity_in_tb_sizes_the_backup(open_window):
    project = with_answers(new_project(), {"preferences.nodes_per_site": 4})
    person, card = open_card(open_window, project)
    assert card.targets.currentData() == "no-backup"
    person.choose_backup("backup-server")
    assert shown_rows(card) == ["backup", "capacity"]
    person.write("60")
    person.wait()
    assert person.session.project.backup.min_capacity == 60 * 10**12
    assert shown_rows(card) == ["backup", "capacity", "offsite", "offline"]
    person.press("Tab")
    assert card.capacity.edit.text() == "60 TB"


def test_a_click_states_an_assumed_copy_and_keeps_the_details_of_a_chosen_one(open_window):
    person, _ = open_card(open_window, deal_of(6, "rooms").project)
    session = person.session
    assert person.found(QAbstractButton, "choose-offsite-server").text() == "Second server · assumed"
    person.choose_backup("offsite-server")
    assert session.project.backup.offsite == "one-way"
    for path in ("backup.offsite.two_way", "backup.s3"):
        person.field(path).checkbox.click()
    person.choose_backup("offsite-server")
    assert (session.project.backup.offsite, session.project.backup.s3) == ("two-way", True)


def test_encryption_follows_the_copy_until_it_is_declined(open_window):
    person, _ = open_card(open_window, deal_of(6).project)
    session = person.session
    assert not person.field("backup.encrypted").checkbox.isChecked()
    person.choose_backup("offsite-hosted")
    field = person.field("backup.encrypted")
    assert (field.checkbox.isChecked(), field.is_set()) == (True, False)
    field.checkbox.click()
    person.wait()
    assert session.project.backup.encrypted is False
    assert (field.checkbox.isChecked(), field.is_set()) == (False, True)
    assert not session.assessment.chosen.encrypts_backups


def test_without_a_design_the_choices_store_their_answers(open_window):
    person, card = open_card(open_window, new_project())
    for key in ("retention-half-year", "offsite-hosted", "offline-tape"):
        person.choose_backup(key)
    person.choose("backup.offsite.storage", "Both")
    person.choose("preferences.ups", "Customer has a UPS")
    project = person.session.project
    backup = project.backup
    assert (backup.keep.monthly, backup.offsite, backup.s3, backup.tape) == (6, "hosted", True, True)
    assert (project.existing.ups, project.preferences.ups) == (True, False)
    assert not card.figures.isVisible()


def test_the_side_changes_of_the_list_follow_its_prices_and_use_its_labels(open_window):
    person, card = open_card(open_window, deal_with_partial_standby().project)
    assert wait_while(lambda: person.window.view.stack.currentWidget().pricer.busy)
    sentence = card.rows["backup"].sentence
    assert "No backup" not in sentence.text()
    card.targets.showPopup()
    assert wait_while(lambda: "no-backup" not in card.list_pricer.prices)
    assert "Only at a provider / " in sentence.text()
    assert "No backup: The standby site would need Ceph mirroring" in sentence.text()
    assert "at Fulda" in sentence.text()
    card.targets.hidePopup()


def test_the_german_segments_fit_small_windows(open_window):
    person, card = open_card(open_window, deal_with_partial_standby().project, "de")
    assert wait_while(lambda: person.window.view.stack.currentWidget().pricer.busy)
    assert "Annahme" in card.segments["offsite"].buttons["offsite-server"].text()
    for size in ((1280, 720), (1024, 700), (1600, 900)):
        person.window.resize(*size)
        person.rest()
        assert wait_while(lambda: any(row.height() != row.sizeHint().height() for row in card.segments.values()))
        frame = card.parentWidget()
        assert frame.visibleRegion().boundingRect().width() == frame.width()
        buttons = [button for segments in card.segments.values() for button in segments.buttons.values()]
        assert all(button.size() == button.size().expandedTo(button.sizeHint()) for button in buttons)
    assert not any("\n" in button.text() for button in buttons)


def test_the_controls_of_all_rows_have_one_width(open_window):
    person, card = open_card(open_window, deal_with_partial_standby().project)
    person.wait()
    assert len({control.width() for control in (card.targets, *card.segments.values())}) == 1
