"""What an offer renews and at which price, and the option of a common end date."""

from __future__ import annotations

from datetime import date
from typing import Final

from wizard.model.inputs.held_subscriptions import RENEWAL_RULE, anniversary
from wizard.model.inputs.offer_terms import COMMON_END_ID
from wizard.model.inputs.project import Project
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Language, Text
from wizard.offer.items.position_edits import add_position

COMMON_END_TITLE: Final = Text("Common end date for all subscriptions")


def describe_renewals(offer: Offer) -> list[Text]:
    """Return the sentences on the price of the renewal, on ticked keys without a machine, and on the end dates."""
    lines = [line for line in offer.lines if line.counted and line.renewal is not None]
    sentences = []
    if any(line.on_request for line in lines):
        sentences.append(Text("A renewal has no price yet. Enter it under Offer."))
    elif lines:
        text = Text("Renewing for {n:year|years} costs {net:estimate} {currency}.")
        net = sum(line.net for line in lines) * offer.years
        sentences.append(text.filled(n=offer.years, net=net, currency=offer.currency))
    elif any(row.due for row in offer.project.existing.subscriptions):
        sentences.append(Text("This offer renews no subscription."))
    sentences += [finding.text for finding in offer.sized.findings if finding.rule == RENEWAL_RULE]
    if len(_end_dates(offer)) > 1:
        sentences.append(Text("The subscriptions end on different days."))
        if _has_common_end(offer.project):
            sentences.append(Text("The offer has an optional item for a common end date."))
    return sentences


def can_offer_common_end(offer: Offer) -> bool:
    """Return whether the end dates differ, and the offer has no item for that yet."""
    return len(_end_dates(offer)) > 1 and not _has_common_end(offer.project)


def with_common_end(project: Project, language: Language) -> Project:
    """Add the optional item. It has no price, because no source says that Proxmox sells a part of a year."""
    if _has_common_end(project):
        return project
    note = Text("If Proxmox agrees, we extend those that end first to the day of the last.")
    return add_position(
        project,
        COMMON_END_TITLE.render(language),
        group="subscriptions",
        id=COMMON_END_ID,
        kind="optional",
        note=note.render(language),
        services=(),
    )


def _has_common_end(project: Project) -> bool:
    return any(position.id == COMMON_END_ID for position in project.offer.positions)


def _end_dates(offer: Offer) -> set[date]:
    """Return the due dates after this sale. New keys are taken to start on the day of the offer."""
    dates = {row.due for row in offer.sized.not_renewed if row.due is not None}
    for line in offer.lines:
        if line.renewal is not None:
            dates.add(line.renewal.next_due if line.counted else line.renewal.due)
        elif line.counted and line.group == "subscriptions" and not line.own:
            dates.add(anniversary(offer.date, offer.years))
    return dates
