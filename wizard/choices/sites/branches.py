"""What a line of branches gets and costs, from the records that the offer prints."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from decimal import Decimal

from wizard.documents.drawings.system.words import describe_drives
from wizard.model.labels.names import join_texts, join_with_and, lost_time
from wizard.model.results.design import ClusterDesign, Design
from wizard.model.results.design_names import cluster_headline
from wizard.model.results.server_failure import ServerFailure
from wizard.model.sales.offer import Offer
from wizard.model.values.money import ZERO
from wizard.model.values.text import Text


def clusters_at(design: Design, names: Collection[str]) -> list[ClusterDesign]:
    """Return the clusters and single nodes of some sites."""
    return [cluster for cluster in design.clusters if cluster.site in names]


def _count_sites(clusters: Sequence[ClusterDesign]) -> int:
    return sum({cluster.site: cluster.count for cluster in clusters}.values())


def describe_branch_hardware(design: Design, names: Collection[str]) -> Text | None:
    """Return the nodes of one branch as a sentence."""
    clusters = clusters_at(design, names)
    if not clusters:
        return None
    is_single = _count_sites(clusters) == 1
    text = Text("The branch gets {nodes}.") if is_single else Text("Each branch gets {nodes}.")
    if any(nodes.owned for cluster in clusters for nodes in cluster.nodes if nodes.role == "compute"):
        text = Text("Each branch has {nodes}. Existing servers are reused.")
        if is_single:
            text = Text("The branch has {nodes}. Existing servers are reused.")
    nodes = _describe_nodes(clusters[0], design) if len(clusters) == 1 else _summarise_nodes(clusters)
    text = text.filled(nodes=nodes)
    standby = design.standby
    if standby is not None and standby.mirrors_rbd and any(link.site in names for link in standby.links):
        return join_texts((text, Text("Mirroring its VMs to the standby site requires Ceph.")), " ")
    return text


def _describe_nodes(cluster: ClusterDesign, design: Design) -> Text:
    kinds = [nodes for nodes in cluster.nodes if nodes.role == "compute"]
    if len(kinds) != 1:
        return cluster_headline(cluster.design)
    nodes = kinds[0]
    parts = [Text("{n:core|cores}", n=nodes.cores), Text("{size:size}", size=nodes.memory_bytes)]
    parts += describe_drives(nodes.drives, design)
    text = Text("1 node with {parts}") if nodes.count == 1 else Text("{n:node|nodes}, each with {parts}", n=nodes.count)
    return text.filled(parts=join_with_and(parts))


def _summarise_nodes(clusters: Sequence[ClusterDesign]) -> Text:
    counts = dict.fromkeys((cluster.site for cluster in clusters), 0)
    for cluster in clusters:
        counts[cluster.site] += cluster.design.node_count
    headlines = {cluster_headline(cluster.design) for cluster in clusters}
    if len(headlines) == 1 and len(counts) == len(clusters):
        return headlines.pop()
    fewest = min(counts.values())
    most = max(counts.values())
    if fewest == most:
        return Text("{n:node|nodes}", n=most)
    return Text("{fewest} to {most:node|nodes}", fewest=fewest, most=most)


def describe_branch_loss(design: Design, names: Collection[str], *, asks_for_restart: bool) -> Text | None:
    """Return the data loss of a restart, or why the hardware is not what the tick suggests."""
    designs = [cluster.design for cluster in clusters_at(design, names)]
    restarting = [cluster for cluster in designs if ServerFailure.of(design, [cluster]).restarts]
    if not restarting:
        if any(cluster.recovery.manual_restart for cluster in designs):
            return Text("If a server fails, an administrator starts its VMs on another one.")
        return Text("This design provides no automatic restart here.") if designs and asks_for_restart else None
    failure = ServerFailure.of(design, restarting)
    if len(restarting) < len(designs):
        return Text("Only some of the VMs restart automatically. For those: {loss}", loss=failure.data_loss)
    if failure.lost_minutes is None:
        return failure.data_loss
    if failure.lost_minutes:
        return Text("If a server fails, up to {time} of changes may be lost.", time=lost_time(failure.lost_minutes))
    return Text("If a server fails, no saved data is lost.")


def describe_branch_outage(design: Design, names: Collection[str]) -> Text | None:
    """Return the downtime and the data loss if a server of these branches fails, as the offer states them."""
    designs = [cluster.design for cluster in clusters_at(design, names)]
    if not designs:
        return None
    failure = ServerFailure.of(design, designs)
    return join_texts((failure.work_stops, failure.data_loss), " ")


def price_per_branch(offer: Offer, name: str) -> Decimal:
    """Return the sum of the offer's items for one branch over the term, before an overall discount."""
    lines = [line for line in offer.lines if line.location == name and line.counted]
    # Without a head office, the first of several branches also houses what they share, such as the backup server.
    branches = max((line.location_count for line in lines), default=1)
    total = ZERO
    for line in lines:
        if line.location_count == branches:
            total += line.net * offer.years if line.per == "year" else line.net
    return total / branches


def describe_branch_price(offer: Offer, names: Collection[str]) -> Text | None:
    """Return the price of one branch, or the range of prices if the branches differ."""
    clusters = clusters_at(offer.design, names)
    prices = [round(price_per_branch(offer, cluster.site or "")) for cluster in clusters]
    if not any(prices):
        return None
    text = Text("{n:number} {currency}", n=max(prices), currency=offer.currency)
    if min(prices) < max(prices):
        text = Text("{lowest:number} to {price}", lowest=min(prices), price=text)
    if _count_sites(clusters) > 1:
        text = Text("{price} per branch", price=text)
    has_discount = offer.discounts or any(group.discounts for group in offer.groups)
    return Text("{price} before discount", price=text) if has_discount else text
