"""Pixel layout of every device that can fail. Unlike in the topology diagram, each cable has its own line.

Machines are arranged in rows. The devices they connect to are drawn as bars across the row, so that no two cables
overlap.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import count
from math import ceil
from typing import Final, Literal

from PySide6.QtCore import QPoint, QRect
from PySide6.QtGui import QPolygon

from wizard.documents.drawings.plan import plan
from wizard.documents.words import Voice
from wizard.model.assessment import Design
from wizard.model.cabling import CableRun, PortEnd
from wizard.model.failures import Device
from wizard.model.text import Text
from wizard.ui.widgets.graphics.drawing import measure

INSET: Final = 10
REACH: Final = 5
"""Maximum distance from a cable at which a click hits it [px]."""
_NARROWEST, _WIDEST, _GAP = 134, 230, 16
_BAR, _BAR_STEP, _LANE, _WORDS = 24, 36, 12, 64
_DRIVE, _DRIVE_HEIGHT = 14, 24


@dataclass(frozen=True)
class Spot:
    """A device with its position. For drives and cables, ``owners`` are the devices they are plugged into."""

    key: str
    kind: Literal["machine", "bar", "chip", "site", "drive", "cable"]
    box: QRect
    title: str = ""
    owners: tuple[str, ...] = ()
    way: tuple[QPoint, ...] = ()
    """Corner points of a cable, relative to its box."""
    network: str = ""


@dataclass(frozen=True)
class _Cable:
    key: str
    network: str
    ends: tuple[str, str]
    """The second end is empty if the cable leaves the diagram."""


@dataclass(frozen=True)
class _Row:
    site: str
    machines: Sequence[str]
    cables: Sequence[_Cable]


def site_of(key: str) -> int | None:
    """Return the number of the fleet site that a device belongs to, or None if it has none."""
    number, _, rest = key.partition(":")
    return int(number) if rest and number.isdigit() else None


class Layout:
    """Layout of a design's devices; for a fleet, those of one site plus the shared ones."""

    def __init__(self, design: Design, devices: Mapping[str, Device], voice: Voice, site: int = 1) -> None:
        self._titles = {key: voice.say(one.title) for key, one in devices.items() if site_of(key) in (None, site)}
        self._drives: dict[str, list[str]] = defaultdict(list)
        for key in self._titles:
            if devices[key].what == "drive":
                self._drives[key.rpartition("/")[0]].append(key)
        self._prefix = f"{site}:" if design.per_site else ""
        if design.per_site:
            name = voice.say(Text("{site}: {reason}", site=design.per_site[site - 1].site, reason=""))
            self._titles = {key: title.removeprefix(name) for key, title in self._titles.items()}
        self._sites = list(self._grounds(design.per_site[site - 1].design if design.per_site else design, voice))
        placed = {key for row in self._sites for key in row.machines}
        others = [
            key for key in self._titles if key not in placed and devices[key].what in ("witness", "backup-server")
        ]
        if others:
            own = (run for run in design.cabling if run.start.device in others)
            cables = [_Cable(f"cable-{run.number}", run.network, (run.start.device, "")) for run in own]
            self._sites.append(_Row("", others, cables))

    def _grounds(self, design: Design, voice: Voice) -> Iterator[_Row]:
        grounds = plan(design, voice).grounds
        for number, ground in enumerate(grounds, start=1):
            own = {key for device in ground.devices for key in device.keys}
            machines = [key for device in ground.machines if (key := self._known(*device.keys))]
            cables = [self._cable(run, number) for run in design.cabling if run.start.device in own]
            site = self._known(f"site-{number}") if len(grounds) > 1 else ""
            if machines:
                yield _Row(site, machines, [one for one in cables if one.key and one.ends[0]])

    def _known(self, *names: str) -> str:
        return next((key for name in names if (key := self._prefix + name) in self._titles), "")

    def _cable(self, run: CableRun, site: int) -> _Cable:
        def end(port: PortEnd) -> str:
            side = ((port.path or 1) - 1) // (2 if port is run.start else 1) % 2 + 1
            if port.device == "lan":  # each site has its own switch pair
                return self._known(f"lan/{2 * (site - 1) + side}")
            return self._known(f"{port.device}/{side}", port.device, f"{port.device}-link")

        return _Cable(self._known(f"cable-{run.number}"), run.network, (end(run.start), end(run.end)))

    def spots(self, width: int) -> list[Spot]:
        """Lay out all devices. Machines cabled to each other stay in one row, even if it exceeds the width."""
        width += _GAP
        rows = list(self._rows(max(width // _NARROWEST, 2)))
        every = sum(len(row.machines) for row in rows)
        abreast = every if every * _NARROWEST <= width else max(len(row.machines) for row in rows)
        step = min(max(width // abreast, _NARROWEST), _WIDEST)
        found: list[Spot] = []
        x = y = 0
        for row in rows:
            if x and x + step * len(row.machines) > width:
                x, y = 0, _bottom(found) + _GAP
            level = next((one.box.y() - y for one in found if one.kind == "machine" and one.box.y() > y), 0)
            for one in self._row(row, step, level):
                _add(found, replace(one, box=one.box.translated(x, y)))
            x += step * len(row.machines)
        drawn = {one.key for one in found}
        rest = [key for key in self._titles if key not in drawn]
        return [*found, *self._chips(rest, _bottom(found) + _GAP, width - _GAP)]

    def _rows(self, most: int) -> Iterator[_Row]:
        for site in self._sites:
            meshed = any(set(one.ends) <= set(site.machines) for one in site.cables)
            each = ceil(len(site.machines) / (1 if meshed else ceil(len(site.machines) / most)))
            for first in range(0, len(site.machines), each):
                machines = site.machines[first : first + each]
                own = (
                    one for one in site.cables if one.ends[0] in machines or not (first or one.ends[0] in site.machines)
                )
                yield _Row(site.site, machines, list(own))

    def _row(self, row: _Row, step: int, level: int) -> list[Spot]:
        width, array = step * len(row.machines) - _GAP, self._known("array", "pool")
        bars = sorted({end for one in row.cables for end in one.ends if end} - set(row.machines), key=_outermost_first)
        below = [key for key in bars if key.partition("/")[0] == array]
        found = [Spot(row.site, "site", QRect(0, 0, width, _BAR), self._titles[row.site])] if row.site else []
        found += self._bars([key for key in bars if key not in below], len(found) * _BAR_STEP, width)
        y = max(_bottom(found) + 3 * _LANE if found else 2 * _LANE + REACH, level)
        height = _WORDS + max(self._bays(key, step - _GAP) for key in row.machines)
        for number, key in enumerate(row.machines):
            found += self._machine(key, QRect(number * step, y, step - _GAP, height), _WORDS)
        direct = [one for one in row.cables if set(one.ends) <= set(row.machines)]
        down = [one for one in row.cables if one in direct or one.ends[1] in below]
        found += _loops(direct, down, {one.key: one.box for one in found})
        found += self._bars([key for key in below if key != array], _bottom(found) + 2 * _LANE, width)
        if array and (below or self._known("node-1") in row.machines):
            box = QRect(0, _bottom(found) + REACH, width, _BAR_STEP + self._bays(array, width))
            found += self._machine(array, box, _BAR_STEP)
        boxes = {one.key: one.box for one in found}
        return [*found, *_drops([one for one in row.cables if one not in direct], down, boxes, row.machines)]

    def _bars(self, keys: Iterable[str], y: int, width: int) -> Iterator[Spot]:
        for number, key in enumerate(keys):
            yield Spot(key, "bar", QRect(0, y + number * _BAR_STEP, width, _BAR), self._titles[key])

    def _bays(self, key: str, width: int) -> int:
        return ceil(len(self._drives[key]) / _abreast(width)) * _DRIVE_HEIGHT + REACH

    def _machine(self, key: str, box: QRect, words: int) -> Iterator[Spot]:
        yield Spot(key, "machine", box, self._titles[key])
        for number, drive in enumerate(self._drives[key]):
            line, column = divmod(number, _abreast(box.width()))
            place = QRect(INSET - 2 + column * _DRIVE, words + line * _DRIVE_HEIGHT, _DRIVE, _DRIVE_HEIGHT)
            yield Spot(drive, "drive", place.translated(box.topLeft()), owners=(key,))

    def _chips(self, keys: Iterable[str], y: int, width: int) -> Iterator[Spot]:
        """Yield a chip for each device that is not part of the diagram, such as a power feed."""
        x = 0
        for key in keys:
            wide = min(ceil(measure(self._titles[key], 12, "regular")) + 2 * INSET + 4, width)
            if x + wide > width:
                x, y = 0, y + _BAR_STEP
            yield Spot(key, "chip", QRect(x, y, wide, _BAR + 2), self._titles[key])
            x += wide + _BAR_STEP - _BAR


def _add(found: list[Spot], new: Spot) -> None:
    """Append a device; a bar shared by two adjacent sites is merged into one across both."""
    for number, one in enumerate(found if new.kind == "bar" else ()):
        if (one.key, one.box.y()) == (new.key, new.box.y()):
            found[number] = replace(one, box=one.box.united(new.box))
            return
    found.append(new)


def _outermost_first(key: str) -> tuple[bool, bool, str]:
    name = key.rpartition(":")[2]
    return not name.startswith("site"), not name.startswith("lan"), name


def _abreast(width: int) -> int:
    return (width - 2 * INSET) // _DRIVE


def _bottom(spots: Iterable[Spot]) -> int:
    return max(one.box.bottom() for one in spots)


def _port(box: QRect, cable: _Cable, beside: Sequence[_Cable]) -> int:
    step = min(_GAP, (box.width() - 4 * INSET) // len(beside))
    return box.center().x() + (2 * beside.index(cable) + 1 - len(beside)) * step // 2


def _loops(direct: Sequence[_Cable], down: Sequence[_Cable], boxes: Mapping[str, QRect]) -> Iterator[Spot]:
    """Yield machine-to-machine cables as loops below the machines, short ones nested inside long ones."""

    def port(cable: _Cable, end: str) -> int:
        def turn(one: _Cable) -> tuple[bool, int, int]:
            way = sum(boxes[other].x() - boxes[end].x() for other in one.ends if other in boxes)
            return way > 0, -way, -way * down.index(one)

        own = [one for one in down if end in one.ends]
        loops = sorted((one for one in own if one in direct), key=turn)
        return _port(boxes[end], cable, [loops.pop(0) if one in direct else one for one in own])

    spans = {one: sorted(port(one, end) for end in one.ends) for one in direct}
    lanes: dict[int, list[tuple[int, int]]] = defaultdict(list)
    for cable, (left, right) in sorted(spans.items(), key=lambda one: one[1][1] - one[1][0]):
        lane = next(n for n in count(1) if all(right < start or end < left for start, end in lanes[n]))
        lanes[lane].append((left, right))
        top = boxes[cable.ends[0]].bottom()
        low = top + REACH + lane * _LANE
        yield _laid(cable, (left, top), (left, low), (right, low), (right, top))


def _drops(
    cables: Sequence[_Cable], down: Sequence[_Cable], boxes: Mapping[str, QRect], machines: Sequence[str]
) -> Iterator[Spot]:
    """Yield vertical cables: from the middle of a machine to a bar, and next to those from bar to bar."""
    places = [boxes[key] for key in machines]
    free = (x for n in count(1) for box in places for x in (box.left() + n * INSET, box.right() - n * INSET))
    up = [one for one in cables if one not in down]
    for cable in cables:
        start = cable.ends[0]
        beside = [one for one in (down if cable in down else up) if start in one.ends]
        x = _port(boxes[start], cable, beside) if start in machines else next(free)
        away = QRect(x, boxes[start].top() - 2 * _LANE, 1, 1)
        upper, lower = sorted((boxes.get(end, away) for end in cable.ends), key=QRect.top)
        ends = [(x, upper.bottom()), (x, lower.top() + 1)]
        yield _laid(cable, *(ends if upper == boxes[start] else reversed(ends)))


def _laid(cable: _Cable, *corners: tuple[int, int]) -> Spot:
    points = [QPoint(*corner) for corner in corners]
    box = QPolygon(points).boundingRect().adjusted(-REACH, -REACH, REACH, REACH)
    return Spot(cable.key, "cable", box, "", cable.ends, tuple(one - box.topLeft() for one in points), cable.network)
