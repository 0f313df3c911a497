"""What moving costs beside the hardware: the offer's fees and services, and the work that it lacks."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from decimal import Decimal

from wizard.model.sales.offer import OfferLine
from wizard.model.sales.offer_facts import sells_migration
from wizard.model.sales.running_costs import CostKey, Payment
from wizard.model.values.money import ZERO, round_to_whole
from wizard.model.values.text import Text
from wizard.offer.business_case.inputs import CaseInputs, describe_yearly
from wizard.offer.business_case.schedule import RowPlan, once, yearly
from wizard.offer.scope.services import (
    default_day_rate,
    estimate_service_days,
)
from wizard.persistence.rulebook import bundled_rulebook


def _set_subscriptions(inputs: CaseInputs, name: str, product: str) -> None:
    """Set an input to one product's share of the subscriptions, which has its share of their discounts."""
    lines = [
        line for line in inputs.offer.lines if line.group == "subscriptions" and line.counted and line.per == "year"
    ]
    own = [line for line in lines if product in line.part and line.net]
    net = ZERO
    if own:
        whole = sum((line.net for line in lines), ZERO)
        net = inputs.value("subscriptions_year") * sum((line.net for line in own), ZERO) / whole
    inputs.set_sold(name, net, tuple(line.position for line in own))


def fee_lines(inputs: CaseInputs) -> Iterator[RowPlan]:
    """Yield the offer's yearly prices, apart from licences. Staying pays the same for what is no hypervisor."""
    _set_subscriptions(inputs, "backup_subscriptions", "pbs")
    _set_subscriptions(inputs, "mail_subscriptions", "pmg")
    months = inputs.whole("months")

    backup = [yearly("backup_subscriptions"), yearly("backup_year")]
    rate = describe_yearly(months, inputs.value("backup_subscriptions") + inputs.value("backup_year"))
    yield _offered_line("fees", Text("Backup fees"), backup, rate, is_equal=not inputs.has_backup_cost)
    yield _other_fees_line(inputs)

    others = inputs.value("backup_subscriptions") + inputs.value("mail_subscriptions")
    rate = describe_yearly(months, inputs.value("subscriptions_year") - others)
    if one_off := inputs.rounded("subscriptions_once"):
        rate = Text("{yearly} and {amount:number} once", yearly=rate, amount=one_off)
    payments = [yearly("subscriptions_year - backup_subscriptions - mail_subscriptions"), once("subscriptions_once")]
    is_paid_today = inputs.platform == "proxmox" and "renewal" not in inputs.values and not inputs.has_yearly_rows
    yield _offered_line("subscriptions", Text("Proxmox VE"), payments, rate, is_equal=is_paid_today)


def _offered_line(key: CostKey, title: Text, payments: Sequence[Payment], rate: Text, *, is_equal: bool) -> RowPlan:
    if is_equal:
        return RowPlan(key, title, payments, payments, Text("{rate}; we assume the same if you stay.", rate=rate))
    return RowPlan(key, title, moving=payments, note=rate)


def _other_fees_line(inputs: CaseInputs) -> RowPlan:
    """Return support and Mail Gateway. If today's support is known, staying pays that instead."""
    title = Text("Support and other fees")
    mail = yearly("mail_subscriptions")
    payments = [mail, yearly("upkeep_year")]
    rate = describe_yearly(inputs.whole("months"), inputs.value("upkeep_year") + inputs.value("mail_subscriptions"))
    if inputs.has_support_cost:
        text = Text("{rate}; if you stay, the support starts {n:month|months} later.")
        note = text.filled(rate=rate, n=inputs.whole("refresh_month"))
        return RowPlan("support", title, [mail, yearly("upkeep_year", "refresh_month + 1")], payments, note)
    if inputs.is_listed("support"):
        return RowPlan("support", title, [mail], payments, rate)
    return _offered_line("support", title, payments, rate, is_equal=True)


def services_line() -> RowPlan:
    """Return all offered services."""
    return RowPlan("services", Text("Services"), moving=[once("services_once")], note=Text("As offered"))


def migration_lines(inputs: CaseInputs) -> Iterator[RowPlan]:
    """Yield the work that the offer lacks, as entered or estimated."""
    offer = inputs.offer
    entered = inputs.costs.migration_net
    rules = bundled_rulebook().with_changes(offer.project.rules)
    days = sum(estimate_service_days(offer.project, offer.design.configuration, rules).values(), ZERO)
    if entered is None and (not days or sells_migration(offer)):
        return
    rate = default_day_rate(offer, None, rules)
    headings = inputs.values["services_once"].headings
    covered = round(_list_net(line for line in offer.lines if line.group in headings), -2)
    inputs.set("migration", entered, None if rate is None else max(rate * days - covered, ZERO))
    note = Text("Not part of this offer")
    if entered is None and rate is not None:
        note = Text("Not part of this offer; we estimate {n:day|days} at {rate:number}.")
        if covered:
            note = Text("Not part of this offer; our estimate for the work beyond the offered services.")
        note = note.filled(n=days, rate=round_to_whole(rate))
    yield RowPlan("migration", Text("Migration"), moving=[once("migration")], note=note)


def _list_net(lines: Iterable[OfferLine]) -> Decimal:
    """Return the one-off price before discounts, since a lower price leaves no more work to do."""
    counted = (line for line in lines if line.counted and line.per == "once")
    return sum((line.quantity * (line.list_net or line.unit_net) for line in counted), ZERO)
