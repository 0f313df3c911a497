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
from wizard.model.as_built import Delivered
from wizard.model.faults import InputFault
from wizard.model.offer import EXTENSION, Offer
from wizard.model.project import Project, Revision, Topology
from wizard.model.selling import line_keys
from wizard.model.text import Text

_DECIDING = ("platforms", "cpus", "memory", "drives")


@dataclass(frozen=True, slots=True)
class Sold:
    """The sold offer, a description of it, its hardware, and notes where its positions differ from its design."""

    offer: Offer
    basis: Text
    goods: tuple[Delivered, ...]
    notes: tuple[Text, ...]


def sold_revision(project: Project) -> Revision | None:
    """Return the latest accepted revision, else the latest one without an outcome."""
    newest = project.revisions[::-1]
    return next((one for outcome in ("accepted", None) for one in newest if one.outcome == outcome), None)


def sold(project: Project, sizer: Sizer, on: date) -> Sold:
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
            Delivered(one.position, one.text, one.quantity) for one in offer.lines if one.counted and one.goods
        )
        return Sold(
            offer, Text("the current design; no offer has been sent or accepted"), goods, tuple(_by_hand(offer))
        )
    offer = _again(sent, sizer)
    others = {one.key for one in offer.lines if not one.goods}
    goods = tuple(
        Delivered(one.number, Text("{text}", text=one.text), one.quantity)
        for one in sent.positions
        if one.counted and one.per == "once" and one.key not in others
    )
    words = Text("offer {number}, revision {label} of {day}, accepted")
    if sent.outcome is None:
        words = Text("offer {number}, revision {label} of {day}, sent")
    basis = words.filled(number=sent.number, label=sent.label, day=sent.date)
    return Sold(offer, basis, goods, tuple(_by_hand(offer)))


def _again(sent: Revision, sizer: Sizer) -> Offer:
    topology = None if sent.topology == EXTENSION else Topology(sent.topology)
    groups = sizer.catalogue.groups
    lesser = {part.id for name, parts in groups.items() if name not in _DECIDING for part in parts}

    def decides(key: str) -> bool:
        return key.startswith("nodes/") and _part(key) not in lesser

    wanted = {one.key: one.quantity for one in sent.positions if decides(one.key)}
    for each in _sizers(sent, sizer):
        with suppress(InputFault):
            offer = make_offer(sent.asked, each.size(sent.asked, sent.date), on=sent.date, topology=topology)
            if {one.key: one.quantity for one in offer.lines if decides(one.key)} == wanted:
                return replace(offer, vendor=(sent.particulars or offer.particulars).vendor)
    raise InputFault(
        Text(
            "The current catalogue does not reproduce the nodes of revision {label}. Use the catalogue of {day}, or "
            "send the delivered configuration as a new revision and mark it as accepted.",
            label=sent.label,
            day=sent.date,
        )
    )


def _sizers(sent: Revision, sizer: Sizer) -> Iterator[Sizer]:
    """Yield the sizer, then one limited to the sold parts, since other parts may have become cheaper."""
    yield sizer
    ids = {_part(one.key) for one in sent.positions}
    groups = sizer.catalogue.groups
    only = {name: tuple(part for part in groups[name] if part.id in ids) or groups[name] for name in _DECIDING}
    yield replace(sizer, catalogue=sizer.catalogue.model_copy(update=only))


def _part(key: str) -> str:
    return key.partition("/")[2].partition("#")[0]


def _by_hand(offer: Offer) -> Iterator[Text]:
    counted = {one.key: one.quantity for one in offer.lines if one.counted}
    for key, line in zip(line_keys(offer.sized.bill), offer.sized.bill, strict=True):
        if line.group == "nodes" and counted.get(key, 0) != line.quantity:
            yield Text(
                "{part}: the offer has {sold:number}, the design {sized}. The comparison uses the design.",
                part=line.text,
                sold=counted.get(key, 0),
                sized=line.quantity,
            )
