"""Handover of extensions, backup servers alone and fixed hardware: nothing in use is erased without a warning."""

import re
from dataclasses import replace

import pytest

from tests.support.deals import deal_of
from tests.support.engine.chosen_designs import BLOCKED
from tests.support.handover.designs import size_and_offer
from tests.support.handover.extensions import CASES, DELIVERED, RUNNING, WITHOUT_WORK, files_of, plan_of, project_of
from tests.support.handover.shell import run_bash
from wizard.engine.drill.guests import GuestPlacement
from wizard.engine.drill.simulation import build_cluster_models
from wizard.engine.requirements.defaults import resolve_answers
from wizard.flow.sizing import bundled_sizer
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.persistence.languages import language

pytestmark = pytest.mark.slow
KEEPING_STORAGE = [case for case in (*RUNNING, *DELIVERED) if not case.startswith("to-") and "san-reuse" not in case]


def blocks(text):
    return re.findall(r"^\*\*([^\n]*)\*\*\n\n```bash\n(.*?)^```", text, re.DOTALL | re.MULTILINE)


def commands(case, machine=""):
    found = blocks(files_of(case)["runbook.md"])
    return "".join(text for where, text in found if machine in where).replace(" \\\n  ", " ")


def is_in_order(text, *words):
    return re.search(".*".join(map(re.escape, words)), text, re.DOTALL) is not None


@pytest.mark.parametrize("case", CASES)
def test_commands_are_valid_and_no_owned_machine_has_an_answer_file(case, tmp_path):
    plan = plan_of(case)
    files = files_of(case)
    assert plan.faults == ()
    (tmp_path / "all").write_text(
        "".join(f"{{\n{text}}}\n" for _, text in blocks(files["runbook.md"])), encoding="utf-8"
    )
    assert run_bash("bash -n all", tmp_path).stderr == ""
    for machine in plan.having("compute", "tie-breaker", "backup"):
        assert (f"machines/{machine.name}/answer.toml" in files) is not machine.owned
        assert machine.group.owned == machine.owned
        assert (machine.name in files.get("hosts", "")) is not machine.running
    assert len(files["cables.csv"].splitlines()) - 1 == len(plan.offer.design.cabling) + sum(
        len(site.design.cabling) for site in plan.offer.design.per_site
    )
    assert handover_text_files(plan, language("de")).keys() == files.keys()


@pytest.mark.parametrize("case", [*KEEPING_STORAGE, "server-check", "backup-only"])
def test_running_cluster_is_not_set_up_again(case):
    assert not re.search(r"wipefs|pveceph init|vgcreate|pveum group", commands(case))
    assert ("pool create guests" in commands(case)) == (case == "ceph-unlisted-drives")
    assert not re.search(r"zpool create|reboot|full-upgrade", commands(case, "existing"))
    assert ("pvecm create" in commands(case)) == (case in ("delivered-zfs", "delivered-nfs"))
    assert not any(name.startswith("clusters/") for name in files_of(case))


@pytest.mark.parametrize("case", ["to-ceph", "to-mesh", "replication", "switches"])
def test_owned_drives_are_erased_only_after_a_warning_and_a_backup(case):
    (step,) = (step for step in files_of(case)["runbook.md"].split("\n### ") if "wipefs" in step)
    assert is_in_order(step, "**Warning:**", "Verify the backups", "wipefs")
    assert re.search("zpool create|osd create", commands(case)).start() > commands(case).index("wipefs")


def test_servers_not_known_to_run_proxmox_are_evacuated_before_they_are_reinstalled():
    assert is_in_order(files_of("array")["runbook.md"], "**Warning:** The next step erases", "Move all", "Reinstall")


@pytest.mark.parametrize("case", ["server-check", "to-array"])
def test_parts_are_added_in_maintenance_mode_with_noout(case):
    order = ("maintenance enable", "set noout", "poweroff", "unset noout", "maintenance disable")
    assert is_in_order(commands(case, "ONE node at a time"), *order)


@pytest.mark.parametrize("case", ["ceph-drives", "ceph-hard-disks", "zfs-drives", "delivered-racks"])
def test_only_the_bought_drives_are_selected(case):
    plan = plan_of(case)
    counts = (re.findall(r"free-drives (\d+)", commands(case, node.name)) for node in plan.having("compute"))
    assert f" {sum(int(count) for node in counts for count in node)} drives" in str(plan.offer.title)


