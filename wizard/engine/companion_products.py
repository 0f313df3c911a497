"""Optional products alongside the cluster: Offline Mirror for air-gapped sites, and Mail Gateway."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.engine.bill_item import BillItem
from wizard.engine.choice.search_cache import cheapest_subscription
from wizard.engine.demand.context import Context
from wizard.model.assessment import Finding, Level
from wizard.model.text import Text


def companion_items(context: Context) -> list[BillItem]:
    """Return the mail gateway subscriptions, if the catalogue has a price for the subscription level."""
    hosts, subscription = context.answers.mail_gateways, cheapest_subscription(context, "pmg")
    if not hosts or subscription is None:
        return []
    return [BillItem("subscriptions", subscription, hosts, Text("One subscription per mail gateway"), "year")]


def check_companion_products(context: Context) -> tuple[Finding, ...]:
    """Return findings on the air gap and mail gateways. Unknown prices are reported, never estimated."""
    return (*_check_offline_mirror(context), *_check_mail_gateway(context))


OFFLINE_LEVELS = ("standard", "premium")
"""Subscription levels with an offline key."""


def _check_offline_mirror(context: Context) -> Iterator[Finding]:
    answers, rules = context.answers, context.rules
    if not answers.air_gapped:
        return
    text = Text(
        "Air gap: Proxmox Offline Mirror delivers packages and keys to the machines. Its own key is not included: ask "
        "sales@proxmox.com for the price; it may be free if most hosts have Standard or Premium."
    )
    yield context.finding(Level.ADVICE, "mirror.levels", text)
    text = Text(
        "Offline Mirror needs a Debian machine with Internet access and {storage:size} for Debian and Proxmox VE. The "
        "file systems of both the machine and the transfer medium must support hard links.",
        storage=rules.whole("mirror.storage"),
    )
    yield context.finding(Level.ADVICE, "mirror.storage", text)
    text = Text("Offline keys must be refreshed at least every {days:day|days}.", days=rules("mirror.refresh_days"))
    yield context.finding(Level.ADVICE, "mirror.refresh_days", text)
    if answers.subscription not in OFFLINE_LEVELS:
        text = Text(
            "Keys for machines without Internet access come with Standard and Premium: choose one of these levels, or "
            "ask Proxmox."
        )
        yield context.finding(Level.WARNING, "mirror.levels", text)


def _check_mail_gateway(context: Context) -> Iterator[Finding]:
    hosts, rules = context.answers.mail_gateways, context.rules
    if not hosts:
        return
    if cheapest_subscription(context, "pmg") is None:
        text = Text(
            "Mail gateways: {n}. This catalogue has no price for this subscription level. Request a price; it is not "
            "in the bill of materials.",
            n=hosts,
        )
        yield context.seller_warning("mail.keys_per_host", text, Text("Mail gateway subscriptions"))
    text = Text(
        "Each mail gateway is a machine or VM with {memory:size} of memory and redundant storage; if it runs "
        "as a VM, enter it with the other VMs.",
        memory=rules.whole("mail.memory"),
    )
    yield context.finding(Level.ADVICE, "mail.memory", text)
    if hosts == 1:
        text = Text(
            "Only one mail gateway: if it fails, mail is delayed until it is back. A second one in a cluster would "
            "provide failover."
        )
        yield context.finding(Level.ADVICE, "mail.keys_per_host", text)
