"""Sent nodes stay as they are until their storage is 95 % full."""

import pytest

from tests.support.deals import Deal
from tests.support.offers.tiny_deals import VMS, tiny_project


@pytest.mark.parametrize(("percent", "grows"), [(94, False), (97, True)])
def test_sent_storage_gets_an_addition_before_it_is_full(percent, grows):
    workload = {"groups": [{**VMS, "count": 10, "disk": "400 GiB"}], "years": 0}
    deal = Deal(tiny_project(workload=workload, backup={"wanted": False})).send()
    sent_bytes = deal.design.storage.usable_bytes
    deal.answer({"workload.groups.0.disk": int(sent_bytes) * percent // 100 // 10})
    assert deal.assessment.part_states["servers"] == ("kept" if grows else "sent")
    assert (deal.design.storage.usable_bytes > sent_bytes) == grows
