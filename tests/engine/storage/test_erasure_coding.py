"""Erasure coding from the request to the design, the drill, the documents and the handover."""

import random
from datetime import date
from fractions import Fraction

import pytest

from tests.support.handover.designs import size_and_offer
from wizard.choices.configurator.editor import HardwareEditor
from wizard.choices.configurator.pin_scope import PinScope
from wizard.choices.configurator.rows import design_values
from wizard.documents.proofs.software import storage_feature_proofs
from wizard.engine.capacity.ceph import homogeneous_usable_bytes
from wizard.flow.drill import build_drill
from wizard.flow.sizing import bundled_sizer
from wizard.handover.documents.folder import handover_text_files
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.inputs.project import Project
from wizard.model.values.faults import InputFault
from wizard.model.values.text import ENGLISH
from wizard.model.values.units import TIB

DAY = date(2026, 12, 28)
SIZER = bundled_sizer()
FILES = {"name": "files", "count": 60, "vcpus": 4, "memory": "16 GiB", "disk": "5 TiB"}
CODED = {**FILES, "protection": "erasure"}
APPS = {"name": "app", "count": 20, "vcpus": 2, "memory": "8 GiB", "disk": "200 GiB"}
ARCHIVE = {"name": "archive", "vcpus": 2, "memory": "8 GiB", "disk": "6 TiB", "protection": "erasure"}
STANDBY = {
    "sites": [{"name": "A"}, {"name": "B", "role": "standby"}],
    "site_links": [{"between": ["A", "B"], "gbps": 10, "rtt_ms": 10}],
    "availability": {"site_rpo_minutes": 30},
}


def project(*groups, **fields):
    data = {"format": "rackwright-project/1", "customer": {"name": "Example Ltd"}, "workload": {"groups": groups}}
    return Project.model_validate(data | fields)


def design_of(*groups, **fields):
    return SIZER.size(project(*groups, **fields), DAY, depth="offered").chosen


def installed_bytes(design):
    groups = design.configuration.clusters[0].groups
    return sum(group.count * pool.raw_bytes for group in groups for pool in group.pools)


def suggestions(assessment):
    return [one.saves.render(ENGLISH) for one in assessment.assumptions if one.key == "workload.groups.protection"]


def handover(*groups, **fields):
    plan = build_handover_plan(size_and_offer(project(*groups, **fields)), {}, SIZER)
    return plan, handover_text_files(plan, ENGLISH)["runbook.md"].replace(" \\\n  ", " ")


