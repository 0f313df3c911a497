"""The estimated schedule of an offer that sells the migration."""

from dataclasses import replace
from datetime import timedelta

import pytest

from tests.support.documents.signed import example_offer
from wizard.flow.sizing import bundled_sizer
from wizard.handover.installation.plan import build_handover_plan
from wizard.sending.migration_schedule import estimate_schedule

MIGRATION = {
    "id": "move",
    "text": "Installation and migration",
    "unit_net": 4800,
    "services": ["installation", "migration"],
}


def offer_with(name="small-company-ha", position=MIGRATION, **terms):
    return example_offer(name, offer={"positions": [position], **terms})


def weeks_after_order(offer):
    return {str(step.title): (step.day - offer.valid_until).days / 7 for step in offer.schedule.milestones}


@pytest.mark.slow
def test_fourteen_vms_take_a_pilot_and_one_wave():
    offer = offer_with()
    assert weeks_after_order(offer) == {"Order placed": 0, "Installed": 5, "Pilot": 6, "Migration complete": 7}
    assert "delivery within 4 weeks" in str(offer.schedule.basis)


@pytest.mark.slow
def test_each_wave_of_the_handover_takes_a_week():
    offer = offer_with("vmware-replacement")
    plan = build_handover_plan(offer, offer.project.handover, bundled_sizer())
    waves = {guest.wave for guest in plan.installations[0].guests}
    weeks = weeks_after_order(offer)
    assert len(waves) > 3
    assert weeks["Migration complete"] - weeks["Installed"] == len(waves)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("terms", "position", "installed"),
    [
        ({"delivery": "2 Wochen nach Bestellung"}, {}, 3),
        ({"delivery": "6 to 8 weeks"}, {}, 9),
        ({}, {"lead_weeks": 10}, 11),
        ({}, {"lead_weeks": 1}, 5),
    ],
)
def test_the_longest_lead_time_counts(terms, position, installed):
    assert weeks_after_order(offer_with(position=MIGRATION | position, **terms))["Installed"] == installed


@pytest.mark.slow
@pytest.mark.parametrize(("weeks", "note"), [(10, "3 weeks to spare"), (6, "1 week too early")])
def test_the_end_of_the_old_contract_is_compared_with_the_last_wave(weeks, note):
    until = offer_with().valid_until + timedelta(weeks=weeks)
    steps = offer_with(costs={"renewal_net": 9000, "contract_until": until.isoformat()}).schedule.milestones
    assert [(step.day, str(step.note)) for step in steps if step.is_given] == [(until, note)]


@pytest.mark.slow
@pytest.mark.parametrize("change", [{"kind": "optional"}, {"services": ["training"]}])
def test_no_schedule_unless_the_migration_is_in_the_total(change):
    assert offer_with(position=MIGRATION | change).schedule is None


@pytest.mark.slow
def test_a_bid_promises_no_dates():
    offer = offer_with()
    assert estimate_schedule(replace(offer, mode="tender"), offer.project) is None
