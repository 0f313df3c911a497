"""Edited quantities: the design is the hardware that is sold, and whatever is not installed is a spare."""

import random
from collections import Counter
from decimal import Decimal
from functools import cache

import pytest
from pydantic import BaseModel

from tests.support.days import DAY
from tests.support.engine.chosen_designs import project_of
from tests.support.paths import DEALS
from wizard.choices.configurator.hardware_edits import (
    buy_part_again,
    change_quantity,
    is_hardware_line,
    mark_line_owned,
    parts_marked_owned,
)
from wizard.choices.results.options import select_standard
from wizard.documents.proofs.collect import collect_proofs
from wizard.flow.offers import make_offer
from wizard.flow.sizing import bundled_sizer
from wizard.model.inputs.answers import with_answer
from wizard.model.inputs.project import Project
from wizard.model.parts.catalogue import (
    Cable,
    Cpu,
    Drive,
    HostedBackup,
    MemoryModule,
    Platform,
    QuorumHost,
    Subscription,
)
from wizard.model.parts.node_group import Component, NodeGroup
from wizard.model.parts.topology import Topology
from wizard.model.values.faults import InputFault
from wizard.offer.items.position_edits import add_spare, change_position, change_terms, remove_position, reset_position
from wizard.persistence.projects import project_text, read_project

SIZER = bundled_sizer()
GIB = 2**30


def example(name):
    project = read_project(DEALS / f"{name}.json")
    return change_terms(project, vendor="Example Systems")


@cache
def pinned(topology, guests=2, **preferences):
    workload = {"groups": [{"name": "VM", "count": guests, "vcpus": 2, "memory": "16 GiB", "disk": "200 GiB"}]}
    project = example("branch-shop").model_dump(mode="json", include={"format", "title", "customer"})
    project |= {"workload": workload, "preferences": {"topology": topology, **preferences}}
    project["availability"] = {"ha": False} if topology.startswith("single") else {"ha": True, "rpo_minutes": 60}
    project["backup"] = {"wanted": True}
    return change_terms(Project.model_validate(project), vendor="Example Systems")


def four_nodes():
    return pinned("hci-ceph", 45, platform="sr665-v3", nodes_per_site=4, cpu="epyc-9355")


def offer_of(project, **options):
    return make_offer(project, SIZER.size(project, DAY, depth="complete" if options else "offered"), on=DAY, **options)


def line_of(offer, kind):
    return next(line for line in offer.lines if isinstance(SIZER.catalogue.parts.get(line.part), kind))


def spares_of(offer):
    return {line.part: line.quantity for line in offer.lines if line.key.endswith("#spares")}


def edited(project, part_kind, **changes):
    return change_position(project, line_of(offer_of(project), part_kind), **changes)


def typed(project, kind, quantity):
    return change_quantity(project, line_of(offer_of(project), kind), Decimal(quantity), SIZER, DAY)


def with_owned_drives(project):
    return mark_line_owned(project, line_of(offer_of(project), Drive), SIZER, DAY)


def blockers(offer):
    return " ".join(str(remark.text) for remark in offer.remarks if remark.level == "blocker")


def test_half_the_memory_halves_the_figures_and_cannot_be_sent():
    before = offer_of(four_nodes())
    modules = line_of(before, MemoryModule)
    offer = offer_of(edited(four_nodes(), MemoryModule, quantity=modules.quantity / 2))
    half = before.design.nodes[0].memory_bytes // 2
    assert (before.sendable, offer.sendable, offer.design.nodes[0].memory_bytes) == (True, False, half)
    assert offer.total_net == before.total_net - modules.net / 2
    assert str(line_of(offer, MemoryModule).because).startswith(f"{half // GIB} GiB per node")
    assert collect_proofs(offer) == ()


@pytest.mark.slow
def test_offer_of_another_topology_is_reduced_too():
    project = with_answer(pinned("two-node-replicated", 12), "preferences.topology", None)
    other = offer_of(project, topology=Topology.HCI_CEPH)
    assert offer_of(project).topology is not Topology.HCI_CEPH
    project = change_position(project, line_of(other, MemoryModule), quantity=Decimal(other.design.nodes[0].count))
    reduced = offer_of(project, topology=Topology.HCI_CEPH)
    assert reduced.design.nodes[0].memory_bytes < other.design.nodes[0].memory_bytes
    assert not reduced.sendable


