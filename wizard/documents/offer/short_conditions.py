"""The conditions without any assumption of ours: those of a bid, a self-assessment or an earlier revision."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from wizard.documents.offer.limits import limit_conditions
from wizard.model.results.concessions import describe_data_loss
from wizard.model.results.licence_notes import transfer_note
from wizard.model.sales.conditions import Condition
from wizard.model.sales.offer import Offer
from wizard.model.values.text import Text

_RULES_NOT_PRINTED: Final = ("subscription", "memory", "bays", "switches", "servers")
"""Releases up to 0.11.0 named these deviations only in the annex, and in a self-assessment."""


def short_conditions(offer: Offer) -> tuple[Condition, ...]:
    """Return only what releases up to 0.11.0 stated, in their words."""
    limits = list(limit_conditions(offer))
    if offer.mode == "tender":
        return tuple(limits)
    transfer = transfer_note(offer.sized)
    licences = [] if transfer is None else [Condition("licences", "licences", transfer)]
    warnings = {str(limit.statement) for limit in limits}
    departures = (found for found in _departures(offer) if str(found.statement) not in warnings)
    return (*licences, *departures, *limits)


def _departures(offer: Offer) -> Iterator[Condition]:
    design = offer.sized
    if design.replicates_for_budget:
        text = Text("We have chosen replication, which means {loss}.", loss=describe_data_loss(design))
        yield Condition("trade-off/data-loss", "trade-offs", text)
    for deviation in sorted(design.deviations, key=lambda deviation: deviation.sites):
        if offer.self_assessment or deviation.rule not in _RULES_NOT_PRINTED:
            yield Condition(f"trade-off/{deviation.rule}", "trade-offs", deviation.text)
