"""What a price list says comes with a server, and the estimate that remains for the rest."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from wizard.engine.compute.accessories import ServerNeeds, accessories_for, server_estimates
from wizard.model.labels.names import join_with_and
from wizard.model.parts.article import ACCESSORIES, ACCESSORY_LABELS, Accessory
from wizard.model.parts.catalogue import Catalogue, Platform
from wizard.model.parts.warranty import parse_warranty, promises_more
from wizard.model.results.bill import ServerEstimate
from wizard.model.values.text import Text
from wizard.persistence.rulebook import bundled_rulebook
from wizard.prices.reading.quotes.accessories import (
    listed_accessories,
    listed_supply_watts,
    listed_warranty,
    named_accessories,
    split_clauses,
)


class Included(NamedTuple):
    """What a server comes with after its row was read."""

    accessories: tuple[Accessory, ...]
    supply_watts: tuple[int, ...]
    warranty: str
    remarks: tuple[Text, ...]
    """Where the catalogue promises more than the row."""


def read_included(server: Platform, description: str) -> Included:
    """Add what a description names to what the catalogue has, which the user may have entered and therefore stays."""
    clauses = split_clauses(description)
    listed = listed_accessories([description])
    supply_watts = server.supply_watts
    if (watts := listed_supply_watts(description)) is not None:
        listed = tuple(dict.fromkeys(("supplies", *listed)))
        # The model may be sold with stronger ones, but this price is for these.
        supply_watts = (watts,)
    added = [accessory for accessory in listed if accessory in server.article.lacks]
    # A warranty needs a period, and the first phrase is the server's name.
    name, *others = clauses.included or [""]
    warranty = listed_warranty(name, [clause for clause in others if parse_warranty(clause)])
    remarks = []
    excluded = [accessory for accessory in named_accessories(clauses.excluded) if accessory not in listed]
    if ticked := [ACCESSORIES[accessory] for accessory in excluded if accessory in server.includes]:
        text = Text("the row excludes what is ticked under “Comes with”: {things}")
        remarks.append(text.filled(things=join_with_and(ticked)))
    if warranty and warranty != server.warranty and promises_more(server.warranty, warranty):
        text = Text("the row states the warranty “{theirs}”, but the catalogue keeps “{ours}”")
        remarks.append(text.filled(theirs=warranty, ours=server.warranty))
    return Included((*server.includes, *added), supply_watts, server.warranty or warranty, tuple(remarks))


def describe_remaining_estimates(catalogue: Catalogue, part_ids: Iterable[str]) -> Text | None:
    """Say how much an offer adds to the servers among these parts; None if there is no server."""
    parts = (catalogue.parts[part_id] for part_id in part_ids)
    by_server = [list(_remaining_estimates(part, catalogue)) for part in parts if isinstance(part, Platform)]
    if not by_server:
        return None
    estimated = [estimates for estimates in by_server if estimates]
    if not estimated:
        return Text("The servers of this list need no estimate for accessories and warranty.")
    highest = max(sum(estimate.net for estimate in estimates) for estimates in estimated)
    subjects = {estimate.subject for estimates in estimated for estimate in estimates}
    amount = Text("{amount:money} {currency}", amount=highest, currency=catalogue.currency)
    if any(estimate.lacks_rate for estimates in estimated for estimate in estimates):
        amount = Text("about {amount}", amount=amount)
    return Text(
        "Up to {amount} per server is still estimated for {things} ({n:server model|server models}).",
        n=len(estimated),
        amount=amount,
        things=join_with_and([label for subject, label in ACCESSORY_LABELS.items() if subject in subjects]),
    )


def _remaining_estimates(server: Platform, catalogue: Catalogue) -> Iterator[ServerEstimate]:
    """Yield the estimates for what neither the server's price nor an accessory of the catalogue covers."""
    rules = bundled_rulebook()
    sold = {chosen.part.kind for chosen in accessories_for(server, ServerNeeds(sockets=1), catalogue, rules)}
    return (estimate for estimate in server_estimates(server, rules, catalogue) if estimate.subject not in sold)