def test_stored_surplus_is_a_position_for_spares():
    before = offer_of(four_nodes())
    project = edited(four_nodes(), Cpu, quantity=Decimal(8), unit_net=Decimal(1000))
    offer = offer_of(project)
    cpu = line_of(before, Cpu)
    installed, spares = (line for line in offer.lines if line.part == cpu.part and line.group == "nodes")
    assert (installed.quantity, spares.quantity, spares.unit_net) == (4, 4, 1000)
    assert (offer.design.nodes, offer.total_net) == (before.design.nodes, before.total_net - cpu.net + 8000)
    assert not spares_of(offer_of(remove_position(project, spares)))
    assert spares_of(offer_of(change_position(project, spares, quantity=Decimal(1)))) == {cpu.part: 1}


@pytest.mark.parametrize("kind", [Platform, MemoryModule])
def test_quantity_of_a_server_or_its_parts_refers_to_the_design(kind):
    with pytest.raises(InputFault, match="Design step"):
        typed(four_nodes(), kind, 5)


def test_further_cables_are_spares_and_fix_nothing():
    before = offer_of(four_nodes())
    cables = line_of(before, Cable)
    project = typed(four_nodes(), Cable, cables.quantity + 5)
    offer = offer_of(project)
    assert (spares_of(offer), offer.total_net) == ({cables.part: 5}, before.total_net + 5 * cables.unit_net)
    assert (project.configuration, project.offer.edits[0].quantity) == (None, None)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("topology", "nodes", "result", "has_qdevice"),
    [
        ("cluster-replicated", 2, "two-node-replicated", True),
        ("two-node-replicated", 1, "single-zfs", False),
    ],
)
def test_topology_and_network_follow_the_number_of_servers(topology, nodes, result, has_qdevice):
    offer = offer_of(edited(pinned(topology, platform="sr665-v3"), Platform, quantity=Decimal(nodes)))
    parts = [SIZER.catalogue.parts[line.part] for line in offer.lines if not line.is_estimate]
    assert (offer.topology, line_of(offer, Cpu).quantity, line_of(offer, Subscription).quantity) == (
        result,
        nodes,
        nodes,
    )
    assert any(isinstance(part, QuorumHost) for part in parts) is has_qdevice
    assert nodes == 1 or not blockers(offer) or blockers(offer).endswith("of usable storage.")


@pytest.mark.slow
def test_optional_and_removed_lines_stay_restorable_when_other_hardware_changes():
    before = offer_of(four_nodes())
    server = next(line for line in before.lines if line.group == "backup")
    project = change_position(four_nodes(), server, kind="optional")
    option = next(line for line in offer_of(project).lines if line.key == server.key)
    assert (option.position, option.quantity, option.net) == (server.position, server.quantity, server.net)
    assert offer_of(project).design.backup is None
    project = with_owned_drives(remove_position(project, server))
    assert server.key not in {line.key for line in offer_of(project).lines}
    assert offer_of(reset_position(project, server.key)).design.backup is not None


def test_stored_reduction_survives_a_later_change_of_the_servers():
    offer = offer_of(with_owned_drives(edited(four_nodes(), MemoryModule, quantity=Decimal(9))))
    modules = line_of(offer, MemoryModule)
    assert (modules.quantity, spares_of(offer)) == (8, {modules.part: 1})


@pytest.mark.parametrize("edit", [{"quantity": Decimal(1)}, {"removed": True}])
def test_fewer_subscriptions_may_be_sent_but_are_stated(edit):
    offer = offer_of(edited(four_nodes(), Subscription, **edit))
    assert offer.sendable
    assert "subscription" not in {proof.subject for proof in collect_proofs(offer)}
    assert f"includes {edit.get('quantity', 0)} of 4" in str(offer.caveat)


