"""Write the bid, and list what the bidder must check before submitting it."""
