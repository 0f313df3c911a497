"""The cards of the Current setup step."""
