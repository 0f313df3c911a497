"""Why a design has its topology, its number of nodes and its drives, in the customer's terms."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal

from wizard.model.values.text import Text

ReasonSubject = Literal["topology", "nodes", "storage"]
ReasonCause = Literal["requirement", "assumption", "standard", "price", "specified"]


@dataclass(frozen=True, slots=True)
class DesignReason:
    """What decided one property of a design."""

    subject: ReasonSubject
    cause: ReasonCause
    """``specified`` if the user or an earlier revision set the property."""
    text: Text
