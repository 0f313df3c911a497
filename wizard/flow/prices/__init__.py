"""Price lists and catalogue edits."""
