"""Builds the offer's chapters as format-independent blocks.

``document.py`` orders the chapters and words the page footer; ``editions.py`` says which are optional. Every chapter
reads a ``DocumentSource`` (``source.py``), and ``model/sales/bill_sections.py`` groups the items for every output.
"""
