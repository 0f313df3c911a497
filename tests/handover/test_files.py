"""Handover files, validated with the programs that read them and against the design."""

import json
import re
import tomllib
from dataclasses import replace

import pytest
from jsonschema import Draft202012Validator

from tests.support.handover.designs import (
    PROJECT_DATA,
    cached_plan,
    command_blocks,
    handover_files,
    runbook_commands,
    size_and_offer,
)
from tests.support.handover.shell import run_bash, run_command
from tests.support.heavy_tools import need_checkers
from tests.support.paths import DATA, SUPPORT
from wizard.engine.drill.simulation import FailureDrill
from wizard.engine.requirements.defaults import resolve_answers
from wizard.flow.sizing import bundled_sizer
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.documents.runbook import wrap_command
from wizard.handover.installation.plan import build_handover_plan
from wizard.handover.writing import handover_warnings
from wizard.model.inputs.project import Project
from wizard.model.parts.topology import Topology
from wizard.model.values.text import ENGLISH
from wizard.persistence.languages import language

ANSWER_VALIDATOR = Draft202012Validator(json.loads((DATA / "answer.schema.json").read_bytes()))
for_each_design = pytest.mark.parametrize("name", PROJECT_DATA)


def files_ending_with(suffix):
    return [text for name in PROJECT_DATA for path, text in handover_files(name).items() if path.endswith(suffix)]


def run_ifup(text, folder):
    (folder / "interfaces").write_text(text.replace("source /etc/network/", f"source {folder}/"), encoding="utf-8")
    (folder / "interfaces.d").mkdir(exist_ok=True)
    (folder / "interfaces.d" / "sdn").touch()
    result = run_command(
        "/usr/bin/python3",
        "-I",
        SUPPORT / "handover" / "unpacked_ifup.py",
        need_checkers(root=True),
        folder / "interfaces",
    )
    return result.returncode, result.stderr


def run_corosync(text, folder):
    """Check a configuration. Corosync needs a local node address, and a key unless encryption is off."""
    home = need_checkers()
    text = re.sub(r"ring0_addr: \S+", "ring0_addr: 127.0.0.1", text.replace(": 10.", ": 127."), count=1)
    text = text.replace("secauth: on", "crypto_cipher: none\ncrypto_hash: none")
    (folder / "conf").write_text(
        f"{text}system {{\nstate_dir: {folder}\n}}\nlogging {{\nto_syslog: no\n}}\n", encoding="utf-8"
    )
    libraries = ":".join(str(path) for prefix in ("", "usr/") for path in home.glob(f"{prefix}lib/*-linux-*"))
    result = run_command(
        home / "usr/sbin/corosync", "-t", "-f", "-c", folder / "conf", env={"LD_LIBRARY_PATH": libraries}
    )
    return result.returncode, result.stderr


@pytest.mark.slow
def test_every_topology_is_among_the_designs():
    assert {cached_plan(name).offer.topology for name in PROJECT_DATA} == set(Topology)


@pytest.mark.slow
def test_ifup_accepts_generated_interfaces_and_rejects_invalid_ones(tmp_path):
    kinds = {re.sub(r"10(\.\d+){3}|#.*|nic\d+", "", text): text for text in files_ending_with("interfaces")}
    for text in kinds.values():
        status, stderr = run_ifup(text, tmp_path)
        assert (status, "interfaces: line" in stderr) == (0, False), stderr + text
    good = handover_files("two-sites")["machines/pve-01/interfaces"]
    status, stderr = run_ifup(good.replace("802.3ad", "802.3xx").replace("bridge-stp", "bridge-spt"), tmp_path)
    assert (status, "802.3xx" in stderr, "interfaces: line" in stderr) == (1, True, True), stderr


@pytest.mark.slow
def test_corosync_accepts_generated_configs_and_rejects_invalid_ones(tmp_path):
    for text in files_ending_with("corosync.conf"):
        status, stderr = run_corosync(text, tmp_path)
        assert status == 0, stderr + text
    assert run_corosync(text.replace("nodeid: 2", "nodeid: 1"), tmp_path)[0] == 8


