"""What an offer renews and at which price, and the option of a common end date."""

from __future__ import annotations

from datetime import date
from decimal import Decimal
from typing import Final

from wizard.model.inputs.held_subscriptions import RENEWAL_RULE, HeldContract, HeldRow, anniversary
from wizard.model.inputs.offer_terms import COMMON_END_ID
from wizard.model.inputs.project import Project
from wizard.model.sales.offer import Offer
from wizard.model.values.money import ZERO
from wizard.model.values.scales import round_to_whole
from wizard.model.values.text import Language, Text
from wizard.offer.items.contracts import decided_contracts, offered_quantity, renews
from wizard.offer.items.position_edits import add_position
from wizard.offer.items.subscription_list import bundled_subscription_prices, has_ended_subscriptions
from wizard.project.planning_rules import project_rules

COMMON_END_TITLE: Final = Text("Common end date for all subscriptions")


def describe_renewals(offer: Offer) -> list[Text]:
    """Return the sentences on the price of the renewal, on ticked keys without a machine, and on the end dates."""
    lines = [line for line in offer.lines if line.counted and line.renewal is not None]
    yearly_net = sum(line.net for line in lines) + _renewed_items_net(offer)
    sentences = []
    if any(line.on_request for line in lines):
        sentences.append(Text("A renewal has no price yet. Enter it under Offer."))
    elif not offer.is_renewal_only and (lines or yearly_net):  # A renewal's total stands beside the table.
        text = Text("Renewing for {n:year|years} costs {net:estimate} {currency}.")
        net = yearly_net * offer.years
        sentences.append(text.filled(n=offer.years, net=net, currency=offer.currency))
    elif not offer.is_renewal_only and any(row.due for row in offer.project.existing.subscriptions):
        sentences.append(Text("This offer renews no subscription."))
    listed_net = sum(line.net * (offer.years if line.per == "year" else 1) for line in offer.lines if line.counted)
    if offer.is_renewal_only and (rest := round_to_whole(listed_net - yearly_net * offer.years)) > 0:
        text = Text("The total also has {net:number} {currency} for added quantities or other items; see Offer.")
        sentences.append(text.filled(net=rest, currency=offer.currency))
    sentences += [finding.text for finding in offer.sized.findings if finding.rule == RENEWAL_RULE]
    if len(_end_dates(offer)) > 1:
        sentences.append(Text("The subscriptions end on different days."))
        if _has_common_end(offer.project):
            sentences.append(Text("The offer has an optional item for a common end date."))
    return sentences


def _renewed_items_net(offer: Offer) -> Decimal:
    """Return what the renewed share of the custom items costs in a year."""
    contracts = decided_contracts(offer.project, offer.date)
    return sum((_item_share_net(offer, row) or ZERO for row in contracts), ZERO)


def _item_share_net(offer: Offer, row: HeldContract) -> Decimal | None:
    """Return a contract's share of the yearly price of its custom item, if the offer renews it."""
    item = next((item for item in offer.project.offer.positions if item.id == row.key), None)
    line = next((line for line in offer.lines if line.own and line.counted and renews(line, row)), None)
    if item is None or line is None:
        return None
    contracts = decided_contracts(offer.project, offer.date)
    held = sum(other.quantity for other in contracts if renews(line, other))
    # After an edit, the offer is that of the last result, which may not renew the row yet.
    return line.net * row.quantity / max(held, offered_quantity(item, contracts)) if held else None


def describe_row_price(offer: Offer | None, row: HeldRow | None) -> Text | None:
    """Return what the renewal of a row costs in a year, or why the offer has no such amount."""
    if offer is None or row is None or row.due is None:
        return None
    if not row.renew:
        is_due = row.is_due(offer.date, project_rules(offer.project))
        return Text("not renewed") if is_due else Text("not yet due")
    if isinstance(row, HeldContract) and (share := _item_share_net(offer, row)) is not None:
        return Text("{n:number}", n=round_to_whole(share))
    line = next((line for line in offer.lines if line.counted and line.renewal and line.renewal.held == row), None)
    if line is None:
        return Text("not renewed")
    return Text("on request") if line.on_request else Text("{n:number}", n=round_to_whole(line.net))


def describe_price_month(offer: Offer) -> Text | None:
    """Say from when the bundled subscription prices of an internal offer are, and whether they have expired."""
    prices = bundled_subscription_prices(offer)
    if not prices:
        return Text("Some of these prices have expired.") if has_ended_subscriptions(offer) else None
    text = Text("These are Proxmox’s prices of {day:month}.")
    if any(price.valid_until < offer.date for price in prices):
        text = Text("These are Proxmox’s prices of {day:month}, which have expired.")
    return text.filled(day=min(price.date for price in prices))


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
        if line.renewal is not None and not line.renewal.is_of_keys:
            continue
        if line.renewal is not None:
            dates.add(line.renewal.next_due if line.counted else line.renewal.due)
        elif line.counted and line.group == "subscriptions" and not line.own:
            dates.add(anniversary(offer.date, offer.years))
    return dates
