"""The explanation below a choice."""

from __future__ import annotations

from typing import NamedTuple

from wizard.model.values.text import Text


class Sentence(NamedTuple):
    """A statement below a row."""

    text: Text
    is_warning: bool = False
