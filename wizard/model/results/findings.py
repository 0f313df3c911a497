"""Findings of design checks, and reasons for excluding a topology."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Annotated, Literal

from pydantic import Field

from wizard.model.values.judgement import Level
from wizard.model.values.text import Text

CONVERSION_WORK_KEY = "existing.storage/conversion-work"
LOOKED_UP_RULE = "meeting.looked_up"
"""The rule of the finding that an existing server's free slots and other details are guessed from its model."""
SPEED_GROUPS_KEY = "network.uplinks_per_switch/speed-groups"
"""The key of the advice on switches that set the speed for several ports at once."""
SITE_LINKS_RULE = "cluster.room_routes"
NO_REBUILD_RULES = ("ceph.capacity.spare_hosts", "cluster.stretch_heal_nodes_per_site")
"""The rules of the findings that Ceph has no node on which to rebuild the copies of a failed one."""

ESTIMATED_SERVERS_KEY = "choice.parts_checked/estimated"
"""The seller's note on the estimated values of servers that a design relies on."""
CORRECTED_SERVERS_KEY = "choice.parts_checked/corrected"
"""The seller's warning that stored hardware no longer fits the catalogue's data for its server model."""
SERVER_CHECK_KEYS = (CORRECTED_SERVERS_KEY, ESTIMATED_SERVERS_KEY)
"""These concern the whole offer, and name nothing but server models, so a supplier may read them."""

AdviceRole = Literal["limit", "prerequisite", "instruction", "check"]
"""What a sound design does not do, what the customer must provide, its installer must do, and its seller must check."""


@dataclass(frozen=True, slots=True)
class Finding:
    """The result of a check, with the rule it is based on and that rule's source."""

    level: Level
    rule: str
    text: Text
    source: str
    combined: Annotated[tuple[Finding, ...], Field(exclude=True)] = ()
    """The findings that this one summarises, if any. It has the rule of the first."""
    seller_only: Annotated[bool, Field(exclude=True)] = False
    """Whether it is a note for the seller, which no customer file shows."""
    exclusion: Annotated[Text | None, Field(exclude=True)] = None
    """What an offer lists as not included because of this finding."""
    omits_request: Annotated[bool, Field(exclude=True)] = False
    """Whether the hardware lacks something that the project asks for. In a proposal, that is a blocker."""
    key: str = ""
    """Identifies a warning whatever its wording, figures and sites: the rule, or ``rule/name`` if it has several.

    A combined warning has the key of its first cause. Empty in the result of a revision that was sent without keys.
    """
    role: Annotated[AdviceRole | None, Field(exclude=True)] = None
    """For advice that no edition of a document may leave out: the kind of fact that it states."""

    @property
    def is_resolved_by_services(self) -> bool:
        """Whether it warns of missing work, and so does not apply to an offer that sells this work."""
        if not self.key:  # this was then the rule's only warning for the seller
            return self.seller_only and self.rule == CONVERSION_WORK_KEY.partition("/")[0]
        return self.key == CONVERSION_WORK_KEY

    @property
    def matters_before_ordering(self) -> bool:
        """Whether it is a risk, a limit or an assumption to check, rather than advice for the installation."""
        return self.level is Level.WARNING or self.role in ("limit", "check") or self.rule == LOOKED_UP_RULE

    @property
    def causes(self) -> tuple[Finding, ...]:
        """The individual findings that can be resolved or accepted: the combined ones, or else this one."""
        return self.combined or (self,)


@dataclass(frozen=True, slots=True)
class Reason:
    """A reason why a topology is not offered: the requirement it fails, with figures."""

    rule: str
    text: Text
    source: str


ASSUMED_LOSS_REASON = Text(
    "No data loss is assumed, and replication loses up to {minutes:minutes}. Choose it, or allow that loss."
)
"""The only reason that yields to the user's choice of the topology."""
ARRAY_EXPANSION_KEY = "existing.storage/expansion"
"""Key of the warning that the customer must add capacity to an imported array."""
THIN_VOLUMES_KEY = "default.reserve_percent/shared-lvm"
"""The warning that block storage holds the VMs only if its volumes are thin."""
THIN_DISKS_KEY = "default.reserve_percent/thin-disks"
SHORT_MEASUREMENT_KEY = "measured.days"
SIZED_AS_USED_KEYS = (THIN_DISKS_KEY, SHORT_MEASUREMENT_KEY)
"""The warnings that come with sizing as used. No purchase resolves them, and the offer's conditions state them."""
TAPE_CABLE_KEY = "tape.fill/cable"
UNKNOWN_DRIVES_KEY = "existing.storage/local-datastores"
"""The warning that new storage is priced because the drives of kept hosts are not entered."""


def assumes_no_drives(findings: Iterable[Finding]) -> bool:
    """Return whether one of the findings is the warning about the unknown drives of kept hosts."""
    return any(cause.key == UNKNOWN_DRIVES_KEY for finding in findings for cause in finding.causes)
