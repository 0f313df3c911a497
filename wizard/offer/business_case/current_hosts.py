"""The hosts that the customer runs today, as the business case counts them."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from wizard.model.inputs.project import Project
from wizard.model.inputs.site_settings import branch_count
from wizard.model.parts.node_group import existing_servers_of
from wizard.model.parts.servers import Server
from wizard.model.results.current_clusters import CurrentCluster
from wizard.model.sales.offer import Offer
from wizard.model.values.units import MONTHS_PER_YEAR, months_between
from wizard.offer.defaults import running_defaults
from wizard.persistence.hardware import bundled_hardware
from wizard.project.planning_rules import project_rules


def hosts_of(cluster: CurrentCluster) -> list[Server]:
    """Return the hosts of all identical branches, with their looked-up age and sockets."""
    completed = map(bundled_hardware().completed, cluster.servers)
    return [host.model_copy(update={"count": host.count * cluster.count}) for host in completed]


def kept_hosts(offer: Offer) -> list[Server]:
    """Return the hosts that are part of the offered design."""
    return [
        _in_all_branches(host, offer.project, cluster.site)
        for cluster in offer.design.configuration.clusters
        for host in existing_servers_of((*cluster.groups, cluster.tie_breaker))
    ]


def _in_all_branches(host: Server, project: Project, site: str | None) -> Server:
    return host.model_copy(update={"count": host.count * branch_count(project, site)})


def months_left(hosts: Sequence[Server], on: date, max_age: int, assumed_age: int) -> int:
    """Return the average time until the hosts reach an age in years, or until their support ends if that is later."""

    def months(host: Server) -> int:
        age = assumed_age if host.year is None else on.year - host.year
        return max((max_age - age) * MONTHS_PER_YEAR, months_between(on, host.support_until or on), 0)

    if not hosts:
        return max(max_age - assumed_age, 0) * MONTHS_PER_YEAR
    return sum(host.count * months(host) for host in hosts) // sum(host.count for host in hosts)


def months_until(on: date, day: date) -> int:
    """Return the calendar month of a day, counting that of ``on`` as 1; 0 if the day has come."""
    return months_between(on, day) + 1 if day > on else 0


def months_until_due(servers: Sequence[Server], project: Project, on: date) -> int:
    """Return the months until servers are due; 0 if they already are."""
    costs = project.offer.costs
    if costs.refresh_on is not None:
        return months_until(on, costs.refresh_on)
    if purchases := [item for item in costs.today if item.once_net > 0]:
        largest = max(purchases, key=lambda item: item.once_net)
        return (largest.in_year - 1) * MONTHS_PER_YEAR
    defaults: Mapping[str, Any] = running_defaults()
    life = costs.life_years or project_rules(project).whole("meeting.age_years")
    hosts = [bundled_hardware().completed(server) for server in servers]
    months = months_left(hosts, on, life, defaults["host_age_years"])
    if servers and all(server.year for server in servers):
        return months
    return max(months, int(defaults["earliest_refresh_month"]))


def is_due_soon(servers: Sequence[Server], project: Project, on: date) -> bool:
    """Return whether servers are due too soon to be worth a reinstallation."""
    defaults: Mapping[str, Any] = running_defaults()
    return months_until_due(servers, project, on) <= int(defaults["replace_within_months"])
