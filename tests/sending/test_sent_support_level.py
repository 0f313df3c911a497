"""A next revision keeps the support level that was sent."""

import pytest

from tests.support.deals import Deal, deal_of, vm_groups
from tests.support.offers.sending import send
from wizard.engine.requirements.design_standard import subscription_level


@pytest.mark.slow
def test_more_vms_keep_the_sent_level_and_advise_the_higher_one():
    more = vm_groups((42, 4, 12, 150), (4, 8, 48, 600))
    assert subscription_level(deal_of(workload__groups=more).hardware) == "standard"
    deal = Deal(send(deal_of(workload__groups=vm_groups((30, 4, 12, 150), (4, 8, 48, 600))).project))
    deal.answer({"workload.groups": more})
    assert (subscription_level(deal.hardware), deal.hardware.backup.servers.subscription.part.level) == (
        "basic",
        "basic",
    )
    deviations = [str(deviation.text) for deviation in deal.design.deviations]
    assert (
        "The design has Basic subscriptions, a lower support level; we recommend Standard subscriptions." in deviations
    )
    assert subscription_level(deal.answer({"preferences.subscription": "standard"}).hardware) == "standard"
