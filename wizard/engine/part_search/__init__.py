"""Search for the cheapest design of a topology: candidate parts, search order and exclusion reasons."""
