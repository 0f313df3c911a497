"""Pseudonymise a project so that it can be shared and still yields the same design.

Roles, sizes and relations are preserved: a guest is named after its role, and equal names get the same pseudonym. Only
the fields listed here are copied, so a field added later cannot leak by default.
"""

from __future__ import annotations

from collections import Counter
from typing import Final

from wizard.inventory.reading.os_names import guess_role
from wizard.model.imported.guest_software import is_windows_server
from wizard.model.inputs.offer_terms import OfferTerms
from wizard.model.inputs.project import Customer, Project
from wizard.model.inputs.pseudonyms import NameKey
from wizard.model.parts.renaming import Renamer, rename_server, renamed_place
from wizard.persistence.hardware import bundled_hardware
from wizard.project.stored_names import rename_inventory, rename_label, rename_options, rename_stored_hardware

_COPIED_FIELDS: Final = frozenset(
    {
        "format",
        "inventory",
        "clusters",
        "licences",
        "availability",
        "existing",
        "backup",
        "budget",
        "preferences",
        "configuration",
        "automatic",
        "kept_for",
        "hand_changes",
        "options",
        "unnamed_designs",
        "comparison",
        "air_gapped",
        "own_mirror_host",
        "mail_gateways",
        "own_mail_gateway_hosts",
        "rules",
        "catalogue_currency",
        "survey",
        "unknown",
    }
)
"""Project fields that are carried over to the pseudonymised project."""


def pseudonymise_project(project: Project) -> tuple[Project, NameKey]:
    """Return the project without names, vendor prices or sent offers, and the key to its pseudonyms."""
    numbers: Counter[str] = Counter()
    pseudonyms: dict[tuple[str, str], str] = {}

    def rename(kind: str, name: str) -> str:
        if not name:
            return name
        if kind == "quote":  # a note may cite a site, cluster or file
            kind = next((other for other in ("site", "cluster", "file") if (other, name) in pseudonyms), kind)
        if (kind, name) not in pseudonyms:
            prefix = guess_role(name) if kind == "guest" else kind
            numbers[prefix] += 1
            pseudonyms[kind, name] = f"{prefix}-{numbers[prefix]} {_kept_part(kind, name)}".strip()
        return pseudonyms[kind, name]

    terms = OfferTerms(self_assessment=project.offer.self_assessment, currency=project.offer.currency)
    fields = {name: getattr(project, name) for name in project.model_fields_set & _COPIED_FIELDS}
    stripped = Project(
        **fields, workload=project.workload, sites=project.sites, site_links=project.site_links, offer=terms
    )
    customer = Customer(language=project.customer.language, country=project.customer.country)
    renamed = rename_all(stripped.model_copy(update={"customer": customer}), rename)
    names = {pseudonym: name for (_, name), pseudonym in pseudonyms.items()}
    return renamed, NameKey(names=names, title=project.title, customer=project.customer)


def _kept_part(kind: str, name: str) -> str:
    """Return the part of a name that sizing depends on: a server's model, or that a system needs licences."""
    if kind == "server":
        return bundled_hardware().model_name(name)
    return "Windows Server" if kind == "system" and is_windows_server(name) else ""


def restore_names(project: Project, key: NameKey) -> Project:
    """Replace a project's pseudonyms with the real names, keeping any other changes made to it."""
    entered = project.customer.model_dump(exclude_defaults=True)
    customer = (key.customer or Customer()).model_copy(update=entered)
    named = project.model_copy(update={"title": project.title or key.title, "customer": customer})
    return rename_all(named, lambda _, name: key.names.get(name, name))


def rename_all(project: Project, rename: Renamer) -> Project:
    """Return the project with other names for its VMs, sites, servers and options."""
    workload = project.workload
    groups = tuple(
        group.model_copy(
            update={
                "name": rename("guest", group.name),
                "members": tuple(rename("guest", name) for name in group.members),
                **renamed_place(group, rename),
                "apart": rename_label(group.apart, rename),
            }
        )
        for group in workload.groups
    )
    obstacles = tuple(
        obstacle.model_copy(update={"guests": tuple(rename("guest", name) for name in obstacle.guests)})
        for obstacle in workload.obstacles
    )
    links = tuple(
        link.model_copy(update={"between": tuple(rename("site", name) for name in link.between)})
        for link in project.site_links
    )
    servers = tuple(rename_server(server, rename) for server in project.existing.servers)
    existing = project.existing
    datastores = tuple(store.model_copy(update=renamed_place(store, rename)) for store in existing.datastores)
    storage = tuple(array.model_copy(update=renamed_place(array, rename)) for array in existing.storage)
    clusters = tuple(
        cluster.model_copy(
            update={"name": rename("cluster", cluster.name), "site": cluster.site and rename("site", cluster.site)}
        )
        for cluster in project.clusters
    )
    renamed = project.model_copy(
        update={
            "existing": existing.model_copy(update={"servers": servers, "datastores": datastores, "storage": storage}),
            "clusters": clusters,
            "workload": workload.model_copy(update={"groups": groups, "obstacles": obstacles}),
            "sites": tuple(site.model_copy(update={"name": rename("site", site.name)}) for site in project.sites),
            "site_links": links,
            "inventory": project.inventory and rename_inventory(project.inventory, rename),
        }
    )
    return rename_options(rename_stored_hardware(renamed, rename), lambda name: rename("option", name))
