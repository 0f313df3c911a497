"""The whole way: every topology judged, every figure explained, the bill adds up, the cheapest is recommended."""

import dataclasses
from decimal import Decimal
from fractions import Fraction

import pytest

from tests.engine.conftest import DAY, group, make_project
from wizard.engine.assess import assess
from wizard.engine.demand.formula import compile_formula
from wizard.model.assessment import ASSESSMENT_ADAPTER, Level, Verdict
from wizard.model.project import Topology
from wizard.model.units import GIB, TIB

SAN = {"quorum_host": True, "storage": [{"kind": "fc", "usable": "60 TiB", "redundant": True}]}
TWO_SITES = {
    "sites": [{"name": "Wien"}, {"name": "Graz"}, {"name": "Linz", "role": "witness"}],
    "site_links": [{"between": ["Wien", "Graz"], "rtt_ms": 1.2, "gbps": 25}],
}
PROJECTS = {
    "ha": {},
    "grown": {
        "workload": {
            "groups": [group(count=80, iops=150), group(count=9, ha=False)],
            "growth_percent_per_year": 12.5,
            "years": 5,
        },
        "backup": {"wanted": True},
    },
    "san": {"existing": SAN, "backup": {"wanted": True, "offsite": "one-way"}},
    "single": {"availability": {"ha": False}, "backup": {"wanted": True}},
    "one disk": {"availability": {"ha": False, "disk_failures": 0}},
    "replicated": {"availability": {"ha": True, "rpo_minutes": 15}},
    "stretch": {**TWO_SITES, "availability": {"survive_site_loss": True}},
    "fleet": {
        "sites": [{"name": "Zentrale"}, {"name": "Filiale", "role": "branch"}],
        "workload": {"groups": [group(), group(site="Filiale", count=3)], "years": 0},
    },
}


def size(catalogue, rulebook, **parts):
    return assess(make_project(**parts), catalogue, rulebook, DAY)


@pytest.fixture(params=PROJECTS, scope="module")
def assessment(request, catalogue, rules):
    return size(catalogue, rules, **PROJECTS[request.param])


def designs(assessment):
    for judged in assessment.topologies:
        if judged.design is not None:
            yield judged, judged.design


def test_every_topology_is_judged_in_order(assessment):
    assert [judged.id for judged in assessment.topologies] == list(Topology)
    for judged in assessment.topologies:
        excluded = judged.verdict is Verdict.EXCLUDED
        assert excluded == (judged.design is None) == bool(judged.reasons)


def test_reasons_say_it_in_figures(assessment):
    for judged in assessment.topologies:
        assert all(reason.source and reason.rule for reason in judged.reasons)
        assert not judged.reasons or any(any(sign.isdigit() for sign in str(reason.text)) for reason in judged.reasons)


def test_every_calculation_gives_its_result(assessment):
    every = [*assessment.calculations, *(one for _, design in designs(assessment) for one in design.calculations)]
    assert every
    for one in every:
        assert compile_formula(one.formula).evaluate(one.inputs) == one.result, one.key
        assert set(one.rules) <= set(assessment.rule_sources)


FIGURES = ("compute", "storage", "quorum", "power", "price", "recovery", "traffic")


def test_every_figure_of_a_design_has_its_calculation(assessment):
    for judged, design in designs(assessment):
        made = {one.key: one.result for one in design.calculations}
        for part in FIGURES:
            if judged.id is Topology.FLEET and part in ("quorum", "recovery"):
                continue
            record = getattr(design, part)
            if record is None:
                continue
            for field in dataclasses.fields(record):
                value = getattr(record, field.name)
                given = isinstance(value, bool) or field.name in ("failures_tolerated", "copies", "min_size", "years")
                if isinstance(value, int | Fraction | Decimal) and not given:
                    assert made.get(f"{part}.{field.name}") == value, f"{judged.id}: {part}.{field.name}"


def test_the_bill_is_the_price(assessment, catalogue):
    for judged, design in designs(assessment):
        once = sum((line.net for line in design.bill if line.per == "once"), Decimal(0))
        yearly = sum((line.net for line in design.bill if line.per == "year"), Decimal(0))
        assert (design.price.once_net, design.price.per_year_net) == (once, yearly)
        assert design.price.total_net == once + design.price.years * yearly
        for line in design.bill:
            assert line.net == line.quantity * line.unit_net
            assert line.unit_net == catalogue.parts[line.part].price.net
            assert str(line.because)
        positions = [line.position for line in design.bill]
        assert positions == sorted(set(positions)), judged.id


