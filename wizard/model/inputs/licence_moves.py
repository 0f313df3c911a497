"""Whether the Microsoft licences of the VMs that run today move with them, and the hosts that they license."""

from __future__ import annotations

from typing import NamedTuple, get_args

from wizard.model.inputs.licences import LicenceMove, Product, Software, product_of
from wizard.model.inputs.project import Project
from wizard.model.inputs.site_settings import branch_count, default_site_name, with_main_clusters
from wizard.model.parts.servers import ASSUMED_SOCKETS, Placed


class LicensedHosts(NamedTuple):
    """Identical hosts of today; ``cores`` are those of a whole one."""

    number: int
    sockets: int
    cores: int


class LicensedToday(NamedTuple):
    """An edition whose licences move, with the hosts on which it may run today; none if they are not known."""

    software: Software
    hosts: tuple[LicensedHosts, ...]


def licence_move(project: Project, product: Product) -> LicenceMove:
    """Return whether a product's licences move. A number of owned cores is the more exact answer, so it is ``no``."""
    licences = project.licences
    if any(cores for name, cores in licences.owned if name.startswith(product)):
        return "no"
    if stated := licences.windows_moves if product == "windows" else licences.sql_moves:
        return stated
    is_answered = product == "sql" and project.inventory is not None and project.inventory.choices.sql_server
    describes_today = project.existing.servers or project.existing.hypervisor or project.uses_inventory
    return "assumed" if describes_today and not (is_answered or licences.in_offer) else "no"


def open_licence_questions(project: Project) -> list[Product]:
    """Return the products that the VMs run, and of which it is only assumed that their licences move."""
    used = {product_of(software) for software in _software_in_use(project)}
    return [product for product in get_args(Product) if product in used and licence_move(project, product) == "assumed"]


def licensed_today(project: Project) -> tuple[LicensedToday, ...]:
    """Return the editions whose licences move."""
    moving = (used for used in _software_in_use(project) if licence_move(project, product_of(used)) != "no")
    return tuple(LicensedToday(software, _hosts_running(project, software)) for software in moving)


def _software_in_use(project: Project) -> list[Software]:
    return sorted({name for group in project.workload.groups if not group.disks_only for name in group.software})


def _hosts_running(project: Project, software: Software) -> tuple[LicensedHosts, ...]:
    """Return the hosts of each cluster that has VMs with some software, and those that stand in for them."""
    default_site = default_site_name(project)
    groups = with_main_clusters(project).workload.groups
    further = {group.cluster for group in groups}

    def place(item: Placed) -> tuple[str | None, str | None]:
        return item.site or default_site, item.cluster if item.cluster in further else None

    places = {place(group) for group in groups if software in group.software}
    places |= {(site.name, None) for site in project.sites if site.role != "branch" and site.name != default_site}
    return tuple(
        LicensedHosts(
            server.count * branch_count(project, server.site), server.sockets or ASSUMED_SOCKETS, server.cores
        )
        for server in project.existing.servers
        if place(server) in places
    )
