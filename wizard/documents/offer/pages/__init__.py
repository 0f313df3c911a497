"""Whole pages and documents, joined from the sections in the other folders."""