def test_what_is_promised_is_enough(assessment):
    for _, design in designs(assessment):
        compute, storage = design.compute, design.storage
        assert compute.cores_available >= compute.cores_needed
        assert compute.cores_after_failure >= compute.cores_needed_after_failure
        assert compute.memory_available_bytes >= compute.memory_needed_bytes
        assert compute.memory_after_failure_bytes >= compute.memory_needed_after_failure_bytes
        assert storage.usable_bytes >= storage.needed_bytes
        assert str(compute.placement_after_failure) in ("every guest placed", "every guest with HA placed")
        assert not [one for one in design.findings if one.level is Level.BLOCKER]


def test_the_drives_are_minimal(catalogue, rules):
    """One drive fewer in each node would not do."""
    from wizard.engine.capacity import ceph

    found = size(catalogue, rules, workload={"groups": [group(count=60, disk="1 TiB")], "years": 0})
    design = found.judged(Topology.HCI_CEPH).design
    nodes = design.nodes[0]
    osd = next(drive for drive in nodes.drives if drive.use == "osd")
    assert osd.count > 4
    less = ceph.homogeneous_usable_bytes(nodes.count, osd.count - 1, osd.bytes, 3, 1, rules)
    assert less < design.storage.needed_bytes


def test_the_cheapest_that_fits_is_recommended(assessment):
    fitting = [judged for judged in assessment.topologies if judged.verdict is Verdict.FITS]
    assert fitting
    cheapest = min(fitting, key=lambda judged: judged.design.price.total_net)
    assert assessment.best.design.price.total_net == cheapest.design.price.total_net
    assert assessment.best.rank == 1


def test_a_budget_that_does_not_suffice(catalogue, rules):
    free = size(catalogue, rules)
    total = free.best.design.price.total_net
    exact = size(catalogue, rules, budget={"net": f"{total:.2f}"})
    assert exact.best.verdict is Verdict.FITS
    short = size(catalogue, rules, budget={"net": f"{total - Decimal('0.01'):.2f}"})
    assert short.best.verdict is Verdict.OVER_BUDGET
    assert short.best.missing_net == Decimal("0.01")
    assert short.recommended == free.recommended
    assert "0.01" in str(short.recommendation)


def test_the_same_inputs_give_the_same_bytes(catalogue, rules):
    first, second = (ASSESSMENT_ADAPTER.dump_json(size(catalogue, rules, **PROJECTS["grown"])) for _ in range(2))
    assert first == second


def test_a_pinned_topology_is_sized_where_another_is_cheaper(catalogue, rules):
    found = size(catalogue, rules, preferences={"topology": "hci-ceph"})
    assert found.recommended is Topology.HCI_CEPH
    assert found.judged(Topology.HCI_CEPH_MESH).rank == 1


@pytest.mark.parametrize(
    ("parts", "excluded", "because"),
    [
        ({}, "single-zfs", "HA"),
        ({}, "two-node-replicated", "must not exceed 0 min"),
        ({"preferences": {"array": "none"}}, "cluster-shared", "rules out buying one"),
        ({}, "stretch-ceph", "project has 1"),
        ({}, "fleet", "project has 1"),
        ({"availability": {"ha": True, "node_failures": 2}, "existing": SAN}, "two-node-shared", "failure of 2 nodes"),
        ({"availability": {"ha": True, "node_failures": 3}}, "hci-ceph-mesh", "at most 5"),
        ({"availability": {"ha": True, "rto_minutes": 1}}, "hci-ceph", "at least 4 min"),
        ({"workload": {"groups": [group(memory="40 TiB", count=1)], "years": 0}}, "hci-ceph", "40 TiB"),
        ({"workload": {"groups": [group(vcpus=2000, count=1)], "years": 0}}, "hci-ceph", "2,000 vCPUs"),
        ({"preferences": {"max_nodes_per_site": 2}}, "hci-ceph", "at most 2 are allowed"),
        ({"availability": {"ha": False, "rpo_minutes": 60}}, "single-zfs", "60 min"),
        ({**TWO_SITES, "site_links": [{"between": ["Wien", "Graz"], "rtt_ms": 12}]}, "stretch-ceph", "12 ms"),
        ({"sites": TWO_SITES["sites"][:2]}, "stretch-ceph", "specifies none"),
    ],
)
def test_exclusions_name_what_is_missing(catalogue, rules, parts, excluded, because):
    judged = size(catalogue, rules, **parts).judged(Topology(excluded))
    assert judged.verdict is Verdict.EXCLUDED
    assert any(because in str(reason.text) for reason in judged.reasons), [str(one.text) for one in judged.reasons]


