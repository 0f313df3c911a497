"""Sections and the machines that they describe.

The design of ``test_wording`` has 4 nodes with 64 cores and 768 GiB each, 29 TB usable, and a smaller backup server.
"""

from __future__ import annotations

from collections import Counter
from pathlib import Path

import pytest

from tests.support.days import DAY
from tests.support.engine.chosen_designs import offer_of
from tests.support.project_folders import sent_project
from tests.support.requirement_lists import read_requirements
from tests.support.tender.answers import PROJECT, proofs, read_rows
from tests.support.tender.verdicts import verdict, verdicts
from wizard.cli import main
from wizard.documents.proofs.collect import collect_proofs
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.revisions import revision_with_same_hardware
from wizard.model.inputs.tender import Requirement, SectionMachine
from wizard.offer.items.position_edits import change_terms
from wizard.persistence.projects import read_project, write_project
from wizard.tender.answering.answers import answer_requirements, propose_answer
from wizard.tender.answering.sections import choose_machine, find_sections
from wizard.tender.fitting.fit_design import DesignFitter


def verdict_under(headings: str, text: str, machine: SectionMachine | None = None) -> str:
    requirement = Requirement(1, "1", text, "exclusion", beside=tuple(headings.split(" > ")))
    return verdict(propose_answer(requirement, proofs("5 years on site"), machine=machine))


def write_sections(folder: Path, *rows: str) -> Path:
    """Write a list; a row that starts with # is a heading."""
    lines = (f";{row[1:]};;" if row[0] == "#" else f"R{number};{row};A;" for number, row in enumerate(rows, 1))
    path = folder / "list.csv"
    path.write_text("\n".join(("No.;Requirement;Type;Answer", *lines)), encoding="utf-8")
    return path


@pytest.mark.parametrize(
    "heading",
    [
        "Hardware requirements per node",
        "Ausstattung je Server",
        "3.1 Mindestausstattung pro Knoten",
        "Specification of each host",
        "Hardwareanforderungen (je Server)",
        "Server configuration",
        "Serverausstattung",
    ],
)
def test_a_clear_heading_needs_no_choice(heading: str) -> None:
    assert [verdict_under(heading, f"At least {cores} cores") for cores in (64, 65)] == ["fulfilled", "missed"]


@pytest.mark.parametrize(
    ("headings", "machine", "text", "expected"),
    [
        ("HCI appliance", None, "At least 64 cores", "asked"),
        ("HCI appliance", None, "Lockable bezel", "open"),
        ("HCI appliance", "node", "At least 64 cores", "fulfilled"),
        ("HCI appliance", "node", "At least 65 cores", "missed"),
        ("HCI appliance", "cluster", "At least 256 cores", "fulfilled"),
        ("HCI appliance", "cluster", "At least 257 cores", "missed"),
        ("HCI appliance", "backup", "At least 64 cores", "missed"),
        ("HCI appliance", "other", "At least 1 cores", "open"),
        ("HCI appliance > Nodes", "cluster", "At least 65 cores", "missed"),
        ("Lot A: New platform > Backup server", "node", "At least 64 cores", "missed"),
        ("Nodes and backup server", None, "At least 64 cores", "asked"),
        ("Backup", None, "At least 8 cores", "asked"),
        ("Backup", "backup", "At least 6 cores", "fulfilled"),
        ("Six servers", "node", "At least 64 cores", "missed"),
        ("Figures after an outage", "cluster", "At least 200 cores", "open"),
        ("Site Vienna", "cluster", "At least 3 servers", "open"),
        ("Site Vienna", "node", "At least 64 cores", "fulfilled"),
    ],
)
def test_rows_are_proved_against_the_chosen_machine(headings, machine, text, expected) -> None:
    assert verdict_under(headings, text, machine) == expected


@pytest.mark.parametrize(
    "text",
    [
        "At least 20 TB usable capacity",
        "Raw capacity at least 100 TB",
        "At least 128 cores in total",
        "At least 1 TB RAM for VMs",
        "At least 50 VMs",
    ],
)
def test_a_figure_of_the_cluster_proves_nothing_per_node(text: str) -> None:
    results = [verdict_under("Cluster", text), verdict_under("Per node", text), verdict_under("Box", text, "node")]
    assert results == ["fulfilled", "open", "open"]


@pytest.mark.parametrize(
    ("headings", "text", "expected"),
    [
        ("Backup server", "At least 6 cores and 32 GB ECC RAM", "fulfilled"),
        ("Backup server", "At least 512 GB RAM", "missed"),
        ("Backup server", "At least 3 servers", "missed"),
        ("Backup server", "Each cluster node has at least 8 cores", "open"),
        ("Backup server", "Daily backups", "fulfilled"),
        ("Backup server", "3 years warranty", "fulfilled"),
        ("Backup server", "REST API", "open"),
        ("Backup server > Memory", "At least 32 GB RAM", "fulfilled"),
        ("Backup server > Network", "At least 32 GB RAM", "open"),
        ("Backup server > Nodes", "At least 32 GB RAM", "open"),
    ],
)
def test_the_backup_server_has_its_own_figures(headings: str, text: str, expected: str) -> None:
    assert verdict_under(headings, text) == expected


@pytest.mark.slow
def test_a_choice_proves_nothing_unknown_about_existing_servers() -> None:
    known = collect_proofs(offer_of("server-check"))
    rows = (Requirement(1, "", f"At least 256 GB {kind} RAM", "exclusion", beside=("Box",)) for kind in ("", "ECC"))
    assert [verdict(propose_answer(row, known, machine="node")) for row in rows] == ["fulfilled", "open"]


