"""The figures that a bid proves."""
