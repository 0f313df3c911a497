"""Convert an offer with a package price to the form shown in the customer's files.

The individual prices are removed from the record, so that no writer can print one. The package is a separate position,
so the lines of a file still add up to its total. Options and on-demand items are outside the package and keep their
prices.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import replace
from decimal import Decimal
from typing import Literal

from wizard.model.calculation import Calculation
from wizard.model.commercial import KEPT
from wizard.model.money import ZERO
from wizard.model.names import joined
from wizard.model.offer import PACKAGE, BillGroup, Offer, OfferLine
from wizard.model.project import Project
from wizard.model.running import BOUGHT, RECURRING, CostRow, Expansion, ExpansionPart, YearlyCosts
from wizard.model.text import Text

TITLE = Text("Package price")
_Per = Literal["once", "year"]
_NAMES: dict[_Per, Text] = {"once": Text("Package price, one-off"), "year": Text("Package price, per year")}


def packaged(offer: Offer) -> Offer:
    """Return the offer without the prices of its packaged items; other offers are returned unchanged."""
    if not offer.project.offer.package_price or offer.view != "customer" or offer.packaged or not offer.groups:
        return offer
    package = BillGroup("00", PACKAGE, tuple(_package(offer)), offer.once_net, offer.per_year_net)
    return replace(
        offer,
        groups=(package, *(group for group in map(_group, offer.groups) if group.lines)),
        discounts=(),
        project=_project(offer.project),
        sized=replace(offer.sized, calculations=tuple(map(_calculation, offer.sized.calculations))),
        costs=offer.costs and _costs(offer.costs),
        expansion=offer.expansion and _expansion(offer.expansion),
    )


def _package(offer: Offer) -> Iterator[OfferLine]:
    """Yield the one-off and yearly package lines for each VAT rate, after all discounts."""
    sums: dict[tuple[_Per, Decimal], Decimal] = defaultdict(lambda: ZERO)
    for line in offer.lines:
        sums[line.per, line.vat_percent] += line.net if line.counted else ZERO
    for one in (*offer.discounts, *(one for group in offer.groups for one in group.discounts)):
        sums["once", one.vat_percent] -= one.once_net
        sums["year", one.vat_percent] -= one.per_year_net
    paid = sorted(item for item in sums.items() if item[1]) or sorted(sums.items())[:1]
    for number, ((per, rate), net) in enumerate(paid, start=1):
        yield OfferLine(
            position=f"00.{number:03}0",
            key=f"{PACKAGE}/{number}",
            kind="lump-sum",
            group=PACKAGE,
            part="",
            text=_NAMES[per],
            quantity=Decimal(1),
            unit="lump",
            per=per,
            unit_net=net,
            net=net,
            vat_percent=rate,
            because=Text("{nothing}", nothing=""),
            price_valid_until=offer.valid_until,
        )


def _group(group: BillGroup) -> BillGroup:
    """Remove a group's prices and totals: the total of a group with one position would reveal its price."""
    lines = tuple(_line(line) for line in group.lines if line.kind != "subtotal")
    return replace(group, lines=lines, once_net=ZERO, per_year_net=ZERO, discounts=())


def _line(line: OfferLine) -> OfferLine:
    # An alternative's price minus its surcharge would reveal the price of its base position.
    if line.on_request or line.group == KEPT or not (line.counted or line.base):
        return line
    return replace(line, unit_net=ZERO, net=ZERO, list_net=None, discount_percent=None, in_package=True)


def _calculation(one: Calculation) -> Calculation:
    adds_prices = one.key.endswith(("price.once_net", "price.per_year_net"))
    return replace(one, inputs={"lines": [sum(one.inputs["lines"], ZERO)]}) if adds_prices else one


def _costs(costs: YearlyCosts) -> YearlyCosts:
    sold = tuple(row for row in costs.rows if row.key in BOUGHT or row.key in RECURRING)
    together = CostRow("hardware", TITLE, tuple(costs.in_year(sold, year) for year in range(costs.years)))
    return replace(costs, rows=(together, *(row for row in costs.rows if row not in sold)))


def _expansion(found: Expansion) -> Expansion:
    parts = (
        ExpansionPart(joined(names), 1, found.sum(per), found.sum(per), per)
        for per in _NAMES
        if (names := [Text("{n} × {part}", n=one.quantity, part=one.text) for one in found.parts if one.per == per])
    )
    return replace(found, parts=tuple(parts))


def _project(project: Project) -> Project:
    """Return the project without prices and discounts, for attaching to a PDF."""
    terms = project.offer
    no_discount = {"discount_percent": None}
    no_price = {"unit_net": None, "list_net": None, **no_discount}
    lists = {
        "groups": tuple(one.model_copy(update=no_discount) for one in terms.groups),
        "edits": tuple(one.model_copy(update=no_price) for one in terms.edits),
        "positions": tuple(one.model_copy(update=no_price) for one in terms.positions),
    }
    revisions = tuple(
        sent.model_copy(
            update={
                "asked": _project(sent.asked),
                "positions": tuple(one.model_copy(update={"unit_net": ZERO, "net": ZERO}) for one in sent.positions),
            }
        )
        for sent in project.revisions
    )
    return project.model_copy(
        update={"offer": terms.model_copy(update={**lists, **no_discount}), "revisions": revisions}
    )
