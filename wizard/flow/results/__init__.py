"""Assessment results prepared for display."""
