"""A warning comes with a remedy whose stated price matches the offer once the remedy is applied."""

from datetime import date
from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.offers.remedies import SIZER, example_with_answers, remedies_by_key, size_and_build_offer
from tests.support.prices.purchases import with_orderable_parts, with_purchase_prices
from wizard.choices.fixes.remedies import find_remedies, with_remedies
from wizard.flow.sizing import Sizer
from wizard.model.inputs.project import Project
from wizard.model.parts.topology import Topology
from wizard.model.values.text import ENGLISH
from wizard.offer.checks.accepted_warnings import accept_warning
from wizard.offer.items import position_edits
from wizard.offer.items.remedy_options import check_remedy_options, with_remedy_option
from wizard.persistence.earlier_projects import update_fields
from wizard.persistence.projects import project_text
from wizard.project.answers import with_answer

MESH = {"preferences.topology": "hci-ceph-mesh", "preferences.max_nodes_per_site": None}
NO_BUDGET = {"budget.net": None}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("key", "name", "answers"),
    [
        ("backup", "branch-shop", {"backup.wanted": False}),
        ("backup", "server-check", {}),
        ("offsite", "server-check", {"backup.wanted": True}),
        ("drives", "branch-shop", {"availability.disk_failures": 0, "preferences.topology": "single-disk"}),
        ("failover", "branch-shop", NO_BUDGET),
        ("offsite", "branch-shop", {"offer.currency": {"code": "CHF", "rate": "0.93", "date": DAY}}),
        ("offline", "branch-shop", {}),
        ("history", "branch-shop", {"backup.keep": {"daily": 3}}),
        ("healing", "small-company-ha", MESH),
        ("restore", "vmware-replacement", {"existing.switch_gbps": 1, "preferences.vm_gbps": 1, **MESH, **NO_BUDGET}),
        (
            "network",
            "vmware-replacement",
            {"existing.switch_gbps": None, "preferences.topology": "cluster-shared", **NO_BUDGET},
        ),
        ("healing", "two-sites", {}),
        ("switches", "small-company-ha", MESH),
    ],
)
def test_remedy_costs_the_same_when_proposed_optional_or_applied(
    key: str, name: str, answers: dict[str, object]
) -> None:
    discounts = ({"group": "backup", "discount_percent": 10}, {"group": "other", "discount_percent": 20})
    project = example_with_answers(name, {"offer.discount_percent": 5, "offer.groups": discounts, **answers})
    before = size_and_build_offer(project)
    trial = remedies_by_key(project)[key]
    remedy = trial.remedy
    after = size_and_build_offer(trial.applied_project)
    assert remedy.mends
    assert all(finding in before.findings and finding not in after.findings for finding in remedy.mends)
    assert after.total_net == before.total_net + remedy.once_net + before.years * remedy.per_year_net
    option = size_and_build_offer(Project.model_validate_json(project_text(with_remedy_option(trial, ENGLISH))))
    assert option.total_net == before.total_net
    assert option.sendable
    # Discounts are rounded in a different group.
    assert abs(option.optional_once_net - remedy.once_net) <= Decimal("0.02")
    assert abs(option.optional_per_year_net - remedy.per_year_net) <= Decimal("0.02")


@pytest.mark.slow
@pytest.mark.parametrize(("disk", "price_signs"), [("9 TiB", {"disk": -1}), ("10 TiB", {"disk": 0, "flash": 1})])
def test_the_other_medium_is_priced_where_size_alone_decides(disk: str, price_signs: dict[str, int]) -> None:
    files = {"name": "files", "count": 1, "vcpus": 2, "memory": "8 GiB", "disk": disk}
    trials = remedies_by_key(example_with_answers(answers={"workload.groups": [files]}))
    media = trials.keys() & {"flash", "disk"}
    assert {medium: trials[medium].remedy.once_net.compare(0) for medium in media} == price_signs
    for medium in media:
        assert [group.storage for group in trials[medium].applied_project.workload.groups] == [medium]


@pytest.mark.slow
def test_remedy_keeps_a_manually_chosen_topology() -> None:
    offsite = next(
        trial
        for trial in find_remedies(example_with_answers(), Topology.SINGLE_RAID, SIZER.size, DAY)
        if trial.remedy.key == "offsite"
    )
    assert (
        size_and_build_offer(example_with_answers()).topology
        is not size_and_build_offer(offsite.applied_project).topology
        is Topology.SINGLE_RAID
    )


@pytest.mark.slow
def test_remedy_shows_the_manually_set_price() -> None:
    project = with_remedy_option(remedies_by_key(example_with_answers())["offline"], ENGLISH)
    project = position_edits.change_position(project, size_and_build_offer(project).lines[-1], unit_net=Decimal(999))
    assert remedies_by_key(project)["offline"].remedy.once_net == 999


@pytest.mark.slow
def test_option_blocks_if_outdated_or_binding_without_a_firm_price() -> None:
    project = with_remedy_option(remedies_by_key(example_with_answers())["offsite"], ENGLISH)
    grown = with_answer(project, "workload.growth_percent_per_year", 30)
    assert not size_and_build_offer(grown).sendable
    assert size_and_build_offer(with_remedy_option(remedies_by_key(grown)["offsite"], ENGLISH)).sendable
    assert "has no firm price" in str(
        next(check_remedy_options(size_and_build_offer(with_answer(project, "offer.mode", "binding")))).text
    )


