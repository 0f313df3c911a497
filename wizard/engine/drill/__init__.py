"""Failure simulation: how a design responds to device failures, and the resulting downtime."""
