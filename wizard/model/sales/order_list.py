"""What must be ordered for an offer: its counted positions, summed by part over all locations and servers."""

from __future__ import annotations

from dataclasses import dataclass
from decimal import Decimal

from wizard.model.inputs.offer_terms import KEPT_HEADING
from wizard.model.sales.bill_sections import bill_sections
from wizard.model.sales.offer import PACKAGE_HEADING, Offer, OfferLine
from wizard.model.values.money import ZERO


@dataclass(frozen=True, slots=True)
class OrderItem:
    """The positions that sell the same article in the same unit."""

    number: int
    """The place on the order list, from 1."""
    lines: tuple[OfferLine, ...]

    @property
    def article_line(self) -> OfferLine:
        """The position that names the article best: a sized one before a manual one, and spares last."""
        return min(self.lines, key=lambda line: (line.is_spare, line.own))

    @property
    def quantity(self) -> Decimal:
        """The quantity of all positions together."""
        return sum((line.quantity for line in self.lines), Decimal(0))

    @property
    def net(self) -> Decimal:
        """The amount of all positions together, before discounts on sums."""
        return sum((line.net for line in self.lines), ZERO)


def order_items(offer: Offer) -> tuple[OrderItem, ...]:
    """Return the articles to order, in the order in which the bill first lists them; estimates come last."""
    members: dict[tuple[object, ...], list[OfferLine]] = {}
    lines = (line for section in bill_sections(offer) for line in section.lines)
    for line in sorted(lines, key=lambda line: line.completes_server):
        if line.counted and line.group not in (KEPT_HEADING, PACKAGE_HEADING):
            # The parts of a server that is priced as a whole come with it, so they are not ordered with the others.
            members.setdefault((*_identify_article(line), line.unit, line.per, line.in_server_price), []).append(line)
    return tuple(OrderItem(number, tuple(same)) for number, same in enumerate(members.values(), start=1))


def _identify_article(line: OfferLine) -> tuple[str, str]:
    """Return what makes positions the same article. A lump sum has no count of pieces, so it stands alone."""
    if line.unit == "lump" or not (line.article.number or line.part):
        return "position", line.position
    if line.completes_server and not line.article.number:
        return "estimate", str(line.text)
    return ("number", line.article.number.casefold()) if line.article.number else ("part", line.part)
