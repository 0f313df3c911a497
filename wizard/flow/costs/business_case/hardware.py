"""The hardware line: the offered hardware, against the same at a later date or against an entered price."""

from __future__ import annotations

from decimal import Decimal
from typing import Final

from wizard.flow.costs.business_case.inputs import CaseInputs
from wizard.flow.costs.current_hosts import kept_hosts
from wizard.flow.costs.schedule import RowPlan, once
from wizard.model.labels.names import join_texts
from wizard.model.values.money import round_to_whole
from wizard.model.values.text import Text
from wizard.model.values.units import MONTHS_PER_YEAR

EARLY_SHARE: Final = "min(refresh_month, months) / (12 * life)"
"""The share of a purchase's service life that passes before today's hardware is due."""


def early_months(inputs: CaseInputs) -> int:
    """Return the months of the period that pass before today's hardware is due."""
    return min(inputs.whole("refresh_month"), inputs.whole("months"))


def has_entered_refresh(inputs: CaseInputs) -> bool:
    """Return whether the user has entered what staying would buy."""
    return inputs.costs.refresh_net is not None or bool(inputs.purchases)


def hardware_line(inputs: CaseInputs) -> RowPlan:
    """Return the hardware of both sides; with an entered refresh, each side's price for the months that it is used."""
    kept = sum(host.count * host.cores for host in kept_hosts(inputs.offer))
    inputs.set_share("kept_share", kept, sum(cluster.cores for cluster in inputs.clusters))
    if kept and inputs.value("refresh_month") < inputs.value("months"):
        inputs.exclusions.append(Text("Replacing the kept servers is not counted, since it falls due either way."))
    if has_entered_refresh(inputs):
        return _compared_hardware(inputs)
    # The backup's hardware is only bought early if today's backup is part of the comparison.
    early = ["servers_once", "backup_once"] if inputs.has_backup_cost else ["servers_once"]
    early_net = sum(map(inputs.rounded, early))
    note = Text("We assume the same price if you stay.")
    if early_net and early_months(inputs):
        note = Text(
            "If you stay, we assume that you buy the same {n:month|months} later. Hardware lasts {life:month|months}, "
            "so we deduct {n}/{life} of {amount:number}, {what}.",
            what=Text("its price without a UPS") if inputs.has_backup_cost else Text("its price without backup or UPS"),
            n=early_months(inputs),
            life=MONTHS_PER_YEAR * inputs.whole("life"),
            amount=early_net,
        )
    staying = [once("hardware_once"), *(once(f"-{name} * {EARLY_SHARE}") for name in early)]
    return RowPlan("hardware", Text("New hardware"), staying, [once("hardware_once")], note)


def _compared_hardware(inputs: CaseInputs) -> RowPlan:
    life = MONTHS_PER_YEAR * inputs.whole("life")
    months = inputs.whole("months")
    purchases = []  # the input of each amount, and the formula and value of the months before it is bought
    if inputs.purchases:
        for number, item in enumerate(inputs.costs.today, start=1):
            if item.once_net:
                inputs.set(f"item{number}_once", item.once_net)
                inputs.set(f"item{number}_due", item.in_year)
                before = MONTHS_PER_YEAR * (item.in_year - 1)
                purchases.append((f"item{number}_once", f"(12 * item{number}_due - 12)", before))
    else:
        inputs.set("stay_hardware", inputs.costs.refresh_net)
        purchases.append(("stay_hardware", "refresh_month", inputs.whole("refresh_month")))
    # What the offer keeps, leaves behind or gives up is not replaced by it.
    replaced = "max(1 - kept_share - old_share - dropped_share, 0)"
    staying = []
    terms = []
    for name, formula, before in purchases:
        staying.append(once(f"{name} * {replaced} * max(months - {formula}, 0) / (12 * life)", f"{formula} + 1"))
        terms.append(_describe_use(inputs.value(name), max(months - before, 0), life))
    avoided = join_texts(terms, " + ")
    if not_replaced := min(sum(inputs.value(name) for name in ("kept_share", "old_share", "dropped_share")), 1):
        text = Text("{amounts} (less {share:exact} % that this offer does not replace)")
        avoided = text.filled(amounts=avoided, share=100 * not_replaced)
    offered = _describe_use(inputs.value("hardware_once"), months, life)
    note = Text("{staying} if you stay, {moving} if you move", staying=avoided, moving=offered)
    design = inputs.offer.design
    if design.uses_owned_storage or design.backup is None:
        text = Text("The entered refresh counts in full, even if it covers storage or backup that this offer lacks.")
        inputs.notes.append(text)
    return RowPlan("hardware", Text("New hardware"), staying, [once("hardware_once * months / (12 * life)")], note)


def _describe_use(net: Decimal | int, months: int, life: int) -> Text:
    return Text("{amount:number} × {n} ÷ {life:month|months}", amount=round_to_whole(Decimal(net)), n=months, life=life)


def describe_assumed_purchase(inputs: CaseInputs) -> Text | None:
    """Return the condition on the hardware under which the saving holds; None if no side buys any."""
    months = inputs.value("refresh_month")
    if has_entered_refresh(inputs):
        return Text("We count new hardware only for the months in which it is used.")
    if inputs.offer.design.has_nodes and not inputs.offer.design.storage.specified:
        return Text("We assume that moving needs no new storage, and that you would buy any offered hardware anyway.")
    if not inputs.value("hardware_once"):
        return None
    if inputs.offer.design.keeps_servers:
        return Text("We assume that you would buy the offered hardware sooner or later anyway.")
    if not months:
        return Text("New hardware is due anyway.")
    return Text("We assume that new hardware is due in {day:month} anyway.", day=inputs.date_of(months))
