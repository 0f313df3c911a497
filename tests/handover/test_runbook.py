"""The order and content of the runbook's steps, and the variables for other tools."""

import ast
import json
import re
import shlex
from contextlib import suppress
from ipaddress import IPv4Address

import pytest

from tests.support.handover.designs import PROJECT_DATA, cached_plan, command_blocks, handover_files, runbook_commands
from tests.support.handover.extensions import files_of
from tests.support.handover.migration import ERP, SIZE, VMS, csv_rows, imported_project, plan_for
from wizard.handover.documents.folder import handover_text_files
from wizard.model.values.text import ENGLISH

for_each_design = pytest.mark.parametrize("name", PROJECT_DATA)


def runbook(name):
    return handover_files(name)["runbook.md"]


@pytest.mark.sweep
@for_each_design
def test_notifications_and_a_restore_come_before_the_first_vm(name):
    before = runbook(name).partition("Move each VM")[0]
    assert "a test notification from each system" in before
    assert ("Test backup and restore" in before) == bool(cached_plan(name).having("backup"))
    assert ("pvesm set local-zfs --disable 1" in before) == (name not in ("disk", "lvm"))


@pytest.mark.sweep
@for_each_design
def test_only_attached_or_routed_networks_are_pinged(name):
    plan = cached_plan(name)
    step = runbook(name).partition("Set up the network\n")[2].partition("\n### ")[0]
    routed = [subnet.prefix for subnet in plan.subnets if f"{subnet.key}.gateway" in plan.values]
    for host, addresses in re.findall(r"\*\*Check: On (\S+)\*\*\n\n```bash\nfor a in (.*?)```", step, re.DOTALL):
        attached = [leg.subnet.prefix for machine in plan.machines if machine.name == host for leg in machine.legs]
        for address in re.findall(r"\d+(?:\.\d+){3}", addresses):
            assert any(IPv4Address(address) in prefix for prefix in (*routed, *attached))


@pytest.mark.slow
@pytest.mark.parametrize(("name", "is_member"), [("two-sites", True), ("far", False)])
def test_only_a_tie_breaker_that_is_a_member_has_a_corosync_port(name, is_member):
    tie_breaker = cached_plan(name).installations[0].tie_breaker
    assert any(leg.subnet.network == "corosync" for leg in tie_breaker.legs) == is_member


@pytest.mark.parametrize(("name", "is_kept"), [("san-reuse", True), ("nfs", True), ("iscsi", False)])
def test_a_kept_storage_system_is_not_taken_to_be_empty(name, is_kept):
    phrases = ("Ask how much space is free", "Leave the storage system’s ports alone", "make room for the wave")
    assert [phrase in runbook(name) for phrase in phrases] == [is_kept] * 3
    assert ("create these empty volumes" in runbook(name)) != is_kept
    assert ("pvresize" in runbook_commands(name)) == (name == "san-reuse")


def test_iscsi_logins_are_repeated():
    assert "pvesm add iscsi san --portal 10.10.2.244 " in runbook_commands("iscsi", "pve-01")
    assert "--loginall automatic" in runbook_commands("straight", "pve-02")
    assert "pvesm add iscsi" not in runbook_commands("straight")


@pytest.mark.parametrize("name", ["iscsi", "straight", "san-reuse"])
def test_a_new_cluster_lets_proxmox_manage_multipath(name):
    commands = runbook_commands(name)
    assert commands.index("pvesh create /cluster/multipath/wwid") < commands.index("vgcreate")
    assert "multipath -a" not in commands
    assert "Proxmox guide: <https://pve.proxmox.com/pve-docs/chapter-pvesm.html>" in runbook(name)
    assert ("--managed-multipath 1" in commands) == ("pvesm add iscsi" in commands)


def test_a_running_cluster_gets_multipath_commands_for_any_release():
    text = files_of("to-array")["runbook.md"]
    assert "multipath -a" in text
    assert "https://pve.proxmox.com/wiki/Multipath" in text
    assert "/cluster/multipath" not in text
    assert "--managed-multipath" not in text


def test_root_login_on_the_qdevice_is_allowed_only_during_the_setup():
    first, last = (text for where, text in command_blocks("branch-office") if where == "On pve-qdevice")
    (path,) = re.findall(r"/etc/ssh/\S+", first)
    assert f"rm {path} " in last


