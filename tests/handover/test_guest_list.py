"""The VM list for the migration: names, source details, waves, and its CSV file and workbook."""

import io
import re
from dataclasses import replace
from typing import get_args

import pytest
from openpyxl import load_workbook

from tests.support.days import DAY
from tests.support.handover.designs import cached_plan, size_and_offer
from tests.support.handover.migration import (
    ARCHIVE,
    DC1,
    DC2,
    DC3,
    ERP,
    FORMULA,
    GROUPS,
    OLD_COPY,
    SIZE,
    WEB,
    csv_rows,
    imported_plan,
    imported_project,
    plan_for,
)
from wizard.cli import main
from wizard.documents.wording.formatting import Formatter
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.documents.guest_list import OBSTACLE_TASKS, guest_workbook
from wizard.handover.installation.plan import with_handover_override
from wizard.model.inputs.stored_inventory import VmObstacle
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.persistence.projects import read_project
from wizard.sending.revisions import freeze_revision


def waves_of(plan):
    return {guest.id: guest.wave for guest in plan.guests}


@pytest.mark.slow
def test_a_row_shows_what_the_inventory_knows_after_the_earlier_columns():
    rows = csv_rows(imported_plan())
    assert ",".join(rows[ERP]).startswith("ID,Name,Kind,vCPU,Memory,Disk,Node,Replication,Pool,HA,Backup,")
    expected = {"Name": "ERP 01", "Power state": "running", "Operating system": "Windows Server 2022"}
    expected |= {"Source cluster": "DC / Prod", "Source host": "esx1", "Networks": "LAN, DMZ", "Firmware": "UEFI"}
    expected |= {"Obstacles": "snapshots: remove them first", "Estimated copy time (min)": "200"}
    assert expected.items() <= rows[ERP].items()
    assert [rows[guest]["Estimated copy time (min)"] for guest in (WEB, DC1)] == ["10", "23"]
    assert [rows[guest]["Source name"] for guest in (DC1, DC3, ARCHIVE)] == ["dc1", "", "archive"]
    assert [(rows[guest]["Power state"], rows[guest]["HA"]) for guest in (OLD_COPY, ARCHIVE)] == [
        ("powered off", "no"),
        ("suspended", "no"),
    ]


def test_every_obstacle_has_a_description():
    assert set(OBSTACLE_TASKS) == {kind for literal in get_args(VmObstacle) for kind in get_args(literal)}


@pytest.mark.slow
def test_names_are_valid_and_unique_and_a_valid_one_is_kept():
    names = ["Web", "web", "web-2", "web_", "pve-01", "a" * 70, "a" * 71, "Müller.lan", "db.lan", "-", "x\n", "app 1"]
    groups = [{**SIZE, "name": "app", "count": 2}, {**SIZE, "count": len(names), "members": names}]
    guests = plan_for(imported_project(workload={"groups": groups})).guests
    assert [guest.proxmox_name for guest in guests] == [
        *("app-1", "app-2", "Web", "web-3", "web-2", "web-4", "pve-01-2", "a" * 63, "a" * 61 + "-2"),
        *("mueller-lan", "db.lan", "vm-111", "x", "app-1-2"),
    ]
    assert guests[-1].name == "app 1 (2)"
    fleet = cached_plan("sites").guests
    assert len({guest.proxmox_name for guest in fleet}) == len({guest.wave_key for guest in fleet}) == len(fleet)


@pytest.mark.slow
def test_workbook_and_csv_agree_and_user_text_stays_text():
    plan = imported_plan()
    plan = replace(plan, offer=replace(plan.offer, at_cost=True))
    (sheet,) = load_workbook(io.BytesIO(guest_workbook(plan, Formatter(ENGLISH, "EUR"))))
    header, *cells = sheet.iter_rows(min_row=3)
    rows = csv_rows(plan)
    assert [cell.value for cell in header] == list(rows[ERP])
    assert [[str(cell.value or "") for cell in row] for row in cells] == [
        [value.removeprefix("'") for value in row.values()] for row in rows.values()
    ]
    assert {cell.data_type for row in cells for cell in row} == {"s", "n"}
    assert not any(re.match("[=+@-]", value) for value in rows[FORMULA].values())
    assert not any("EVIL" in text for name, text in handover_text_files(plan, ENGLISH).items() if name[-4:] != ".csv")


def test_the_pilot_is_small_pairs_are_split_and_vms_that_are_off_come_last():
    waves = waves_of(imported_plan())
    pilot = {guest for guest, wave in waves.items() if wave == 1}
    assert (len(pilot), pilot & {ERP, DC1, DC2, DC3}) == (3, set())
    assert len({waves[guest] for guest in (DC1, DC2, DC3)}) == 3
    assert {guest for guest, wave in waves.items() if wave == max(waves.values())} == {OLD_COPY, ARCHIVE}


def test_waves_stay_within_the_rules():
    plan = cached_plan("vmware-replacement")
    for number in range(1, max(waves_of(plan).values()) + 1):
        minutes = [guest.copy_minutes for guest in plan.guests if guest.wave == number]
        assert 0 < len(minutes) <= plan.rules("moving.wave_guests")
        assert sum(minutes) <= plan.rules("moving.wave_hours") * 60 or len(minutes) == 1


@pytest.mark.slow
def test_a_changed_wave_follows_the_name_and_moves_no_other_vm():
    project = with_handover_override(imported_project(), imported_plan(), "wave.ERP 01", " 9 ")
    assert waves_of(plan_for(project)) == waves_of(imported_plan()) | {ERP: 9}
    reimported = plan_for(imported_project(workload={"groups": GROUPS[::-1]}, handover=project.handover))
    assert [guest.name for guest in reimported.guests if guest.wave == 9] == ["ERP 01"]
    for invalid in ("0", "x", "1.5"):
        with pytest.raises(InputFault):
            with_handover_override(project, imported_plan(), "wave.ERP 01", invalid)
    stale = plan_for(imported_project(handover={"wave.gone": "2", "wave.dc1": "x"}))
    assert (stale.unused, len(stale.faults)) == (("wave.gone",), 1)


def test_the_command_lists_and_saves_waves(tmp_path, capsys):
    path = tmp_path / "project.json"
    path.write_text(imported_project().model_dump_json(), encoding="utf-8")
    assert main(["handover", str(path), "--on", str(DAY), "--set", "wave.ERP 01=7"]) == 0
    assert "\nwave.ERP 01=7\n" in capsys.readouterr().out
    assert read_project(path).handover == {"wave.ERP 01": "7"}


@pytest.mark.slow
def test_a_sent_offer_takes_the_details_from_the_current_inventory():
    project = imported_project()
    sent = freeze_revision(project, replace(size_and_offer(project), sendable=True), ENGLISH)
    assert plan_for(sent).changes is None
    assert csv_rows(plan_for(sent)) == csv_rows(imported_plan())


def test_an_older_project_gets_its_obstacles_by_name():
    workload = {"groups": [{**SIZE, "name": "sql"}], "obstacles": [{"kind": "raw-mapping", "guests": ["sql"]}]}
    (guest,) = plan_for(imported_project(workload=workload, inventory=None)).guests
    assert (guest.obstacles, guest.source, guest.wave) == (("raw-mapping",), None, 1)
