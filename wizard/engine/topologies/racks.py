"""Racks as the failure domain: nodes are spread over several racks, one of which may be lost."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from wizard.engine.cluster.shape import Shape, StorageKind
from wizard.engine.requirements.context import Context
from wizard.engine.topologies.preconditions import best_existing_storage
from wizard.model.results.findings import Reason
from wizard.model.values.text import Text


def distribute_over_racks(shapes: Iterable[Shape], context: Context) -> Iterator[Shape]:
    """Yield the shapes that survive a rack loss, with capacity for it; all shapes if that is not required.

    References
    ----------
    Ceph documentation, CRUSH Maps: a rule whose failure domain is the rack keeps one copy in each.
    """
    for shape in shapes:
        if not context.answers.survive_rack_loss or shape.sites > 1:  # surviving a site loss covers a rack loss
            yield shape
            continue
        if _rack_loss_objection(shape, context) is not None:
            continue
        racks = _rack_count(shape, context)
        if shape.nodes % racks == 0:
            lost = max(shape.failures, shape.nodes // racks)
            yield shape._replace(racks=racks, failures=lost, rack_failures=lost - shape.failures)


def rack_loss_reason(largest: Shape, context: Context) -> Reason:
    """Return why no shape up to the largest one survives the loss of a rack."""
    explanation = _rack_loss_objection(largest, context)
    if explanation is None:
        uneven = Text("{nodes:node|nodes} cannot be split evenly across {racks:rack|racks}.")
        explanation = uneven.filled(nodes=largest.nodes, racks=_rack_count(largest, context))
    return context.reason("cluster.racks", Text("The loss of 1 rack must be tolerated. {why}", why=explanation))


def _rack_count(shape: Shape, context: Context) -> int:
    if shape.storage is StorageKind.CEPH:  # each rack holds one copy
        return shape.copies
    if shape.storage is StorageKind.ZFS:  # a replica may be on any other node
        return shape.nodes
    return min(shape.nodes, context.rules.whole("cluster.racks"))


def _rack_loss_objection(shape: Shape, context: Context) -> Text | None:
    if not shape.failures:
        return Text("This requires HA and at least one planned node failure.")
    if shape.storage is not StorageKind.EXTERNAL:
        return None
    existing = best_existing_storage(context)
    if existing is not None and existing.kind == "ceph":
        return None
    return Text("A storage system sits in a single rack and would be lost with it.")
