"""Notes on items that seem to recur but are charged once, and on a lessor's factor that seems wrong."""

from __future__ import annotations

from collections.abc import Iterator
from decimal import Decimal

from wizard.model.sales.offer import Offer, Remark
from wizard.model.values.text import Text
from wizard.offer.defaults import offer_defaults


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
