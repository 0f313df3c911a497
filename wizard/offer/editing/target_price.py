"""Reach a target price to the cent with the overall discount."""

from __future__ import annotations

from collections.abc import Callable
from decimal import Decimal
from typing import Final

from wizard.model.inputs.offer_terms import ROUNDING_ID
from wizard.model.inputs.project import Project
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.offer.items.position_edits import change_terms, replace_offer_lists

_SMALLEST_PERCENT: Final = Decimal("0.01")


def with_discount(project: Project, percent: Decimal | None) -> Project:
    """Return the project with an overall discount, and without what an earlier target price added to it."""
    others = tuple(position for position in project.offer.positions if position.id != ROUNDING_ID)
    without_item = replace_offer_lists(project, positions=others)
    return change_terms(without_item, discount_percent=percent, discount_rest_net=None)


def with_target_price(project: Project, target: Decimal, total_of: Callable[[Project], Decimal]) -> Project:
    """Return the project whose net total over the term, as ``total_of`` calculates it, is the target.

    Raises
    ------
    InputFault
        If the target is not above 0, or is above the sum of the items.
    """
    undiscounted = with_discount(project, None)
    full = total_of(undiscounted)
    if not 0 < target <= full:
        text = Text("Enter a target above 0 and up to {sum:money}, the sum of the items.", sum=full)
        raise InputFault(text)
    if target == full:
        return undiscounted
    # The percentage has two decimals; the rest, up to the exact target, is an amount.
    percent = (100 - 100 * target / full).quantize(_SMALLEST_PERCENT, "ROUND_DOWN")
    discounted = with_discount(project, max(percent, _SMALLEST_PERCENT))
    rest = total_of(discounted) - target
    return change_terms(discounted, discount_rest_net=rest) if rest else discounted
