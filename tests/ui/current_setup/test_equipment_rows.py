"""Rows of existing equipment: nothing is invented, and no input is lost or applied to another row."""

import pytest
from PySide6.QtCore import QPoint
from PySide6.QtWidgets import QApplication, QPushButton

from tests.support.engine import sites
from tests.support.ui.self_assessment import tab_to
from wizard.flow.steps import StepId
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.project import ExternalStorage
from wizard.model.parts.servers import Server
from wizard.model.values.text import Text
from wizard.model.values.units import GIB
from wizard.ui.state.step_status import blocking_problems

pytestmark = pytest.mark.slow


@pytest.fixture
def seller(open_window):
    person = open_window()
    person.session.open(sites.project_with_sites({}, [sites.servers(4)], {}), None)
    person.go(StepId.EXISTING)
    for name in ("open-storage", "open-servers"):
        click(person, name)
    return person


def click(person, name):
    person.click(person.found(QPushButton, name))


def paste(person, path, text):
    person.line(path).setFocus()
    QApplication.clipboard().setText(text)
    person.press("Ctrl+V")


def test_servers_and_an_array_are_entered_by_keyboard_and_select_no_card(seller):
    capacity = seller.line("existing.storage.0.usable")
    place = capacity.mapTo(seller.window, QPoint())
    seller.write_fields("ProLiant DL380 Gen10", "3", "24")
    assert seller.session.project.existing.servers == ()
    assert "incomplete" not in seller.words()
    seller.write_fields("256 GiB")
    assert capacity.mapTo(seller.window, QPoint()) == place
    tab_to(seller, "Protocol")
    seller.write_fields("i", "12")
    existing = seller.session.project.existing
    assert existing.servers == (Server(name="ProLiant DL380 Gen10", count=3, cores=24, memory=256 * GIB),)
    assert existing.storage == (ExternalStorage(kind="iscsi", usable=12 * 10**12, keep=False),)
    assert seller.found(QPushButton, "reuse-nodes-0").isChecked()
    assert seller.session.rejected_inputs == {}


def test_a_half_typed_row_survives_another_step_and_new_servers_and_blocks_sending(seller):
    session = seller.session
    seller.write_fields("R740", "3")
    seller.go(StepId.SITES)
    assert "a row is incomplete" in str(blocking_problems(session)[0])
    other = Server(name="Imported", count=1, cores=8, memory=GIB)
    session.apply_change(with_answer(session.project, "existing.servers", (other,)), Text("Servers"))
    seller.go(StepId.EXISTING)
    assert [seller.line(f"existing.servers.{row}.name").text() for row in (0, 1)] == ["Imported", "R740"]
    assert "it is not used yet" in seller.words()
    assert seller.focus() is seller.line("existing.servers.1.cores")
    click(seller, "remove-existing.servers.1")
    assert (session.rejected_inputs, session.project.existing.servers) == ({}, (other,))
    seller.fill("existing.servers.0.cores", "")
    seller.go(StepId.SITES)
    assert "a row is incomplete" in str(blocking_problems(session)[0])


def test_details_stay_with_their_row(seller):
    session = seller.session
    seller.write_fields("old", "1", "8", "64")
    seller.choose("existing.servers.0.year", "2019")
    click(seller, "add-existing.servers")
    seller.write_fields("new", "2", "16", "512")
    click(seller, "details-existing.servers.1")
    seller.fill("existing.servers.ports", "2x25")
    seller.fill("existing.servers.drives", "some")
    old, new = session.project.existing.servers
    assert (old.year, old.ports, new.year, new.ports[0].gbps, new.memory) == (2019, (), None, 25, 512 * GIB)
    click(seller, "details-existing.servers.0")
    assert seller.line("existing.servers.drives").text() == ""
    click(seller, "remove-existing.servers.0")
    assert [seller.line(f"existing.servers.{key}").text() for key in ("0.name", "drives")] == ["new", "some"]
    seller.fill("existing.servers.drives", "1 TB")
    while session.project.existing.servers:
        session.undo()
        seller.rest()
    assert "Data drives per server" not in seller.words()


def test_rows_of_a_spreadsheet_are_pasted_whole_or_not_at_all(seller):
    paste(seller, "existing.servers.0.name", "A\t1\t8\t64\nB\t1\t8\n")
    assert "Nothing was pasted because of line 2. Still missing: Memory per server." in seller.words()
    assert seller.session.project.existing.servers == ()
    paste(seller, "existing.servers.0.name", "".join(f"Host {n}\t1\t8\t64\t2021\n" for n in range(12)))
    rows = seller.window.view.pages[StepId.EXISTING].equipment.servers.rows
    assert (len(rows), seller.session.project.existing.servers[11].year) == (8, 2021)
    click(seller, "all-existing.servers")
    assert seller.line("existing.servers.11.name").text() == "Host 11"


def test_an_imported_size_is_shown_rounded_and_stays_exact(seller):
    array = ExternalStorage(kind="fc", usable=14_073_748_835_533)
    seller.session.open(with_answer(seller.session.project, "existing.storage", (array,)), None)
    seller.go(StepId.EXISTING)
    assert seller.line("existing.storage.0.usable").text() == "12.8 TiB"
    seller.choose("existing.storage.0.redundant", "yes")
    assert seller.session.project.existing.storage == (array.model_copy(update={"redundant": True}),)
