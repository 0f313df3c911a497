"""Checks that run before an offer is sent; they yield notes and blockers for the vendor."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cache

from wizard.assets import Assets, folder
from wizard.flow.offer.articles import article_remarks
from wizard.flow.offer.lines import Priced
from wizard.model.assessment import Assessment
from wizard.model.commercial import OfferTerms
from wizard.model.offer import Costing, Remark, RemarkLevel
from wizard.model.text import Text


@dataclass(frozen=True, slots=True)
class Validity:
    """An offer's requested and effective validity dates, and the price that expires first."""

    wanted: date
    until: date
    first: Priced | None
    """The position whose price expires first, if that is before the requested date."""


def validity(terms: OfferTerms, lines: Sequence[Priced], wanted: date) -> Validity:
    """Return the offer's validity, capped at the earliest unexpired price unless a reason is recorded."""
    ends = [
        (one.line.price_valid_until, one)
        for one in lines
        if one.line.priced and not one.line.price_stale and one.line.price_valid_until is not None
    ]
    shortest = min(ends, key=lambda pair: pair[0], default=None)
    if shortest is None or shortest[0] >= wanted:
        return Validity(wanted, wanted, None)
    keeps = bool(terms.validity_reason.strip())
    return Validity(wanted, wanted if keeps else shortest[0], shortest[1])


def paper_remarks(terms: OfferTerms, lines: Sequence[Priced], words: Iterable[str]) -> Iterator[Remark]:
    """Yield blockers for a missing vendor name and for example terms that were not replaced.

    ``brand_texts`` are the branding texts printed in the offer.
    """
    if terms.self_assessment:
        return
    if not terms.vendor.strip():
        yield Remark("blocker", Text("Your company name is missing: enter it in the offer terms or in the branding."))
    written = [*words, *(f"{one.line.text} {one.line.note}" for one in lines if one.line.own or one.line.edited)]
    if any(example in _letters(text) for text in written for example in _examples()):
        yield Remark(
            "blocker",
            Text(
                "The example terms are still in use: replace them with your own, in the branding or where they appear "
                "in the bill of materials."
            ),
        )


@cache
def _examples() -> tuple[str, ...]:
    """Return the opening sentences of the example terms; each one asks to be replaced."""
    texts = (folder(Assets.TEMPLATES) / "brand" / "texts").glob("terms.*.txt")
    first = (path.read_text(encoding="utf-8").splitlines()[0] for path in texts)
    return tuple(_letters(sentence) for line in first for sentence in line.split(". "))


def _letters(text: str) -> str:
    """Strip everything that copying may alter: line breaks, spaces, case, punctuation and quotes."""
    return "".join(sign for sign in text.casefold() if sign.isalnum())


def customer_remarks(
    terms: OfferTerms, assessment: Assessment, lines: Sequence[Priced], holds: Validity
) -> Iterator[Remark]:
    """Yield the price, article and validity remarks that reveal nothing about cost."""
    firm = terms.mode != "indication"
    level: RemarkLevel = "blocker" if firm else "note"
    if firm and assessment.catalogue_indicative:
        yield Remark(
            "blocker", Text("These prices are indicative: a binding offer requires the vendor’s own price list.")
        )
    for one in lines:
        line = one.line
        if line.priced and line.on_request:
            asked = Text(
                "{position}: price on request. Enter the price in the bill of materials.", position=line.position
            )
            yield Remark(level, asked, line.key)
        if not line.quoted:
            continue
        if line.price_stale:
            yield Remark(level, Text("{position}: the price has expired.", position=line.position), line.key)
        if line.price_estimated and firm:
            yield Remark(
                "blocker",
                Text("{position}: the price is an estimate, not a quoted price.", position=line.position),
                line.key,
            )
        elif line.price_indicative and firm:
            yield Remark("blocker", Text("{position}: the price is indicative.", position=line.position), line.key)
        if not line.unit_net:
            missing = Text("{position}: the price is missing.", position=line.position)
            yield Remark(level if terms.mode == "tender" or line.own else "note", missing, line.key)
    yield from article_remarks(terms.mode, [one.line for one in lines])
    short = holds.first is not None and holds.until < holds.wanted
    if short and holds.first is not None and terms.mode == "tender" and terms.binding_until is not None:
        yield Remark(
            "blocker",
            Text(
                "{position}: the price expires before the bid validity period ends, and no reason is given.",
                position=holds.first.line.position,
            ),
            holds.first.line.key,
        )
    if terms.mode == "tender" and terms.binding_until is None:
        yield Remark("note", Text("The bid validity date is missing."))


