"""The priced choices of the Availability and Budget steps, and the list of the Workload step."""

from dataclasses import replace

import pytest
from PySide6.QtWidgets import QAbstractButton, QApplication

from tests.support.days import DAY
from tests.support.estates import example_estate
from tests.support.inventory.imported_projects import draft_project
from tests.support.ui.waiting import wait_while
from wizard.app import build_services
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.model.results.runway import first_limit
from wizard.model.values.text import Text
from wizard.project.site_layout import with_site_ha
from wizard.ui.inventory.roles import MIN_ROLE_ROWS
from wizard.ui.widgets.results.dimmer import Dimmer
from wizard.ui.widgets.tables.table_view import ROW_HEIGHT

GROUP = {"name": "servers", "count": 5, "vcpus": 4, "memory": "12 GiB", "disk": "150 GiB"}


def project(**fields):
    return Project.model_validate({"format": "rackwright-project/1", "workload": {"groups": [GROUP]}, **fields})


def open_project(open_window, step, **fields):
    person = open_window(replace(build_services(), today=lambda: DAY))
    person.session.open(project(**fields), None)
    person.wait()
    person.go(step)
    return person, person.window.view.stack.currentWidget()


def wait_for(person, pricer):
    person.wait()
    assert wait_while(lambda: pricer.busy or not pricer.is_current)
    person.rest()


@pytest.mark.slow
def test_a_click_on_a_card_or_a_segment_gives_its_price(open_window):
    person, page = open_project(open_window, StepId.AVAILABILITY, offer={"discount_percent": 5})
    card = page.failures.cards["takeover"]
    offsite = person.found(QAbstractButton, "choose-offsite-hosted")
    year = person.found(QAbstractButton, "choose-retention-year")
    for control, label in ((card, card.price), (offsite, offsite), (year, year)):
        wait_for(person, page.pricer)
        before = person.session.offer_total()
        shown = label.text().rpartition(" · ")[2]
        assert shown in control.accessibleName() + control.accessibleDescription()
        control.click()
        person.wait()
        assert shown.replace("\N{MINUS SIGN}", "-").startswith(f"{person.session.offer_total() - before:+,.0f}")
    assert (person.session.project.availability.rpo_minutes, person.session.project.backup.offsite) == (15, "hosted")


@pytest.mark.slow
def test_a_click_before_its_price_is_applied_too_and_copies_need_a_backup(open_window):
    person, page = open_project(open_window, StepId.AVAILABILITY)
    page.pricer.discard()
    page.backups.show_prices({})
    person.choose_backup("no-backup")
    person.wait()
    assert person.session.project.backup.wanted is False
    assert [name for name, row in page.backups.rows.items() if row.isVisible()] == ["backup"]


@pytest.mark.slow
def test_a_way_to_the_budget_is_applied_at_its_total(open_window):
    fields = {"budget": {"net": "30000"}, "availability": {"rpo_minutes": 0}}
    person, page = open_project(open_window, StepId.BUDGET, **fields)
    wait_for(person, page.answer.pricer)
    offered, _, way, *_ = (card.change for card in page.answer.pricer.prices.cards)
    gap = f"{offered.total_net - 30_000:,.0f} EUR"
    assert page.answer.verdict.text() == f"The offer costs {gap} more than the budget"
    assert person.step(StepId.BUDGET).note == f"{gap} over budget"
    person.found(QAbstractButton, f"way-{way.key}").click()  # without waiting, so that no result has arrived yet
    dimmer = page.answer.findChild(Dimmer)
    dimmer.show()  # as after a slow sizing
    person.wait()
    assert not dimmer.isVisible()
    assert person.session.offer_total() == way.total_net <= 30_000
    assert page.answer.verdict.text().startswith("The budget is sufficient")


