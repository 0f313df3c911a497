"""Preparing, sending and revising an offer."""
