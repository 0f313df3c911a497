"""What a design gives up to meet the budget, in the seller's words."""

from __future__ import annotations

from wizard.model.inputs.standard import StandardRule
from wizard.model.labels.names import abbreviate_names, join_with_and
from wizard.model.results.assessment import BudgetTradeOffs
from wizard.model.results.design import Design
from wizard.model.values.text import Text

DATA_LOSS = Text("possible data loss (RPO) if a node fails")
_NO_BACKUP_COPY = Text("no copy of the backups at the second site")
TRADE_OFF_PHRASES: dict[StandardRule, Text] = {
    "subscription": Text("less support"),
    "memory": Text("slower memory"),
    "bays": Text("less room for more drives"),
    "drives": Text("cheaper drives"),
    "restore": Text("a slower restore"),
    "switches": Text("simpler switches"),
    "servers": Text("simpler servers"),
    "zfs": Text("hardware RAID instead of ZFS"),
    "array": Text("a single storage system with little reserve"),
    "capacity": Text("less spare storage"),
    "headroom": Text("less headroom in the servers"),
    "cards": Text("no second network card"),
    "processors": Text("slower processors"),
    "nodes": Text("fewer nodes or a cheaper topology"),
    "ports": Text("a slower network"),
}


def describe_trade_offs(
    design: Design, budget_trade_offs: BudgetTradeOffs | None, *, meets_budget: bool = True
) -> Text | None:
    """Return what the budget takes from a design. Kept hardware has no ``budget_trade_offs`` to compare with.

    ``meets_budget`` is false if the trade-offs do not suffice, or if the budget would not need them.
    """
    trade_offs = list_trade_offs(design, budget_trade_offs)
    if not trade_offs:
        return None
    if not meets_budget:
        return Text("To lower the price: {what}.", what=join_with_and(trade_offs))
    return Text("To meet the budget: {what}.", what=join_with_and(trade_offs))


def list_trade_offs(
    design: Design, budget_trade_offs: BudgetTradeOffs | None, *, gravest_first: bool = False
) -> list[Text]:
    """Return each thing that the budget takes from a design, as a phrase. A loss of data always comes first."""
    rules = {deviation.rule for deviation in design.deviations if deviation.cause == "budget"}
    given_up = {rule: text for rule, text in TRADE_OFF_PHRASES.items() if rule in rules}
    if "array" in rules:
        given_up["array"] = _describe_array(design, budget_trade_offs)
    copy = [_NO_BACKUP_COPY] if design.backup_copy == "dropped" else []
    # The stored results of earlier releases record the loss of data only in the relaxation.
    loses_data = design.replicates_for_budget or (budget_trade_offs is not None and budget_trade_offs.allows_data_loss)
    data_loss = [describe_data_loss(design)] if loses_data else []
    if budget_trade_offs is not None:
        full = budget_trade_offs.standard_design
        if "drives" in rules and has_slower_drives(design, full):
            given_up["drives"] = Text("SATA instead of NVMe drives")
        if "nodes" in rules and design.node_count < full.node_count:
            fewer = Text("{n:node|nodes} instead of {before}")
            if design.per_site:
                fewer = Text("{n:node|nodes} in all instead of {before}")
            given_up["nodes"] = fewer.filled(n=design.node_count, before=full.node_count)
        if "switches" in rules and not any(cluster.switch_sets for cluster in full.configuration.clusters):
            given_up["switches"] = Text("entry-level switches")
    if gravest_first:
        # The rules are listed in the order in which they yield. A single array also changes what a failure costs.
        array = [given_up.pop("array")] if "array" in given_up else []
        return [*data_loss, *array, *copy, *reversed(given_up.values())]
    return [*data_loss, *given_up.values(), *copy]


def describe_data_loss(design: Design) -> Text:
    """Return the trade-off of replication, with the sites that it affects unless those are all."""
    names = [site.as_cluster().name for site in design.sites_losing_data]
    if not names:
        return DATA_LOSS
    return Text("possible data loss (RPO) if a node fails at {sites}", sites=abbreviate_names(names))


def _describe_array(design: Design, budget_trade_offs: BudgetTradeOffs | None) -> Text:
    """Name the storage system that the budget leads to. Leaving Ceph is more than a simpler model."""
    clusters = [cluster for cluster in design.configuration.clusters if cluster.array is not None]
    text = TRADE_OFF_PHRASES["array"]
    if any(cluster.array and cluster.array.chassis.part.grade != "data-centre" for cluster in clusters):
        text = Text("a single entry-level storage system")
    full = () if budget_trade_offs is None else budget_trade_offs.standard_design.clusters
    with_ceph = {cluster.key for cluster in full if cluster.design.storage.is_ceph}
    if any(cluster.key in with_ceph for cluster in clusters):
        return Text("{storage} instead of Ceph", storage=text)
    return text


def has_slower_drives(design: Design, other: Design) -> bool:
    """Return whether a design keeps its VMs on SATA drives, and the other one on NVMe."""
    return _flash_kinds(other) == {"nvme"} and _flash_kinds(design) == {"sata-ssd"}


def _flash_kinds(design: Design) -> set[str]:
    kinds: set[str] = set()
    if design.configuration.clusters:
        for group in design.main_configuration.groups:
            kinds.update(drives.part.kind for pool in group.pools for drives in pool.drives)
    return kinds - {"hdd"}
