"""The rows of the Prices tab, and the edits that the seller makes there."""
