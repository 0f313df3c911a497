"""Names and addresses: how they are changed, where they are kept, and where they never go."""

import json
import pickle
from dataclasses import replace

import pytest

from tests.handover.designs import ASKED, DAY, EVIL, EXAMPLES, offered, plan, project
from wizard.cli import main
from wizard.flow.export.revisions import freeze_revision
from wizard.flow.export.status import copy_for_new_customer
from wizard.flow.handover.plan import build_handover_plan, with_handover_override, write_handover
from wizard.flow.offer.customer_view import requirements_only
from wizard.flow.offer.revision_labels import is_unchanged_since_sent
from wizard.flow.project.pseudonyms import pseudonymise_project
from wizard.flow.sizing import bundled_sizer
from wizard.model.faults import InputFault
from wizard.model.text import ENGLISH

PAIR = "branch-office"


def changed(changes, name=PAIR):
    return build_handover_plan(plan(name).offer, changes, bundled_sizer())


def test_everything_follows_the_prefix_but_what_was_changed():
    made = changed({"prefix": "172.16.0.0/23", "name": "graz", "corosync.subnet": "192.168.7.0/24", "node-9.name": "x"})
    node = made.machines[1]
    assert [node.name, *(leg.cidr for leg in node.legs)] == [
        "graz-02",
        "172.16.0.3/27",
        "192.168.7.12/24",
        "172.16.0.67/27",
    ]
    assert (made.faults, made.unused) == ((), ("node-9.name",))
    assert pickle.loads(pickle.dumps(made)).entries == made.entries


@pytest.mark.parametrize(
    ("key", "value", "said"),
    [
        ("node-1.production", "10.10.0.12", "conflicts with Node 2"),
        ("node-1.production", "10.10.0.255", "not a valid host address"),
        ("node-2.name", "pve-pbs1", "conflicts with Backup server 1"),
        ("corosync.subnet", "10.10.0.128/25", "conflicts with Production"),
        ("bmc.vlan", "100", "conflicts with Production"),
        ("prefix", "10.0.0.0/28", "too few"),
        ("prefix", "10.0.0.1/16", "is not valid"),
        ("cluster.name", "AUX", "Windows"),
        ("node-2.name", "com1", "Windows"),
        ("dns", "300.1.1.1", "is not valid"),
    ],
)
def test_what_does_not_fit_is_said_at_its_entry_and_nothing_is_written(key, value, said, tmp_path):
    made = changed({key: value})
    assert [one.key for one in made.entries if one.fault] == [key]
    with pytest.raises(InputFault, match=said):
        write_handover(made, tmp_path, ENGLISH)
    assert not list(tmp_path.iterdir())


def test_no_entry_takes_what_a_shell_or_a_path_would_read():
    made, asked = plan(PAIR), project(PAIR)
    for entry in made.entries:
        assert with_handover_override(asked, made, entry.key, f" {entry.value} ").handover == {entry.key: entry.value}
        for wrong in (EVIL, f"{entry.value}\nx", f"{entry.value};x", f"../{entry.value}", f"-{entry.value}"):
            with pytest.raises(InputFault):
                with_handover_override(asked, made, entry.key, wrong)
    assert changed(dict.fromkeys(made.values, EVIL)).values == made.values


def test_they_are_no_part_of_an_offer_or_a_copy():
    named = with_handover_override(project(PAIR), plan(PAIR), "domain", "hidden.example")
    offer = offered(named)
    assert offer == plan(PAIR).offer
    sent = freeze_revision(named, replace(offer, sendable=True), ENGLISH)
    assert sent.handover == named.handover
    assert is_unchanged_since_sent(with_handover_override(sent, plan(PAIR), "domain", ""))
    for copy in (
        offer.project,
        sent.revisions[0],
        pseudonymise_project(sent)[0],
        requirements_only(sent),
        copy_for_new_customer(sent, ENGLISH),
    ):
        assert "hidden.example" not in copy.model_dump_json()


def test_the_command_keeps_changes_and_what_was_filled_in(tmp_path, capsys):
    path, out = tmp_path / "project.json", tmp_path / "out"
    path.write_text(json.dumps(ASKED["disk"]))
    command = ["handover", str(path), "--on", str(DAY)]
    assert main([*command, "--out", str(out), "--set", "name=old"]) == 0
    (out / "machines/old-01/answer.toml").write_text("filled in")
    assert main([*command, "--out", str(out), "--set", "cluster.name=new", "--set", "node-1.name=old-01"]) == 0
    assert [one.read_text() for one in out.glob("machines/old-01/*.bak")] == ["filled in"]
    said = capsys.readouterr().err
    assert ("it has been kept" in said, "old is left over from an earlier plan" in said) == (True, True)
    before = path.read_bytes()
    for wrong in ("node-1.production=10.10.0.1", "nothing=1"):
        assert main([*command, "--set", wrong]) == 2
    assert main([*command, "--built", str(out / "hosts")]) == 2
    assert (main(command), path.read_bytes()) == (0, before)
    assert "cluster.name=new\n" in capsys.readouterr().out


def test_an_extension_is_refused(tmp_path, capsys):
    assert main(["handover", str(EXAMPLES / "server-check.json"), "--out", str(tmp_path), "--language", "en"]) == 2
    assert "Handover files are not available for an extension" in capsys.readouterr().err
