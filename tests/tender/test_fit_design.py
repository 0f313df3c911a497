"""Hardware from a buyer's list, and the fixes for missed requirements."""

from __future__ import annotations

from pathlib import Path
from random import Random

import pytest

from tests.support.days import DAY
from tests.support.features import project_with
from tests.support.requirement_lists import read_requirements
from tests.support.tender.answers import PROJECT
from tests.support.tender.bids import sizer_with_firm_prices
from tests.support.tender.fitting import EMPTY, PRESCRIBED, offer_of, write_list
from tests.support.tender.links import link_to
from wizard.cli import main
from wizard.documents.proofs.collect import collect_proofs
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.answers import with_answer, with_answers
from wizard.model.inputs.project import Project
from wizard.model.parts.topology import Topology
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import change_terms
from wizard.persistence.projects import read_project, write_project
from wizard.tender.answering.answers import answer_requirements, set_bidder_answer
from wizard.tender.bid.bid_files import build_bid_bundle
from wizard.tender.fitting.advice_text import describe_fix
from wizard.tender.fitting.fit_design import DesignAdvice, DesignFitter, apply_fix

pytestmark = pytest.mark.slow


def advise(project: Project, path: Path) -> DesignAdvice:
    advice = DesignFitter(project, bundled_sizer(), DAY).advise(read_requirements(path))
    for fix in filter(None, (advice.proposal, *(missed.fix for missed in advice.missed.values()))):
        assert " net." in str(describe_fix(fix, bundled_sizer().catalogue.parts))
    return advice


@pytest.mark.parametrize(
    "texts",
    [
        PRESCRIBED,
        ("4 servers, each 2 × 16 cores, at least 512 GB",),
        ("At least 40 TB usable capacity on NVMe", "Rack server of 1U", "4 x 25 GbE per node"),
        ("At least 200 cores in total", "At least 2 TB RAM in total", "Ceph with three replicas"),
    ],
)
def test_a_project_without_vms_gets_hardware_that_meets_the_list(tmp_path: Path, texts: tuple[str, ...]) -> None:
    path = write_list(tmp_path, *texts)
    proposal = advise(EMPTY, path).proposal
    assert proposal is not None
    project = proposal.scenario.change.apply(EMPTY)
    offer = offer_of(project)
    assert {answer.status for answer in answer_requirements(read_requirements(path), offer, project)} == {"fulfilled"}
    assert offer.total_net == proposal.total_net
    assert advise(project, path) == DesignAdvice()


@pytest.mark.parametrize(("separator", "encoding", "title"), [(",", "cp1252", ""), ("\t", "utf-16", "Anlage 3\n\n")])
def test_a_resaved_list_gives_the_same_proposal(tmp_path: Path, separator: str, encoding: str, title: str) -> None:
    expected = advise(EMPTY, write_list(tmp_path, *PRESCRIBED))
    assert (
        advise(EMPTY, write_list(tmp_path, *PRESCRIBED, separator=separator, encoding=encoding, title=title))
        == expected
    )


def test_an_evaluated_criterion_gets_a_priced_fix_but_is_not_proposed(tmp_path: Path) -> None:
    advice = advise(PROJECT, write_list(tmp_path, "At least 6 servers", klass="B"))
    fix = advice.missed["", 2].fix
    assert advice.proposal is None
    assert fix is not None
    assert fix.scenario.changes == {"preferences.nodes_per_site": 6}
    assert fix.difference_net == offer_of(fix.scenario.change.apply(PROJECT)).total_net - offer_of(PROJECT).total_net


def test_pins_that_prevent_a_fix_are_released(tmp_path: Path) -> None:
    proposal = advise(PROJECT, write_list(tmp_path, "2 processors per server")).proposal
    assert proposal is not None
    assert proposal.scenario.changes["preferences.platform"] is None


def test_what_no_part_meets_is_named(tmp_path: Path) -> None:
    advice = advise(PROJECT, write_list(tmp_path, "At least 5 servers", "At least 900 cores per processor"))
    assert advice.proposal is not None
    assert [answer.requirement.name for answer in advice.proposal.unmet] == ["2"]
    assert advice.missed["", 3].fix is None


