"""Cache of results that depend only on an immutable catalogue and rulebook, shared between assessments."""

from __future__ import annotations

import json
from decimal import Decimal
from functools import cached_property, lru_cache, partial
from typing import Any

from wizard.engine.choice.platforms import Variant, Wanted, variants
from wizard.engine.choice.useful import useful
from wizard.engine.network.cabling import CardSets, Wiring
from wizard.engine.network.switching import Racks
from wizard.engine.topologies.kind import Shape
from wizard.model.catalogue import Catalogue, Drive
from wizard.model.rulebook import Rulebook


class Stock:
    """Cached platform variants, cards, switches and networks for one catalogue and rulebook."""

    def __init__(self, catalogue: Catalogue, rules: Rulebook) -> None:
        self.catalogue, self.rules = catalogue, rules
        self._cards = CardSets(catalogue)
        self._racks = Racks(catalogue, rules)
        self._wiring = lru_cache(maxsize=4096)(self._wire)
        self._variants = lru_cache(maxsize=256)(self._sorted)
        self.priced = lru_cache(maxsize=4)(self._priced)
        """Returns the catalogue with other net prices, given in the order of its lists."""
        self.useful = lru_cache(maxsize=16)(partial(useful, catalogue))
        """Returns the catalogue without dominated parts, except those with the given ids."""

    @cached_property
    def texts(self) -> tuple[str, str]:
        """The catalogue and the rules, serialised for the fingerprint."""
        rules = {id: str(rule.value) for id, rule in self.rules.items()}
        return as_json(_told(self.catalogue)), as_json(rules)

    @cached_property
    def plain_drives(self) -> tuple[Drive, ...]:
        """The cheapest drive of each kind and size, cheapest first; other properties do not matter for backups."""
        found: dict[tuple[object, ...], Drive] = {}
        for drive in sorted(self.catalogue.drives, key=lambda one: (one.cents, one.id)):
            found.setdefault((drive.kind, drive.form, drive.bytes, drive.power_loss_protection), drive)
        return tuple(found.values())

    def _priced(self, nets: tuple[Decimal, ...]) -> Catalogue:
        if all(net == part.price.net for net, part in zip(nets, self.catalogue.parts.values(), strict=True)):
            return self.catalogue
        prices = iter(nets)
        lists = self.catalogue.groups.items()
        return self.catalogue.replaced({name: tuple(part.at(next(prices)) for part in parts) for name, parts in lists})

    def variants(self, wanted: Wanted) -> tuple[Variant, ...]:
        """Return the platform variants that match ``criteria``, cheapest first."""
        return self._variants(wanted)

    def _sorted(self, wanted: Wanted) -> tuple[Variant, ...]:
        return variants(self.catalogue, self.rules, wanted)

    def wiring(self, shape: Shape, existing_gbps: int) -> Wiring:
        """Return the cabling planner for a shape, given the speed of the customer's switches."""
        return self._wiring(shape, existing_gbps)

    def _wire(self, shape: Shape, existing_gbps: int) -> Wiring:
        return Wiring(shape, existing_gbps, self.catalogue, self._cards, self._racks)


def _told(catalogue: Catalogue) -> dict[str, Any]:
    """Return the catalogue data that customers may know, since a fingerprint lets them test guesses."""
    told = catalogue.model_dump(mode="json")
    if not catalogue.indicative:
        told["label"] = ""  # a price list is often named after its supplier
        for name, parts in catalogue.groups.items():
            for part, written in zip(parts, told[name], strict=True):
                written["price"] |= dict.fromkeys(("source", "list_net", "discount_percent", "purchase_net"))
                if part.price.at_cost:
                    written["price"]["net"] = None
    return told


def as_json(value: object) -> str:
    """Serialise a value as canonical JSON, so that equal values give the same text."""
    return json.dumps(value, sort_keys=True, ensure_ascii=True, separators=(",", ":"))


_stocks: list[Stock] = []


def stock_of(catalogue: Catalogue, rules: Rulebook) -> Stock:
    """Return the cache for this catalogue and rulebook, matched by identity because comparison is too slow."""
    for stock in tuple(_stocks):
        if stock.catalogue is catalogue and stock.rules is rules:
            return stock
    made = Stock(catalogue, rules)
    _stocks[:] = [made, *_stocks[:7]]
    return made
