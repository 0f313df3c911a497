"""Full assessments: every topology is judged, figures have calculations, and the cheapest is recommended."""

import dataclasses
from decimal import Decimal
from fractions import Fraction

import pytest

from tests.support.days import DAY
from tests.support.engine.projects import group, make_project
from tests.support.engine.topology_projects import PROJECTS, SAN, TWO_SITES
from wizard.engine.assess import assess
from wizard.engine.calculation.formula import compile_formula
from wizard.model.parts.topology import Topology
from wizard.model.results.assessment import ASSESSMENT_ADAPTER
from wizard.model.values.judgement import Level, Verdict
from wizard.model.values.units import GIB, TIB


def assess_project(catalogue, rulebook, **parts):
    return assess(make_project(**parts), catalogue, rulebook, DAY)


@pytest.fixture(params=PROJECTS, scope="module")
def assessment(request, catalogue, rules):
    return assess_project(catalogue, rules, **PROJECTS[request.param])


def feasible_designs(assessment):
    for judged in assessment.topologies:
        if judged.design is not None:
            yield judged, judged.design


@pytest.mark.slow
def test_every_topology_is_judged_in_order(assessment):
    assert [judged.id for judged in assessment.topologies] == list(Topology)
    for judged in assessment.topologies:
        excluded = judged.verdict is Verdict.EXCLUDED
        assert excluded == (judged.design is None) == bool(judged.reasons)


@pytest.mark.slow
def test_exclusion_reasons_have_sources_and_figures(assessment):
    for judged in assessment.topologies:
        assert all(reason.source and reason.rule for reason in judged.reasons)
        assert not judged.reasons or any(any(char.isdigit() for char in str(reason.text)) for reason in judged.reasons)


@pytest.mark.slow
def test_every_calculation_gives_its_result(assessment):
    calculations = [
        *assessment.calculations,
        *(calculation for _, design in feasible_designs(assessment) for calculation in design.calculations),
    ]
    assert calculations
    for calculation in calculations:
        assert compile_formula(calculation.formula).evaluate(calculation.inputs) == calculation.result, calculation.key
        assert set(calculation.rules) <= set(assessment.rule_sources)


FIGURE_RECORDS = ("compute", "storage", "quorum", "power", "price", "recovery", "traffic")


@pytest.mark.slow
def test_every_figure_of_a_design_has_its_calculation(assessment):
    for judged, design in feasible_designs(assessment):
        results = {calculation.key: calculation.result for calculation in design.calculations}
        for part in FIGURE_RECORDS:
            if judged.id is Topology.FLEET and part in ("quorum", "recovery"):
                continue
            record = getattr(design, part)
            if record is None:
                continue
            for field in dataclasses.fields(record):
                value = getattr(record, field.name)
                is_input = isinstance(value, bool) or field.name in (
                    "failures_tolerated",
                    "copies",
                    "min_size",
                    "disks_per_database_drive",
                    "years",
                )
                if isinstance(value, int | Fraction | Decimal) and not is_input:
                    assert results.get(f"{part}.{field.name}") == value, f"{judged.id}: {part}.{field.name}"


def test_bill_lines_add_up_to_the_price(assessment, catalogue):
    for judged, design in feasible_designs(assessment):
        once = sum((line.net for line in design.bill if line.per == "once"), Decimal(0))
        yearly = sum((line.net for line in design.bill if line.per == "year"), Decimal(0))
        assert (design.price.once_net, design.price.per_year_net) == (once, yearly)
        assert design.price.total_net == once + design.price.years * yearly
        for line in design.bill:
            assert line.net == line.quantity * line.unit_net
            assert line.is_estimate or line.unit_net == catalogue.parts[line.part].price.net
            assert str(line.because)
        positions = [line.position for line in design.bill]
        assert len(positions) == len(set(positions)), judged.id


