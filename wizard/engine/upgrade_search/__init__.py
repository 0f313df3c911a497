"""The search for the cheapest extension of the servers that one cluster already has."""
