"""Finding project files and reading their summaries."""

from __future__ import annotations

import os

import pytest

from tests.support.counting import count_executed_lines
from tests.support.project_folders import sent_project, write_offer
from wizard.persistence import project_folders
from wizard.persistence.project_folders import MAX_DEPTH, MAX_SUMMARY_BYTES, find_project_files, read_summary
from wizard.persistence.projects import read_project, write_project

HEAD = b'{"format": "rackwright-project/1", '
DAMAGED = [
    b"",
    b"\xff\xfe",
    b"[1]",
    b"[" * 100_000,
    b'{"format": "rackwright-project/9"}',
    HEAD,
    HEAD + b'"title": 5}',
    HEAD + b'"customer": []}',
    HEAD + b'"revisions": [{}]}',
    HEAD + b'"revisions": "x"}',
]


@pytest.mark.slow
def test_summary_agrees_with_the_project_and_costs_far_less(tmp_path):
    path = tmp_path / "one.json"
    project = sent_project()
    write_project(project, path)
    summary = read_summary(path)
    revision = project.revisions[-1]
    assert (summary.title, summary.customer, summary.number) == (project.title, project.customer, revision.number)
    (sent,) = summary.revisions
    assert (sent.total_net, sent.valid_until) == (revision.total_net, revision.valid_until)
    assert 3 * count_executed_lines(lambda: read_summary(path)) < count_executed_lines(lambda: read_project(path))


@pytest.mark.parametrize("content", DAMAGED, ids=range(len(DAMAGED)))
def test_damaged_project_is_marked_and_a_foreign_file_left_out(tmp_path, content):
    for name in ("a.rackwright", "b.json"):
        (tmp_path / name).write_bytes(content)
    assert read_summary(tmp_path / "a.rackwright").status == "unreadable"
    assert read_summary(tmp_path / "b.json") is None


def test_huge_files_are_not_parsed(tmp_path):
    for name, head in (("project.json", HEAD), ("foreign.json", b"{")):
        (tmp_path / name).write_bytes(head)
        os.truncate(tmp_path / name, MAX_SUMMARY_BYTES + 1)
    assert read_summary(tmp_path / "project.json").status == "skipped"
    assert read_summary(tmp_path / "foreign.json") is None


@pytest.mark.posix
def test_pipes_and_link_loops_do_not_stall_the_search(tmp_path):
    os.mkfifo(tmp_path / "pipe.rackwright")
    (tmp_path / "loop").symlink_to(tmp_path)
    (tmp_path / "self.json").symlink_to(tmp_path / "self.json")
    assert find_project_files(tmp_path).stamps == {}
    assert read_summary(tmp_path / "pipe.rackwright").status == "unreadable"


@pytest.mark.slow
def test_search_finds_the_newest_first_within_its_depth(tmp_path):
    deep = tmp_path.joinpath(*"d" * MAX_DEPTH)
    old = write_offer(tmp_path / "old.json", "A")
    new = write_offer(deep / "new.rackwright", "B")
    os.utime(old, (1e9, 1e9))
    for ignored in (deep / "d" / "deeper.rackwright", tmp_path / ".hidden" / "a.json", tmp_path / "old.json.bak"):
        write_offer(ignored, "C")
    contents = find_project_files(tmp_path)
    assert (tuple(contents.stamps), contents.is_complete) == ((new, old), True)


@pytest.mark.parametrize("limit", ["MAX_FILES", "MAX_ENTRIES"])
def test_search_reports_that_it_reached_a_limit(tmp_path, monkeypatch, limit):
    monkeypatch.setattr(project_folders, limit, 2)
    for number in range(3):
        (tmp_path / f"{number}.rackwright").touch()
    contents = find_project_files(tmp_path)
    assert (len(contents.stamps), contents.is_complete) == (2, False)
