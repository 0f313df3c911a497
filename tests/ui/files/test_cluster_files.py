"""The files of a Proxmox VE cluster, dropped on the window."""

import pytest

from tests.importers.inventory.test_cluster import existing, whole
from tests.ui.pages.test_start import drop
from wizard.app import build_services


@pytest.mark.parametrize("first", [1, 4])
def test_together_or_one_by_one_nothing_is_asked(open_window, tmp_path, first):
    person, paths = open_window(build_services()), whole(tmp_path)
    person.window.show_start()
    drop(person, *paths[:first])
    for path in paths[first:]:
        drop(person, path)
    assert person.session.project.existing == existing(paths)
    assert [group.count for group in person.session.project.workload.groups] == [16]
