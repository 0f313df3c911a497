"""Load, edit and save the seller's catalogue."""
