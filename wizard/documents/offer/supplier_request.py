"""Reduce an offer to what a supplier needs in order to quote: the parts, without amounts and without the customer."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import replace

from wizard.model.inputs.offer_terms import KEPT_HEADING
from wizard.model.inputs.project import Customer
from wizard.model.results.bill import UNNAMED_SERVER
from wizard.model.results.design import Design
from wizard.model.sales.offer import PACKAGE_HEADING, BillGroup, Offer, OfferLine
from wizard.model.values.money import ZERO
from wizard.model.values.text import Language, Text

_SERVER_MODEL = re.compile(r"[^.]+ [A-Z-]*\d{3}[^.]*", re.IGNORECASE)
"""A product line and a model number, as in "ProLiant DL380 Gen10". A host name is one word."""


def supplier_request(offer: Offer, language: Language) -> Offer:
    """Return the offer with only its parts. Sites and clusters are numbered: their names may name the customer."""
    design = offer.design
    names = _numbered_names(design, language)
    term = Text("Please quote this quantity for each year of a term of {n:year|years}", n=offer.years).render(language)
    groups = (_requested_group(group, names, term) for group in offer.groups if group.key != PACKAGE_HEADING)
    customer = offer.project.customer
    project = offer.project.model_copy(
        update={"title": "", "customer": Customer(language=customer.language, country=customer.country)}
    )
    return replace(
        offer,
        project=project,
        sized=_with_numbered_sites(design, names),
        groups=tuple(group for group in groups if group.lines),
        once_net=ZERO,
        per_year_net=ZERO,
        total_net=ZERO,
        discounts=(),
        view="customer",
        at_cost=False,
        costing=None,
        work_scope=None,
    )


def _numbered_names(design: Design, language: Language) -> dict[str, str]:
    """Map the name of each location and further cluster to a neutral one, such as "Location 1"."""
    places = [location.name for location in design.locations]
    places += [site.site for site in design.per_site]
    names = {}
    for number, place in enumerate(dict.fromkeys(places), start=1):
        if place:
            names[place] = Text("Location {n}", n=number).render(language)
    further_clusters = dict.fromkeys(site.cluster for site in design.per_site if site.cluster)
    for number, cluster in enumerate(further_clusters, start=2):  # The main cluster has no name and is the first.
        names[cluster] = Text("Cluster {n}", n=number).render(language)
    return names


def _requested_group(group: BillGroup, names: Mapping[str, str], term: str) -> BillGroup:
    lines = tuple(_without_price(line, names, term) for line in group.lines if _is_ordered(line))
    return BillGroup(group.number, group.key, lines, ZERO, ZERO)


def _is_ordered(line: OfferLine) -> bool:
    """Return whether a line is a part to buy. Services, texts and estimates are the vendor's own business."""
    if line.is_array_support:  # Only its price is an estimate: the manufacturer sells it.
        return line.counted
    is_part = not (line.own or line.completes_server or line.group == KEPT_HEADING)
    return line.counted and line.priced and (is_part or line.goods)


def _without_price(line: OfferLine, names: Mapping[str, str], term: str) -> OfferLine:
    """Return a line without its amounts and notes. A yearly one says its ``term``, which only the total had shown."""
    if line.is_array_support:
        line = replace(line, text=Text("Support contract for the storage system"))
    line = _without_host_name(line)
    server = line.server
    if server is not None:
        server = replace(server, cluster=names.get(server.cluster or ""))
    return replace(
        line,
        unit_net=ZERO,
        net=ZERO,
        list_net=None,
        discount_percent=None,
        vat_percent=ZERO,
        note=term if line.per == "year" else "",
        location=_numbered_site(line.location, names),
        server=server,
    )


def _without_host_name(line: OfferLine) -> OfferLine:
    """Return a line without the name of its existing servers, unless that is the model which the part must fit."""
    server = line.server
    if server is None or not server.is_existing or _SERVER_MODEL.fullmatch(str(server.name)):
        return line
    unnamed = replace(server, name=UNNAMED_SERVER)
    return replace(line, server=unnamed, because=line.because.filled(servers=unnamed.label))


def _numbered_site(site: str | None, names: Mapping[str, str]) -> str | None:
    return names.get(site) if site else site


def _with_numbered_sites(design: Design, names: Mapping[str, str]) -> Design:
    def renamed(cluster: Design) -> Design:
        nodes = tuple(replace(node_set, site=_numbered_site(node_set.site, names)) for node_set in cluster.nodes)
        return replace(cluster, nodes=nodes, missed_requirements=())

    locations = []
    for location in design.locations:
        name = names.get(location.name or "", location.name)
        locations.append(replace(location, name=name))
    sites = []
    for site in design.per_site:
        site_name = names.get(site.site, "")
        cluster_name = names.get(site.cluster or "")
        sites.append(replace(site, site=site_name, cluster=cluster_name, design=renamed(site.design)))
    standby = design.standby
    if standby is not None:
        standby = replace(standby, site=names.get(standby.site or "", ""))
    return replace(renamed(design), locations=tuple(locations), per_site=tuple(sites), standby=standby)
