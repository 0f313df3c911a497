"""The files of a hand-over, judged by the programs that read them and against the design."""

import json
import re
import subprocess
import sys
import tomllib
from dataclasses import replace
from pathlib import Path

import pytest
from jsonschema import Draft202012Validator

from tests.handover.designs import ASKED, blocks, commands, files, offered, plan
from tests.heavy_tools import need_checkers, need_tool
from wizard.documents.handover.folder import handover_text_files
from wizard.documents.handover.runbook import wrap_command
from wizard.engine.demand.defaults import resolve_answers
from wizard.engine.drill.simulation import FailureDrill
from wizard.flow.handover.plan import build_handover_plan
from wizard.flow.sizing import bundled_sizer
from wizard.model.project import Project, Topology
from wizard.model.text import ENGLISH
from wizard.persistence.languages import language

HERE = Path(__file__).parent
ANSWER = Draft202012Validator(json.loads((HERE.parent / "data" / "answer.schema.json").read_bytes()))
each = pytest.mark.parametrize("name", ASKED)


def run(*command, **options):
    return subprocess.run(command, input="", capture_output=True, text=True, timeout=120, check=False, **options)


def bash(script, folder):
    if sys.platform != "linux":
        pytest.skip("the commands are for Linux")
    return run(need_tool("bash"), "-c", script, cwd=folder)


def called(ending):
    return [text for name in ASKED for path, text in files(name).items() if path.endswith(ending)]


def ifup(text, folder):
    (folder / "interfaces").write_text(text.replace("source /etc/network/", f"source {folder}/"))
    (folder / "interfaces.d").mkdir(exist_ok=True)
    (folder / "interfaces.d" / "sdn").touch()
    done = run("/usr/bin/python3", "-I", HERE / "unpacked_ifup.py", need_checkers(root=True), folder / "interfaces")
    return done.returncode, done.stderr


def corosync(text, folder):
    """Corosync wants to find itself among the nodes, and a key unless nothing is encrypted."""
    home = need_checkers()
    text = re.sub(r"ring0_addr: \S+", "ring0_addr: 127.0.0.1", text.replace(": 10.", ": 127."), count=1)
    text = text.replace("secauth: on", "crypto_cipher: none\ncrypto_hash: none")
    (folder / "conf").write_text(f"{text}system {{\nstate_dir: {folder}\n}}\nlogging {{\nto_syslog: no\n}}\n")
    libraries = ":".join(str(one) for start in ("", "usr/") for one in home.glob(f"{start}lib/*-linux-*"))
    done = run(home / "usr/sbin/corosync", "-t", "-f", "-c", folder / "conf", env={"LD_LIBRARY_PATH": libraries})
    return done.returncode, done.stderr


def test_every_topology_is_among_the_designs():
    assert {plan(name).offer.topology for name in ASKED} == set(Topology)


def test_ifup_takes_every_kind_of_interfaces_and_no_wrong_one(tmp_path):
    kinds = {re.sub(r"10(\.\d+){3}|#.*|nic\d+", "", text): text for text in called("interfaces")}
    for text in kinds.values():
        status, said = ifup(text, tmp_path)
        assert (status, "interfaces: line" in said) == (0, False), said + text
    good = files("two-sites")["machines/pve-01/interfaces"]
    status, said = ifup(good.replace("802.3ad", "802.3xx").replace("bridge-stp", "bridge-spt"), tmp_path)
    assert (status, "802.3xx" in said, "interfaces: line" in said) == (1, True, True), said


def test_corosync_takes_every_cluster_and_no_wrong_one(tmp_path):
    for text in called("corosync.conf"):
        status, said = corosync(text, tmp_path)
        assert status == 0, said + text
    assert corosync(text.replace("nodeid: 2", "nodeid: 1"), tmp_path)[0] == 8


