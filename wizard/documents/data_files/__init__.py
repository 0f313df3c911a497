"""The bill and the request as CSV or JSON, for other programs."""
