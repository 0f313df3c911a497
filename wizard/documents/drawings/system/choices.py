"""The choices of a self-assessment side by side, each as the small picture of its design."""

from __future__ import annotations

from collections.abc import Sequence

from wizard.documents.drawings.scene import Scene, TextMeasurer
from wizard.documents.drawings.system.canvas import TITLE, WIDTH, Box, Canvas
from wizard.documents.drawings.system.picture import draw_small_design
from wizard.documents.formatting import Formatter
from wizard.model.sales.self_assessment import DesignChoice

_GAP = 10


def choices_scene(
    choices: Sequence[DesignChoice], selected: DesignChoice, formatter: Formatter, measure: TextMeasurer
) -> Scene:
    """Draw the designs under their titles; the selected one has a frame."""
    canvas = Canvas(formatter, measure)
    width = (WIDTH - 4 - _GAP * (len(choices) - 1)) / len(choices)
    frames = [Box(2 + index * (width + _GAP), 2, width, 0) for index in range(len(choices))]
    titles = [
        canvas.paragraph((frame.centre, 22), choice.title, TITLE, width - 16)
        for choice, frame in zip(choices, frames, strict=True)
    ]
    bottom = max(titles)
    for choice, frame in zip(choices, frames, strict=True):
        if choice.design is not None:
            area = Box(frame.x + 8, max(titles) - 4, width - 16, 0)
            bottom = max(bottom, draw_small_design(canvas, choice.design, area, choice.vms))
    for choice, frame in zip(choices, frames, strict=True):
        canvas.box(frame._replace(height=bottom + 4), None, "accent" if choice == selected else "copies")
    return Scene(WIDTH, bottom + 8, tuple(canvas.shapes))
