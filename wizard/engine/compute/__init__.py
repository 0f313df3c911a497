"""Node cores and memory, and guest placement before and after node failures."""