def test_capacity_covers_demand(assessment):
    for _, design in feasible_designs(assessment):
        compute = design.compute
        storage = design.storage
        assert compute.cores_available >= compute.cores_needed
        assert compute.cores_after_failure >= compute.cores_needed_after_failure
        assert compute.memory_available_bytes >= compute.memory_needed_bytes
        assert compute.memory_after_failure_bytes >= compute.memory_needed_after_failure_bytes
        assert storage.usable_bytes >= storage.needed_bytes
        assert str(compute.placement_after_failure) in ("every guest placed", "every guest with HA placed")
        assert not [finding for finding in design.findings if finding.level is Level.BLOCKER]


@pytest.mark.slow
def test_the_drives_are_minimal(catalogue, rules):
    """One drive fewer in each node would not do."""
    from wizard.engine.capacity import ceph

    assessment = assess_project(catalogue, rules, workload={"groups": [group(count=60, disk="1 TiB")], "years": 0})
    design = assessment.judged(Topology.HCI_CEPH).design
    nodes = design.nodes[0]
    osd = next(drive for drive in nodes.drives if drive.use == "osd")
    assert osd.count > 4
    reduced_bytes = ceph.homogeneous_usable_bytes(nodes.count, osd.count - 1, osd.bytes, 3, 1, rules)
    assert reduced_bytes * rules("standard.storage_fill_today.standard") < design.storage.needed_bytes


def test_the_cheapest_within_the_standard_is_recommended(assessment):
    """Only a near tie with fewer warnings may cost more."""
    fitting = [judged.design for judged in assessment.topologies if judged.verdict is Verdict.FITS]
    best = assessment.best.design
    missed = {deviation.rule for deviation in best.deviations}
    rivals = [design for design in fitting if {deviation.rule for deviation in design.deviations} <= missed]
    cheapest = min(rivals, key=lambda design: design.price.total_net)
    assert best.price.total_net <= cheapest.price.total_net * Decimal("1.03")
    assert best.price.total_net == cheapest.price.total_net or len(best.warnings) < len(cheapest.warnings)
    assert assessment.best.rank == 1


def test_budget_one_cent_short_of_economy_is_over_budget(catalogue, rules):
    asked = {"availability": {"rpo_minutes": 0}}
    unlimited = assess_project(catalogue, rules, preferences={"standard": "economy"}, **asked)
    total = unlimited.best.design.price.total_net
    exact = assess_project(catalogue, rules, budget={"net": f"{total:.2f}"}, **asked)
    assert exact.best.verdict is Verdict.FITS
    short = assess_project(catalogue, rules, budget={"net": f"{total - Decimal('0.01'):.2f}"}, **asked)
    assert short.best.verdict is Verdict.OVER_BUDGET
    standard = assess_project(catalogue, rules, **asked).best.design.price.total_net
    assert short.best.missing_net == standard - total + Decimal("0.01")


@pytest.mark.slow
def test_the_same_inputs_give_the_same_bytes(catalogue, rules):
    first, second = (
        ASSESSMENT_ADAPTER.dump_json(assess_project(catalogue, rules, **PROJECTS["grown"])) for _ in range(2)
    )
    assert first == second


def test_a_pinned_topology_is_sized_where_another_is_cheaper(catalogue, rules):
    assessment = assess_project(catalogue, rules, preferences={"topology": "cluster-shared"})
    assert assessment.recommended is Topology.CLUSTER_SHARED
    assert assessment.judged(Topology.HCI_CEPH).rank < assessment.judged(Topology.CLUSTER_SHARED).rank


