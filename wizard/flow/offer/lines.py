"""Build an offer's positions from the sized bill, the vendor's edits and the vendor's custom positions."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal

from wizard.engine.demand.remembered import Remembered
from wizard.flow.offer.hardware_edits import describe_purpose
from wizard.flow.offer.position_numbers import place_numbers
from wizard.model.article import Article
from wizard.model.assessment import BillLine
from wizard.model.commercial import (
    HEADINGS,
    KEPT,
    WORDING,
    GroupTerms,
    OfferTerms,
    OwnPosition,
    PositionTerms,
    SentPosition,
    SizedEdit,
)
from wizard.model.money import ZERO, to_cents
from wizard.model.offer import OfferLine
from wizard.model.project import Project, Revision
from wizard.model.selling import NO_EDIT, line_keys, selling_price
from wizard.model.text import Text

ONE = Decimal(1)


@dataclass(frozen=True, slots=True)
class Priced:
    """An offer line with its vendor-only pricing data."""

    line: OfferLine
    list_net: Decimal | None
    purchase_net: Decimal | None
    sized_quantity: int | None
    edit: PositionTerms
    unit_net: Decimal = ZERO
    """Unit selling price, before any conversion to a lump sum."""
    from_purchase: bool = False
    at_cost: bool = False
    """Whether no selling price is set, so the line is priced at the vendor's cost."""


@dataclass(frozen=True, slots=True)
class Setting:
    """The terms, default VAT rate and date used to price every line."""

    terms: OfferTerms
    vat_percent: Decimal
    on: date

    def group(self, name: str) -> GroupTerms | None:
        """Return the terms of a bill heading, if any are set."""
        return next((one for one in self.terms.groups if one.group == name), None)


_PRICED = Remembered[tuple[tuple[Revision, ...], tuple[BillLine, ...], Setting], tuple[Priced, ...]](maxsize=4)
"""The lines are priced twice: once for the budget check, and again when the offer is built."""


def priced_lines(project: Project, bill: tuple[BillLine, ...], setting: Setting) -> tuple[Priced, ...]:
    """Return all positions, numbered and in order, including those dropped since an earlier revision."""
    return _PRICED.answer((project.revisions, bill, setting), lambda: tuple(_priced(project.revisions, bill, setting)))


def _priced(revisions: Sequence[Revision], bill: Sequence[BillLine], setting: Setting) -> list[Priced]:
    edits = {edit.key: edit for edit in setting.terms.edits}
    sized = [
        (_kept if line.group == KEPT else _sized)(key, line, edits.get(key, NO_EDIT), setting)
        for key, line in zip(line_keys(bill), bill, strict=True)
        if not edits.get(key, NO_EDIT).removed
    ]
    own = [_own(position, setting) for position in setting.terms.positions]
    found: list[Priced] = []
    for group in HEADINGS:
        members = _in_order([one for one in sized if one.line.group == group], own, setting.terms, group)
        found += _numbered(members, group, revisions)
    return _with_accessories(_with_alternatives(found))


def _with_accessories(lines: list[Priced]) -> list[Priced]:
    """Stop reporting an accessory as missing if it is offered as a position for each machine."""
    sold = {
        (one.edit.after, one.edit.accessory): one.line.quantity
        for one in lines
        if isinstance(one.edit, OwnPosition) and one.edit.accessory and one.line.priced
    }

    def whole(line: OfferLine) -> OfferLine:
        lacks = tuple(one for one in line.article.lacks if sold.get((line.key, one), 0) < line.quantity)
        return replace(line, article=replace(line.article, lacks=lacks))

    return [replace(one, line=whole(one.line)) for one in lines] if sold else lines


def _article(listed: Article, edit: SizedEdit) -> Article:
    """Return the catalogue article, overridden by the part number and text entered for this offer."""
    number = edit.number.strip()
    if not number:
        return listed
    ean = listed.ean if number == listed.number else ""
    return replace(listed, number=number, ean=ean, of_class=listed.of_class and not edit.text)


def _in_order(sized: list[Priced], own: list[Priced], terms: OfferTerms, group: str) -> list[Priced]:
    order = list(sized)
    behind = {position.id: position.after for position in terms.positions}
    for one in own:
        if one.line.group == group:
            after = behind[one.line.key]
            place = len(order)
            if after is not None:
                place = next((n for n, other in enumerate(order, start=1) if other.line.key == after), place)
            order.insert(place, one)
    return order


