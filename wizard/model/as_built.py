"""A finished cluster against what was sold: what window, terminal and the protocol on paper print."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Final, Literal

from wizard.model.text import Text

Result = Literal["differs", "unseen", "agrees"]
RESULTS: Final[Mapping[Result, Text]] = {
    "differs": Text("differs"),
    "unseen": Text("not shown in these files"),
    "agrees": Text("matches"),
}
"""In the order in which they are listed."""
RESOURCES: Final = "pvesh get /cluster/resources --output-format json"
STATUS: Final = "pvesh get /nodes/NAME/status --output-format json"
OSDS: Final = "ceph osd df tree -f json"
POOLS: Final = "ceph osd pool ls detail -f json"
HEALTH: Final = "ceph status -f json"


@dataclass(frozen=True, slots=True)
class Point:
    """One thing that was sold, and what was found; of one that is unseen, what would show it."""

    subject: Text
    sold: Text
    found: Text
    result: Result
    nodes: tuple[str, ...] = ()

    @property
    def title(self) -> Text:
        """What it is about, and on which nodes."""
        if not self.nodes:
            return self.subject
        return Text("{subject} ({nodes})", subject=self.subject, nodes=", ".join(self.nodes))

    @property
    def said(self) -> Text:
        """All of it in one line."""
        return Text("{title}: sold {sold}, found {found}", title=self.title, sold=self.sold, found=self.found)


@dataclass(frozen=True, slots=True)
class Delivered:
    """A position of hardware that was sold."""

    number: str
    text: Text
    quantity: Decimal


@dataclass(frozen=True, slots=True)
class Protocol:
    """The comparison of one cluster. It holds no price."""

    title: str
    customer: str
    vendor: str
    site: str | None
    date: date
    basis: Text
    points: tuple[Point, ...]
    notes: tuple[Text, ...]
    tolerances: Text
    goods: tuple[Delivered, ...]
    files: tuple[tuple[str, str], ...]
    """The name and the SHA-256 of each."""

    @property
    def differences(self) -> tuple[Point, ...]:
        """What is not as it was sold."""
        return tuple(one for one in self.points if one.result == "differs")

    @property
    def summary(self) -> Text:
        """How many points have which result."""
        counted = Counter(one.result for one in self.points)
        return Text(
            "{differs:item differs|items differ}, {agrees:matches|match}, {unseen:is|are} not shown in these files.",
            differs=counted["differs"],
            agrees=counted["agrees"],
            unseen=counted["unseen"],
        )
