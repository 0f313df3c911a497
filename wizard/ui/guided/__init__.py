"""Widgets of the plain-language questions."""
