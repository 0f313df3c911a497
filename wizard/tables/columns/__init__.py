"""Recognising headings and parsing cells."""
