"""The hardware line: the offered hardware, against what staying buys when today's is due."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final, NamedTuple

from wizard.model.labels.names import join_texts
from wizard.model.sales.running_costs import Payment
from wizard.model.values.text import Text
from wizard.model.values.units import MONTHS_PER_YEAR
from wizard.offer.business_case.current_hosts import kept_hosts
from wizard.offer.business_case.inputs import CaseInputs
from wizard.offer.business_case.schedule import RowPlan, once

EARLY_SHARE: Final = "min(refresh_month, months) / (12 * life)"
"""The share of a purchase's service life that passes before today's hardware is due."""


def has_entered_refresh(inputs: CaseInputs) -> bool:
    """Return whether the user has entered what staying would buy."""
    return inputs.costs.refresh_net is not None or bool(inputs.purchases)


class _Purchase(NamedTuple):
    """An entered amount that staying pays for hardware."""

    name: str
    """The input that has the amount."""
    wait_formula: str
    wait_months: int
    """The months that pass before it is bought."""


def hardware_line(inputs: CaseInputs) -> RowPlan:
    """Return the hardware of both sides. Move has the offer's price; Stay buys later, which is deducted."""
    kept = sum(host.count * host.cores for host in kept_hosts(inputs.offer))
    inputs.set_share("kept_share", kept, sum(cluster.cores for cluster in inputs.clusters))
    if kept and inputs.value("refresh_month") < inputs.value("months"):
        inputs.exclusions.append(Text("Replacing the reused servers is not counted, since it falls due either way."))
    if has_entered_refresh(inputs):
        staying, note = _entered_hardware(inputs)
    else:
        staying, note = _assumed_hardware(inputs)
    return RowPlan("hardware", Text("New hardware"), staying, [once("hardware_once")], note)


def _assumed_hardware(inputs: CaseInputs) -> tuple[list[Payment], Text]:
    """Return what staying pays for the same hardware as the offer's, and the calculation."""
    # The backup's hardware is only bought early if today's backup is part of the comparison.
    early = ["servers_once", "backup_once"] if inputs.has_backup_cost else ["servers_once"]
    early_net = sum(map(inputs.rounded, early))
    note = Text("We assume the same price if you stay.")
    wait_months = inputs.whole("refresh_month")
    if early_net and wait_months:
        note = Text(
            "If you stay, we assume that you buy hardware at the same price {n:month|months} later. At the end, it "
            "then has {early} more of its {life:month|months} of life left. We credit that share of {amount:number}, "
            "{what}.",
            what=Text("its price without a UPS") if inputs.has_backup_cost else Text("its price without backup or UPS"),
            n=wait_months,
            early=inputs.early_months,
            life=MONTHS_PER_YEAR * inputs.whole("life"),
            amount=early_net,
        )
        note = _with_late_purchase(note, wait_months, inputs)
    return [once("hardware_once"), *(once(f"-{name} * {EARLY_SHARE}") for name in early)], note


def _entered_hardware(inputs: CaseInputs) -> tuple[list[Payment], Text]:
    """Return what staying pays for hardware at the entered prices, and the calculation."""
    # What the offer keeps, leaves behind or gives up is not replaced by it.
    replaced = "max(1 - kept_share - old_share - dropped_share, 0)"
    purchases = list(_entered_purchases(inputs))
    staying = []
    for purchase in purchases:
        early_share = f"min({purchase.wait_formula}, months) / (12 * life)"
        staying.append(once(f"{purchase.name} * {replaced} * max(1 - {early_share}, 0)"))
    sentences = [_describe_purchase(inputs, purchase) for purchase in purchases]
    not_replaced = min(sum(inputs.value(name) for name in ("kept_share", "old_share", "dropped_share")), 1)
    if not_replaced:
        text = Text("We leave out the {share:exact} % of it that this offer does not replace.")
        sentences.append(text.filled(share=100 * not_replaced))
    design = inputs.offer.design
    if design.uses_owned_storage or design.backup is None:
        text = Text("The price for staying also counts for storage or backup that this offer lacks.")
        inputs.notes.append(text)
    return staying, join_texts(sentences, " ")


def _entered_purchases(inputs: CaseInputs) -> Iterator[_Purchase]:
    """Set the inputs of the customer's own list, or else that of the price for staying, and yield each purchase."""
    if not inputs.purchases:
        inputs.set("stay_hardware", inputs.costs.refresh_net)
        yield _Purchase("stay_hardware", "refresh_month", inputs.whole("refresh_month"))
        return
    for number, item in enumerate(inputs.costs.today, start=1):
        if item.once_net:
            inputs.set(f"item{number}_once", item.once_net)
            inputs.set(f"item{number}_due", item.in_year)
            yield _Purchase(f"item{number}_once", f"12 * item{number}_due - 12", MONTHS_PER_YEAR * (item.in_year - 1))


def _describe_purchase(inputs: CaseInputs, purchase: _Purchase) -> Text:
    amount = inputs.rounded(purchase.name)
    if not purchase.wait_months:
        return Text("If you stay, you buy hardware for {amount:number} now.", amount=amount)
    life = MONTHS_PER_YEAR * inputs.whole("life")
    bought = Text("If you stay, you buy hardware for {amount:number} in {n:month|months}.")
    if _is_due_date_assumed(inputs):
        bought = Text("If you stay, we assume that you buy hardware for {amount:number} in {n:month|months}.")
    note = Text(
        "{purchase} At the end, it has {early} more of its {life:month|months} of life left than if bought "
        "now, so we credit that share.",
        purchase=bought.filled(amount=amount, n=purchase.wait_months),
        early=min(purchase.wait_months, inputs.whole("months"), life),
        life=life,
    )
    return _with_late_purchase(note, purchase.wait_months, inputs)


def _is_due_date_assumed(inputs: CaseInputs) -> bool:
    return inputs.costs.refresh_on is None and not inputs.purchases


def _with_late_purchase(note: Text, wait_months: int, inputs: CaseInputs) -> Text:
    """Add why staying has an amount for a purchase after the period."""
    months = inputs.whole("months")
    left = MONTHS_PER_YEAR * inputs.whole("life") - months
    if wait_months <= months or left <= 0:
        return note
    text = Text(
        "{note} The purchase falls after this period. We count the rest because the offered hardware then still "
        "lasts {n:month|months}."
    )
    return text.filled(note=note, n=left)


def describe_assumed_purchase(inputs: CaseInputs) -> Text | None:
    """Return the condition on the hardware under which the saving holds; None if no side buys any."""
    months = inputs.value("refresh_month")
    due = Text("We assume that new hardware is due in {day:month} anyway.", day=inputs.refresh_date)
    if inputs.purchases:
        return Text("Staying would need new hardware too.")
    if inputs.costs.refresh_net:
        # A price says nothing about the date, and a date after the period must not be left out.
        needs_date = _is_due_date_assumed(inputs) or months > inputs.value("months")
        return due if months and needs_date else Text("Staying would need new hardware too.")
    if has_entered_refresh(inputs):
        return Text("Staying needs no new hardware.")
    if inputs.offer.design.has_nodes and not inputs.offer.design.storage.specified:
        return Text("We assume that moving needs no new storage, and that you would buy any offered hardware anyway.")
    if not inputs.value("hardware_once"):
        return None
    if inputs.offer.design.keeps_servers:
        return Text("We assume that you would buy the offered hardware sooner or later anyway.")
    if not months:
        return Text("New hardware is due anyway.")
    return due