@each
def test_answers_interfaces_cables_and_inventory_agree(name):
    made, found = plan(name), files(name)
    assert (made.faults, made.unused) == ((), ())
    assert sum(one.count for one in made.offer.design.nodes) == sum(one.bought is not None for one in made.machines)
    for one in made.having("compute", "tie-breaker", "backup", "manager"):
        answer = tomllib.loads(found[f"machines/{one.name}/answer.toml"])
        ANSWER.validate(answer)
        assert f"{one.name} ansible_host={answer['network']['cidr'].split('/')[0]} " in found["inventory.ini"]
        if one.bought is None:
            continue
        interfaces = found[f"machines/{one.name}/interfaces"]
        pinned = sorted(answer["network"]["interface-name-pinning"]["mapping"].values())
        assert pinned == sorted(re.findall(r"iface (nic\d+)", interfaces))
        assert pinned == sorted(re.findall(rf"{one.name} (nic\d+)", found["cables.csv"]))
        assert pinned == sorted(port.name for leg in one.legs for port in leg.ports)
        assert len(one.ports) == sum(ports.count for ports in one.bought.ports)
        assert f"address {answer['network']['cidr']}\n\tgateway {answer['network']['gateway']}\n" in interfaces
        assert interfaces.count("gateway") == 1
    for cluster in made.installations:
        conf = found.get(f"clusters/{cluster.name}/corosync.conf", "votes: 1")
        assert conf.count("votes: 1") == cluster.design.quorum.votes
        assert all(f"--link{n} {address}" in commands(name) for n, address in re.findall(r"ring(.)_addr: (.*)", conf))
        assert len(cluster.monitors) == (cluster.design.quorum.monitors or 0)
    assert sum(len(one.guests) for one in made.installations) == made.offer.assessment.demand.guests


@each
def test_commands_are_shell_without_free_text_or_secret(name, tmp_path):
    found = files(name)
    scripts = [text for _, text in blocks(name)] + [text for path, text in found.items() if path.endswith(".sh")]
    (tmp_path / "all").write_text("".join(f"{{\n{text}}}\n" for text in scripts))
    assert bash("bash -n all", tmp_path).stderr == ""
    assert "EVIL" not in "".join((*scripts, *(text for path, text in found.items() if path[-3:] not in ("csv", ".md"))))
    assert not re.search(r"(?<!\\)(<b>|`x)|^# é", found["runbook.md"], re.MULTILINE)
    assert not any('"=EVIL' in text for text in found.values())
    assert set(re.findall(r"--(?:password|secret-key|client-key) (\S+)", commands(name))) <= {'"$SECRET"'}
    assert found["runbook.md"].count("\n### ") == found["runbook.md"].count("\n- [ ] ")
    german = handover_text_files(plan(name), language("de"))["runbook.md"]
    assert all(text in german for _, text in blocks(name))


def test_a_quoted_word_is_never_broken():
    command = "x" + " --schedule 'sat 08:00' ${A:+--b c}" * 9
    lines = list(wrap_command(command))
    assert all(line.count("'") % 2 == 0 and len(line) < 104 for line in lines)
    assert "\n".join(lines).replace(" \\\n  ", " ") == command


def on_drives(name, machine, word, folder, missing=0):
    """Run the blocks with a word on a mock of a machine's drives; return what Proxmox's programs were called with."""
    made = plan(name)
    kinds = {one.id: one.kind for one in made.catalogue.drives}
    rows = [
        f"/dev/{'nvme' if kinds[one.part] == 'nvme' else 'sd'}{link} disk "
        f"{one.bytes} {int(kinds[one.part] == 'hdd')} {link}"
        for at, one in enumerate(next(one for one in made.machines if one.name == machine).drives[1:])
        for link in (f"taken{at}", *(f"{one.use}{at}-{number}" for number in range(one.count - missing)))
    ]
    (folder / "drives").write_text("\n".join(rows) + "\n")
    (folder / "free-drives").write_text(files(name)["free-drives"])
    mock = """touch calls
    lsblk() { if [ $# = 2 ]; then cat drives
      elif [[ $3 = *taken* ]] || grep -qw -- "$(grep "^$3 " drives | cut -d' ' -f5)" calls
      then echo x gpt; else echo x; fi; }; export -f lsblk
    for p in zpool zfs systemctl pveceph proxmox-backup-manager; do eval "$p() { echo $p \\"\\$@\\" >> calls; }"; done
    """
    text = "".join(text for where, text in blocks(name) if machine in where and word in text)
    done = bash(mock + text.replace("/root/handover", "."), folder)
    assert bool(done.stderr) == bool(missing), done.stderr
    return (folder / "calls").read_text(), sorted(row.split()[-1] for row in rows if "taken" not in row)


