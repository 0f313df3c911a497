"""Enter the prices of a returned request as the costs of an offer."""
