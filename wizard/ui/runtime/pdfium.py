"""The pages of a PDF as pictures for the window."""

from __future__ import annotations

from contextlib import closing
from typing import Any

from PySide6.QtGui import QImage

from wizard.checkpoint import with_checkpoints
from wizard.documents.pdfium import pdfium


def page_images(content: bytes, width: float) -> list[QImage]:
    """Draw the pages of a PDF, so many pixels wide."""
    with pdfium() as library, closing(library.PdfDocument(content)) as document:
        return [_image(document, number, width) for number in with_checkpoints(range(len(document)))]


def _image(document: Any, number: int, width: float) -> QImage:
    # Closed here: the collector would do it later, while another thread draws.
    with (
        closing(document[number]) as page,
        closing(page.render(scale=width / page.get_width(), rev_byteorder=True, prefer_bgrx=True)) as bitmap,
    ):
        image = QImage(bitmap.buffer, bitmap.width, bitmap.height, bitmap.stride, QImage.Format.Format_RGBX8888)
        # The buffer ends with its bitmap: the image keeps one of its own.
        return image.copy()
