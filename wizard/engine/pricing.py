"""Bill totals at the selling prices of the project's offer.

The search compares parts at selling prices, so that a design is the cheapest for the customer and no sizing result
reveals a purchase price. A price entered manually for one bill line affects only the totals, never the design.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, replace
from decimal import Decimal
from fractions import Fraction

from wizard.engine.choice.stock import Stock
from wizard.engine.demand.ledger import Ledger, calculated
from wizard.model.assessment import BillLine, Design, DesignPrice, JudgedTopology
from wizard.model.calculation import Calculation, Given, known
from wizard.model.catalogue import Catalogue, Part, Price
from wizard.model.commercial import OfferTerms, SizedEdit
from wizard.model.existing import Extension, Standing
from wizard.model.money import to_cents
from wizard.model.selling import NO_EDIT, line_keys, markup, selling_price
from wizard.model.text import Text

_HEADINGS = {
    "switches": "network",
    "cables": "network",
    "quorum_hosts": "quorum",
    "subscriptions": "subscriptions",
    "tape_drives": "backup",
    "tape_media": "backup",
    "hosted_backups": "backup",
}
"""The bill heading of each catalogue list whose parts do not belong under the nodes."""


def price(lines: Iterable[BillLine], currency: str, years: int, ledger: Ledger) -> DesignPrice:
    """Add up a bill.

    Parameters
    ----------
    lines
        The bill.
    currency
        The currency of all its prices.
    years
        The number of years for which recurring lines are paid.
    ledger
        Records the calculations.

    Returns
    -------
    DesignPrice
        Totals net of VAT, summed from amounts rounded per line.
    """
    made, calculations = _added(tuple(lines), currency, years)
    ledger.add(calculations)
    return made


def _added(lines: tuple[BillLine, ...], currency: str, years: int) -> tuple[DesignPrice, tuple[Calculation, ...]]:
    def paid(per: str) -> Given:
        return {"lines": ([line.net for line in lines if line.per == per], currency)}

    once = calculated("price.once_net", Text("One-off cost"), "sum(lines)", currency, paid("once"))
    yearly = calculated("price.per_year_net", Text("Annual cost"), "sum(lines)", currency, paid("year"))
    total = calculated(
        "price.total_net",
        Text("Full-term total"),
        "once + years * per_year",
        currency,
        {"once": once.figure, "years": (years, "years"), "per_year": yearly.figure},
    )
    return DesignPrice(currency, _net(once), _net(yearly), years, _net(total)), (once, yearly, total)


def _net(calculation: Calculation) -> Decimal:
    assert isinstance(calculation.result, int | Fraction)
    net: Decimal = known(to_cents(calculation.result), calculation.unit, calculation.key)
    return net


def compared(stock: Stock, terms: OfferTerms) -> Catalogue:
    """Return the catalogue at the offer's selling prices, as the search compares them.

    The offer-wide markup is divided out because it affects no choice. If every part has a purchase price, changing that
    markup therefore needs no new search.
    """
    if markup(terms) is None and all(markup(one) is None for one in terms.groups):
        return stock.catalogue
    above, below = markup(terms) or (Decimal(1), Decimal(1))
    nets = (
        selling_price(
            NO_EDIT, terms, _HEADINGS.get(name, "nodes"), None, part.price.purchase_net, part.price.net
        ).unit_net
        for name, parts in stock.catalogue.groups.items()
        for part in parts
    )
    return stock.priced(tuple(to_cents((net or Decimal(0)) * below / above) for net in nets))


@dataclass(frozen=True, slots=True)
class OfferPrices:
    """Reprices bills at an offer's selling prices and in its currency."""

    terms: OfferTerms
    currency: str
    """The currency of the bills before conversion."""
    catalogue: Catalogue | None = None
    """The source of the prices; if None, the catalogue prices recorded in the bills are used."""
    by_hand: bool = True
    """Whether manual price edits of individual lines apply."""

    @property
    def code(self) -> str:
        return self.currency if self.terms.currency is None else self.terms.currency.code

    def converted(self, amount: Decimal | None) -> Decimal | None:
        """Convert an amount from the currency of the bills to that of the offer."""
        if amount is None or self.terms.currency is None or self.code == self.currency:
            return amount
        return to_cents(amount * self.terms.currency.rate)

    def part(self, one: Part) -> Part:
        """Return a node part at its selling price."""
        price = one.price
        nets = (self.converted(net) for net in (price.list_net, price.purchase_net, price.net))
        return one.at(to_cents(selling_price(NO_EDIT, self.terms, "nodes", *nets).unit_net or Decimal(0)))

    def judged(self, one: JudgedTopology) -> JudgedTopology:
        """Return a sized topology at these prices; the same object if nothing changes."""
        if one.design is None:
            return one
        design = self.design(one.design)
        return one if design is one.design else replace(one, design=design)

    def design(self, design: Design) -> Design:
        """Return a design at these prices, with updated totals and calculations."""
        lines = self._lines(design.bill)
        if all(new is old for new, old in zip(lines, design.bill, strict=True)) and self.code == design.price.currency:
            return design
        sites = tuple(replace(site, design=self.design(site.design)) for site in design.per_site)
        made, sums = _added(lines, self.code, design.price.years)
        fresh = {one.key: one for one in sums}
        # A fleet also holds the calculations of its sites, each key prefixed with the site number.
        theirs = {
            f"{number}.{one.key}": replace(one, key=f"{number}.{one.key}")
            for number, site in enumerate(sites, start=1)
            for one in site.design.calculations
            if one.key in fresh
        }
        calculations = tuple(fresh.get(one.key) or theirs.get(one.key, one) for one in design.calculations)
        return replace(design, price=made, bill=lines, per_site=sites, calculations=calculations)

    def standing(self, found: Standing) -> Standing:
        """Return an assessment of existing servers with its extensions at these prices."""
        cheapest = found.extension and self._extension(found.extension)
        return replace(found, extension=cheapest, others=tuple(map(self._extension, found.others)))

    def _extension(self, one: Extension) -> Extension:
        lines = self._lines(one.bill)
        made, sums = _added(lines, self.code, one.price.years)
        fresh = {each.key: each for each in sums}
        calculations = tuple(fresh.get(each.key, each) for each in one.calculations)
        return replace(
            one,
            bill=lines,
            price=made,
            once_net=made.once_net,
            per_year_net=made.per_year_net,
            calculations=calculations,
        )

    def _lines(self, bill: tuple[BillLine, ...]) -> tuple[BillLine, ...]:
        edits = {edit.key: edit for edit in self.terms.edits} if self.by_hand else {}
        return tuple(self._line(line, edits.get(key, NO_EDIT)) for key, line in zip(line_keys(bill), bill, strict=True))

    def _line(self, line: BillLine, edit: SizedEdit) -> BillLine:
        part = None if self.catalogue is None else self.catalogue.parts.get(line.part)
        known: Price | None = None if part is None else part.price
        net = self.converted(line.usual_net if known is None else known.net)
        list_net, purchase = self.converted(line.list_net), self.converted(line.purchase_net)
        found = selling_price(edit, self.terms, line.group, list_net, purchase, net)
        unit = to_cents(found.unit_net or Decimal(0))
        listed = edit.discount_percent is not None and edit.list_net is not None
        said = found.from_purchase or edit.unit_net is not None or listed
        at_cost = (line.at_cost if known is None else known.at_cost) and not said
        if (unit, net, at_cost) == (line.unit_net, line.usual_net, line.at_cost) and self.code == self.currency:
            return line
        return replace(
            line,
            unit_net=unit,
            net=to_cents(line.quantity * unit),
            list_net=list_net,
            purchase_net=purchase,
            catalogue_net=None if net == unit else net,
            at_cost=at_cost,
            on_request=line.on_request and not unit,
        )
