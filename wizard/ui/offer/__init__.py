"""Components of the offer page: one module per tab, and their cards."""
