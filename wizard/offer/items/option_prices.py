"""Effect of an option or alternative on the offer total, after all discounts."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal

from wizard.model.inputs.offer_terms import OfferTerms
from wizard.model.sales.offer import OfferLine
from wizard.model.values.money import ZERO, to_cents
from wizard.offer.items.totals import NetSums

_RoundingKey = tuple[str, Decimal, str]
"""The level at which discounts are rounded: heading, VAT rate, and one-off or yearly."""
_SumsByKey = Mapping[_RoundingKey, Decimal]


class OptionCalculator:
    """Calculates, to the cent, how taking an option or alternative changes the offer total."""

    def __init__(self, lines: Sequence[OfferLine], terms: OfferTerms) -> None:
        self._lines = {line.position: line for line in lines if line.priced}
        self._base_sums = _sum_lines(line for line in lines if line.counted)
        self._heading_discounts: dict[str, Decimal] = {
            group.group: group.discount_percent or ZERO for group in terms.groups
        }
        self._offer_discount = terms.discount_percent or ZERO

    def all_options_difference(self) -> NetSums:
        """Return the change in the one-off and yearly sums if all options are taken."""
        return self._difference([line for line in self._lines.values() if line.kind == "optional"])

    def with_difference(self, line: OfferLine, years: int) -> OfferLine:
        """Return an option or alternative line with its effect on the total over ``years``."""
        bases = [self._lines[position] for position in line.bases if position in self._lines]
        expected_kind = "alternative" if bases else "optional"
        if line.position not in self._lines or line.kind != expected_kind:
            return line
        difference = self._difference([line], bases)
        return replace(line, difference_net=difference.total(years))

    def _difference(self, taken: Sequence[OfferLine], instead_of: Sequence[OfferLine] = ()) -> NetSums:
        """Return the one-off and yearly difference of taking ``taken`` in place of ``instead_of``."""
        rest = _subtract_sums(self._base_sums, _sum_lines(line for line in instead_of if line.counted))
        before = _add_sums(rest, _sum_lines(instead_of))
        after = _add_sums(rest, _sum_lines(taken))
        once = ZERO
        yearly = ZERO
        for rate in {line.vat_percent for line in (*taken, *instead_of)}:
            once += self._discounted_net(after, rate, "once") - self._discounted_net(before, rate, "once")
            yearly += self._discounted_net(after, rate, "year") - self._discounted_net(before, rate, "year")
        return NetSums(once, yearly)

    def _discounted_net(self, sums: _SumsByKey, rate: Decimal, per: str) -> Decimal:
        """Return the net sum at one VAT rate after discounts, each rounded as on the bill."""
        headings = (
            _apply_discount(amount, self._heading_discounts.get(group, ZERO))
            for (group, vat, period), amount in sums.items()
            if (vat, period) == (rate, per)
        )
        return _apply_discount(sum(headings, ZERO), self._offer_discount)


def _sum_lines(lines: Iterable[OfferLine]) -> dict[_RoundingKey, Decimal]:
    sums: dict[_RoundingKey, Decimal] = {}
    for line in lines:
        key = (line.group, line.vat_percent, line.per)
        sums[key] = sums.get(key, ZERO) + line.net
    return sums


def _add_sums(sums: _SumsByKey, others: _SumsByKey) -> _SumsByKey:
    return {key: sums.get(key, ZERO) + others.get(key, ZERO) for key in {**sums, **others}}


def _subtract_sums(sums: _SumsByKey, others: _SumsByKey) -> _SumsByKey:
    return _add_sums(sums, {key: -amount for key, amount in others.items()})


def _apply_discount(amount: Decimal, percent: Decimal) -> Decimal:
    return amount - to_cents(amount * percent / 100)
