"""The PDF of an offer: page layout, tagging and archival conformance."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from wizard.documents.pdf.document import pdf

__all__ = ["pdf"]


def __getattr__(name: str) -> Any:
    """Import the renderer lazily, since reading a PDF does not need it."""
    if name != "pdf":
        raise AttributeError(name)
    from wizard.documents.pdf.document import pdf

    return pdf
