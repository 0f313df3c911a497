"""Parse a buyer's sentences and rows into conditions that a design can be checked against."""
