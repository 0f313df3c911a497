"""Document output: a format-neutral document of blocks, and one renderer per file format."""
