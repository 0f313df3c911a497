"""A draft keeps the hardware that it showed, whatever has changed around it: prices, the date or the program.

- ``record.py`` notes what a draft shows, and tells whether a design has other hardware.
- ``continuation.py`` keeps the earlier hardware after a sizing, or else returns the question that the user must answer.
- ``files.py`` does the same for a project file, for scripts.

A ``ShownDesign`` records the hardware beside the project: for each undo step (``ui/state/draft_memory.py``), and under
``shown`` in the file. ``Project`` has no such field, so no revision, copy or document can see it. Only the window
creates a record. The continuation tries the recorded trade-offs, then the hardware as kept parts; what it adds is
stored with the next edit. ``prices/catalogue/effect.py`` runs it with a catalogue that is not in use yet, so the total
that it announces comes true. ``tests/ui/test_sellers_days.py`` checks this on seeded days of changing prices.
"""
