"""Detect bill edits after which the design's figures no longer describe the hardware sold."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from decimal import Decimal

from wizard.model.assessment import BillLine
from wizard.model.commercial import KEPT_HEADING, OfferTerms, SizedEdit
from wizard.model.offer import Remark
from wizard.model.selling import edited_lines, sold_quantity
from wizard.model.text import Text

_NON_HARDWARE_GROUPS = ("subscriptions", KEPT_HEADING)


def check_hardware_edits(bill: Sequence[BillLine], terms: OfferTerms) -> Iterator[Remark]:
    """Yield a blocker for each hardware item that was reduced, or raised beyond the machines' capacity."""
    for line, edit in edited_lines(bill, terms):
        sold = sold_quantity(line, edit)
        if not _conflicts_with_design(line, sold):
            continue
        if sold < line.quantity:
            text = Text(
                "{part}: the offer includes {sold:number}, but the design requires {sized}. Restore the item, or "
                "change the requirements.",
                sized=line.quantity,
            )
        else:
            text = Text(
                "{part}: the offer includes {sold:number}, but the design allows at most {limit}, including spares. "
                "Change the requirements, or add extra spares as a separate item.",
                limit=line.quantity + (line.surplus_limit or 0),
            )
        yield Remark("blocker", text.filled(part=line.text, sold=sold), edit.key)


def describe_purpose(line: BillLine, edit: SizedEdit) -> Text:
    """Return the purpose of a line, without figures that its edited quantity contradicts."""
    if edit.quantity is None or edit.quantity == line.quantity:
        return line.because
    if line.per == "year" or _conflicts_with_design(line, edit.quantity):
        return Text("Quantity changed; the design uses {n}", n=line.quantity)
    return Text("{purpose}; spares: {n:number}", purpose=line.because, n=edit.quantity - line.quantity)


def _conflicts_with_design(line: BillLine, sold: Decimal) -> bool:
    too_many = line.surplus_limit is not None and sold > line.quantity + line.surplus_limit
    return line.group not in _NON_HARDWARE_GROUPS and (sold < line.quantity or too_many)
