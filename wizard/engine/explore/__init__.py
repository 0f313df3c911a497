"""What-if analysis: variants, relaxed requirements, price sensitivity and part compatibility."""
