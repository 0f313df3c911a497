"""Reduce an offer to what a supplier needs in order to quote: the parts, without amounts and without the customer."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import replace

from wizard.model.inputs.project import Customer
from wizard.model.labels.customer_name import without_customer_name
from wizard.model.results.bill import UNNAMED_SERVER
from wizard.model.results.design import Design
from wizard.model.sales.offer import BillGroup, Offer, OfferLine
from wizard.model.values.money import ZERO
from wizard.model.values.text import Language, Text

_SERVER_MODEL = re.compile(r"[^.]+ [A-Z-]*\d{3}[^.]*", re.IGNORECASE)
"""A product line and a model number, as in "ProLiant DL380 Gen10". A host name is one word."""


def _is_counted_article(line: OfferLine) -> bool:
    return line.counted and line.priced and line.is_article and not line.counts_nothing


def supplier_request(
    offer: Offer, language: Language, is_ordered: Callable[[OfferLine], bool] = _is_counted_article
) -> Offer:
    """Return the offer with only its parts. Sites and clusters are numbered: their names may name the customer."""
    design = offer.design
    names = _numbered_names(design, language)
    term = Text("Please quote this quantity for each year of a term of {n:year|years}", n=offer.years).render(language)
    customer = offer.project.customer
    groups = []
    for group in offer.groups:
        lines = (_without_customer(line, customer.name, language) for line in group.lines if is_ordered(line))
        requested = tuple(_without_price(line, names, term) for line in lines)
        groups.append(BillGroup(group.number, group.key, requested, ZERO, ZERO))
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


def _without_customer(line: OfferLine, customer: str, language: Language) -> OfferLine:
    """Return a line without the customer's name, which the seller may have typed into it."""
    if not (line.own or line.edited):
        return line
    text = line.text.render(language)
    neutral = without_customer_name(text, customer, Text("Customer").render(language))
    return line if neutral == text else replace(line, text=Text("{text}", text=neutral))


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