@pytest.mark.sweep
@for_each_design
def test_answers_interfaces_cables_and_inventory_agree(name):
    plan = cached_plan(name)
    files = handover_files(name)
    assert (plan.faults, plan.unused) == ((), ())
    assert sum(node_set.count for node_set in plan.offer.design.nodes) == sum(
        machine.bought is not None for machine in plan.machines
    )
    for machine in plan.having("compute", "tie-breaker", "backup", "manager"):
        answer = tomllib.loads(files[f"machines/{machine.name}/answer.toml"])
        ANSWER_VALIDATOR.validate(answer)
        assert f"{machine.name} ansible_host={answer['network']['cidr'].split('/')[0]} " in files["inventory.ini"]
        if machine.bought is None:
            continue
        interfaces = files[f"machines/{machine.name}/interfaces"]
        pinned = sorted(answer["network"]["interface-name-pinning"]["mapping"].values())
        assert pinned == sorted(re.findall(r"iface (nic\d+)", interfaces))
        assert pinned == sorted(re.findall(rf"{machine.name} (nic\d+)", files["cables.csv"]))
        assert pinned == sorted(port.name for leg in machine.legs for port in leg.ports)
        assert len(machine.ports) == sum(ports.count for ports in machine.bought.ports)
        assert f"address {answer['network']['cidr']}\n\tgateway {answer['network']['gateway']}\n" in interfaces
        assert interfaces.count("gateway") == 1
    for cluster in plan.installations:
        conf = files.get(f"clusters/{cluster.name}/corosync.conf", "votes: 1")
        assert conf.count("votes: 1") == cluster.design.quorum.votes
        assert all(
            f"--link{n} {address}" in runbook_commands(name) for n, address in re.findall(r"ring(.)_addr: (.*)", conf)
        )
        assert len(cluster.monitors) == (cluster.design.quorum.monitors or 0)
    assert sum(len(cluster.guests) for cluster in plan.installations) == plan.offer.assessment.demand.guests


@pytest.mark.slow
@for_each_design
def test_commands_are_valid_shell_without_free_text_or_secrets(name, tmp_path):
    files = handover_files(name)
    scripts = [text for _, text in command_blocks(name)] + [
        text for path, text in files.items() if path.endswith(".sh")
    ]
    (tmp_path / "all").write_text("".join(f"{{\n{text}}}\n" for text in scripts), encoding="utf-8")
    assert run_bash("bash -n all", tmp_path).stderr == ""
    assert "EVIL" not in "".join((*scripts, *(text for path, text in files.items() if path[-3:] not in ("csv", ".md"))))
    assert not re.search(r"(?<!\\)(<b>|`x)|^# é", files["runbook.md"], re.MULTILINE)
    assert not any('"=EVIL' in text for text in files.values())
    assert set(re.findall(r"--(?:password|secret-key|client-key) (\S+)", runbook_commands(name))) <= {'"$SECRET"'}
    assert files["runbook.md"].count("\n### ") == files["runbook.md"].count("\n- [ ] **")
    german = handover_text_files(cached_plan(name), language("de"))["runbook.md"]
    assert all(text in german for _, text in command_blocks(name))


def test_a_quoted_word_is_never_broken():
    command = "x" + " --schedule 'sat 08:00' ${A:+--b c}" * 9
    lines = list(wrap_command(command))
    assert all(line.count("'") % 2 == 0 and len(line) < 104 for line in lines)
    assert "\n".join(lines).replace(" \\\n  ", " ") == command


