"""Servers that are there: exact fits, what is added, and what holds for any of them."""

import random
from datetime import date
from fnmatch import fnmatchcase

import pytest

from tests.engine.existing.owned import assessed, bought, flash, server, verdict, vms
from tests.engine.storage.storage_pairs import STRETCHED
from tests.sentences import unsaid, whole_sentences
from wizard.engine.existing import findings
from wizard.model.existing import Shortfall
from wizard.model.units import GIB

SAN = {"storage": [{"kind": "fc", "usable": "90 TiB", "redundant": True}]}
BARE = {"count": 3, "cores": 32, "memory": "256 GiB"}


def test_three_servers_carry_what_two_of_them_hold():
    found = verdict([server()])
    assert (found.verdict, found.topology, found.failures_tolerated) == ("enough", "hci-ceph", 1)
    left = {one.resource: (one.available, one.needed) for one in found.lasting if one.failures}
    assert (left["cores"], left["memory"]) == ((44, 40), (364 * GIB, 320 * GIB))
    assert (found.extension.bill, found.missing) == ((), Shortfall())


@pytest.mark.parametrize(
    ("fits", "too_much", "missing"),
    [
        (vms(44), vms(45), Shortfall(cores=1)),
        (vms(2, memory=182), vms(2, memory=183), Shortfall(memory_bytes=2 * GIB)),
        (vms(4, memory=91), vms(3, memory=92), Shortfall()),  # the sum fits, the third VM does not
        (vms(1, vcpus=64), vms(1, vcpus=65), Shortfall()),
    ],
)
def test_exact_fits(fits, too_much, missing):
    assert verdict([server()], fits).verdict == "enough"
    found = verdict([server()], too_much)
    assert (found.verdict, found.lasts_until, found.missing, found.failures_tolerated) == ("extend", None, missing, 0)


def test_it_is_the_largest_server_that_fails():
    servers = [server(2, drives=[]), server(1, drives=[], memory="2048 GiB")]
    assert verdict(servers, vms(2, memory=254), there=SAN).verdict == "enough"
    assert verdict(servers, vms(3, memory=254), there=SAN).missing == Shortfall(memory_bytes=254 * GIB)


def test_one_large_host_does_not_help_three_copies():
    data = vms(1, disk=8000)
    assert verdict([server(drives=flash(4))], data).verdict == "enough"
    assert verdict([server(2, drives=flash(2)), server(1, drives=flash(8))], data).missing.usable_bytes > 0


def test_growth_has_a_date_and_memory_goes_into_free_slots():
    """320 GiB are 364 in ln(364 / 320) / ln(1.1) = 1.35 years, and 425.92 in three: 31 GiB more in each of two."""
    small = vms(320, vcpus=1, memory=1, disk=1, vcpus_per_core=20)
    found = verdict([server(free_memory_slots=2)], small, growth=10)
    assert (found.verdict, found.lasts_until) == ("extend", date(2028, 3, 22))
    assert str(found.answer).startswith("Yes, until March 2028, if the topology is")
    assert [one.memory for one in found.extension.kept] == [288 * GIB]
    assert [(line.quantity, line.net) for line in found.extension.bill if line.group == "kept"] == [(3, 0)]
    assert verdict([server(free_memory_slots=0)], small, growth=10).extension.way == "nodes"


def test_memory_that_no_catalogue_has_is_on_request():
    line = verdict([server(memory_type="DDR3")], vms(memory=12)).extension.bill[0]
    assert (line.on_request, line.net, str(line.text)) == (True, 0, "32 GB DDR3")


def test_slow_ports_get_cards_and_slow_switches_a_pair():
    found = verdict([server(6, ports=[{"count": 4, "gbps": 1}])], there={"topology": "hci-ceph"})
    assert str(found.extension.title) == "Add 6 cards, 2 switches"


def test_a_host_that_cannot_feed_its_drives_is_no_ceph_node():
    found = verdict([server(cores=4, threads=4, free_pcie_slots=0)])
    assert found.verdict == "replace"
    assert "alone use all cores" in str(found.findings[0].text)


def test_only_a_backup_server():
    made = assessed([], there={"keep_nodes": True})
    assert made.recommended is None
    assert [one.role for one in made.extension.nodes] == ["backup"]


def test_a_second_site_gets_as_many_nodes_and_a_tie_breaker():
    way = verdict([server()], **STRETCHED).extension
    assert (way.topology, [(one.site, one.count) for one in way.added]) == ("stretch-ceph", [("Graz", 3)])
    assert any(line.group == "quorum" for line in way.bill)


def test_a_new_branch_leaves_the_first_site_alone():
    way = verdict([server()], vms(), vms(5, site="Graz"), sites=[{"name": "Wien"}, {"name": "Graz"}]).extension
    assert ({one.site for one in way.added}, way.way) == ({"Graz"}, "nodes")


def test_the_oldest_go_and_new_ones_are_of_the_same_vendor():
    servers = [server(4, year=2022, cpu="Xeon Gold 6326"), server(2, year=2016)]
    way = verdict(servers, vms(100), there={"retire": 2}).extension
    assert [(one.count, one.year) for one in way.kept] == [(4, 2022)]
    assert "Xeon" in way.added[0].cpu


def test_subscriptions_are_of_one_level():
    def keys(**parts):
        way = verdict([server(sockets=2)], vms(50), there={"subscription": "standard"}, **parts).extension
        return {part: n for part, n in bought(way).items() if part.startswith("pve")}

    assert keys() == {"pve-standard-1": 1}
    assert keys(preferences={"subscription": "premium"}) == {"pve-premium-1": 1, "pve-premium-2": 3}


