"""Change the graphics cards of a cluster."""

from __future__ import annotations

from wizard.engine.gpu.servers import with_cards
from wizard.engine.gpu.sizing import plan_cards, suits
from wizard.engine.hardware_changes.cluster_edit import ClusterEdit
from wizard.engine.hardware_changes.machines import fit_nodes
from wizard.model.labels.names import short_part_name
from wizard.model.parts.catalogue import Gpu
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text


def set_gpu(edit: ClusterEdit, card: Gpu) -> ClusterEdit:
    """Return the cluster with as many cards of a model as its VMs need, in another server if they must be."""
    context = edit.context
    if not context.demand.gpus:
        raise InputFault(Text("No VM of this cluster asks for a GPU."))
    if not suits(card, context):
        text = Text("{name:part} cannot provide the graphics memory that every VM asks for.")
        raise InputFault(text.filled(name=short_part_name(card)))
    plan = plan_cards(card, edit.resolved.shape, context)
    return fit_nodes(edit.with_cluster(with_cards(edit.cluster, plan, context.catalogue)), edit, "gpu")
