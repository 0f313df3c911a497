"""Price one choice of the self-assessment, for a click that came before its price."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from wizard.flow.offers import make_offer
from wizard.model.results.change_pricing import ChangePricer, PricedChange
from wizard.model.values.faults import InputFault
from wizard.model.values.text import Text
from wizard.self_assessment.result import assess_in_stages

CHOICE_OF_DESIGN: Final = Text("Choice of design")


def price_choice(key: str, pricer: ChangePricer) -> PricedChange:
    """Return the change to the project that a choice leads to.

    Raises
    ------
    InputFault
        If the project has no such choice.
    """
    assessment = pricer.size(pricer.project, pricer.on, depth="offered")
    offer = make_offer(pricer.project, assessment, on=pricer.on)
    for stage in assess_in_stages(replace(pricer, assessment=assessment), offer):
        project = pricer.project if key == stage.result.selected.key else stage.projects.get(key)
        if project is not None:
            return PricedChange(key, CHOICE_OF_DESIGN, None, project, basis=pricer)
    raise InputFault(Text("It is not possible with your other answers."))
