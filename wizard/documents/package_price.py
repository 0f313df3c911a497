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

from wizard.model.inputs.offer_terms import KEPT_HEADING, NO_ITEM_DISCOUNT, SentPosition
from wizard.model.inputs.project import Project, Revision
from wizard.model.labels.names import join_texts
from wizard.model.sales.offer import PACKAGE_HEADING, BillGroup, Offer, OfferLine
from wizard.model.sales.running_costs import (
    ONE_OFF_COST_HEADINGS,
    RECURRING_COST_HEADINGS,
    CostRow,
    Expansion,
    ExpansionPart,
    Payment,
    YearlyCosts,
    weakest_basis,
)
from wizard.model.values.calculation import Calculation
from wizard.model.values.money import ZERO, integer_cents, to_cents
from wizard.model.values.text import Text

PACKAGE_TITLE = Text("Package price")
_Per = Literal["once", "year"]
_PACKAGE_LINE_TEXTS: dict[_Per, Text] = {
    "once": Text("Package price, one-off"),
    "year": Text("Package price, per year"),
}


def apply_package_price(offer: Offer) -> Offer:
    """Return the offer without the prices of its packaged items; other offers are returned unchanged."""
    if not offer.project.offer.package_price or offer.view != "customer" or offer.packaged or not offer.groups:
        return offer
    package = BillGroup("00", PACKAGE_HEADING, tuple(_package_lines(offer)), offer.once_net, offer.per_year_net)
    return replace(
        offer,
        groups=(package, *(group for group in map(_hide_group_prices, offer.groups) if group.lines)),
        discounts=(),
        project=_hide_project_prices(offer.project),
        sized=replace(offer.sized, calculations=tuple(map(_hide_calculation_prices, offer.sized.calculations))),
        costs=offer.costs and _merge_cost_rows(offer.costs),
        expansion=offer.expansion and _merge_expansion_parts(offer.expansion),
    )


def _package_lines(offer: Offer) -> Iterator[OfferLine]:
    """Yield the one-off and yearly package lines for each VAT rate, after all discounts."""
    sums: dict[tuple[_Per, Decimal], Decimal] = defaultdict(lambda: ZERO)
    for line in offer.lines:
        sums[line.per, line.vat_percent] += line.net if line.counted else ZERO
    for discount in (*offer.discounts, *(discount for group in offer.groups for discount in group.discounts)):
        sums["once", discount.vat_percent] -= discount.once_net
        sums["year", discount.vat_percent] -= discount.per_year_net
    paid = sorted(item for item in sums.items() if item[1]) or sorted(sums.items())[:1]
    for number, ((per, rate), net) in enumerate(paid, start=1):
        yield OfferLine(
            position=f"00.{number:03}0",
            key=f"{PACKAGE_HEADING}/{number}",
            kind="lump-sum",
            group=PACKAGE_HEADING,
            part="",
            text=_PACKAGE_LINE_TEXTS[per],
            quantity=Decimal(1),
            unit="lump",
            per=per,
            unit_net=net,
            net=net,
            vat_percent=rate,
            because=Text("{nothing}", nothing=""),
            price_valid_until=offer.stated_validity,
        )


def _hide_group_prices(group: BillGroup) -> BillGroup:
    """Remove a group's prices and totals: the total of a group with one position would reveal its price."""
    lines = tuple(_hide_line_price(line) for line in group.lines if line.kind != "subtotal")
    return replace(group, lines=lines, once_net=ZERO, per_year_net=ZERO, discounts=())


def _hide_line_price(line: OfferLine) -> OfferLine:
    # An alternative's price minus its surcharge would reveal the price of its base position.
    if line.on_request or line.group == KEPT_HEADING or not (line.counted or line.base):
        return line
    return replace(line, unit_net=ZERO, net=ZERO, list_net=None, discount_percent=None, in_package=True)


def _hide_calculation_prices(calculation: Calculation) -> Calculation:
    adds_prices = calculation.key.endswith(("price.once_net", "price.per_year_net"))
    return (
        replace(calculation, inputs={"lines": [sum(calculation.inputs["lines"], ZERO)]}) if adds_prices else calculation
    )


