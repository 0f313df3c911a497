"""Offer a remedy as an option: ordinary custom positions that record the bill they were priced against."""

from __future__ import annotations

import hashlib
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Final, Literal

from wizard.model.inputs.offer_terms import OwnPosition, RemedyPriceBasis
from wizard.model.inputs.project import Project
from wizard.model.parts.configuration import components_of
from wizard.model.results.change_pricing import PricedChange
from wizard.model.results.line_keys import base_key
from wizard.model.sales.offer import Offer, OfferLine, Remark
from wizard.model.sales.remedy import Remedy, RemedyKey
from wizard.model.values.money import ZERO, to_cents
from wizard.model.values.text import Language, Text
from wizard.offer.items.position_edits import group_terms
from wizard.project.answers import with_answer

_Period = Literal["once", "year"]
_PERIODS: Final[tuple[_Period, ...]] = ("once", "year")
_REPRICED_FIELDS: Final = (
    "text",
    "note",
    "kind",
    "group",
    "per",
    "unit",
    "unit_net",
    "purchase_net",
    "valid_until",
    "priced_for",
)
"""The fields of an optional item that pricing sets. One that has become unknown is cleared."""
_OPTION_HEADING: Final = "other"
_MAX_NOTE_LENGTH: Final = 10_000


@dataclass(frozen=True, slots=True)
class RemedyTrial:
    """A remedy with its vendor-only data: the internal offers without and with it."""

    remedy: Remedy
    before: Offer
    after: Offer
    change: PricedChange
    is_firm: Callable[[], bool] = field(compare=False)
    """Returns whether the added parts can be ordered at their prices. That takes another offer, so it waits."""
    benefit: Text
    """The remedy's effect without figures and side effects."""
    same_hardware: tuple[RemedyKey, ...] = ()
    """The other remedies that buy exactly the same."""

    @property
    def has_own_option(self) -> bool:
        """Whether the seller has made this very remedy an optional item."""
        return bool(remedy_option_lines(self.before, self.remedy.key))

    @property
    def option_keys(self) -> tuple[RemedyKey, ...]:
        """The remedies whose optional item sells this hardware."""
        return self.remedy.key, *self.same_hardware

    @property
    def applied_project(self) -> Project:
        """The project with the remedy included."""
        return self.change.project


def _position_ids(key: RemedyKey) -> dict[str, _Period]:
    return {f"remedy.{key}.{per}": per for per in _PERIODS}


def remedy_option_lines(offer: Offer, key: RemedyKey) -> list[OfferLine]:
    """Return the positions created for a remedy."""
    ids = _position_ids(key)
    return [line for line in offer.lines if line.key in ids and line.priced]


def added_lines(before: Offer, after: Offer) -> list[OfferLine]:
    """Return the positions that are new in ``after`` or have a higher amount there."""
    old = _amounts_by_base_key(before.lines)
    new = _amounts_by_base_key(after.lines)
    return [line for line in after.lines if line.counted and new[base_key(line.key)] > old[base_key(line.key)]]


def _amounts_by_base_key(lines: Iterable[OfferLine]) -> defaultdict[str, Decimal]:
    amounts: defaultdict[str, Decimal] = defaultdict(Decimal)
    for line in lines:
        amounts[base_key(line.key)] += line.net
    return amounts


def without_remedy_option(project: Project, *keys: RemedyKey) -> Project:
    """Return the project without the options of some remedies."""
    ids = {position_id for key in keys for position_id in _position_ids(key)}
    others = tuple(position for position in project.offer.positions if position.id not in ids)
    return with_answer(project, "offer.positions", others or None)


def with_remedy_option(trial: RemedyTrial, language: Language) -> Project:
    """Return the project with a remedy as an option at today's price; an edited text stays.

    It takes the place of any other option for the same hardware.
    """
    project = trial.before.project
    earlier = {position.id: position for position in project.offer.positions}
    positions = list(without_remedy_option(project, *trial.option_keys).offer.positions)
    for position in _option_positions(trial, language):
        if position.id in earlier:
            position = _repriced(earlier[position.id], position)
        positions.append(position)
    return with_answer(project, "offer.positions", tuple(positions))


def _repriced(old: OwnPosition, new: OwnPosition) -> OwnPosition:
    fields = {name: getattr(new, name) for name in _REPRICED_FIELDS}
    if old.priced_for is None or old.text != old.priced_for.proposed_text:
        del fields["text"]
    return old.model_copy(update={**fields, "price_date": None})


def option_basis(project: Project, key: RemedyKey) -> RemedyPriceBasis | None:
    """Return what the option of a remedy was priced for, if it has one."""
    ids = _position_ids(key)
    return next((position.priced_for for position in project.offer.positions if position.id in ids), None)