@pytest.mark.parametrize(
    ("name", "machine", "word"),
    [("zfs", "pve-01", "zpool create"), ("two-sites", "pve-pbs2", "zpool create"), ("racks", "pve-02", "osd create")],
)
def test_every_bought_drive_is_used_and_none_that_holds_something(name, machine, word, tmp_path):
    calls, bought = on_drives(name, machine, word, tmp_path)
    shared = set(re.findall(r"db_dev /dev/disk/by-id/(\S+)", calls))
    assert sorted([*re.findall(r"(?<!db_dev) /dev/disk/by-id/(\S+)", calls), *shared]) == bought


def test_with_a_drive_missing_no_osd_is_made(tmp_path):
    assert on_drives("two-sites", "pve-01", "osd create", tmp_path, missing=1)[0] == ""


def test_an_image_is_made_only_without_gaps_and_alone_holds_the_hash(tmp_path):
    answer, text = tmp_path / "machines/pve-01/answer.toml", files("disk")["machines/pve-01/answer.toml"]
    answer.parent.mkdir(parents=True)
    (tmp_path / "make-iso").write_text(files("disk")["make-iso"])
    script = """openssl() { echo '$6$a/b$c'; }; proxmox-auto-install-assistant() { [ $# = 2 ] || cp "$6" "$8"; }
    export -f openssl proxmox-auto-install-assistant; TMPDIR=. bash make-iso ve.iso pve-01"""
    for gap, filled in (("*FILL-IN", "*ab"), ('"00:', '"3c:')):
        answer.write_text(text)
        assert "fill in these lines" in bash(script, tmp_path).stderr
        text = text.replace(gap, filled)
    answer.write_text(text)
    assert bash(script, tmp_path).returncode == 0
    assert tomllib.loads((tmp_path / "pve-01.iso").read_text())["global"]["root-password-hashed"] == "$6$a/b$c"
    assert [one.name for one in tmp_path.rglob("*") if one.is_file() and "$6$" in one.read_text()] == ["pve-01.iso"]


@pytest.mark.parametrize(
    ("name", "machine", "command"),
    [
        ("racks", "pve-01", "create-replicated bulk_rule default rack hdd"),
        ("racks", "pve-01", "crush move pve-04 rack=rack_1"),
        ("racks", "pve-01", "pvesm add pbs pbs1 --server 10.10.5."),
        ("racks", "pve-02", "pvecm add 10.10.4.11 --link0 10.10.1.12 --link1 10.10.0.12"),
        ("two-sites", "pve-01", "pool create guests --size 4 --min_size 2"),
        ("two-sites", "pve-tie", "pveceph mon create"),
        ("two-sites", "pve-pbs1", "/datastore/store1/pve DatastoreReader --auth-id 'copy1@pbs!api'"),
        ("two-sites", "pve-pbs1", "sync-job create copy2 --store store1 --ns pve_2"),
        ("replicas", "pve-pbs2", "/datastore/store2/pve DatastoreBackup --auth-id 'copy2@pbs!api'"),
        ("iscsi", "pve-pbs1", '--verify 1 --bind-dn "$BIND_DN" --password "$SECRET"'),
        ("iscsi", "pve-pbs1", "read -rp 'BIND_DN: '"),
        ("far", "pve-tie", "apt install corosync-qnetd"),
        ("straight", "pve-pbs1", "apt install corosync-qnetd"),
        ("straight", "pve-02", "for p in 10.10.2.243 10.10.3.243;"),
        ("iscsi", "pve-05", "for p in 10.10.2.244 10.10.2.243 10.10.3.244 10.10.3.243;"),
        ("vmware-replacement", "pve-01", "--node_id pve-04 --protocol openfabric --ip 10.10.2.14"),
        ("fleet", "pve-s3-01", "--namespace pve-s3 --username 'pve-s3-store1@pbs!api'"),
    ],
)
def test_a_command_runs_where_it_belongs(name, machine, command):
    assert command in commands(name, machine)


