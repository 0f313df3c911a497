"""Recognise a described product as a part of the catalogue, or draft a new one."""
