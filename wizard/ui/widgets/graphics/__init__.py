"""Diagrams, previews and zooming."""
