"""What happens when something fails, and how long a guest is without service in a year.

Devices are named as in a design's links and cabling (``node-1``, ``qdevice``, ``backup``, ``lan``, ``array``, a switch
by its part and number), and besides: ``node-1/drive-2``, ``array/drive-2``, ``lan/1`` and ``array/1`` for one side of
these, ``cable-7``, ``feed-1``, ``rack-1``, ``site-1``, ``site-link``. In a fleet, what belongs to a site has its number
in front: ``2:node-1``, ``2:site-1``, ``2:site-link``. A network card fails as all the cables in it.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal

from wizard.model.calculation import Calculation
from wizard.model.text import Text
from wizard.model.units import Exact

What = Literal["node", "drive", "switch", "link", "site-link", "site", "witness", "power-feed", "backup-server"]
State = Literal["runs", "returns", "manual", "stops"]
STATES: dict[State, Text] = {
    "runs": Text("Keeps running"),
    "returns": Text("Recovers automatically"),
    "manual": Text("Needs an administrator"),
    "stops": Text("Down until repaired"),
}
"""From harmless to grave."""


@dataclass(frozen=True, slots=True)
class Device:
    """Something that can fail. A rack counts as a ``power-feed``, a storage system or a controller as a ``link``."""

    key: str
    what: What
    title: Text


@dataclass(frozen=True, slots=True)
class DriveGroups:
    """The drives of one pool in a node or a storage system: ``groups`` of ``width``, numbered group by group."""

    groups: int
    width: int
    tolerated: int
    """Drives that a group may lose; none with Ceph, whose copies are on other nodes."""
    bytes: int
    kind: str
    """nvme, sata or hdd."""
    specials: int
    """Flash drives behind the others: a mirror for the metadata of ZFS, or one with the databases of each group."""


@dataclass(frozen=True, slots=True)
class Answer:
    """A few words for a cell or a headline, and the sentences that bear them out."""

    short: Text
    evidence: Text


@dataclass(frozen=True, slots=True)
class GuestCounts:
    """The guests of today: those that run on, that HA restarts elsewhere, and that are without service."""

    run: int
    restart: int
    down: int


@dataclass(frozen=True, slots=True)
class NodeGuests:
    """What becomes of the guests of one node, and which of other nodes it takes."""

    device: str
    own: GuestCounts
    taken: int
    taken_names: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Failure:
    """What follows from some devices being down at the same time.

    Guests are those of today; the fill is that at the end of the planning period. In a fleet, guests, cores and memory
    are of all sites, everything else is of the site that is hit worst.
    """

    what: str
    """The kind of each device, joined by ``+``."""
    count: int
    devices: tuple[str, ...]
    title: Text
    state: State
    quorum: bool
    storage: Literal["writes", "read-only", "stopped"]
    """An inactive Ceph pool serves no reads either: it is ``stopped``."""
    guests: GuestCounts
    down_names: tuple[str, ...]
    seconds: int | None
    """Until the first guest is started elsewhere, or a pause ends; 0 without a break, null until the repair."""
    seconds_at_most: int | None
    """Until the last one is, had the failed node been the HA master."""
    cores_left: int
    memory_left_bytes: int
    """What the nodes that still work give to guests."""
    copies_left: int
    """Of the data that are hit worst, before anything is rebuilt."""
    fill_percent: int | None
    """Of the fullest pool once its copies are made again; null where none is left."""
    next_may_fail: bool
    """Whether any further node may, before anything is rebuilt; in a fleet, of the sites that are hit."""
    works: Answer
    """Do we still work?"""
    pause: Answer
    """For how long not?"""
    data: Answer
    """Is our data safe?"""
    further: Answer
    """May something else fail?"""
    remedy: Text
    text: Text
    """Votes, copies, cores, memory and fill, for an engineer."""
    data_lost: bool
    """Whether data have to come from a backup, or are gone."""
    dark: tuple[str, ...]
    """The devices, and the machines and switches that are off with them."""
    nodes: tuple[NodeGuests, ...]
    calculations: tuple[Calculation, ...]


@dataclass(frozen=True, slots=True)
class Minutes:
    """A range of minutes."""

    low: int
    typical: int
    high: int


@dataclass(frozen=True, slots=True)
class Cause:
    """One part of the typical minutes of a year."""

    title: Text
    minutes: Exact


@dataclass(frozen=True, slots=True)
class Downtime:
    """What one guest has to expect in a year, averaged over many years; never a promise."""

    minutes_per_year: Minutes
    text: Text
    causes: tuple[Cause, ...]
    """The largest first."""
    left_out: tuple[Text, ...]
    parameters: tuple[str, ...]
    """Ids of the rules behind it that a project may change."""
    calculations: tuple[Calculation, ...]


NO_DRILL = Text("Failures are not simulated for existing servers because their cabling is unknown.")
