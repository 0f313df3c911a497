"""Tools for price lists, the catalogue and configured servers."""