def sizing_remarks(terms: OfferTerms, keys: Iterable[str], lines: Sequence[Priced]) -> Iterator[Remark]:
    """Yield a note for each edit that no longer matches the sizing."""
    known = set(keys)
    by_key = {one.line.key: one for one in lines}
    for edit in terms.edits:
        if edit.key not in known:
            yield Remark(
                "note",
                Text("{key}: no longer part of the sizing; your change is kept.", key=edit.key),
                edit.key,
            )
        elif edit.removed:
            yield Remark("note", Text("{key}: removed manually.", key=edit.key), edit.key)
    for own in terms.positions:
        if own.base is not None and own.base not in by_key:
            yield Remark(
                "note",
                Text("{position}: its base item no longer exists.", position=by_key[own.id].line.position),
                own.id,
            )
    for one in lines:
        yield from _quantity_remark(one)


def _quantity_remark(one: Priced) -> Iterator[Remark]:
    now, line = one.sized_quantity, one.line
    set_by_hand = one.edit.quantity
    if now is None or set_by_hand is None or set_by_hand == now:
        return
    then = getattr(one.edit, "sized_quantity", None)
    if then is None or then == now:
        words = Text(
            "{position}: quantity manually set to {hand:number}; the sizing requires {now}.",
            position=line.position,
            hand=set_by_hand,
            now=now,
        )
    else:
        words = Text(
            "{position}: quantity manually set to {hand:number}. The sizing required {then} at the time and now "
            "requires {now}.",
            position=line.position,
            hand=set_by_hand,
            then=then,
            now=now,
        )
    yield Remark("note", words, line.key)


def cost_remarks(terms: OfferTerms, lines: Sequence[Priced], costs: Costing, holds: Validity) -> Iterator[Remark]:
    """Yield vendor-only remarks: prices at or below cost, low margins, and validity beyond a price's expiry."""
    if holds.first is not None and holds.until == holds.wanted:
        yield Remark(
            "note",
            Text(
                "{position}: the offer is valid for longer than this price. Reason: {reason}",
                position=holds.first.line.position,
                reason=terms.validity_reason,
            ),
        )
    for one in lines:
        if one.at_cost and one.line.priced:
            yield Remark(
                "blocker",
                Text(
                    "{position}: only the purchase price is known. Enter a markup or a margin.",
                    position=one.line.position,
                ),
                one.line.key,
            )
    yield from _margin_remarks(terms, costs)
    if costs.unknown and (costs.floor_percent is not None or costs.cost_net):
        yield Remark("note", Text("Items without a known purchase price: {n}", n=costs.unknown))


def _margin_remarks(terms: OfferTerms, costs: Costing) -> Iterator[Remark]:
    excused = bool(terms.margin_reason.strip())
    level: RemarkLevel = "note" if excused or terms.mode == "indication" else "blocker"
    for line in costs.lines:
        if line.counted and line.cost_net and line.paid_net <= line.cost_net:
            words = Text(
                "{position}: sold at or below its purchase price. In a tender this can look like cost shifting.",
                position=line.position,
            )
            if level == "blocker":
                words = Text(
                    "{position}: sold at or below its purchase price. Change the price, or record the reason.",
                    position=line.position,
                )
            yield Remark(level, words)
    floor, reached = costs.floor_percent, costs.margin_percent
    if floor is not None and reached is not None and reached < floor:
        yield Remark(
            level,
            Text(
                "The margin of {reached:number} % is below the minimum of {floor:number} %.",
                reached=reached,
                floor=floor,
            ),
        )


def in_silence(remarks: Iterable[Remark], *, at_cost: bool) -> Iterator[Remark]:
    """Replace the cost blockers with a generic one that is safe for a customer to see on screen."""
    if at_cost:
        yield Remark(
            "blocker",
            Text("Selling prices are missing: enter a markup or a margin under Costing (internal view)."),
        )
    elif any(remark.level == "blocker" for remark in remarks):
        yield Remark(
            "blocker",
            Text("A reason is missing from the costing: open the internal view to see which one and enter it."),
        )


def by_reason(remarks: Iterable[Remark]) -> tuple[Text, ...]:
    """Return each distinct message once, listing the positions it applies to."""
    places: dict[Text, list[str]] = {}
    for remark in remarks:
        values = dict(remark.text.values)
        position = str(values.pop("position", ""))
        places.setdefault(Text.of(remark.text.template, **values), []).append(position)
    return tuple(text if found == [""] else text.filled(position=", ".join(found)) for text, found in places.items())
