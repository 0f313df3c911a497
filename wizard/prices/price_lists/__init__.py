"""Apply a supplier's price list to the catalogue."""
