"""An offer's items: their prices, numbers, totals, tax and last day."""
