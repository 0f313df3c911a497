"""An expansion only adds, carries the later demand, and is the cheapest that does; a design leaves room for it."""

from collections import Counter
from decimal import Decimal
from itertools import product

import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.engine.choice.by_hand import held_by_ceph, kept
from tests.engine.choice.choices import KINDS, TWO_SITES
from tests.engine.choice.test_search import carries
from tests.engine.conftest import DAY, group, make_context, make_project
from tests.engine.test_properties import CORNER, RULES, groups, many, price
from wizard.engine.choice.cheapest import qdevice_cents
from wizard.engine.choice.search_cache import SearchCache
from wizard.engine.sizing import size_expansion, size_new_cluster
from wizard.engine.stages import ExpansionStage, expansion_topologies
from wizard.flow.export.preparing import build_full_offer
from wizard.flow.results.pins import apply_variant
from wizard.flow.sizing import Sizer, bundled_sizer
from wizard.model.loads import resource_loads
from wizard.model.project import Topology

SMALL, WHOLE = Sizer(CORNER, RULES), bundled_sizer()
ALONE, REPLICAS = {"availability": {"ha": False}}, {"availability": {"rpo_minutes": 60}}
SITUATIONS = {
    Topology.SINGLE_RAID: ALONE,
    Topology.SINGLE_ZFS: ALONE | {"backup": {"wanted": True, "tape": True}},
    Topology.TWO_NODE_REPLICATED: REPLICAS,
    Topology.CLUSTER_SHARED: {},
    Topology.HCI_CEPH_MESH: {},
    Topology.HCI_CEPH: {},
    Topology.STRETCH_CEPH: {"sites": TWO_SITES, "availability": {"survive_site_loss": True}},
    Topology.FLEET: REPLICAS | {"sites": [{"name": "A"}, {"name": "B"}]},
}


def asked(topology, guests, growth=10, years=3, pins=None, **more):
    if topology is Topology.FLEET:
        guests = [*guests, group(site="B")]
    return make_project(
        workload={"groups": guests, "growth_percent_per_year": growth, "years": years},
        preferences={"topology": topology, "max_nodes_per_site": 8, **(pins or {})},
        **{"backup": {"wanted": True}, **SITUATIONS[topology], **more},
    )


def parts(design):
    """Return what is bought, but for cables: those of a pair or a mesh may be left over."""
    found = Counter()
    for line in design.bill:
        found[line.group, line.part] += 0 if line.part.startswith("cable") else line.quantity
    return found


def offered(project):
    return build_full_offer(project, WHOLE.size(project, DAY), WHOLE.size, on=DAY)


@pytest.mark.parametrize("topology", SITUATIONS)
@many
@given(guests=st.lists(groups, min_size=1, max_size=2), growth=st.integers(5, 40), archive=st.integers(0, 1))
def test_nothing_is_thrown_out_and_the_later_demand_is_carried(topology, guests, growth, archive):
    guests = guests + [group(name="files", count=1, disk="20 TiB", storage="disk")] * archive
    sold = SMALL.size(asked(topology, guests, growth, 1), DAY).judged(topology).design
    later = SMALL.size(asked(topology, guests, growth, 3, rules={"expansion.first_years": 2}), DAY)
    for way in map(later.judged, expansion_topologies(topology)):
        if way.design is None:
            assert way.reasons
            continue
        assert not parts(sold) - parts(way.design)
        assert way.design.compute.memory_needed_bytes >= later.demand.memory_bytes
        assert all(load.needed <= load.there for load in resource_loads(way.design).values())
        backup = way.design.backup
        assert backup.usable_bytes * backup.side_by_side >= backup.stored.typical_bytes


@many
@given(guests=st.lists(groups, min_size=1, max_size=3), growth=st.integers(5, 50))
def test_as_cheap_as_trying_every_addition(guests, growth):
    pins = {"platform": "sp5-2u-24n", "drive": "ssd-sata-ri-3.84tb"}
    there = {"quorum_host": False, "switch_gbps": 25}
    now, then = (make_context(asked(Topology.HCI_CEPH, guests, growth, n, pins, existing=there)) for n in (1, 3))
    sold = size_new_cluster(KINDS[Topology.HCI_CEPH], SearchCache(now), None)
    old, prices = sold.candidate, []
    if old is None:
        return
    (pool,), each = old.storage.pools, (old.cents - old.shape.qdevice * qdevice_cents(now)) // old.shape.nodes
    for shape, drives, modules in product(KINDS[Topology.HCI_CEPH].shapes(then), range(pool.drives, 25), (6, 12)):
        host, memory = kept(shape, pool.drive, drives, 0, RULES), modules * old.memory.module.size
        if (
            shape.nodes >= old.shape.nodes
            and modules >= old.memory.count
            and held_by_ceph(shape, drives, pool.drive.bytes, RULES) >= then.demand.disk_bytes
            and carries(shape, then, old.cpu, 1, memory - host.of(memory), host.threads)
        ):
            more = (drives - pool.drives) * pool.drive.cents + (modules - old.memory.count) * old.memory.module.cents
            prices.append(shape.nodes * (each + more) + (shape.qdevice or old.shape.qdevice) * qdevice_cents(then))
    found = size_expansion(sold, (Topology.HCI_CEPH,), ExpansionStage(then, None)).candidate
    assert (found and found.cents) == min(prices, default=None)


