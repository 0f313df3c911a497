"""Searches for the hardware of a cluster and of the whole project."""
