"""Render PDF pages as images for the preview."""

from __future__ import annotations

from contextlib import closing
from typing import Any

from PySide6.QtGui import QImage

from wizard.checkpoint import with_checkpoints
from wizard.documents.pdfium import exclusive_pdfium


def render_page_images(content: bytes, width: float) -> list[QImage]:
    """Render each page of a PDF at ``width`` pixels."""
    with exclusive_pdfium() as library, closing(library.PdfDocument(content)) as document:
        return [_render_page(document, number, width) for number in with_checkpoints(range(len(document)))]


def _render_page(document: Any, number: int, width: float) -> QImage:
    # Close explicitly: the garbage collector would do it later, possibly while another thread renders.
    with (
        closing(document[number]) as page,
        closing(page.render(scale=width / page.get_width(), rev_byteorder=True, prefer_bgrx=True)) as bitmap,
    ):
        image = QImage(bitmap.buffer, bitmap.width, bitmap.height, bitmap.stride, QImage.Format.Format_RGBX8888)
        # The buffer is freed with the bitmap, so the image needs its own copy.
        return image.copy()
