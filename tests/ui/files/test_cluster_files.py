"""Dropping the files of a Proxmox VE cluster on the window."""

import pytest

from tests.support.inventory.cluster_files import import_existing, write_cluster_files
from tests.support.ui.dropping import drop_files
from wizard.app import build_services


@pytest.mark.slow
@pytest.mark.parametrize("first", [1, 4])
def test_files_dropped_together_or_singly_import_without_prompt(open_window, tmp_path, first):
    person = open_window(build_services())
    paths = write_cluster_files(tmp_path)
    person.window.show_start()
    drop_files(person, *paths[:first])
    for path in paths[first:]:
        drop_files(person, path)
    assert person.session.project.existing == import_existing(paths)
    assert [group.count for group in person.session.project.workload.groups] == [16]
