"""Reduce an offer to what a supplier needs in order to quote: the parts, without amounts and without the customer."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from wizard.model.inputs.offer_terms import KEPT_HEADING
from wizard.model.inputs.project import Customer
from wizard.model.results.design import Design
from wizard.model.sales.offer import PACKAGE_HEADING, BillGroup, Offer, OfferLine
from wizard.model.values.money import ZERO
from wizard.model.values.text import Language, Text


def supplier_request(offer: Offer, language: Language) -> Offer:
    """Return the offer with only its parts. Sites and clusters are numbered: their names may name the customer."""
    design = offer.design
    places = dict.fromkeys((*(one.name for one in design.locations), *(site.site for site in design.per_site)))
    names = {name: Text("Location {n}", n=number).render(language) for number, name in enumerate(places, 1) if name}
    further = dict.fromkeys(site.cluster for site in design.per_site if site.cluster)
    names |= {name: Text("Cluster {n}", n=number).render(language) for number, name in enumerate(further, 2)}
    groups = (_requested_group(group, names) for group in offer.groups if group.key != PACKAGE_HEADING)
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
    )


def _requested_group(group: BillGroup, names: Mapping[str, str]) -> BillGroup:
    lines = tuple(_without_price(line, names) for line in group.lines if _is_ordered(line))
    return BillGroup(group.number, group.key, lines, ZERO, ZERO)


def _is_ordered(line: OfferLine) -> bool:
    """Return whether a line is a part to buy. Services, texts and estimates are the vendor's own business."""
    is_part = not (line.own or line.completes_server or line.group == KEPT_HEADING)
    return line.counted and line.priced and (is_part or line.goods)


def _without_price(line: OfferLine, names: Mapping[str, str]) -> OfferLine:
    return replace(
        line,
        unit_net=ZERO,
        net=ZERO,
        list_net=None,
        discount_percent=None,
        vat_percent=ZERO,
        note="",
        location=line.location and names.get(line.location),
        server=line.server and replace(line.server, cluster=names.get(line.server.cluster or "")),
    )


def _with_numbered_sites(design: Design, names: Mapping[str, str]) -> Design:
    def renamed(cluster: Design) -> Design:
        nodes = tuple(replace(nodes, site=nodes.site and names.get(nodes.site)) for nodes in cluster.nodes)
        return replace(cluster, nodes=nodes, missed_requirements=())

    standby = design.standby and replace(design.standby, site=names.get(design.standby.site or "", ""))
    return replace(
        renamed(design),
        locations=tuple(replace(one, name=names.get(one.name or "", one.name)) for one in design.locations),
        per_site=tuple(
            replace(
                site, site=names.get(site.site, ""), cluster=names.get(site.cluster or ""), design=renamed(site.design)
            )
            for site in design.per_site
        ),
        standby=standby,
    )
