"""Checks of what recurs: an item's billing, the quantities of a renewal, and a lessor's factor."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from wizard.model.sales.offer import Offer, Remark
from wizard.model.sales.quantity_rules import count_quantity, count_vms, describe_unknown_count
from wizard.model.values.text import Text
from wizard.offer.defaults import offer_defaults
from wizard.offer.items.contracts import decided_contracts, offered_quantity


def check_billing(offer: Offer) -> Iterator[Remark]:
    """Yield a note for each custom item of a draft that seems to recur, but is charged once."""
    if not offer.draft:
        return
    counted = {line.key for line in offer.lines if line.own and line.counted}
    for item in offer.project.offer.positions:
        if item.per != "once" or item.unit in ("month", "year") or item.is_generated or item.id not in counted:
            continue
        from wizard.tables.columns.billing import billing_of, find_period  # slow to import

        billing = billing_of(item.text)
        # The seller was asked about an unclear row of a price list when they added it.
        if billing == "once" or (billing is None and item.price_source):
            continue
        text = Text("“{name}” says “{period}”, but is charged once. If it recurs, change its Billing under Details.")
        yield Remark("note", text.filled(name=item.text[:80], period=find_period(item.text)), item.id, subject="prices")


def check_renewed_quantities(offer: Offer) -> Iterator[Remark]:
    """Ask for each quantity that a renewal cannot count, and name those that are or could be lower than before."""
    project = offer.project
    if not offer.draft:
        return
    contracts = decided_contracts(project, offer.date)
    counted = {line.key for line in offer.lines if line.own and line.counted}
    for item in project.offer.positions:
        if item.id not in counted:
            continue
        if item.follows is not None and count_quantity(item, project, offer.sized.configuration) is None:
            yield Remark("blocker", describe_unknown_count(item), item.id, subject="prices")
            continue
        held = sum(row.quantity for row in contracts if row.key == item.id and row.is_renewed)
        if (offered := offered_quantity(item, contracts)) < held:
            text = Text("“{name}” is renewed for {n:number}, although {held:number} are under contract.")
            yield Remark("note", text.filled(name=item.text[:80], n=offered, held=held), item.id)
    sale = project.existing.sold_with
    sized = dict.fromkeys(row.text for row in contracts if row.part and row.is_renewed)
    if sized and sale is not None and sale.vms is not None and 0 < count_vms(project) < sale.vms:
        text = Text(
            "The customer now has {n:VM|VMs} instead of {before}. These items are renewed in full, but could perhaps "
            "be reduced: {names}."
        )
        yield Remark("note", text.filled(n=count_vms(project), before=sale.vms, names="; ".join(sized)))


def describe_leasing_doubt(offer: Offer) -> Text | None:
    """Return a message if the lessor's factor or its term is missing, or if they do not fit together."""
    factor = offer.project.offer.leasing_factor_percent
    months = offer.project.offer.leasing_months
    if (factor is None and months is None) or offer.mode == "tender" or offer.self_assessment:
        return None
    if factor is None or months is None:
        return Text("The offer shows no leasing rate until you enter both the lessor’s factor and its term.")
    least = Decimal(str(offer_defaults()["leasing_least_repaid_percent"]))
    most = Decimal(str(offer_defaults()["leasing_most_repaid_percent"]))
    if least <= factor * months <= most:
        return None
    text = Text("All leasing rates together are {percent:number} % of the one-off amount. Check the factor and term.")
    return text.filled(percent=factor * months)


def check_leasing(offer: Offer) -> Iterator[Remark]:
    """Yield the note on a draft's leasing terms, if it needs one."""
    if offer.draft and (doubt := describe_leasing_doubt(offer)) is not None:
        yield Remark("note", doubt, subject="prices")