def _merge_cost_rows(costs: YearlyCosts) -> YearlyCosts:
    """Merge the rows that are sold, and remove the totals of the bill's headings from the inputs."""
    inputs = {name: value for name, value in costs.inputs.items() if not (value.headings or value.is_sold)}

    def is_sold(row: CostRow) -> bool:
        if costs.is_itemised_case:
            return any(name not in inputs for payment in row.payments for name in payment.names)
        return row.key in ONE_OFF_COST_HEADINGS or row.key in RECURRING_COST_HEADINGS

    sold = tuple(filter(is_sold, costs.rows))

    def with_fixed_amounts(row: CostRow) -> CostRow:
        sums: dict[Payment, Decimal] = defaultdict(Decimal)
        others = [payment for payment in row.payments if set(payment.names) <= inputs.keys()]
        for payment in (payment for payment in row.payments if payment not in others):
            amount, first, last = payment.values
            sums[replace(payment, amount="", names=(), values=(ZERO, first, last))] += amount
        fixed = (
            replace(payment, amount=f"{integer_cents(net)} / 100", values=(to_cents(net), *payment.values[1:]))
            for payment, net in sums.items()
        )
        return replace(row, payments=(*others, *fixed))

    nothing = CostRow("hardware", PACKAGE_TITLE, (ZERO,) * costs.years)

    def merged(rows: tuple[CostRow, ...]) -> CostRow:
        return replace(
            nothing,
            amounts=tuple(costs.in_year(rows, year) for year in range(costs.years)),
            basis=weakest_basis(row.basis for row in rows),
            payments=tuple(payment for row in rows for payment in row.payments),
        )

    def emptied(rows: tuple[CostRow, ...], hidden: tuple[CostRow, ...]) -> Iterator[CostRow]:
        return (replace(nothing, key=row.key, text=row.text) if row in hidden else row for row in rows)

    rows = [merged(sold), *(row for row in costs.rows if row not in sold)]
    today = list(costs.today)
    if costs.case is not None:  # Both sides keep the same rows.
        also_bought = tuple(filter(is_sold, costs.today)) if costs.is_itemised_case else ()
        note = Text("As offered") if costs.is_itemised_case else None
        if any(row.total for row in also_bought):
            note = Text("As offered; we assume that you need part of it if you stay, such as the hardware.")
        rows = [replace(merged(sold), note=note), *emptied(costs.rows, sold)]
        today = [merged(also_bought), *emptied(costs.today, also_bought)]
        today = [with_fixed_amounts(replace(row, note=None)) for row in today]
    return replace(costs, rows=tuple(map(with_fixed_amounts, rows)), today=tuple(today), inputs=inputs, proposal=None)


def _merge_expansion_parts(expansion: Expansion) -> Expansion:
    parts = (
        ExpansionPart(join_texts(names), 1, expansion.sum(per), expansion.sum(per), per)
        for per in _PACKAGE_LINE_TEXTS
        if (
            names := [
                Text("{n} × {part}", n=part.quantity, part=part.text) for part in expansion.parts if part.per == per
            ]
        )
    )
    return replace(expansion, parts=tuple(parts))


def _hide_project_prices(project: Project) -> Project:
    """Return the project without prices and discounts, for attaching to a PDF."""
    terms = project.offer
    no_discount = {"discount_percent": None}
    no_price = {"unit_net": None, "list_net": None, **NO_ITEM_DISCOUNT}
    lists = {
        "groups": tuple(group.model_copy(update=no_discount) for group in terms.groups),
        "edits": tuple(edit.model_copy(update={**no_price, "confirmed_net": None}) for edit in terms.edits),
        "server_prices": (),
        "positions": tuple(position.model_copy(update={**no_price, "proposed": None}) for position in terms.positions),
    }
    revisions = tuple(map(without_item_prices, project.revisions))
    return project.model_copy(
        update={
            "offer": terms.model_copy(update={**lists, **no_discount, "discount_rest_net": None}),
            "revisions": revisions,
        }
    )


def without_item_prices(revision: Revision) -> Revision:
    """Return a revision with its totals as its only amounts."""
    positions = tuple(map(_without_amounts, revision.positions))
    return revision.model_copy(update={"asked": _hide_project_prices(revision.asked), "positions": positions})


def _without_amounts(position: SentPosition) -> SentPosition:
    terms = position.terms and position.terms.model_copy(update={"list_net": None, "discount_percent": None})
    return position.model_copy(update={"unit_net": ZERO, "net": ZERO, "terms": terms})