@many
@given(guests=groups, growth=st.integers(0, 30), faster=st.integers(0, 9), more=st.integers(0, 9))
def test_with_room_left_more_is_never_cheaper(guests, growth, faster, more):
    less, larger = (
        price(make_project(workload={"groups": [one], "growth_percent_per_year": rate, "years": 3}))
        for one, rate in ((guests, growth), (guests | {"count": guests["count"] + more}, growth + faster))
    )
    assert larger is None or less <= larger


def test_full_slots_are_said_and_the_next_step_is_a_fourth_node():
    offer = offered(asked(Topology.HCI_CEPH, [group(count=100, iops=120, write_percent=30)]))
    assert "The memory slots are full: adding memory means adding nodes." in [
        str(one.text) for one in offer.design.findings
    ]
    assert list(map(str, offer.expansion.remarks)) == [
        "The expansion takes it from 3 to 4 nodes.",
        "Everything purchased now remains in use.",
    ]
    assert [one.quantity for one in offer.expansion.parts if "96 GB" in str(one.text)] == [12]


def test_a_pair_becomes_a_cluster_or_it_is_said_why_not():
    free, bound = (
        offered(asked(Topology.TWO_NODE_REPLICATED, [group(count=20)], 30, 1, {"max_nodes_per_site": most})).expansion
        for most in (8, 2)
    )
    assert "from 2 to" in str(free.remarks[0])
    said = " ".join(map(str, (bound.text, *bound.short)))
    assert "With 2 nodes, the maximum possible here" in said
    assert "at most 2 are allowed" in said


@pytest.mark.parametrize(("growth", "euros", "modules"), [(0, 2000, 6), (1, 2070, 3), (1, 2071, 6)])
def test_slots_stay_free_for_growth_up_to_the_share_of_the_rule(growth, euros, modules):
    """Six modules cost 5,400; with 15 % more that is 2,070 for each of three."""
    memory = tuple(CORNER.parts[f"ram-rdimm-{size}"].at(Decimal(net)) for size, net in ((32, 900), (64, euros)))
    project = asked(Topology.SINGLE_ZFS, [group(count=8)], growth, pins={"platform": "sp6-1u-10n"})
    design = Sizer(CORNER.replaced({"memory": memory}), RULES).size(project, DAY).best.design
    assert design.nodes[0].memory_modules.startswith(f"{modules} ×")
    assert any("3 more memory modules" in str(one.text) for one in design.findings) == (modules == 3)


@pytest.mark.parametrize(
    ("growth", "euros", "tib", "chassis"),
    [(0, 6700, 12, "sr645-v3"), (1, 6700, 12, "sr665-v3"), (1, 9000, 12, "sr645-v3"), (1, 6700, 4, "sr645-v3")],
)
def test_the_last_bays_are_not_filled_where_more_cost_little(growth, euros, tib, chassis):
    full = WHOLE.catalogue
    two = full.replaced({"platforms": (full.parts["sr645-v3"], full.parts["sr665-v3"].at(Decimal(euros)))})
    guests = [group(count=1, disk=f"{tib} TiB", storage="flash")]
    context = make_context(asked(Topology.SINGLE_ZFS, guests, growth, pins={"drive": "ssd-sata-ri-3.84tb"}), two)
    assert (
        size_new_cluster(KINDS[Topology.SINGLE_ZFS], SearchCache(context), None).candidate.variant.platform.id
        == chassis
    )


@pytest.mark.parametrize("growth", [0, 20])
def test_the_growth_variant_adds_and_the_next_step_adds_to_it(growth):
    project = asked(Topology.HCI_CEPH, [group(count=40)], growth)
    found = WHOLE.explore(project, WHOLE.size(project, DAY))
    variant = next(one for one in found.exploration.variants if one.kind == "growth")
    offer = offered(apply_variant(project, variant))
    assert offer.design.price.total_net == variant.figures.total_net
    assert parts(found.best.design) < parts(offer.design)
    if growth:
        answers = []
        build_full_offer(
            apply_variant(project, variant),
            offer.assessment,
            lambda *one: answers.append(WHOLE.size(*one)) or answers[-1],
            on=DAY,
        )
        assert parts(offer.design) < parts(answers[-1].best.design)
