"""What differs between two revisions, compared by what they print."""
