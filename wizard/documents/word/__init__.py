"""Renders a document's blocks as an editable Word file."""

from wizard.documents.word.document import render_docx

__all__ = ["render_docx"]
