"""Effect of an option or alternative on the offer total, after all discounts."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal

from wizard.model.commercial import OfferTerms
from wizard.model.money import ZERO, to_cents
from wizard.model.offer import OfferLine

_Place = tuple[str, Decimal, str]
"""The level at which discounts are rounded: heading, VAT rate, and one-off or yearly."""
_Sums = Mapping[_Place, Decimal]


class Choices:
    """Calculates, to the cent, how taking an option or alternative changes the offer total."""

    def __init__(self, lines: Sequence[OfferLine], terms: OfferTerms) -> None:
        self._lines = {line.position: line for line in lines if line.priced}
        self._counted = _sums(line for line in lines if line.counted)
        self._headings: dict[str, Decimal] = {one.group: one.discount_percent or ZERO for one in terms.groups}
        self._whole = terms.discount_percent or ZERO

    def options(self) -> tuple[Decimal, Decimal]:
        """Return the change in the one-off and yearly sums if all options are taken."""
        return self._change([line for line in self._lines.values() if line.kind == "optional"])

    def shown(self, line: OfferLine, years: int) -> OfferLine:
        """Return an option or alternative line with its effect on the total over ``years``."""
        base = self._lines.get(line.base or "")
        if line.position not in self._lines or line.kind != ("optional" if base is None else "alternative"):
            return line
        once, year = self._change([line], [] if base is None else [base])
        return replace(line, difference_net=once + years * year)

    def _change(self, taken: Sequence[OfferLine], instead_of: Sequence[OfferLine] = ()) -> tuple[Decimal, Decimal]:
        """Return the one-off and yearly difference of taking ``taken`` in place of ``instead_of``."""
        rest = _less(self._counted, _sums(line for line in instead_of if line.counted))
        before, after = (_more(rest, _sums(lines)) for lines in (instead_of, taken))
        rates = {line.vat_percent for line in (*taken, *instead_of)}
        once, year = (
            sum((self._net(after, rate, per) - self._net(before, rate, per) for rate in rates), ZERO)
            for per in ("once", "year")
        )
        return once, year

    def _net(self, sums: _Sums, rate: Decimal, per: str) -> Decimal:
        """Return the net sum at one VAT rate after discounts, each rounded as on the bill."""
        headings = (
            _discounted(amount, self._headings.get(group, ZERO))
            for (group, vat, how), amount in sums.items()
            if (vat, how) == (rate, per)
        )
        return _discounted(sum(headings, ZERO), self._whole)


def _sums(lines: Iterable[OfferLine]) -> dict[_Place, Decimal]:
    sums: dict[_Place, Decimal] = {}
    for line in lines:
        place = (line.group, line.vat_percent, line.per)
        sums[place] = sums.get(place, ZERO) + line.net
    return sums


def _more(sums: _Sums, others: _Sums) -> _Sums:
    return {place: sums.get(place, ZERO) + others.get(place, ZERO) for place in {**sums, **others}}


def _less(sums: _Sums, others: _Sums) -> _Sums:
    return _more(sums, {place: -amount for place, amount in others.items()})


def _discounted(amount: Decimal, percent: Decimal) -> Decimal:
    return amount - to_cents(amount * percent / 100)
