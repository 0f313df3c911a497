"""Translation, input parsing and screen reader announcements."""
