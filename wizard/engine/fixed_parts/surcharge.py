"""How much more than an alternative the hardware that a customer has seen may cost."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from decimal import Decimal
from fractions import Fraction

from wizard.model.inputs.design_parts import DesignPart
from wizard.model.results.bill import BillLine
from wizard.model.results.design import Design
from wizard.model.values.money import ZERO
from wizard.model.values.rulebook import Rulebook


def is_too_dear(kept: Decimal | int, other: Decimal | int, rules: Rulebook) -> bool:
    """Return whether the price of kept hardware exceeds another by more than the rule ``kept.surcharge``."""
    return Fraction(kept) > Fraction(other) * (1 + rules("kept.surcharge"))


def added_unless_too_dear[Option](
    added: Option | None, others: Iterable[Option], cents: Callable[[Option], int], rules: Rulebook
) -> Option | None:
    """Return the hardware with more of its own parts, or the cheapest other if that is missing or too dear."""
    other = min(others, key=cents, default=None)
    if added is None or other is None:
        return added or other
    return other if is_too_dear(cents(added), cents(other), rules) else added


def dear_servers(kept: Design, new: Design, main_cluster: str, rules: Rulebook) -> set[DesignPart]:
    """Return the servers of each cluster that is too dear beside the same cluster of a new design."""
    if bool(kept.per_site) != bool(new.per_site):
        return set()  # One cluster over all sites has no counterpart among separate ones.
    new_prices = _cluster_prices(new, main_cluster)
    return {
        DesignPart("servers", key)
        for key, price in _cluster_prices(kept, main_cluster).items()
        if key in new_prices and is_too_dear(price, new_prices[key], rules)
    }


def _cluster_prices(design: Design, main_cluster: str) -> dict[str, Decimal]:
    """Return the price of each cluster with its switches and subscriptions, by its key."""
    if design.per_site:
        return {site.key: site.design.price.total_net for site in design.per_site}
    return {main_cluster: sum((line.net for line in design.bill if _belongs_to_cluster(line)), ZERO)}


def _belongs_to_cluster(line: BillLine) -> bool:
    # The estimate for the nodes' accessories has no source in the configuration.
    return line.group == "nodes" or any(source.path[0] == "clusters" for source in line.sources)
