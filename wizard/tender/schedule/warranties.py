"""Compare the warranty that a buyer's position asks for with the bid's."""

from __future__ import annotations

from collections.abc import Sequence
from typing import NamedTuple

from wizard.model.parts.warranty import parse_warranty
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text
from wizard.offer.items.bid_blocks import BidBlock
from wizard.tender.reading.schedule_columns import has_label
from wizard.tender.schedule.form import Position
from wizard.tender.schedule.form_lines import FormLine


class ShortWarranty(NamedTuple):
    """A line that asks for a longer warranty than the bid states."""

    line: FormLine
    offered_months: int
    """0 if the bid states no period."""

    @property
    def text(self) -> Text:
        asked = Text("The buyer asks for a warranty of {n:month|months}", n=self.line.warranty_months)
        if not self.offered_months:
            return Text("{asked}, and your bid states none. Enter it under Terms.", asked=asked)
        text = Text("{asked}, and your bid has {n:month|months}. Change it under Terms.")
        return text.filled(asked=asked, n=self.offered_months)


def find_short_warranty(
    position: Position, blocks: Sequence[BidBlock], lines: Sequence[FormLine], offer: Offer
) -> ShortWarranty | None:
    """Compare the devices of a position with the nearest of the ``lines``, all of which state a warranty."""
    stated = [line for line in lines if line.concerns(position.sheet, position.row)]
    if not stated:
        return None
    nearest = min(stated, key=_distance)
    devices = [line for block in blocks for line in block.lines if line.article.machine]
    # A position for the warranty itself concerns all devices, unless it is only an option.
    is_own_line = nearest.text == position.text and has_label(position.text, "warranty")
    if not devices and is_own_line and not position.is_option:
        devices = [line for line in offer.lines if line.counted and line.article.machine]
    if not devices:
        return None
    terms = (parse_warranty(line.article.warranty.strip() or offer.particulars.warranty) for line in devices)
    offered = min(0 if term is None else term.months for term in terms)
    return ShortWarranty(nearest, offered) if offered < (nearest.warranty_months or 0) else None


def _distance(line: FormLine) -> tuple[bool, int, int]:
    """A position's own words come before its section's, and those before the form's. Among equals, the longest wins."""
    return line.rows is None, len(line.rows or ()), -(line.warranty_months or 0)
