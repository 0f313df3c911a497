"""Signed differences in the chosen design's figures after the answers changed."""

from __future__ import annotations

from collections.abc import Callable
from decimal import Decimal

from wizard.flow.results.outcome import budget_shortfall
from wizard.model.labels.names import VERDICT_LABELS, join_texts
from wizard.model.results.assessment import Assessment
from wizard.model.results.design import Design
from wizard.model.results.design_names import design_label
from wizard.model.results.loads import Load, pool_loads, resource_loads
from wizard.model.results.pools import PoolSize, Storage, pool_changes, pool_sizes, stated_pools
from wizard.model.sales.offer import blocker_notice
from wizard.model.values.judgement import Verdict
from wizard.model.values.money import ZERO, round_to_whole
from wizard.model.values.text import Text


def figure_changes(before: Assessment, after: Assessment) -> dict[str, Text]:
    """Return the differences between two chosen designs by panel figure; empty if either is missing."""
    old = before.chosen
    new = after.chosen
    if old is None or new is None:
        return {}
    differences = _design_differences(old, new) if old.has_nodes and new.has_nodes else {}
    if old.topology is not None and str(design_label(old)) != str(design_label(new)):
        differences["topology"] = Text("previously: {topology}", topology=design_label(old))
    price_delta = (after.offer_total_net or ZERO) - (before.offer_total_net or ZERO)
    if price_delta and before.currency == after.currency:
        differences["price"] = signed_money(price_delta, after.currency)
    return differences


def announce_result(assessment: Assessment, total: Decimal, before: tuple[Assessment, Decimal] | None = None) -> Text:
    """Summarise the recommendation in one sentence for screen readers: price, nodes and changes.

    ``total`` is the offer total; ``before`` is the assessment to compare with, and its total.
    """
    design = assessment.chosen
    if design is None:
        return Text("No topology fits. {why}", why=assessment.recommendation)
    text = Text("{net:estimate} {currency}", net=total, currency=assessment.currency)
    earlier, earlier_total = before or (assessment, total)
    delta = Decimal(round_to_whole(total - earlier_total)) if earlier.currency == assessment.currency else ZERO
    if delta > 0:
        text = Text("{price}, {amount:number} more", price=text, amount=delta)
    elif delta:
        text = Text("{price}, {amount:number} less", price=text, amount=-delta)
    if design.has_nodes:
        text = Text("{price}; {n:node|nodes}", price=text, n=design.node_count)
    if design.topology is not None and earlier.chosen is not None and earlier.chosen.topology is not design.topology:
        text = Text("{result}; now {topology}", result=text, topology=design_label(design))
    if budget_shortfall(assessment) is not None:
        text = Text("{result}; {verdict}", result=text, verdict=VERDICT_LABELS[Verdict.OVER_BUDGET])
    if (notice := blocker_notice(design)) is not None:
        text = join_texts((text, notice), ". ")
    return text


def signed_money(amount: Decimal, currency: str) -> Text:
    """Format a signed amount in whole units, since differences are only displayed, never summed."""
    return Text("{amount:+estimate} {currency}", amount=amount, currency=currency)


def signed_nodes(amount: int) -> Text:
    """Format a signed number of nodes."""
    return Text("{n:+node|nodes}", n=amount)


def signed_number(amount: int) -> Text:
    return Text("{n:+number}", n=amount)


def signed_size(amount: int) -> Text:
    return Text("{size:+size}", size=amount)


def _design_differences(old: Design, new: Design) -> dict[str, Text]:
    differences: dict[str, Text] = {}
    if old.node_count != new.node_count:
        differences["nodes"] = signed_nodes(new.node_count - old.node_count)
    if old.is_fleet or new.is_fleet:  # the loads are those of the fullest site, which may now be another
        return differences
    loads = figure_loads(old)
    loads_now = figure_loads(new)
    for key, formatter in (("cores", signed_number), ("memory", signed_size)):
        load = loads[key]
        load_now = loads_now[key]
        if (
            text := _capacity_change(load_now.needed - load.needed, load_now.there - load.there, formatter)
        ) is not None:
            differences[key] = text
    if old.storage.specified and new.storage.specified:
        differences |= _storage_differences(old.storage, new.storage)
    return differences


def _capacity_change(needed: int, available: int, formatter: Callable[[int], Text]) -> Text | None:
    """Format the change in available capacity or, if there is none, the change in demand."""
    if available:
        return formatter(available)
    return Text("{needed} required", needed=formatter(needed)) if needed else None


def _storage_differences(old: Storage, new: Storage) -> dict[str, Text]:
    """Return the change in each storage figure that the panel shows for the new design."""
    total = PoolSize("", new.usable_bytes - old.usable_bytes, new.needed_bytes - old.needed_bytes)
    shown = {size.medium: pool.medium for size, pool in zip(pool_sizes(new), stated_pools(new), strict=True)} | {"": ""}
    return {
        storage_figure_key(shown[change.medium]): text
        for change in pool_changes(pool_sizes(old), pool_sizes(new)) or (total,)
        if change.medium in shown and (text := _capacity_change(change.needed_bytes, change.usable_bytes, signed_size))
    }


def storage_figure_key(medium: str) -> str:
    """Return the key of the panel figure for a pool; the only pool of a design has no medium."""
    return f"storage-{medium}" if medium else "storage"


def figure_loads(design: Design) -> dict[str, Load]:
    """Return the loads behind the panel's figures by key; for a fleet, each at the site where it is highest."""
    pools = {storage_figure_key(load.medium): load for load in pool_loads(design)}
    if design.is_fleet:
        loads = resource_loads(design)
        return {"cores": loads["cores"], "memory": loads["memory"], **pools}
    compute = design.compute
    if compute.failures_tolerated:
        cores = Load(compute.cores_needed_after_failure, compute.cores_after_failure, True)
        memory = Load(compute.memory_needed_after_failure_bytes, compute.memory_after_failure_bytes, True)
    else:
        cores = Load(compute.cores_needed, compute.cores_available)
        memory = Load(compute.memory_needed_bytes, compute.memory_available_bytes)
    return {"cores": cores, "memory": memory, **pools}
