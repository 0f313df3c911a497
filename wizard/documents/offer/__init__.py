"""Builds the offer's chapters as format-independent blocks."""
