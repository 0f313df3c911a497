"""An upgrade that is offered as an optional item costs what including it would add."""

from decimal import Decimal

import pytest

from tests.support.days import DAY
from tests.support.offers.tiny_deals import (
    SIZER,
    after_days,
    changed,
    entered,
    offer_of,
    own_list_sizer,
    tiny_project,
)
from wizard.choices.fixes.remedies import find_remedies
from wizard.choices.fixes.remedy_table import REMEDY_RULES
from wizard.model.inputs.answers import with_answers
from wizard.model.values.text import ENGLISH
from wizard.offer.items.position_edits import add_position, change_group, change_terms
from wizard.offer.items.remedy_options import check_remedy_options, remedy_option_lines, with_remedy_option

OPTION = "remedy.offline.once"


def trial_of(project, key="offline", sizer=SIZER):
    rules = [rule for rule in REMEDY_RULES if rule.key == key]
    (trial,) = find_remedies(project, offer_of(project, sizer=sizer).topology, sizer.size, DAY, rules)
    return trial


@pytest.mark.parametrize("key", ["offline", "offsite"])
def test_an_option_adds_the_same_amount_and_cost_as_the_upgrade_despite_all_discounts(key):
    sizer = own_list_sizer(has_only_costs=True)
    project = change_terms(tiny_project(), markup_percent=25, discount_percent=10)
    project = change_group(change_group(project, "other", discount_percent=20), "backup", discount_percent=4)
    trial = trial_of(project, key, sizer)
    before = offer_of(project, sizer=sizer)
    included = offer_of(trial.applied_project, sizer=sizer)
    with_option = with_remedy_option(trial, ENGLISH)
    offer = offer_of(with_option, sizer=sizer)
    (line,) = remedy_option_lines(offer, key)
    (position,) = with_option.offer.positions
    payments = offer.years if line.per == "year" else 1
    assert offer.total_net == before.total_net
    assert abs(line.difference_net - (included.total_net - before.total_net)) <= Decimal("0.03")
    assert position.purchase_net * payments == included.costing.cost_net - before.costing.cost_net
    assert position.valid_until == after_days(20)


def test_an_option_at_example_prices_has_no_cost_and_no_last_day():
    (position,) = with_remedy_option(trial_of(tiny_project()), ENGLISH).offer.positions
    assert (position.purchase_net, position.valid_until) == (None, None)


def test_an_option_blocks_once_its_price_may_no_longer_hold():
    def is_blocked(project):
        return any(check_remedy_options(offer_of(project)))

    project = with_remedy_option(trial_of(tiny_project()), ENGLISH)
    assert not is_blocked(add_position(project, "Freight", unit_net=90))
    assert not is_blocked(entered(project, "nodes/estimate-for-am5-1u", unit_net=0))
    assert is_blocked(change_group(project, "backup", discount_percent=5))
    assert is_blocked(with_answers(project, {"workload.groups.0.disk": "101 GiB"}))
    binding = change_terms(project, mode="binding")
    assert is_blocked(binding)
    assert not is_blocked(entered(binding, OPTION, unit_net=1400))
    assert not is_blocked(changed(binding, OPTION, kind="text"))
