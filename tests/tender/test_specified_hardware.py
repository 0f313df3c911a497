"""Bids without VMs, a missing backup, and fixes that keep the design standard."""

from __future__ import annotations

from pathlib import Path

import pytest
from openpyxl import load_workbook

from tests.support.days import DAY
from tests.support.tender.answers import PROJECT
from tests.support.tender.fitting import EMPTY, offer_of, write_list
from wizard.cli import main
from wizard.documents.proofs.collect import collect_proofs
from wizard.flow.project.given_hardware import FIRST_HARDWARE, with_stated_standard
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.answers import with_answer, with_answers
from wizard.model.inputs.project import Project
from wizard.model.inputs.tender import Answer, RequirementList
from wizard.persistence.projects import write_project
from wizard.tender.answers import answer_requirements, set_bidder_answer
from wizard.tender.confirmation import record_figures
from wizard.tender.fact_card import brief_fact, usual_facts
from wizard.tender.fit_design import DesignFitter, DesignFix, apply_fix
from wizard.tender.importer.read import read_requirements
from wizard.tender.row_states import row_state
from wizard.tender.unconfirmed import describe_unconfirmed

pytestmark = pytest.mark.slow
SPECIFIED = with_answers(with_stated_standard(EMPTY), FIRST_HARDWARE)
BACKUP_ROW = "One backup server with at least 60 TB usable capacity."


def answers_of(project: Project, rows: RequirementList) -> tuple[Answer, ...]:
    return answer_requirements(rows, offer_of(project), project)


def first_fix(project: Project, rows: RequirementList) -> DesignFix:
    advice = DesignFitter(project, bundled_sizer(), DAY).advise(rows)
    return next(iter(advice.missed.values())).fix


@pytest.mark.parametrize("wanted", [None, True, False])
def test_a_yes_to_an_absent_backup_server_needs_its_fix(tmp_path: Path, wanted: bool | None) -> None:
    rows = read_requirements(write_list(tmp_path, BACKUP_ROW))
    project = set_bidder_answer(
        with_answer(SPECIFIED, "backup.wanted", wanted), rows.requirements[0], status="fulfilled"
    )
    assert answers_of(project, rows)[0].is_contradicted
    assert offer_of(apply_fix(project, first_fix(project, rows), rows)).design.backup.usable_bytes >= 60 * 10**12


def test_servers_chosen_by_hand_get_a_backup_server(tmp_path: Path) -> None:
    rows = read_requirements(write_list(tmp_path, BACKUP_ROW))
    hardware = offer_of(SPECIFIED).design.configuration
    project = with_answers(SPECIFIED, {"configuration": hardware, "automatic": ("switches", "backup")})
    fixed = offer_of(apply_fix(project, first_fix(project, rows), rows)).design.configuration
    assert fixed.backup is not None
    assert fixed.clusters[0].groups == hardware.clusters[0].groups


@pytest.mark.parametrize("backup", [{"target": "hosted"}, {"target": "existing"}, {"product": "Veeam"}])
def test_the_bidder_answers_for_a_backup_elsewhere(tmp_path: Path, backup: dict[str, str]) -> None:
    rows = read_requirements(write_list(tmp_path, BACKUP_ROW))
    assert row_state(answers_of(with_answer(PROJECT, "backup", backup), rows)[0]) == "open"


def test_the_card_names_absent_devices_and_what_remains_after_a_failure() -> None:
    offer = offer_of(with_answer(EMPTY, "preferences.topology", "hci-ceph-mesh"))
    lines = list(usual_facts(collect_proofs(offer), offer))
    assert [str(line.label) for line in lines if line.is_absent] == ["Switches", "Backup server"]
    assert {"cores/failed/1", "memory/failed/1"} <= {line.fact.key for line in lines if line.fact}


def test_live_migration_is_offered_by_name() -> None:
    (fact,) = (proof for proof in collect_proofs(offer_of(PROJECT)) if proof.key == "move")
    assert str(brief_fact(fact)) == "Live migration"


