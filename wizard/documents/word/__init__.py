"""Renders a document's blocks as an editable Word file."""

from wizard.documents.word.document import document_word

__all__ = ["document_word"]
