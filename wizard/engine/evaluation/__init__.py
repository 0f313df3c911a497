"""Evaluation of a configuration: its figures, findings and bill.

A ``Configuration`` is hardware without prices. ``evaluate.py`` turns any configuration into a ``Design``, whoever
proposed it. What is too small or cannot be built becomes a blocker, not an error. An ``owned`` component stays out of
the bill, and nothing else changes.

``locations.py`` puts every machine and item in a ``Location``, which window and documents only format. A check is
registered in ``checks.py``; a miss of the design standard is reported in ``deviations.py``.
"""
