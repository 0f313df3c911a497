"""The seller's desk: open offers, decisions, numbers, known customers, orders and renewals."""

import json
import threading
from dataclasses import replace
from datetime import date, timedelta

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QAction
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QPushButton

from tests.support.days import DAY
from tests.support.deals import deal_of
from tests.support.project_folders import fill_folder, sent_project, write_offer
from tests.support.ui import fakes
from tests.support.ui.waiting import wait_while
from wizard.app import build_services
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.held_subscriptions import anniversary
from wizard.model.values.text import Text
from wizard.persistence.projects import read_project, write_project
from wizard.persistence.settings import read_settings
from wizard.ui.start.offer_rows import AMOUNT
from wizard.ui.state import offer_files

pytestmark = pytest.mark.slow
TODAY = date(2026, 12, 1)


def loaded(person):
    assert wait_while(lambda: person.session.offer_files.busy)
    person.rest()
    return person.window.start_page.desk


def rows(person):
    """Return the first word of each listed customer, with the row's status."""
    return [(row.names[0].split()[0], row.status) for row in loaded(person).table.rows.all_records()]


def select(person, name):
    loaded(person).table.selectRow([customer for customer, _ in rows(person)].index(name))


def press(person, name, action):
    select(person, name)
    person.click(person.found(QPushButton, f"offer-{action}"))
    person.wait()


@pytest.fixture
def folder(tmp_path):
    folder = tmp_path / "offers"
    write_offer(folder / "a.rackwright", "Alpha Ltd", number="AN-1", total_net="900.00", valid_until="2026-12-08")
    write_offer(folder / "sub" / "b.json", "Beta Ltd", number="AN-2", total_net="12000.00", valid_until="2026-12-07")
    write_offer(folder / "c.rackwright", "Gamma Ltd", number="AN-3", outcome="accepted")
    write_offer(folder / "d.rackwright", "Delta Ltd", draft=True)
    write_offer(folder / "e.rackwright", "Epsilon Ltd", number="AN-4", valid_until="2026-11-30")
    write_offer(folder / "o.rackwright", "Omega Ltd", number="AN-5", outcome="declined")
    (folder / "package.json").write_text("{}", encoding="utf-8")
    return folder


@pytest.fixture
def seller(open_window, folder):
    services = replace(build_services(), today=lambda: TODAY)
    services.recent.remember(folder / "d.rackwright")
    person = open_window(services, fakes.Answers(directory=folder))
    person.window.show_start()
    assert rows(person) == [("Delta", "Draft")], "without a folder, the recent files are listed"
    person.click(person.found(QPushButton, "project-folder"))
    return person


def test_the_open_offers_are_added_up_and_listed_by_their_expiry(seller, folder):
    desk = loaded(seller)
    assert rows(seller) == [("Beta", "in 6 days"), ("Alpha", "2026-12-08")]
    assert (desk.total.text(), desk.expiring.text()) == ("12,900\xa0EUR", "1 expires within a week: 12,000\xa0EUR")
    assert [tab.text() for tab in desk.tabs.values()] == ["Open 2", "Drafts 1", "Won 1", "Lost or expired 2"]
    seller.click(desk.tabs["lost"])
    assert set(rows(seller)) == {("Epsilon", "Expired on 2026-11-30"), ("Omega", "Lost")}
    assert "Running offer numbers are switched on" in seller.words(seller.window.start_page)
    assert (read_settings().project_folder, (folder / "offer-numbers").is_dir()) == (str(folder), True)


def test_a_damaged_file_a_shared_number_and_another_currency_are_shown(seller, folder):
    (folder / "broken.rackwright").write_text("{", encoding="utf-8")
    write_offer(
        folder / "z.rackwright", "Zeta Ltd", number="AN-1", total_net="5.00", currency="CHF", valid_until="2027-01-01"
    )
    seller.press("Ctrl+N")
    twice = "Number used twice"
    assert rows(seller) == [("Beta", "in 6 days"), ("Alpha", twice), ("Zeta", twice), ("broken", "Cannot be read")]
    assert loaded(seller).total.text() == "12,900\xa0EUR + 5\xa0CHF"


