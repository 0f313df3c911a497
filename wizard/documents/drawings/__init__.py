"""Drawings of a design as scenes, rendered identically on screen and on paper."""
