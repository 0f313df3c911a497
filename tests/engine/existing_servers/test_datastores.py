"""Kept hosts get storage that exists, or storage that is priced."""

import pytest

from tests.support.days import DAY
from tests.support.features import SIZER, project_with
from wizard.flow.offers import make_offer
from wizard.model.inputs.answers import with_answers
from wizard.model.values.units import TIB

pytestmark = pytest.mark.slow
VSAN = {"hyper-converged": 50}


def kept_hosts(datastores, *features, count=4, **host):
    existing = {
        "keep_nodes": True,
        "hypervisor": "vmware",
        "servers": [{"count": count, "cores": 64, "memory": "1 TiB", **host}],
        "datastores": [{"kind": kind, "capacity": size * TIB} for kind, size in datastores.items()],
    }
    return with_answers(
        project_with(*features), {"existing": existing, "availability.ha": count > 1, "backup.wanted": False}
    )


def offer_of(project):
    return make_offer(project, SIZER.size(project, DAY, depth="offered"), on=DAY, view="internal")


@pytest.mark.parametrize("features", [(), ("branch",), ("standby",), ("budget",), ("topology pin",)])
@pytest.mark.parametrize("datastores", [VSAN, {"local": 50}, VSAN | {"shared": 1}])
def test_storage_is_priced_for_hosts_without_a_storage_system(datastores, features):
    offer = offer_of(kept_hosts(datastores, *features))
    storage = offer.design.clusters[0].design.storage
    assert (offer.design.retained_nodes, storage.specified, storage.existing) == (4, True, False)
    assert storage.usable_bytes >= storage.needed_bytes
    assert offer.assessment.existing.verdict == "extend"
    assert "existing.storage/local-datastores" in {finding.key for finding in offer.sized.findings}


def test_entered_drives_are_used():
    offer = offer_of(kept_hosts(VSAN, drives=[{"count": 4, "size": "3.84 TB", "kind": "flash"}]))
    assert (offer.design.storage.is_ceph, offer.once_net) == (True, 0)
    assert "existing.storage/local-datastores" not in {finding.key for finding in offer.sized.findings}


def test_a_single_host_keeps_its_volumes_if_they_are_large_enough():
    offer = offer_of(kept_hosts({"local": 50}, count=1))
    assert (offer.design.topology, offer.once_net) == ("single-raid", 0)
    assert offer_of(kept_hosts({"local": 1}, count=1)).once_net > 0


def test_fixed_hardware_that_counts_on_a_missing_system_cannot_be_sent():
    on_array = offer_of(kept_hosts(VSAN | {"shared": 20}))
    assert (on_array.once_net, on_array.sendable) == (0, True)
    offer = offer_of(with_answers(kept_hosts(VSAN), {"configuration": on_array.design.configuration}))
    assert ([blocker.key for blocker in offer.design.blockers], offer.sendable) == (
        ["existing.storage/no-system"],
        False,
    )


@pytest.mark.parametrize(("datastores", "is_listed"), [({}, True), ({"shared": 1}, True), ({"shared": 20}, False)])
def test_storage_that_the_customer_must_provide_is_listed_as_not_included(datastores, is_listed):
    assert any("storage" in str(text).lower() for text in offer_of(kept_hosts(datastores)).exclusions) == is_listed