def test_no_remedy_is_priced_without_a_required_part() -> None:
    project = example_with_answers()
    subscription = next(line for line in size_and_build_offer(project).lines if line.part.startswith("pve-"))
    assert "failover" not in remedies_by_key(position_edits.change_position(project, subscription, quantity=Decimal(1)))


@pytest.mark.slow
def test_no_offsite_remedy_if_the_connection_is_too_slow() -> None:
    assert "offsite" not in remedies_by_key(example_with_answers(answers={"backup.offsite_mbps": 1}))


@pytest.mark.slow
def test_only_a_budgetary_quote_lists_remedies_that_were_not_taken() -> None:
    for mode, has_remedies in (("indication", True), ("binding", False), ("tender", False)):
        project = example_with_answers(answers={"offer.mode": mode})
        assert bool(with_remedies(size_and_build_offer(project), project, SIZER.size).remedies) is has_remedies


@pytest.mark.slow
def test_one_copy_warning_has_both_remedies_and_stays_accepted_after_one() -> None:
    project = example_with_answers()
    (warning,) = (finding for finding in size_and_build_offer(project).findings if "backup lacks" in str(finding.text))
    assert {key for key, trial in remedies_by_key(project).items() if warning in trial.remedy.mends} == {
        "offsite",
        "offline",
    }
    offsite = size_and_build_offer(with_answer(accept_warning(project, warning, "Later"), "backup.offsite", "one-way"))
    assert [(entry.finding.rule, entry.reason) for entry in offsite.accepted] == [("backup.media_kinds", "Later")]


@pytest.mark.parametrize(("stored", "reasons"), [(4, ["Too dear; Later"]), (3, [])])
def test_copy_warning_is_accepted_if_an_older_project_accepted_all_four(stored: int, reasons: list[str]) -> None:
    waivers = (
        {"warning": "backup.copies/d87e64fc", "reason": "Too dear"},
        {"warning": "backup.media_kinds/a3a0cc2b", "reason": "Too dear"},
        {"warning": "backup.offsite_copies/d1b60229", "reason": "Later"},
        {"warning": "backup.offline_copies/0019997d", "reason": "Later"},
    )
    fields = {"offer": {"set_aside": list(waivers[:stored])}}
    update_fields(fields)
    offer = size_and_build_offer(example_with_answers(answers={"offer.set_aside": fields["offer"]["set_aside"]}))
    assert [entry.reason for entry in offer.accepted] == reasons


def test_only_the_accepted_warning_is_removed() -> None:
    project = example_with_answers("small-company-ha", {**MESH, "preferences.nodes_per_site": 4})
    first, second = (
        finding
        for finding in size_and_build_offer(project).findings
        if finding.rule == "cluster.mesh_nodes_recommended"
    )
    offer = size_and_build_offer(acknowledged := accept_warning(project, first, "No room {0}"))
    assert [(entry.finding, entry.reason) for entry in offer.accepted] == [(first, "No room {0}")]
    assert (first in offer.findings, second in offer.findings) == (False, True)
    assert accept_warning(acknowledged, first, " ") == project


@pytest.mark.slow
def test_option_has_markup_and_part_numbers_but_hides_purchase_prices() -> None:
    results = []
    for tenths, markup in ((8, 25), (4, 150)):
        sizer = Sizer(with_orderable_parts(with_purchase_prices(SIZER.catalogue, tenths)), SIZER.rulebook)
        assert not remedies_by_key(example_with_answers(), sizer)
        project = with_remedy_option(
            remedies_by_key(example_with_answers(answers={"offer.markup_percent": markup}), sizer)["offline"], ENGLISH
        )
        (option,) = project.offer.positions
        assert option.purchase_net * 10 == option.unit_net * tenths
        assert "(EX-" in option.note
        offer = with_remedies(size_and_build_offer(project, sizer), project, sizer.size)
        results.append((offer.remedies, offer.project.offer.positions))
    assert results[0] == results[1]


@pytest.mark.slow
def test_binding_offer_with_firmly_priced_options_is_sendable() -> None:
    catalogue = with_orderable_parts(with_purchase_prices(SIZER.catalogue, 8, sold=True))
    firm = {"confidence": "A", "indicative": False, "valid_until": date(2030, 1, 1)}
    groups = {
        name: tuple(part.model_copy(update={"price": part.price.model_copy(update=firm)}) for part in parts)
        for name, parts in catalogue.groups.items()
    }
    sizer = Sizer(catalogue.replaced(groups), SIZER.rulebook)
    project = example_with_answers(answers={"offer.mode": "binding"})
    for key in ("failover", "offsite", "offline"):
        project = with_remedy_option(remedies_by_key(project, sizer)[key], ENGLISH)
    assert [
        str(remark.text) for remark in size_and_build_offer(project, sizer).remarks if remark.level == "blocker"
    ] == []


@pytest.mark.slow
def test_removable_disks_cost_the_same_in_a_quote_and_in_a_bid() -> None:
    quoted, bid = (
        remedies_by_key(example_with_answers(answers={"offer.mode": mode}))["offline"]
        for mode in ("indication", "tender")
    )
    assert quoted.before.once_net == bid.before.once_net
    assert quoted.remedy.once_net == bid.remedy.once_net > 0
