"""The documented commands, run on real files: mostly through ``main``, a few as subprocesses."""

import json
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

from tests.support.commands import run_command
from wizard import __version__
from wizard.model.parts.topology import Topology

EXAMPLES = sorted(Path("templates/examples").glob("*.json"))
PROJECT = Path("tests/data/deals/vmware-replacement.json")


def run_process(*args):
    return subprocess.run(
        [sys.executable, "-m", "wizard", *map(str, args)],
        capture_output=True,
        text=True,
        encoding="utf-8",
        env={**os.environ, "QT_QPA_PLATFORM": "offscreen"},
        timeout=120,
        check=False,
    )


def size_as_json(project, *options):
    result = run_command("size", project, "--json", "--on", "2026-11-22", *options)
    assert result.returncode == 0, result.stderr
    return json.loads(result.stdout)


def write_minimal_project(path, **sections):
    minimal = {
        "format": "rackwright-project/1",
        "workload": {"groups": [{"vcpus": 2, "memory": "4 GiB", "disk": "20 GiB"}]},
    }
    path.write_text(json.dumps({**minimal, **sections}), encoding="utf-8")
    return path


@pytest.mark.slow
def test_cli_module_is_executable():
    result = subprocess.run(
        [sys.executable, "-m", "wizard.cli", "--version"], capture_output=True, encoding="utf-8", check=True
    )
    assert result.stdout.strip() == f"rackwright {__version__}"


@pytest.mark.slow
def test_version_and_help():
    assert run_process("--version").stdout.strip() == f"rackwright {__version__}"
    text = run_command("--help").stdout
    assert all(word in text for word in ("size", "quote", "import", "capacity", "schema", "wizard"))
    for command in ("size", "quote", "import", "capacity", "schema"):
        result = run_command(command, "--help")
        assert result.returncode == 0
        assert len(result.stdout.splitlines()) > 5


@pytest.mark.slow
@pytest.mark.parametrize("project", EXAMPLES, ids=lambda path: path.stem)
def test_every_example_has_a_recommendation(project):
    assessment = size_as_json(project)
    assert assessment["format"] == "rackwright-assessment/1"
    assert assessment["recommended"]
    best = next(topology for topology in assessment["topologies"] if topology["id"] == assessment["recommended"])
    assert best["design"]["price"]["total_net"].count(".") == 1


@pytest.mark.slow
def test_the_assessment_has_the_fields_of_the_contract():
    assessment = size_as_json(PROJECT)
    assert [topology["id"] for topology in assessment["topologies"]] == [str(topology) for topology in Topology]
    assert set(assessment["demand"]) >= {"guests", "vcpus", "memory_bytes", "disk_bytes", "iops", "largest_guest"}
    design = next(topology["design"] for topology in assessment["topologies"] if topology["id"] == "hci-ceph")
    fields = {
        "compute": "failures_tolerated cores_needed cores_available cores_after_failure memory_needed_bytes "
        "memory_available_bytes memory_after_failure_bytes placement_after_failure",
        "storage": "kind copies min_size raw_bytes nominal_bytes usable_bytes needed_bytes limited_by",
        "quorum": "votes needed node_failures_tolerated qdevice tie_breaker",
        "recovery": "rpo_minutes rto_minutes site_loss_survived",
        "power": "typical_watts maximum_watts heat_btu_per_hour rack_units",
        "price": "currency once_net per_year_net years total_net",
    }
    for part, names in fields.items():
        assert set(design[part]) >= set(names.split()), part
    records = {
        "nodes": "site role count platform cpu sockets cores memory_bytes drives ports",
        "networks": "name links gbps dedicated redundancy",
        "bill": "position part text quantity unit_net net per because",
        "findings": "level rule text source",
        "calculations": "key title formula inputs result unit rules",
    }
    for part, names in records.items():
        assert set(design[part][0]) >= set(names.split()), part
    assert set(design["nodes"][0]["drives"][0]) >= {"part", "use", "count", "bytes"}
    assert set(design["nodes"][0]["ports"][0]) >= {"network", "count", "gbps"}
    assert design["compute"]["placement_after_failure"] == "every guest placed"


@pytest.mark.slow
def test_language_option_translates_the_texts():
    english = size_as_json(PROJECT)
    german = size_as_json(PROJECT, "--language", "de")
    assert german["demand"] == english["demand"]
    assert german["topologies"][0]["reasons"][0]["text"] != english["topologies"][0]["reasons"][0]["text"]


