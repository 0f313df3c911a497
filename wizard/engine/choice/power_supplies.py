"""Power supply sizing: each of a node's two supplies must power it alone."""

from __future__ import annotations

from wizard.engine.candidate import Candidate
from wizard.engine.demand.formula import BoundFormula, Formula
from wizard.model.catalogue import Part
from wizard.model.rulebook import Rulebook

PEAK_DRAW_FORMULA = Formula("ceil(tdp * cpu_share + board * board_share + parts)")


def peak_power_draw(candidate: Candidate) -> BoundFormula:
    """Return the maximum power that one node's parts draw from the power supply [watts]."""
    option, variant = candidate.storage, candidate.variant
    parts: list[tuple[Part | None, int]] = [
        (candidate.memory.module, candidate.memory.count),
        (option.controller, 1),
        (option.boot, option.boot_count),
        *(part for pool in option.pools for part in pool.drive_quantities),
        *((card, 1) for card in candidate.network.cards.adapters),
    ]
    inputs = {
        "tdp": (candidate.cpu.tdp_watts * variant.sockets, "watts"),
        "board": (variant.platform.board_watts, "watts"),
        "parts": (sum(number * part.maximum_watts for part, number in parts if part is not None), "watts"),
    }
    return BoundFormula(PEAK_DRAW_FORMULA, inputs, cpu_share="power.cpu_maximum", board_share="power.board_maximum")


def has_sufficient_power(candidate: Candidate, rules: Rulebook) -> bool:
    """Return whether the platform offers a supply that can power the node, or lists no supplies."""
    ratings = candidate.variant.platform.supply_watts
    return not ratings or peak_power_draw(candidate).value(rules) <= max(ratings)
