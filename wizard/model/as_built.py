"""Comparison of an installed cluster with the design sold, for the window, terminal and printed report."""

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
"""Result labels in display order."""
RESOURCES: Final = "pvesh get /cluster/resources --output-format json"
STATUS: Final = "pvesh get /nodes/NAME/status --output-format json"
OSDS: Final = "ceph osd df tree -f json"
POOLS: Final = "ceph osd pool ls detail -f json"
HEALTH: Final = "ceph status -f json"


@dataclass(frozen=True, slots=True)
class Point:
    """One property as sold and as found. If the result is ``unseen``, ``found`` states how to verify it."""

    subject: Text
    sold: Text
    found: Text
    result: Result
    nodes: tuple[str, ...] = ()

    @property
    def title(self) -> Text:
        """The subject, followed by the nodes concerned."""
        if not self.nodes:
            return self.subject
        return Text("{subject} ({nodes})", subject=self.subject, nodes=", ".join(self.nodes))

    @property
    def said(self) -> Text:
        """The comparison as one line of text."""
        return Text("{title}: sold {sold}, found {found}", title=self.title, sold=self.sold, found=self.found)


@dataclass(frozen=True, slots=True)
class Delivered:
    """A hardware position that was sold."""

    number: str
    text: Text
    quantity: Decimal


@dataclass(frozen=True, slots=True)
class Protocol:
    """The as-built comparison of one cluster. It contains no prices."""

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
    """The name and SHA-256 digest of each input file."""

    @property
    def differences(self) -> tuple[Point, ...]:
        """The points that differ from the design sold."""
        return tuple(one for one in self.points if one.result == "differs")

    @property
    def summary(self) -> Text:
        """A sentence with the number of points for each result."""
        counted = Counter(one.result for one in self.points)
        return Text(
            "{differs:item differs|items differ}, {agrees:matches|match}, {unseen:is|are} not shown in these files.",
            differs=counted["differs"],
            agrees=counted["agrees"],
            unseen=counted["unseen"],
        )
