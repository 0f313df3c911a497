"""Platform variants with graphics cards: the search sees a dearer server with fewer free slots and lanes."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import accumulate

from wizard.engine.cluster.shape import Shape
from wizard.engine.compute.chassis import card_load
from wizard.engine.gpu.refusals import GPU_RULE
from wizard.engine.gpu.servers import most_cards
from wizard.engine.gpu.sizing import CardPlan, plan_cards, suitable_cards
from wizard.engine.part_search.platforms import PlatformVariant
from wizard.engine.requirements.context import Context
from wizard.model.labels.names import short_part_name
from wizard.model.parts.node_group import Gpus
from wizard.model.parts.server_options import is_option_for
from wizard.model.results.findings import Reason
from wizard.model.values.text import Text
from wizard.model.values.units import floor_exact


def _plans(shape: Shape, context: Context) -> list[CardPlan]:
    return [plan_cards(card, shape, context) for card in suitable_cards(context.catalogue.gpus, context)]


def variants_with_gpus(
    variants: Sequence[PlatformVariant], shape: Shape, context: Context
) -> Iterator[PlatformVariant]:
    """Yield each variant with each model of card that it takes enough of, and the processors that allow them."""
    for plan in _plans(shape, context):
        most = plan.most
        cents = plan.card.cents * (shape.nodes * plan.per_node + sum(plan.dedicated))
        load = card_load([Gpus.model_construct(part=plan.card, count=most)])
        for variant in variants:
            platform = variant.platform
            sockets = variant.sockets
            cpus = [
                cpu for cpu in variant.cpus if most <= most_cards(platform, cpu, sockets, plan.card, context.catalogue)
            ]
            if cpus and load.slots <= variant.pcie_slots and load.lanes <= variant.lanes:
                yield replace(
                    variant,
                    gpus=plan,
                    cpus=tuple(cpus),
                    running_max_cores=tuple(accumulate((floor_exact(cpu.full_cores) for cpu in cpus), max)),
                    cents=variant.cents + cents // shape.nodes,
                    pcie_slots=variant.pcie_slots - load.slots,
                    lanes=variant.lanes - load.lanes,
                )


def no_gpu_server_reason(variants: Sequence[PlatformVariant], largest: Shape, context: Context) -> Reason | None:
    """Return the reason if no server takes enough cards even in the largest shape, for the card that comes closest."""
    if not context.demand.gpus or not variants or any(variants_with_gpus(variants, largest, context)):
        return None

    def limit(plan: CardPlan) -> int:
        """Return the most cards of a plan's model that any server takes."""
        most = 0
        for variant in variants:
            if not is_option_for(plan.card, variant.platform):
                continue
            for cpu in variant.cpus:
                most = max(most, most_cards(variant.platform, cpu, variant.sockets, plan.card, context.catalogue))
        return most

    plan = max(_plans(largest, context), key=lambda plan: (limit(plan) / plan.most, -plan.card.cents))
    text = Text("With {nodes:node|nodes}, a node needs {n} × {name:part}; the allowed servers take at most {most}.")
    if not limit(plan):
        text = Text("With {nodes:node|nodes}, a node needs {n} × {name:part}; no allowed server is known to take one.")
    name = short_part_name(plan.card)
    return context.reason(GPU_RULE, text.filled(nodes=largest.nodes, n=plan.most, name=name, most=limit(plan)))
