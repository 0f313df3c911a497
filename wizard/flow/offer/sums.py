"""Offer totals: headings, discounts, VAT per rate, and the vendor's costing.

Every printed amount is rounded half up to cents, and totals are sums of rounded amounts. Rounding applies to each
line's quantity × unit price, to each discount per VAT rate, and to VAT on each rate's net sum over all years.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from decimal import Decimal

from wizard.flow.offer.lines import Priced
from wizard.model.commercial import HEADINGS, KEPT, OfferTerms
from wizard.model.money import ZERO, to_cents
from wizard.model.offer import BillGroup, Costing, Discount, LineCost, OfferLine, VatLine

HUNDRED = Decimal(100)


def groups_of(lines: Sequence[OfferLine], terms: OfferTerms) -> tuple[BillGroup, ...]:
    """Group the lines under their headings, with sums and discounts."""
    groups = []
    for number, key in enumerate(HEADINGS, start=1):
        members = tuple(line for line in lines if line.group == key)
        if not members:
            continue
        said = next((one for one in terms.groups if one.group == key), None)
        discounts = discounts_on(_by_rate(members), None if said is None else said.discount_percent)
        once, year = (
            _sum(line.net for line in members if line.counted and line.per == per) for per in ("once", "year")
        )
        groups.append(
            BillGroup(
                number=f"{number:02}",
                key=key,
                lines=members,
                title="" if said is None else said.title,
                once_net=once - _sum(one.once_net for one in discounts),
                per_year_net=year - _sum(one.per_year_net for one in discounts),
                discounts=discounts,
            )
        )
    return tuple(groups)


Sums = dict[Decimal, tuple[Decimal, Decimal]]
"""One-off and yearly net sums by VAT rate."""


def _by_rate(lines: Iterable[OfferLine]) -> Sums:
    sums: Sums = {}
    for line in lines:
        if line.counted:
            once, year = sums.get(line.vat_percent, (ZERO, ZERO))
            sums[line.vat_percent] = (
                once + (line.net if line.per == "once" else ZERO),
                year + (line.net if line.per == "year" else ZERO),
            )
    return sums


def discounts_on(sums: Sums, percent: Decimal | None) -> tuple[Discount, ...]:
    """Return the discount amounts for each VAT rate."""
    if not percent:
        return ()
    return tuple(
        Discount(percent, rate, to_cents(once * percent / HUNDRED), to_cents(year * percent / HUNDRED))
        for rate, (once, year) in sorted(sums.items())
    )


def sums_by_rate(groups: Iterable[BillGroup]) -> Sums:
    """Return the sums of all headings less their discounts, by rate of VAT."""
    sums: Sums = {}
    for group in groups:
        less = {one.vat_percent: one for one in group.discounts}
        for rate, (once, year) in _by_rate(group.lines).items():
            before = sums.get(rate, (ZERO, ZERO))
            off = less.get(rate)
            taken = (ZERO, ZERO) if off is None else (off.once_net, off.per_year_net)
            sums[rate] = (before[0] + once - taken[0], before[1] + year - taken[1])
    return sums


def less(sums: Sums, discounts: Iterable[Discount]) -> Sums:
    off = {one.vat_percent: one for one in discounts}
    return {
        rate: (once - off[rate].once_net, year - off[rate].per_year_net) if rate in off else (once, year)
        for rate, (once, year) in sums.items()
    }


def vat_lines(sums: Sums, years: int, country: str) -> tuple[VatLine, ...]:
    """Return the VAT for each rate, on its net sum over all years."""
    lines = []
    for rate, (once, year) in sorted(sums.items()):
        net = once + years * year
        vat = to_cents(net * rate / HUNDRED)
        lines.append(VatLine(rate, net, vat, net + vat, country))
    return tuple(lines)


def vat_together(lines: Sequence[VatLine], country: str, usual: Decimal) -> VatLine:
    """Return the VAT of all rates combined."""
    net, vat = _sum(line.net for line in lines), _sum(line.vat for line in lines)
    percent = usual if not lines else lines[0].percent if len(lines) == 1 else None
    return VatLine(percent, net, vat, net + vat, country)


def costing(lines: Sequence[Priced], total_net: Decimal, years: int, terms: OfferTerms) -> Costing:
    """Return the vendor's cost, margin and markup for each position and in total.

    Discounts reduce the margin of the positions they apply to. The total margin covers only the discounted revenue of
    positions with a known cost.
    """
    floor = terms.margin_floor_percent
    headings: dict[str, Decimal] = {one.group: one.discount_percent or ZERO for one in terms.groups}

    def paid(line: OfferLine) -> Decimal:
        """Return the share of a position's price left after heading and offer discounts, in ten-thousandths."""
        return (HUNDRED - headings.get(line.group, ZERO)) * (HUNDRED - (terms.discount_percent or ZERO))

    costs = tuple(
        (_cost(one, floor, paid(one.line)), paid(one.line))
        for one in lines
        if one.line.priced and one.line.group != KEPT
    )
    counted = [(one, years if one.per == "year" else 1, left) for one, left in costs if one.counted]
    known = [(one, times, left) for one, times, left in counted if one.cost_net is not None]
    cost = _sum((one.cost_net or ZERO) * times for one, times, _ in known)
    before = _sum(one.net * times * left for one, times, left in counted)
    share = _sum(one.net * times * left for one, times, left in known)
    net = to_cents(share * total_net / before) if before else ZERO
    return Costing(
        lines=tuple(one for one, _ in costs),
        cost_net=cost,
        net=net,
        margin_net=net - cost,
        margin_percent=_percent(net - cost, net),
        floor_percent=floor,
        unknown=len(counted) - len(known),
    )


def _cost(one: Priced, floor: Decimal | None, left: Decimal) -> LineCost:
    line, purchase = one.line, one.purchase_net
    cost = None if purchase is None else to_cents(line.quantity * purchase)
    margin = None if cost is None else line.net - cost
    share = None if margin is None else _percent(margin, line.net)
    below = margin is not None and (margin < 0 or (floor is not None and (share is None or share < floor)))
    return LineCost(
        position=line.position,
        text=line.text,
        quantity=line.quantity,
        list_net=one.list_net,
        purchase_net=purchase,
        unit_net=line.unit_net,
        cost_net=cost,
        net=line.net,
        margin_net=margin,
        margin_percent=share,
        markup_percent=None if margin is None or not cost else _percent(margin, cost),
        counted=line.counted,
        per=line.per,
        below_floor=below,
        paid_net=to_cents(line.net * left / HUNDRED**2),
    )


def _percent(part: Decimal, whole: Decimal) -> Decimal | None:
    return to_cents(part * HUNDRED / whole) if whole else None


def _sum(amounts: Iterable[Decimal]) -> Decimal:
    return sum(amounts, ZERO)