def test_fixed_hardware_and_the_bidders_own_answers_are_left_alone(tmp_path: Path) -> None:
    path = write_list(tmp_path, "At least 6 servers")
    advice = advise(with_answer(PROJECT, "configuration", offer_of(PROJECT).design.configuration), path)
    assert (advice.proposal, advice.missed["", 2].fix) == (None, None)
    answered = set_bidder_answer(PROJECT, read_requirements(path).requirements[0], status="not")
    assert advise(answered, path) == DesignAdvice()


@pytest.mark.parametrize("flags", [(), ("--fit",)])
def test_the_command_tells_only_the_bidder(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], flags: tuple[str, ...]
) -> None:
    write_project(PROJECT, project := tmp_path / "project.rackwright")
    saved = project.read_bytes()
    path = write_list(tmp_path, "At least 6 servers")
    main(["tender", str(project), "--requirements", str(path), "--out", str(tmp_path), "--draft", *flags])
    told = capsys.readouterr().err
    (filled,) = (tmp_path / "draft").glob("*.csv")
    assert "6 nodes per site. Extra cost" in told
    assert ("Requirement 1 is not met" in told) == (not flags)
    cells = "fulfilled;Servers for VMs: 6" if flags else ";"
    assert filled.read_text("utf-8").splitlines()[1].split(" (")[0] == f"1;At least 6 servers;A;{cells}"
    assert project.read_bytes() == saved


def test_prescribed_hardware_with_firm_prices_can_be_submitted(tmp_path: Path) -> None:
    sizer = sizer_with_firm_prices()
    path = write_list(tmp_path, *PRESCRIBED)
    project = change_terms(with_answer(EMPTY, "customer.name", "Example Council"), vendor="Example Systems Ltd")
    proposal = DesignFitter(project, sizer, DAY).advise(read_requirements(path)).proposal
    assert proposal is not None
    assert build_bid_bundle(proposal.scenario.change.apply(project), path, sizer.size, DAY, ENGLISH).blockers == ()


UNPINNED = with_answer(PROJECT, "preferences", {"nodes_per_site": 4, "new_switches": True})


def met_rows(project: Project, path: Path) -> set[int]:
    answers = answer_requirements(read_requirements(path), offer_of(project), project)
    return {answer.requirement.row for answer in answers if answer.status == "fulfilled"}


def fitted(project: Project, path: Path) -> Project:
    proposal = advise(project, path).proposal
    return project if proposal is None else apply_fix(project, proposal, read_requirements(path))


def test_a_fit_keeps_the_ports_and_the_topology(tmp_path: Path) -> None:
    texts = ("Base clock at least 2.8 GHz", "At least 3 TB RAM in total", "At least 4 x 25 GbE SFP28 per node")
    path = write_list(tmp_path, *texts)
    assert met_rows(UNPINNED, path) == {4}
    project = fitted(UNPINNED, path)
    assert met_rows(project, path) == {2, 3, 4}
    assert offer_of(project).topology == offer_of(UNPINNED).topology


def test_a_topology_that_cannot_be_kept_is_named(tmp_path: Path) -> None:
    proposal = advise(UNPINNED, write_list(tmp_path, "Each server must have 24 cores")).proposal
    assert proposal is not None
    assert proposal.topology_changes == ((None, Topology.HCI_CEPH, Topology.CLUSTER_SHARED),)
    assert "The topology changes from “Hyper-converged Ceph” to" in str(
        describe_fix(proposal, bundled_sizer().catalogue.parts)
    )


def test_a_met_link_is_kept(tmp_path: Path) -> None:
    path = write_list(tmp_path, "Each server must have 24 cores", "Software-defined storage")
    (ceph,) = (proof for proof in collect_proofs(offer_of(UNPINNED)) if proof.subject == "storage type")
    project = set_bidder_answer(UNPINNED, read_requirements(path).requirements[1], link=link_to(ceph, "at least", None))
    assert met_rows(fitted(project, path), path) == {3}


