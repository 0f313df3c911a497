"""Reach a target price to the cent: with an overall discount, and a rounding item for what its two decimals miss."""

from __future__ import annotations

from collections.abc import Callable
from decimal import Decimal
from typing import Final

from wizard.flow.offer.positions import change_terms, replace_offer_lists
from wizard.model.inputs.offer_terms import OwnPosition
from wizard.model.inputs.project import Project
from wizard.model.values.faults import InputFault
from wizard.model.values.money import ZERO, to_cents
from wizard.model.values.text import Language, Text

ROUNDING_ID: Final = "rounding"
_CENT: Final = Decimal("0.01")


def with_discount(project: Project, percent: Decimal | None) -> Project:
    """Return the project with an overall discount, and without the rounding item of an earlier target price."""
    others = tuple(position for position in project.offer.positions if position.id != ROUNDING_ID)
    return change_terms(replace_offer_lists(project, positions=others), discount_percent=percent)


def with_target_price(
    project: Project, target: Decimal, total_of: Callable[[Project], Decimal], language: Language
) -> Project:
    """Return the project whose net total over the term, as ``total_of`` calculates it, is the target.

    Raises
    ------
    InputFault
        If the target is not above 0, or is above the sum of the items.
    """
    undiscounted = total_of(with_discount(project, None))
    if not 0 < target <= undiscounted:
        text = Text("Enter a target above 0 and up to {sum:money}, the sum of the items.", sum=undiscounted)
        raise InputFault(text)
    percent = (100 - 100 * target / undiscounted).quantize(_CENT, "ROUND_DOWN")
    discounted = with_discount(project, percent or None)
    if (excess := total_of(discounted) - target) == 0:
        return discounted

    def rounded(amount: Decimal) -> Project:
        item = OwnPosition(
            id=ROUNDING_ID,
            text=Text("Rounding").render(language),
            group="other",
            unit="lump",
            unit_net=amount,
            purchase_net=ZERO,
        )
        return replace_offer_lists(discounted, positions=(*discounted.offer.positions, item))

    # The discount also applies to the rounding item, and is itself rounded to the cent.
    nearest = to_cents(-excess * 100 / (100 - percent))
    reach = int(100 / (100 - percent)) + 1
    amounts = sorted((nearest + step * _CENT for step in range(-reach, reach + 1)), key=lambda one: abs(one - nearest))
    return next((one for one in map(rounded, amounts) if total_of(one) == target), rounded(nearest))
