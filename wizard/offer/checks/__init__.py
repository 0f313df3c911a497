"""The remarks on an offer, of which a blocker prevents sending."""
