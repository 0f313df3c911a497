"""Drawing of the machines after an extension: existing ones in grey, additions in colour."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from fractions import Fraction

from wizard.documents.drawings.scene import Label, Rect, Scene, Shape, TextMeasurer, elide_text
from wizard.documents.formatting import MAX_NAME_LENGTH, Formatter
from wizard.model.bought import NodeSet
from wizard.model.existing import Extension
from wizard.model.names import ROLE_LABELS
from wizard.model.project import Server
from wizard.model.text import Text
from wizard.model.units import TB

_CARDS_PER_ROW, _MAX_INDIVIDUAL_CARDS, _MAX_CARDS = 4, 8, 16
_GAP, _LINE_HEIGHT, _FONT_SIZE = 8.0, 12.0, 7.0


@dataclass(frozen=True, slots=True)
class MachineCard:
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


def format_server_drives(server: Server, formatter: Formatter) -> str:
    """Format a server's drives by count and size in decimal TB, as sold."""
    return ", ".join(
        f"{drives.count} × {formatter.number(Fraction(drives.size, TB))}\u00a0TB" for drives in server.drives
    )


def build_machine_cards(extension: Extension, existing: Sequence[Server], formatter: Formatter) -> list[MachineCard]:
    """Return cards for the retained servers, followed by the new ones."""
    kept = [_kept_server_card(server, existing, formatter) for server in extension.kept]
    if not existing:
        kept = [
            MachineCard(1, formatter.render(Text("Existing servers")), False, (formatter.render(Text("unchanged")),))
        ]
    return [*kept, *(_new_server_card(nodes, formatter) for nodes in extension.nodes)]


def _kept_server_card(server: Server, existing: Sequence[Server], formatter: Formatter) -> MachineCard:
    size = f"{formatter.quantity(server.cores, 'cores')}, {formatter.size(server.memory)}"
    lines = (formatter.render(Text("stays")), size, format_server_drives(server, formatter))
    # If the servers cannot be told apart, only the bill lists their upgrades.
    matches = (
        old
        for old in existing
        if (old.name, old.cores) == (server.name, server.cores) and old.site in (None, server.site)
    )
    upgrades = {tuple(map(formatter.render, _describe_upgrades(old, server))) for old in matches}
    name = server.name[:MAX_NAME_LENGTH] or formatter.render(Text("Server"))
    return MachineCard(
        server.count,
        _name_with_site(name, server.site),
        False,
        tuple(filter(None, lines)),
        upgrades.pop() if len(upgrades) == 1 else (),
    )


def _name_with_site(name: str, site: str | None) -> str:
    return f"{name}, {site[:MAX_NAME_LENGTH]}" if site else name


def _describe_upgrades(before: Server, after: Server) -> Iterator[Text]:
    if after.memory > before.memory:
        yield Text("{size:size} of new memory", size=after.memory - before.memory)
    if (drives := sum(group.count for group in after.drives) - sum(group.count for group in before.drives)) > 0:
        yield Text("{n:new drive|new drives}", n=drives)
    if (ports := sum(group.count for group in after.ports) - sum(group.count for group in before.ports)) > 0:
        yield Text("{n:new port|new ports}", n=ports)


def _new_server_card(nodes: NodeSet, formatter: Formatter) -> MachineCard:
    size = f"{formatter.quantity(nodes.cores, 'cores')}, {formatter.size(nodes.memory_bytes)}" if nodes.cores else ""
    lines = (formatter.render(Text("new")), size, formatter.part_name(nodes.platform_text)[:MAX_NAME_LENGTH])
    return MachineCard(
        nodes.count,
        _name_with_site(formatter.label_for(ROLE_LABELS, nodes.role), nodes.site),
        True,
        tuple(filter(None, lines)),
    )


def extension_scene(
    cards: Sequence[MachineCard], formatter: Formatter, measure: TextMeasurer, width: float = 480.0
) -> Scene:
    """Draw a card per machine, or per type if there are many; new machines are always shown."""
    shown = list(cards)
    if sum(card.count for card in cards) <= _MAX_INDIVIDUAL_CARDS:
        shown = [replace(card, count=1) for card in cards for _ in range(card.count)]
    elif len(cards) > _MAX_CARDS:
        rest = sum(card.count for card in cards[: 1 - _MAX_CARDS])
        shown = [
            MachineCard(rest, formatter.render(Text("Server")), False, (formatter.render(Text("stays")),)),
            *cards[1 - _MAX_CARDS :],
        ]
    card_width = (width - 2 - _GAP * (_CARDS_PER_ROW - 1)) / _CARDS_PER_ROW
    card_height = _LINE_HEIGHT * (2 + max(len(card.lines) + len(card.added) for card in shown))
    shapes: list[Shape] = []
    for number, card in enumerate(shown):
        row, column = divmod(number, _CARDS_PER_ROW)
        shapes += _draw_card(
            card,
            Rect(1 + column * (card_width + _GAP), 1 + row * (card_height + _GAP), card_width, card_height, radius=4),
            measure,
        )
    return Scene(width, (row + 1) * (card_height + _GAP), tuple(shapes))


def _draw_card(card: MachineCard, box: Rect, measure: TextMeasurer) -> Iterator[Shape]:
    yield replace(box, fill="accent-soft" if card.new else "copies", stroke="accent" if card.new else "line")
    x, y, text_width = box.x + _GAP, box.y + _LINE_HEIGHT + 2, box.width - 2 * _GAP
    yield Label(
        x, y, elide_text(card.title, text_width, _FONT_SIZE + 1, "semibold", measure), _FONT_SIZE + 1, "ink", "semibold"
    )
    for line in card.lines:
        y += _LINE_HEIGHT
        yield Label(
            x,
            y,
            elide_text(line, text_width, _FONT_SIZE, "regular", measure),
            _FONT_SIZE,
            "accent" if card.new else "slate",
        )
    for line in card.added:
        y += _LINE_HEIGHT
        yield Rect(x - 3, y - 7, text_width + 6, _LINE_HEIGHT - 1, "accent", None, 2)
        yield Label(x, y + 1, elide_text(line, text_width, _FONT_SIZE, "regular", measure), _FONT_SIZE, "paper")


def extension_alt_text(cards: Sequence[MachineCard]) -> str:
    """Return the alt text of the machine cards."""
    return " ".join(f"{card.title}: {', '.join((*card.lines, *card.added))}." for card in cards[-_MAX_CARDS:])
