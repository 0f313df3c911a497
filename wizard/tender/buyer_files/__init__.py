"""Write the answers to a requirement list into the buyer's own file."""
