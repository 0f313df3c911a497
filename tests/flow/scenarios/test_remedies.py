"""A warning comes with its remedy, at the price that the offer has when it is taken."""

from datetime import date
from decimal import Decimal
from pathlib import Path

import pytest

from tests.purchases import bought, real
from wizard.flow.offer import positions
from wizard.flow.offer.accepted_warnings import accept_warning
from wizard.flow.offer.remedy_options import RemedyTrial, check_remedy_options, with_remedy_option
from wizard.flow.offers import make_offer
from wizard.flow.project.answers import with_answer
from wizard.flow.scenarios.remedies import find_remedies, with_remedies
from wizard.flow.sizing import Sizer, bundled_sizer
from wizard.model.offer import Offer
from wizard.model.project import Project, Topology
from wizard.model.text import ENGLISH
from wizard.persistence.projects import project_text, read_project

DAY = date(2026, 11, 22)
SIZER = bundled_sizer()
MESH = {"preferences.topology": "hci-ceph-mesh", "preferences.max_nodes_per_site": None}


def example(name: str = "branch-shop", answers: dict[str, object] | None = None) -> Project:
    project = read_project(Path(f"templates/examples/{name}.json"))
    for path, value in {"offer.vendor": "Haus & Co", **(answers or {})}.items():
        project = with_answer(project, path, value)
    return project


def offered(project: Project, sizer: Sizer = SIZER) -> Offer:
    return make_offer(project, sizer.size(project, DAY), on=DAY)


def found(project: Project, sizer: Sizer = SIZER) -> dict[str, RemedyTrial]:
    return {one.remedy.key: one for one in find_remedies(project, offered(project, sizer).topology, sizer.size, DAY)}


@pytest.mark.parametrize(
    ("key", "name", "answers"),
    [
        ("backup", "branch-shop", {"backup.wanted": False}),
        ("backup", "server-check", {}),
        ("offsite", "server-check", {"backup.wanted": True}),
        ("drives", "branch-shop", {"availability.disk_failures": 0, "preferences.topology": "single-disk"}),
        ("failover", "branch-shop", {}),
        ("offsite", "branch-shop", {"offer.currency": {"code": "CHF", "rate": "0.93", "date": DAY}}),
        ("offline", "branch-shop", {}),
        ("history", "branch-shop", {"backup.keep": {"daily": 3}}),
        ("healing", "small-company-ha", MESH),
        ("restore", "vmware-replacement", {"existing.switch_gbps": 1}),
        ("healing", "two-sites", {}),
        ("switches", "small-company-ha", MESH),
    ],
)
def test_named_offered_and_taken_it_has_one_price(key: str, name: str, answers: dict[str, object]) -> None:
    discounts = ({"group": "backup", "discount_percent": 10}, {"group": "other", "discount_percent": 20})
    project = example(name, {"offer.discount_percent": 5, "offer.groups": discounts, **answers})
    before, mending = offered(project), found(project)[key]
    remedy, after = mending.remedy, offered(mending.applied_project)
    assert remedy.mends
    assert all(one in before.findings and one not in after.findings for one in remedy.mends)
    assert after.total_net == before.total_net + remedy.once_net + before.years * remedy.per_year_net
    option = offered(Project.model_validate_json(project_text(with_remedy_option(mending, ENGLISH))))
    assert option.total_net == before.total_net
    assert option.sendable
    # Discounts are rounded under another heading.
    assert abs(option.optional_once_net - remedy.once_net) <= Decimal("0.02")
    assert abs(option.optional_per_year_net - remedy.per_year_net) <= Decimal("0.02")


def test_a_topology_that_was_chosen_by_hand_stays() -> None:
    offsite = next(
        m for m in find_remedies(example(), Topology.SINGLE_ZFS, SIZER.size, DAY) if m.remedy.key == "offsite"
    )
    assert offered(example()).topology is not offered(offsite.applied_project).topology is Topology.SINGLE_ZFS


def test_a_price_set_by_hand_is_the_one_that_is_named() -> None:
    project = with_remedy_option(found(example())["offline"], ENGLISH)
    project = positions.change_position(project, offered(project).lines[-1], unit_net=Decimal(999))
    assert found(project)["offline"].remedy.once_net == 999


def test_an_option_does_not_go_out_for_another_design_nor_bind_to_example_prices() -> None:
    project = with_remedy_option(found(example())["offsite"], ENGLISH)
    grown = with_answer(project, "workload.growth_percent_per_year", 30)
    assert not offered(grown).sendable
    assert offered(with_remedy_option(found(grown)["offsite"], ENGLISH)).sendable
    assert "has no firm price" in str(
        next(check_remedy_options(offered(with_answer(project, "offer.mode", "binding")))).text
    )


def test_no_price_is_named_that_leaves_out_a_needed_part() -> None:
    project = example()
    assert "failover" not in found(positions.change_position(project, offered(project).lines[0], quantity=Decimal(1)))


def test_a_line_that_is_too_slow_has_no_copy_elsewhere() -> None:
    assert "offsite" not in found(example(answers={"backup.offsite_mbps": 1}))


def test_a_bid_names_no_remedies() -> None:
    for mode, any_named in (("binding", True), ("tender", False)):
        project = example(answers={"offer.mode": mode})
        assert bool(with_remedies(offered(project), project, SIZER.size).remedies) is any_named


def test_only_the_warning_that_was_set_aside_goes() -> None:
    project = example("small-company-ha", {**MESH, "preferences.nodes_per_site": 4})
    first, second = (one for one in offered(project).findings if one.rule == "cluster.mesh_nodes_recommended")
    offer = offered(aside := accept_warning(project, first, "No room {0}"))
    assert [(one.finding, one.reason) for one in offer.accepted] == [(first, "No room {0}")]
    assert (first in offer.findings, second in offer.findings) == (False, True)
    assert accept_warning(aside, first, " ") == project


def test_an_option_has_the_markup_and_part_numbers_and_tells_no_purchase_price() -> None:
    seen = []
    for tenths, markup in ((8, 25), (4, 150)):
        sizer = Sizer(real(bought(SIZER.catalogue, tenths)), SIZER.rulebook)
        assert not found(example(), sizer)
        project = with_remedy_option(
            found(example(answers={"offer.markup_percent": markup}), sizer)["offline"], ENGLISH
        )
        (own,) = project.offer.positions
        assert own.purchase_net * 10 == own.unit_net * tenths
        assert "(EX-" in own.note
        offer = with_remedies(offered(project, sizer), project, sizer.size)
        seen.append((offer.remedies, offer.project.offer.positions))
    assert seen[0] == seen[1]


def test_a_binding_offer_goes_out_with_options_of_firm_prices() -> None:
    catalogue = real(bought(SIZER.catalogue, 8, sold=True))
    firm = {"confidence": "A", "indicative": False, "valid_until": date(2030, 1, 1)}
    groups = {
        name: tuple(part.model_copy(update={"price": part.price.model_copy(update=firm)}) for part in parts)
        for name, parts in catalogue.groups.items()
    }
    sizer, project = Sizer(catalogue.replaced(groups), SIZER.rulebook), example(answers={"offer.mode": "binding"})
    for key in ("failover", "offsite", "offline"):
        project = with_remedy_option(found(project, sizer)[key], ENGLISH)
    assert [str(one.text) for one in offered(project, sizer).remarks if one.level == "blocker"] == []