def test_one_choice_covers_its_section_even_after_the_buyer_edits_the_rows(tmp_path: Path) -> None:
    listed = read_requirements(write_sections(tmp_path, "#Box", "At least 8 cores", "#Jump box", "At least 8 cores"))
    first, _ = find_sections(listed, PROJECT)
    project = choose_machine(PROJECT, first, "node")
    rows = ("#Jump box", "At least 8 cores", "#Box", "At least 512 GB RAM", "At least 65 cores")
    edited = read_requirements(write_sections(tmp_path, *rows))
    assert verdicts(edited, project) == ["asked", "fulfilled", "missed"]
    assert [section.is_open for section in find_sections(edited, project)] == [True, False]


@pytest.mark.parametrize(
    "headings", [("#Management server", "#Memory"), ("#2 Management server",), ("#Servers", "#Lot 2: Firewall")]
)
def test_no_heading_of_another_machine_is_lost(tmp_path: Path, headings: tuple[str, ...]) -> None:
    assert verdicts(read_requirements(write_sections(tmp_path, *headings, "At least 64 GB RAM"))) == ["asked"]


def test_a_heading_may_have_a_remark(tmp_path: Path) -> None:
    path = tmp_path / "list.csv"
    path.write_text("No.;Requirement;Answer;Comment\n;Jump host;;see annex\n1;At least 8 cores;;", "utf-8")
    assert verdicts(read_requirements(path)) == ["asked"]


@pytest.mark.parametrize(("column", "expected"), [("Component", ["fulfilled"] * 2), ("Applies if", ["open"] * 2)])
def test_only_a_column_that_groups_rows_forms_sections(tmp_path: Path, column: str, expected: list[str]) -> None:
    path = tmp_path / "list.csv"
    path.write_text(f"No.;{column};Specification;Answer\n1;Box;At least 8 cores;\n2;;At least 64 GB RAM;", "utf-8")
    listed = read_requirements(path)
    project = PROJECT
    for section in find_sections(listed, project):
        project = choose_machine(project, section, "node")
    assert verdicts(listed, project) == expected


@pytest.mark.slow
def test_a_choice_keeps_the_hardware_of_a_sent_revision(tmp_path: Path) -> None:
    (section,) = find_sections(read_requirements(write_sections(tmp_path, "#Box", "At least 8 cores")), PROJECT)
    assert revision_with_same_hardware(choose_machine(sent_project(), section, "node")) is not None


@pytest.mark.slow
@pytest.mark.parametrize(("machine", "is_fitted"), [("node", True), ("backup", False), ("other", False)])
def test_only_a_section_about_the_nodes_changes_them(tmp_path: Path, machine: SectionMachine, is_fitted: bool) -> None:
    listed = read_requirements(write_sections(tmp_path, "#Box", "At least 1 TB RAM"))
    project = choose_machine(PROJECT, find_sections(listed, PROJECT)[0], machine)
    assert (DesignFitter(project, bundled_sizer(), DAY).advise(listed).proposal is not None) == is_fitted


@pytest.mark.slow
def test_the_command_asks_once_and_saves_the_choice(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    write_project(PROJECT, file := tmp_path / "p.json")
    path = write_sections(tmp_path, "#HCI appliance", "At least 8 cores", "At least 64 GB RAM")

    def bid(*flags: str) -> str:
        main(["tender", str(file), "--requirements", str(path), "--out", str(tmp_path), "--on", str(DAY), *flags])
        return capsys.readouterr().err

    assert bid().count('--section "HCI appliance=MACHINE"') == 1
    assert "choose from node, cluster, backup, other" in bid("--section", "R2=rack")
    assert "no unclear section" in bid("--section", "Storage=node")
    assert "Exclusion criterion" not in bid("--section", "hci appliance=node")
    assert [section.machine for section in read_project(file).tender_sections] == ["node"]


@pytest.mark.slow
def test_the_measured_list_has_no_untrue_verdict(tmp_path: Path) -> None:
    """The list is model-labelled, and was written after the rules. Do not tune them on it; see docs/measurements.md."""
    rows = read_rows("sectioned_requirements.csv")
    listed = read_requirements(write_sections(tmp_path, *(text if number else f"#{text}" for _, number, text in rows)))
    pins = {"cpu": "epyc-8434p", "memory_per_node": "512 GiB", "drive": "ssd-nvme-ri-7.68tb", "drives_per_node": 4}
    pins |= {"platform": "as-1115sv", "new_switches": True, "backup_platform": "backup-2u-12lff"}
    changes = {f"preferences.{name}": value for name, value in pins.items()}
    project = change_terms(with_answers(PROJECT, changes | {"backup.keep": None}), warranty="3 years on site")
    offer = make_offer(project, bundled_sizer().size(project, DAY, depth="offered"), on=DAY)
    labels = [label for label, number, _ in rows if number]
    machines = {text: label for label, _, text in rows}

    def count() -> Counter[tuple[str, str]]:
        return Counter(zip(labels, map(verdict, answer_requirements(listed, offer, project)), strict=True))

    assert count()["met", "fulfilled"] == 29
    for section in (sections := [section for section in find_sections(listed, project) if section.is_open]):
        project = choose_machine(project, section, machines[section.title])
    assert len(sections) == 4
    assert count() == {
        ("met", "fulfilled"): 36,
        ("met", "open"): 18,
        ("not met", "missed"): 13,
        ("not met", "open"): 20,
        ("outside", "open"): 8,
    }
