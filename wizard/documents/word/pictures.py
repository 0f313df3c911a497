"""Embeds drawings and the logo in a Word file as images."""

from __future__ import annotations

import io
from typing import Any

from docx.shared import Pt
from PIL import Image

from wizard.documents.xml_characters import sanitise_xml_text


def fitted_size(size: tuple[float, float], max_size: tuple[float, float]) -> tuple[float, float]:
    """Return the largest width and height within ``max_size`` that have the proportions of ``size``."""
    width, height = size
    scale = min(max_size[0] / width, max_size[1] / height)
    return width * scale, height * scale


def add_picture(paragraph: Any, image: Image.Image, max_size: tuple[float, float], alt_text: str) -> None:
    """Add an image with alt text to a paragraph, scaled to fit ``max_size`` in points."""
    content = io.BytesIO()
    image.save(content, "PNG")
    shape = paragraph.add_run().add_picture(content, Pt(fitted_size(image.size, max_size)[0]))
    shape._inline.docPr.set("descr", sanitise_xml_text(alt_text))
    shape._inline.attrib.update({"distL": "0", "distR": "0"})  # LibreOffice would push it into the margin