@pytest.mark.slow
@pytest.mark.parametrize(
    ("parts", "excluded", "because"),
    [
        ({}, "single-zfs", "HA"),
        ({}, "two-node-replicated", "No data loss is assumed"),
        ({"availability": {"rpo_minutes": 0}}, "two-node-replicated", "must not exceed 0 min"),
        ({"preferences": {"array": "none"}}, "cluster-shared", "rules out buying one"),
        ({}, "stretch-ceph", "project has 1"),
        ({}, "fleet", "project has 1"),
        ({"availability": {"ha": True, "node_failures": 2}, "existing": SAN}, "two-node-shared", "failure of 2 nodes"),
        ({"availability": {"ha": True, "node_failures": 3}}, "hci-ceph-mesh", "at most 5"),
        ({"availability": {"ha": True, "rto_minutes": 1}}, "hci-ceph", "at least 4 min"),
        ({"workload": {"groups": [group(memory="40 TiB", count=1)], "years": 0}}, "hci-ceph", "40 TiB"),
        ({"workload": {"groups": [group(vcpus=2000, count=1)], "years": 0}}, "hci-ceph", "2,000 vCPUs"),
        ({"preferences": {"max_nodes_per_site": 2}}, "hci-ceph", "“Maximum nodes per site” is 2"),
        ({"availability": {"ha": False, "rpo_minutes": 60}}, "single-zfs", "60 min"),
        ({**TWO_SITES, "site_links": [{"between": ["Wien", "Graz"], "rtt_ms": 12}]}, "stretch-ceph", "12 ms"),
        ({"sites": TWO_SITES["sites"][:2]}, "stretch-ceph", "specifies none"),
    ],
)
def test_exclusions_name_the_unmet_requirement(catalogue, rules, parts, excluded, because):
    judged = assess_project(catalogue, rules, **parts).judged(Topology(excluded))
    assert judged.verdict is Verdict.EXCLUDED
    assert any(because in str(reason.text) for reason in judged.reasons), [
        str(reason.text) for reason in judged.reasons
    ]


@pytest.mark.slow
def test_two_occupied_sites_without_a_third_stand_in_for_each_other(catalogue, rules):
    workload = {"groups": [group(site="Wien"), group(site="Graz")]}
    parts = {"sites": TWO_SITES["sites"][:2], "availability": {"survive_site_loss": True}, "workload": workload}
    without_backup = assess_project(catalogue, rules, **parts)
    assert without_backup.recommended is None
    assert "no VM can be restored" in str(without_backup.judged(Topology.FLEET).reasons[0].text)
    assessment = assess_project(catalogue, rules, **parts, backup={"wanted": True})
    assert assessment.recommended is Topology.FLEET
    design = assessment.best.design
    assert any("no automatic failover" in str(finding.text) for finding in design.findings)
    # Each site has capacity for all guests, and its own backup server.
    assert [entry.site for entry in design.per_site] == ["Wien", "Graz"]
    needed = assessment.demand.memory_bytes
    assert all(entry.design.compute.memory_after_failure_bytes >= needed for entry in design.per_site)
    assert [nodes.site for nodes in design.nodes if nodes.role == "backup"] == ["Wien", "Graz"]
    assert (design.standby.site, design.standby.method) == (None, "backup-sync")


def test_stretch_cluster_runs_all_guests_at_one_site(catalogue, rules):
    assessment = assess_project(catalogue, rules, **PROJECTS["stretch"])
    design = assessment.best.design
    assert assessment.recommended is Topology.STRETCH_CEPH
    assert design.compute.memory_after_failure_bytes * 2 == design.compute.memory_available_bytes
    assert design.quorum.tie_breaker
    assert {nodes.site for nodes in design.nodes if nodes.role == "compute"} == {"Wien", "Graz"}
    assert [nodes.site for nodes in design.nodes if nodes.role == "tie-breaker"] == ["Linz"]
    assert design.storage.copies == 4
    assert design.recovery.site_loss_survived


@pytest.mark.slow
def test_ports_per_node_match_the_tables(catalogue, rules):
    ha = assess_project(catalogue, rules, preferences={"max_nodes_per_site": 3})
    assert ha.judged(Topology.HCI_CEPH).design.ports_per_node == 5
    assert ha.judged(Topology.HCI_CEPH_MESH).design.ports_per_node == 5
    san = assess_project(catalogue, rules, existing=SAN)
    assert san.judged(Topology.CLUSTER_SHARED).design.ports_per_node == 3  # and two Fibre Channel ports
    replicated = assess_project(catalogue, rules, availability={"ha": True, "rpo_minutes": 15})
    assert replicated.judged(Topology.TWO_NODE_REPLICATED).design.ports_per_node == 4
    assert replicated.judged(Topology.CLUSTER_REPLICATED).design.ports_per_node == 5


