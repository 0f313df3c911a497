"""The verdict on existing servers: whether they suffice, and what an extension requires."""
