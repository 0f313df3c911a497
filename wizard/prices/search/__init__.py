"""Find a saved article or a row of a price list, and add it to an offer. Start with ``hits.py``."""
