"""The design of a sent revision, which no later catalogue, program or date changes."""
