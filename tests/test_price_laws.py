"""The laws of prices hold after every short sequence of a seller's actions."""

from dataclasses import replace

import pytest

from tests.support.deals import SIZER, vm_groups
from tests.support.full_walk import IS_FULL_WALK
from tests.support.prices.distributor_list import write_distributor_list
from tests.support.prices.price_actions import ACTIONS, catalogue_from
from tests.support.prices.price_laws import LAWS
from tests.support.prices.price_states import State
from tests.support.prices.price_walk import Walk
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project

pytestmark = pytest.mark.slow

DEALS = {
    "first offer": {},
    "usual margin": {
        "workload.groups.0.count": 18,
        "offer.usual_margin_percent": 20,
        "offer.discount_percent": 3,
        "offer.positions": [
            {"id": "care", "text": "Monitoring", "group": "support", "per": "month", "purchase_net": 39, "quantity": 3}
        ],
    },
    "two sites": {
        "sites": [{"name": "Main"}, {"name": "Standby", "role": "standby"}],
        "availability.site_rpo_minutes": 180,
    },
    "short price list": {},
    "tight budget": {"budget.net": 74_000},
}
CORE = ("cost", "price", "request by part", "confirm servers", "all included", "add VMs")
BESIDE_BUDGET = ("services", "node subscription", "backup subscription")
OTHER_LISTS = ("raise subscriptions", "fresh catalogue")
WALKS = [
    ("first offer", 2, tuple(name for name in ACTIONS if name not in (*BESIDE_BUDGET, "fresh catalogue"))),
    ("short price list", 3, ("price", "keep estimate", "all included", "send", *OTHER_LISTS)),
    ("first offer", 3, (*CORE, "row margin", "add drive")),
    ("usual margin", 2, ("cost", "price", "request by part", "all included", "add VMs", "margin", "save prices")),
    ("usual margin", 3, ("cost", "price", "add drive", "confirm servers")),
    ("two sites", 3, ("price", "row discount", "keep estimate", "all included")),
    ("two sites", 3, ("request by server", "add VMs", "send")),
    ("tight budget", 2, (*CORE, *BESIDE_BUDGET, "margin", "add drive")),
]
if IS_FULL_WALK:
    # Only a catalogue with a price list can be started afresh.
    ANY_DEAL = tuple(name for name in ACTIONS if name != "fresh catalogue")
    WALKS = [(deal, 3, tuple(ACTIONS) if deal == "short price list" else ANY_DEAL) for deal in DEALS]


def first_state(deal, folder):
    project = Project.model_validate(
        {
            "format": "rackwright-project/1",
            "customer": {"name": "Nowhere Ltd"},
            "workload": {"groups": vm_groups((20, 4, 12, 190), (2, 8, 40, 700))},
            "offer": {"mode": "binding", "vendor": "Fictitious IT", "warranty": "3 years on site"},
        }
    )
    sizer = SIZER
    if deal == "short price list":
        sizer = replace(SIZER, catalogue=catalogue_from(write_distributor_list(folder / "prices.csv")))
    return State(with_answers(project, DEALS[deal]), sizer, sizer.catalogue)


@pytest.mark.parametrize(("deal", "length", "names"), WALKS)
def test_no_sequence_breaks_a_law(deal, length, names, tmp_path):
    walk = Walk(first_state(deal, tmp_path), names, length, tmp_path)
    assert {path[-1] for path in walk.steps} == set(names)
    broken = [f"{law.__name__}: {', '.join(path)}: {message}" for law in LAWS for path, message in law(walk)]
    assert not broken, "\n".join(broken[:20])
