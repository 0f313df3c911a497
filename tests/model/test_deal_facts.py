"""What unequal deals run, survive and sell. Every document words these facts, so a wrong one is a wrong promise."""

from typing import NamedTuple

import pytest

from tests.support.days import DAY
from tests.support.offers.tiny_deals import (
    DEPOT,
    HOSTS,
    OFFICE,
    ROOMS,
    SHOPS,
    TILLS,
    VMS,
    changed,
    offer_of,
    tiny_project,
    with_services,
)
from wizard.model.sales.offer_facts import offer_facts, sells_migration

DAY_MINUTES = 24 * 60


class Site(NamedTuple):
    """What runs at a site, counting all identical branches, and what its loss does."""

    vms: int
    loss: str
    new_servers: int = 0
    reused_servers: int = 0
    vms_without_ha: int = 0
    has_backup_server: bool = False
    is_branch: bool = False


class Facts(NamedTuple):
    layout: str
    sites: list[Site]
    worst_site_loss: str | None
    backup: str = "server"
    backup_survives: frozenset[str] = frozenset()
    has_failover: bool = True
    tolerated_failures: int = 1
    site_failover: str | None = None
    needs_migration: bool = True
    sells_manager_setup: bool = False


def office(loss, servers=3):
    return Site(6, loss, new_servers=servers, has_backup_server=True)


def shops(loss):
    return Site(6, loss, new_servers=3, vms_without_ha=6, is_branch=True)


FIRE = frozenset({"fire"})
ATTACK = frozenset({"attack"})
SINGLE_SERVER = {"has_failover": False, "tolerated_failures": 0}
# The office has a failover, but a shop tolerates no failure.
WITH_SHOPS = {"tolerated_failures": 0, "sells_manager_setup": True}

TABLE = {
    "one server without a backup": (
        tiny_project("server"),
        Facts("server", [Site(6, "no-backup", new_servers=1)], "no-backup", "none", **SINGLE_SERVER),
    ),
    "default answers": (tiny_project(), Facts("cluster", [office("backups-lost")], "backups-lost")),
    "tape": (tiny_project("tape"), Facts("cluster", [office("portable")], "portable", backup_survives=ATTACK)),
    "a copy at a provider": (
        tiny_project(backup={"offsite": "hosted"}),
        Facts("cluster", [office("restore")], "restore", backup_survives=FIRE),
    ),
    "only a provider's backup": (
        tiny_project("provider"),
        Facts("server", [Site(6, "restore", new_servers=1)], "restore", "provider", FIRE, **SINGLE_SERVER),
    ),
    "a backup on the customer's machine": (
        tiny_project(backup={"target": "existing"}),
        Facts("cluster", [Site(6, "backups-lost", new_servers=3)], "backups-lost", "own-machine"),
    ),
    "branches without HA": (
        tiny_project("branches"),
        Facts("sites", [office("backups-lost"), shops("restore")], "backups-lost", **WITH_SHOPS),
    ),
    "a standby site": (
        tiny_project("standby"),
        Facts("cluster", [office("manual")], None, backup_survives=FIRE | ATTACK, site_failover="manual"),
    ),
    "a standby site for the office alone": (
        tiny_project(sites=[OFFICE, DEPOT, SHOPS], workload={"groups": [VMS, {**TILLS, "standby": False}]}),
        Facts(
            "sites",
            [office("manual"), shops("restore")],
            "restore",
            "server",
            FIRE | ATTACK,
            site_failover="manual",
            **WITH_SHOPS,
        ),
    ),
    "two rooms": (
        tiny_project("rooms"),
        Facts(
            "rooms",
            [office("automatic", servers=4)],
            None,
            "server",
            FIRE | ATTACK,
            tolerated_failures=2,
            site_failover="automatic",
        ),
    ),
    "reused VMware hosts": (
        tiny_project("vmware"),
        Facts("cluster", [Site(6, "backups-lost", reused_servers=3, has_backup_server=True)], "backups-lost"),
    ),
    "a running cluster": (
        tiny_project("running"),
        Facts("cluster", [Site(6, "unchecked", reused_servers=3)], "unchecked", "customer", needs_migration=False),
    ),
    "new branches beside a running cluster": (
        tiny_project("running with branches"),
        Facts(
            "sites", [Site(6, "unchecked", reused_servers=3), shops("unchecked")], "unchecked", "customer", **WITH_SHOPS
        ),
    ),
    "a backup server for unknown nodes": (
        tiny_project(existing={"keep_nodes": True}, backup={"wanted": True}),
        Facts("none", [], "backups-lost", needs_migration=False, **SINGLE_SERVER),
    ),
}


