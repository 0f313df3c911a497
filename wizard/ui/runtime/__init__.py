"""Background work, scheduling and exception guards."""
