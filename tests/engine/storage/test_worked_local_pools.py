"""What the drives of single nodes hold, worked by hand."""

from tests.support.engine.designs import design_for
from tests.support.engine.projects import group, make_context, make_project
from wizard.engine.cluster.shape import StorageKind
from wizard.engine.compute.node_capacity import vdev_sizes
from wizard.engine.evaluation.evaluate import evaluate


def test_a_single_drive_also_holds_the_system(rules):
    design = design_for("single-disk", {"availability": {"ha": False, "disk_failures": 0}})
    (pool,) = design.configuration.clusters[0].groups[0].pools
    assert vdev_sizes(StorageKind.SINGLE, pool, rules) == {pool.sizes[0] - rules("zfs.boot.reserve"): 1}


def test_a_replicated_vm_must_fit_on_both_nodes():
    parts = {"availability": {"rpo_minutes": 15}}
    hardware = design_for("two-node-replicated", parts).configuration
    (cluster,) = hardware.clusters
    small = cluster.groups[0].changed(count=1)
    (pool,) = small.pools
    drives = pool.drives[0].model_copy(update={"count": 8 * pool.drive_count})
    large = small.changed(pools=(pool.model_copy(update={"drives": (drives,)}),))
    # The VM is larger than all drives of the small node, and both nodes together have room for two copies.
    workload = {"groups": [group(count=1, disk=pool.raw_bytes)], "years": 0}
    context = make_context(make_project(workload=workload, **parts))

    def blockers(*groups):
        design = evaluate(hardware.changed(clusters=(cluster.changed(groups=groups),)), context)
        return [str(finding.text) for finding in design.blockers if finding.rule == "existing.storage"]

    assert blockers(large, large) == []
    assert blockers(large, large, small) == []
    assert any("on each of 2 servers" in text for text in blockers(large, small, small, small))
