"""Assessment of existing servers: whether and how long they suffice, and the cheapest extensions."""
