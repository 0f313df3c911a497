"""The Budget step: its verdict, and the ways to meet a budget."""
