"""Decide what each column of a list holds."""
