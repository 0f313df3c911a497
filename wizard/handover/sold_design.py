"""Find the sold design: the accepted revision, else the last undeclined one, else the current design."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date

from wizard.engine.revisions.positions import sold_parts
from wizard.flow.offers import make_offer
from wizard.flow.sizing import Sizer
from wizard.handover.installation.plan import build_handover_plan
from wizard.model.delivery.as_built import DeliveredItem
from wizard.model.delivery.handover import HandoverPlan
from wizard.model.inputs.project import Project, Revision
from wizard.model.inputs.revisions import project_as_sent
from wizard.model.parts.configuration import NO_HARDWARE
from wizard.model.results.line_keys import line_keys
from wizard.model.sales.offer import Offer
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.offer.checks.sent_sizes import describe_sent_sizes
from wizard.persistence.catalogues import bundled_catalogue


@dataclass(frozen=True, slots=True)
class SoldOffer:
    """The sold offer, a description of it, its hardware, and notes where its positions differ from its design."""

    offer: Offer
    basis: Text
    goods: tuple[DeliveredItem, ...]
    notes: tuple[Text, ...]
    project: Project
    """The project that was offered, with the VM names and the current inventory; the offer's own has neither."""
    current: Project | None = None
    """The project as it is today, if the offer is a sent revision."""
    seller_warning: Text | None = None
    """About the sizes that the revision keeps. Unlike the notes, it is in none of the customer's documents."""

    def plan_handover(self, overrides: Mapping[str, str], sizer: Sizer) -> HandoverPlan:
        """Return the plan for the sold hardware and the current VMs; see :func:`build_handover_plan`."""
        if self.offer.is_renewal_only:
            raise InputFault(Text("A renewal installs nothing, and so has no handover."))
        return build_handover_plan(self.offer, overrides, sizer, self.project, self.current)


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
        If there is no design, or the hardware of an older revision cannot be rebuilt from its positions.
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
            project,
        )
    offer = _sent_offer(project, sent, sizer)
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
    named = sent.asked.model_copy(update={"inventory": project.inventory})
    warning = describe_sent_sizes(project_as_sent(project, sent))
    return SoldOffer(offer, basis, goods, tuple(_manual_quantity_notes(offer)), named, project, warning)


def _sent_offer(project: Project, sent: Revision, sizer: Sizer) -> Offer:
    """Return a revision as it was sent. An older one may name parts that only the bundled catalogue still lists."""
    as_sent = project_as_sent(project, sent)
    own = sizer.catalogue
    if sent.configuration is None:
        sold = {part for _, part, _ in sold_parts(sent)} - own.parts.keys()
        lists = {
            name: (*own.groups[name], *(part for part in parts if part.id in sold))
            for name, parts in bundled_catalogue().groups.items()
        }
        sizer = replace(sizer, catalogue=own.model_copy(update=lists)) if sold else sizer
    offer = make_offer(as_sent, sizer.size(as_sent, sent.date), on=sent.date)
    if sent.configuration is None and offer.sized.configuration == NO_HARDWARE:
        raise InputFault(*(finding.text for finding in offer.sized.findings))
    return offer


def _manual_quantity_notes(offer: Offer) -> Iterator[Text]:
    counted = {line.key: line.quantity for line in offer.lines if line.counted}
    for key, line in zip(line_keys(offer.sized.bill), offer.sized.bill, strict=True):
        if line.group == "nodes" and not line.is_estimate and counted.get(key, 0) != line.quantity:
            yield Text(
                "{part}: the offer has {sold:number}, the design {sized}. The comparison uses the design.",
                part=line.text,
                sold=counted.get(key, 0),
                sized=line.quantity,
            )
