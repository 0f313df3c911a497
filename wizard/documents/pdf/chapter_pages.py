"""Finds each chapter's page in a finished PDF, so that tender answers can cite it as evidence."""

from __future__ import annotations

import io
from collections.abc import Iterator
from typing import Any

import pikepdf

from wizard.documents.blocks import Document, Heading
from wizard.documents.wording.formatting import truncate_line


def chapter_pages(document: Document, content: bytes) -> dict[str, tuple[str, int]]:
    """Return each chapter's title and page number, by anchor."""
    # Shortened like the entries of the outline, with which they are compared.
    anchors = {truncate_line(block.text, 120): block.anchor for block in document.blocks if isinstance(block, Heading)}
    pages: dict[str, tuple[str, int]] = {}
    with pikepdf.open(io.BytesIO(content)) as file, file.open_outline() as outline:
        numbers = {page.objgen: number for number, page in enumerate(file.pages, start=1)}
        for entry in _walk_outline(outline.root):
            anchor = anchors.get(entry.title)
            destination = entry.destination
            if anchor is None or destination is None or isinstance(destination, str | pikepdf.String):
                continue
            pages[anchor] = (entry.title, numbers.get(destination[0].objgen, 0))
    return pages


def _walk_outline(entries: Any) -> Iterator[Any]:
    for entry in entries:
        yield entry
        yield from _walk_outline(entry.children)