def test_300_tib_get_four_data_and_two_coding_chunks_with_the_calculator_s_capacity():
    design = design_of(CODED)
    (pool,) = design.storage.pools
    (nodes,) = design.configuration.clusters[0].groups
    assert (pool.kind, pool.erasure, pool.copies, pool.min_size, design.blockers) == ("ceph-erasure", "4+2", 6, 5, ())
    assert (pool.raw_bytes, pool.nominal_bytes) == (installed_bytes(design), installed_bytes(design) * 4 // 6)
    drives = nodes.pools[0]
    alone = homogeneous_usable_bytes(nodes.count, drives.drive_count, drives.sizes[0], 6, 1, SIZER.rulebook, 1, 4)
    # A thousandth of the data is metadata, whose three replicas take twice the space of the chunks.
    assert pool.usable_bytes == pytest.approx(alone / 1.002, rel=1e-4)
    assert pool.usable_bytes >= pool.needed_bytes == 300 * TIB


@pytest.mark.slow
def test_replicas_stay_the_default_and_the_suggested_saving_is_real():
    files = {**FILES, "iops": 50, "storage": "flash"}
    replicated = SIZER.size(project(files), DAY)
    coded = design_of({**files, "protection": "erasure"})
    saving = replicated.chosen.price.total_net - coded.price.total_net
    assert replicated.chosen.storage.erasure_profile is None
    (text,) = suggestions(replicated)
    assert f"would save {saving:,.0f} EUR, but small writes reach only about 20" in text
    assert text.endswith("protection of: files.")
    share = Fraction(saving) / Fraction(replicated.chosen.price.total_net)
    for threshold, count in ((share - Fraction(1, 1000), 1), (share + Fraction(1, 1000), 0)):
        rules = {"ceph.erasure.saving": round(float(threshold), 4)}
        assert len(suggestions(SIZER.size(project(files, rules=rules), DAY))) == count


@pytest.mark.slow
def test_medium_and_protection_are_priced_together():
    replicated = SIZER.size(project(FILES), DAY)
    saving = replicated.chosen.price.total_net - design_of({**CODED, "storage": "disk"}).price.total_net
    (text,) = suggestions(replicated)
    assert text.startswith(f"Erasure coding on hard disks would save {saving:,.0f} EUR.")


@pytest.mark.slow
@pytest.mark.parametrize("group", [{**FILES, "iops": 101}, {**FILES, "storage": "flash"}, APPS, CODED])
def test_nothing_is_suggested_for_busy_small_or_decided_vms(group):
    assert suggestions(SIZER.size(project(group), DAY)) == []


@pytest.mark.parametrize(("nodes", "profile"), [(5, "2+2"), (6, "2+2"), (7, "4+2")])
def test_the_profile_leaves_a_spare_node(nodes, profile):
    design = design_of(APPS, ARCHIVE, preferences={"nodes_per_site": nodes})
    assert (design.storage.erasure_profile, design.blockers) == (profile, ())


@pytest.mark.slow
@pytest.mark.parametrize(
    ("fields", "cause"),
    [
        ({"preferences": {"erasure": "2+1"}}, "With 1 coding chunk"),
        ({"preferences": {"nodes_per_site": 4}}, "2+2 needs 5 nodes"),
        ({"preferences": {"erasure": "4+2", "max_nodes_per_site": 6}}, "4+2 needs 7 nodes"),
        ({"availability": {"node_failures": 2}}, "keeps running through 1 node failure"),
        ({"availability": {"survive_rack_loss": True}}, "cannot survive the loss of a room or rack"),
        (
            {"sites": [{"name": name} for name in "ABC"], "availability": {"survive_site_loss": True}},
            "cannot survive the loss of a room or rack",
        ),
    ],
)
def test_what_erasure_coding_cannot_do_is_refused_with_the_reason(fields, cause):
    assessment = SIZER.size(project(APPS, ARCHIVE, **fields), DAY)
    reasons = {one.id: " ".join(reason.text.render(ENGLISH) for reason in one.reasons) for one in assessment.topologies}
    assert assessment.recommended is None or assessment.chosen.missed_requirements
    assert cause in reasons["hci-ceph"]
    assert "only a Ceph cluster has it" in reasons["cluster-replicated"]


@pytest.mark.slow
def test_a_stretch_cluster_refuses_it():
    sites = [{"name": "A"}, {"name": "B"}, {"name": "C", "role": "witness"}]
    assessment = SIZER.size(project(APPS, ARCHIVE, sites=sites, availability={"survive_site_loss": True}), DAY)
    stretch = next(one for one in assessment.topologies if one.id == "stretch-ceph")
    assert (assessment.chosen.recovery.site_loss_survived, stretch.design) == (False, None)
    assert "Ceph allows no erasure coding in this mode" in stretch.reasons[0].text.render(ENGLISH)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(12))
def test_pools_on_the_same_drives_never_count_space_twice(seed):
    draw = random.Random(seed)
    groups = [
        {
            **APPS,
            "name": f"group {number}",
            "count": draw.randint(1, 6),
            "disk": f"{draw.randint(1, 9000)} GiB",
            "storage": draw.choice(["flash", "disk"]),
            "protection": "erasure" if number == 0 else draw.choice(["replicas", "erasure"]),
        }
        for number in range(4)
    ]
    design = design_of(*groups)
    pools = design.storage.pools
    assert design.blockers == ()
    assert sum(pool.raw_bytes for pool in pools) == design.storage.raw_bytes == installed_bytes(design)
    assert sum(pool.needed_bytes for pool in pools) == sum(g.count * g.disk for g in project(*groups).workload.groups)
    for pool in pools:
        overhead = Fraction(pool.copies, int(pool.erasure[0]) if pool.erasure else 1)
        assert pool.needed_bytes <= pool.usable_bytes < pool.raw_bytes / overhead


