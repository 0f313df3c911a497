"""A schedule as milestones on a line, at equal distances."""

from __future__ import annotations

from wizard.documents.drawings.lines import wrap_to_two_lines
from wizard.documents.drawings.scene import ColourRole, Label, Line, Rect, Scene, Shape, TextMeasurer, Weight
from wizard.documents.formatting import Formatter
from wizard.model.sales.schedule import Schedule

_WIDTH = 482.0
_LINE_Y = 4.5
_RADIUS = 3.2
_FONT_SIZE = 8.0
_LEADING = 10.5


def timeline_scene(schedule: Schedule, formatter: Formatter, measure: TextMeasurer) -> Scene:
    """Draw a dot for each milestone, with its date, title and note below."""
    step = _WIDTH / len(schedule.milestones)
    shapes: list[Shape] = [Line(((_RADIUS, _LINE_Y), (_WIDTH - step + _RADIUS, _LINE_Y)), "accent-mid", 1.0)]
    bottom = 0.0
    for number, milestone in enumerate(schedule.milestones):
        x = number * step
        y = _LINE_Y + _RADIUS + 1
        fill: ColourRole = "paper" if milestone.is_given else "accent"
        shapes.append(Rect(x + 0.5, _LINE_Y - _RADIUS, 2 * _RADIUS, 2 * _RADIUS, fill, "accent", _RADIUS))
        texts: tuple[tuple[str, ColourRole, Weight], ...] = (
            (formatter.language.day(milestone.day), "ink", "regular"),
            (formatter.render(milestone.title), "ink", "semibold"),
            (formatter.render(milestone.note), "quiet", "regular"),
        )
        for text, role, weight in texts:
            for line in wrap_to_two_lines(text, step - 8, _FONT_SIZE, weight, measure):
                y += _LEADING
                shapes.append(Label(x, y, line, _FONT_SIZE, role, weight))
        bottom = max(bottom, y)
    return Scene(_WIDTH, bottom + 5, tuple(shapes))


def timeline_alt_text(schedule: Schedule, formatter: Formatter) -> str:
    """Return the milestones as text."""
    descriptions = []
    for milestone in schedule.milestones:
        day = formatter.language.day(milestone.day)
        descriptions.append(f"{day}: {formatter.render(milestone.title)}, {formatter.render(milestone.note)}")
    return "; ".join(descriptions)