def run_on_mock_drives(name, machine, keyword, folder, missing=0):
    """Run the blocks containing ``keyword`` on mock drives; return the logged calls and the free drives."""
    plan = cached_plan(name)
    kinds = {drive.id: drive.kind for drive in plan.catalogue.drives}
    rows = [
        f"/dev/{'nvme' if kinds[drive_set.part] == 'nvme' else 'sd'}{link} disk "
        f"{drive_set.bytes} {int(kinds[drive_set.part] == 'hdd')} {link}"
        for index, drive_set in enumerate(
            next(candidate for candidate in plan.machines if candidate.name == machine).drives[1:]
        )
        for link in (
            f"taken{index}",
            *(f"{drive_set.use}{index}-{number}" for number in range(drive_set.count - missing)),
        )
    ]
    (folder / "drives").write_text("\n".join(rows) + "\n", encoding="utf-8")
    (folder / "free-drives").write_text(handover_files(name)["free-drives"], encoding="utf-8")
    mock = """touch calls
    lsblk() { if [ $# = 2 ]; then cat drives
      elif [[ $3 = *taken* ]] || grep -qw -- "$(grep "^$3 " drives | cut -d' ' -f5)" calls
      then echo x gpt; else echo x; fi; }; export -f lsblk
    for p in zpool zfs systemctl pveceph proxmox-backup-manager; do eval "$p() { echo $p \\"\\$@\\" >> calls; }"; done
    """
    text = "".join(text for where, text in command_blocks(name) if machine in where and keyword in text)
    result = run_bash(mock + text.replace("/root/handover", "."), folder)
    assert bool(result.stderr) == bool(missing), result.stderr
    return (folder / "calls").read_text(encoding="utf-8"), sorted(row.split()[-1] for row in rows if "taken" not in row)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "machine", "word"),
    [("zfs", "pve-01", "zpool create"), ("two-sites", "pve-pbs2", "zpool create"), ("racks", "pve-02", "osd create")],
)
def test_all_purchased_drives_and_no_occupied_ones_are_used(name, machine, word, tmp_path):
    calls, bought = run_on_mock_drives(name, machine, word, tmp_path)
    shared = set(re.findall(r"db_dev /dev/disk/by-id/(\S+)", calls))
    assert sorted([*re.findall(r"(?<!db_dev) /dev/disk/by-id/(\S+)", calls), *shared]) == bought


def test_no_osd_is_created_if_a_drive_is_missing(tmp_path):
    assert run_on_mock_drives("two-sites", "pve-01", "osd create", tmp_path, missing=1)[0] == ""


def test_iso_needs_placeholders_filled_and_alone_holds_the_hash(tmp_path):
    answer = tmp_path / "machines/pve-01/answer.toml"
    text = handover_files("disk")["machines/pve-01/answer.toml"]
    answer.parent.mkdir(parents=True)
    (tmp_path / "make-iso").write_text(handover_files("disk")["make-iso"], encoding="utf-8")
    script = """openssl() { echo '$6$a/b$c'; }; proxmox-auto-install-assistant() { [ $# = 2 ] || cp "$6" "$8"; }
    export -f openssl proxmox-auto-install-assistant; TMPDIR=. bash make-iso ve.iso pve-01"""
    for placeholder, value in (("*FILL-IN", "*ab"), ('"00:', '"3c:')):
        answer.write_text(text, encoding="utf-8")
        assert "fill in these lines" in run_bash(script, tmp_path).stderr
        text = text.replace(placeholder, value)
    answer.write_text(text, encoding="utf-8")
    assert run_bash(script, tmp_path).returncode == 0
    assert (
        tomllib.loads((tmp_path / "pve-01.iso").read_text(encoding="utf-8"))["global"]["root-password-hashed"]
        == "$6$a/b$c"
    )
    assert [
        path.name for path in tmp_path.rglob("*") if path.is_file() and "$6$" in path.read_text(encoding="utf-8")
    ] == ["pve-01.iso"]


@pytest.mark.parametrize(
    ("name", "machine", "command"),
    [
        ("racks", "pve-01", "create-replicated bulk_rule default rack hdd"),
        ("racks", "pve-01", "crush move pve-04 rack=rack_1"),
        ("racks", "pve-01", "pvesm add pbs pbs1 --server 10.10.5."),
        ("racks", "pve-02", "pvecm add 10.10.4.11 --link0 10.10.1.12 --link1 10.10.0.12"),
        ("two-sites", "pve-01", "pool create guests --size 4 --min_size 2"),
        ("two-sites", "pve-tie", "pveceph mon create"),
        ("two-sites", "pve-tie", "pveceph install --repository enterprise --version tentacle"),
        ("two-sites", "pve-pbs1", "/datastore/store1/pve DatastoreReader --auth-id 'copy1@pbs!api'"),
        ("two-sites", "pve-pbs1", "sync-job create copy2 --store store1 --ns pve_2"),
        ("replicas", "pve-pbs2", "/datastore/store2/pve DatastoreBackup --auth-id 'copy2@pbs!api'"),
        ("iscsi", "pve-pbs1", '--verify 1 --bind-dn "$BIND_DN" --password "$SECRET"'),
        ("iscsi", "pve-pbs1", "read -rp 'BIND_DN: '"),
        ("far", "pve-tie", "apt install corosync-qnetd"),
        ("straight", "pve-pbs1", "apt install corosync-qnetd"),
        ("straight", "pve-02", "for p in 10.10.2.243 10.10.3.243;"),
        ("iscsi", "pve-05", "for p in 10.10.2.244 10.10.2.243 10.10.3.244 10.10.3.243;"),
        ("mesh", "pve-01", "--node_id pve-04 --protocol openfabric --ip 10.10.2.14"),
        ("fleet", "pve-s3-01", "--namespace pve-s3 --username 'pve-s3-store1@pbs!api'"),
    ],
)
def test_command_runs_on_the_right_machine(name, machine, command):
    assert command in runbook_commands(name, machine)


