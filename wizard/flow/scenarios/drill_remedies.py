"""Find the remedies that mitigate a failure, by simulating it on the design with each remedy applied."""

from __future__ import annotations

from collections.abc import Iterable

from wizard.flow.offer.remedy_options import Mending
from wizard.flow.results.drill import drill_of
from wizard.model.failures import Failure
from wizard.model.remedy import Remedy
from wizard.model.text import Text


def remedies_for(rows: Iterable[Failure], mendings: Iterable[Mending]) -> dict[Text, Remedy]:
    """Return the cheapest remedy for each outage that has one, keyed by the failure's title."""
    grave = {row.title: row for row in rows if row.state == "stops"}
    found: dict[Text, Remedy] = {}
    for one in sorted(mendings, key=lambda one: one.after.total_net):
        for after in drill_of(one.taken, one.after.design).rows:
            before = grave.get(after.title)
            if before is None:
                continue
            saved = (
                before.data_lost and one.remedy.key in ("backup", "offsite") and after.data.short != before.data.short
            )
            if after.state != "stops" or saved:
                found.setdefault(after.title, one.remedy)
    return found