@pytest.mark.slow
def test_replication_meets_the_requested_rpo(catalogue, rules):
    for rpo in (2, 15, 16, 60):
        assessment = assess_project(catalogue, rules, availability={"ha": True, "rpo_minutes": rpo})
        design = assessment.judged(Topology.TWO_NODE_REPLICATED).design
        assert 1 < design.recovery.rpo_minutes <= rpo


@pytest.mark.slow
def test_the_largest_guest_fits_one_node_after_the_failure(catalogue, rules):
    groups = [group(count=30), group(name="database", count=1, memory="700 GiB", vcpus=48)]
    assessment = assess_project(catalogue, rules, workload={"groups": groups, "years": 0})
    for _, design in feasible_designs(assessment):
        per_node = next(
            calculation.result
            for calculation in design.calculations
            if calculation.key == "compute.guest_memory_per_node"
        )
        assert per_node >= 700 * GIB


def test_defaults_are_listed(catalogue, rules):
    assessment = assess_project(catalogue, rules)
    keys = {assumption.key for assumption in assessment.assumptions}
    assert {"availability.ha", "workload.vcpus_per_core", "budget.net", "preferences.subscription"} <= keys
    explicit = assess_project(
        catalogue, rules, availability={"ha": True, "node_failures": 1, "disk_failures": 1, "rpo_minutes": 0}
    )
    assert not {assumption.key for assumption in explicit.assumptions} & {"availability.ha", "availability.rpo_minutes"}


@pytest.mark.slow
def test_defaults_of_partly_specified_sections_are_listed(catalogue, rules):
    """The headless contract: the assessment lists each default that it used."""
    sites = [{"name": "A"}, {"name": "B"}]
    assessment = assess_project(
        catalogue, rules, sites=sites, availability={"node_failures": 1}, backup={"tape": False}
    )
    keys = {assumption.key for assumption in assessment.assumptions}
    assert {"availability.ha", "availability.survive_site_loss", "backup.wanted", "workload.groups.iops"} <= keys
    assert "existing.storage" in keys
    without = assess_project(catalogue, rules, availability={"ha": False})
    assert {"sites", "availability.rpo_minutes"} <= {assumption.key for assumption in without.assumptions}
    assert "availability.ha" not in {assumption.key for assumption in without.assumptions}


@pytest.mark.slow
def test_a_changed_rule_is_printed(catalogue, rules):
    assessment = assess_project(catalogue, rules, rules={"backup.compression": 2})
    (changed,) = assessment.rules_changed
    assert changed.key == "backup.compression"
    assert "1.7" in str(changed.text)
    assert assessment.fingerprint != assess_project(catalogue, rules).fingerprint


@pytest.mark.parametrize(
    ("parts", "message"),
    [
        ({"workload": {"groups": []}}, r"^workload\.groups: "),
        ({"budget": {"net": "1000.00", "currency": "CHF"}}, r"^budget\.currency: "),
        ({"rules": {"no.such.rule": 1}}, r"^rules\.no\.such\.rule: "),
        ({"rules": {"ceph.min_size": 1}}, r"^rules: "),
    ],
)
def test_invalid_project_error_names_the_field(catalogue, rules, parts, message):
    with pytest.raises(ValueError, match=message):
        assess_project(catalogue, rules, **parts)


@pytest.mark.slow
def test_hostile_names_pass(catalogue, rules):
    name = "<b>&\"=cmd|' /C calc'!A0 🙂 שלום {n} {0} %s " + "x" * 10_000
    assessment = assess_project(
        catalogue,
        rules,
        title=name[:9000],
        workload={"groups": [group(name=name[:10_000])], "years": 0},
        sites=[{"name": name[:100]}],
    )
    assert assessment.best is not None
    assert ASSESSMENT_ADAPTER.dump_json(assessment)


