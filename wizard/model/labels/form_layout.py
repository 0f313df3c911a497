"""The content of the questionnaire's sheet, for the writer of the workbook and for its reader."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from string import ascii_lowercase
from typing import Literal

from wizard.model.values.text import Language, Text


@dataclass(frozen=True, slots=True)
class FormQuestion:
    """A row with a field. Mailed forms hold its ID and those of its options, so these never change."""

    id: str
    text: Text
    hint: Text | None = None
    kind: Literal["choice", "text", "count", "number", "money", "remarks", "list"] = "choice"
    options: Mapping[str, Text] = field(default_factory=dict)
    explanations: Mapping[str, Text] = field(default_factory=dict)
    """What each option means, if the form shows tiles for them."""

    def lettered_options(self, language: Language) -> dict[str, str]:
        """Return each option as the form lists it, such as “a) One site”."""
        letters = zip(ascii_lowercase, self.options.items(), strict=False)
        return {key: f"{letter}) {text.render(language)}" for letter, (key, text) in letters}


@dataclass(frozen=True, slots=True)
class FormSection:
    """Questions under a number. The heading has a field of its own if ``title`` is None: that of the first question."""

    questions: tuple[FormQuestion, ...]
    title: Text | None = None
    hint: Text | None = None
