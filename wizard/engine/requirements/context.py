"""Inputs shared by all stages of one assessment: answers, demand, catalogue and rules."""

from __future__ import annotations

from dataclasses import dataclass, replace
from datetime import date
from fractions import Fraction

from wizard.engine.calculation.ledger import Ledger
from wizard.engine.requirements.answers import Answers
from wizard.engine.requirements.design_standard import NO_LIMITS, Limits
from wizard.engine.requirements.grown_demand import Demand, project_demand
from wizard.model.inputs.hand_changes import HandChange
from wizard.model.parts.catalogue import Catalogue, Drive
from wizard.model.parts.ups import UpsUnits
from wizard.model.results.findings import AdviceRole, Finding, Reason
from wizard.model.values.judgement import Level
from wizard.model.values.rulebook import Rulebook
from wizard.model.values.text import Text


@dataclass(frozen=True, slots=True)
class Context:
    """Frozen inputs of the engine's stages. ``on`` is the assessment date, used for price validity and ages."""

    answers: Answers
    demand: Demand
    catalogue: Catalogue
    rules: Rulebook
    on: date
    limits: Limits = NO_LIMITS
    """The limits of the current search. An evaluation never reads them."""
    sold_ups: tuple[UpsUnits, ...] = ()
    """The UPS units of a sent revision, which are kept instead of being chosen again."""
    hand_changes: tuple[HandChange, ...] = ()
    """The project's changes by hand, which another topology keeps. Only a change of hardware reads them."""

    @property
    def growth_start(self) -> date:
        """The date from which growth is counted."""
        return self.answers.as_of or self.on

    def core_share(self, processor: str, core_share: int | Fraction) -> int | Fraction:
        """Return how much one core of a processor counts: less than ``core_share`` if it is too slow for the load."""
        return self.demand.core_speed.share_of(processor, core_share, self.rules)

    def reason(self, rule_id: str, text: Text) -> Reason:
        """Build a reason for excluding a topology, with the source of the violated rule."""
        return Reason(rule_id, text, self.rules[rule_id].source)

    def finding(self, level: Level, key: str, text: Text) -> Finding:
        """Build a finding; see :func:`build_finding`."""
        return build_finding(level, key, text, self.rules)

    def advice(self, role: AdviceRole, key: str, text: Text) -> Finding:
        """Build a statement that the reader needs, although nothing that was asked for is at risk."""
        return replace(self.finding(Level.ADVICE, key, text), role=role)

    def seller_warning(self, key: str, text: Text, exclusion: Text | None = None) -> Finding:
        """Build a warning for the seller; the customer sees only its ``exclusion``, under “Not included”."""
        return replace(self.finding(Level.WARNING, key, text), seller_only=True, exclusion=exclusion)

    def omission(self, key: str, text: Text, exclusion: Text | None = None) -> Finding:
        """Build a warning that something requested is missing; with an ``exclusion``, it is for the seller."""
        finding = self.finding(Level.WARNING, key, text)
        return replace(finding, seller_only=exclusion is not None, exclusion=exclusion, omits_request=True)


def build_finding(level: Level, key: str, text: Text, rules: Rulebook) -> Finding:
    """Build a finding with the source of its rule.

    ``key`` is the rule's id, or ``id/name`` if the rule has several warnings. Projects store the keys of accepted
    warnings, so a key never changes.
    """
    rule_id = key.partition("/")[0]
    return Finding(level, rule_id, text, rules[rule_id].source, key=key)


def build_context(answers: Answers, catalogue: Catalogue, ledger: Ledger, on: date) -> Context:
    """Return the context of an assessment. Without guests, the pinned drive decides the storage medium."""
    drive = catalogue.part_or_product(answers.pins.drive)
    medium_answers = answers.with_pins(drive_kind=drive.kind) if isinstance(drive, Drive) else answers
    demand = project_demand(medium_answers, ledger)
    return Context(answers, demand, catalogue, ledger.rules, on)