@pytest.mark.slow
def test_the_tick_and_both_subscriptions_cost_what_they_show(open_window):
    person, page = open_project(open_window, StepId.BUDGET, budget={"net": "500000"})
    session = person.session
    before = session.offer_total()
    assert page.answer.verdict.text() == "The budget is sufficient, without installation and migration"
    assert "(example rate)" in page.services.details.text()
    shown = page.services.price.text()
    person.click(page.services.tick)
    person.wait()
    assert shown.split() == [f"+{session.offer_total() - before:,.0f}", "EUR"]
    assert page.answer.verdict.text() == "The budget is sufficient"
    nodes, backup = (person.field(f"preferences.{name}") for name in ("subscription", "backup_subscription"))
    before = session.offer_total()
    backup_amount = backup.list.amount
    nodes.list.showPopup()
    wait_for(person, nodes.pricer)
    shown = nodes.list.entries[-1].price
    nodes.list.hidePopup()
    person.choose("preferences.subscription", "Premium")
    assert shown == f"+{session.offer_total() - before:,.0f}"
    assert (backup.list.currentText(), backup.list.amount) == ("Basic (automatic)", backup_amount)
    term = person.field("budget.subscription_years")
    assert term.list.currentText() == "3 years (default)"
    before = session.offer_total()
    term.list.showPopup()
    wait_for(person, term.pricer)
    shown = term.list.entries[-1].price
    term.list.hidePopup()
    person.choose("budget.subscription_years", "5 years")
    assert (session.project.budget.subscription_years, term.list.currentText()) == (5, "5 years")
    assert shown == f"+{session.offer_total() - before:,.0f}"


def test_a_branch_that_gets_ha_starts_with_a_visible_rpo_whatever_the_main_site_requires():
    sites = [{"name": "HQ"}, {"name": "Shop", "role": "branch", "ha": False}]
    with_ha = with_site_ha(project(sites=sites), 1, ha=True)
    assert with_ha.sites[1].rpo_minutes == 15
    assert with_site_ha(with_ha, 1, ha=False).sites[1].rpo_minutes is None
    assert with_site_ha(project(sites=sites, availability={"rpo_minutes": 0}), 1, ha=True).sites[1].rpo_minutes == 15


@pytest.mark.slow
def test_the_imported_roles_fill_the_page_without_making_it_scroll(person):
    person.session.open(draft_project(example_estate()), None)
    person.go(StepId.WORKLOAD)
    page = person.window.view.stack.currentWidget()
    assert page.roles.records.rowCount() > MIN_ROLE_ROWS
    for height in (749, 900):
        person.window.resize(1366, height)
        person.wait()
        assert page.verticalScrollBar().maximum() == 0
        shows_all_roles = page.roles.verticalScrollBar().maximum() == 0
        free_height = page.height() - page.column.heightForWidth(page.widget().width())
        assert shows_all_roles or free_height < 2 * ROW_HEIGHT


@pytest.mark.slow
def test_the_list_has_six_columns_and_folded_ones_still_take_pasted_values(open_window):
    person, page = open_project(open_window, StepId.WORKLOAD)
    header = page.table.view.horizontalHeader()
    assert header.count() - header.hiddenSectionCount() == 6
    page.new_row.setFocus()
    person.write("ERP")
    person.press("Return")
    person.write("3")
    person.press("Return")
    QApplication.clipboard().setText("Name\tvCPU\tRAM GB\tDisk GB\tIOPS\tOS\nAD\t2\t8\t80\t90\tWindows Server 2022")
    page.new_row.setFocus()
    person.press("Ctrl+V")
    person.wait()
    _, typed, pasted = person.session.project.workload.groups
    assert (typed.name, typed.count, pasted.iops, pasted.software) == ("ERP", 3, 90, ("windows-server",))
    assert page.more_columns.summary.text() == "Specified: IOPS"


@pytest.mark.slow
@pytest.mark.parametrize("last_keys", [["Return"], ["Tab", "Tab"], ["Tab", "Return"]], ids=" ".join)
def test_rows_are_typed_one_after_the_other(open_window, last_keys):
    person, page = open_project(open_window, StepId.WORKLOAD)
    page.new_row.setFocus()
    for *cells, disk in (("web", "10", "2", "8", "80"), ("Wiki", "2", "8", "64", "500")):
        for cell in cells:
            person.write(cell)
            person.press("Tab")
        person.write(disk)
        for key in last_keys:
            person.press(key)
            person.wait()
    typed = [(row.name, row.count, row.disk >> 30, row.software) for row in person.session.project.workload.groups[1:]]
    assert typed == [("web", 10, 80, ()), ("Wiki", 2, 500, ())]


