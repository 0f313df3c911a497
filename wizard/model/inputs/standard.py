"""Design standards: sets of rulebook limits within which the search looks for the lowest cost."""

from __future__ import annotations

from dataclasses import dataclass, field
from operator import not_
from typing import Annotated, Literal, NamedTuple, Self, get_args

from pydantic import Field

from wizard.model.values.input_model import InputModel
from wizard.model.values.text import Text

DesignStandard = Literal["economy", "standard", "performance"]
DESIGN_STANDARDS: tuple[DesignStandard, ...] = get_args(DesignStandard)
DEFAULT_STANDARD: DesignStandard = "standard"

StandardRule = Literal[
    "subscription",
    "memory",
    "bays",
    "drives",
    "restore",
    "switches",
    "servers",
    "zfs",
    "array",
    "capacity",
    "headroom",
    "cards",
    "processors",
    "nodes",
    "ports",
    "snapshots",
]
RETIRED_STANDARD_RULE: StandardRule = "snapshots"
"""Stored projects and revisions may still name it. Since Proxmox VE 9.3, shared LVM has supported snapshots."""
STANDARD_RULES: tuple[StandardRule, ...] = tuple(
    rule for rule in get_args(StandardRule) if rule != RETIRED_STANDARD_RULE
)
"""The rules of a standard, from the least important to the most."""

SubscriptionLevel = Literal["community", "basic", "standard", "premium"]
SUBSCRIPTION_LEVELS: tuple[SubscriptionLevel, ...] = get_args(SubscriptionLevel)
"""From the lowest level to the highest."""

STANDARD_LABELS: dict[DesignStandard, Text] = {
    "economy": Text("Economy"),
    "standard": Text("Standard"),
    "performance": Text("Performance"),
}

STANDARD_SUMMARIES: dict[DesignStandard, Text] = {
    "economy": Text("The lowest price, with little headroom and entry-level parts."),
    "standard": Text("Headroom after a failure, and parts that suit the size of the workload."),
    "performance": Text("More headroom, NVMe, fast cores and the fastest networks."),
}

STANDARD_RULE_LABELS: dict[str, Text] = {
    "subscription": Text("Subscription level"),
    "memory": Text("Memory channels"),
    "bays": Text("Large drives and free bays"),
    "drives": Text("Drive class"),
    "restore": Text("Restore time"),
    "switches": Text("Switch class"),
    "servers": Text("Server class"),
    "zfs": Text("ZFS on single nodes"),
    "array": Text("Storage system class"),
    "capacity": Text("Storage headroom"),
    "headroom": Text("Headroom"),
    "cards": Text("Ports on two cards"),
    "processors": Text("Processor class"),
    "nodes": Text("Cluster size"),
    "ports": Text("Port speeds"),
    "snapshots": Text("Fully supported snapshots"),
}


class TradeOffs(NamedTuple):
    """What a design gives up: the rules that have a lower standard's limits. One in both lists has economy's."""

    to_economy: tuple[StandardRule, ...] = ()
    to_standard: tuple[StandardRule, ...] = ()
    allows_data_loss: bool = False
    """Whether the assumed RPO of 0 yields too, so that replication is proposed."""
    drops_backup_copy: bool = False
    """Whether the second site goes without the assumed copy of the backups."""

    def level_of(self, rule: StandardRule) -> DesignStandard | None:
        """Return the standard to which a rule is lowered, if it is."""
        if rule in self.to_economy:
            return "economy"
        return "standard" if rule in self.to_standard else None


NO_TRADE_OFFS = TradeOffs()


class StoredTradeOffs(InputModel):
    """The fields under which a file stores the trade-offs of a budget."""

    waived: Annotated[tuple[StandardRule, ...], Field(max_length=20)] = Field(default=(), exclude_if=not_)
    """The rules that have the limits of ``economy``."""
    reduced: Annotated[tuple[StandardRule, ...], Field(max_length=20)] = Field(default=(), exclude_if=not_)
    """The rules that have the limits of ``standard``."""
    allows_data_loss: bool = Field(default=False, exclude_if=not_)
    """Whether the assumed RPO of 0 is given up."""
    drops_backup_copy: bool = Field(default=False, exclude_if=not_)
    """Whether the assumed copy of the backups is dropped."""

    @property
    def trade_offs(self) -> TradeOffs:
        """The stored trade-offs."""
        return TradeOffs(self.waived, self.reduced, self.allows_data_loss, self.drops_backup_copy)

    def with_trade_offs(self, trade_offs: TradeOffs) -> Self:
        """Return the record with these trade-offs."""
        fields = {
            "waived": trade_offs.to_economy,
            "reduced": trade_offs.to_standard,
            "allows_data_loss": trade_offs.allows_data_loss,
            "drops_backup_copy": trade_offs.drops_backup_copy,
        }
        return self.model_copy(update=fields)


@dataclass(frozen=True, slots=True)
class Deviation:
    """A rule of the design standard that a design does not meet."""

    rule: StandardRule
    text: Text
    """What the design has, and what the standard asks for."""
    cause: Literal["waived", "budget"] | None = None
    """Whether the user waived the rule or the budget relaxed it; null if pins, hardware or catalogue prevent it."""
    lowered_to: DesignStandard | None = None
    """If there is a cause: the standard whose limit the design keeps instead."""
    is_pinned: Annotated[bool, Field(exclude=True)] = False
    """Whether a pin or the vendor's range of parts forces it, so that it does not count against the topology."""
    sites: Annotated[tuple[int, ...], Field(exclude=True)] = field(default=(), compare=False)
    """The indices of the clusters that ``text`` names; empty if it concerns the whole design."""
    is_of_backup: Annotated[bool, Field(exclude=True)] = field(default=False, compare=False)
    """Whether it concerns the backup, and not the nodes."""

    @property
    def fact(self) -> Text:
        """What the design has, without the standard's advice and without the clusters in ``sites``."""
        text = dict(self.text.values)["text"] if self.sites else self.text
        return _without_advice(text)


class Advised(NamedTuple):
    """The two halves of a deviation's sentence. An offer prints only the first, so as not to argue with itself."""

    fact: Text
    advice: Text

    def filled(self, **values: object) -> Text:
        """Return the whole sentence."""
        return Text("{fact}; {advice}.", fact=self.fact.filled(**values), advice=self.advice.filled(**values))


def _without_advice(text: Text) -> Text:
    values = dict(text.values)
    if "advice" in values:
        return Text("{text}.", text=values["fact"])
    if isinstance(values.get("text"), Text):  # It has a prefix, such as the name of a pool.
        return text.filled(text=_without_advice(values["text"]))
    return text