def _option_positions(trial: RemedyTrial, language: Language) -> Iterator[OwnPosition]:
    remedy = trial.remedy
    before = trial.before
    after = trial.after
    lines = [
        line for line in added_lines(before, after) if not (after.has_example_price(line) or line.price_end_assumed)
    ]
    valid_until = min((line.price_valid_until for line in lines if line.price_valid_until), default=None)
    basis = RemedyPriceBasis(
        bill=_bill_digest(before),
        firm=trial.is_firm(),
        parts=_parts_digest(before),
        purchase=trial.change.key,
        proposed_text=remedy.title.render(language),
    )
    # The parts are already discounted under their own headings, so offset this heading's discount.
    remaining_percent = 100 - (group_terms(before.project, _OPTION_HEADING).discount_percent or 0)
    note = f"{remedy.effect.render(language)} {remedy.parts.render(language)}"[:_MAX_NOTE_LENGTH]
    for position_id, per in _position_ids(remedy.key).items():
        net = _net_before_offer_discount(after, per) - _net_before_offer_discount(before, per)
        if not net:
            continue
        cost_before, unknown_before = _purchase_cost(before, per)
        cost_after, unknown_after = _purchase_cost(after, per)
        yield OwnPosition(
            id=position_id,
            text=basis.proposed_text,
            note=note,
            kind="optional",
            group=_OPTION_HEADING,
            per=per,
            unit="lump",
            unit_net=to_cents(net * 100 / (remaining_percent or 100)),
            purchase_net=cost_after - cost_before if unknown_before == unknown_after else None,
            valid_until=valid_until,
            priced_for=basis,
        )
        note = Text("Annual portion of the option above.").render(language)


def _net_before_offer_discount(offer: Offer, per: _Period) -> Decimal:
    """Return the net sum before the offer-wide discount, which applies to options like any other position."""
    return sum((group.once_net if per == "once" else group.per_year_net for group in offer.groups), ZERO)


def _purchase_cost(offer: Offer, per: _Period) -> tuple[Decimal, Decimal]:
    """Return the vendor's cost, and the selling price of the positions whose cost is unknown."""
    assert offer.costing is not None
    lines = [line for line in offer.costing.lines if line.counted and line.per == per]
    unknown = sum((line.net for line in lines if line.cost_net is None), ZERO)
    return sum((line.cost_net or ZERO for line in lines), ZERO), unknown


def _bill_digest(offer: Offer) -> str:
    """Return a hash of the sized positions and their prices, using only data that the customer may see.

    Estimates are left out, so that an option is still valid when the quote becomes a binding offer.
    """
    project = offer.project
    amounts = _amounts_by_base_key(
        line for line in offer.lines if line.counted and not (line.own or line.completes_server)
    )
    lines = [f"{key} {net:.2f}" for key, net in amounts.items()]
    discounts = [
        f"{group.group} {group.discount_percent:.2f}" for group in project.offer.groups if group.discount_percent
    ]
    return _digest(offer, sorted(lines), sorted(discounts), offer.currency)


def _parts_digest(offer: Offer) -> str:
    """Return a hash of the sized hardware, whatever its prices."""
    counts = Counter[str]()
    for component in components_of(offer.sized.configuration):
        counts[component.part.id] += component.count
    return _digest(offer, sorted(counts.items()), offer.sized.node_count)


def _digest(offer: Offer, *values: object) -> str:
    # More data may fit on the same servers but still cost more at a hosting provider.
    backup = offer.sized.backup or offer.sized.outside_backup
    stored = 0 if backup is None else int(backup.stored.typical_bytes)
    content = repr((*values, stored))
    return hashlib.sha256(content.encode()).hexdigest()[:16]


def check_remedy_options(offer: Offer) -> Iterator[Remark]:
    """Yield a blocker for each remedy option whose price is outdated or not firm."""
    for line in offer.lines:
        basis = offer.price_basis(line)
        if basis is None or not line.priced:
            continue
        if line.has_typed_price and basis.parts == _parts_digest(offer):
            continue
        if basis.bill != _bill_digest(offer):
            text = Text(
                "{item}: the design or prices have changed since this option was priced. Reprice it under "
                "“Warnings”, or remove it from the bill of materials."
            )
        elif offer.mode != "indication" and offer.is_indicative_option(line):
            text = Text(
                "{item}: a part in this option has no firm price or no part number. Enter the option’s price in "
                "the bill of materials, or remove it there."
            )
        else:
            continue
        yield Remark("blocker", text.filled(item=line.article.shorten(line.text)), line.key)