def facts_of(project):
    return offer_facts(offer_of(project))


def site_row(site):
    return Site(
        site.guests.vms,
        site.site_loss.outcome,
        site.new_servers,
        site.reused_servers,
        site.vms_without_ha,
        site.has_backup_server,
        site.is_branch,
    )


def table_row(facts):
    events = {"fire": facts.backup.survives_site, "attack": facts.backup.survives_attack}
    site_failover = None
    if facts.manual_failover is not None:
        site_failover = "manual"
    elif facts.survives_any_site:
        site_failover = "automatic"
    return Facts(
        layout=facts.layout,
        sites=[site_row(site) for site in facts.sites],
        worst_site_loss=facts.worst_site_loss and facts.worst_site_loss.outcome,
        backup=facts.backup.kind,
        backup_survives=frozenset(event for event, survives in events.items() if survives),
        has_failover=facts.has_failover,
        tolerated_failures=facts.tolerated_failures,
        site_failover=site_failover,
        needs_migration=facts.needs_migration,
        sells_manager_setup=facts.sells_manager_setup,
    )


@pytest.mark.parametrize(("project", "expected"), TABLE.values(), ids=TABLE)
def test_the_facts_of_a_deal_with_its_proposed_services(project, expected):
    assert table_row(facts_of(with_services(project))) == expected


def test_a_branch_loses_a_day_and_the_transfer_of_its_backup():
    _, shop = facts_of(tiny_project("branches")).sites
    assert shop.site_loss.lost_minutes == DAY_MINUTES + 8 * 60
    # The upload comes on top of the day between two backups.
    facts = facts_of(tiny_project("branches", backup={"target": "hosted"}))
    assert facts.backup.lost_minutes > DAY_MINUTES
    assert [site.site_loss.lost_minutes for site in facts.sites] == [facts.backup.lost_minutes] * 2


def test_an_optional_service_is_not_promised():
    project = with_services(tiny_project("branches"))
    assert sells_migration(offer_of(project))
    for key in ("service.migration", "service.installation"):
        project = changed(project, key, kind="optional")
    facts = facts_of(project)
    assert (facts.services, facts.optional_services) == ({"training"}, {"installation", "migration"})
    assert not facts.sells_manager_setup
    assert not sells_migration(offer_of(project))


@pytest.mark.parametrize(
    ("project", "expected"),
    [
        pytest.param(tiny_project("conversion"), True, id="the disks move from ZFS to Ceph"),
        pytest.param(tiny_project("two more nodes"), False, id="the cluster only grows"),
    ],
)
def test_reused_nodes_need_a_migration_only_for_another_kind_of_storage(project, expected):
    assert facts_of(project).needs_migration == expected


@pytest.mark.parametrize(("hypervisor", "reinstalled"), [({"hypervisor": "vmware"}, 6), ({"topology": "hci-ceph"}, 0)])
def test_datacenter_manager_is_set_up_only_with_nodes_that_are_installed(hypervisor, reinstalled):
    hosts = [{**HOSTS, "site": "Office"}, {**HOSTS, "site": "Plant"}]
    project = tiny_project(
        sites=[OFFICE, {"name": "Plant"}],
        workload={"groups": [VMS, {**TILLS, "site": "Plant"}]},
        existing={"servers": hosts, "keep_nodes": True, **hypervisor},
        backup={"wanted": True},
    )
    facts = facts_of(with_services(project))
    assert (facts.servers, facts.needs_manager, "installation" in facts.services) == (6, True, True)
    assert (facts.reinstalled_servers, facts.sells_manager_setup) == (reinstalled, bool(reinstalled))
    assert not any(site.is_branch for site in facts.sites)