@pytest.mark.slow
def test_typing_below_a_table_without_an_empty_row_adds_one(open_window):
    sites = [{"name": "Works", "role": "data"}, {"name": "Shop", "role": "branch"}]
    person, page = open_project(open_window, StepId.SITES, sites=sites)
    page.sites.view.setFocus()
    page.sites.view.setCurrentIndex(page.sites.model.index(0, 0))
    for name in ("Head office", "Kiosk", "Outlet"):
        person.write(name)
        person.press("Return")
        person.wait()
    assert [site.name for site in person.session.project.sites] == ["Head office", "Kiosk", "Outlet"]


@pytest.mark.slow
def test_quick_clicks_all_take_effect_in_their_order(open_window):
    person, page = open_project(open_window, StepId.AVAILABILITY)
    wait_for(person, page.pricer)
    # The prices on the page are those of the project before the first click.
    page.failures.cards["takeover"].click()
    segments = [person.found(QAbstractButton, f"choose-{key}") for key in ("offsite-hosted", "offline-removable")]
    for segment in segments:
        segment.click()
    page.backups.show_prices({})  # as when a price arrives meanwhile
    assert all(segment.isChecked() for segment in segments)
    person.wait()
    session = person.session
    backup = session.project.backup
    assert (session.project.availability.rpo_minutes, backup.offsite, backup.removable) == (15, "hosted", True)
    shown = person.window.view.panel.figures["price"].change.text()
    total = session.offer_total()
    session.undo()
    person.wait()
    assert (session.project.backup.offsite, session.project.backup.removable) == ("hosted", False)
    assert shown == f"{total - session.offer_total():+,.0f} EUR"


@pytest.mark.slow
def test_the_price_of_an_earlier_project_is_never_applied(open_window):
    person, page = open_project(open_window, StepId.AVAILABILITY)
    wait_for(person, page.pricer)
    outdated = page.pricer.prices.levels.cards["basic"]
    edited = with_answers(person.session.project, {"workload.groups.0.count": 6})
    person.session.apply_change(edited, outdated.title)
    for _ in range(2):  # before and after the edit has been sized
        person.session.clicks.apply_priced(outdated)
        person.wait()
        assert person.session.project is edited


@pytest.mark.slow
def test_the_first_vms_end_the_message_that_there_are_none(open_window):
    person, _ = open_project(open_window, StepId.WORKLOAD, workload={})
    assert person.session.sizing.faults
    person.session.apply_change(project(), Text("VMs"))
    assert person.session.sizing.faults == ()


@pytest.mark.slow
def test_a_backup_that_is_full_sooner_has_its_own_date(open_window):
    workload = {"groups": [{**GROUP, "vcpus": 1, "disk": "900 GiB"}], "growth_percent_per_year": 10}
    spacious = {"drives_per_node": 8, "memory_per_node": "512 GiB"}
    person, page = open_project(open_window, StepId.DESIGN, workload=workload, preferences=spacious)
    first = first_limit(person.session.assessment.chosen.runway)
    assert first.resource == "backup"
    assert page.load.heading.text().endswith(f"\nBackup space until {first.until:%B %Y}")


@pytest.mark.slow
@pytest.mark.parametrize("guests", [5, 40])
def test_the_rows_of_availability_stay_in_place_while_their_prices_arrive(open_window, guests):
    person, page = open_project(open_window, StepId.AVAILABILITY, workload={"groups": [GROUP | {"count": guests}]})
    page.pricer.discard()
    person.rest()
    assert page.pricer.prices.levels is None
    rows = [page.backups.rows[name] for name in ("backup", "retention", "offsite", "offline")]
    waiting = [row.mapTo(page, row.rect().topLeft()).y() for row in rows]
    page.pricer.update()
    wait_for(person, page.pricer)
    assert [row.mapTo(page, row.rect().topLeft()).y() for row in rows] == waiting
