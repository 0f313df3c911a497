"""The manufacturer and model of the offered nodes."""

from __future__ import annotations

from dataclasses import dataclass

from wizard.model.values.text import Text


@dataclass(frozen=True, slots=True)
class NodeModel:
    """A server model, and how many of the nodes that run VMs are of it."""

    part: str
    name: str
    count: int
    allows_equal: bool = False
    """Whether the item is a class of servers, so that an equal model may be delivered."""
    manufacturer: str = ""
    """Empty for such a class, and for a server without a brand."""

    @property
    def label(self) -> Text:
        """The name, with the same reservation as its item."""
        text = Text("{name} or equal") if self.allows_equal else Text("{name}")
        return text.filled(name=self.name)