@pytest.mark.parametrize("name", ["two-sites", "far"])
def test_stretch_mode_is_entered_as_the_offer_says_and_as_ceph_requires(name):
    assert any("enable_stretch_mode" in one.text.render() for one in plan(name).offer.findings)
    before, after = commands(name).split("ceph mon enable_stretch_mode pve-tie guests_rule datacenter")
    monitors = dict(re.findall(r"set_location (\S+) datacenter=(\S+)", before))
    hosts = dict(re.findall(r"crush move (\S+) datacenter=(\S+)", before))
    assert f"add-bucket {monitors.pop('pve-tie')}" not in before
    assert monitors.items() <= hosts.items()
    assert sorted(monitors.values()) == ["datacenter_1"] * 2 + ["datacenter_2"] * 2
    assert all(word in before for word in ("election_strategy connectivity", "setcrushmap"))
    assert "pveceph pool create" in after
    assert "class" not in files(name)["clusters/pve/crush-rules.txt"]


def test_snapshots_on_a_lun_are_on_only_where_room_was_planned_for_them():
    made = plan("san-reuse")
    made = replace(made, rules=made.rules.with_changes({"lvm.chain.snapshots": 1}))
    assert "--snapshot-as-volume-chain 1" in handover_text_files(made, language("en"))["runbook.md"]
    assert "volume-chain" not in commands("san-reuse")


def test_ha_starts_a_guest_only_where_its_disks_are():
    script = files("replicas")["clusters/pve/guests.sh"]
    for guest in plan("replicas").installations[0].guests:
        ((replica, minutes),) = re.findall(rf"--id {guest.id}-. .* --target (\S+) --schedule '\*/(\d+)'", script)
        (allowed,) = re.findall(rf"--strict 1 --nodes (\S+) --resources \S*:{guest.id}\b", script)
        assert allowed.split(",") == sorted((guest.nodes[0].name, replica))
        assert int(minutes) < 10
    assert "--affinity negative --resources ct:112,ct:113\n" in script
    assert "--strict 1 --nodes pve-01,pve-02,pve-03,pve-04 " in files("two-sites")["clusters/pve/guests.sh"]


def test_guests_and_replicas_are_where_the_drill_has_them():
    made = plan("replicas")
    drill, (cluster,) = (
        FailureDrill(made.offer.design, resolve_answers(made.offer.project, made.rules), made.rules),
        made.installations,
    )
    for node in cluster.nodes:
        taken = {(one.device, name) for one in drill.simulate([node.device]).nodes for name in one.taken_names}
        assert taken == {(one.nodes[1].device, one.name) for one in cluster.guests if one.nodes[0] is node} != set()


def test_a_guest_that_overfills_the_pools_of_its_nodes_is_said():
    made = plan("replicas")
    (cluster,) = made.installations
    large = cluster.guests[0].group.model_copy(update={"disk": cluster.design.storage.usable_bytes})
    made = replace(made, installations=(replace(cluster, guests=(replace(cluster.guests[0], group=large),)),))
    assert handover_text_files(made, language("en"))["runbook.md"].count("Caution") == 2
    assert not any("Caution" in text for text in called("runbook.md"))


@pytest.mark.parametrize("domains", [1, 2])
def test_the_last_tape_job_exports_the_set(domains):
    asked = Project.model_validate(ASKED["nfs"] | {"backup": {"tape": True, "domains": domains}})
    runbook = handover_text_files(build_handover_plan(offered(asked), asked.handover, bundled_sizer()), ENGLISH)[
        "runbook.md"
    ]
    jobs = [line for line in runbook.replace("\\\n", " ").splitlines() if "backup-job create" in line]
    assert ["--export-media-set true" in line for line in jobs] == [False] * (domains - 1) + [True]
    assert "Remove the whole set every week" in " ".join(runbook.split())
