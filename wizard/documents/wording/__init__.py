"""Figures and names in words, which the window and all documents share."""
