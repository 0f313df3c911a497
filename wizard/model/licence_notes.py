"""The sentences on a design's licences that the screen, the documents and the command line share."""

from __future__ import annotations

from collections.abc import Callable
from decimal import Decimal

from wizard.model.commercial import LICENCE_HEADING
from wizard.model.design import Design
from wizard.model.text import Text

MoneyFormatter = Callable[[Decimal], str]
"""Formats an amount with its currency."""

LICENCE_CAVEAT = Text("The licence desk confirms the count; client access licences (CALs) are extra.")


def separate_licence_note(design: Design | None, format_money: MoneyFormatter) -> Text | None:
    """Return the cost of the licences that a design's price omits; None if there are none."""
    if design is None or not design.separate_licences:
        return None
    return Text("Plus an estimated {amount} for Microsoft licences.", amount=format_money(design.licence_cost_net))


def licence_note(design: Design, format_money: MoneyFormatter) -> Text | None:
    """Return the note that accompanies the price of a design for which licences must be bought."""
    note = separate_licence_note(design, format_money)
    if any(line.group == LICENCE_HEADING for line in design.bill):
        note = Text("Microsoft licences are listed as items.")
    return None if note is None else Text("{note} {caveat}", note=note, caveat=LICENCE_CAVEAT)