def test_owned_parts_leave_the_bill_but_not_the_design():
    before = offer_of(four_nodes())
    drives = line_of(before, Drive)
    project = mark_line_owned(add_spare(four_nodes(), line_of(before, Cpu)), drives, SIZER, DAY)
    offer = offer_of(project)
    assert offer.design.storage == before.design.storage
    assert offer.total_net == before.total_net - drives.net + line_of(before, Cpu).unit_net
    assert [part.id for part in parts_marked_owned(project)] == [drives.part]
    assert buy_part_again(project, drives.part).configuration == before.design.configuration


def test_fixed_hardware_follows_the_subscription_level():
    project = with_answer(with_owned_drives(four_nodes()), "preferences.subscription", "premium")
    assert SIZER.catalogue.parts[line_of(offer_of(project), Subscription).part].level == "premium"


def test_another_standard_releases_fixed_hardware():
    project = with_owned_drives(four_nodes())
    assert project.configuration is not None
    changed = select_standard(project, "economy")
    assert (changed.configuration, changed.preferences.standard) == (None, "economy")


def bought_parts(value, machines=1):
    """Count the hardware of a configuration that is not owned, independently of the bill."""
    if isinstance(value, Component):
        is_bought = not value.owned and not isinstance(value.part, Subscription | HostedBackup)
        return Counter({value.part.id: machines * value.count} if is_bought else {})
    if isinstance(value, tuple):
        return sum((bought_parts(item, machines) for item in value), Counter())
    total = Counter()
    for name, field in value if isinstance(value, BaseModel) else ():
        factor = value.count if isinstance(value, NodeGroup) else 1
        total += bought_parts(
            field, machines * (value.servers_per_location if name in ("tape", "removable") else factor)
        )
    return total


EXAMPLES = {"stretch-ceph": "two-sites", "fleet": "fleet", "extension": "server-check", "tape": "san-reuse"}


@pytest.mark.slow
@pytest.mark.parametrize("name", dict.fromkeys((*map(str, Topology), *EXAMPLES)))
def test_counted_positions_are_the_bought_parts_and_the_spares(name):
    draw = random.Random(name)
    project = example(EXAMPLES[name]) if name in EXAMPLES else pinned(name)
    offer = offer_of(project)
    for _ in range(5):
        line = draw.choice([line for line in offer.lines if is_hardware_line(line)])
        quantity = Decimal(draw.randint(1, int(line.quantity) * 2 + 1))
        project = change_position(project, line, quantity=quantity)
        offer = offer_of(Project.model_validate_json(project_text(project)))
        if "too few to build this hardware" in blockers(offer):  # no configuration has these quantities
            return
        counted = Counter()
        for position in filter(is_hardware_line, offer.lines):
            counted[position.part] += position.quantity
        assert +counted == bought_parts(offer.design.configuration)
        if name != "fleet":  # lines of sites that become equal are merged
            same = [other for other in offer.lines if other.key.removesuffix("#spares") == line.key]
            # A room that no longer equals the other gets a line with a key of its own.
            place = line.group, line.part, line.location
            same = same or [other for other in offer.lines if (other.group, other.part, other.location) == place]
            sold = sum(other.quantity for other in same)
            assert sold == quantity


@pytest.mark.slow
def test_backup_server_without_any_drive_is_a_blocker():
    project = pinned("hci-ceph")
    lines = (line for line in offer_of(project).lines if line.key.startswith("backup/"))
    drives = next(line for line in lines if isinstance(SIZER.catalogue.parts.get(line.part), Drive))
    (blocker,) = offer_of(remove_position(project, drives)).design.blockers
    assert "the offer includes 0, too few to build this hardware" in str(blocker.text)


@pytest.mark.slow
@pytest.mark.parametrize("case", ["server-check", "array", "replication", "switches", "unspecified-storage"])
def test_fixed_extension_keeps_its_findings(case):
    project = project_of(case)
    proposed = offer_of(project).design
    fixed = offer_of(project.model_copy(update={"configuration": proposed.configuration})).design
    assert set(fixed.findings) == set(proposed.findings)