def _numbered(members: list[Priced], group: str, revisions: Sequence[Revision]) -> Iterator[Priced]:
    """Number a heading's positions. Sent positions keep their number and stay listed when dropped."""
    head = f"{HEADINGS.index(group) + 1:02}"
    sent: dict[str, SentPosition] = {
        position.key: position
        for revision in revisions
        for position in revision.positions
        if position.number.startswith(f"{head}.")
    }
    last = {position.key: revision.label for revision in revisions for position in revision.positions}
    known = {key: int(position.number[3:]) for key, position in sent.items()}
    numbers = place_numbers([one.line.key for one in members], known)
    kept = {one.line.key for one in members}
    numbered = [
        (numbers[one.line.key], replace(one, line=replace(one.line, position=f"{head}.{numbers[one.line.key]:04}")))
        for one in members
    ]
    numbered += [
        (known[key], _dropped(position, group, last[key])) for key, position in sent.items() if key not in kept
    ]
    yield from (one for _, one in _with_subtotals(sorted(numbered, key=lambda pair: pair[0])))


def _with_subtotals(numbered: list[tuple[int, Priced]]) -> Iterator[tuple[int, Priced]]:
    """Set each subtotal to the sum of the counted lines since the previous subtotal."""
    sums = {"once": ZERO, "year": ZERO}
    for number, one in numbered:
        line = one.line
        if line.kind == "subtotal" and not line.dropped:
            one = replace(one, line=replace(line, net=sums[line.per]))
            sums[line.per] = ZERO
        elif line.counted:
            sums[line.per] += line.net
        yield number, one


def _with_alternatives(lines: list[Priced]) -> list[Priced]:
    by_key = {one.line.key: one.line for one in lines}
    result = []
    for one in lines:
        base = by_key.get(one.edit.base or "")
        if one.line.kind == "alternative" and base is not None:
            one = replace(one, line=replace(one.line, base=base.position))
        result.append(one)
    return result


def _dropped(sent: SentPosition, group: str, label: str) -> Priced:
    line = OfferLine(
        position=sent.number,
        key=sent.key,
        kind=sent.kind,
        group=group,
        part="",
        text=Text("{text}", text=sent.text),
        quantity=Decimal(0),
        unit=sent.unit,
        per=sent.per,
        unit_net=ZERO,
        net=ZERO,
        vat_percent=ZERO,
        because=Text("removed since revision {label}", label=label),
        dropped=True,
    )
    return Priced(line, None, None, None, NO_EDIT)


def _sized(key: str, line: BillLine, edit: SizedEdit, setting: Setting) -> Priced:
    list_net = line.list_net if edit.list_net is None else edit.list_net
    purchase = line.purchase_net if edit.purchase_net is None else edit.purchase_net
    quantity = Decimal(line.quantity) if edit.quantity is None else edit.quantity
    price = selling_price(edit, setting.terms, line.group, list_net, purchase, line.usual_net)
    support, years = _support(edit, setting, line.group)
    each = to_cents(price.unit_net or ZERO)
    by_hand = edit.unit_net is not None or edit.purchase_net is not None or edit.list_net is not None
    made = OfferLine(
        position="",
        key=key,
        kind=edit.kind or "normal",
        group=line.group,
        part=line.part,
        text=line.text if edit.text is None else Text("{text}", text=edit.text),
        quantity=quantity,
        unit="piece",
        per=line.per,
        unit_net=each,
        net=to_cents(quantity * each),
        vat_percent=_vat(edit, setting, line.group),
        because=describe_purpose(line, edit),
        note=edit.note,
        list_net=price.before_net,
        discount_percent=price.discount_percent,
        support=support,
        support_years=years,
        lead_weeks=edit.lead_weeks,
        article=_article(line.article, edit),
        edited=edit is not NO_EDIT,
        price_date=edit.price_date or line.price_date,
        price_valid_until=edit.valid_until or (None if line.price_valid_until == date.max else line.price_valid_until),
        price_source=edit.price_source or line.price_source,
        price_confidence=line.price_confidence,
        price_stale=setting.on > (edit.valid_until or line.price_valid_until),
        price_estimated=line.price_estimated and not by_hand,
        price_indicative=line.price_indicative and not by_hand,
    )
    priced = Priced(
        made, list_net, purchase, line.quantity, edit, price.unit_net or ZERO, price.from_purchase, line.at_cost
    )
    named = edit.unit_net is not None or each
    return _finished(_on_request(priced) if line.on_request and not named else priced, setting)


