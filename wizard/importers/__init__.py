"""Importers, with one module per external format.

``read_inventory`` imports an inventory in three stages: ``files`` turns files into plain tables of cells or text, the
matching module in ``formats`` interprets them, and ``inventory`` merges the results of several files. A new format is
one module in ``formats``.
"""
