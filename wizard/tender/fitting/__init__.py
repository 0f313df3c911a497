"""Fit the design to the requirements that it misses."""