def test_two_sites_without_a_third_become_two_clusters(catalogue, rules):
    asked = {"sites": TWO_SITES["sites"][:2], "availability": {"survive_site_loss": True}}
    bare = size(catalogue, rules, **asked)
    assert bare.recommended is None
    assert "no VM can be restored" in str(bare.judged(Topology.FLEET).reasons[0].text)
    found = size(catalogue, rules, **asked, backup={"wanted": True})
    assert found.recommended is Topology.FLEET
    assert any("no automatic failover" in str(one.text) for one in found.best.design.findings)
    # Each site has room for everything, and a backup server of its own.
    sites = found.best.design.per_site
    assert [one.site for one in sites] == ["Wien", "Graz"]
    assert all(one.design.compute.memory_after_failure_bytes >= found.demand.memory_bytes for one in sites)
    assert [nodes.site for nodes in found.best.design.nodes if nodes.role == "backup"] == ["Wien", "Graz"]


def test_a_stretch_cluster_carries_everything_at_one_site(catalogue, rules):
    found = size(catalogue, rules, **PROJECTS["stretch"])
    design = found.best.design
    assert found.recommended is Topology.STRETCH_CEPH
    assert design.compute.memory_after_failure_bytes * 2 == design.compute.memory_available_bytes
    assert design.quorum.tie_breaker
    assert {nodes.site for nodes in design.nodes if nodes.role == "compute"} == {"Wien", "Graz"}
    assert [nodes.site for nodes in design.nodes if nodes.role == "tie-breaker"] == ["Linz"]
    assert design.storage.copies == 4
    assert design.recovery.site_loss_survived


def test_ports_per_node_as_the_tables_say(catalogue, rules):
    ha = size(catalogue, rules, preferences={"max_nodes_per_site": 3})
    assert ha.judged(Topology.HCI_CEPH).design.ports_per_node == 5
    assert ha.judged(Topology.HCI_CEPH_MESH).design.ports_per_node == 5
    san = size(catalogue, rules, existing=SAN)
    assert san.judged(Topology.CLUSTER_SHARED).design.ports_per_node == 3  # and two Fibre Channel ports
    replicated = size(catalogue, rules, availability={"ha": True, "rpo_minutes": 15})
    assert replicated.judged(Topology.TWO_NODE_REPLICATED).design.ports_per_node == 4
    assert replicated.judged(Topology.CLUSTER_REPLICATED).design.ports_per_node == 5


def test_replication_keeps_the_loss_that_was_asked_for(catalogue, rules):
    for asked in (2, 15, 16, 60):
        found = size(catalogue, rules, availability={"ha": True, "rpo_minutes": asked})
        design = found.judged(Topology.TWO_NODE_REPLICATED).design
        assert 1 < design.recovery.rpo_minutes <= asked


def test_the_largest_guest_fits_one_node_after_the_failure(catalogue, rules):
    groups = [group(count=30), group(name="database", count=1, memory="700 GiB", vcpus=48)]
    found = size(catalogue, rules, workload={"groups": groups, "years": 0})
    for _, design in designs(found):
        per_node = next(one.result for one in design.calculations if one.key == "compute.guest_memory_per_node")
        assert per_node >= 700 * GIB


def test_defaults_are_listed(catalogue, rules):
    found = size(catalogue, rules)
    keys = {one.key for one in found.assumptions}
    assert {"availability.ha", "workload.vcpus_per_core", "budget.net", "preferences.subscription"} <= keys
    told = size(catalogue, rules, availability={"ha": True, "node_failures": 1, "disk_failures": 1, "rpo_minutes": 0})
    assert not {one.key for one in told.assumptions} & {"availability.ha", "availability.rpo_minutes"}


def test_defaults_of_a_part_that_says_something_else_are_listed_too(catalogue, rules):
    """The headless contract: the assessment lists each default that it used."""
    sites = [{"name": "A"}, {"name": "B"}]
    found = size(catalogue, rules, sites=sites, availability={"node_failures": 1}, backup={"tape": False})
    keys = {one.key for one in found.assumptions}
    assert {"availability.ha", "availability.survive_site_loss", "backup.wanted", "workload.groups.iops"} <= keys
    assert "existing.storage" in keys
    without = size(catalogue, rules, availability={"ha": False})
    assert {"sites", "availability.rpo_minutes"} <= {one.key for one in without.assumptions}
    assert "availability.ha" not in {one.key for one in without.assumptions}


