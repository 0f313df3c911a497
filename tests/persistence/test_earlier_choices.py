"""Version 0.13.0 left servers with changes by hand released after a choice. Here: 40 VMs, more memory, and Dell."""

import json
from pathlib import Path

import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER, Deal
from wizard.api import change_project, read_project, size_draft
from wizard.cli import main
from wizard.model.inputs.revisions import is_unchanged_since_sent
from wizard.persistence.recovery import read_recovery

FOLDER = Path(__file__).parents[1] / "data" / "releases" / "e61b7aa7"
TOTAL = 144_212
MORE_VMS = {"workload.groups.0.count": 61}


def check_servers_stay(project):
    deal = Deal(project)
    assert deal.total == TOTAL
    grown = Deal(change_project(project, MORE_VMS))
    assert (grown.servers, grown.total) == (deal.servers, TOTAL)
    assert grown.design.blockers


@pytest.mark.sweep
@pytest.mark.parametrize("name", ["changed-servers", "changed-servers-sent", "changed-servers-revised"])
def test_the_servers_are_fixed_as_they_were_shown_or_sent(name):
    project = read_project(FOLDER / f"{name}.rackwright")
    assert is_unchanged_since_sent(project) == name.endswith("sent")
    assert all(revision.asked.has_fixed_servers for revision in project.revisions)
    check_servers_stay(project)


def test_an_opened_draft_is_the_project_that_the_same_clicks_give_today():
    opened = read_project(FOLDER / "changed-servers.rackwright")
    released = change_project(opened, dict.fromkeys(("configuration", "automatic", "kept_for", "preferences")))
    assert Deal(released).choose_manufacturer("Dell").project == opened


def test_a_recovery_copy_is_converted_too(tmp_path):
    recovery = json.loads((FOLDER / "recovery.json").read_bytes())
    recovery["project"] = json.loads((FOLDER / "changed-servers.rackwright").read_bytes())
    path = tmp_path / "recovery.json"
    path.write_text(json.dumps(recovery), encoding="utf-8")
    assert read_recovery(path).project.has_fixed_servers


def test_a_file_without_a_record_fixes_the_servers_of_its_first_sizing():
    check_servers_stay(size_draft(FOLDER / "changed-servers-unrecorded.rackwright", SIZER, DAY).project)


@pytest.mark.slow
@pytest.mark.parametrize("path", sorted(FOLDER.glob("changed-servers*")), ids=lambda path: path.stem)
def test_the_servers_stay_in_the_terminal(path, capsys):
    assert main(["size", str(path), "--json", "--on", str(DAY), "--set", "workload.groups.0.count=61"]) == 0
    assert json.loads(capsys.readouterr().out)["chosen"]["price"]["total_net"] == f"{TOTAL}.00"
