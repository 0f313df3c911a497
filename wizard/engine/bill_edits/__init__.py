"""Changes to a configuration that start from a line of its bill."""