@pytest.mark.parametrize("name", ["two-sites", "far"])
def test_stretch_mode_setup_matches_the_offer_and_ceph_requirements(name):
    assert any("enable_stretch_mode" in finding.text.render() for finding in cached_plan(name).offer.findings)
    before, after = runbook_commands(name).split("ceph mon enable_stretch_mode pve-tie guests_rule datacenter")
    monitors = dict(re.findall(r"set_location (\S+) datacenter=(\S+)", before))
    hosts = dict(re.findall(r"crush move (\S+) datacenter=(\S+)", before))
    assert f"add-bucket {monitors.pop('pve-tie')}" not in before
    assert monitors.items() <= hosts.items()
    assert sorted(monitors.values()) == ["datacenter_1"] * 2 + ["datacenter_2"] * 2
    assert all(word in before for word in ("election_strategy connectivity", "setcrushmap"))
    assert "pveceph pool create" in after
    assert "class" not in handover_files(name)["clusters/pve/crush-rules.txt"]


def test_lun_snapshots_are_enabled():
    assert "--snapshot-as-volume-chain 1" in runbook_commands("san-reuse")


def test_replication_runs_within_the_rpo():
    (minutes,) = re.findall(r"SCHEDULE='\*/(\d+)'", handover_files("replicas")["clusters/pve/guests.sh"])
    assert int(minutes) < 10


def test_guest_and_replica_placement_matches_the_drill():
    plan = cached_plan("replicas")
    drill = FailureDrill(plan.offer.design, resolve_answers(plan.offer.project, plan.rules), plan.rules)
    (cluster,) = plan.installations
    for node in cluster.nodes:
        failovers = {
            (survivor.device, name) for survivor in drill.simulate([node.device]).nodes for name in survivor.taken_names
        }
        assert (
            failovers
            == {(guest.nodes[1].device, guest.name) for guest in cluster.guests if guest.nodes[0] is node}
            != set()
        )


def test_guest_that_overfills_its_node_pools_gets_a_warning():
    plan = cached_plan("replicas")
    (cluster,) = plan.installations
    large = cluster.guests[0].group.model_copy(update={"disk": cluster.design.storage.usable_bytes})
    plan = replace(plan, installations=(replace(cluster, guests=(replace(cluster.guests[0], group=large),)),))
    assert handover_text_files(plan, language("en"))["runbook.md"].count("Caution") == 2
    assert not any("Caution" in text for text in files_ending_with("runbook.md"))


@pytest.mark.parametrize("domains", [1, 2])
def test_the_last_tape_job_exports_the_set(domains):
    project = Project.model_validate(PROJECT_DATA["nfs"] | {"backup": {"tape": True, "domains": domains}})
    runbook = handover_text_files(
        build_handover_plan(size_and_offer(project), project.handover, bundled_sizer()), ENGLISH
    )["runbook.md"]
    jobs = [line for line in runbook.replace("\\\n", " ").splitlines() if "backup-job create" in line]
    assert ["--export-media-set true" in line for line in jobs] == [False] * (domains - 1) + [True]
    assert "Remove the whole set every week" in " ".join(runbook.split())


def test_guests_without_room_are_reported_instead_of_overfilling_a_node(tmp_path):
    offer = cached_plan("replicas").offer
    nodes = tuple(replace(node_set, guest_memory_bytes=20 * 2**30) for node_set in offer.design.nodes)
    plan = build_handover_plan(replace(offer, sized=replace(offer.design, nodes=nodes)), {}, bundled_sizer())
    (cluster,) = plan.installations
    assert len(cluster.guests) == 2 * len(cluster.nodes)
    assert len(cluster.guests) + len(cluster.unplaced) == len(cached_plan("replicas").installations[0].guests)
    assert str(next(handover_warnings(plan, tmp_path))).startswith("No node has capacity for")
    assert handover_text_files(plan, language("en"))
