"""A project with imported VMs, and its handover plan."""

import csv
import io
from dataclasses import replace
from functools import cache

from tests.support.days import DAY
from tests.support.handover.designs import HOSTILE_NAME, size_and_offer
from wizard.flow.sizing import bundled_sizer
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.sold_design import find_sold_offer
from wizard.model.inputs.project import Project
from wizard.model.inputs.workload import GuestGroup
from wizard.model.values.text import ENGLISH
from wizard.sending.revisions import freeze_revision

FORMULA_NAME = f'={HOSTILE_NAME},"1";2'
SIZE = {"vcpus": 2, "memory": "8 GiB", "disk": "100 GiB"}
GROUPS = [
    {**SIZE, "name": "apps", "count": 4, "members": ["ERP 01", "erp-01", "erp_01 old", FORMULA_NAME, "beyond count"]},
    {**SIZE, "name": "dc", "count": 3, "apart": "pair", "members": ["dc1", "数据库"]},
    {**SIZE, "name": "dongle", "kind": "container", "ha": False},
    {**SIZE, "name": "off", "disks_only": True, "members": ["archive (2)"]},
]
TYPED = {**SIZE, "name": "web", "count": 3}
_ERP = {"system": "Windows Server 2022", "site": "DC", "cluster": "Prod", "host": "esx1", "firmware": "uefi"}
VMS = [
    {"name": "ERP 01", "power": "on", "disk": "960 GB", "networks": ["LAN", "DMZ"], "obstacles": ["snapshot"], **_ERP},
    {"name": "erp-01", "power": "on", "provisioned": "48 GB"},
    {"name": "erp_01 old", "power": "off"},
    {"name": FORMULA_NAME, "power": "on", "system": "@SUM(1)", "networks": ["+1"]},
    {"name": "archive (2)", "source_name": "archive", "power": "suspended"},
]
ERP, WEB, OLD_COPY, FORMULA, DC1, DC2, DC3, DONGLE, ARCHIVE = range(100, 109)


def imported_project(**fields):
    return Project.model_validate(
        {
            "format": "rackwright-project/1",
            "workload": {"groups": GROUPS},
            "inventory": {"vms": VMS},
            "preferences": {"topology": "cluster-replicated", "nodes_per_site": 4},
            "availability": {"rpo_minutes": 10},
            "backup": {"domains": 2},
            **fields,
        }
    )


def csv_rows(plan):
    text = handover_text_files(plan, ENGLISH)["clusters/pve/guests.csv"].removeprefix("\ufeff")
    return {int(row["ID"]): row for row in csv.DictReader(io.StringIO(text))}


def with_groups(project, *groups):
    """Return the project with other VMs, as after another import."""
    workload = project.workload.model_copy(update={"groups": tuple(map(GuestGroup.model_validate, groups))})
    return project.model_copy(update={"workload": workload})


def plan_for(project):
    sale = find_sold_offer(project, bundled_sizer(), DAY)
    return sale.plan_handover(project.handover, bundled_sizer())


@cache
def imported_plan():
    return plan_for(imported_project())


def named(*names, **fields):
    return {**SIZE, "name": "apps", "count": len(names), "members": names, **fields}


def send(project):
    return freeze_revision(project, replace(size_and_offer(project), sendable=True), ENGLISH)


@cache
def sent_project():
    return send(imported_project(workload={"groups": [named("a", "b", "c"), TYPED]}, inventory=None))
