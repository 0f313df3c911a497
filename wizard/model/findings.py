"""Findings of design checks, and reasons for excluding a topology."""

from __future__ import annotations

from dataclasses import dataclass

from wizard.model.judgement import Level
from wizard.model.text import Text


@dataclass(frozen=True, slots=True)
class Finding:
    """The result of a check, with the rule it is based on and that rule's source."""

    level: Level
    rule: str
    text: Text
    source: str


@dataclass(frozen=True, slots=True)
class Reason:
    """A reason why a topology is not offered: the requirement it fails, with figures."""

    rule: str
    text: Text
    source: str
