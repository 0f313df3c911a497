"""Inputs shared by all stages of one assessment: answers, demand, catalogue and rules."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import date

from wizard.engine.demand.answers import Answers
from wizard.engine.demand.horizon import Demand
from wizard.model.assessment import Finding, Level, Reason
from wizard.model.catalogue import Catalogue
from wizard.model.rulebook import Rulebook
from wizard.model.text import Text


@dataclass(frozen=True, slots=True)
class Context:
    """Frozen inputs of the engine's stages. ``on`` is the assessment date, used for price validity and ages."""

    answers: Answers
    demand: Demand
    catalogue: Catalogue
    rules: Rulebook
    on: date

    @property
    def growth_start(self) -> date:
        """The date from which growth is counted."""
        return self.answers.as_of or self.on

    def reason(self, rule_id: str, text: Text) -> Reason:
        """Build a reason for excluding a topology, with the source of the violated rule."""
        return Reason(rule_id, text, self.rules[rule_id].source)

    def finding(self, level: Level, rule_id: str, text: Text) -> Finding:
        """Build a finding with the source of its rule."""
        return Finding(level, rule_id, text, self.rules[rule_id].source)
