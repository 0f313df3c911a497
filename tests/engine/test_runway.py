"""Every "lasts until" is the first limit of one list, which includes the backup server and the placement of VMs."""

from datetime import date
from pathlib import Path

import pytest

from tests.support.engine.projects import group, make_project
from wizard.documents.offer.document import offer_document
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.answers import with_answer
from wizard.model.parts.topology import Topology
from wizard.model.results.loads import growth_parameters
from wizard.model.results.runway import first_limit
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import months_between
from wizard.persistence.projects import read_project
from wizard.sending.preparing import build_full_offer

pytestmark = pytest.mark.slow

DAY = date(2026, 12, 26)
SIZER = bundled_sizer()


def full_offer(project):
    return build_full_offer(project, SIZER.size(project, DAY, depth="offered"), SIZER.size, on=DAY)


@pytest.mark.parametrize(
    ("name", "month"),
    [
        ("san-reuse", "February 2030"),
        ("vmware-replacement", "December 2029"),
    ],
)
def test_backup_server_is_the_first_limit_of_an_example(name, month):
    """The date is that of the last whole month before the backups fill the server."""
    example = read_project(Path(f"tests/data/deals/{name}.json"))
    offer = full_offer(with_answer(example, "preferences.waived", ("bays", "capacity")))
    backup = offer.sized.backup
    limit = first_limit(offer.sized.runway)
    assert (limit.resource, limit.available) == ("backup", backup.side_by_side * backup.usable_bytes)
    growth, years = growth_parameters(offer.assessment)
    last = months_between(offer.assessment.growth_start, limit.until)
    stored = [backup.stored.typical_bytes * float(1 + growth) ** (months / 12 - years) for months in (last, last + 1)]
    assert stored[0] <= limit.available < stored[1]
    assert (f"{limit.until:%B %Y}", offer.lasts_until, offer.expansion.until) == (month, limit.until, limit.until)
    assert month in str(offer_document(offer, ENGLISH, edition="complete").blocks)


def test_extension_ends_when_a_vm_fits_on_no_node():
    server = {"count": 3, "sockets": 2, "cores": 32, "memory": "384 GiB", "ports": [{"count": 4, "gbps": 25}]}
    server |= {"name": "ProLiant DL380 Gen10 Plus", "drives": [{"count": 4, "size": "3.84 TB"}], "free_bays": 4}
    project = make_project(
        workload={"groups": [group(count=60, memory="14 GiB", disk="130 GiB")], "growth_percent_per_year": 10},
        existing={"servers": [server], "keep_nodes": True, "topology": "hci-ceph", "switch_gbps": 25},
    )
    offer = full_offer(project)
    limit = first_limit(offer.sized.runway)
    assert limit.cause is not None
    assert limit.needed * 1.1 ** ((limit.months + 1) / 12 - 3) < limit.available, "the total would last longer"
    assert offer.lasts_until == offer.extension.lasts_until == offer.assessment.chosen.lasts_until == limit.until
    assert first_limit(offer.extension.lasting) == limit
    document = str(offer_document(offer, ENGLISH, edition="complete").blocks)
    assert f"{limit.until:%B %Y}" in document
    assert "This limit comes before the totals are used up." in document


LARGE_VMS = {"groups": [group(count=9, memory="96 GiB", disk="10 GiB")], "growth_percent_per_year": 10}


def test_another_topology_lasts_as_long_whether_it_is_requested_or_pinned():
    project = make_project(workload=LARGE_VMS)
    topology = Topology.CLUSTER_SHARED
    assessment = SIZER.size(project, DAY)
    pinned = full_offer(with_answer(project, "preferences.topology", topology))
    assert assessment.recommended is not topology
    assert first_limit(pinned.sized.runway).cause is not None
    offer = build_full_offer(project, assessment, SIZER.size, on=DAY, topology=topology)
    assert (offer.sized.runway, offer.expansion.until) == (pinned.sized.runway, pinned.lasts_until)


def test_new_hardware_lasts_as_long_whether_it_is_compared_or_chosen():
    existing = {"servers": [{"count": 3, "cores": 48, "memory": "1 TiB"}], "switch_gbps": 25}
    few_vcpus = LARGE_VMS | {"groups": [LARGE_VMS["groups"][0] | {"vcpus": 2}]}  # so that the memory runs out first
    new = {"workload": few_vcpus, "preferences": {"topology": "cluster-shared"}}
    kept, replaced = (
        SIZER.size(make_project(**new, existing=existing | {"keep_nodes": keep}), DAY, depth="offered")
        for keep in (True, False)
    )
    assert kept.chosen.keeps_servers
    assert first_limit(replaced.chosen.runway).cause is not None
    assert kept.best.design.runway == replaced.chosen.runway