def test_won_and_lost_keep_the_row_in_place_and_undo_restores_the_file(seller, folder):
    path = folder / "a.rackwright"
    write_project(read_project(path), path)
    before = path.read_bytes()
    press(seller, "Alpha", "won")
    press(seller, "Beta", "lost")
    assert rows(seller) == [("Beta", "Lost"), ("Alpha", "✓ Won")]
    assert loaded(seller).total.text() == "0\xa0EUR"
    assert read_project(path).revisions[0].outcome == "accepted"
    press(seller, "Alpha", "undo")
    assert path.read_bytes() == before
    seller.window.show_project()
    seller.press("Ctrl+N")
    assert rows(seller) == [("Alpha", "2026-12-08")]


def test_won_asks_for_the_revision_and_refuses_one_that_a_colleague_has_added(seller, folder, monkeypatch):
    loaded(seller)
    path = folder / "a.rackwright"
    fields = json.loads(path.read_bytes())
    fields["revisions"].append(fields["revisions"][0] | {"label": "B"})
    path.write_text(json.dumps(fields), encoding="utf-8")
    press(seller, "Alpha", "won")
    assert "another window or program has changed it" in str(seller.answers.shown_faults)
    assert json.loads(path.read_bytes()) == fields
    monkeypatch.setattr(seller.answers, "ask_choice", lambda parent, title, label, choices: list(choices)[-1])
    press(seller, "Alpha", "won")
    assert [revision.outcome for revision in read_project(path).revisions] == ["accepted", None]


@pytest.mark.parametrize("is_edited", [False, True])
def test_the_project_behind_the_desk_takes_the_decision(seller, folder, is_edited):
    seller.window.files.load_project(folder / "a.rackwright")
    seller.wait()
    if is_edited:
        seller.session.apply_change(with_answers(seller.session.project, {"title": "Edited"}), Text("Title"))
    seller.press("Ctrl+N")
    press(seller, "Alpha", "won")
    assert (seller.session.project.revisions[0].outcome, seller.session.dirty) == ("accepted", is_edited)
    assert seller.window.files.save()
    assert seller.answers.others == []


def test_the_search_covers_all_tabs_and_enter_opens(seller):
    loaded(seller).search.setFocus()
    seller.write("EXPIRED ltd")
    assert [name for name, _ in rows(seller)] == ["Epsilon"]
    seller.press("Return")
    seller.wait()
    assert (seller.window.at_start, seller.session.project.customer.name) == (False, "Epsilon Ltd")


