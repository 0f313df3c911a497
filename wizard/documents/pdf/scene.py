"""Draws a scene on a PDF page."""

from __future__ import annotations

from typing import Any

from reportlab.platypus import Flowable

from wizard.documents import fonts
from wizard.documents.drawings.scene import ColourRole, Label, Line, Rect, Scene
from wizard.documents.page_theme import PageTheme
from wizard.documents.pdf.paragraphs import TaggedParagraph
from wizard.documents.pdf.tags import StructElement, tag_content

_CAPTION_ROOM = 92.0
"""Height that the largest figure leaves on its page for a heading and a caption."""
_MAX_SCALE = 1.2


class SceneFigure(Flowable):
    """A flowable that draws a scene scaled to the available width, with its caption below."""

    def __init__(
        self, scene: Scene, look: PageTheme, element: StructElement, caption: TaggedParagraph | None = None
    ) -> None:
        super().__init__()
        self.scene = scene
        self.look = look
        self.element = element
        self.caption = caption
        self.spaceAfter = 0 if caption else 4
        self.scale = 1.0
        self.caption_height = 0.0

    def wrap(self, width: float, height: float) -> tuple[float, float]:
        """Scale to the frame's width without exceeding the height of a page."""
        max_height = self.look.page.text_height - _CAPTION_ROOM
        self.scale = min(width / self.scene.width, max_height / self.scene.height, _MAX_SCALE)
        if self.caption is not None:
            space = self.caption.getSpaceBefore() + self.caption.getSpaceAfter()
            self.caption_height = self.caption.wrap(width, height)[1] + space
        self.width = width
        self.height = self.scene.height * self.scale + self.caption_height
        return self.width, self.height

    def draw(self) -> None:
        """Draw every shape; the page's origin is at the bottom."""
        canvas: Any = self.canv
        left = (self.width - self.scene.width * self.scale) / 2
        x, y = canvas.absolutePosition(left, self.caption_height)
        self.element.box = (x, y, x + self.scene.width * self.scale, y + self.scene.height * self.scale)
        with tag_content(canvas, self.element):
            canvas.saveState()
            canvas.translate(left, self.caption_height)
            canvas.scale(self.scale, self.scale)
            draw_scene(canvas, self.scene, self.look)
            canvas.restoreState()
        if self.caption is not None:
            self.caption.drawOn(canvas, 0, self.caption.getSpaceAfter())


def draw_scene(canvas: Any, scene: Scene, look: PageTheme) -> None:
    """Draw the shapes of a scene, its lower left corner at the origin."""
    for shape in scene.shapes:
        if isinstance(shape, Label):
            y = scene.height - shape.y
            font = look.face(shape.weight)
            draw_text(canvas, shape.text, shape.x, y, font, shape.size, look, shape.role, shape.anchor)
        elif isinstance(shape, Line):
            _draw_line(canvas, shape, scene.height, look)
        else:
            _draw_rect(canvas, shape, scene.height, look)


def _draw_rect(canvas: Any, shape: Rect, height: float, look: PageTheme) -> None:
    canvas.setDash(list(shape.dash))
    canvas.setLineWidth(shape.stroke_width)
    if shape.fill is not None:
        canvas.setFillColor(look.colour(shape.fill))
    if shape.stroke is not None:
        canvas.setStrokeColor(look.colour(shape.stroke))
    bounds = (shape.x, height - shape.y - shape.height, shape.width, shape.height)
    canvas.roundRect(*bounds, shape.radius, stroke=shape.stroke is not None, fill=shape.fill is not None)


def _draw_line(canvas: Any, line: Line, height: float, look: PageTheme) -> None:
    canvas.setStrokeColor(look.colour(line.role))
    canvas.setLineWidth(line.width)
    canvas.setDash(list(line.dash))
    canvas.setLineJoin(1)  # Round corners.
    path = canvas.beginPath()
    (x, y), *rest = line.points
    path.moveTo(x, height - y)
    for x, y in rest:
        path.lineTo(x, height - y)
    canvas.drawPath(path, stroke=1, fill=0)


def draw_text(
    canvas: Any,
    text: str,
    x: float,
    y: float,
    font: str,
    size: float,
    look: PageTheme,
    role: ColourRole,
    anchor: str = "start",
) -> None:
    """Draw one line of text, each run in a font that has its glyphs.

    An invisible trailing space separates it from the next text for screen readers.
    """
    text = fonts.to_visual_order(text)
    if anchor == "middle":
        x -= fonts.text_width(text, font, size) / 2
    elif anchor != "start":
        x -= fonts.text_width(text, font, size)
    canvas.setFillColor(look.colour(role))
    for name, part in fonts.split_font_runs(f"{text} ", font):
        canvas.setFont(name, size)
        canvas.drawString(x, y, part)
        x += fonts.text_width(part, name, size)
