"""The hand-over at the screen: addresses changed and undone, the folder written, a cluster compared."""

from dataclasses import replace

import pytest

from tests.flow.handover.built_files import printed, saved
from tests.flow.handover.test_as_built import ON, example
from tests.ui import fakes
from tests.ui.tool_scenes import rest
from wizard.app import build_services
from wizard.ui.tools.handover_entries import VALUE_COLUMN


@pytest.fixture
def answers(tmp_path):
    return fakes.Answers(directory=tmp_path / "out")


@pytest.fixture
def person(open_window, answers):
    made = open_window(replace(build_services(), today=lambda: ON), answers)
    yield made
    made.window.tools.current.reject()
    made.window.tools.shut_down()
    assert not answers.reports


def opened(person, name):
    person.session.open(example(name)[0] if name else person.session.project, None)
    person.wait()
    person.press("Ctrl+Shift+H")
    rest(person.window.tools.current)
    return person.window.tools.current


def edit(person, key, text):
    tool = person.window.tools.current
    tool.view.setFocus()
    tool.view.setCurrentIndex(tool.model.index([one.key for one in tool.model.plan.entries].index(key), VALUE_COLUMN))
    person.press("F2")
    person.press("Ctrl+A")
    person.write(text)
    person.press("Return")
    rest(tool)


def test_addresses_follow_the_prefix_and_faults_are_undone(person):
    tool = opened(person, "small-company-ha")
    edit(person, "prefix", "172.20.0.0/16")
    assert tool.model.plan.machines[0].address.startswith("172.20.")
    for wrong in ("no name", tool.model.plan.machines[0].name):
        edit(person, "node-2.name", wrong)
        assert not tool.write_button.isEnabled()
        assert tool.error_notice.isVisible() != bool(person.session.drafts)
        person.press("Ctrl+Z")
        rest(tool)
        assert tool.write_button.isEnabled()
    assert person.session.project.handover == {"prefix": "172.20.0.0/16"}


def test_the_folder_has_what_was_typed(person, answers):
    tool = opened(person, "branch-shop")
    edit(person, "node-1.name", "till")
    person.click(tool.write_button)
    rest(tool)
    (folder,) = answers.directory.glob(f"{person.session.project.offer.number}_*")
    assert (folder / "machines" / "till" / "answer.toml").is_file()


def test_files_add_up_and_a_bad_one_changes_nothing(person, answers, tmp_path):
    tool = opened(person, "small-company-ha")
    files = saved(printed(example("small-company-ha")[1].design), tmp_path)
    for some, results in (
        (files[:1], {"agrees", "unseen"}),
        (files[1:], {"agrees"}),
        (saved({"x": 1}, tmp_path), {"agrees"}),
    ):
        tool.handle_files(some)
        rest(tool)
        assert {one.result for one in tool.as_built.table.records.all_records()} == results
    assert len(answers.shown_faults) == 1
    person.click(tool.protocol_button)
    rest(tool)
    assert next(answers.directory.glob("*.pdf")).name in tool.status.text()


@pytest.mark.parametrize(("name", "said"), [("server-check", "for an extension"), ("", "nothing to hand over")])
def test_it_says_why_there_is_no_folder(person, name, said):
    tool = opened(person, name)
    assert said in tool.basis.text() + tool.hint.text()
    assert not tool.write_button.isEnabled()
