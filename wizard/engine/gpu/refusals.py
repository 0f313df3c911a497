"""Reasons why no graphics card can serve the VMs, whatever the servers."""

from __future__ import annotations

from collections.abc import Sequence

from wizard.engine.gpu.sizing import granted_memory, offered_sizes, required_memory, suitable_cards, suits
from wizard.engine.requirements.context import Context
from wizard.model.inputs.workload import GpuNeed
from wizard.model.labels.names import abbreviate_vm_names, join_texts, short_part_name
from wizard.model.parts.catalogue import Gpu
from wizard.model.results.findings import Reason
from wizard.model.results.gpu import describe_gpu
from wizard.model.values.text import Text

GPU_RULE = "gpu.card_memory"


def unmet_need_reason(context: Context, installed: Sequence[Gpu] = ()) -> Reason | None:
    """Return why neither the ``installed`` cards nor those of the catalogue can serve the VMs, if so."""
    containers = [group.name for group in context.answers.guests.with_gpu if group.kind == "container"]
    if containers:
        text = Text("A GPU is sized only for VMs. Make these containers VMs, or remove their GPU: {names}.")
        return context.reason(GPU_RULE, text.filled(names=abbreviate_vm_names(containers)))
    if not context.demand.gpus or suitable_cards(context.catalogue.gpus, context):
        return None
    if any(suits(card, context) for card in installed):
        return None
    return context.reason(GPU_RULE, _describe_unmet_need(context))


def _describe_unmet_need(context: Context) -> Text:
    cards = context.catalogue.gpus
    rules = context.rules
    needs = list(dict.fromkeys(guests.need for guests in context.demand.gpus))
    if not cards:
        return Text("The VMs need a GPU, but the catalogue has no graphics card. Add one under Prices.")
    for need in needs:
        if not any(granted_memory(card, need, rules) for card in cards):
            return _describe_too_large(need, context)
    asked = join_texts(describe_gpu(need.cards, required_memory(need, rules)) for need in needs)
    pinned = context.catalogue.part_or_product(context.answers.pins.gpu)
    if pinned is not None:
        text = Text("The project specifies {name:part}, which cannot provide all of these: {needs}.")
        return text.filled(name=short_part_name(pinned), needs=asked)
    return Text("A cluster gets one model of graphics card, and none provides all of these: {needs}.", needs=asked)


def _describe_too_large(need: GpuNeed, context: Context) -> Text:
    sizes = []
    for card in context.catalogue.gpus:
        sizes += offered_sizes(card, need)
    text = Text(
        "A VM needs {needed:size} of graphics memory on one GPU; the catalogue’s cards provide at most {most:size}. "
        "Ask for several whole cards instead."
    )
    return text.filled(needed=required_memory(need, context.rules), most=max(sizes, default=0))
