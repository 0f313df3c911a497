"""The subscriptions of a Proxmox VE cluster. A ``pvereport`` has the due date of its own node only."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Container, Iterator, Mapping, Sequence
from datetime import date
from typing import Final

from wizard.model.imported.cluster_report import Cluster, NodeSubscription
from wizard.model.inputs.held_subscriptions import HeldSubscriptions
from wizard.model.inputs.standard import SubscriptionLevel
from wizard.model.labels.names import abbreviate_names
from wizard.model.values.text import Text

SUBSCRIPTION_LEVELS: Final[Mapping[str, SubscriptionLevel]] = {
    "c": "community",
    "b": "basic",
    "s": "standard",
    "p": "premium",
}
_KEY_PREFIX: Final = re.compile(r"pve([1248])([cbsp])-")
"""The paid sockets and the level, as in “pve2s-”. The field ``sockets`` has those of the host instead."""


def read_subscription(node: str, fields: Mapping[str, str]) -> NodeSubscription | None:
    """Return what ``pvesubscription get`` says about a node; None if it has no key."""
    prefix = _KEY_PREFIX.match(fields.get("key", ""))
    if prefix is None:
        return None
    key = {"level": SUBSCRIPTION_LEVELS[prefix[2]], "sockets": int(prefix[1]), "count": 1}
    try:
        held = HeldSubscriptions.model_validate({**key, "due": date.fromisoformat(fields.get("nextduedate", ""))})
    except ValueError:
        held = HeldSubscriptions.model_validate(key)
    return NodeSubscription(node, held)


def merge_subscriptions(
    earlier: Sequence[HeldSubscriptions], cluster: Cluster, reported_before: Container[str] = ()
) -> tuple[HeldSubscriptions, ...]:
    """Return the rows with those of the reports; ``reported_before`` has the nodes of earlier imports.

    Earlier keys stay for the nodes that have no report now. Further ones may be those of another cluster, or a
    mistake, so they stay without being renewed.
    """
    reported = _reported_keys(cluster)
    if not reported:
        return tuple(earlier)
    levels = _levels_without_report(cluster)
    remaining = _without_superseded(earlier, reported, reported_before, len(levels))
    # Without a list of the nodes, nothing says that the earlier keys have no node.
    places = len(levels) if cluster.nodes else len(remaining)
    keys = [*reported.values(), *remaining[:places]]
    dated = [key for key in keys if key.due is not None]
    earliest = min(dated or keys, key=lambda key: key.due or date.max)
    for level in list(levels.values())[len(remaining) :]:
        keys.append(earliest.model_copy(update={"level": level, "assumed": earliest.due is not None, "renew": None}))
    decisions = {(row.level, row.due): row.renew for row in earlier if row.product == "pve"}
    counts = Counter(key.model_copy(update={"renew": decisions.get((key.level, key.due))}) for key in keys)
    counts.update(key.model_copy(update={"renew": False}) for key in remaining[places:])
    rows = [key.model_copy(update={"count": count}) for key, count in counts.items()]
    rows.sort(key=lambda row: (row.due or date.max, row.assumed))
    return (*rows, *(row for row in earlier if row.product != "pve"))


def _reported_keys(cluster: Cluster) -> dict[str, HeldSubscriptions]:
    """Return the key of each node. Of two reports of one node, that with the later date is the newer one."""
    by_date = sorted(cluster.subscriptions, key=lambda subscription: subscription.held.due or date.min)
    return {subscription.node: subscription.held for subscription in by_date}


def _levels_without_report(cluster: Cluster) -> dict[str, SubscriptionLevel]:
    subscribed = (node for node in cluster.nodes if node.level in SUBSCRIPTION_LEVELS)
    return {node.name: SUBSCRIPTION_LEVELS[node.level] for node in subscribed if node.name not in cluster.reported}


def _without_superseded(
    earlier: Sequence[HeldSubscriptions],
    reported: Mapping[str, HeldSubscriptions],
    reported_before: Container[str],
    other_nodes: int,
) -> list[HeldSubscriptions]:
    """Return each earlier key with a known date, except those that are reported again, be it in a later year."""
    keys = []
    for row in earlier:
        if row.product == "pve" and not row.assumed and row.due is not None:
            keys += [row.model_copy(update={"count": 1})] * row.count
    for node, key in reported.items():
        alike = [old for old in keys if _day_of_year(old) == _day_of_year(key)]
        if not alike:
            continue
        oldest = min(alike, key=lambda old: old.due or date.max)
        # The keys of a cluster often share their date, so an equal one may be that of another node.
        is_of_other_node = oldest.due == key.due and node not in reported_before and len(keys) <= other_nodes
        if not is_of_other_node:
            keys.remove(oldest)
    # Keys that differ from all reported ones are the least likely to belong to this cluster.
    kinds = {(key.level, key.sockets) for key in reported.values()}
    return sorted(keys, key=lambda old: ((old.level, old.sockets) not in kinds, old.renew is False))


def _day_of_year(key: HeldSubscriptions) -> tuple[int, int] | None:
    return None if key.due is None else (key.due.month, key.due.day)


def subscription_notes(cluster: Cluster) -> Iterator[Text]:
    """Yield the nodes whose due date is not known."""
    reported = _reported_keys(cluster)
    if unreadable := [node for node, key in reported.items() if key.due is None]:
        text = Text("the due date of the subscription cannot be read for {names}: enter it under Current setup")
        yield text.filled(names=abbreviate_names(unreadable))
    if any(key.due for key in reported.values()) and (assumed := list(_levels_without_report(cluster))):
        text = Text("the subscriptions of {names} are assumed to be due with the earliest: import their reports too")
        yield text.filled(names=abbreviate_names(assumed))
