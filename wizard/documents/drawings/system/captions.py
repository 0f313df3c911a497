"""What is said once below a cluster: the hardware of its nodes, their ports, and what is not drawn."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from wizard.documents.drawings.system import words
from wizard.documents.drawings.system.canvas import QUIET, TITLE, Box, Canvas, Style
from wizard.documents.drawings.system.contents import Cluster
from wizard.model.values.text import Text

_MAX_KINDS = 4
_LABEL = Style(size=TITLE.size)


def draw_captions(canvas: Canvas, cluster: Cluster, area: Box, notes: Iterable[Text | None]) -> float:
    """Draw the captions in the width of an area, below its upper edge; return the lower edge."""
    y = area.y + 14
    kinds = list(words.node_kinds(cluster)) if canvas.has_captions else []
    if len(kinds) > _MAX_KINDS:
        kinds = []
        notes = (words.summarise_nodes(cluster), *notes)
    for which, hardware in kinds:
        if len(kinds) == 1:
            which = _with_model(canvas, cluster, which, hardware, area.width)
        label = (which, _LABEL)
        if canvas.fits_in_line(label, (hardware, TITLE), area.width):
            canvas.pair((area.centre, y), label, (hardware, TITLE))
            y += 19
        else:
            y = canvas.paragraph((area.centre, y), *label, area.width)
            y = canvas.paragraph((area.centre, y + 1), hardware, TITLE, area.width) + 3
    ports = words.describe_ports(cluster) if canvas.detail == "overview" else None
    for note in filter(None, (ports, *notes)):
        y = canvas.paragraph((area.centre, y), note, QUIET, area.width) + 1
    return y - 11


def _with_model(canvas: Canvas, cluster: Cluster, which: Text, hardware: Text, width: float) -> Text:
    """Return the model of equal nodes in place of their label, unless that needs a further line."""
    platforms = {node.hardware.platform for node in cluster.nodes}
    model = canvas.node_models.get(platforms.pop())
    if model is None or platforms:
        return which
    named = Text("Each {model}", model=model) if len(cluster.nodes) > 1 else model
    has_own_line = not canvas.fits_in_line((which, _LABEL), (hardware, TITLE), width)
    if has_own_line or canvas.fits_in_line((named, _LABEL), (hardware, TITLE), width):
        return named
    return which


def undrawn_notes(cluster: Cluster, vms_per_tile: int, drawn_switches: int) -> Iterator[Text]:
    """Yield what the shapes of a cluster do not show."""
    further = cluster.switch_count - drawn_switches
    if further > 0:
        yield Text("Not drawn: {n:further switch|further switches}", n=further)
    if vms_per_tile > 1:
        yield Text("One tile stands for {n:VM|VMs}", n=vms_per_tile)
