"""Table views and spreadsheet editing."""
