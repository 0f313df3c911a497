"""The Prices tab: the grid in which the offer is priced, and the cards with its total and margin."""
