"""Prepare, finalise and revise an offer.

Start with ``finalising.py``. ``preparing.py`` completes an offer for its documents, and ``revisions.py`` freezes it as
a revision. ``changes`` says what differs between two revisions, and ``copies.py`` makes a project for another deal.

- An offer's files and the revision that records them are written together or not at all.
- A revision always holds the offer. Its files are ``DocumentSelection.order``; every other document has an order of its
  own.
- An unchanged sent revision keeps its date. Only a renewal, which is the next revision, gets today's date.
"""
