"""The answer of the Budget step."""
