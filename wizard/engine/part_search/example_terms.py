"""The terms on which example parts compete with the seller's own, and the catalogue that a search then sees."""

from __future__ import annotations

from collections.abc import Container
from dataclasses import dataclass, replace
from fractions import Fraction

from wizard.model.parts.catalogue import Catalogue, Part, Platform
from wizard.model.values.money import to_cents


@dataclass(frozen=True, slots=True)
class ExampleTerms:
    """By default, every part is compared at its plain price."""

    handicaps: frozenset[tuple[str, Fraction]] = frozenset()
    """The IDs of parts, each with the factor on the price at which it is compared."""
    competing: frozenset[str] = frozenset()
    """Those of them that have only the usual margin."""
    limited_servers: frozenset[str] = frozenset()
    """The example servers that are proposed only if they are generic, or from one of ``makers``."""
    makers: frozenset[str] = frozenset()

    def admitting(self, parts: Container[str]) -> ExampleTerms:
        """Return the terms on which these parts have no handicap."""
        handicaps = frozenset((part, factor) for part, factor in self.handicaps if part not in parts)
        return replace(self, handicaps=handicaps)

    def applied_to(self, catalogue: Catalogue) -> Catalogue:
        """Return a catalogue as a search compares it."""
        factors = dict(self.handicaps)

        def compared(part: Part) -> Part:
            if part.id in factors:
                part = part.at(to_cents(Fraction(part.price.net) * factors[part.id]))
            if isinstance(part, Platform) and part.id in self.limited_servers:
                part = part.model_copy(update={"maker_only": not self.allows(part)})
            return part

        groups = {name: tuple(map(compared, parts)) for name, parts in catalogue.groups.items()}
        return catalogue.replaced(groups, competing_examples=self.competing)

    def allows(self, server: Platform) -> bool:
        """Return whether a server may be proposed in a project that names no manufacturer."""
        if server.id not in self.limited_servers:
            return server.is_proposed_for(None)
        return not server.makers or any(map(server.is_made_by, self.makers))


PLAIN_PRICES = ExampleTerms()
