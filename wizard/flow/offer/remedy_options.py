"""Offer a remedy as an option: ordinary custom positions that record the bill they were priced against."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator
from dataclasses import dataclass
from decimal import Decimal
from typing import Final, Literal

from wizard.flow.project.answers import answered
from wizard.model.commercial import OwnPosition, PricedFor
from wizard.model.money import ZERO, to_cents
from wizard.model.offer import Offer, OfferLine, Remark
from wizard.model.project import Project
from wizard.model.remedy import Remedy, RemedyKey
from wizard.model.text import Language, Text

_Per = Literal["once", "year"]
_PERS: Final[tuple[_Per, ...]] = ("once", "year")
_HEADING: Final = "other"
_LONGEST_NOTE: Final = 10_000


@dataclass(frozen=True, slots=True)
class Mending:
    """A remedy with its vendor-only data: the internal offers without and with it."""

    remedy: Remedy
    before: Offer
    after: Offer
    taken: Project
    """The project with the remedy applied."""


def _ids(key: RemedyKey) -> dict[str, _Per]:
    return {f"remedy.{key}.{per}": per for per in _PERS}


def option_lines(offer: Offer, key: RemedyKey) -> list[OfferLine]:
    """Return the positions created for a remedy."""
    ids = _ids(key)
    return [line for line in offer.lines if line.key in ids and line.priced]


def added(before: Offer, after: Offer) -> list[OfferLine]:
    """Return the positions that are new in ``after`` or have a higher amount there."""
    there = {line.key: line.net for line in before.lines}
    return [line for line in after.lines if line.counted and line.net > there.get(line.key, ZERO)]


def without_option(project: Project, key: RemedyKey) -> Project:
    """Return the project without the option of a remedy."""
    ids = _ids(key)
    return answered(project, "offer.positions", tuple(p for p in project.offer.positions if p.id not in ids) or None)


def with_option(mending: Mending, language: Language) -> Project:
    """Return the project with a remedy as an option at today's price; an earlier option keeps its text."""
    project, key = mending.before.project, mending.remedy.key
    earlier = {one.id: one for one in project.offer.positions}
    made = [
        earlier[one.id].model_copy(update={name: getattr(one, name) for name in one.model_fields_set - {"text"}})
        if one.id in earlier
        else one
        for one in _positions(mending, language)
    ]
    return answered(project, "offer.positions", (*without_option(project, key).offer.positions, *made))


def _positions(mending: Mending, language: Language) -> Iterator[OwnPosition]:
    remedy, before, after = mending.remedy, mending.before, mending.after
    lines = added(before, after)
    blocked = {one.key for one in after.remarks if one.level == "blocker"}
    basis = PricedFor(bill=_digest(before), firm=not any(line.key in blocked for line in lines))
    # The parts are already discounted under their own headings, so offset this heading's discount.
    left = 100 - next((one.discount_percent or 0 for one in before.project.offer.groups if one.group == _HEADING), 0)
    note = f"{remedy.effect.render(language)} {remedy.parts.render(language)}"[:_LONGEST_NOTE]
    for id, per in _ids(remedy.key).items():
        if net := _net(after, per) - _net(before, per):
            (cost, unknown), (cost_after, unknown_after) = _cost(before, per), _cost(after, per)
            yield OwnPosition(
                id=id,
                text=remedy.title.render(language),
                note=note,
                kind="optional",
                group=_HEADING,
                per=per,
                unit="lump",
                unit_net=to_cents(net * 100 / (left or 100)),
                purchase_net=cost_after - cost if unknown == unknown_after else None,
                valid_until=min((one.price_valid_until for one in lines if one.price_valid_until), default=None),
                priced_for=basis,
            )
            note = Text("Annual portion of the option above.").render(language)


def _net(offer: Offer, per: _Per) -> Decimal:
    """Return the net sum before the offer-wide discount, which applies to options like any other position."""
    return sum((group.once_net if per == "once" else group.per_year_net for group in offer.groups), ZERO)


def _cost(offer: Offer, per: _Per) -> tuple[Decimal, Decimal]:
    """Return the vendor's cost, and the selling price of the positions whose cost is unknown."""
    assert offer.costing is not None
    lines = [one for one in offer.costing.lines if one.counted and one.per == per]
    unknown = sum((one.net for one in lines if one.cost_net is None), ZERO)
    return sum((one.cost_net or ZERO for one in lines), ZERO), unknown


def _digest(offer: Offer) -> str:
    """Return a hash of the sized positions and their prices, using only data that the customer may see."""
    project = offer.project
    lines = [f"{line.key} {line.net:.2f}" for line in offer.lines if line.counted and not line.own]
    discounts = [f"{one.group} {one.discount_percent:.2f}" for one in project.offer.groups if one.discount_percent]
    # More data may fit on the same servers but still cost more at a hosting provider.
    stored = 0 if offer.sized.backup is None else int(offer.sized.backup.stored.typical_bytes)
    return hashlib.sha256(repr((sorted(lines), sorted(discounts), offer.currency, stored)).encode()).hexdigest()[:16]


def option_remarks(offer: Offer) -> Iterator[Remark]:
    """Yield a blocker for each remedy option whose price is outdated or not firm."""
    bases = {one.id: one.priced_for for one in offer.project.offer.positions if one.priced_for is not None}
    for line in offer.lines if bases else ():
        if line.key not in bases or not line.priced:
            continue
        if bases[line.key].bill != _digest(offer):
            text = Text(
                "{position}: the design or prices have changed since this option was priced. Reprice it under "
                "“Warnings”, or remove it from the bill of materials."
            )
        elif offer.mode != "indication" and not bases[line.key].firm:
            text = Text(
                "{position}: a part in this option has no firm price or no part number. Complete the catalogue and "
                "reprice it under “Warnings”, or remove it from the bill of materials."
            )
        else:
            continue
        yield Remark("blocker", text.filled(position=line.position), line.key)
