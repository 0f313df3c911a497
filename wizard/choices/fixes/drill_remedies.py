"""Find the remedies that mitigate a failure, by simulating it on the design with each remedy applied."""

from __future__ import annotations

from collections.abc import Iterable

from wizard.flow.drill import build_drill
from wizard.model.results.failures import Failure
from wizard.model.sales.remedy import Remedy
from wizard.model.values.text import Text
from wizard.offer.items.remedy_options import RemedyTrial


def remedies_for_failures(rows: Iterable[Failure], trials: Iterable[RemedyTrial]) -> dict[Text, Remedy]:
    """Return the cheapest remedy for each outage that has one, keyed by the failure's title."""
    outages = {row.title: row for row in rows if row.state == "stops"}
    remedies: dict[Text, Remedy] = {}
    for trial in sorted(trials, key=lambda trial: trial.after.total_net):
        for after in build_drill(trial.applied_project, trial.after.design).scenarios:
            before = outages.get(after.title)
            if before is None:
                continue
            saves_data = (
                before.data_lost and trial.remedy.key in ("backup", "offsite") and after.data.short != before.data.short
            )
            if after.state != "stops" or saves_data:
                remedies.setdefault(after.title, trial.remedy)
    return remedies
