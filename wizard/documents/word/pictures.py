"""Embeds drawings and the logo in a Word file as images."""

from __future__ import annotations

import io
from contextlib import closing
from typing import Any

from docx.shared import Pt
from PIL import Image
from reportlab.pdfgen.canvas import Canvas

from wizard.documents.drawings.scene import Scene
from wizard.documents.page_theme import PageTheme
from wizard.documents.pdf.scene import draw_scene
from wizard.documents.pdfium import exclusive_pdfium
from wizard.documents.word.styles import sanitise_xml_text

_PIXELS_PER_POINT = 3
"""Equivalent to 216 dpi."""


def rasterise_scene(scene: Scene, look: PageTheme) -> Image.Image:
    """Render a scene as an image, exactly as the PDF shows it."""
    canvas: Any = Canvas(io.BytesIO(), (scene.width + 2, scene.height + 2))
    canvas.translate(1, 1)
    draw_scene(canvas, scene, look)
    canvas.showPage()
    with (
        exclusive_pdfium() as library,
        closing(library.PdfDocument(canvas.getpdfdata())) as document,
        closing(document[0]) as page,
        closing(page.render(scale=_PIXELS_PER_POINT)) as bitmap,
    ):
        image: Image.Image = bitmap.to_pil().copy()
    return image


def add_picture(paragraph: Any, image: Image.Image, max_size: tuple[float, float], alt_text: str) -> None:
    """Add an image with alt text to a paragraph, scaled to fit ``max_size`` in points."""
    content = io.BytesIO()
    image.save(content, "PNG")
    shape = paragraph.add_run().add_picture(content, Pt(min(max_size[0], max_size[1] * image.width / image.height)))
    shape._inline.docPr.set("descr", sanitise_xml_text(alt_text))
    shape._inline.attrib.update({"distL": "0", "distR": "0"})  # LibreOffice would push it into the margin
