"""Each priced choice gives its stated total, has one price in every view, and drops nothing that was requested."""

from collections import defaultdict
from decimal import Decimal
from functools import partial

import pytest

from tests.support.choices import priced_choices, switch_choices
from tests.support.days import DAY
from tests.support.deals import Deal, deal_of, own_price_sizer, with_budget
from tests.support.estates import example_estate, inventory_of
from tests.support.inventory.imported_projects import draft_project
from tests.support.paths import ROOT
from wizard.choices.alternatives.topology_prices import topology_prices
from wizard.choices.availability.failure_levels import price_failure_levels
from wizard.choices.configurator.tabs import design_tabs
from wizard.engine.evaluation.backup_requests import items_in
from wizard.flow.offers import make_offer
from wizard.flow.outcome import main_site_design
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import ConfiguredPlatform
from wizard.model.results.hand_changes import name_changes, parts_to_fix_again, resting_changes
from wizard.model.results.side_changes import describe_side_changes
from wizard.persistence.projects import project_text, read_project

EXAMPLES = ROOT / "templates" / "examples"


def example(name):
    return Deal(read_project(EXAMPLES / f"{name}.json"))


def imported():
    return Deal(draft_project(inventory_of(example_estate().guests[::3])))


DEALS = {
    **{path.stem: partial(example, path.stem) for path in EXAMPLES.glob("*.json")},
    "typed": lambda: deal_of(12),
    "discount": lambda: deal_of(6, sizer=own_price_sizer(1), offer__discount_percent=10).propose_services(),
    "short budget": lambda: deal_of(30, budget__net=55_000),
    "budget without stored trade-offs": lambda: deal_of(30, budget__net=70_000),
    "new budget": lambda: with_budget(deal_of(60), 90),
    "budget with data loss": lambda: with_budget(deal_of(8), 80),
    "exceeded budget": lambda: with_budget(deal_of(30), 90).answer({"preferences.subscription": "premium"}),
    "budget and standby": lambda: with_budget(deal_of(15, "standby"), 85),
    "budget and reused servers": lambda: with_budget(deal_of(30, "running short"), 95),
    "budget and typed price": lambda: with_budget(deal_of(30), 90).type_server_price(15_000),
    "budget and revision B": lambda: with_budget(deal_of(25), 90).send().answer({"workload.groups.0.count": 27}),
    "budget and fixed parts": lambda: deal_of(30, "off-site").plus("memory_per_node").answer({"budget.net": 80_000}),
    "changes by hand and Dell": lambda: (
        deal_of(30).plus("nodes_per_site").plus("memory_per_node").choose_manufacturer("Dell")
    ),
    "sent revision": lambda: deal_of(25, offer__discount_percent=5).send(),
    "second revision": lambda: deal_of(25).send().answer({"workload.groups.0.count": 27}),
    "own backup machine": lambda: deal_of(5, backup__target="existing", availability__ha=False),
    "budget and custom retention": lambda: with_budget(deal_of(20, backup__keep__daily=30, backup__tape=True), 90),
    "fixed backup server": lambda: deal_of(20).fix_backup(),
    "own backup product": lambda: deal_of(8, backup__product="Veeam"),
    "running cluster": lambda: deal_of(30, "running short"),
    "imported": imported,
    "budget and open licences": lambda: with_budget(imported(), 90),
}
WITH_SWITCH_SPEEDS = ("discount", "budget with data loss", "sent revision", "budget and fixed parts")


def applied(deal, choice):
    """Return the offer in the window after the click, and after saving and opening its file."""
    project = deal.edited(choice.project, is_plain=choice.view == "self-assessment")
    project = Project.model_validate_json(project_text(project))
    return make_offer(project, deal.sizer.size(project, DAY, depth="offered"), on=DAY, view="internal")


def total_with_licences(offer):
    design = offer.sized
    return offer.total_net + (design.licences_to_buy_net if design.separate_licences else 0)


def check_side_changes(words, before, after):
    if main_site_design(before).topology is not main_site_design(after).topology:
        assert "changes to" in words or "from direct cables to switches" in words
    if before.uses_owned_storage and not after.uses_owned_storage:
        assert "unused" in words
    quoted = {name for name, part in before.configuration.parts().items() if isinstance(part, ConfiguredPlatform)}
    assert ("drops the quoted" in words) == bool(quoted - after.configuration.parts().keys())


