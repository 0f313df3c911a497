"""The products that the first page names: the model of the nodes, and the version of Proxmox VE."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace

from wizard.model.labels.names import short_name, short_part_name
from wizard.model.parts.catalogue import Part
from wizard.model.sales.node_model import NodeModel
from wizard.model.sales.offer import Offer
from wizard.model.values.proxmox_release import PVE_VERSION


def with_named_products(offer: Offer) -> Offer:
    """Return a priced offer with these names. The copy of an earlier revision gets none that it did not have."""
    design = offer.design
    if design.is_rebuilt or not design.has_nodes:
        return offer
    keeps_installation = bool(design.retained_nodes) and offer.project.existing.runs_proxmox
    version = "" if keeps_installation else PVE_VERSION
    return replace(offer, node_models=_node_models(offer), proxmox_version=version)


def _node_models(offer: Offer) -> tuple[NodeModel, ...]:
    """Return the models of the new nodes that run VMs, as far as the seller has chosen or priced them."""
    counts = Counter[str]()
    for nodes in offer.design.active_nodes:
        if not nodes.owned:
            counts[nodes.platform] += nodes.count
    parts = offer.design.configuration.parts()
    models = []
    for part_id, count in counts.items():
        chassis = parts.get(part_id)
        if chassis is None or not _is_sellers_choice(offer, chassis):
            continue
        is_class = chassis.generic and not chassis.sold_as
        # A class has a name only if it is one manufacturer's model, as in “Supermicro AS-1115CS-TNR class”.
        if is_class and (chassis.vendor == "generic" or "/" in chassis.vendor or not _is_class_of_model(chassis)):
            continue
        name = short_name(short_part_name(chassis, with_vendor=True))
        manufacturer = "" if is_class or chassis.vendor == "generic" else chassis.vendor
        models.append(NodeModel(part_id, name, int(count), is_class, manufacturer))
    return tuple(models)


def _is_class_of_model(chassis: Part) -> bool:
    return chassis.name.startswith(f"{short_name(chassis.name)} class")


def _is_sellers_choice(offer: Offer, chassis: Part) -> bool:
    """Return whether the offer sells this server under its own name, and not only as the example for a price."""
    lines = [line for line in offer.lines if line.part == chassis.id and line.group == "nodes" and line.counted]
    renamed = {edit.key for edit in offer.project.offer.edits if edit.text}
    if not lines or any(line.key in renamed for line in lines):
        return False
    is_pinned = any(pins.vendor or pins.platform for pins in offer.project.pins_by_path.values())
    if is_pinned or chassis.sold_as or offer.is_specified:
        return True
    return not all(map(offer.has_example_price, lines))
