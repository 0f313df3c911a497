"""A change whose answers can still be read, so that several can be combined or explained."""

from __future__ import annotations

from dataclasses import dataclass

from wizard.model.inputs.answers import AnswerChanges
from wizard.model.results.change_pricing import Change
from wizard.model.values.text import Text


@dataclass(frozen=True, slots=True)
class Scenario:
    """A named set of changed answers."""

    key: str
    title: Text
    changes: AnswerChanges

    @property
    def change(self) -> Change:
        """The change that sets these answers."""
        return Change.of_answers(self.key, self.title, self.changes)
