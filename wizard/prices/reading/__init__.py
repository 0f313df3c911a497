"""Read suppliers' files: price lists, quotes and returned requests."""
