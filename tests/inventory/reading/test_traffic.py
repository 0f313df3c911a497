"""Network traffic and the share of writes, from a list's columns to the project's groups."""

from __future__ import annotations

from fractions import Fraction

import pytest

from tests.support.inventory.imported_projects import draft_project
from tests.support.inventory.typed_sheets import audit_text, import_list, import_sheets
from wizard.inventory import grouping
from wizard.inventory.pasting import PastedTable
from wizard.inventory.read_inventory import import_files
from wizard.inventory.reading import list_reading
from wizard.inventory.regrouping import with_choices, with_own_rows
from wizard.inventory.updating import update_from_import
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.model.values.numerals import parse_quantities
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import GIB
from wizard.persistence.projects import project_text
from wizard.sending.copies import copy_for_new_customer

RATES = "Read IOPS|Write IOPS|Traffic Mbit/s"


def traffic(inventory):
    return [guest.network_mbps for guest in inventory.guests]


def rates(project):
    return [(group.iops, group.write_percent, group.network_mbps) for group in project.workload.groups]


@pytest.mark.parametrize(
    ("headings", "cells", "mbps"),
    [
        ("Network in MB/s|Network out MB/s", "25|160", 1280),
        ("Netzwerk eingehend (Gbit/s)|Netzwerk ausgehend in Gbit/s", "1,5|0,2", 1500),
        ("Total traffic in Mbit/s|RX Mbps|TX Mbps", "30|10|20", 20),
        ("NetUsageKBps", "2500", 20),
        ("Netzwerkauslastung (kbit/s)", "1", Fraction("0.01")),
        ("Datenverkehr", "12 MByte/s", 96),
        ("Network", "40 Mbit", 40),
        ("Traffic, Mbit/s", "1 Gbit/s", 1000),
        ("Avg traffic Mbps|Peak traffic Mbps|P95 traffic Mbps", "1|3|2", 2),
        ("VM Network", "121", None),
        ("Network usage %", "40", None),
        ("Traffic GB", "500", None),
        ("netin|netout", "123457|654321", None),
        ("Network limit Mbit/s", "200", None),
        ("Storage traffic MB/s|Durchsatz MB/s|Disk 2 MBps|Daten GB/Tag|Additional disk MB/s", "40|40|40|40|40", None),
        ("Leistung", "200 MB/s", None),
    ],
)
def test_traffic_is_read_in_its_unit_and_no_rate_is_a_disk(headings, cells, mbps):
    inventory = import_list(headings, cells)
    assert (traffic(inventory), inventory.guests[0].disk_bytes) == ([mbps], 80 * GIB)
    assert not inventory.tables[0].questions


def test_a_rate_does_not_replace_a_missing_disk_size():
    inventory = import_sheets({"VMs": ["Name|vCPU|RAM GB|Disk MB/s", "a|2|8|200"]})
    assert inventory.guests[0].disk_bytes is None


@pytest.mark.parametrize(
    ("headings", "cells", "label", "mbps"),
    [
        ("Network in|Network out", "5|20", "MB/s", 160),
        ("Traffic (MBPS)", "20", "Mbit/s", 20),
        ("Network", "10 Gbit/s", "Traffic", 10_000),
        ("Bandbreite Mbit/s", "1000", "Leave it out", None),
    ],
)
def test_doubtful_traffic_is_left_out_until_the_question_is_answered(headings, cells, label, mbps):
    inventory = import_list(headings, cells)
    assert traffic(inventory) == [None]
    assert any(entry.level == "warning" and headings.split("|")[0] in entry.text for entry in inventory.audit)
    (question,) = inventory.tables[0].questions
    choice = next(choice for choice in question.choices if choice.text.render(ENGLISH) == label)
    answered = import_list(headings, cells, **{question.field_for(choice): choice.answer})
    assert (traffic(answered), answered.tables[0].questions) == ([mbps], ())


def test_mapping_one_direction_keeps_the_other():
    inventory = import_list("Net in MB/s|Net out MB/s", "50|1", "1|50", network_mbps="Net in MB/s Mbit/s")
    assert traffic(inventory) == [50, 400]


def test_invalid_and_ambiguous_traffic_is_reported():
    inventory = import_list("Traffic Mbit/s", "1.250", "-5", "much", "2000000", "", "0")
    assert traffic(inventory) == [1250, None, None, None, None, 0]
    assert "not a valid load" in audit_text(inventory)
    assert "1.250 counts as 1,250" in audit_text(inventory)