def test_a_heading_sorts_amounts_as_numbers_and_the_menu_copies_a_row(seller):
    table = loaded(seller).table
    header = table.horizontalHeader()
    position = QPoint(header.sectionViewportPosition(AMOUNT) + 30, header.height() // 2)
    for expected in (["Alpha", "Beta"], ["Beta", "Alpha"]):
        QTest.mouseClick(header.viewport(), Qt.MouseButton.LeftButton, pos=position)
        assert [name for name, _ in rows(seller)] == expected
    table.customContextMenuRequested.emit(QPoint())
    table.findChild(QAction, "offer-copy").trigger()
    QApplication.activePopupWidget().close()
    seller.wait()
    assert (seller.session.path, seller.session.project.customer.name, seller.window.at_start) == (None, "", False)


def test_a_missing_file_is_removed_and_a_missing_folder_has_no_sum(open_window, tmp_path):
    services = fakes.services()
    services.recent.remember(tmp_path / "gone.rackwright")
    person = open_window(services)
    person.window.show_start()
    assert rows(person) == [("gone", "Not found")]
    press(person, "gone", "forget")
    assert (rows(person), services.recent.paths()) == ([], [])
    services.preferences.set("project_folder", str(tmp_path / "gone"))
    person.window.show_start()
    assert ("cannot be read" in loaded(person).note.text(), loaded(person).total.text()) == (True, "…")


def test_the_self_assessment_never_leads_to_the_desk(seller):
    seller.window.start_page.findChild(QAction, "self-assessment").trigger()
    seller.wait()
    seller.press("Ctrl+N")
    assert "Size and price" in seller.words(seller.window.start_page)
    assert "Your offers" not in seller.words(seller.window.start_page)


@pytest.mark.parametrize("code", ["en", "de"])
@pytest.mark.parametrize("has_projects", [True, False])
def test_the_page_fits_a_small_laptop(open_window, tmp_path, code, has_projects):
    services = fakes.services()
    if has_projects:
        services.preferences.set("project_folder", str(fill_folder(tmp_path / "offers", 20)))
    person = open_window(services)
    person.window.resize(1366, 700)  # without title bar and task bar
    person.window.show_start()
    person.session.set_language(code)
    person.rest()
    loaded(person)
    assert person.window.start_page.page.verticalScrollBar().maximum() == 0


def test_files_are_read_in_the_background_and_only_again_once_they_change(open_window, tmp_path, monkeypatch):
    count = offer_files.FIRST_BATCH + 1
    read_summary = offer_files.read_summary
    threads = []

    def record_read(path):
        threads.append(threading.current_thread())
        return read_summary(path)

    monkeypatch.setattr(offer_files, "read_summary", record_read)
    services = fakes.services()
    services.preferences.set("project_folder", str(fill_folder(tmp_path / "offers", count)))
    person = open_window(services)
    person.window.show_start()
    assert person.window.start_page.desk.total.text() == "…"
    assert (len(rows(person)), len(threads), threading.main_thread() in threads) == (count, count, False)
    write_offer(tmp_path / "offers" / "0" / "0.rackwright", "Renamed Ltd", valid_until="2099-12-31")
    person.window.show_start()
    assert ("Renamed" in dict(rows(person)), len(threads)) == (True, count + 1)


def type_customer(person, text):
    person.open_document()
    person.fill("customer.name", text)
    assert wait_while(lambda: person.session.offer_files.busy)
    person.rest()
    return QApplication.activePopupWidget()


def test_a_known_customer_is_taken_only_on_request_and_as_one_step(seller):
    seller.session.open(deal_of(4).project, None)
    seller.window.show_project()
    popup = type_customer(seller, "gam")
    assert popup.model().index(0, 0).data().endswith("as in AN-3")
    assert seller.session.project.customer.name == "gam"
    for key in (Qt.Key.Key_Down, Qt.Key.Key_Return):
        QTest.keyClick(popup, key)
    seller.wait()
    customer = seller.session.project.customer
    assert (customer.name, customer.country) == ("Gamma Ltd", sent_project().customer.country)
    seller.session.undo()
    assert seller.session.project.customer.name == "gam"


def test_a_deal_goes_from_its_running_number_to_its_orders_and_its_renewal(open_window, tmp_path):
    today = [DAY]
    folder = tmp_path / "offers"
    folder.mkdir()
    person = open_window(replace(build_services(), today=lambda: today[0]), fakes.Answers(directory=folder))
    deal = deal_of(4, customer__name="Example Works", budget__subscription_years=1).terms(vendor="Example IT")
    person.session.open(deal.project, None)
    person.open_document()
    person.click(person.found(QPushButton, "running-numbers"))
    number = f"AN-{DAY.year}-0001"
    person.qtbot.waitUntil(lambda: f"probably {number}" in person.words())
    person.session.documents.set_order(kinds=("json",))
    person.window.exports.export()
    person.wait()
    assert not list((folder / "offer-numbers").iterdir()), "a draft takes no number"
    person.window.exports.send()
    person.wait()
    terms = person.session.project.offer
    assert (terms.number, terms.draft_number, person.session.dirty) == (number, None, False)

    person.press("Ctrl+N")
    press(person, "Example", "won")
    press(person, "Example", "orders")
    assert [path.name for path in folder.glob("*order*")] == [f"{number}_RevA_no-supplier_order.xlsx"]

    today[0] = anniversary(DAY, 1) - timedelta(days=90)
    person.window.show_project()
    person.press("Ctrl+N")
    (renewal,) = loaded(person).renewals.renewals
    assert (renewal.due, renewal.net) == (anniversary(DAY, 1), deal.offer.per_year_net)
    person.click(person.found(QPushButton, "offer-renewal"))
    person.wait()
    assert person.session.make_offer().is_renewal_only
    person.answers.saving = folder / "renewal.rackwright"
    assert person.window.files.save()
    person.press("Ctrl+N")
    assert list(loaded(person).renewals.renewals) == []
    assert (person.answers.shown_faults, person.answers.reports) == ([], [])
