"""A mistake on the command line gets one line that helps, and a script can ask for a strict exit status."""

import json
import subprocess

import pytest

from tests.support.commands import run_command
from tests.support.heavy_tools import need_tool
from wizard.model.parts.topology import Topology

GROUP = {"count": 6, "vcpus": 2, "memory": "8 GiB", "disk": "50 GiB"}


def write_project(folder, **sections):
    path = folder / "deal.rackwright"
    path.write_text(
        json.dumps({"format": "rackwright-project/1", "workload": {"groups": [GROUP]}, **sections}), encoding="utf-8"
    )
    return path


@pytest.mark.parametrize(
    ("arguments", "help_text"),
    [
        ("sise a.rackwright", "did you mean size?"),
        ("qoute", "did you mean quote?"),
        ("size a.rackwright --jsn", "did you mean --json?"),
        ("quote a.rackwright --out o --topology ceph", ", ".join(Topology)),
        ("quote a.rackwright --out o --formats word", "pdf, xlsx"),
        ("size a.rackwright --on 31.1.2027", "YYYY-MM-DD"),
        ("quote a.rackwright", "--out"),
    ],
)
def test_a_mistake_gets_one_helpful_line(arguments, help_text):
    result = run_command(*arguments.split())
    assert (result.returncode, result.stdout, result.stderr.count("\n")) == (2, "", 1)
    assert help_text in result.stderr


def test_a_missing_project_is_not_taken_for_a_command():
    assert "did you mean" not in run_command("customer.rackwright").stderr


def test_without_a_display_the_wizard_names_the_commands(monkeypatch):
    monkeypatch.setattr("sys.platform", "linux")
    for name in ("DISPLAY", "WAYLAND_DISPLAY", "QT_QPA_PLATFORM"):
        monkeypatch.delenv(name, raising=False)
    result = run_command()
    assert (result.returncode, "needs a display" in result.stderr) == (2, True)


def test_unknown_counts_of_a_list_are_left_out(tmp_path):
    path = tmp_path / "vms.csv"
    path.write_text("Name,Count,vCPU,RAM GB,Disk GB\nweb,10,2,8,80\n", encoding="utf-8")
    assert run_command("import", path).stdout.splitlines()[1:3] == [
        "10 VMs from 1 row",
        "20 vCPUs, 80 GiB memory, 800 GiB provisioned",
    ]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("sections", "cause"),
    [
        ({}, ""),
        ({"workload": {"groups": [{**GROUP, "memory": "60 TiB"}]}}, "No topology meets every requirement"),
    ],
)
def test_only_a_strict_size_fails_if_nothing_fits(tmp_path, sections, cause):
    path = write_project(tmp_path, **sections)
    lenient = run_command("size", path, "--json")
    strict = run_command("size", path, "--json", "--strict")
    assert (lenient.returncode, strict.returncode) == (0, 2 if cause else 0)
    assert strict.stdout == lenient.stdout
    assert cause in strict.stderr


@pytest.mark.slow
def test_a_strict_size_names_the_blockers_of_fixed_hardware(tmp_path):
    design = json.loads(run_command("size", write_project(tmp_path), "--json").stdout)["chosen"]
    grown = {"groups": [{**GROUP, "count": 200}]}
    result = run_command(
        "size", write_project(tmp_path, workload=grown, configuration=design["configuration"]), "--strict", "--brief"
    )
    assert (result.returncode, "memory" in result.stderr.lower()) == (2, True)


@pytest.mark.posix
@pytest.mark.parametrize(
    ("typed", "completed"),
    [
        ("si", "size"),
        ("size --st", "--strict"),
        ("quote --topology str", "stretch-ceph"),
        ("size de", "deal.rackwright"),
    ],
)
def test_bash_completes(tmp_path, typed, completed):
    need_tool("bash")
    write_project(tmp_path)
    script = run_command("--print-completion", "bash").stdout
    script += (
        f"\nCOMP_WORDS=(rackwright {typed}); COMP_CWORD={len(typed.split())}; _shtab_rackwright; echo ${{COMPREPLY[@]}}"
    )
    result = subprocess.run(["bash"], input=script, cwd=tmp_path, capture_output=True, encoding="utf-8", check=True)
    assert result.stdout.split() == [completed]


def test_zsh_gets_a_completion_function():
    assert run_command("--print-completion", "zsh").stdout.startswith("#compdef rackwright")
