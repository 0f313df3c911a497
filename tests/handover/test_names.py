"""Overrides of names and addresses: how they are applied and stored, and where they must not appear."""

import json
import pickle
from dataclasses import replace

import pytest

from tests.support.days import DAY
from tests.support.handover.designs import (
    EXAMPLES,
    HOSTILE_NAME,
    PROJECT_DATA,
    cached_plan,
    load_project,
    size_and_offer,
)
from wizard.cli import main
from wizard.flow.sizing import bundled_sizer
from wizard.handover.installation.plan import build_handover_plan, with_handover_override
from wizard.handover.writing import write_handover
from wizard.model.inputs.revisions import is_unchanged_since_sent
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.offer.customer_view import requirements_only
from wizard.sending.copies import copy_for_new_customer
from wizard.sending.pseudonyms import pseudonymise_project
from wizard.sending.revisions import freeze_revision

TWO_NODE_EXAMPLE = "branch-office"


def plan_with_overrides(overrides, name=TWO_NODE_EXAMPLE):
    return build_handover_plan(cached_plan(name).offer, overrides, bundled_sizer())


def test_addresses_follow_the_prefix_unless_overridden():
    plan = plan_with_overrides(
        {"prefix": "172.16.0.0/23", "name": "graz", "corosync.subnet": "192.168.7.0/24", "node-9.name": "x"}
    )
    node = plan.machines[1]
    assert [node.name, *(leg.cidr for leg in node.legs)] == [
        "graz-02",
        "172.16.0.3/27",
        "192.168.7.12/24",
        "172.16.0.67/27",
    ]
    assert (plan.faults, plan.unused) == ((), ("node-9.name",))
    assert pickle.loads(pickle.dumps(plan)).entries == plan.entries


@pytest.mark.parametrize(
    ("key", "value", "said"),
    [
        ("node-1.production", "10.10.0.12", "conflicts with Node 2"),
        ("node-1.production", "10.10.0.255", "not a valid host address"),
        ("node-2.name", "pve-pbs1", "conflicts with Backup server 1"),
        ("corosync.subnet", "10.10.0.128/25", "conflicts with VM network"),
        ("bmc.vlan", "100", "conflicts with VM network"),
        ("prefix", "10.0.0.0/28", "too few"),
        ("prefix", "10.0.0.1/16", "is not valid"),
        ("cluster.name", "AUX", "Windows"),
        ("node-2.name", "com1", "Windows"),
        ("dns", "300.1.1.1", "is not valid"),
    ],
)
def test_invalid_override_is_reported_and_nothing_is_written(key, value, said, tmp_path):
    plan = plan_with_overrides({key: value})
    assert [entry.key for entry in plan.entries if entry.fault] == [key]
    with pytest.raises(InputFault, match=said):
        write_handover(plan, tmp_path, ENGLISH)
    assert not list(tmp_path.iterdir())


def test_entries_reject_shell_and_path_metacharacters():
    handover = cached_plan(TWO_NODE_EXAMPLE)
    base_project = load_project(TWO_NODE_EXAMPLE)
    for entry in handover.entries:
        assert with_handover_override(base_project, handover, entry.key, f" {entry.value} ").handover == {
            entry.key: entry.value
        }
        for invalid in (HOSTILE_NAME, f"{entry.value}\nx", f"{entry.value};x", f"../{entry.value}", f"-{entry.value}"):
            with pytest.raises(InputFault):
                with_handover_override(base_project, handover, entry.key, invalid)
    assert plan_with_overrides(dict.fromkeys(handover.values, HOSTILE_NAME)).values == handover.values


def test_overrides_are_excluded_from_offers_and_copies():
    overridden = with_handover_override(
        load_project(TWO_NODE_EXAMPLE), cached_plan(TWO_NODE_EXAMPLE), "domain", "hidden.example"
    )
    offer = size_and_offer(overridden)
    assert offer == cached_plan(TWO_NODE_EXAMPLE).offer
    sent = freeze_revision(overridden, replace(offer, sendable=True), ENGLISH)
    assert sent.handover == overridden.handover
    assert is_unchanged_since_sent(with_handover_override(sent, cached_plan(TWO_NODE_EXAMPLE), "domain", ""))
    for copy in (
        offer.project,
        sent.revisions[0],
        pseudonymise_project(sent)[0],
        requirements_only(sent),
        copy_for_new_customer(sent, ENGLISH),
    ):
        assert "hidden.example" not in copy.model_dump_json()


@pytest.mark.slow
def test_command_saves_overrides_and_backs_up_edited_files(tmp_path, capsys):
    path = tmp_path / "project.json"
    out = tmp_path / "out"
    path.write_text(json.dumps(PROJECT_DATA["disk"]), encoding="utf-8")
    command = ["handover", str(path), "--on", str(DAY)]
    assert main([*command, "--out", str(out), "--set", "name=old"]) == 0
    (out / "machines/old-01/answer.toml").write_text("filled in", encoding="utf-8")
    assert main([*command, "--out", str(out), "--set", "cluster.name=new", "--set", "node-1.name=old-01"]) == 0
    assert [backup.read_text(encoding="utf-8") for backup in out.glob("machines/old-01/*.bak")] == ["filled in"]
    stderr = capsys.readouterr().err
    assert ("it has been kept" in stderr, "old is left over from an earlier plan" in stderr) == (True, True)
    before = path.read_bytes()
    for invalid in ("node-1.production=10.10.0.1", "nothing=1"):
        assert main([*command, "--set", invalid]) == 2
    assert main([*command, "--built", str(out / "hosts")]) == 2
    assert (main(command), path.read_bytes()) == (0, before)
    assert "cluster.name=new\n" in capsys.readouterr().out


@pytest.mark.slow
def test_an_extension_is_handed_over(tmp_path):
    assert main(["handover", str(EXAMPLES / "server-check.json"), "--out", str(tmp_path), "--language", "en"]) == 0
    assert "| pve-existing-01 | 8 × 32 GB DDR4 ECC RDIMM |" in (tmp_path / "runbook.md").read_text(encoding="utf-8")
