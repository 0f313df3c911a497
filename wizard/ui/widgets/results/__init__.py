"""Widgets that show figures, findings and explanations."""