@pytest.mark.slow
def test_plain_output_names_the_recommendation():
    result = run_process("size", PROJECT)
    assert result.returncode == 0
    assert f"Recommended: Hyper-converged Ceph ({size_as_json(PROJECT)['recommended']})" in result.stdout


@pytest.mark.slow
def test_quote_writes_both_files(tmp_path):
    result = run_process("quote", PROJECT, "--out", tmp_path / "offer", "--language", "de")
    assert result.returncode == 0, result.stderr
    paths = [Path(line) for line in result.stdout.splitlines()]
    assert [path.suffix for path in paths] == [".pdf", ".xlsx"]
    assert paths[0].read_bytes().startswith(b"%PDF")
    assert all(path.stat().st_size > 10_000 for path in paths)
    assert not list((tmp_path / "offer").glob("*.part"))


def test_capacity_example_from_the_manual_works():
    readme = Path("docs/commands.md").read_text(encoding="utf-8")
    (command,) = re.findall(r"rackwright capacity examples/([\w-]+\.json)", readme)
    result = run_command("capacity", f"templates/layouts/{command}", "--json")
    assert result.returncode == 0, result.stderr
    capacity = json.loads(result.stdout)
    # 3 hosts with 4 drives of 3.84 TB each, and three replicas.
    assert (capacity["raw_bytes"], capacity["nominal_bytes"]) == (46_080_000_000_000, 15_360_000_000_000)
    assert 0 < capacity["usable_bytes"] < capacity["nominal_bytes"]


def test_capacity_of_ceph_and_zfs_layouts(tmp_path):
    ceph = {
        "format": "rackwright-layout/1",
        "storage": "ceph",
        "hosts": [{"name": name, "site": "A", "osds": ["3.84 TB"] * 4} for name in "abcd"],
        "pool": {"kind": "replicated", "copies": 3, "min_size": 2, "copies_per_site": None},
        "lost": {"hosts": [], "osds": [["a", 0]]},
    }
    zfs = {
        "format": "rackwright-layout/1",
        "storage": "zfs",
        "layout": "raidz2",
        "disks": 6,
        "vdevs": 1,
        "disk": "3.84 TB",
        "volblocksize_kib": 16,
    }
    names = {"ceph": "raw nominal ideal balanced nearfull usable", "zfs": "raw pool zvol usable"}
    for kind, layout in (("ceph", ceph), ("zfs", zfs)):
        path = tmp_path / f"{kind}.json"
        path.write_text(json.dumps(layout), encoding="utf-8")
        capacity = json.loads(run_command("capacity", path, "--json").stdout)
        sizes = [capacity[f"{name}_bytes"] for name in names[kind].split()]
        assert all(isinstance(size, int) for size in sizes)
        assert sizes == sorted(sizes, reverse=True)
        assert capacity["limited_by"]


@pytest.mark.slow
@pytest.mark.parametrize("name", ["project", "assessment", "layout", "import", "bill"])
def test_schema_command_prints_a_json_schema(name):
    schema = json.loads(run_command("schema", name).stdout)
    assert schema["$schema"].startswith("https://json-schema.org/")


@pytest.mark.parametrize(
    ("parts", "lines"),
    [
        ({"workload": {"groups": [{"vcpus": 2, "memory": "4 Gxb", "disk": 0}]}}, ["workload.groups.0.memory"]),
        ({"workload": {"groups": []}}, ["workload.groups"]),
        ({"custmer": {}}, ["custmer", "customer"]),
        ({"budget": {"net": 12.5}}, ["budget.net"]),
        ({"format": "rackwright-project/9"}, ["rackwright-project/1"]),
        ({"sites": [{"name": "A"}], "site_links": [{"between": ["A", "B"]}]}, ["site_links.0.between"]),
    ],
)
def test_invalid_project_fields_are_named_in_the_error(tmp_path, parts, lines):
    path = write_minimal_project(tmp_path / "project.json", **parts)
    result = run_command("size", path, "--json")
    assert result.returncode == 2
    assert str(path) in result.stderr
    assert all(line in result.stderr for line in lines)
    assert "Traceback" not in result.stderr
    assert not result.stdout


@pytest.mark.parametrize("content", [b"", b"{", b"\xff\xfe\x00", b"[" * 100_000, b'{"format": NaN}', b"null"])
def test_malformed_files_are_rejected_without_a_traceback(tmp_path, content):
    path = tmp_path / "broken.json"
    path.write_bytes(content)
    for args in (("size", path), ("quote", path, "--out", tmp_path), ("capacity", path)):
        result = run_command(*args)
        assert result.returncode == 2, args
        assert "Traceback" not in result.stderr
        assert result.stderr.count("\n") >= 1