@pytest.mark.parametrize(
    "sheets",
    [
        {"vInfo": ["VM|Powerstate|CPUs|Memory|Traffic MB/s", "a|poweredOn|2|4096|5"]},
        {"Azure": ["Server name|Cores|Memory (In MB)|Network In throughput|Network Out throughput", "a|2|4096|5|3"]},
        {"VMs": ["Name|vCPU|RAM GB", "a|2|8"], "Disks": ["Name|Disk GB|Traffic MB/s", "a|50|5", "a|70|5"]},
        {"VMs": ["Name|Count|vCPU|Total RAM GB|Total traffic MB/s", "a|2|2|16|10"]},
    ],
)
def test_traffic_in_other_layouts(sheets):
    assert set(traffic(import_sheets(sheets))) == {40}


def test_a_total_row_is_recognised_although_the_busier_directions_differ():
    rows = ["Name|vCPU|RAM GB|RX Mbps|TX Mbps", "a|2|8|1|9", "b|2|8|7|1", "Summe IT|4|16|8|10"]
    assert traffic(import_sheets({"VMs": rows})) == [9, 7]


@pytest.mark.parametrize(
    ("headings", "cells", "expected"),
    [
        ("Read IOPS|Write IOPS", "0.3|0.1", (1, 25)),
        ("Lese-IOPS|Schreib-IOPS|IOPS gesamt", "10|30|35", (35, 75)),
        ("Disk 1 read IOPS|Disk 1 write IOPS|Disk 2 read IOPS|Disk 2 write IOPS", "10|20|30|40", (100, 60)),
        ("Read IOPS", "10", (10, None)),
    ],
)
def test_reads_and_writes_give_the_share_of_writes(headings, cells, expected):
    (guest,) = import_list(headings, cells).guests
    assert (guest.iops, guest.write_percent) == expected


def test_pasted_and_typed_rates_are_converted():
    lines = [["Name", "vCPU", "Read IOPS", "Write IOPS", "Traffic KB/s"], ["a", "2", "10", "30", "150"]]
    fields = dict.fromkeys(("name", "vcpus", "iops", "write_percent", "network_mbps"), ())
    assert PastedTable(lines, fields).map_rows({}).cells == (("a", 2, 40, "75.00", "1.20"),)
    assert [parse_quantities(text, "Mbit/s") for text in ("20 MBps", "20 Mbps", "20 MB")] == [(160,), (20,), ()]


def test_an_update_renews_the_rates_but_keeps_edits_even_to_the_value_of_another_group():
    project = draft_project(import_list(RATES, "10|30|5", "90|10|0.5"))
    edits = {
        "workload.groups.1.iops": 40,
        "workload.groups.1.write_percent": 75,
        "workload.groups.0.network_mbps": None,
    }
    stored = Project.model_validate_json(project_text(with_answers(project, edits)))
    updated = update_from_import(stored, import_list(RATES, "30|30|6", "1|1|7"), stored.inventory.choices, ENGLISH)
    assert rates(updated) == [(60, 50, None), (40, 75, 7)]
    assert rates(copy_for_new_customer(updated, ENGLISH)) == rates(updated)


def test_a_long_list_averages_similar_rates_and_a_vm_takes_its_own_to_its_row(monkeypatch):
    monkeypatch.setattr(grouping, "MAX_GUEST_GROUPS", 2)
    monkeypatch.setattr(list_reading, "MAX_LIST_ROWS", 2)
    project = draft_project(import_list(RATES, "10|10|10", "80|0|21", "10|10|900"))
    assert rates(with_choices(project, ENGLISH)) == [(50, 10, 15.5), (20, 50, 900)]
    assert rates(with_own_rows(project, {"vm0"}, ENGLISH)) == [(20, 50, 10), (80, 0, 21), (20, 50, 900)]


def test_the_unit_may_be_in_a_second_row_of_headings(tmp_path):
    path = tmp_path / "vms.csv"
    path.write_text("Name,vCPU,RAM,Disk,Traffic\n,,GB,GB,MB/s\na,2,8,80,5\n", encoding="utf-8")
    assert traffic(import_files([path])) == [40]