def test_containers_are_counted_apart_and_powered_off_vms_not_at_all():
    groups = [VMS, {**VMS, "name": "Web", "count": 3, "kind": "container"}, {**VMS, "name": "Old", "disks_only": True}]
    facts = facts_of(tiny_project(workload={"groups": groups}))
    assert (facts.guests, facts.main_site.guests, facts.guests.total) == ((6, 3), (6, 3), 9)


def test_a_further_cluster_has_its_own_guests():
    facts = facts_of(tiny_project(workload={"groups": [VMS, {**VMS, "name": "Web", "count": 2, "cluster": "DMZ"}]}))
    assert (facts.layout, [site.guests.vms for site in facts.sites]) == ("clusters", [6, 2])


def test_branches_do_not_share_the_failover_between_the_rooms():
    groups = [VMS, {**VMS, "name": "Test", "count": 2, "site": "Annex"}, TILLS]
    facts = facts_of(tiny_project("rooms", sites=[SHOPS, *ROOMS["sites"]], workload={"groups": groups}))
    by_branch = {site.is_branch: (site.guests.vms, site.site_loss.outcome) for site in facts.sites}
    assert by_branch == {False: (8, "automatic"), True: (6, "restore")}
    assert not facts.survives_any_site
    assert not facts.main_site.is_branch
    with_reserve, without_reserve = facts.server_failures
    assert (with_reserve.vms_without_ha, without_reserve.vms_without_ha) == (0, 6)


def test_a_standby_site_is_the_failover_of_a_single_server():
    facts = facts_of(tiny_project("standby", availability={"ha": False}))
    assert (facts.has_failover, facts.tolerated_failures, facts.standby_servers) == (True, 0, 1)


@pytest.mark.parametrize(
    ("name", "backup", "expected"),
    [
        ("cluster", {}, (None, None, False, False)),
        ("cluster", {"s3": True}, ("object-store", None, False, False)),
        ("cluster", {"offsite": "hosted"}, ("provider", None, False, False)),
        ("cluster", {"target": "hosted"}, (None, None, False, False)),
        ("cluster", {"target": "existing"}, (None, None, False, False)),
        ("cluster", {"target": "existing", "offsite": "hosted"}, ("provider", None, False, False)),
        ("cluster", {"offsite": "one-way", "sync": "push"}, (None, None, False, False)),
        ("standby", {}, (None, "Depot", False, True)),
        ("rooms", {}, (None, "Annex", True, True)),
    ],
    ids=str,
)
def test_where_the_second_copy_of_the_backups_is(name, backup, expected):
    facts = facts_of(tiny_project(name, backup=backup)).backup
    assert (facts.remote_copy, facts.copy_site, facts.copies_to_other_room, facts.is_pulled) == expected
    assert facts.has_second_server == (name != "cluster" or "sync" in backup)


@pytest.mark.parametrize(("backup", "carries"), [({"target": "hosted"}, "backups"), ({"offsite": "hosted"}, "copy")])
def test_a_copy_over_too_slow_a_link_does_not_survive_a_fire(backup, carries):
    facts = facts_of(tiny_project(backup={**backup, "offsite_mbps": 1})).backup
    assert (facts.slow_link.carries, facts.survives_site) == (carries, False)


def test_no_date_is_promised_for_the_capacity_of_hardware_with_a_blocker():
    workload = {"groups": [VMS], "growth_percent_per_year": 20}
    facts = facts_of(tiny_project(workload=workload))
    assert facts.is_sound
    assert (facts.limits.servers.until > DAY, facts.limits.is_at_standby_site) == (True, False)
    too_small = facts_of(
        tiny_project(workload=workload, preferences={"memory_per_node": "32 GiB", "nodes_per_site": 3})
    )
    assert (too_small.is_sound, too_small.limits.servers) == (False, None)
