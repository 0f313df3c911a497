"""Running costs of the existing servers that are kept, and the assumptions made about them."""

from __future__ import annotations

from collections.abc import Iterator

from wizard.model.offer import Offer
from wizard.model.text import Text


def kept_server_watts(offer: Offer) -> int | None:
    """Return the power draw of the kept servers; None if none are kept or the draw of any is unknown."""
    if offer.extension is None:
        return None
    kept, project = offer.extension.kept, offer.project
    if project.offer.costs.today_watts is not None and not project.existing.retire:
        return project.offer.costs.today_watts
    if not kept or any(server.typical_watts is None for server in kept):
        return None
    return sum(server.count * (server.typical_watts or 0) for server in kept)


def kept_server_assumptions(offer: Offer) -> Iterator[Text]:
    """Yield notes on which costs of the kept servers are included."""
    if offer.extension is None:
        return
    costs, watts, until = offer.project.offer.costs, kept_server_watts(offer), offer.extension.lasts_until
    if watts is None:
        yield Text("The power draw of the retained servers is unknown; their energy costs are not included.")
    else:
        yield Text("The retained servers are included at {watts} W.", watts=watts)
    if costs.kept_support_net is None:
        yield Text("Their support costs are unknown and not included.")
    yield Text("Their replacement and their existing subscriptions are not included.")
    if until is not None and (until.year - costs.years, until.month) < (offer.date.year, offer.date.month):
        yield Text(
            "From {month}, growth exceeds the capacity offered; the resulting cost is not included in this comparison.",
            month=f"{until:%m/%Y}",
        )
    if offer.lacking is not None:
        yield offer.lacking