@pytest.mark.slow
def test_backup_capacity_covers_the_stored_data(catalogue, rules):
    assessment = assess_project(
        catalogue,
        rules,
        workload={"groups": [group(count=100, disk="100 GiB")], "years": 0},
        backup={"wanted": True, "keep": {"daily": 7, "weekly": 4}, "daily_change_percent": 2},
    )
    backup = assessment.best.design.backup
    assert backup.snapshots_kept == 11
    # The model's example: 10 TiB used, weekly collection, 2 % a day give 8.0, 8.5 and 10.4 TiB.
    scale = Fraction(100 * 100, 10 * 1024)
    shown = [float(Fraction(value, TIB) / scale) for value in dataclasses.astuple(backup.stored)]
    assert shown == pytest.approx([8.0, 8.5, 10.4], abs=0.15)
    assert backup.usable_bytes >= backup.stored.typical_bytes


def test_guests_that_want_no_ha_need_no_cluster(catalogue, rules):
    assessment = assess_project(
        catalogue, rules, workload={"groups": [group(ha=False)], "years": 0}, backup={"wanted": True}
    )
    assert assessment.best.design.compute.failures_tolerated == 0
    assert assessment.recommended in (Topology.SINGLE_ZFS, Topology.SINGLE_RAID)


def test_without_ha_nothing_restarts_by_itself(catalogue, rules):
    assessment = assess_project(catalogue, rules, availability={"ha": False, "rpo_minutes": 60})
    pair = assessment.judged(Topology.TWO_NODE_REPLICATED)
    assert pair.design.recovery.rto_minutes == 1440
    assert "stay down until it is repaired" in str(pair.design.recovery.text)
    quick = assess_project(catalogue, rules, availability={"ha": False, "rpo_minutes": 60, "rto_minutes": 30})
    assert quick.judged(Topology.TWO_NODE_REPLICATED).verdict is Verdict.EXCLUDED


@pytest.mark.slow
def test_excluded_pinned_topology_is_reported(catalogue, rules):
    assessment = assess_project(catalogue, rules, preferences={"topology": "stretch-ceph"})
    assert assessment.recommended is assess_project(catalogue, rules).recommended
    assert "which is excluded" in str(assessment.recommendation)


def test_guests_do_not_run_at_a_witness(catalogue, rules):
    with pytest.raises(ValueError, match=r"^workload\.groups\.0\.site: "):
        assess_project(catalogue, rules, workload={"groups": [group(site="Linz")]}, sites=TWO_SITES["sites"])


@pytest.mark.slow
def test_unavailable_port_count_is_stated_in_the_reason(catalogue, rules):
    with_controller = (part.model_copy(update={"sata_ports": 0, "onboard_ports": ()}) for part in catalogue.platforms)
    catalogue = catalogue.replaced({**catalogue.groups, "platforms": tuple(with_controller)})
    judged = assess_project(catalogue, rules, preferences={"platform": "am5-1u"}).judged(Topology.HCI_CEPH)
    assert "network ports (5)" in str(judged.reasons[0].text)


def test_site_without_guests_is_reported(catalogue, rules):
    sites = [{"name": "Zentrale"}, {"name": "Filiale", "role": "branch"}, {"name": "Lager", "role": "branch"}]
    groups = [group(), group(site="Filiale", count=3)]
    assessment = assess_project(catalogue, rules, sites=sites, workload={"groups": groups, "years": 0})
    assert any("Lager has no VMs" in str(finding.text) for finding in assessment.best.design.findings)


@pytest.mark.slow
def test_site_without_guests_excludes_no_topology(catalogue, rules):
    """With all guests at one of two sites, any single-site topology serves the project."""
    sites = [{"name": "Zentrale"}, {"name": "Lager"}]
    single_site = assess_project(catalogue, rules)
    for groups, site in (([group()], "Zentrale"), ([group(site="Lager")], "Lager")):
        assessment = assess_project(catalogue, rules, sites=sites, workload={"groups": groups, "years": 0})
        assert assessment.recommended is single_site.recommended
        assert assessment.best.design.price == single_site.best.design.price
        assert {nodes.site for nodes in assessment.best.design.nodes if nodes.role == "compute"} == {site}
        empty = {"Zentrale": "Lager", "Lager": "Zentrale"}[site]
        assert any(f"{empty} has no VMs" in str(finding.text) for finding in assessment.best.design.findings)
    both = assess_project(
        catalogue, rules, sites=sites, workload={"groups": [group(), group(site="Lager")], "years": 0}
    )
    assert "2 sites with VMs" in str(both.judged(Topology.HCI_CEPH).reasons[0].text)


