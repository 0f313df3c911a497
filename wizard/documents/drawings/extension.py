"""Drawing of the machines after an extension: existing ones in grey, additions in colour."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction

from wizard.documents.drawings.scene import Label, Measure, Rect, Scene, Shape, fit
from wizard.documents.words import NAME, Voice
from wizard.model.bought import NodeSet
from wizard.model.existing import Extension
from wizard.model.names import ROLES
from wizard.model.project import Server
from wizard.model.text import Text
from wizard.model.units import TB

_ACROSS, _ONE_BY_ONE, _MOST = 4, 8, 16
_GAP, _LINE, _SIZE = 8.0, 12.0, 7.0


@dataclass(frozen=True, slots=True)
class Card:
    """A group of identical machines: their final specification and the parts added to them."""

    count: int
    name: str
    new: bool
    lines: tuple[str, ...]
    added: tuple[str, ...] = ()

    @property
    def title(self) -> str:
        """The name, prefixed with the count if there are several machines."""
        return self.name if self.count == 1 else f"{self.count} × {self.name}"


def drive_words(server: Server, voice: Voice) -> str:
    """Format a server's drives by count and size in decimal TB, as sold."""
    return ", ".join(f"{one.count} × {voice.number(Fraction(one.size, TB))}\u00a0TB" for one in server.drives)


def cards(way: Extension, today: Sequence[Server], voice: Voice) -> list[Card]:
    """Return cards for the retained servers, followed by the new ones."""
    kept = [_kept(one, today, voice) for one in way.kept]
    if not today:
        kept = [Card(1, voice.say(Text("Existing servers")), False, (voice.say(Text("unchanged")),))]
    return [*kept, *(_bought(one, voice) for one in way.nodes)]


def _kept(server: Server, today: Sequence[Server], voice: Voice) -> Card:
    size = f"{voice.counted(server.cores, 'cores')}, {voice.size(server.memory)}"
    lines = (voice.say(Text("stays")), size, drive_words(server, voice))
    # If the servers cannot be told apart, only the bill lists their upgrades.
    same = (
        one for one in today if (one.name, one.cores) == (server.name, server.cores) and one.site in (None, server.site)
    )
    gains = {tuple(map(voice.say, _gained(one, server))) for one in same}
    name = server.name[:NAME] or voice.say(Text("Server"))
    return Card(
        server.count, _at(name, server.site), False, tuple(filter(None, lines)), gains.pop() if len(gains) == 1 else ()
    )


def _at(name: str, site: str | None) -> str:
    return f"{name}, {site[:NAME]}" if site else name


def _gained(before: Server, after: Server) -> Iterator[Text]:
    if after.memory > before.memory:
        yield Text("{size:size} of new memory", size=after.memory - before.memory)
    if (drives := sum(one.count for one in after.drives) - sum(one.count for one in before.drives)) > 0:
        yield Text("{n:new drive|new drives}", n=drives)
    if (ports := sum(one.count for one in after.ports) - sum(one.count for one in before.ports)) > 0:
        yield Text("{n:new port|new ports}", n=ports)


def _bought(nodes: NodeSet, voice: Voice) -> Card:
    size = f"{voice.counted(nodes.cores, 'cores')}, {voice.size(nodes.memory_bytes)}" if nodes.cores else ""
    lines = (voice.say(Text("new")), size, voice.part(nodes.platform_text)[:NAME])
    return Card(nodes.count, _at(voice.name(ROLES, nodes.role), nodes.site), True, tuple(filter(None, lines)))


def extension_scene(every: Sequence[Card], voice: Voice, measure: Measure, width: float = 480.0) -> Scene:
    """Draw a card per machine, or per type if there are many; new machines are always shown."""
    shown = list(every)
    if sum(one.count for one in every) <= _ONE_BY_ONE:
        shown = [replace(one, count=1) for one in every for _ in range(one.count)]
    elif len(every) > _MOST:
        rest = sum(one.count for one in every[: 1 - _MOST])
        shown = [Card(rest, voice.say(Text("Server")), False, (voice.say(Text("stays")),)), *every[1 - _MOST :]]
    wide = (width - 2 - _GAP * (_ACROSS - 1)) / _ACROSS
    high = _LINE * (2 + max(len(one.lines) + len(one.added) for one in shown))
    shapes: list[Shape] = []
    for number, one in enumerate(shown):
        row, column = divmod(number, _ACROSS)
        shapes += _card(one, Rect(1 + column * (wide + _GAP), 1 + row * (high + _GAP), wide, high, radius=4), measure)
    return Scene(width, (row + 1) * (high + _GAP), tuple(shapes))


def _card(one: Card, box: Rect, measure: Measure) -> Iterator[Shape]:
    yield replace(box, fill="accent-soft" if one.new else "copies", stroke="accent" if one.new else "line")
    x, y, room = box.x + _GAP, box.y + _LINE + 2, box.width - 2 * _GAP
    yield Label(x, y, fit(one.title, room, _SIZE + 1, "semibold", measure), _SIZE + 1, "ink", "semibold")
    for words in one.lines:
        y += _LINE
        yield Label(x, y, fit(words, room, _SIZE, "regular", measure), _SIZE, "accent" if one.new else "slate")
    for words in one.added:
        y += _LINE
        yield Rect(x - 3, y - 7, room + 6, _LINE - 1, "accent", None, 2)
        yield Label(x, y + 1, fit(words, room, _SIZE, "regular", measure), _SIZE, "paper")


def extension_words(every: Sequence[Card]) -> str:
    """Return the alt text of the machine cards."""
    return " ".join(f"{one.title}: {', '.join((*one.lines, *one.added))}." for one in every[-_MOST:])
