"""Lines, sums, numbers and checks of an offer."""
