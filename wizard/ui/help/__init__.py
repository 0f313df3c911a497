"""User guide, About and bug reports."""
