"""What must be ordered for an offer: its counted positions, summed by article and delivery site."""

from __future__ import annotations

from dataclasses import dataclass
from decimal import Decimal

from wizard.model.inputs.offer_terms import KEPT_HEADING
from wizard.model.sales.bill_sections import bill_sections
from wizard.model.sales.offer import PACKAGE_HEADING, Offer, OfferLine
from wizard.model.values.money import ZERO, to_cents

_MAX_DELIVERY_SITES = 10
"""A larger rollout is ordered as a whole, because a list by site would only repeat the bill."""


@dataclass(frozen=True, slots=True)
class OrderItem:
    """The positions that sell the same article in the same unit for the same site."""

    number: int
    """The place on the order list, from 1."""
    lines: tuple[OfferLine, ...]
    is_ocp: bool = False
    """Whether the article is a card in OCP form. A position may sell both forms, and is then in two items."""

    @property
    def article_line(self) -> OfferLine:
        """The position that names the article best: a sized one before a manual one, and spares last."""
        return min(self.lines, key=lambda line: (line.is_spare, line.own))

    @property
    def quantity(self) -> Decimal:
        """The quantity of all positions together."""
        return sum(map(self.quantity_in, self.lines), Decimal(0))

    @property
    def net(self) -> Decimal:
        """The amount of all positions together, before discounts on sums."""
        return sum(map(self._net_in, self.lines), ZERO)

    def quantity_in(self, line: OfferLine) -> Decimal:
        """Return the quantity that one of the positions adds."""
        return line.ocp_quantity if self.is_ocp else line.quantity - line.ocp_quantity

    def _net_in(self, line: OfferLine) -> Decimal:
        return ocp_net(line) if self.is_ocp else line.net - ocp_net(line)


def ocp_net(line: OfferLine) -> Decimal:
    """Return the part of a position's amount that is for cards in OCP form."""
    return to_cents(line.ocp_quantity * line.unit_net)


def has_both_forms(line: OfferLine) -> bool:
    """Return whether a position sells some cards in OCP form and some in PCIe form."""
    return 0 < line.ocp_quantity < line.quantity


def order_items(offer: Offer) -> tuple[OrderItem, ...]:
    """Return the articles to order, in the order in which the bill first lists them; estimates come last."""
    listed = (line for section in bill_sections(offer) for line in section.lines)
    lines = [line for line in listed if line.counted and line.group not in (KEPT_HEADING, PACKAGE_HEADING)]
    is_by_site = len({line.location for line in lines} - {None}) <= _MAX_DELIVERY_SITES
    members: dict[tuple[tuple[object, ...], bool], list[OfferLine]] = {}
    for line in sorted(lines, key=lambda line: line.completes_server):
        site = line.location if is_by_site else None
        # The parts of a server that is priced as a whole come with it, so they are not ordered with the others.
        article = (*_identify_article(line), line.unit, line.per, line.in_server_price, site)
        forms = (False, True) if has_both_forms(line) else (line.ocp_quantity > 0,)
        for is_ocp in forms:
            members.setdefault((article, is_ocp), []).append(line)
    numbered = enumerate(members.items(), start=1)
    return tuple(OrderItem(number, tuple(same), is_ocp) for number, ((_, is_ocp), same) in numbered)


def _identify_article(line: OfferLine) -> tuple[str, str]:
    """Return what makes positions the same article. A lump sum and a renewal for its period stand alone."""
    if line.unit == "lump" or line.renewal is not None or not (line.article.number or line.part):
        return "position", line.position
    if line.completes_server and not line.article.number:
        return line.part, str(line.text)  # Rails and licences differ from model to model.
    return ("number", line.article.number.casefold()) if line.article.number else ("part", line.part)
