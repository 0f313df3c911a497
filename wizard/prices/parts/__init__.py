"""Recognise a described product as a part of the catalogue, or sketch a new one."""