def _kept(key: str, line: BillLine, edit: SizedEdit, setting: Setting) -> Priced:
    said = edit if edit is NO_EDIT else SizedEdit(key=key, **{name: getattr(edit, name) for name in WORDING})
    return _without_price(_sized(key, line, said, setting))


def _on_request(one: Priced) -> Priced:
    """Mark a line as priced on request, in its text too: revisions and partner workbooks keep only that and 0."""
    text = Text("{text} (price on request)", text=one.line.text)
    return _without_price(replace(one, line=replace(one.line, text=text, on_request=True)))


def _without_price(one: Priced) -> Priced:
    """Clear the price metadata of a line without a price, so that it is neither expired nor estimated."""
    line = replace(one.line, price_date=None, price_valid_until=None, price_source="", price_confidence=None)
    line = replace(line, price_stale=False, price_estimated=False, price_indicative=False)
    return replace(one, line=line, at_cost=False)


def _own(position: OwnPosition, setting: Setting) -> Priced:
    price = selling_price(position, setting.terms, position.group, None, None, position.list_net)
    support, years = _support(position, setting, position.group)
    quantity, each = ONE if position.quantity is None else position.quantity, to_cents(price.unit_net or ZERO)
    made = OfferLine(
        position="",
        key=position.id,
        kind=position.kind or "normal",
        group=position.group,
        part="",
        text=Text("{text}", text=position.text),
        quantity=quantity,
        unit=position.unit,
        per=position.per,
        unit_net=each,
        net=to_cents(quantity * each),
        vat_percent=_vat(position, setting, position.group),
        because=Text("{nothing}", nothing=""),
        note=position.note,
        list_net=price.before_net,
        discount_percent=price.discount_percent,
        support=support,
        support_years=years,
        lead_weeks=position.lead_weeks,
        own=True,
        article=Article(position.number.strip()),
        price_date=position.price_date,
        price_valid_until=position.valid_until,
        price_source=position.price_source,
        price_stale=position.valid_until is not None and setting.on > position.valid_until,
    )
    known = position.list_net, position.purchase_net
    priced = Priced(made, *known, None, position, price.unit_net or ZERO, price.from_purchase)
    return _finished(priced, setting)


def _support(terms: PositionTerms, setting: Setting, group: str) -> tuple[str, int | None]:
    heading = setting.group(group)
    if heading is None:
        return terms.support, terms.support_years
    years = terms.support_years if terms.support_years is not None else heading.support_years
    return terms.support or heading.support, years


def _vat(terms: PositionTerms, setting: Setting, group: str) -> Decimal:
    if setting.terms.reverse_charge:
        return ZERO
    heading = setting.group(group)
    for percent in (terms.vat_percent, None if heading is None else heading.vat_percent, setting.terms.vat_percent):
        if percent is not None:
            return percent
    return setting.vat_percent


def _finished(one: Priced, setting: Setting) -> Priced:
    """Zero the amounts of an unpriced line, and convert a lump sum to a single unit at its full amount."""
    line = one.line
    if not setting.terms.show_discounts:
        line = replace(line, list_net=None, discount_percent=None)
    if not line.priced:
        empty = replace(line, quantity=Decimal(0), unit_net=ZERO, net=ZERO, list_net=None, discount_percent=None)
        return replace(one, line=empty, purchase_net=None, list_net=None)
    if line.kind != "lump-sum":
        return one if line is one.line else replace(one, line=line)

    def whole(amount: Decimal | None) -> Decimal | None:
        return None if amount is None else to_cents(amount * line.quantity)

    lump = replace(line, quantity=ONE, unit="lump", unit_net=line.net, list_net=None, discount_percent=None)
    return replace(one, line=lump, purchase_net=whole(one.purchase_net), list_net=whole(one.list_net))
