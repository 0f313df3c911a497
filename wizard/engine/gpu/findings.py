"""Findings on graphics cards: what must be checked, what was assumed, and how their VMs behave."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.engine.cluster.resolved import ResolvedCluster
from wizard.engine.gpu.refusals import GPU_RULE
from wizard.engine.requirements.context import Context
from wizard.model.results.findings import Finding
from wizard.model.results.gpu import BROKER_NOTICE, CONFIGURATOR_NOTICE, RESTART_NOTICE
from wizard.model.values.judgement import Level
from wizard.model.values.text import Text

_SHARE_RULE = "gpu.vpc_memory"


def check_gpus(cluster: ResolvedCluster, context: Context) -> Iterator[Finding]:
    """Report what a cluster's graphics cards need from the seller and mean for the customer."""
    needs = [guests.need for guests in context.demand.gpus]
    installed = cluster.hardware.gpus
    if not needs and (installed or context.answers.pins.gpu):
        text = Text("Graphics cards are specified, but no VM asks for a GPU. Enter it with the VMs.")
        yield context.finding(Level.ADVICE, GPU_RULE, text)
    if not all(cards.owned for cards in installed):
        yield context.seller_warning(f"{GPU_RULE}/configurator", CONFIGURATOR_NOTICE)
    if needs and cluster.shape.nodes > 1:
        yield context.finding(Level.ADVICE, GPU_RULE, RESTART_NOTICE)
    if any(need.memory is None for need in needs):
        text = Text("No size is specified for the whole cards: at least {size:size} of graphics memory is assumed.")
        yield context.finding(Level.ADVICE, GPU_RULE, text.filled(size=context.rules.whole(GPU_RULE)))
    if any(need.cards for need in needs):
        text = Text(
            "No licence is included for whole cards: computing needs none, professional graphics NVIDIA RTX vWS."
        )
        yield context.finding(Level.ADVICE, _SHARE_RULE, text)
    if any(not need.cards for need in needs):
        yield from _check_shares(context)


def _check_shares(context: Context) -> Iterator[Finding]:
    text = Text(
        "NVIDIA’s licences are counted per current VM: vPC for shares up to {size:size}, RTX vWS for larger ones. CUDA "
        "always needs RTX vWS, and a session host needs a licence per concurrent user."
    )
    yield context.finding(Level.ADVICE, _SHARE_RULE, text.filled(size=context.rules.whole(_SHARE_RULE)))
    yield context.finding(Level.ADVICE, _SHARE_RULE, BROKER_NOTICE)
    if context.answers.subscription == "community":
        text = Text("Proxmox supports NVIDIA vGPU only with a subscription of level Basic or higher.")
        yield context.finding(Level.WARNING, f"{_SHARE_RULE}/subscription", text)
