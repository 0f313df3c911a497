"""The other designs that can take the offered one's place."""
