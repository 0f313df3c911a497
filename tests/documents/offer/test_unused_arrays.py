"""An offer says that the VMs leave the customer's storage system, exactly if they do."""

import pytest

from tests.support.deals import deal_of
from tests.support.documents.ordinary_deals import customer_offer
from wizard.documents.offer.summary.key_facts import key_facts
from wizard.documents.offer.summary.proposal import describe_replacement, standard_introduction
from wizard.model.results.unused_arrays import describe_unused_arrays

SERVERS = [{"count": 3, "cores": 32, "memory": "384 GiB", "free_bays": 8}]
ARRAY = {"kind": "iscsi", "usable": "20 TB", "redundant": True}
DROPPED = ARRAY | {"keep": False}
SENTENCE = "The VMs will no longer be stored on your existing storage system."


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("existing", "is_said"),
    [
        ({"servers": SERVERS, "storage": [DROPPED]}, True),
        ({"servers": SERVERS, "storage": [ARRAY]}, False),
        ({"storage": [DROPPED]}, True),
        ({"servers": SERVERS}, False),
        ({"servers": SERVERS, "datastores": [{"kind": "shared", "capacity": "20 TB"}]}, True),
        ({"servers": SERVERS, "datastores": [{"kind": "hyper-converged", "capacity": "20 TB"}]}, False),
        ({"servers": SERVERS, "storage": [DROPPED], "keep_nodes": True}, True),
        ({"servers": SERVERS, "storage": [ARRAY], "keep_nodes": True}, False),
    ],
)
def test_page_one_and_the_sizing_say_what_becomes_of_the_array(existing, is_said):
    answers = {f"existing__{name}": value for name, value in existing.items()}
    offer = customer_offer(deal_of(12, existing__hypervisor="vmware", **answers))
    page_one = " ".join(map(str, (standard_introduction(offer), *(fact.note for fact in key_facts(offer)))))
    assert page_one.count(SENTENCE) == is_said
    sizing = " ".join(map(str, describe_replacement(offer)))
    assert (SENTENCE in sizing) == (is_said and not existing.get("keep_nodes"))


@pytest.mark.slow
def test_the_site_that_leaves_its_array_is_named_if_another_keeps_one():
    deal = deal_of(30, "branches", existing__storage=[ARRAY, DROPPED | {"site": "Kiosk"}])
    said = str(describe_unused_arrays(deal.project, deal.design))
    assert said == "For Kiosk, the VMs will no longer be stored on the existing storage system."
