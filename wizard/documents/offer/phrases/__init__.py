"""The names and sentences that several sections and the window share."""
