"""The reasons why a configuration cannot be offered. Each becomes a blocker of its design."""
