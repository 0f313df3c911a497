"""The offered hardware takes the growth that page 1 promises. ``RACKWRIGHT_EXAMPLES=200`` checks that many deals."""

from dataclasses import replace

import pytest

from tests.support.days import DAY
from tests.support.deals import SIZER, Deal, deal_of, deal_with_standby_server
from tests.support.documents.ordinary_deals import ordinary_deal
from tests.support.property_runs import example_count
from wizard.engine.search import first_limit
from wizard.flow.spare_growth import with_spare_growth
from wizard.model.inputs.answers import with_answers
from wizard.project.stored_hardware import offered_hardware

pytestmark = pytest.mark.slow
RENTED_SPACE = "backup.offsite_copies"
"""More space is rented as the data grows, so it is no limit of the hardware."""


def faults_of(project):
    design = SIZER.size(project, DAY, depth="design").chosen
    return {cause.key for finding in (*design.blockers, *design.warnings) for cause in finding.causes}


def faults_after_growth(deal, percent):
    """Return what the offered hardware lacks only after that growth."""
    fixed = with_answers(deal.project, {"budget.net": None})
    fixed = fixed.model_copy(update={"configuration": offered_hardware(deal.design), "automatic": None})
    grown = with_answers(fixed, {"workload.growth_percent_per_year": percent, "workload.years": 1})
    faults = faults_of(grown) - faults_of(fixed)
    if deal.design.has_provider_copy:
        faults.discard(RENTED_SPACE)
    return faults


def headroom(deal):
    return with_spare_growth(deal.offer).spare_growth_percent


@pytest.mark.thinned(first=6)
@pytest.mark.parametrize("seed", range(example_count(12)))
def test_the_hardware_takes_the_printed_headroom(seed):
    deal = ordinary_deal(seed)
    assert not faults_after_growth(deal, headroom(deal))


def test_the_headroom_ends_at_the_limit_of_pve_zsync(monkeypatch):
    deal = deal_with_standby_server(19)
    assert deal.design.standby.method == "zsync"
    assert headroom(deal) == 5  # 20 VMs instead of 19
    assert not faults_after_growth(deal, 5)
    monkeypatch.setattr(first_limit, "method_violations", lambda method, context: ())
    assert "standby.zsync_guests" in faults_after_growth(deal, headroom(deal))


def test_the_headroom_ends_where_a_stated_link_is_full(monkeypatch):
    deal = deal_of(12, backup__offsite="hosted")
    needed = deal.design.backup.offsite_copy.mbps_needed
    deal.answer({"backup.offsite_mbps": needed + 1})
    assert headroom(deal) == 100 // needed
    assert not faults_after_growth(deal, headroom(deal))
    monkeypatch.setattr(first_limit, "_spare_link_shares", lambda design: ())
    assert faults_after_growth(deal, headroom(deal))


def test_the_headroom_keeps_the_required_recovery_time_of_a_site(monkeypatch):
    deal = deal_with_standby_server(12)
    deal.answer({"availability.site_rto_minutes": int(deal.design.recovery.site_rto_minutes) + 2})
    assert headroom(deal) > 0
    assert not faults_after_growth(deal, headroom(deal))
    monkeypatch.setattr(first_limit, "_misses_site_targets", lambda design, grown: False)
    assert faults_after_growth(deal, headroom(deal))


def test_a_sent_revision_keeps_its_headroom():
    sent = Deal(deal_of(8).send().project).offer
    assert with_spare_growth(replace(sent, spare_growth_percent=77)).spare_growth_percent == 77
