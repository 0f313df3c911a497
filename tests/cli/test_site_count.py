"""``--sites N`` and ``--branches N``."""

from itertools import pairwise

import pytest

from tests.support.days import DAY
from tests.support.documents.reading import pdf_text
from wizard.cli import main
from wizard.persistence.projects import read_project


@pytest.fixture
def vms(tmp_path):
    path = tmp_path / "vms.csv"
    path.write_text("Name,Count,vCPU,Memory GiB,Disk GiB\nServers,12,4,12,150\n", encoding="utf-8")
    return [str(path), "--on", str(DAY)]


def total_in(output):
    return next(line for line in output.splitlines() if line.startswith("Price:")).split()[1]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("flags", "sites"),
    [
        ("--sites 3", [("data", 1)] * 3),
        ("--sites 4", [("data", 1), ("branch", 3)]),
        ("--sites standby --branches 2", [("data", 1), ("standby", 1), ("branch", 2)]),
        ("--branches 1", [("data", 1), ("branch", 1)]),
    ],
)
def test_a_number_of_sites_is_a_core_and_branches(vms, tmp_path, flags, sites):
    assert main(["size", *vms, "--json", *flags.split(), "--save-as", str(tmp_path / "p.rackwright")]) == 0
    assert [(site.role, site.count) for site in read_project(tmp_path / "p.rackwright").sites] == sites


@pytest.mark.slow
def test_each_reading_costs_what_its_flags_give(vms, capsys):
    assert main(["size", *vms, "--brief", "--sites", "4"]) == 0
    lines = capsys.readouterr().out.split("Designs for 4 sites")[1].splitlines()
    readings = {flags: priced for flags, priced in pairwise(lines) if "--sites" in flags}
    assert len(readings) == 5
    for flags, priced in readings.items():
        assert main(["size", *vms, "--brief", *flags.split()]) == 0
        assert total_in(capsys.readouterr().out) == priced.split()[0], flags


@pytest.mark.slow
def test_the_assumed_vms_of_a_branch_reach_the_document_and_can_be_changed(vms, tmp_path, capsys):
    flags = ["--branches", "2", "--set", "workload.groups.1.count=4", "--document", "bill"]
    assert main(["quote", *vms, *flags, "--out", str(tmp_path / "out")]) == 0
    (pdf,) = (tmp_path / "out").glob("*.pdf")
    assert "At each branch, we assume 4 VMs with 2 vCPUs" in " ".join(pdf_text(pdf.read_bytes()).split())
    assert "--set workload.groups.1.count" in capsys.readouterr().err


def test_branches_are_not_counted_twice(vms, capsys):
    assert main(["size", *vms, "--sites", "5", "--branches", "2"]) == 2
    assert "already includes the branches" in capsys.readouterr().err
