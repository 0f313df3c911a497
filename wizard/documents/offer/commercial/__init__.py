"""What is sold, at which price and on which terms."""