def test_a_pair_that_is_kept_apart_has_one_vm_at_each_site():
    project = imported_project(
        workload={"groups": [{**SIZE, "count": 12}, {**SIZE, "count": 2, "apart": "pair"}]},
        preferences={"topology": "stretch-ceph", "nodes_per_site": 3},
        sites=[{"name": "North"}, {"name": "South"}, {"name": "Third", "role": "witness"}],
    )
    assert {guest.nodes[0].site for guest in plan_for(project).guests if guest.group.apart} == {"North", "South"}


def parse_assignments(words):
    """Read values as Ansible does: as Python literals if possible."""
    variables = dict(word.split("=", 1) for word in words)
    for key, text in variables.items():
        with suppress(SyntaxError, ValueError):
            variables[key] = ast.literal_eval(text)
    return variables


@pytest.mark.sweep
@for_each_design
def test_the_opentofu_variables_are_those_of_the_ansible_inventory(name):
    files = handover_files(name)
    expected = {"pve_groups": {}}
    for section in files["inventory.ini"].strip().split("\n\n"):
        heading, *lines = section.splitlines()
        group, _, kind = heading.strip("[]").partition(":")
        if group == "all":
            expected |= parse_assignments(line for line in lines if line.startswith("pve_"))
        elif kind == "vars":
            expected["pve_groups"][group]["vars"] = parse_assignments(lines)
        elif not kind:
            hosts = {host: parse_assignments(words) for host, *words in map(shlex.split, lines)}
            expected["pve_groups"][group] = {"hosts": hosts, "vars": {}}
    assert json.loads(files["inventory.tfvars.json"]) == expected


def test_the_variables_include_mtu_and_portals():
    node = json.loads(handover_files("iscsi")["inventory.tfvars.json"])["pve_groups"]["cluster_pve"]["hosts"]["pve-01"]
    assert (node["storage_a_mtu"], node["storage_b_mtu"]) == (9000, 1500)
    assert node["storage_a_portals"] == "10.10.2.244,10.10.2.243"


@for_each_design
def test_the_runbook_states_the_versions_of_what_it_installs(name):
    (versions,) = re.findall(r"^Written for (.*?)\. Update", runbook(name), re.MULTILINE)
    plan = cached_plan(name)
    assert versions.startswith("Proxmox VE 9.3")
    assert "checked against the source of Proxmox VE 9.2" in runbook(name)
    assert ("Ceph Tentacle" in versions) == ("pveceph install" in runbook_commands(name))
    assert ("Backup Server 4.2" in versions) == bool(plan.having("backup"))
    assert ("Datacenter Manager 1.1" in versions) == bool(plan.having("manager"))


@pytest.mark.parametrize(("name", "has_ha"), [("replicas", True), ("two-sites", True), ("zfs", False)])
def test_disarming_and_rebalancing_are_routine_work_of_a_cluster_with_ha(name, has_ha):
    installation, _, routine = runbook(name).partition("Routine operation")
    for command in ("crm-command disarm-ha freeze", "crm-command arm-ha", "--crs ha=dynamic,ha-auto-rebalance=1"):
        assert (command in installation, command in routine) == (False, has_ha)
    assert ("between the locations" in routine) == (name == "two-sites")


@pytest.mark.parametrize(("hours", "is_too_long"), [(3, True), (4, False)])
def test_a_copy_that_exceeds_its_wave_has_a_warning(hours, is_too_long):
    vms = [{**VMS[0], "obstacles": []}, {"name": "erp_01 old", "power": "off", "disk": "2 TB"}]
    plan = plan_for(imported_project(inventory={"vms": vms}, rules={"moving.wave_hours": hours}))
    text = handover_text_files(plan, ENGLISH)["runbook.md"]
    warning = f"For 1 VM, the copy alone takes longer than the {hours} h"
    assert [phrase in text for phrase in (warning, f"| {ERP} | ERP 01 |", "--live-import")] == [is_too_long] * 3
    assert [guest for guest, row in csv_rows(plan).items() if "live import" in row["Obstacles"]] == [ERP] * is_too_long


def test_rebalancing_warns_of_containers_only_if_ha_has_any():
    assert ["Moving a container restarts it" in runbook(name) for name in ("replicas", "iscsi")] == [True, False]