def test_a_changed_rule_is_printed(catalogue, rules):
    found = size(catalogue, rules, rules={"backup.compression": 2})
    (changed,) = found.rules_changed
    assert changed.key == "backup.compression"
    assert "1.7" in str(changed.text)
    assert found.fingerprint != size(catalogue, rules).fingerprint


@pytest.mark.parametrize(
    ("parts", "message"),
    [
        ({"workload": {"groups": []}}, r"^workload\.groups: "),
        ({"budget": {"net": "1000.00", "currency": "CHF"}}, r"^budget\.currency: "),
        ({"rules": {"no.such.rule": 1}}, r"^rules\.no\.such\.rule: "),
        ({"rules": {"ceph.min_size": 1}}, r"^rules: "),
    ],
)
def test_what_cannot_be_sized_is_said(catalogue, rules, parts, message):
    with pytest.raises(ValueError, match=message):
        size(catalogue, rules, **parts)


def test_hostile_names_pass(catalogue, rules):
    name = "<b>&\"=cmd|' /C calc'!A0 🙂 שלום {n} {0} %s " + "x" * 10_000
    found = size(
        catalogue,
        rules,
        title=name[:9000],
        workload={"groups": [group(name=name[:10_000])], "years": 0},
        sites=[{"name": name[:100]}],
    )
    assert found.best is not None
    assert ASSESSMENT_ADAPTER.dump_json(found)


def test_backup_holds_what_is_stored(catalogue, rules):
    found = size(
        catalogue,
        rules,
        workload={"groups": [group(count=100, disk="100 GiB")], "years": 0},
        backup={"wanted": True, "keep": {"daily": 7, "weekly": 4}, "daily_change_percent": 2},
    )
    backup = found.best.design.backup
    assert backup.snapshots_kept == 11
    # The model's example: 10 TiB used, weekly collection, 2 % a day give 8.0, 8.5 and 10.4 TiB.
    scale = Fraction(100 * 100, 10 * 1024)
    shown = [float(Fraction(value, TIB) / scale) for value in dataclasses.astuple(backup.stored)]
    assert shown == pytest.approx([8.0, 8.5, 10.4], abs=0.15)
    assert backup.usable_bytes >= backup.stored.typical_bytes


def test_guests_that_want_no_ha_need_no_cluster(catalogue, rules):
    found = size(catalogue, rules, workload={"groups": [group(ha=False)], "years": 0}, backup={"wanted": True})
    assert found.best.design.compute.failures_tolerated == 0
    assert found.recommended in (Topology.SINGLE_ZFS, Topology.SINGLE_RAID)


def test_without_ha_nothing_restarts_by_itself(catalogue, rules):
    found = size(catalogue, rules, availability={"ha": False, "rpo_minutes": 60})
    pair = found.judged(Topology.TWO_NODE_REPLICATED)
    assert pair.design.recovery.rto_minutes == 1440
    assert "stay down until it is repaired" in str(pair.design.recovery.text)
    quick = size(catalogue, rules, availability={"ha": False, "rpo_minutes": 60, "rto_minutes": 30})
    assert quick.judged(Topology.TWO_NODE_REPLICATED).verdict is Verdict.EXCLUDED


def test_a_pinned_topology_that_is_excluded_is_said(catalogue, rules):
    found = size(catalogue, rules, preferences={"topology": "stretch-ceph"})
    assert found.recommended is Topology.HCI_CEPH_MESH
    assert "which is excluded" in str(found.recommendation)


def test_guests_do_not_run_at_a_witness(catalogue, rules):
    with pytest.raises(ValueError, match=r"^workload\.groups\.0\.site: "):
        size(catalogue, rules, workload={"groups": [group(site="Linz")]}, sites=TWO_SITES["sites"])


def test_what_no_machine_has_is_said_in_figures(catalogue, rules):
    found = size(catalogue, rules, preferences={"platform": "am5-1u"}).judged(Topology.HCI_CEPH)
    assert "network ports (5)" in str(found.reasons[0].text)


def test_a_site_without_guests_is_said(catalogue, rules):
    sites = [{"name": "Zentrale"}, {"name": "Filiale", "role": "branch"}, {"name": "Lager", "role": "branch"}]
    groups = [group(), group(site="Filiale", count=3)]
    found = size(catalogue, rules, sites=sites, workload={"groups": groups, "years": 0})
    assert any("Lager has no VMs" in str(one.text) for one in found.best.design.findings)


