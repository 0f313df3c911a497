"""What the Design step says about the offered design, and the prices beside it."""
