"""Fleets: many independently sized sites and their shared components."""