def test_erasure_coding_costs_iops_and_threads():
    group = {**ARCHIVE, "iops": 1000, "write_percent": 100, "storage": "flash"}
    coded = design_of(group, preferences={"nodes_per_site": 7})
    (cluster,) = coded.configuration.clusters
    same_hardware = coded.configuration.changed(clusters=(cluster.changed(erasure=None),))
    replicated = design_of({**group, "protection": "replicas"}, configuration=same_hardware)
    assert coded.storage.iops == replicated.storage.iops // 5
    threads = [
        next(one.result for one in design.calculations if one.key == "compute.reserved_threads")
        for design in (coded, replicated)
    ]
    assert threads[0] - threads[1] == -(-cluster.groups[0].pools[0].drive_count // 2)
    assert any(finding.key == "ceph.erasure.write_share/busy" for finding in coded.findings)


@pytest.mark.slow
def test_the_configurator_switches_the_same_hardware_to_erasure_coding_and_back():
    before = design_of(FILES)

    def change(start, design, pin, value):
        changed = HardwareEditor(start, design, PinScope.of(design), SIZER, DAY).set(pin, value).project
        return changed, SIZER.size(changed, DAY).chosen

    edited, coded = change(project(FILES), before, "erasure", "4+2")
    assert (design_values(before)["erasure"], design_values(coded)["erasure"]) == ("none", "4+2")
    assert coded.price == before.price
    assert coded.storage.usable_bytes == pytest.approx(2 * before.storage.usable_bytes, rel=0.01)
    assert change(edited, coded, "erasure", "none")[1].storage == before.storage
    assert design_values(change(edited, coded, "nodes_per_site", 6)[1])["erasure"] == "2+2"
    with pytest.raises(InputFault, match="needs 5 nodes"):
        change(edited, coded, "nodes_per_site", 4)
    with pytest.raises(InputFault, match="No VM is large and quiet"):
        change(project(APPS), design_of(APPS, preferences={"nodes_per_site": 5}), "erasure", "2+2")


@pytest.mark.slow
def test_hardware_that_the_user_left_follows_a_later_request():
    for nodes, blockers in ((5, []), (4, ["ceph.capacity.spare_hosts"])):
        hardware = design_of(APPS, {**ARCHIVE, "protection": "replicas"}, preferences={"nodes_per_site": nodes})
        design = design_of(APPS, ARCHIVE, configuration=hardware.configuration)
        assert (design.price, [finding.rule for finding in design.blockers]) == (hardware.price, blockers)
        assert design.storage.erasure_profile == (None if blockers else "2+2")


@pytest.mark.parametrize(("lost", "copies", "runs"), [(1, 2, True), (2, 1, False), (3, 0, False)])
def test_the_drill_counts_chunks(lost, copies, runs):
    drill = build_drill(project(CODED), design_of(CODED))
    failure = drill.simulate([f"node-{number}" for number in range(1, 1 + lost)])
    assert (failure.copies_left, failure.seconds is not None and failure.seconds < 600) == (copies, runs)


def test_a_bid_claims_no_number_of_replicas():
    proofs = {proof.key: proof for proof in storage_feature_proofs(design_of(APPS, ARCHIVE))}
    assert all(proof.subject != "replicas" for proof in proofs.values())
    assert proofs["erasure coding"].value.render(ENGLISH) == "3 replicas and erasure coding 2+2"


@pytest.mark.slow
def test_the_handover_creates_both_pools_and_each_osd_once():
    plan, runbook = handover(APPS, ARCHIVE)
    assert {(guest.group.name, guest.pool) for guest in plan.guests} == {("app", "guests"), ("archive", "guests-ec")}
    assert "pool create guests --size 3 --min_size 2 " in runbook
    assert "pool create guests-ec --erasure-coding k=2,m=2,device-class=ssd --size 3 --min_size 2 " in runbook
    assert runbook.count("pveceph osd create") == handover(APPS)[1].count("pveceph osd create")


@pytest.mark.slow
def test_a_standby_site_mirrors_the_metadata_pool():
    assert "for p in guests guests-ec-metadata\n" in handover(APPS, ARCHIVE, **STANDBY)[1]
    pinned = handover(APPS, {**ARCHIVE, "protection": "replicas"}, preferences={"erasure": "2+2"}, **STANDBY)[1]
    assert "pvesm add rbd guests-ec --pool guests-ec-metadata" in pinned
