"""Documents: format-neutral blocks (``blocks.py``), and one renderer for each file format.

Start with ``offer/document.py``, which joins the chapters. ``pdf``, ``word`` and ``slides`` lay the blocks out, and
``workbook`` writes the same figures as live formulas. Buyers' forms and partners' templates are filled by ``in_place``,
which edits their XML and reads every written cell back before it saves.

A chapter chooses its sentences from ``DealFacts``, instead of testing the design for a backup, a failover or a branch.
That record is not stored: a sent revision's follows from its stored result. ``tests/documents/test_document_laws.py``
lists the laws that every document keeps.
"""
