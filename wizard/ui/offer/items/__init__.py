"""The Items tab: the grid in which the offer is priced."""