def test_a_site_without_guests_takes_no_topology_from_the_others(catalogue, rules):
    """All guests are at one of two sites: what serves one site serves the project."""
    sites = [{"name": "Zentrale"}, {"name": "Lager"}]
    alone = size(catalogue, rules)
    for groups, place in (([group()], "Zentrale"), ([group(site="Lager")], "Lager")):
        found = size(catalogue, rules, sites=sites, workload={"groups": groups, "years": 0})
        assert found.recommended is alone.recommended
        assert found.best.design.price == alone.best.design.price
        assert {one.site for one in found.best.design.nodes if one.role == "compute"} == {place}
        empty = {"Zentrale": "Lager", "Lager": "Zentrale"}[place]
        assert any(f"{empty} has no VMs" in str(one.text) for one in found.best.design.findings)
    both = size(catalogue, rules, sites=sites, workload={"groups": [group(), group(site="Lager")], "years": 0})
    assert "2 sites with VMs" in str(both.judged(Topology.HCI_CEPH).reasons[0].text)


def test_one_quorum_host_for_a_whole_fleet(catalogue, rules):
    sites = [{"name": "Zentrale"}, *({"name": f"Filiale {n}", "role": "branch"} for n in range(3))]
    groups = [group(), *(group(site=f"Filiale {n}", count=3) for n in range(3))]
    asked = {"existing": {"quorum_host": False}, "availability": {"ha": True, "rpo_minutes": 15}}
    found = size(catalogue, rules, sites=sites, workload={"groups": groups, "years": 0}, **asked)
    hosts = [line.quantity for line in found.best.design.bill if line.part == "quorum-mini"]
    assert hosts == [1]
    assert sum(one.role == "qdevice" for one in found.best.design.nodes) == 1


def test_many_jobs_take_their_turn(catalogue, rules):
    asked = {"availability": {"ha": True, "rpo_minutes": 1.5}}
    few = size(catalogue, rules, workload={"groups": [group(count=4)], "years": 0}, **asked)
    many = size(catalogue, rules, workload={"groups": [group(count=400, disk="1 GiB")], "years": 0}, **asked)
    assert few.judged(Topology.TWO_NODE_REPLICATED).verdict is not Verdict.EXCLUDED
    assert many.judged(Topology.TWO_NODE_REPLICATED).verdict is Verdict.EXCLUDED


def test_the_operations_that_are_asked_for_are_planned(catalogue, rules):
    groups = [group(count=200, iops=2500, write_percent=40)]
    found = size(
        catalogue, rules, workload={"groups": groups, "years": 0}, availability={"ha": True, "rpo_minutes": 60}
    )
    sized = [design for _, design in designs(found)]
    assert sized
    assert all(design.storage.iops >= found.demand.iops for design in sized)
    quiet = size(catalogue, rules)
    assert quiet.best.design.storage.iops is None


def test_replication_that_never_catches_up_is_excluded(catalogue, rules):
    """With a restore as an answer any loss is allowed, but a run has to end before the next one starts."""
    parts = {"availability": {"ha": False}, "workload": {"groups": [group(count=2000, disk="1 GiB", memory="1 GiB")]}}
    judged = size(catalogue, rules, **parts).judged(Topology.CLUSTER_REPLICATED)
    assert judged.verdict is Verdict.EXCLUDED
    assert any("must finish within its interval of 15 min" in str(one.text) for one in judged.reasons)
    few = {**parts, "workload": {"groups": [group(count=20, disk="1 GiB", memory="1 GiB")]}}
    told = [str(one.text) for one in size(catalogue, rules, **few).judged(Topology.CLUSTER_REPLICATED).reasons]
    assert not any("must finish" in one for one in told)


@pytest.mark.parametrize("growth", [0, 8, 20])
def test_guests_without_ha_are_those_of_today_whatever_the_growth(catalogue, rules, growth):
    """Sixteen guests restart and four do not; the paper says the same of them on every page."""
    found = size(
        catalogue,
        rules,
        workload={
            "groups": [group(count=16), group(name="test", count=4, ha=False)],
            "growth_percent_per_year": growth,
            "years": 3,
        },
        preferences={"topology": "hci-ceph"},
    )
    design = found.best.design
    said = [str(one.text) for one in design.findings if "without HA stay" in str(one.text)]
    assert said == ["4 VMs without HA stay down after a node failure until the node is repaired."]
    assert str(design.compute.placement_after_failure) == "every guest with HA placed"
