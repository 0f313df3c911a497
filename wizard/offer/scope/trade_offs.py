"""The conditions that name each departure from the design standard as a fact, whatever its cause."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from wizard.model.inputs.standard import Deviation
from wizard.model.labels.names import abbreviate_names
from wizard.model.results.design import Design
from wizard.model.results.design_names import cluster_label
from wizard.model.results.trade_offs import describe_data_loss
from wizard.model.sales.conditions import KEPT_KEY, SAVING_KEY, Condition, rounded_for_prose
from wizard.model.sales.lost_prices import has_entered_prices
from wizard.model.sales.offer import Offer
from wizard.model.stored.sent_result import sent_result
from wizard.model.values.text import Text

_DATA_LOSS_KEY: Final = "trade-off/data-loss"
_BACKUP_COPY_KEY: Final = "trade-off/backup-copy"


def trade_off_conditions(offer: Offer) -> list[Condition]:
    """Return the trade-offs of the whole design, then those of each site, and then what they save."""
    design = offer.design
    facts = list(_trade_offs_without_rule(offer))
    for deviation in sorted(design.deviations, key=_widest_first):
        clusters = "+".join(design.per_site[index].key for index in deviation.sites)
        key = f"trade-off/{deviation.rule}/{clusters}".rstrip("/")
        facts.append(Condition(key, "trade-offs", deviation.fact, place=_place_of(deviation, design)))
    if not facts:
        return []
    return [*_kept_hardware(offer), *facts, *_saving(offer)]


def _widest_first(deviation: Deviation) -> tuple[bool, int, tuple[int, ...]]:
    return bool(deviation.sites), -len(deviation.sites), deviation.sites


def _trade_offs_without_rule(offer: Offer) -> Iterator[Condition]:
    """Yield the loss of data and the missing copy. Sent hardware no longer records them, but its revision does."""
    design = offer.design
    revisions = offer.project.revisions
    sent = sent_result(revisions[-1]) if revisions else None
    sent_keys = {condition.key for condition in sent.conditions or ()} if sent is not None else set()
    still_loses_data = _DATA_LOSS_KEY in sent_keys and bool(design.configuration.replicated_clusters)
    if design.replicates_for_budget or still_loses_data:
        text = Text("We have chosen replication, which means {loss}.", loss=describe_data_loss(design))
        yield Condition(_DATA_LOSS_KEY, "trade-offs", text)
    backup = design.configuration.backup
    has_one_location = backup is not None and backup.locations == 1 and offer.project.has_recovery_site
    if design.backup_copy == "dropped" or (_BACKUP_COPY_KEY in sent_keys and has_one_location):
        yield Condition(_BACKUP_COPY_KEY, "trade-offs", Text("The second site has no copy of the backups."))


def _place_of(deviation: Deviation, design: Design) -> Text | None:
    sites = [design.per_site[index] for index in deviation.sites]
    if not sites:
        return None
    return abbreviate_names([cluster_label(site) for site in sites], [site.count for site in sites])


def _kept_hardware(offer: Offer) -> Iterator[Condition]:
    """Say so if the servers are fuller than the standard allows because an earlier revision's hardware stays."""
    revisions = offer.project.revisions
    states = offer.assessment.part_states
    keeps_servers = any(name.startswith("servers") and state == "sent" for name, state in states.items())
    is_full = any(found.rule in ("capacity", "headroom") and found.cause is None for found in offer.design.deviations)
    if revisions and keeps_servers and is_full:
        text = Text("This revision keeps the nodes of revision {label}.", label=revisions[-1].label)
        yield Condition(KEPT_KEY, "trade-offs", text)


def _saving(offer: Offer) -> Iterator[Condition]:
    """State what the trade-offs save, if the sizing has compared both designs at the prices of this offer."""
    budget_trade_offs = offer.assessment.budget_relaxation
    if budget_trade_offs is None or not budget_trade_offs.standard_total_net or offer.mode != "indication":
        return
    if offer.packaged or has_entered_prices(offer.project.offer):
        return
    # A purchase price must never show, and a trade-off with another cause would not end in the other design.
    if any(line.at_cost for line in (*offer.design.bill, *budget_trade_offs.standard_design.bill)):
        return
    if any(deviation.cause != "budget" for deviation in offer.design.deviations):
        return
    net = budget_trade_offs.standard_total_net - offer.total_net
    if net > 0:
        net = rounded_for_prose(net)
        amount = Text("They save about {net:estimate} {currency}.", net=net, currency=offer.currency)
        statement = Text("These trade-offs lower the price.")
        yield Condition(SAVING_KEY, "trade-offs", statement, amount=amount, net=net)
