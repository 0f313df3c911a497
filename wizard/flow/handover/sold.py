"""Find the sold design: the accepted revision, else the last undeclined one, else the current design.

A revision stores its answers and positions but no design. It is sized again and must yield the same machines.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date

from wizard.flow.offers import make_offer
from wizard.flow.sizing import Sizer
from wizard.model.as_built import DeliveredItem
from wizard.model.faults import InputFault
from wizard.model.offer import EXTENSION_SOLUTION, Offer
from wizard.model.project import Project, Revision, Topology
from wizard.model.selling import line_keys
from wizard.model.text import Text

_KEY_PART_GROUPS = ("platforms", "cpus", "memory", "drives")


@dataclass(frozen=True, slots=True)
class SoldOffer:
    """The sold offer, a description of it, its hardware, and notes where its positions differ from its design."""

    offer: Offer
    basis: Text
    goods: tuple[DeliveredItem, ...]
    notes: tuple[Text, ...]


def sold_revision(project: Project) -> Revision | None:
    """Return the latest accepted revision, else the latest one without an outcome."""
    newest = project.revisions[::-1]
    return next(
        (revision for outcome in ("accepted", None) for revision in newest if revision.outcome == outcome), None
    )


def find_sold_offer(project: Project, sizer: Sizer, on: date) -> SoldOffer:
    """Return the sold offer.

    Raises
    ------
    InputFault
        If there is no design, or the catalogue no longer yields the revision's nodes.
    """
    sent = sold_revision(project)
    if sent is None:
        offer = make_offer(project, sizer.size(project, on), on=on)
        goods = tuple(
            DeliveredItem(line.position, line.text, line.quantity)
            for line in offer.lines
            if line.counted and line.goods
        )
        return SoldOffer(
            offer,
            Text("the current design; no offer has been sent or accepted"),
            goods,
            tuple(_manual_quantity_notes(offer)),
        )
    offer = _rebuild_offer(sent, sizer)
    non_goods = {line.key for line in offer.lines if not line.goods}
    goods = tuple(
        DeliveredItem(position.number, Text("{text}", text=position.text), position.quantity)
        for position in sent.positions
        if position.counted and position.per == "once" and position.key not in non_goods
    )
    template = Text("offer {number}, revision {label} of {day}, accepted")
    if sent.outcome is None:
        template = Text("offer {number}, revision {label} of {day}, sent")
    basis = template.filled(number=sent.number, label=sent.label, day=sent.date)
    return SoldOffer(offer, basis, goods, tuple(_manual_quantity_notes(offer)))


def _rebuild_offer(sent: Revision, sizer: Sizer) -> Offer:
    topology = None if sent.topology == EXTENSION_SOLUTION else Topology(sent.topology)
    groups = sizer.catalogue.groups
    minor_parts = {part.id for name, parts in groups.items() if name not in _KEY_PART_GROUPS for part in parts}

    def is_key_part(key: str) -> bool:
        return key.startswith("nodes/") and _part_id(key) not in minor_parts

    expected = {position.key: position.quantity for position in sent.positions if is_key_part(position.key)}
    for candidate in _candidate_sizers(sent, sizer):
        with suppress(InputFault):
            offer = make_offer(sent.asked, candidate.size(sent.asked, sent.date), on=sent.date, topology=topology)
            if {line.key: line.quantity for line in offer.lines if is_key_part(line.key)} == expected:
                return replace(offer, vendor=(sent.particulars or offer.particulars).vendor)
    raise InputFault(
        Text(
            "The current catalogue does not reproduce the nodes of revision {label}. Use the catalogue of {day}, or "
            "send the delivered configuration as a new revision and mark it as accepted.",
            label=sent.label,
            day=sent.date,
        )
    )


def _candidate_sizers(sent: Revision, sizer: Sizer) -> Iterator[Sizer]:
    """Yield the sizer, then one limited to the sold parts, since other parts may have become cheaper."""
    yield sizer
    ids = {_part_id(position.key) for position in sent.positions}
    groups = sizer.catalogue.groups
    restricted = {
        name: tuple(part for part in groups[name] if part.id in ids) or groups[name] for name in _KEY_PART_GROUPS
    }
    yield replace(sizer, catalogue=sizer.catalogue.model_copy(update=restricted))


def _part_id(key: str) -> str:
    return key.partition("/")[2].partition("#")[0]


def _manual_quantity_notes(offer: Offer) -> Iterator[Text]:
    counted = {line.key: line.quantity for line in offer.lines if line.counted}
    for key, line in zip(line_keys(offer.sized.bill), offer.sized.bill, strict=True):
        if line.group == "nodes" and counted.get(key, 0) != line.quantity:
            yield Text(
                "{part}: the offer has {sold:number}, the design {sized}. The comparison uses the design.",
                part=line.text,
                sold=counted.get(key, 0),
                sized=line.quantity,
            )
