"""Proposals about imported VMs apply only once they are answered, and reach assumptions, prices and handover."""

import json

import pytest

from tests.support.days import DAY
from tests.support.estates import LEFTOVERS, WINDOWS, example_estate, inventory_of, vm
from tests.support.features import SIZER
from tests.support.inventory.imported_projects import draft_project
from wizard.choices.current_setup.choices import (
    owns_sql_licences,
    project_proposals,
    with_proposals_accepted,
    with_sql_answer,
)
from wizard.cli import main
from wizard.flow.offers import make_offer
from wizard.handover.installation.plan import build_handover_plan
from wizard.inventory.regrouping import with_choices, with_vm_choices
from wizard.inventory.roles import totals_by_role
from wizard.model.imported.vm_proposals import describe_planned_vms
from wizard.model.inputs.answers import with_answer
from wizard.model.values.text import ENGLISH
from wizard.persistence.projects import project_text, read_project
from wizard.sending.pseudonyms import pseudonymise_project


@pytest.fixture(scope="module")
def project():
    return with_answer(draft_project(example_estate(extra=LEFTOVERS)), "existing.servers", ())


def open_proposals(project):
    return {one.subject: len(one.vms) for one in project_proposals(project) if one.is_open}


@pytest.mark.parametrize(
    ("name", "fields", "expected"),
    [
        *((name, {}, "appliance") for name in ("VMware vCenter Server", "nsx-mgr1", "Z-VRA-esx1", "stCtlVM-1")),
        *((name, {}, None) for name in ("witness", "edge01", "db-replica", "upscale", "maria", "web_replica")),
        ("vc01", {"description": "VMware vCenter Server Appliance"}, "appliance"),
        ("erp", {"description": "protected by SRM, cloned in vCenter"}, None),
        ("WEB_replica", {"power": "off"}, "replica"),
        ("gone_replica", {"power": "off"}, "lone-replica"),
        ("mssql1", {"os": WINDOWS}, "unknown"),
        ("erp", {"description": "Windows Standard, Microsoft SQL Server 2019 Enterprise"}, "enterprise"),
        ("erp", {"description": "SQL Server on Windows Enterprise"}, "unknown"),
        ("sql1", {"os": WINDOWS, "description": "SQL Server 2022 Developer"}, None),
        ("sql1", {"os": "Debian 12"}, None),
        *((name, {"os": WINDOWS}, None) for name in ("mysql1", "pgsql", "PostgreSQL", "nosql")),
    ],
)
def test_what_names_and_annotations_suggest(name, fields, expected):
    stored = draft_project(inventory_of([vm(name, **fields), vm("web")])).inventory.vms[0]
    assert (stored.looks_like or stored.likely_sql) == expected


def test_nothing_is_dropped_unasked_and_no_annotation_is_stored(project):
    assert open_proposals(project) == {"powered_off": 14, "replicas": 2, "appliances": 1, "sql_server": 6}
    assert open_proposals(pseudonymise_project(project)[0]) == open_proposals(project)
    assert describe_planned_vms(project) is None
    assert "2019 Enterprise" not in project_text(project)
    assert not any(group.measured for group in project.workload.groups if group.stopped)
    assert "powered_off" not in open_proposals(with_choices(project, ENGLISH, powered_off="size"))


def test_an_exception_outlasts_the_general_answers(project):
    accepted = with_proposals_accepted(with_vm_choices(project, {"old1", "vcsa01"}, ENGLISH, plan="size"), ENGLISH)
    assert open_proposals(accepted) == {}
    expected = "Of your 93 VMs, 78 will run, 13 keep only their disks and 2 are left out."
    assert str(describe_planned_vms(accepted)) == expected
    assert "2 replica VMs: left out by choice" in [str(note.message()) for note in accepted.inventory.assumptions]
    roles = {one.role: (one.vms, one.vcpus) for one in totals_by_role(accepted)}
    assert roles == {"app": (61, 244), "db": (6, 48), "ts": (8, 64), "file": (1, 6), "vm": (2, 9), "off": (13, 0)}


def test_owned_sql_licences_follow_the_edition_and_a_typed_number_stays(project):
    owned = with_sql_answer(project, ENGLISH, "stated", is_owned=True)
    assert (owned.licences.owned.sql_enterprise, owns_sql_licences(owned)) == (48, True)
    cores = with_sql_answer(owned, ENGLISH, "standard", is_owned=True).licences.owned
    assert (cores.sql_standard, cores.sql_enterprise) == (48, 0)
    assert not owns_sql_licences(with_sql_answer(owned, ENGLISH, "stated", is_owned=False))
    some = with_answer(project, "licences.owned.sql_enterprise", 16)
    assert with_sql_answer(some, ENGLISH, "stated", is_owned=False).licences.owned.sql_enterprise == 16


@pytest.mark.slow
def test_an_unanswered_proposal_is_an_obstacle_in_the_handover(project):
    def obstacles(project):
        plan = build_handover_plan(
            make_offer(project, SIZER.size(project, DAY, depth="offered"), on=DAY), {}, SIZER, named=project
        )
        return {guest.name: guest.obstacles for guest in plan.guests if guest.name in ("vcsa01", "old1")}

    assert obstacles(project) == {"vcsa01": ("open-appliances",), "old1": ("open-powered-off",)}
    assert obstacles(with_proposals_accepted(project, ENGLISH)) == {"old1": ()}


def test_the_import_command_lists_accepts_and_excludes(tmp_path, capsys):
    rows = [
        f"{name},4,8,100,{state}"
        for name, state in (("web", "on"), ("web_replica", "off"), ("vcsa", "on"), ("sql1", "on"))
    ]
    (source := tmp_path / "vms.csv").write_text(
        "\n".join(["Name,vCPU,RAM GB,Disk GB,Power state", *rows]), encoding="utf-8"
    )

    def planned(*options):
        assert main(["import", str(source), "--out", str(tmp_path / "p.json"), *options]) == 0
        return {name for group in read_project(tmp_path / "p.json").workload.groups for name in group.members}

    assert len(planned("--json")) == 4
    assert [one["vms"] for one in json.loads(capsys.readouterr().out)["proposals"]] == [
        ["web_replica"],
        ["vcsa"],
        ["sql1"],
    ]
    assert planned("--exclude", "WEB*") == {"vcsa", "sql1"}
    assert "accept it with --appliances exclude" in capsys.readouterr().out
    assert planned("--accept-proposals", "--keep", "vcsa", "--sql-owned") == {"web", "vcsa", "sql1"}
    assert read_project(tmp_path / "p.json").licences.owned.sql_standard == 4
    assert main(["import", str(source), "--exclude", "nobody"]) == 2


@pytest.mark.parametrize(
    ("name", "system", "looks_like"),
    [
        ("sap-srm-db01", "SUSE Linux Enterprise 15", None),
        ("psc-payroll", "Microsoft Windows Server 2022", None),
        ("vrops-test-client", "Microsoft Windows 11", None),
        ("srm01", "VMware Photon OS (64-bit)", "appliance"),
        ("veeam01", "Microsoft Windows Server 2022", "backup-server"),
    ],
)
def test_a_short_word_alone_proves_nothing(name, system, looks_like):
    project = draft_project(example_estate(extra=[vm(name, os=system)]))
    assert project.inventory.vms_by_name()[name].looks_like == looks_like
