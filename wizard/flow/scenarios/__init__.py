"""Remedies and expansions, found by sizing a changed project."""
