"""The Business case tab."""