@pytest.mark.slow
def test_a_missing_file_is_reported(tmp_path):
    for args in (("size", tmp_path / "no.json"), ("import", tmp_path / "no.xlsx"), (tmp_path / "no.json",)):
        result = run_process(*args)
        assert result.returncode == 2
        assert "no." in result.stderr
        assert "Traceback" not in result.stderr


@pytest.mark.slow
def test_an_unwritable_folder_is_reported(tmp_path):
    blocked = tmp_path / "file"
    blocked.write_text("", encoding="utf-8")
    result = run_command("quote", PROJECT, "--out", blocked / "offer")
    assert result.returncode == 2
    assert str(blocked) in result.stderr


@pytest.mark.slow
def test_a_custom_catalogue_replaces_the_bundled_one(tmp_path):
    catalogue = json.loads(Path("resources/catalogue/indicative-2026-11.json").read_text(encoding="utf-8"))
    catalogue["label"] = "Beispielhändler, Preisliste 1"
    catalogue["indicative"] = False
    for group in ("platforms", "cpus", "memory"):
        for part in catalogue[group]:
            part["price"]["net"] = f"{float(part['price']['net']) * 2:.2f}"
    path = tmp_path / "own.json"
    path.write_text(json.dumps(catalogue), encoding="utf-8")
    bundled = size_as_json(PROJECT)
    custom = size_as_json(PROJECT, "--catalogue", path)
    assert custom["catalogue_label"] == catalogue["label"]
    assert float(recommended_total(custom)) > float(recommended_total(bundled))
    assert custom["fingerprint"] != bundled["fingerprint"]


def recommended_total(assessment):
    best = next(topology for topology in assessment["topologies"] if topology["id"] == assessment["recommended"])
    return best["design"]["price"]["total_net"]


@pytest.mark.slow
def test_price_expiry_depends_on_the_given_date():
    early, late = (
        json.loads(run_command("size", PROJECT, "--json", "--on", day).stdout) for day in ("2026-10-01", "2030-01-01")
    )

    def count_stale_lines(assessment):
        best = next(topology for topology in assessment["topologies"] if topology["id"] == assessment["recommended"])
        return sum(line["price_stale"] for line in best["design"]["bill"])

    assert count_stale_lines(late) > count_stale_lines(early)
    assert recommended_total(early) == recommended_total(late)
    assert early["fingerprint"] == late["fingerprint"]


@pytest.mark.slow
def test_from_an_inventory_to_an_offer(tmp_path):
    folder = tmp_path / "export"
    folder.mkdir()
    (folder / "RVTools_tabvInfo.csv").write_text(
        "VM,Powerstate,Template,CPUs,Memory,Provisioned MiB,In Use MiB,Total disk capacity MiB,VM UUID,VI SDK UUID\n"
        + "".join(
            f"vm-{n},poweredOn,False,{1 + n % 4},{4096 * (1 + n % 3)},{51200 + n},{2048},{40960 + n},u{n},vc\n"
            for n in range(60)
        )
        + "golden,poweredOff,True,2,4096,40960,2048,40960,t1,vc\n",
        encoding="utf-8",
    )
    project = tmp_path / "project.json"
    inventory = json.loads(run_process("import", folder, "--out", project, "--json").stdout)
    assert inventory["totals"]["guests"] == 60
    assert inventory["excluded"]["template"] == 1
    demand = size_as_json(project)["demand"]
    assert demand["guests"] == 60
    assert demand["vcpus"] == inventory["totals"]["vcpus"]
    assert demand["memory_bytes"] == inventory["totals"]["memory_bytes"]
    assert demand["disk_bytes"] == sum((40960 + n) * 2**20 for n in range(60))
    result = run_command("quote", project, "--out", tmp_path / "offer")
    assert result.returncode == 0, result.stderr
    assert len(result.stdout.splitlines()) == 2


@pytest.mark.slow
def test_explore_adds_alternatives_and_open_assumptions(tmp_path):
    shop = {"groups": [{"count": 60, "vcpus": 4, "memory": "16 GiB", "disk": "200 GiB"}]}
    project = write_minimal_project(tmp_path / "shop.json", workload=shop)
    assert size_as_json(project)["exploration"] is None
    exploration = size_as_json(project, "--explore")["exploration"]
    assert set(exploration) >= {"variants", "assumptions", "recommended"}
    assert all(variant["figures"]["total_net"].count(".") == 1 for variant in exploration["variants"])
    lines = run_command("size", project, "--explore", "--language", "de").stdout
    assert "\nAlternativen:\n" in lines
    assert "\nOffene Annahmen" in lines
    assert "Alternativen:" not in run_command("size", project, "--language", "de").stdout