def test_nothing_is_bought_until_the_scope_is_decided(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    write_project(PROJECT, project := tmp_path / "project.rackwright")
    path = write_list(tmp_path, "At least 1 TB RAM")

    def bid(*flags: str) -> str:
        main(["tender", str(project), "--requirements", str(path), "--out", str(tmp_path), "--fit", *flags])
        return capsys.readouterr().err

    told = bid()
    assert "Does requirement 1 apply per server or in total?" in told
    assert "Applied" not in told
    assert "Applied from the list" in bid("--scope", "1=each")
    assert "equirement 1" not in bid("--scope", "1=total")
    assert met_rows(read_project(project), path) == {2}
    assert read_project(project).preferences == PROJECT.preferences
    assert "no requirement 7" in bid("--scope", "7=each")


WORDINGS = {
    "At least {} servers": (3, 4, 5),
    "At most {} servers": (6, 7),
    "{} processors per server": (1, 2),
    "At least {} cores per server": (16, 32, 48),
    "At most {} cores per server": (24, 32, 64),
    "At least {} usable cores in total": (60, 150),
    "Base clock at least {} GHz": (2, 3),
    "At least {} GB RAM per server": (256, 512, 1024),
    "At least {} TB usable capacity": (10, 40),
    "At least {} SSDs per server": (2, 4, 8),
    "At least {} x 25 GbE per server": (2, 4),
    "Rack server, at most {} U": (1, 2),
    "Power consumption at most {} kW": (3, 4),
    "{} processors": ("AMD", "Intel"),
    "{}": ("Ceph", "NVMe", "Thin provisioning", "N+1", "The failure of a drive must be tolerated"),
}


@pytest.mark.thinned(first=2)
@pytest.mark.parametrize("seed", range(6))
def test_fitting_never_turns_a_met_row_into_an_unmet_one(tmp_path: Path, seed: int) -> None:
    random = Random(seed)
    texts = [wording.format(random.choice(WORDINGS[wording])) for wording in random.sample(sorted(WORDINGS), 8)]
    path = tmp_path / "list.csv"
    rows = (f"{number};{text};{random.choice('AAB')};" for number, text in enumerate(texts, start=1))
    path.write_text("\n".join(("Nr.;Anforderung;Art;Erfüllt", *rows)), encoding="utf-8")
    project = with_answers(
        random.choice((PROJECT, UNPINNED, with_answer(PROJECT, "preferences", {}))),
        {"workload.groups.0.count": random.choice((20, 60)), "budget.net": random.choice((None, None, "120000.00"))},
    )
    met = met_rows(project, path)
    topology = offer_of(project).topology
    advice = advise(project, path)
    for fix in filter(None, (advice.proposal, *(missed.fix for missed in advice.missed.values()))):
        changed = apply_fix(project, fix, read_requirements(path))
        assert met_rows(changed, path) >= met
        assert bool(fix.topology_changes) == (offer_of(changed).topology != topology)
        assert fix.total_net == offer_of(changed).total_net


@pytest.mark.parametrize(
    ("text", "described"),
    [
        ("Backups must be retained for at least 90 days", "90 daily backups, 4 weekly backups."),
        ("Monthly backups are kept for 12 months", "7 daily backups, 4 weekly backups, 12 monthly backups."),
    ],
)
def test_a_longer_retention_keeps_the_assumed_backups(tmp_path: Path, text: str, described: str) -> None:
    proposal = advise(with_answer(UNPINNED, "backup", None), write_list(tmp_path, text)).proposal
    assert str(describe_fix(proposal, {})).startswith(described)


def test_a_row_on_nodes_is_not_proven_by_adding_up_clusters(tmp_path: Path) -> None:
    project = project_with("branches")
    main_nodes = offer_of(project).design.main.design.node_count
    path = write_list(tmp_path, f"At least {main_nodes} nodes", f"The cluster has at least {main_nodes + 1} nodes")
    assert len(met_rows(project, path)) == 1


def test_no_fix_for_the_capacity_puts_drives_into_branches(tmp_path: Path) -> None:
    assert advise(project_with("branches"), write_list(tmp_path, "At least 60 TB usable capacity")).proposal is None


def test_a_figure_of_the_smallest_server_says_so() -> None:
    proofs = collect_proofs(offer_of(project_with("branches")))
    cores = next(proof for proof in proofs if str(proof.label) == "Physical cores per server")
    assert str(cores.value) == f"at least {cores.amount.number}"
