"""The installation plan of a sold design, and its comparison with the built cluster."""
