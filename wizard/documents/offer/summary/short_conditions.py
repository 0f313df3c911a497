"""The conditions without any assumption of ours: those of a bid, a self-assessment or an earlier revision."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from wizard.documents.offer.summary.limits import limit_conditions
from wizard.model.results.licence_notes import transfer_note
from wizard.model.results.trade_offs import describe_data_loss
from wizard.model.sales.conditions import Condition
from wizard.model.sales.offer import Offer
from wizard.model.sales.offer_facts import offer_facts
from wizard.model.values.text import Text

_RULES_NOT_PRINTED: Final = ("subscription", "memory", "bays", "switches", "servers")
"""Releases up to 0.11.0 named these deviations only in the annex, and in a self-assessment."""


def short_conditions(offer: Offer) -> tuple[Condition, ...]:
    """Return what releases up to 0.11.0 stated, in their words. A self-assessment also says who keeps the key."""
    limits = list(limit_conditions(offer))
    if offer.mode == "tender":
        return tuple(limits)
    transfer = transfer_note(offer.sized)
    licences = [] if transfer is None else [Condition("licences", "licences", transfer)]
    warnings = {str(limit.statement) for limit in limits}
    departures = (found for found in _departures(offer) if str(found.statement) not in warnings)
    encryption = encryption_conditions(offer) if offer.self_assessment else ()
    return (*licences, *encryption, *departures, *limits)


def encryption_conditions(offer: Offer) -> Iterator[Condition]:
    """Yield who keeps the key, or that the project has declined encryption for a copy outside the premises."""
    backup = offer_facts(offer).backup
    requirements = offer.project.backup
    is_declined = requirements is not None and requirements.encrypted is False
    if backup.is_encrypted:
        statement = Text("The backups are encrypted, and you keep the key.")
        consequence = Text("Nothing can be restored without it, so store a printed copy off site.")
        yield Condition("backup/encryption", "backup", statement, consequence)
    elif is_declined and backup.leaves_premises:
        statement = Text("The backups are not encrypted, so whoever holds a copy can read your data.")
        yield Condition("backup/encryption", "backup", statement)


def _departures(offer: Offer) -> Iterator[Condition]:
    design = offer.sized
    if design.replicates_for_budget:
        text = Text("We have chosen replication, which means {loss}.", loss=describe_data_loss(design))
        yield Condition("trade-off/data-loss", "trade-offs", text)
    for deviation in sorted(design.deviations, key=lambda deviation: deviation.sites):
        if offer.self_assessment or deviation.rule not in _RULES_NOT_PRINTED:
            yield Condition(f"trade-off/{deviation.rule}", "trade-offs", deviation.text)
