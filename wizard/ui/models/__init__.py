"""Qt item models for immutable rows."""
