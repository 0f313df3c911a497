"""The memory target of a node's OSDs."""

from __future__ import annotations

from wizard.model.values.rulebook import Rulebook
from wizard.model.values.units import floor_exact


def osd_memory_target(rules: Rulebook) -> int:
    """Return the ``osd_memory_target`` with which an OSD stays within the memory reserved for it [bytes].

    Examples
    --------
    Five sixths of 8 GiB:

    >>> from wizard.persistence.rulebook import bundled_rulebook
    >>> osd_memory_target(bundled_rulebook())
    7158278826
    """
    return floor_exact(rules("host.osd_memory") / (1 + rules("host.osd_beyond_target")))
