"""Put the hardware and the costs of a supplier's quote into an offer."""
