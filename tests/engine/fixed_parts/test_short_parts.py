"""Hardware that was only offered keeps its servers, and may get other modules or drives where they run short."""

from dataclasses import replace
from decimal import Decimal

import pytest

from tests.support.changing_prices import sizer_with_own
from tests.support.deals import SIZER, Deal, deal_of, vm_groups
from tests.support.engine.kept_deals import accepted, nodes_of, sent_project, states, with_changed_vms
from wizard.model.inputs.answers import with_answers
from wizard.model.inputs.project import Project
from wizard.model.values.units import GIB, TB

MORE_VMS = {"workload.groups.0.count": 46}
TWO_POOLS = [
    {"name": "Servers", "count": 40, "vcpus": 4, "memory": "12 GiB", "disk": "200 GiB"},
    {"name": "Archive", "count": 2, "vcpus": 2, "memory": "8 GiB", "disk": "15 TiB", "storage": "disk"},
]


def modules_of(deal, cluster=0):
    (modules,) = nodes_of(deal, cluster).memory
    return modules.count, modules.part.size // GIB


def drives_of(deal):
    return [(pool.drive_count, pool.drives[0].part.bytes / TB) for pool in nodes_of(deal).pools]


@pytest.fixture(scope="module")
def standby():
    """A sent deal with 10 × 64 GiB in each of three nodes, and 12 × 96 GiB in the twelve channels of a standby node."""
    data = {
        "format": "rackwright-project/1",
        "preferences": {"vendor": "Dell"},
        "workload": {"groups": vm_groups((40, 4, 24, 210))},
        "sites": [{"name": "Kassel"}, {"name": "Fulda", "role": "standby"}],
        "availability": {"survive_site_loss": True, "site_rpo_minutes": 180},
    }
    return Deal(Project.model_validate(data)).send().project


def with_more_vms(project, sizer=SIZER, **rules):
    return Deal(with_answers(project, MORE_VMS), replace(sizer, rulebook=sizer.rulebook.with_changes(rules)))


def test_memory_does_not_double_where_another_module_gives_a_smaller_step(standby):
    """24 × 96 GiB cost 70,800 and 24 × 64 GiB 48,000. At the main site, 24 × 32 GiB are cheaper but slower."""
    deal = with_more_vms(standby)
    assert (modules_of(deal, 0), modules_of(deal, 1)) == ((12, 64), (24, 64))
    assert states(deal) == {"Kassel": "kept", "Fulda": "kept"}


@pytest.mark.parametrize(("surcharge", "modules"), [("0.475", (24, 96)), ("0.474", (24, 64))])
def test_the_same_module_stays_up_to_the_surcharge(standby, surcharge, modules):
    """70,800 are 47.5 % more than 48,000."""
    assert modules_of(with_more_vms(standby, **{"kept.surcharge": Decimal(surcharge)}), 1) == modules


def test_an_accepted_revision_keeps_its_modules_at_any_price(standby):
    deal = with_more_vms(accepted(standby))
    assert (modules_of(deal, 1), states(deal)["Fulda"]) == ((24, 96), "kept")


def test_an_accepted_revision_keeps_its_servers_for_half_the_vms():
    sent = sent_project(30)
    assert states(with_changed_vms(sent, count=8)) == {"": "automatic"}
    assert states(with_changed_vms(accepted(sent), count=8)) == {"": "sent"}


@pytest.mark.parametrize(("listed", "size"), [(["ram-rdimm-96"], 96), (["ram-rdimm-96", "ram-rdimm-64"], 64)])
def test_an_example_price_never_replaces_the_sellers_own(standby, listed, size):
    # At this surcharge, the modules are too dear, but the cluster is not sized again.
    deal = with_more_vms(standby, sizer_with_own(*listed), **{"kept.surcharge": Decimal("0.45")})
    assert modules_of(deal, 1)[1] == size


def test_a_cluster_that_is_too_dear_is_sized_again_although_the_rest_dilutes_it(standby):
    """Half the VMs no longer start at the standby site. Its node is a small part of the total."""
    groups = [group.model_dump(mode="json", exclude_unset=True) for group in standby.workload.groups]
    halves = [{**groups[0], "count": 30}, {**groups[0], "name": "Test", "count": 10, "standby": False}]
    changed = with_answers(standby, {"workload.groups": halves})
    deal = Deal(changed)
    new = Deal(changed.model_copy(update={"revisions": ()}))
    assert standby.revisions[0].total_net < new.total * Decimal("1.1")
    assert states(deal) == {"Kassel": "sent", "Fulda": "automatic"}
    assert deal.design.per_site[1].design.price.total_net == new.design.per_site[1].design.price.total_net


def test_a_typed_price_does_not_hold_a_model_that_makes_the_design_too_dear():
    """The search itself may keep the model at any price here, so only the comparison with a free search replaces it."""
    deal = deal_of(30, rules={"choice.priced_model_surcharge": 1}).type_server_price(20_000)
    smaller = with_changed_vms(deal.project, count=3)
    assert nodes_of(smaller).chassis != nodes_of(deal).chassis
    assert smaller.hardware == deal_of(3).hardware


def test_larger_drives_spare_a_node_when_the_bays_are_full():
    """Ten bays with drives of 1.92 TB hold twice today's data at most."""
    project = sent_project(30)
    deal = with_changed_vms(project, disk="400 GiB")
    (sent,) = project.revisions[0].configuration.clusters[0].groups
    assert (nodes_of(deal).count, nodes_of(deal).chassis, states(deal)) == (3, sent.chassis, {"": "kept"})
    assert drives_of(deal)[0][1] > 1.92
    assert not deal.design.blockers


@pytest.mark.parametrize(("disk", "state"), [("10 TiB", "kept"), ("20 TiB", "automatic")])
def test_a_backup_server_gets_larger_drives_or_a_larger_model_but_no_twin(disk, state):
    """Its eight bays hold 32 TB with the drives that were sent."""
    deal = with_changed_vms(sent_project(4), disk=disk)
    backup = deal.hardware.backup
    assert (deal.assessment.part_states["backup"], backup.server_count, deal.design.blockers) == (state, 1, ())


@pytest.fixture(scope="module")
def two_pools():
    data = {"format": "rackwright-project/1", "workload": {"groups": TWO_POOLS}, "rules": {"kept.surcharge": 1}}
    return Deal(Project.model_validate(data)).send()


def test_the_limit_holds_for_the_flash_pool_alone(two_pools):
    """The flash would be 99.4 % full, while the hard disks have room that these VMs cannot use."""
    deal = with_changed_vms(two_pools.project, disk="418 GiB")
    (sent_flash, sent_disks) = drives_of(two_pools)
    (flash, disks) = drives_of(deal)
    assert flash[0] * flash[1] > sent_flash[0] * sent_flash[1]
    assert (disks, states(deal)) == (sent_disks, {"": "kept"})


def test_a_larger_archive_gets_hard_disks_and_no_flash(two_pools):
    deal = Deal(with_answers(two_pools.project, {"workload.groups.1.disk": "30 TiB"}))
    (sent_flash, sent_disks) = drives_of(two_pools)
    (flash, disks) = drives_of(deal)
    assert disks[0] * disks[1] > sent_disks[0] * sent_disks[1]
    assert (flash, states(deal)) == (sent_flash, {"": "kept"})