@pytest.mark.slow
def test_quote_writes_the_bill_for_other_systems(tmp_path):
    result = run_command("quote", PROJECT, "--out", tmp_path / "offer", "--formats", "json,csv")
    assert result.returncode == 0, result.stderr
    paths = [Path(line) for line in result.stdout.splitlines()]
    assert [path.suffix for path in paths] == [".json", ".csv"]
    bill = json.loads(paths[0].read_text(encoding="utf-8"))
    assert bill["format"] == "rackwright-bill/1"
    assert bill["total_net"] == recommended_total(size_as_json(PROJECT))
    assert run_command("quote", PROJECT, "--out", tmp_path, "--formats", "odt").returncode == 2


@pytest.mark.slow
def test_price_list_becomes_a_catalogue_usable_for_sizing(tmp_path):
    list_path = tmp_path / "list.csv"
    list_path.write_text("Part;Net price\nepyc-4245p;111,11\nno-such-part;5\n", encoding="utf-8")
    catalogue_path = tmp_path / "own.json"
    result = run_command("prices", list_path, "--out", catalogue_path, "--on", "2026-11-22")
    assert result.returncode == 0, result.stderr
    assert "row 3, no-such-part: the catalogue has no part “no-such-part” (kept for the search)" in result.stdout
    assert size_as_json(PROJECT, "--catalogue", catalogue_path)["catalogue_label"].startswith("list.csv")
    refused = run_command("prices", list_path, "--out", catalogue_path, "--currency", "euro")
    assert (refused.returncode, "currency" in refused.stderr) == (2, True)


@pytest.mark.slow
def test_blocked_bid_writes_only_a_checklist_or_a_draft(tmp_path):
    list_path = tmp_path / "list.csv"
    list_path.write_text("No;Class;Requirement;Answer\n1;A;At least 3 servers;\n2;A;Certified;\n", encoding="utf-8")
    result = run_command("tender", PROJECT, "--requirements", list_path, "--out", tmp_path / "bid", "--language", "en")
    assert result.returncode == 2
    assert "Exclusion criterion 2: not answered" in result.stderr
    assert [Path(line).name for line in result.stdout.splitlines()] == ["checklist.txt"]
    drafted = run_command(
        "tender", PROJECT, "--requirements", list_path, "--out", tmp_path / "bid", "--language", "en", "--draft"
    )
    assert len(drafted.stdout.splitlines()) == 4
    (filled,) = (tmp_path / "bid" / "draft").glob("*.csv")
    assert filled.read_text(encoding="utf-8").splitlines()[1] == "1;A;At least 3 servers;fulfilled"


@pytest.mark.slow
def test_sent_revision_is_frozen_and_the_next_lists_the_changes(tmp_path):
    project = write_minimal_project(tmp_path / "p.json", offer={"vendor": "Muster IT KG"})
    result = run_command("quote", project, "--out", tmp_path, "--formats", "json", "--send", "--on", "2026-11-22")
    assert result.returncode == 0, result.stderr
    saved = json.loads(project.read_text(encoding="utf-8"))
    (revision,) = saved["revisions"]
    assert (revision["label"], revision["date"]) == ("A", "2026-11-22")
    refused = run_command("quote", project, "--out", tmp_path, "--formats", "json", "--send", "--on", "2026-11-23")
    assert (refused.returncode, "nothing has changed" in refused.stderr) == (2, True)
    saved["workload"]["groups"][0]["count"] = 400
    project.write_text(json.dumps(saved), encoding="utf-8")
    result = run_command("quote", project, "--out", tmp_path, "--formats", "json,pdf", "--on", "2026-11-22")
    assert result.returncode == 0, result.stderr
    bill = json.loads(Path(result.stdout.splitlines()[0]).read_text(encoding="utf-8"))
    assert (bill["revision"], bill["number"]) == ("B", revision["number"])
    from tests.support.documents.reading import pdf_text

    text = pdf_text(Path(result.stdout.splitlines()[1]).read_bytes())
    assert "Changes since revision A" in text
    assert "400 VMs" in text.partition("What has changed")[2][:200]


@pytest.mark.slow
def test_messages_are_utf8_whatever_the_consoles_encoding(monkeypatch):
    monkeypatch.setenv("PYTHONIOENCODING", "cp1252")
    assert "Größe.json" in run_process("size", "Größe.json").stderr
