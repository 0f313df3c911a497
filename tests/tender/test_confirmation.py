"""A manual answer is confirmed again when the hardware changes."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest

from tests.support.days import DAY
from tests.support.tender.answers import PROJECT
from tests.support.tender.bids import sizer_with_firm_prices
from tests.support.tender.fitting import offer_of
from wizard.cli import main
from wizard.flow.offers import make_offer
from wizard.flow.sizing import Sizer, bundled_sizer
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.project import Project
from wizard.model.inputs.tender import FigureLink, Requirement, RequirementList
from wizard.model.parts.configuration import Configuration
from wizard.offer.items.position_edits import change_edit, change_terms
from wizard.persistence.catalogues import write_catalogue
from wizard.persistence.projects import read_project, write_project
from wizard.tender.answering.answers import answer_requirements, check_answers, confirm_answers, set_bidder_answer
from wizard.tender.answering.confirmation import design_digest, hardware_digest, record_hardware

pytestmark = pytest.mark.slow

ROW = Requirement(2, "1", "The solution must be hyper-converged.", "information")
LIST = RequirementList("list.csv", "", {}, {}, (ROW,))
RELEASED = Path(__file__).parents[1] / "data" / "releases" / "029217c1" / "sent.rackwright"


def is_unconfirmed(project: Project, sizer: Sizer | None = None) -> bool:
    offer = make_offer(project, (sizer or bundled_sizer()).size(project, DAY, depth="offered"), on=DAY)
    return any(
        "answered requirement 1." in str(text) for text in check_answers(answer_requirements(LIST, offer, project))
    )


def answered(project: Project = PROJECT) -> Project:
    return set_bidder_answer(project, ROW, status="fulfilled", hardware=design_digest(offer_of(project).design))


@pytest.mark.parametrize(
    ("path", "value", "changes_hardware"),
    [
        ("preferences.memory_per_node", "1536 GiB", True),
        ("workload.groups.0.disk", "350 GiB", True),
        ("backup.tape", True, True),
        ("customer.name", "Example Council", False),
        ("offer.discount_percent", 10, False),
        ("offer.currency", {"code": "SEK", "rate": "11.2", "date": DAY}, False),
    ],
)
def test_only_a_change_of_hardware_needs_a_confirmation(path: str, value: object, changes_hardware: bool) -> None:
    project = with_answer(answered(), path, value)
    assert is_unconfirmed(project) == changes_hardware
    assert not is_unconfirmed(confirm_answers(project, [ROW], design_digest(offer_of(project).design), ()))


def test_fewer_parts_in_the_bill_need_a_confirmation() -> None:
    assert is_unconfirmed(change_edit(answered(), "nodes/ssd-sata-ri-7.68tb", quantity=16))


def test_another_article_needs_a_confirmation_but_another_price_does_not() -> None:
    sizer = bundled_sizer()
    doubled = sizer.catalogue.with_each_price(lambda price: price.model_copy(update={"net": price.net * 2}))
    assert not is_unconfirmed(answered(), Sizer(doubled, sizer.rulebook))
    assert is_unconfirmed(answered(), sizer_with_firm_prices())


def test_a_link_needs_a_confirmation_only_for_its_text() -> None:
    link = FigureLink(figure="Physical cores per server", value=8)
    assert not is_unconfirmed(set_bidder_answer(PROJECT, ROW, link=link, hardware="0" * 16))
    assert is_unconfirmed(set_bidder_answer(PROJECT, ROW, link=link, comment="64 cores", hardware="0" * 16))


def test_the_digest_of_stored_hardware_never_changes() -> None:
    class Later(Configuration):
        cooling: str = "air"

    configuration = read_project(RELEASED).revisions[0].configuration
    assert configuration is not None
    assert hardware_digest(configuration) == hardware_digest(Later(**dict(configuration))) == "5173d72e7941d505"
    assert hardware_digest(Later(**dict(configuration), cooling="water")) != hardware_digest(configuration)


def test_an_answer_from_an_earlier_release_belongs_to_the_hardware_that_was_sent() -> None:
    project = change_terms(read_project(RELEASED), mode="tender")
    changed = with_answer(with_answer(project, "configuration", None), "preferences.nodes_per_site", 7)
    assert (is_unconfirmed(project), is_unconfirmed(changed)) == (False, True)
    never_sent = changed.model_copy(update={"revisions": ()})
    assert not is_unconfirmed(never_sent)
    assert is_unconfirmed(record_hardware(never_sent, "0" * 16, [replace(ROW, row=9)]))


@pytest.mark.parametrize("is_in_list", [False, True])
def test_fitting_blocks_the_bid_until_the_answer_is_confirmed(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], is_in_list: bool
) -> None:
    project = change_terms(with_answer(PROJECT, "customer.name", "Example Council"), vendor="Example Systems Ltd")
    write_project(
        project if is_in_list else set_bidder_answer(project, ROW, status="fulfilled"), file := tmp_path / "p.json"
    )
    write_catalogue(sizer_with_firm_prices().catalogue, catalogue := tmp_path / "catalogue.json")
    path = tmp_path / "list.csv"
    path.write_text(
        f"Nr.;Anforderung;Art;Erfüllt\n1;{ROW.text};A;{'ja' * is_in_list}\n2;At least 5 servers;A;\n", "utf-8"
    )

    def bid(*flags: str) -> int:
        options = ["--requirements", str(path), "--out", str(tmp_path), "--catalogue", str(catalogue), "--on", str(DAY)]
        return main(["tender", str(file), *options, "--fit", *flags])

    assert bid() == 2
    assert "since you answered requirement 1." in capsys.readouterr().err
    assert bid("--confirm", "2") == 2
    assert "requirement 2 has no manual answer" in capsys.readouterr().err
    assert not (tmp_path / "upload").exists()
    assert (bid("--confirm", "all" if is_in_list else "1"), bid()) == (0, 0)
    assert read_project(file).preferences == PROJECT.preferences
    write_project(with_answer(read_project(file), "preferences.drives_per_node", 6), file)
    assert bid() == 2
