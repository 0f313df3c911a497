"""Apply a click on a remedy whose price is outdated, by pricing the remedy again for the current project."""

from __future__ import annotations

from collections.abc import Callable

from wizard.choices.fixes.remedies import find_remedies
from wizard.model.inputs.project import Project
from wizard.model.results.change_pricing import Change, ChangePricer, PricedChange
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.offer.items.remedy_options import RemedyTrial

RemedyAction = Callable[[RemedyTrial], Project]
"""Returns the project that includes a remedy, offers it as an optional item, or no longer does."""


def price_remedy_action(outdated: RemedyTrial, action: RemedyAction, pricer: ChangePricer) -> PricedChange:
    """Return the result of an action on the remedy as it is now. It has a fault if the remedy no longer applies."""
    remedy = outdated.remedy

    def apply(project: Project) -> Project:
        for trial in find_remedies(project, outdated.before.topology, pricer.size, pricer.on):
            if trial.remedy.key == remedy.key:
                return action(trial)
        raise InputFault(Text("“{title}” no longer applies to this design.", title=remedy.title))

    return pricer.price(Change(remedy.key, remedy.title, apply))
