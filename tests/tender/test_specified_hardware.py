"""Bids without VMs, a missing backup, and fixes that keep the design standard."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest
from openpyxl import load_workbook

from tests.support.days import DAY
from tests.support.requirement_lists import read_requirements
from tests.support.tender.answers import PROJECT
from tests.support.tender.fitting import EMPTY, PRESCRIBED, offer_of, write_list
from tests.support.tutorial import load_prices
from wizard.cli import main
from wizard.documents.offer.summary.key_facts import key_facts
from wizard.documents.proofs.collect import collect_proofs
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.answers import with_answer, with_answers
from wizard.model.inputs.project import Project
from wizard.model.inputs.tender import Answer, RequirementList
from wizard.model.labels.names import name_requirements
from wizard.model.results.capacity_summary import backup_row
from wizard.model.values.text import ENGLISH
from wizard.persistence.catalogues import read_catalogue
from wizard.persistence.projects import write_project
from wizard.project.specified_hardware import FIRST_HARDWARE, with_stated_standard
from wizard.tender.answering.answers import answer_requirements, confirm_answers, set_bidder_answer
from wizard.tender.answering.citing import with_status
from wizard.tender.answering.confirmation import design_digest, record_figures
from wizard.tender.answering.fact_card import brief_fact, usual_facts
from wizard.tender.answering.row_states import describe_offered, row_state
from wizard.tender.answering.unconfirmed import describe_unconfirmed
from wizard.tender.bid.products import propose_products
from wizard.tender.fitting.advice_text import describe_fix
from wizard.tender.fitting.fit_design import DesignFitter, DesignFix, apply_fix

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


@pytest.mark.parametrize(
    ("text", "needs_backup"),
    [
        ("Backups must be retained for at least 30 days", True),
        ("Daily backups are kept for 14 days and monthly backups for 12 months", True),
        ("Sicherungen werden 30 Tage aufbewahrt", True),
        ("Retention 30 days", True),
        ("Backup retention must be configurable", False),
        ("Log files are retained for 90 days", False),
    ],
)
def test_a_yes_to_a_retention_needs_a_backup(tmp_path: Path, text: str, needs_backup: bool) -> None:
    rows = read_requirements(write_list(tmp_path, text))
    project = set_bidder_answer(SPECIFIED, rows.requirements[0], status="fulfilled")
    (answer,) = answers_of(project, rows)
    assert answer.is_contradicted == needs_backup
    assert ("No backup server" in str(describe_offered(answer))) == needs_backup
    explained = set_bidder_answer(SPECIFIED, rows.requirements[0], status="fulfilled", comment="On your own server")
    assert not answers_of(explained, rows)[0].is_contradicted


def test_a_declined_backup_returns_with_the_fix_for_a_retention(tmp_path: Path) -> None:
    rows = read_requirements(write_list(tmp_path, "Backups must be retained for at least 30 days"))
    project = with_answer(PROJECT, "backup.wanted", False)
    assert row_state(answers_of(project, rows)[0]) == "missed"
    assert row_state(answers_of(apply_fix(project, first_fix(project, rows), rows), rows)[0]) == "proven"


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


@pytest.mark.parametrize(
    "texts", [PRESCRIBED, ("3 Server", "mind. 1536 GB RAM je Server")], ids=["two processors", "much memory"]
)
def test_a_proposal_leaves_the_price_list_if_none_of_its_servers_fits(tmp_path: Path, texts: tuple[str, ...]) -> None:
    sizer = replace(bundled_sizer(), catalogue=read_catalogue(load_prices(tmp_path)))
    rows = read_requirements(write_list(tmp_path, *texts))
    assert DesignFitter(EMPTY, sizer, DAY).advise(rows, states_standard=True).proposal.unmet == ()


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
        "You also confirm 1 other answer (requirement 3). "
        "No figure cited there has changed, but Rackwright cannot check your own statements.",
    ]


def test_zero_vms_are_stated_only_for_an_answer_that_cites_them(tmp_path: Path) -> None:
    assert "guests" not in {proof.key for proof in collect_proofs(offer_of(SPECIFIED))}
    rows = read_requirements(write_list(tmp_path, "Describe the sizing"))
    project = set_bidder_answer(SPECIFIED, rows.requirements[0], status="fulfilled", figures=("guests",))
    assert [proof.key for proof in answers_of(project, rows)[0].proofs] == ["guests"]


def test_the_workbook_states_no_demand_without_vms(tmp_path: Path) -> None:
    path = tmp_path / "project.rackwright"
    write_project(with_answer(SPECIFIED, "workload.growth_percent_per_year", 10), path)
    main(["quote", str(path), "--out", str(tmp_path), "--formats", "xlsx", "--document", "complete"])
    (workbook,) = tmp_path.glob("*.xlsx")
    labels = " ".join(str(row[0]) for sheet in load_workbook(workbook) for row in sheet.values)
    assert "Usable: the capacity offered" in labels
    for words in ("planning period", "required by", "evacuation", "Growth"):
        assert words not in labels
    assert {"Needed_bytes", "Calc_demand_vcpus"} <= set(load_workbook(workbook).defined_names)


def test_a_bid_without_vms_qualifies_its_figures() -> None:
    offer = offer_of(with_answers(SPECIFIED, {"preferences.nodes_per_site": 4, "backup.min_capacity": "60 TB"}))
    labels = {proof.key: str(proof.label) for proof in collect_proofs(offer)}
    assert "VMs" not in labels["failures"]
    assert "may be longer" in labels["restart/automatic"]
    assert "assumed" in labels["oldest"]
    assert "Corosync" in labels["quorum"]
    assert {"installed ports/25/SFP28", "installed ports/10/RJ45"} <= labels.keys()
    assert backup_row(offer.design).load is None
    assert str(key_facts(offer)[0].value).endswith(" TB) usable")
    assert any("read-intensive, Samsung PM893" in product.text for product in propose_products(offer, ENGLISH))


@pytest.mark.parametrize(
    ("row", "change", "key"),
    [
        (BACKUP_ROW, {"backup.min_capacity": "60 TB"}, "backup space"),
        ("Support and subscription for 5 years.", {"budget.subscription_years": 5}, "subscription"),
    ],
)
def test_an_early_yes_is_shown_and_cites_the_fixed_figure(
    tmp_path: Path, row: str, change: dict[str, object], key: str
) -> None:
    def confirmed(project: Project) -> Project:
        offer = offer_of(project)
        return confirm_answers(project, rows.requirements, design_digest(offer.design), collect_proofs(offer))

    rows = read_requirements(write_list(tmp_path, row))
    hardware = design_digest(offer_of(SPECIFIED).design)
    project = with_status(SPECIFIED, answers_of(SPECIFIED, rows)[0], hardware, "fulfilled")
    (early,) = answers_of(project, rows)
    assert (row_state(early), early.is_unconfirmed) == ("missed", False)
    assert str(describe_offered(early)).startswith("You answered yes; ")
    project = with_answers(confirmed(project), change)
    assert row_state(answers_of(project, rows)[0]) == "check"
    (final,) = answers_of(confirmed(project), rows)
    assert (row_state(final), [proof.key for proof in final.proofs]) == ("yes", [key])


@pytest.mark.parametrize(("row", "words"), [(BACKUP_ROW, "60 TB of backup"), ("Redundant fans", "as a witness")])
def test_a_proposal_names_its_further_servers(tmp_path: Path, row: str, words: str) -> None:
    rows = read_requirements(write_list(tmp_path, "At least 4 servers", row))
    proposal = DesignFitter(EMPTY, bundled_sizer(), DAY).advise(rows, states_standard=True).proposal
    assert words in str(describe_fix(proposal, bundled_sizer().catalogue.parts))
    assert (proposal.scenario.changes["preferences.nodes_per_site"], proposal.unmet) == (4, ())


def test_a_few_requirements_are_all_named() -> None:
    assert str(name_requirements(["6", "7", "8"])) == "requirements 6, 7 and 8"