def test_an_extension_is_offered_only_to_who_keeps_the_servers():
    def offered(**there):
        way = assessed([server()], vms(memory=12), there=there).extension
        return way and way.way

    assert (offered(), offered(keep_nodes=True), offered(keep_nodes=True, way="nodes")) == (None, "parts", "nodes")


@pytest.mark.parametrize(("runs", "count"), [("single-zfs", 1), ("cluster-replicated", 3), ("hci-ceph", 3)])
def test_what_runs_is_judged_as_it_was_built(runs, count):
    for drives, answer in ((flash(), "Yes"), ([], "Yes, if the storage is sufficient")):
        found = verdict([server(count, drives=drives)], vms(10), there={"topology": runs, "switch_gbps": 25})
        assert (found.topology, str(found.answer)) == (runs, answer)


def test_the_disks_of_a_replicated_vm_are_whole_in_one_node():
    """Four mirrors of 3.84 TB hold about 10 TiB, and four such nodes twice that with replicas."""
    runs = {"topology": "cluster-replicated"}
    assert verdict([server(4)], vms(2, disk=7000), there=runs).verdict == "enough"
    made = assessed([server(4)], vms(1, disk=14000), there=runs)
    assert str(made.existing.because) == "The largest VM needs 13.67 TiB on each of 2 servers."
    new = next(one.design for one in made.topologies if one.id == "cluster-replicated")
    assert new.storage.usable_bytes * 2 >= new.nodes[0].count * 14000 * GIB


def test_a_pool_of_four_copies_holds_three_quarters():
    def held(copies):
        found = verdict([server(6)], preferences={"copies": copies})
        return next(one.available for one in found.lasting if one.resource == "storage")

    assert held(4) == pytest.approx(held(3) * 3 / 4)
    assert held(2) == held(3)


def test_the_limits_of_luns_are_said_of_kept_and_of_new_storage():
    def said(**there):
        way = verdict([server(drives=[], free_bays=0)], there=there).extension
        return any(one.rule == "lvm.chain.snapshots" for one in way.findings)

    assert (said(), said(**SAN), said(storage=[{"kind": "nfs", "usable": "90 TiB"}])) == (True, True, False)


SAID = [
    ("The thread count is unknown*", [BARE], vms()),
    ("No drives or storage system*3.91 TiB*", [BARE], vms()),
    ("The network ports are unknown*2 × 10 Gbit/s.", [server(ports=[])], vms()),
    ("A server has 2 ports where a new one would have 5*", [server()], vms()),
    ("It is not known whether the storage delivers 400 *", [BARE], vms(iops=10)),
    ("Drives of unspecified type*", [server(drives=flash(kind=None))], vms()),
    ("The hard disks are not counted*", [server(drives=flash(4) + flash(2, kind="disk"))], vms()),
    ("Ceph and ZFS need*", [server()], vms()),
    ("Free memory slots not specified*has 2.", [server()], vms(memory=10)),
    ("The memory type is unknown*", [server()], vms(memory=10)),
    ("Free drive bays not specified*", [server()], vms(disk=700)),
    ("Free PCIe slots not specified*has 1.", [server(ports=[{"count": 4, "gbps": 1}])], vms()),
    ("The new nodes have no Ceph drives*", [server()], vms(50)),
    ("No backup server is included*", [server()], vms()),
    ("Subscriptions for the existing*", [server()], vms()),
]


def test_what_is_not_known_is_said_and_only_then():
    known = [server(drives=[], ports=[{"count": 4, "gbps": 10}])]
    quiet = verdict(known, there={**SAN, "subscription": "basic"}, backup={"wanted": True}).extension.findings
    every = []
    for sentence, servers, guests in SAID:
        said = [str(one.text) for one in verdict(servers, guests).extension.findings]
        assert any(fnmatchcase(one, sentence) for one in said), sentence
        assert not any(fnmatchcase(str(one.text), sentence) for one in quiet), sentence
        every += said
    assert unsaid(whole_sentences(findings), every) == []


@pytest.mark.parametrize("seed", range(24))
def test_what_holds_for_any_servers(seed):
    pick = random.Random(seed).choice
    servers = [
        server(
            pick((1, 2)),
            cores=cores,
            threads=2 * cores,
            memory=pick((128, 256, 512)) * GIB,
            drives=flash(pick((2, 4, 6))),
            free_memory_slots=pick((0, 4, 12)),
            free_bays=pick((0, 2, 6)),
        )
        for cores in (pick((16, 32)), pick((24, 48)))
    ]
    guests = [
        vms(pick((5, 20, 50)), memory=pick((4, 12))),
        vms(pick((1, 3)), vcpus=8, memory=48, disk=pick((200, 2000))),
    ]
    asked = {
        "growth": pick((0, 10)),
        "there": {"quorum_host": True, **pick(({}, {}, SAN))},
        "availability": {"rpo_minutes": pick((0, 30))},
        "preferences": {"array": "none"},
    }
    made = assessed(servers, *guests, **asked)
    assert made.existing.ways or made.existing.verdict == "replace"
    for way in made.existing.ways:
        assert way.price.total_net <= made.best.design.price.total_net
        first, *others = (*way.kept, *way.added)
        for more in ({}, {"memory": first.memory + 16 * GIB}, {"cores": first.cores + 2, "threads": first.threads + 4}):
            assert verdict([first.model_copy(update=more), *others], *guests, **asked).verdict == "enough", more
