"""What the total becomes when the customer takes an option or an alternative: all discounts apply to it too."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal

from wizard.model.commercial import OfferTerms
from wizard.model.money import ZERO, to_cents
from wizard.model.offer import OfferLine

_Place = tuple[str, Decimal, str]
"""What a discount is rounded on: heading, rate of VAT, and whether it is paid once or every year."""
_Sums = Mapping[_Place, Decimal]


class Choices:
    """The sums that count, from which what another position adds to the total follows to the cent."""

    def __init__(self, lines: Sequence[OfferLine], terms: OfferTerms) -> None:
        self._lines = {line.position: line for line in lines if line.priced}
        self._counted = _sums(line for line in lines if line.counted)
        self._headings: dict[str, Decimal] = {one.group: one.discount_percent or ZERO for one in terms.groups}
        self._whole = terms.discount_percent or ZERO

    def options(self) -> tuple[Decimal, Decimal]:
        """Return what the sums change by, once and per year, when every option is taken."""
        return self._change([line for line in self._lines.values() if line.kind == "optional"])

    def shown(self, line: OfferLine, years: int) -> OfferLine:
        """Return an option or alternative with what the total over the years changes by when it is taken."""
        base = self._lines.get(line.base or "")
        if line.position not in self._lines or line.kind != ("optional" if base is None else "alternative"):
            return line
        once, year = self._change([line], [] if base is None else [base])
        return replace(line, difference_net=once + years * year)

    def _change(self, taken: Sequence[OfferLine], instead_of: Sequence[OfferLine] = ()) -> tuple[Decimal, Decimal]:
        """Compare taking some positions with taking others, all else as it is; once and per year."""
        rest = _less(self._counted, _sums(line for line in instead_of if line.counted))
        before, after = (_more(rest, _sums(lines)) for lines in (instead_of, taken))
        rates = {line.vat_percent for line in (*taken, *instead_of)}
        once, year = (
            sum((self._net(after, rate, per) - self._net(before, rate, per) for rate in rates), ZERO)
            for per in ("once", "year")
        )
        return once, year

    def _net(self, sums: _Sums, rate: Decimal, per: str) -> Decimal:
        """Return what stands at one rate of VAT less the discounts, each rounded as the bill rounds it."""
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
