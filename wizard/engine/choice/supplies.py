"""Power supply sizing: each of a node's two supplies must power it alone."""

from __future__ import annotations

from wizard.engine.candidate import Candidate
from wizard.engine.demand.formula import Amount, Formula
from wizard.model.catalogue import Part
from wizard.model.rulebook import Rulebook

DRAWN = Formula("ceil(tdp * cpu_share + board * board_share + parts)")


def drawn(candidate: Candidate) -> Amount:
    """Return the maximum power that one node's parts draw from the power supply [watts]."""
    option, variant = candidate.storage, candidate.variant
    parts: list[tuple[Part | None, int]] = [
        (candidate.memory.module, candidate.memory.count),
        (option.controller, 1),
        (option.boot, option.boots),
        *(part for pool in option.pools for part in pool.parts),
        *((card, 1) for card in candidate.network.cards.adapters),
    ]
    given = {
        "tdp": (candidate.cpu.tdp_watts * variant.sockets, "watts"),
        "board": (variant.platform.board_watts, "watts"),
        "parts": (sum(number * part.maximum_watts for part, number in parts if part is not None), "watts"),
    }
    return Amount(DRAWN, given, cpu_share="power.cpu_maximum", board_share="power.board_maximum")


def supplied(candidate: Candidate, rules: Rulebook) -> bool:
    """Return whether the platform offers a supply that can power the node, or lists no supplies."""
    offered = candidate.variant.platform.supply_watts
    return not offered or drawn(candidate).value(rules) <= max(offered)