def check_hand_changes(deal, change, after):
    """Each change by hand is in the new design, or the choice has named it."""
    words = str(change.describe_side_changes())
    with_earlier_changes = change.project.model_copy(update={"hand_changes": deal.project.hand_changes})
    for lacking in resting_changes(with_earlier_changes, after.configuration):
        assert str(name_changes([lacking], deal.hardware.parts()) or "") in words, change.title


@pytest.mark.slow
@pytest.mark.parametrize("name", DEALS)
def test_every_priced_choice_gives_its_total(name):
    deal = DEALS[name]()
    choices = priced_choices(deal)
    assert len(choices) >= 10
    if name in WITH_SWITCH_SPEEDS:
        choices += switch_choices(deal)
    totals = defaultdict(set)
    had = items_in(deal.hardware.backup)
    for choice in choices:
        after = applied(deal, choice)
        assert choice.change is None or not parts_to_fix_again(choice.project, after.sized.configuration), choice[:2]
        assert after.total_net == choice.total, choice[:2]
        if choice.with_licences is not None:
            assert total_with_licences(after) - total_with_licences(deal.offer) == choice.with_licences, choice[:2]
        if choice.change is not None:
            words = choice.change.describe_side_changes()
            if choice[:2] == ("sites", "copy"):  # It is priced in two steps, so its row compares the designs itself.
                words = describe_side_changes(deal.design, choice.change.design)
            check_side_changes(str(words), deal.design, after.sized)
            check_hand_changes(deal, choice.change, after.sized)
        # An option to meet the budget also fits the design again, so it is another click than the answer alone.
        is_fitted_again = choice.project.budget.concessions != deal.project_to_edit.budget.concessions
        totals[choice.name, is_fitted_again].add(choice.total)
        design = after.sized
        if choice.name == "spare-backup":
            assert design.outside_backup.spare_server_drives or design.blockers
        elif choice.view not in ("backup", "budget", "self-assessment") and deal.project.asks_for_backup:
            assert had - {"offsite"} <= items_in(design.configuration.backup) or design.blockers, choice[:2]
    assert {name: prices for name, prices in totals.items() if len(prices) > 1} == {}


ACTIONS = {
    "untouched": lambda deal: deal,
    "plus": lambda deal: deal.plus("memory_per_node"),
    "typed price": lambda _: deal_of(45).type_server_price(30_000).answer({"workload.groups.0.count": 35}),
    "sent": lambda deal: deal.send().terms(discount_percent=Decimal(2)),
}


@pytest.mark.slow
@pytest.mark.parametrize("action", ACTIONS)
def test_the_claims_beside_the_prices_are_true(action):
    deal = ACTIONS[action](deal_of(10))
    for row in topology_prices(deal.pricer.completed(), deal.sizer):
        assert row.design is not None
        claims = str(row.details)
        assert not any(word in claims.lower() for word in ("cost", "cheap", "save"))
        assert ("of changes may be lost" in claims) == (row.design.recovery.rpo_minutes != 0)
        assert ("depend on one storage system" in claims) == (row.design.storage_system is not None)
        assert ("without recabling" in claims) == (row.design.topology == "hci-ceph")
        assert not row.design.deviations or any(str(missed.text) in claims for missed in row.design.deviations)
    cards = price_failure_levels(deal.pricer).cards
    assert cards["basic"].total_net < cards["takeover"].total_net <= deal.total * Decimal("0.97")
    for level in ("basic", "takeover"):
        assert [change.subject for change in cards[level].project.hand_changes] == (
            ["memory_per_node"] if action == "plus" else []
        )
        assert cards[level].project.has_fixed_servers == (action == "plus")
        assert not cards[level].project.released_parts
    redesign = deal.redesign()
    assert (redesign is not None) == (action == "typed price")
    if redesign is not None:
        assert str(redesign.details).startswith("A new design costs less.")
        assert redesign.total_net <= deal.total * Decimal("0.97")
    offered = [tab.key for tab in design_tabs(deal.project, deal.assessment) if tab.is_offered]
    assert offered == ["current" if action == "plus" else "standard"]