def test_qdevice_is_removed_before_a_node_joins_and_returns_if_needed():
    assert is_in_order(commands("zfs-third-node"), "qdevice remove", "pvecm add", "zpool create", '"$POOL" mirror')
    assert "qdevice setup" not in commands("zfs-third-node")
    assert is_in_order(commands("ceph-even-nodes"), "qdevice remove", "pvecm add", "qdevice setup")


def test_added_backup_servers_stand_next_to_the_owned_ones():
    assert [server.running for server in plan_of("delivered-two-sites").having("backup")] == [True, False] * 2


def test_backup_only_installs_the_server_and_attaches_it():
    assert [machine.role for machine in plan_of("backup-only").machines] == ["backup"]
    assert "pvesm add pbs" in commands("backup-only", "existing cluster")


def test_unequal_nodes_get_their_own_drives():
    project = project_of("fixed")
    (cluster,) = project.configuration.clusters
    (group,) = cluster.groups
    (pool,) = cluster.groups[0].pools
    drives = pool.drives[0]
    larger = group.changed(count=1, pools=(pool.model_copy(update={"drives": (drives, drives.changed(count=1))}),))
    clusters = (cluster.changed(groups=(group.changed(count=2), larger)),)
    project = project.model_copy(update={"configuration": project.configuration.changed(clusters=clusters)})
    runbook = handover_text_files(build_handover_plan(size_and_offer(project), {}, bundled_sizer()), ENGLISH)
    osds = {
        where: re.search(r"drives (\d+)", text)[1]
        for where, text in blocks(runbook["runbook.md"])
        if "osd create" in text
    }
    assert osds == {"On pve-01, pve-02": str(drives.count), "On pve-03": str(drives.count + 1)}


def test_guests_are_listed_where_placement_puts_them():
    plan = plan_of("fixed-unequal")
    ((_, model),) = build_cluster_models(plan.offer.design, resolve_answers(plan.offer.project, plan.rules), plan.rules)
    placed = GuestPlacement(model).batches_by_node
    assert {guest.name: guest.nodes[0].device for guest in plan.installations[0].guests} == {
        name: node for node, batches in placed.items() for batch in batches for name in batch.names
    }


@pytest.mark.parametrize("case", ["fixed", "ceph-nodes"])
def test_files_do_not_depend_on_the_catalogue(case):
    sizer = bundled_sizer()
    empty = replace(sizer, catalogue=sizer.catalogue.model_copy(update={"drives": (), "subscriptions": ()}))
    assert handover_text_files(build_handover_plan(plan_of(case).offer, {}, empty), ENGLISH) == files_of(case)


@pytest.mark.parametrize("case", [*BLOCKED, *WITHOUT_WORK])
def test_blocked_or_empty_design_is_refused(case):
    with pytest.raises(InputFault, match="with blockers" if case in BLOCKED else "nothing to install"):
        plan_of(case)


def test_the_runbook_says_when_all_memory_is_replaced():
    sentence = "Remove all fitted memory modules first."
    assert [sentence in files_of(case)["runbook.md"] for case in ("ceph-new-memory", "ceph-drives")] == [True, False]


def test_the_runbook_names_and_removes_a_server_that_cannot_run_any_vm():
    assert "retires 1 server of this cluster (1 × small, 4 cores, 8 GiB)" in files_of("ceph-useless-node")["runbook.md"]
    assert "pvecm delnode" in commands("ceph-useless-node")
    assert "pvecm delnode" not in commands("ceph-drives")


def test_the_runbook_counts_a_shared_link_as_no_second_cable():
    drives = [{"count": 4, "size": "3.84 TB", "kind": "flash"}]
    ports = [{"count": 2, "gbps": 25}, {"count": 2, "gbps": 1}]
    server = {"count": 3, "cores": 32, "memory": "512 GiB", "drives": drives, "ports": ports, "free_pcie_slots": 0}
    existing = {"servers": [server], "keep_nodes": True, "hypervisor": "vmware", "switch_gbps": 10}
    deal = deal_of(20, existing=existing, preferences__topology="hci-ceph")
    runbook = handover_text_files(build_handover_plan(deal.offer, {}, bundled_sizer()), ENGLISH)["runbook.md"].replace(
        "\xa0", " "
    )
    assert "“Ceph” uses 6 existing cables at 10 Gbit/s" in runbook
    assert "no port for “VM network”, run it as a tagged VLAN on the ports of “Ceph”" in runbook
    assert "“VM network” uses" not in runbook