def test_fixes_for_totals_keep_each_other_and_buy_no_excess(tmp_path: Path) -> None:
    rows = read_requirements(
        write_list(tmp_path, "Minimum 96 usable cores after N+1", "Minimum 1536 GB usable RAM after N+1")
    )
    project = SPECIFIED
    for _ in rows.requirements:
        project = apply_fix(project, first_fix(project, rows), rows)
    compute = offer_of(project).design.compute
    assert compute.cores_after_failure >= 96
    assert 1536 <= compute.memory_after_failure_bytes / 2**30 < 2048


def test_a_fix_keeps_the_standard_and_names_what_it_lowers(tmp_path: Path) -> None:
    project = with_answer(PROJECT, "preferences", {"topology": "hci-ceph"})
    terabytes = offer_of(project).design.storage.usable_bytes // 10**12 + 2
    rows = read_requirements(write_list(tmp_path, f"At least {terabytes} TB usable capacity"))
    assert offer_of(apply_fix(project, first_fix(project, rows), rows)).design.deviations == ()
    fix = first_fix(project, read_requirements(write_list(tmp_path, "At least 8 servers")))
    assert any(str(text).startswith("Memory per node from") for text in fix.lowered)


@pytest.mark.parametrize(
    ("stated", "in_window", "expected"), [(None, True, "standard"), (None, False, None), ("economy", True, "economy")]
)
def test_only_the_window_states_a_missing_standard(
    tmp_path: Path, stated: str | None, in_window: bool, expected: str | None
) -> None:
    project = with_answer(EMPTY, "preferences", {"nodes_per_site": 3, "standard": stated})
    rows = read_requirements(write_list(tmp_path, "At least 4 servers"))
    proposal = DesignFitter(project, bundled_sizer(), DAY).advise(rows, states_standard=in_window).proposal
    project = apply_fix(project, proposal, rows)
    assert (project.preferences.standard, offer_of(project).total_net) == (expected, proposal.total_net)


def test_confirming_shows_changed_figures_and_own_numbers(tmp_path: Path) -> None:
    rows = read_requirements(write_list(tmp_path, "Ample memory", "Redundant fans", "A cluster"))
    memory, fans, cluster = rows.requirements
    facts = {proof.key: proof for proof in collect_proofs(offer_of(SPECIFIED))}
    project = with_answer(SPECIFIED, "preferences.memory_per_node", "256 GiB")
    project = set_bidder_answer(project, memory, status="fulfilled", copied=record_figures([facts["memory/total"]]))
    project = set_bidder_answer(project, fans, status="fulfilled", comment="It has 6 fans.")
    project = set_bidder_answer(project, cluster, status="fulfilled", copied=record_figures([facts["servers"]]))
    lines = describe_unconfirmed(answers_of(project, rows), project, collect_proofs(offer_of(project)))
    assert list(map(str, lines)) == [
        "Requirement 1: “Ample memory” Total memory of all servers: now 768 GiB.",
        "Requirement 2: “Redundant fans” You wrote: “It has 6 fans.”",
        "Answers without a changed figure or a number in your own words: 1",
    ]


def test_zero_vms_are_stated_only_for_an_answer_that_cites_them(tmp_path: Path) -> None:
    assert "guests" not in {proof.key for proof in collect_proofs(offer_of(SPECIFIED))}
    rows = read_requirements(write_list(tmp_path, "Describe the sizing"))
    project = set_bidder_answer(SPECIFIED, rows.requirements[0], status="fulfilled", figures=("guests",))
    assert [proof.key for proof in answers_of(project, rows)[0].proofs] == ["guests"]


def test_the_workbook_states_no_demand_without_vms(tmp_path: Path) -> None:
    path = tmp_path / "project.rackwright"
    write_project(with_answer(SPECIFIED, "workload.growth_percent_per_year", 10), path)
    main(["quote", str(path), "--out", str(tmp_path), "--formats", "xlsx"])
    (workbook,) = tmp_path.glob("*.xlsx")
    labels = " ".join(str(row[0]) for sheet in load_workbook(workbook) for row in sheet.values)
    assert "Usable: the capacity offered" in labels
    for words in ("planning period", "required by", "evacuation", "Growth"):
        assert words not in labels
    assert {"Needed_bytes", "Calc_demand_vcpus"} <= set(load_workbook(workbook).defined_names)
