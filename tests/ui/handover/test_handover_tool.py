"""The hand-over tool: editing addresses with undo, writing the folder and comparing a built cluster."""

from dataclasses import replace
from pathlib import Path

import pytest

from tests.support.handover.built_files import simulate_cluster_output, write_cluster_output
from tests.support.handover.examples import DAY, example_with_offer
from tests.support.handover.migration import TYPED, named, plan_for, sent_project, with_groups
from tests.support.ui import fakes
from tests.support.ui.tool_scenes import wait_for_tool
from wizard.app import build_services
from wizard.persistence.projects import read_project
from wizard.ui.handover.entries import VALUE_COLUMN
from wizard.ui.handover.tool import CHANGES_PAGE, WAVES_PAGE
from wizard.ui.handover.waves import WAVE_COLUMN

pytestmark = pytest.mark.slow


@pytest.fixture
def answers(tmp_path):
    return fakes.Answers(directory=tmp_path / "out")


@pytest.fixture
def person(open_window, answers):
    person = open_window(replace(build_services(), today=lambda: DAY), answers)
    yield person
    person.window.tools.current.reject()
    person.window.tools.shut_down()
    assert not answers.reports


def open_handover_tool(person, name):
    person.session.open(example_with_offer(name)[0] if name else person.session.project, None)
    person.wait()
    person.press("Ctrl+Shift+H")
    wait_for_tool(person.window.tools.current)
    return person.window.tools.current


def test_the_seller_is_warned_of_a_revision_that_took_memory_from_databases(person):
    person.session.open(
        read_project(Path(__file__).parents[2] / "data/releases/ca9aae99/sent-as-used.rackwright"), None
    )
    notice = open_handover_tool(person, "").sizes_notice
    assert notice.isVisible()
    assert "156 GiB instead of 384 GiB" in notice.accessibleName()


def edit_entry(person, key, text):
    tool = person.window.tools.current
    tool.view.setFocus()
    tool.view.setCurrentIndex(
        tool.model.index([entry.key for entry in tool.model.plan.entries].index(key), VALUE_COLUMN)
    )
    person.press("F2")
    person.press("Ctrl+A")
    person.write(text)
    person.press("Return")
    wait_for_tool(tool)


def test_addresses_follow_the_prefix_and_invalid_edits_are_undone(person):
    tool = open_handover_tool(person, "small-company-ha")
    edit_entry(person, "prefix", "172.20.0.0/16")
    assert tool.model.plan.machines[0].address.startswith("172.20.")
    for invalid_name in ("no name", tool.model.plan.machines[0].name):
        edit_entry(person, "node-2.name", invalid_name)
        assert not tool.write_button.isEnabled()
        assert tool.error_notice.isVisible() != bool(person.session.rejected_inputs)
        person.press("Ctrl+Z")
        wait_for_tool(tool)
        assert tool.write_button.isEnabled()
    assert person.session.project.handover == {"prefix": "172.20.0.0/16"}


def test_the_written_folder_uses_the_edited_node_name(person, answers):
    tool = open_handover_tool(person, "branch-shop")
    edit_entry(person, "node-1.name", "till")
    person.click(tool.write_button)
    wait_for_tool(tool)
    (folder,) = answers.directory.glob(f"{person.session.project.offer.draft_number}_*")
    assert (folder / "machines" / "till" / "answer.toml").is_file()


def test_a_wave_is_found_edited_and_undone(person):
    tool = open_handover_tool(person, "small-company-ha")
    page = tool.waves
    guest = tool.model.plan.guests[-1]
    tool.show_page(WAVES_PAGE)
    page.search.setText(guest.name.upper())
    assert (page.model.rowCount(), page.model.record(0)) == (1, guest)
    for text, is_valid in (("first", False), ("42", True)):
        page.view.setFocus()
        page.view.setCurrentIndex(page.model.index(0, WAVE_COLUMN))
        person.press("F2")
        person.press("Ctrl+A")
        person.write(text)
        person.press("Return")
        wait_for_tool(tool)
        assert tool.write_button.isEnabled() == is_valid
    assert (person.session.project.handover, page.model.record(0).wave) == ({guest.wave_key: "42"}, 42)
    person.press("Ctrl+Z")
    wait_for_tool(tool)
    assert page.model.record(0) == guest


def test_as_built_files_accumulate_and_an_invalid_one_is_rejected(person, answers, tmp_path):
    tool = open_handover_tool(person, "small-company-ha")
    files = write_cluster_output(simulate_cluster_output(example_with_offer("small-company-ha")[1].design), tmp_path)
    for batch, results in (
        (files[:1], {"agrees", "unseen"}),
        (files[1:], {"agrees"}),
        (write_cluster_output({"x": 1}, tmp_path), {"agrees"}),
    ):
        tool.handle_files(batch)
        wait_for_tool(tool)
        assert {record.result for record in tool.as_built.table.records.all_records()} == results
    assert len(answers.shown_faults) == 1
    person.click(tool.protocol_button)
    wait_for_tool(tool)
    assert next(answers.directory.glob("*.pdf")).name in tool.status.text()


def test_an_extension_gets_a_folder(person):
    assert open_handover_tool(person, "server-check").write_button.isEnabled()


def test_the_tool_explains_why_no_folder_can_be_written(person):
    tool = open_handover_tool(person, "")
    assert "nothing to hand over" in tool.basis.text() + tool.hint.text()
    assert not tool.write_button.isEnabled()


def test_the_tool_shows_the_vms_that_changed_since_the_offer(person):
    project = with_groups(sent_project(), named("b", "c"), named("huge", memory="4 TiB"), TYPED)
    person.session.open(project, None)
    tool = open_handover_tool(person, "")
    assert tool.changes_notice.isVisible()
    tool.tabs[CHANGES_PAGE].click()
    assert tool.changes.isVisible()
    assert tool.changes.text().splitlines() == [str(text) for text in plan_for(project).changes.details()]
    assert tool.changes.text().endswith("huge: added\na: removed")
    assert tool.write_button.isEnabled()


def test_the_tool_shows_no_changes_for_the_vms_of_the_offer(person):
    person.session.open(sent_project(), None)
    tool = open_handover_tool(person, "")
    assert not tool.changes_notice.isVisible()
    assert not tool.tabs[CHANGES_PAGE].isVisible()
