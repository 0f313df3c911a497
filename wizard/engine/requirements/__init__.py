"""Sizing inputs: answers with their defaults, guests, and their growth over the planning period."""
