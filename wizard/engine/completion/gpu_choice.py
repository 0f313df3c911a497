"""Add graphics cards to a cluster whose servers are given: owned, configured or chosen by hand."""

from __future__ import annotations

from wizard.engine.evaluation.resolve import resolve_cluster
from wizard.engine.gpu.installed import fullest_nodes
from wizard.engine.gpu.servers import with_cards
from wizard.engine.gpu.sizing import plan_cards, suitable_cards, suits
from wizard.engine.requirements.context import Context
from wizard.engine.violations.assembly import machine_faults
from wizard.model.parts.configuration import ClusterConfiguration
from wizard.model.parts.server_options import options_for


def with_enough_gpus(hardware: ClusterConfiguration, context: Context) -> ClusterConfiguration:
    """Return a cluster with enough cards of its own model, or else of the cheapest that its servers take.

    If they take none, it gets the cards that come closest, and the evaluation says why these do not fit. Servers from
    an inventory get no cards.
    """
    if not context.demand.gpus or any(group.chassis is None for group in hardware.groups):
        return hardware
    shape = resolve_cluster(hardware, context).shape
    catalogue = context.catalogue
    current = [cards.part for cards in hardware.gpus[:1] if suits(cards.part, context)]
    listed = suitable_cards(options_for(catalogue, hardware.groups[0].model).gpus, context)

    def rank(option: tuple[bool, int, ClusterConfiguration]) -> tuple[int, bool, int]:
        is_other_model, cents, cluster = option
        nodes = fullest_nodes(resolve_cluster(cluster, context), context)
        return sum(1 for node in nodes for _ in machine_faults(node, shape.storage, context)), is_other_model, cents

    options = []
    for card in (*current, *listed):
        plan = plan_cards(card, shape, context)
        cents = card.cents * (shape.nodes * plan.per_node + sum(plan.dedicated))
        options.append((card not in current, cents, with_cards(hardware, plan, catalogue)))
    return min(options, key=rank)[-1] if options else hardware
