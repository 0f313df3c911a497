"""The tab that reviews and sends the offer."""
