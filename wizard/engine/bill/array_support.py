"""The support contract of a new storage system: an estimate on the bill while that has an example price.

At the seller's own prices it counts only in the ranking. A price that is typed for the line makes it an ordinary item.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import replace
from fractions import Fraction

from wizard.engine.bill.accessory_estimates import estimate_line
from wizard.model.inputs.offer_terms import COUNTED_KINDS, SUPPORT_HEADING, OfferTerms, SizedEdit
from wizard.model.results.bill import BillLine
from wizard.model.results.line_keys import covering_keys, line_keys
from wizard.model.sales.selling_price import selling_price
from wizard.model.values.money import ZERO, to_cents
from wizard.model.values.text import Text


def support_lines(bill: Sequence[BillLine], terms: OfferTerms, edits: Sequence[SizedEdit]) -> Iterator[BillLine]:
    """Yield the support of each storage system that needs a line. The bill is at selling prices, with these edits."""
    edited = list(zip(bill, edits, strict=True))
    priced_keys = {edit.key for edit in terms.edits if edit.has_price}
    for key, (chassis, edit) in zip(line_keys(bill), edited, strict=True):
        if not (chassis.support_share and chassis.quantity and edit.is_counted):
            continue
        array_net = ZERO
        has_example_price = False
        for part, part_edit in edited:
            if (part.location, part.server) != (chassis.location, chassis.server) or not part_edit.is_counted:
                continue
            if _is_at_example_price(part, part_edit, terms):
                has_example_price = True
                array_net += part.quantity * part.usual_net  # a discount on the hardware is none on its support
            else:
                array_net += part.net
        line = _support_line(key, chassis, Fraction(array_net))
        if not priced_keys.isdisjoint(covering_keys(line.key)):
            yield replace(
                line,
                text=Text("Support contract for the storage system"),
                because=Text("Repairs and updates by its manufacturer"),
            )
        elif has_example_price and not _is_support_stated(chassis, edit, terms):
            yield line


def _is_at_example_price(line: BillLine, edit: SizedEdit, terms: OfferTerms) -> bool:
    if not (line.is_example and line.quantity):
        return False
    return not selling_price(edit, terms, line.group, line.list_net, line.purchase_net, line.usual_net).is_entered


def _is_support_stated(chassis: BillLine, edit: SizedEdit, terms: OfferTerms) -> bool:
    """Return whether the seller has confirmed the support with the storage system, or sells it as an item."""
    if edit.support.strip() or any(group.group == chassis.group and group.support.strip() for group in terms.groups):
        return True
    # Support by the month is the seller's own help with operations.
    items = (item for item in terms.positions if item.group == SUPPORT_HEADING and item.unit != "month")
    return any(item.kind in (None, *COUNTED_KINDS) for item in items)


def _support_line(key: str, chassis: BillLine, array_net: Fraction) -> BillLine:
    yearly_net = to_cents(round(array_net * chassis.support_share / chassis.quantity))
    text = Text("Support contract for the storage system (estimate)")
    line = estimate_line(key.replace(chassis.group, SUPPORT_HEADING, 1), chassis, text, yearly_net)
    because = Text(
        "Each year, {share:percent} of the price of the storage system with its drives", share=chassis.support_share
    )
    return replace(
        line,
        group=SUPPORT_HEADING,
        per="year",
        because=because,
        server=None,
        support_share=Fraction(0),
        kept_server_price=None,
        supported_array=chassis.sources[0].path,
    )
