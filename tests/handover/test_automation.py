"""The examples for Ansible and OpenTofu, run with the real programs on the generated variables.

Ansible works on folders of this computer, with prepared facts. OpenTofu runs without the provider and its resources,
which only its registry distributes.
"""

import json
import os
import re
import subprocess

import pytest

from tests.support.handover.designs import PROJECT_DATA, cached_plan, handover_files, runbook_commands
from tests.support.heavy_tools import need_tool

_PROVIDER_BLOCKS = re.compile(r"^(terraform|provider|resource) .*?^}\n", re.DOTALL | re.MULTILINE)


def run_in(folder, *command, **variables):
    environment = {**os.environ, "HOME": str(folder), "LC_ALL": "C.UTF-8", **variables}
    result = subprocess.run(
        command, cwd=folder, env=environment, input="", capture_output=True, encoding="utf-8", timeout=300, check=False
    )
    return result.returncode, result.stdout + result.stderr


def prepare_machines(name, folder):
    """Give each machine its facts, and a folder with the hosts file of the installer."""
    plan = cached_plan(name)
    for file in ("inventory.ini", "playbook.yml"):
        (folder / file).write_text(handover_files(name)[file], encoding="utf-8")
    (folder / "facts").mkdir()
    (folder / "chronyc").write_text(f"#!/bin/sh\necho \"$*\" >> '{folder}/calls'\n", encoding="utf-8")
    (folder / "chronyc").chmod(0o755)
    for machine in plan.machines:
        write_facts(folder, machine.name, machine.name, [leg.address for leg in machine.legs])
        (folder / machine.name / "chrony/sources.d").mkdir(parents=True)
        (folder / machine.name / "hosts").write_text(
            f"{machine.address} {plan.fqdn(machine)} {machine.name}\n", encoding="utf-8"
        )
    return plan


def write_facts(folder, host, hostname, addresses):
    facts = {"ansible_hostname": hostname, "ansible_all_ipv4_addresses": addresses, "_ansible_facts_gathered": True}
    (folder / "facts" / host).write_text(json.dumps(facts), encoding="utf-8")


def run_playbook(folder, *options):
    local = {
        "ansible_connection": "local",
        "ansible_python_interpreter": "/usr/bin/python3",
        "etc_dir": f"{folder}/{{{{ inventory_hostname }}}}",
    }
    return run_in(
        folder,
        *(need_tool("ansible-playbook"), "-i", "inventory.ini", "playbook.yml", "-e", json.dumps(local), *options),
        PATH=f"{folder}{os.pathsep}{os.environ['PATH']}",
        ANSIBLE_GATHERING="smart",
        ANSIBLE_CACHE_PLUGIN="jsonfile",
        ANSIBLE_CACHE_PLUGIN_CONNECTION=str(folder / "facts"),
        ANSIBLE_PIPELINING="1",
        ANSIBLE_REMOTE_TMP=str(folder / "remote"),
    )


@pytest.mark.slow
@pytest.mark.posix
def test_the_playbook_sets_what_the_runbook_sets_and_only_once(tmp_path):
    plan = prepare_machines("branch-office", tmp_path)
    status, output = run_playbook(tmp_path)
    assert status == 0, output
    machines = plan.having("compute", "backup")
    for folder in (tmp_path / machine.name for machine in machines):
        hosts, source = (
            (folder / file).read_text(encoding="utf-8") for file in ("hosts", "chrony/sources.d/site.sources")
        )
        assert sorted(hosts.splitlines()) == sorted(handover_files("branch-office")["hosts"].splitlines())
        assert f"echo '{source.strip()}' > /etc/chrony/sources.d/site.sources" in runbook_commands("branch-office")
    assert (tmp_path / "calls").read_text(encoding="utf-8") == "reload sources\n" * len(machines)
    assert re.findall(r"changed=(\d+)", run_playbook(tmp_path)[1]) == ["0"] * len(machines)


@pytest.mark.slow
@pytest.mark.posix
def test_the_playbook_leaves_a_machine_alone_that_differs_from_the_plan(tmp_path):
    first, second = prepare_machines("iscsi", tmp_path).having("compute")[:2]
    write_facts(tmp_path, first.name, "other", [leg.address for leg in first.legs])
    write_facts(tmp_path, second.name, second.name, [leg.address for leg in second.legs[:-1]])
    status, output = run_playbook(tmp_path, "--limit", f"{first.name},{second.name}")
    assert status != 0
    assert f"{first.address} is named other" in output
    assert f'Missing addresses: {second.legs[-1].address}"' in output
    assert not list(tmp_path.rglob("site.sources"))


@pytest.mark.slow
@pytest.mark.parametrize("name", PROJECT_DATA)
def test_the_opentofu_example_declares_the_generated_variables(name):
    files = handover_files(name)
    declared = set(re.findall(r'^variable "(\w+)"', files["main.tf"], re.MULTILINE))
    assert declared == {*json.loads(files["inventory.tfvars.json"]), "group"}
    assert set(re.findall(r"\bvar\.(\w+)", files["main.tf"])) <= declared


@pytest.mark.slow
@pytest.mark.parametrize("name", ["disk", "far", "sites", "two-sites"])
def test_opentofu_finds_the_members_of_each_cluster(name, tmp_path):
    tofu = need_tool("tofu", in_ci=False)
    files = handover_files(name)
    for file in ("main.tf", "inventory.tfvars.json"):
        (tmp_path / file).write_text(files[file], encoding="utf-8")
    assert run_in(tmp_path, tofu, "fmt", "-check")[0] == 0
    (tmp_path / "main.tf").write_text(_PROVIDER_BLOCKS.sub("", files["main.tf"]), encoding="utf-8")
    apply = (tofu, "apply", "-auto-approve", "-var-file=inventory.tfvars.json", "-var")
    for cluster in cached_plan(name).installations:
        status, output = run_in(tmp_path, *apply, f"group=cluster_{cluster.name.replace('-', '_')}")
        assert status == 0, output
        outputs = json.loads((tmp_path / "terraform.tfstate").read_bytes())["outputs"]
        assert outputs["nodes"]["value"] == sorted(node.name for node in cluster.members)
        assert outputs["endpoint"]["value"] == f"https://{cluster.first_node.address}:8006/"
    assert "no cluster of this name" in run_in(tmp_path, *apply, "group=pbs")[1]