def test_one_quorum_host_for_a_whole_fleet(catalogue, rules):
    sites = [{"name": "Zentrale"}, *({"name": f"Filiale {n}", "role": "branch"} for n in range(3))]
    groups = [group(), *(group(site=f"Filiale {n}", count=3) for n in range(3))]
    parts = {"existing": {"quorum_host": False}, "availability": {"ha": True, "rpo_minutes": 15}}
    assessment = assess_project(catalogue, rules, sites=sites, workload={"groups": groups, "years": 0}, **parts)
    hosts = [line.quantity for line in assessment.best.design.bill if line.part == "quorum-mini"]
    assert hosts == [1]
    assert sum(nodes.role == "qdevice" for nodes in assessment.best.design.nodes) == 1


@pytest.mark.slow
def test_many_sequential_replication_jobs_miss_a_short_rpo(catalogue, rules):
    parts = {"availability": {"ha": True, "rpo_minutes": 1.5}}
    few = assess_project(catalogue, rules, workload={"groups": [group(count=4)], "years": 0}, **parts)
    many = assess_project(catalogue, rules, workload={"groups": [group(count=400, disk="1 GiB")], "years": 0}, **parts)
    assert few.judged(Topology.TWO_NODE_REPLICATED).verdict is not Verdict.EXCLUDED
    assert many.judged(Topology.TWO_NODE_REPLICATED).verdict is Verdict.EXCLUDED


@pytest.mark.slow
def test_every_design_meets_the_requested_iops(catalogue, rules):
    groups = [group(count=200, iops=2500, write_percent=40)]
    assessment = assess_project(
        catalogue, rules, workload={"groups": groups, "years": 0}, availability={"ha": True, "rpo_minutes": 60}
    )
    sized = [design for _, design in feasible_designs(assessment)]
    assert sized
    assert all(design.storage.iops >= assessment.demand.iops for design in sized)
    without_iops = assess_project(catalogue, rules)
    assert without_iops.best.design.storage.iops is None


@pytest.mark.slow
def test_replication_that_never_catches_up_is_excluded(catalogue, rules):
    """If a restore is acceptable any data loss is allowed, but a run must end before the next one starts."""
    parts = {"availability": {"ha": False}, "workload": {"groups": [group(count=2000, disk="1 GiB", memory="1 GiB")]}}
    judged = assess_project(catalogue, rules, **parts).judged(Topology.CLUSTER_REPLICATED)
    assert judged.verdict is Verdict.EXCLUDED
    assert any("must finish within its interval of 15 min" in str(reason.text) for reason in judged.reasons)
    few = {**parts, "workload": {"groups": [group(count=20, disk="1 GiB", memory="1 GiB")]}}
    reasons = [
        str(reason.text)
        for reason in assess_project(catalogue, rules, **few).judged(Topology.CLUSTER_REPLICATED).reasons
    ]
    assert not any("must finish" in text for text in reasons)


@pytest.mark.sweep
@pytest.mark.parametrize("growth", [0, 8, 20])
def test_count_of_non_ha_guests_ignores_growth(catalogue, rules, growth):
    """Sixteen guests restart and four do not; the document reports the same numbers on every page."""
    assessment = assess_project(
        catalogue,
        rules,
        workload={
            "groups": [group(count=16), group(name="test", count=4, ha=False)],
            "growth_percent_per_year": growth,
            "years": 3,
        },
        preferences={"topology": "hci-ceph"},
    )
    design = assessment.best.design
    texts = [str(finding.text) for finding in design.findings if "without HA stay" in str(finding.text)]
    assert texts == ["4 VMs without HA stay down after a node failure until the node is repaired."]
    assert str(design.compute.placement_after_failure) == "every guest with HA placed"
