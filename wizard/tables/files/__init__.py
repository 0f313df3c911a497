"""Reading file formats into tables, within resource limits."""
