"""Running costs of the existing servers that are kept, and the assumptions made about them."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.model.inputs.site_settings import branch_count
from wizard.model.parts.node_group import existing_servers_of
from wizard.model.parts.servers import without_servers
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text


def retires_servers(offer: Offer) -> bool:
    """Return whether any of the existing servers is not part of the offered design."""
    existing = offer.project.existing
    clusters = offer.design.configuration.clusters
    kept = existing_servers_of(group for cluster in clusters for group in (*cluster.groups, cluster.tie_breaker))
    return bool(existing.retire or without_servers(existing.servers, kept))


def kept_server_watts(offer: Offer) -> int | None:
    """Return the power draw of the kept servers; None if none are kept or the draw of any is unknown."""
    if not offer.design.keeps_servers:
        return None
    project = offer.project
    kept = [
        (group.count * branch_count(project, cluster.site), group.server)
        for cluster in offer.design.configuration.clusters
        for group in cluster.groups
        if group.owned
    ]
    if project.offer.costs.today_watts is not None and not retires_servers(offer):
        return project.offer.costs.today_watts
    draws = [count * server.typical_watts for count, server in kept if server and server.typical_watts]
    return sum(draws) if kept and len(draws) == len(kept) else None


def kept_server_assumptions(offer: Offer, watts: int | None) -> Iterator[Text]:
    """Yield notes on which costs of the kept servers are included."""
    if not offer.design.keeps_servers:
        return
    costs = offer.project.offer.costs
    until = offer.lasts_until
    if watts is None:
        yield Text("The power draw of the retained servers is unknown; their energy costs are not included.")
    else:
        yield Text("The retained servers are included at {watts} W.", watts=watts)
    if costs.kept_support_net is None:
        yield Text("Their support costs are unknown and not included.")
    yield Text("Their replacement and their existing subscriptions are not included.")
    if until is not None and (until.year - costs.years, until.month) < (offer.date.year, offer.date.month):
        yield Text(
            "From {month}, growth exceeds the capacity offered; the resulting cost is not included in this comparison.",
            month=f"{until:%m/%Y}",
        )
    if offer.lacking is not None:
        yield offer.lacking
