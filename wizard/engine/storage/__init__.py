"""Node storage: drive selection, capacity and rebuild times."""
