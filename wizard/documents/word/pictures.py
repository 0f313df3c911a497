"""Embeds drawings and the logo in a Word file as images."""

from __future__ import annotations

import io
from typing import Any

from docx.shared import Pt
from PIL import Image

from wizard.documents.xml_characters import sanitise_xml_text


def add_picture(paragraph: Any, image: Image.Image, max_size: tuple[float, float], alt_text: str) -> None:
    """Add an image with alt text to a paragraph, scaled to fit ``max_size`` in points."""
    content = io.BytesIO()
    image.save(content, "PNG")
    shape = paragraph.add_run().add_picture(content, Pt(min(max_size[0], max_size[1] * image.width / image.height)))
    shape._inline.docPr.set("descr", sanitise_xml_text(alt_text))
    shape._inline.attrib.update({"distL": "0", "distR": "0"})  # LibreOffice would push it into the margin
