"""Evaluation of a configuration: its figures, findings and bill."""
