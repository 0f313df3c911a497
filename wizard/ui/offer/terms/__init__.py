"""The tab for the customer and the terms of the offer."""
